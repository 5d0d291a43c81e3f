// Package client has the clients of a simulated cluster: Producer, Transactor, Consumer and Member.
// They follow Kafka's Java clients, report what they do as events, and build no text.
package client

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
)

// Pool is all the clients of one cluster. It numbers their records, batches and runs, and gives
// those that act by themselves their turns.
type Pool struct {
	cluster *sim.Cluster

	records, batches, consumers int // so far
	sends                       []*Send

	senders map[string]*Sender // the latest run of each
	loads   []*load
	loaded  int // the records that loads have sent

	members []*Member  // that have not ended, oldest first
	groups  *sim.Timer // see tick; nil before the first member
	calls   []*Call    // that have not ended, oldest first
}

// PoolOf returns a cluster's pool, which the first call creates.
func PoolOf(cluster *sim.Cluster) *Pool {
	if cluster.Clients == nil {
		cluster.Clients = &Pool{cluster: cluster, senders: map[string]*Sender{}}
	}
	return cluster.Clients.(*Pool)
}

// Sends returns those that have batches, by their Number.
func (p *Pool) Sends() []*Send { return p.sends }

// Members returns the members of all groups that have not ended, oldest first.
func (p *Pool) Members() []*Member { return slices.Clone(p.members) }

// Wake implements sim.Clients.
func (p *Pool) Wake() {
	if p.groups != nil {
		p.groups.Set(p.cluster.NowMs())
	}
}

// Resume implements sim.Clients.
func (p *Pool) Resume() bool {
	for _, call := range p.calls {
		if p.cluster.Spend(sim.MemberOperations); call.transactor.canProceed() {
			call.transactor.proceed()
			return true
		}
	}
	return false
}

// Reconnect implements sim.Clients. A member whose request was waiting joins at its next poll.
func (p *Pool) Reconnect() {
	for _, m := range p.members {
		if m.waits && m.response == nil {
			m.waits, m.rejoin, m.lastPollMs = false, event.JoinReconnected, p.cluster.NowMs()
		}
	}
}

// without returns a new list, so that a loop over the old one can go on.
func without[T any](all, removed []*T) (rest []*T) {
	for _, one := range all {
		if !slices.Contains(removed, one) {
			rest = append(rest, one)
		}
	}
	return rest
}
