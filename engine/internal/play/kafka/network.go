package kafka

import (
	"cmp"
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
	return min(min(max(initialMs, 1), maxMs)<<min(max(doublings, 0), 30), maxMs)
}

type networkSettings struct{ requestTimeoutMs, maxInFlight, retryBackoffMs int64 }

// network is a client's connections to the brokers in Kafka mode, and its metadata.
//
// Source: NetworkClient and ClusterConnectionStates, 4.1.0.
type network struct {
	networkSettings
	cluster  *Cluster
	who      event.Actor
	peers    []*peer // by broker id
	metadata metadata
	turn     *sim.Timer
	closed   bool
}

// peer is the state of the connection to one broker.
type peer struct {
	node      *Broker
	conn      *Conn // nil while disconnected
	connected bool
	awaited   []awaited  // oldest first
	timer     *sim.Timer // the setup timeout, the oldest request's timeout, or the back-off

	failures, failedDials int // since it was last connected
	backsOff              bool
	triedMs               int64 // when it last failed, or was asked for metadata
}

// awaited is a request in flight.
type awaited struct {
	deadlineMs int64
	done       func(event.Break)
}

// newNetwork returns a network that bootstraps in the next wait. wake is the client's turn. A timer
// calls it after a response, a change of a connection, and the end of a back-off.
func newNetwork(c *Cluster, who event.Actor, s networkSettings, wake func() error) *network {
	n := &network{networkSettings: s, cluster: c, who: who}
	for _, node := range c.brokers {
		p := &peer{node: node, triedMs: -1}
		p.timer = c.NewTimer(sim.TimeoutsTurn, func() error {
			n.expire(p)
			return nil
		})
		n.peers = append(n.peers, p)
	}
	takeTurn := func() error {
		n.updateMetadata()
		return wake()
	}
	n.turn = c.NewTimer(sim.GroupsTurn, takeTurn)
	n.metadata = newMetadata(c.NewTimer(sim.GroupsTurn, takeTurn))
	n.refresh()
	return n
}

// poke gives the client a turn at this instant.
func (n *network) poke() {
	if !n.closed {
		n.turn.Set(n.cluster.NowMs())
	}
}

// close closes all connections. The client hears nothing more.
func (n *network) close() {
	n.closed = true
	n.turn.Stop()
	n.metadata.timer.Stop()
	for _, p := range n.peers {
		p.hangUp()
	}
}

func (p *peer) hangUp() {
	if p.timer.Stop(); p.conn != nil {
		p.conn.Close()
	}
	p.conn, p.connected, p.awaited = nil, false, nil
}

// ready reports whether a request may go to a broker now, and connects to it if necessary. A
// Metadata request that is due goes first.
func (n *network) ready(to *Broker) bool { return n.connect(n.peers[to.ID]) && !n.metadataDue() }

// anyReady returns a broker for a request that any can answer, or nil.
func (n *network) anyReady() *Broker {
	if p := n.leastLoaded(); p != nil && n.ready(p.node) {
		return p.node
	}
	return nil
}

func (n *network) isFull(p *peer) bool { return int64(len(p.awaited)) >= n.maxInFlight }

// connect dials unless it has to back off, and reports whether the connection takes a request.
func (n *network) connect(p *peer) bool {
	if p.conn == nil && !p.backsOff && !n.closed {
		p.timer.Set(n.cluster.NowMs() + backoff(setupTimeoutMs, maxSetupTimeoutMs, p.failedDials))
		p.conn = n.cluster.Dial(n.who, p.node, func(state event.Break) {
			if state != event.Unbroken {
				n.disconnect(p, state)
				return
			}
			p.connected, p.failures, p.failedDials = true, 0, 0
			p.timer.Stop()
			n.poke()
		})
	}
	return p.connected && !n.isFull(p)
}

// send sends a request to a broker that is ready. done is called later: with Unbroken when the
// response has come or, if there is none, when the request is written.
func (n *network) send(to *Broker, call *Call, done func(event.Break)) {
	p := n.peers[to.ID]
	p.conn.Send(call, func() {
		p.awaited = slices.Delete(p.awaited, 0, 1)
		p.watchOldest()
		n.complete(done, event.Unbroken)
	})
	if call.OneWay {
		n.cluster.After(0, func() error {
			n.complete(done, event.Unbroken)
			return nil
		})
		return
	}
	p.awaited = append(p.awaited, awaited{n.cluster.NowMs() + n.requestTimeoutMs, done})
	p.watchOldest()
}

func (n *network) complete(done func(event.Break), outcome event.Break) {
	if n.poke(); !n.closed {
		done(outcome)
	}
}

func (p *peer) watchOldest() {
	if p.timer.Stop(); len(p.awaited) > 0 {
		p.timer.Set(p.awaited[0].deadlineMs)
	}
}

func (n *network) expire(p *peer) {
	switch {
	case p.connected:
		n.disconnect(p, event.RequestTimeout)
	case p.conn != nil:
		n.disconnect(p, event.ConnectTimeout)
	default:
		p.backsOff = false
		n.poke()
	}
}

// disconnect gives up a connection, and fails its requests, oldest first.
func (n *network) disconnect(p *peer, why event.Break) {
	failed, now := p.awaited, n.cluster.NowMs()
	if p.failures == 0 {
		n.cluster.Emit(nil,
			event.Disconnected{Client: n.who, Broker: p.node.Name, Why: why, Requests: len(failed)})
	}
	if !p.connected {
		p.failedDials++
	}
	p.hangUp()
	p.timer.Set(now + backoff(reconnectBackoffMs, maxBackoffMs, p.failures))
	p.failures, p.backsOff, p.triedMs = p.failures+1, true, now
	n.refresh()
	n.poke()
	for _, request := range failed {
		n.complete(request.done, why)
	}
}

// leastLoaded chooses among the brokers that the metadata lists or, if all of those have failed,
// among all. It returns nil if each is full or backs off.
//
// Differs from Kafka: Java breaks ties at random, and would wait for a new connection to a broker
// that has just failed.
func (n *network) leastLoaded() (best *peer) {
	listed := n.metadata.brokers
	bootstraps := !slices.ContainsFunc(listed,
		func(node *Broker) bool { return n.peers[node.ID].failures == 0 })
	for _, p := range n.peers {
		if p.backsOff || n.isFull(p) || !bootstraps && !slices.Contains(listed, p.node) {
			continue
		}
		if best == nil || cmp.Or(n.preference(p)-n.preference(best), len(p.awaited)-len(best.awaited),
			cmp.Compare(p.triedMs, best.triedMs)) < 0 {
			best = p
		}
	}
	return best
}

// preference ranks a broker by its connection, the best first.
//
// Differs from Kafka: Java picks its first broker at random. Here that pick is a lucky one.
func (n *network) preference(p *peer) int {
	switch {
	case p.connected:
		return 0
	case p.failures > 0:
		return 4
	case p.conn != nil:
		return 1
	case n.metadata.brokers == nil && !p.node.isInformed():
		return 3
	}
	return 2
}
