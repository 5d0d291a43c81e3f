// Package step runs a cluster in step mode: nothing happens until the caller asks for it, and a
// message takes no time. The caller sends, polls, replicates and elects, so it plays the controller
// too. The demos and experiments also run in this mode.
//
//	producing      producer.go, send.go, produce.go, delay.go
//	edited frames  frame.go, edited.go, refusal.go
//	consuming      consumer.go, member.go, rebalance.go
//	brokers        replication.go, election.go
//	transactions   transactor.go, call.go, txnrequest.go, transactions.go, markers.go
//	time           wait.go
//
// Unless a comment says otherwise, an error is a failure of the simulation. What a broker answers
// is a result, not an error.
package step

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/server/txn"
)

// Cluster is the machines of package sim, with step mode's network and clients.
type Cluster struct {
	*sim.Cluster
	clients *client.Pool

	sends   []*Send   // that have batches, oldest first
	delayed []delayed // the requests that are still in the network, oldest first

	lastFrame *Frame

	groups  *groups
	markers *markerSender

	// Of the transactional producers.
	waitingCalls []*Call    // oldest first
	answered     []*produce // whose responses their producers have yet to handle
	resumedCalls int        // how often a call has continued after a wait

	// askCoordinator is checkTransaction. It is nil until the first NewTransactor, before which no
	// broker takes a transaction.
	askCoordinator func(leader *sim.Node, req txn.Check) []error

	brokersTimer *sim.Timer // see runBrokers; nil until the first Wait
	waitEndMs    int64      // of the current Wait
}

// New returns a cluster whose brokers are down. It leaves the timers and askCoordinator to their
// first users, so that wasm/demos links neither replication nor the coordinators.
func New(cfg sim.Config) *Cluster {
	c := &Cluster{}
	c.Cluster = sim.New(cfg, simMode{c})
	c.clients = client.NewPool(c.Cluster)
	c.groups = &groups{cluster: c.Cluster}
	c.markers = newMarkerSender(c.Cluster)
	return c
}

// Start starts all brokers of a new cluster.
func (c *Cluster) Start() error {
	for _, n := range c.Nodes() {
		if err := n.Start(); err != nil {
			return err
		}
		if err := applyRoles(n, c.Metadata().Partitions()); err != nil {
			return err
		}
	}
	return nil
}

// Settle lets the brokers act on what has changed: see sim.Cluster.Poll. Transactions then go as
// far as they can without replication.
func (c *Cluster) Settle() error {
	err := c.Poll()
	for err == nil && c.advanceTransactions() {
		err = errors.Join(c.Poll(), c.Coordinator().Err())
	}
	return err
}

// Isolate cuts a broker off from the other brokers, or reconnects it. Clients always reach it.
func (c *Cluster) Isolate(n *sim.Node, isolated bool) {
	if n.Isolated != isolated {
		n.Isolated = isolated
		n.Emit(event.Isolation{Isolated: isolated})
	}
}

// RestartCoordinator cuts the coordinator's power, and starts it again.
func (c *Cluster) RestartCoordinator() error {
	coordinator, err := c.StartCoordinator()
	if err != nil {
		return err
	}
	err = coordinator.Restart()
	c.markers.forgetAttempts()
	c.groups.reconnect()
	return err
}

// simMode implements sim.Mode.
type simMode struct{ cluster *Cluster }

func (m simMode) ConfigureBroker(n *sim.Node, cfg *broker.Config) {
	cfg.Alive = func(id replica.ID) bool { return m.cluster.Nodes()[id].Reachable() }
	cfg.Transactions.Check = func(req txn.Check) []error { return m.cluster.askCoordinator(n, req) }
}

func (simMode) AssignRoles(n *sim.Node, partitions []*meta.Partition) error {
	return applyRoles(n, partitions)
}

// PlacePartition keeps the preferred leader, even if that broker is down.
func (simMode) PlacePartition(*meta.Partition) {}

// BrokerPolled does nothing, because a broker has no timers and sends nothing by itself.
func (simMode) BrokerPolled(*sim.Node) {}

// BrokerHalted does nothing, for the same reason.
func (simMode) BrokerHalted(*sim.Node) {}
