package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
)

// The Java clients' defaults.
const (
	reconnectBackoffMs = 50     // reconnect.backoff.ms
	maxBackoffMs       = 1000   // reconnect.backoff.max.ms and retry.backoff.max.ms
	setupTimeoutMs     = 10_000 // socket.connection.setup.timeout.ms
	maxSetupTimeoutMs  = 30_000 // socket.connection.setup.timeout.max.ms
)

// backoff returns an exponential back-off. It is never 0, so that a retry loop lets time pass.
func backoff(initialMs, maxMs int64, doublings int) int64 {
	const maxDoublings = 30 // keeps the shift from overflowing
	initialMs = min(max(initialMs, 1), maxMs)
	doublings = min(max(doublings, 0), maxDoublings)
	return min(initialMs<<doublings, maxMs)
}

type networkSettings struct {
	requestTimeoutMs int64
	maxInFlight      int64 // for each connection
	retryBackoffMs   int64
}

// network is a client's connections to the brokers, and its metadata.
//
// A client runs in turns. In a turn it does all that it can do without letting time pass. The
// network starts a turn after a response, a change of a connection, and the end of a back-off.
//
// Source: NetworkClient, 4.1.0.
type network struct {
	networkSettings
	cluster   *Cluster
	client    event.Actor
	peers     []*peer // by broker ID
	metadata  *metadataCache
	turnTimer *sim.Timer
	isClosed  bool
}

// newNetwork returns a network that bootstraps in the next wait. runTurn runs a turn of the client,
// and is only called by timers.
func newNetwork(c *Cluster, owner event.Actor, s networkSettings, runTurn func() error) *network {
	n := &network{networkSettings: s, cluster: c, client: owner}
	for _, b := range c.brokers {
		n.peers = append(n.peers, newPeer(n, b))
	}
	updateAndRun := func() error {
		n.metadata.updateIfDue()
		return runTurn()
	}
	n.turnTimer = c.NewTimer(sim.GroupsTurn, updateAndRun)
	n.metadata = newMetadataCache(n, c.NewTimer(sim.GroupsTurn, updateAndRun))
	n.metadata.requestUpdate()
	return n
}

// scheduleTurn makes the client take a turn before any more time passes.
func (n *network) scheduleTurn() {
	if !n.isClosed {
		n.turnTimer.Set(n.cluster.NowMs())
	}
}

// close closes all connections. The network then starts no more turns, and runs no more callbacks.
func (n *network) close() {
	n.isClosed = true
	n.turnTimer.Stop()
	n.metadata.timer.Stop()
	for _, p := range n.peers {
		p.close()
	}
}

// readyOrConnect reports whether a request may go to a broker now, and starts to connect if
// necessary. No broker is ready while a Metadata request is due, so that this goes first.
func (n *network) readyOrConnect(to *Broker) bool {
	p := n.peers[to.ID]
	p.connect()
	return p.canSend() && !n.metadata.isUpdateDue()
}

// findReadyBroker returns a broker for a request that any can answer, or nil. It starts to connect
// if necessary.
func (n *network) findReadyBroker() *Broker {
	p := n.leastLoaded()
	if p == nil || !n.readyOrConnect(p.broker) {
		return nil
	}
	return p.broker
}

// send sends a request to a broker that is ready. done is called later: with Unbroken when the
// response has arrived or a one-way request is written, or else with why the connection has ended.
func (n *network) send(to *Broker, req *call, done func(event.Break)) {
	n.peers[to.ID].send(req, n.requestTimeoutMs, done)
}

// complete runs a request's callback, and schedules the turn that follows it.
func (n *network) complete(done func(event.Break), outcome event.Break) {
	if !n.isClosed {
		n.scheduleTurn()
		done(outcome)
	}
}

// leastLoaded chooses among the brokers that the metadata lists or, if all of those have failed,
// among all. It returns nil if each of them is full or backing off.
//
// Differs from Kafka: Java breaks ties at random, and would wait for a new connection to a broker
// that has just failed.
func (n *network) leastLoaded() (best *peer) {
	listed := n.metadata.brokers
	hasNotFailed := func(b *Broker) bool { return n.peers[b.ID].failures == 0 }
	mustBootstrap := !slices.ContainsFunc(listed, hasNotFailed)
	for _, p := range n.peers {
		isCandidate := mustBootstrap || slices.Contains(listed, p.broker)
		if !isCandidate || p.isBackingOff || p.isFull() {
			continue
		}
		if best == nil || p.isBetterThan(best) {
			best = p
		}
	}
	return best
}
