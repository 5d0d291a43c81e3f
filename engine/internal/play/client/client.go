// Package client has what the simulated clients of both modes share: a producer's sequences and
// frames, a consumer's positions and commits, and a member's side of the group protocol. They
// follow Kafka's Java clients, report what they do as events, and build no text.
//
// Nothing here acts by itself. Package step calls these types when a command says so, and package
// kafka calls them from timers.
package client

import (
	"slices"

	"kaenlog/engine/internal/play/sim"
)

// Pool creates the clients of one cluster. It numbers their records, batches and runs.
type Pool struct {
	cluster *sim.Cluster

	records, batches, consumers int // so far
}

// NewPool returns a pool without clients.
func NewPool(cluster *sim.Cluster) *Pool { return &Pool{cluster: cluster} }

// NextRecordID returns the id of a record that an application hands to a producer.
func (p *Pool) NextRecordID() int {
	p.records++
	return p.records
}

// Without returns the items of all that are not in removed, or nil. The result is a new list, so a
// loop over the old one can continue.
func Without[T any](all, removed []*T) (rest []*T) {
	for _, one := range all {
		if !slices.Contains(removed, one) {
			rest = append(rest, one)
		}
	}
	return rest
}
