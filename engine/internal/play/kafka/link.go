package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/kerr"
)

// joinGraceMs is how much longer than the rebalance timeout a member waits for JoinGroup.
const joinGraceMs = 5000

// coordinatorLink is a Loop's way to the group coordinator. It asks any broker who coordinates, and
// opens a separate connection to that one. After a failure it asks again.
//
// Source: AbstractCoordinator, 4.1.0.
type coordinatorLink struct {
	loop  *Loop
	peers []*peer // by broker ID; the network has others for fetches

	coordinator *peer // nil while it is not known
	isFound     bool  // the consumer has connected to it
	wasFound    bool  // or to an earlier one
	heardMs     int64 // when it was named, a generation began, or it last accepted a heartbeat

	// The search.
	lookup        *findCoordinatorCall // from the request until a turn has handled its outcome
	failedLookups int
	lastFailure   event.CoordinatorMissing
	nextLookupMs  int64

	// What has happened since the last turn. A frozen process notices none of it.
	ended  []*groupCall
	broken event.Break

	closer *closer // nil before beginClose
}

func newCoordinatorLink(l *Loop) *coordinatorLink {
	k := &coordinatorLink{loop: l}
	for _, b := range l.cluster.brokers {
		p := newPeer(l.network, b)
		p.onDisconnect = func(why event.Break) { k.broken = why }
		k.peers = append(k.peers, p)
	}
	return k
}

// isLost reports whether the consumer does not know where its coordinator is.
func (k *coordinatorLink) isLost() bool { return k.coordinator == nil }

// readyOrFind reports whether a request can be sent now. If not, it looks for the coordinator, and
// the loop gets a turn when there is news.
func (k *coordinatorLink) readyOrFind() bool {
	if k.coordinator != nil {
		return k.coordinator.canSend()
	}
	if k.lookup == nil && k.loop.wakeup.dueOrSchedule(k.nextLookupMs) {
		k.sendLookup()
	}
	return false
}

func (k *coordinatorLink) sendLookup() {
	l := k.loop
	to := l.network.findReadyBroker()
	if to == nil {
		return
	}
	l.network.peers[to.ID].lastTriedMs = l.cluster.NowMs() // so that a retry prefers another broker
	lookup := newFindCoordinatorCall(l.Group)
	k.lookup = lookup
	l.network.send(to, &lookup.call, func(why event.Break) {
		lookup.hasEnded = true
		if why != event.Unbroken {
			lookup.err = client.NetworkException
		}
	})
}

// endLookup starts to connect to the broker that a response has named.
func (k *coordinatorLink) endLookup() {
	lookup := k.lookup
	k.lookup = nil
	switch {
	case fault.Retriable(lookup.err):
		k.retryLookup(event.CoordinatorMissing{Err: lookup.err})
	case lookup.err != kerr.None:
		k.loop.throwFor(nil, lookup.err)
	case k.peers[lookup.coordinator.ID].isBackingOff:
		k.nextLookupMs = k.loop.cluster.NowMs() + consumerBackoffMs
	default:
		k.coordinator = k.peers[lookup.coordinator.ID]
		k.heardMs = k.loop.cluster.NowMs()
		k.coordinator.connect()
	}
}

// retryLookup backs off. A failure that is the same as the one before it leaves no event.
func (k *coordinatorLink) retryLookup(e event.CoordinatorMissing) {
	l := k.loop
	e.Consumer = l.Self()
	if k.failedLookups == 0 {
		l.cluster.Emit(nil, e)
	} else if e != k.lastFailure {
		l.cluster.Emit(nil, event.CoordinatorStillMissing{CoordinatorMissing: e})
	}
	k.lastFailure = e
	k.nextLookupMs = l.cluster.NowMs() + backoff(consumerBackoffMs, maxBackoffMs, k.failedLookups)
	k.failedLookups++
}

// send needs the link to be ready or closing.
func (k *coordinatorLink) send(x *client.Exchange) {
	if k.closer != nil {
		k.closer.send(x)
		return
	}
	l := k.loop
	timeoutMs := l.Settings.RequestTimeoutMs
	switch x.API {
	case client.JoinGroupAPI:
		timeoutMs = max(timeoutMs, l.Settings.MaxPollIntervalMs+joinGraceMs)
	case client.SyncGroupAPI:
		k.heardMs = l.cluster.NowMs()
	}
	req := newGroupCall(l, x)
	k.coordinator.send(&req.call, timeoutMs, func(why event.Break) {
		req.isAnswered = why == event.Unbroken
		k.ended = append(k.ended, req)
	})
}

// beginTurn handles what has happened since the loop's last turn.
func (k *coordinatorLink) beginTurn() {
	k.checkConnection()
	k.endCalls()
	k.checkSession()
	if k.lookup != nil && k.lookup.hasEnded {
		k.endLookup()
	}
}

func (k *coordinatorLink) checkConnection() {
	l := k.loop
	switch {
	case k.coordinator == nil:
	case k.broken != event.Unbroken:
		k.lose(event.CoordinatorLost{Why: k.broken})
	case k.coordinator.isConnected && !k.isFound:
		l.cluster.Emit(nil, event.CoordinatorFound{
			Consumer: l.Self(),
			Broker:   k.coordinator.broker.Name,
			First:    !k.wasFound,
		})
		k.isFound = true
		k.wasFound = true
		k.failedLookups = 0
	}
}

// endCalls passes the outcomes that have arrived to the consumer. An error about the coordinator
// closes the connection, which ends the other calls on it too.
func (k *coordinatorLink) endCalls() {
	l := k.loop
	nowMs := l.cluster.NowMs()
	for len(k.ended) > 0 {
		req := k.ended[0]
		k.ended = k.ended[1:]
		outcome := req.outcome()
		l.backOffAfter(outcome, len(req.faults) > 0)
		req.exchange.End(outcome)

		api := req.exchange.API
		switch {
		case isCoordinatorError(outcome) && k.coordinator != nil:
			k.lose(event.CoordinatorLost{Err: outcome})
		case api == client.HeartbeatAPI && (outcome == kerr.None || outcome == kerr.RebalanceInProgress):
			k.heardMs = nowMs
		case api == client.OffsetCommitAPI:
			// With a very short interval, the turn for each response would send the next auto-commit.
			l.NextAutoCommitMs = max(l.NextAutoCommitMs, nowMs+pollTimeoutMs)
		}
	}
}

// checkSession gives up a coordinator that has accepted no heartbeat for session.timeout.ms.
func (k *coordinatorLink) checkSession() {
	l := k.loop
	if k.coordinator == nil || !l.membership.watchesSession() {
		return
	}
	if l.wakeup.dueOrSchedule(k.heardMs + l.Settings.SessionTimeoutMs) {
		k.lose(event.CoordinatorLost{})
	}
}

// lose forgets the coordinator, and closes the connection to it.
func (k *coordinatorLink) lose(e event.CoordinatorLost) {
	old := k.coordinator
	if old.conn != nil {
		old.disconnect(event.Reset)
	}
	if k.isFound {
		e.Consumer = k.loop.Self()
		e.Broker = old.broker.Name
		k.loop.cluster.Emit(nil, e)
	} else {
		k.retryLookup(event.CoordinatorMissing{Broker: old.broker.Name, Why: e.Why})
	}
	k.coordinator = nil
	k.isFound = false
	k.broken = event.Unbroken
}

// beginClose announces that the next requests are those of close(), and need no further turn.
func (k *coordinatorLink) beginClose() { k.closer = newCloser(k.loop, k.coordinator) }

// disconnect is called when the process ends.
func (k *coordinatorLink) disconnect() {
	for _, p := range k.peers {
		p.close()
	}
}
