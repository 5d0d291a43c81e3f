package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
)

// peer is a client's state for one broker: its connection, its requests in flight and its back-off.
//
// Source: ClusterConnectionStates, 4.1.0.
type peer struct {
	network *network
	broker  *Broker
	timer   *sim.Timer // for the setup timeout, the oldest request's timeout, or the back-off

	onDisconnect func(event.Break) // if set, it is called instead of emitting an event

	conn         *connection // nil unless it is connecting or connected
	isConnected  bool
	isBackingOff bool
	inFlight     []inFlightRequest // oldest first

	failures    int   // the disconnections since it last connected
	failedDials int   // those of the failures that were attempts to connect
	lastTriedMs int64 // when it last failed or was asked for metadata, or -1
	lastBreak   event.Break
}

// inFlightRequest is a request whose response has not arrived.
type inFlightRequest struct {
	deadlineMs int64
	done       func(event.Break)
}

func newPeer(n *network, b *Broker) *peer {
	p := &peer{network: n, broker: b, lastTriedMs: -1}
	p.timer = n.cluster.NewTimer(sim.TimeoutsTurn, p.handleTimeout)
	return p
}

func (p *peer) isFull() bool { return int64(len(p.inFlight)) >= p.network.maxInFlight }

func (p *peer) canSend() bool { return p.isConnected && !p.isFull() }

// connect starts to connect, unless there is a connection or a back-off.
func (p *peer) connect() {
	n := p.network
	if p.conn != nil || p.isBackingOff || n.isClosed {
		return
	}
	timeoutMs := backoff(setupTimeoutMs, maxSetupTimeoutMs, p.failedDials)
	p.timer.Set(n.cluster.NowMs() + timeoutMs)
	p.conn = n.cluster.dial(n.client, p.broker, p.handleConnectionChange)
}

func (p *peer) handleConnectionChange(state event.Break) {
	if state != event.Unbroken {
		p.disconnect(state)
		return
	}
	p.isConnected = true
	p.failures = 0
	p.failedDials = 0
	p.timer.Stop()
	p.network.scheduleTurn()
}

// send sends a request on the connection: see network.send.
func (p *peer) send(req *call, timeoutMs int64, done func(event.Break)) {
	n := p.network
	p.conn.send(req, func() {
		p.inFlight = slices.Delete(p.inFlight, 0, 1)
		p.setRequestTimeout()
		n.complete(done, event.Unbroken)
	})
	if req.isOneWay {
		n.cluster.After(0, func() error {
			n.complete(done, event.Unbroken)
			return nil
		})
		return
	}
	deadlineMs := n.cluster.NowMs() + timeoutMs
	p.inFlight = append(p.inFlight, inFlightRequest{deadlineMs: deadlineMs, done: done})
	p.setRequestTimeout()
}

// setRequestTimeout sets the timer to the deadline of the oldest request, if there is one.
func (p *peer) setRequestTimeout() {
	p.timer.Stop()
	if len(p.inFlight) > 0 {
		p.timer.Set(p.inFlight[0].deadlineMs)
	}
}

func (p *peer) handleTimeout() error {
	switch {
	case p.isConnected:
		p.disconnect(event.RequestTimeout)
	case p.conn != nil:
		p.disconnect(event.ConnectTimeout)
	default:
		p.isBackingOff = false
		p.network.scheduleTurn()
	}
	return nil
}

// disconnect closes a connection that has failed, starts the back-off, and fails the requests in
// flight, oldest first. A failure that is the same as the one before it leaves no event.
func (p *peer) disconnect(why event.Break) {
	n := p.network
	failed := p.inFlight
	e := event.Disconnected{Client: n.client, Broker: p.broker.Name, Why: why, Requests: len(failed)}
	switch {
	case p.onDisconnect != nil:
		p.onDisconnect(why)
	case p.failures == 0:
		n.cluster.Emit(nil, e)
	case why != p.lastBreak:
		n.cluster.Emit(nil, event.StillDisconnected{Disconnected: e})
	}
	p.lastBreak = why
	if !p.isConnected {
		p.failedDials++
	}
	p.close()

	nowMs := n.cluster.NowMs()
	p.timer.Set(nowMs + backoff(reconnectBackoffMs, maxBackoffMs, p.failures))
	p.failures++
	p.isBackingOff = true
	p.lastTriedMs = nowMs

	n.metadata.requestUpdate()
	n.scheduleTurn()
	for _, req := range failed {
		n.complete(req.done, why)
	}
}

// close closes the connection, if there is one, and forgets the requests in flight.
func (p *peer) close() {
	p.timer.Stop()
	if p.conn != nil {
		p.conn.close()
	}
	p.conn = nil
	p.isConnected = false
	p.inFlight = nil
}

// isBetterThan compares two peers for a request that any broker can answer.
func (p *peer) isBetterThan(other *peer) bool {
	switch {
	case p.rank() != other.rank():
		return p.rank() < other.rank()
	case len(p.inFlight) != len(other.inFlight):
		return len(p.inFlight) < len(other.inFlight)
	}
	return p.lastTriedMs < other.lastTriedMs
}

// The ranks of a peer, from the best to the worst.
const (
	rankConnected = iota
	rankConnecting
	rankUntried
	rankBadBootstrap // the client has no metadata yet, and this broker is not serving or is cut off
	rankFailed
)

// rank rates a peer by the state of its connection.
//
// Differs from Kafka: Java picks its first broker at random. Here that pick is a lucky one.
func (p *peer) rank() int {
	switch {
	case p.isConnected:
		return rankConnected
	case p.failures > 0:
		return rankFailed
	case p.conn != nil:
		return rankConnecting
	case p.network.metadata.brokers == nil && !p.broker.isInformed():
		return rankBadBootstrap
	}
	return rankUntried
}
