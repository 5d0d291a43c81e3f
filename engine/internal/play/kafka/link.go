package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// coordinatorLink is a Loop's way to the group coordinator. A directLink leads to a machine outside
// the brokers, and a brokerLink to the leader of the offsets log.
type coordinatorLink interface {
	// readyOrFind reports whether a request can be sent now. If not, it looks for the coordinator, and
	// the loop gets a turn when there is news.
	readyOrFind() bool

	// isLost reports whether the consumer does not know where its coordinator is.
	isLost() bool

	// send needs the link to be ready or closing. The exchange may end before send returns.
	send(x *client.Exchange)

	// beginTurn and endTurn are called around each turn of the loop, and endTurn also after a close.
	beginTurn()
	endTurn() error

	// beginClose announces that the next requests are those of close(), and need no further turn.
	beginClose()

	// disconnect is called when the process ends.
	disconnect()
}

// clientMode implements client.Mode.
type clientMode struct{ loop *Loop }

func (m clientMode) Send(x *client.Exchange) { m.loop.link.send(x) }

func (m clientMode) PartitionsGivenUp(partitions []*meta.Partition) {
	m.loop.offsetFetch = nil // another member may commit for them before they return
	for _, p := range partitions {
		delete(m.loop.cursors, p)
	}
}

// deliveryUnder returns what some fault rules do to a request to the coordinator, besides delays.
func (l *Loop) deliveryUnder(hits fault.Hits) client.Delivery {
	d := client.Delivery{Refusal: hits.Code(l.Topic), HasFault: len(hits) > 0}
	switch {
	case hits.Has(fault.DropRequest):
		d.Request = event.Dropped
		d.Refusal = client.NetworkException
	case hits.Has(fault.DropResponse):
		d.Response = event.Dropped
	}
	return d
}

// isRetriable reports whether the consumer repeats a request that it has sent by itself.
func (l *Loop) isRetriable(outcome kerr.Code) bool {
	return fault.Retriable(outcome) || l.membership.isStale(outcome)
}

// pauseAfter holds up the consumer's next requests to the coordinator, for a delay and any back-off
// that an outcome needs.
func (l *Loop) pauseAfter(outcome kerr.Code, hadFault bool, delayMs int64) {
	// A member fixes an error about its membership by joining again at once. Any other error would
	// repeat itself, so the consumer backs off.
	if outcome != kerr.None && (hadFault || !l.IsMember || l.isRetriable(outcome)) {
		delayMs += consumerBackoffMs
	}
	l.coordinatorReadyMs = max(l.coordinatorReadyMs, l.cluster.NowMs()+delayMs)
}
