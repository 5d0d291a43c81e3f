package meta

import (
	"errors"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/replica"
)

// ErrOutOfSync is the error of electing a broker from outside the ISR.
var ErrOutOfSync = errors.New("the broker is not in the ISR")

// NoLeader is the leader of a partition that is offline, which only Kafka mode has.
const NoLeader replica.ID = -1

// Leadership says who leads a partition, and who may lead it next.
type Leadership struct {
	Leader replica.ID
	Epoch  int32 // the leader epoch
	ISR    replica.Set

	// Only package controller sets these.
	ELR            replica.Set // the eligible leader replicas
	LastKnown      replica.Set // the last leader, while there is none
	PartitionEpoch int32       // rises with every change
}

// UnknownLeadership is what a broker knows of a partition when it starts.
var UnknownLeadership = Leadership{Leader: NoLeader, Epoch: replica.NoEpoch, PartitionEpoch: -1}

// Partition is a partition of a topic. Its Leadership is the controller's: each broker acts on a
// copy, which may be out of date.
type Partition struct {
	Topic *Topic
	Index int32
	Leadership

	name string
}

// Name returns TOPIC-INDEX.
func (p *Partition) Name() string { return p.name }

// ID returns what identifies the partition in a request.
func (p *Partition) ID() request.Partition {
	return request.Partition{Topic: p.Topic.ID, Index: p.Index}
}

// Elect begins a new epoch under a leader, and drops the brokers that are not reachable from the
// ISR. With allowUnclean the leader may come from outside the ISR, and is then its only member.
//
// Errors: ErrOutOfSync; nothing has changed then.
func (p *Partition) Elect(leader replica.ID, reachable replica.Set,
	allowUnclean bool) (unclean bool, err error) {
	if unclean = !p.ISR.Has(leader); unclean && !allowUnclean {
		return false, ErrOutOfSync
	} else if unclean {
		reachable = 0
	}
	p.Leader, p.ISR = leader, p.ISR&reachable|replica.Of(leader)
	p.Epoch++
	return unclean, nil
}

// Restarted begins a new epoch if the broker that has restarted is the leader, and reports whether
// it is. It may have lost records of the old epoch, and will reuse their offsets.
//
// Differs from Kafka: a broker that restarts keeps its place in the ISR, and its leadership.
func (p *Partition) Restarted(id replica.ID) bool {
	if id == p.Leader {
		p.Epoch++
	}
	return id == p.Leader
}
