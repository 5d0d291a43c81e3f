package controller

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Cause is why the metadata changes.
type Cause string

// The causes. The first six change a broker's registration.
const (
	CleanRegistration   Cause = "clean-registration"
	UncleanRegistration Cause = "unclean-registration"
	Unfenced            Cause = "unfenced"
	Fenced              Cause = "fenced" // its session has expired
	ShuttingDown        Cause = "shutting-down"
	ShutDown            Cause = "shut-down"

	LeaderRequest     Cause = "leader-request" // AlterPartition
	PreferredElection Cause = "preferred-election"
	UncleanElection   Cause = "unclean-election"
	MinISRChanged     Cause = "min-isr-changed" // which empties the ELR
)

// Source is where an election has found the leader.
type Source string

// The sources, in the order in which they are tried. The last two are unclean.
const (
	FromISR       Source = "isr"
	FromELR       Source = "elr"
	FromLastKnown Source = "last-known"
	FromAny       Source = "unclean"
)

// Change is a change to a broker's registration or, if it has a partition, to that.
type Change struct {
	Cause  Cause
	Broker replica.ID // that has caused it, or meta.NoLeader

	Partition *meta.Partition
	From      meta.Leadership
	Source    Source // of the leader, if that is new
}
