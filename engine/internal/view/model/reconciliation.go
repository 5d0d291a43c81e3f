package model

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
)

// This file has what only a group of the consumer protocol has: each member moves towards its own
// target, and a partition changes hands once its owner has given it up.

// reconcile takes the coordinator's news about some members.
func (g *Group) reconcile(shares []event.Share) {
	for _, share := range shares {
		l := &g.Listed[g.indexOf(share.ID)]
		l.Partitions = share.Partitions
		l.Reconciliation = share.Reconciliation
		l.Member.memberID = share.ID
	}
	if len(g.Listed) == 0 {
		g.Owners = nil
		return
	}
	g.Owners = map[string]*Run{}
	for _, l := range g.Listed {
		for _, p := range slices.Concat(l.Partitions, l.Revoking) {
			g.Owners[p] = l.Member
		}
	}
}

// listing returns the member's entry at the coordinator, or the zero value.
func (r *Run) listing() Listing {
	i := r.Group.indexOf(r.memberID)
	if i < 0 {
		return Listing{}
	}
	return r.Group.Listed[i]
}

// IsAway reports whether a static member has left, and the group keeps its place.
func (r *Run) IsAway() bool { return r.listing().Epoch == group.StaticLeaveEpoch }

// Incoming returns the partitions of a member's target that it has not taken yet. It is nil in the
// classic protocol.
func (r *Run) Incoming() (names []string) {
	for _, name := range r.listing().Target {
		if !slices.Contains(r.Owned, name) {
			names = append(names, name)
		}
	}
	return names
}

// Move is a partition on its way to the member whose target has it.
type Move struct {
	Partition string
	To        *Run

	// Owner is the member that has yet to give it up, then nil, and then To, until its poll takes it.
	Owner *Run
}

// Moves returns the partitions that running members wait for.
func (g *Group) Moves() (all []Move) {
	for _, l := range g.Listed {
		if l.Member.Ended() {
			continue
		}
		for _, name := range l.Member.Incoming() {
			all = append(all, Move{Partition: name, To: l.Member, Owner: g.Owners[name]})
		}
	}
	return all
}
