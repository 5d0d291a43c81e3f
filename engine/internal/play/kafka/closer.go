package kafka

import (
	"errors"

	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
)

// closeTimeoutMs is the longest that the Java consumer's close() takes by default.
const closeTimeoutMs = 30_000

// closer delivers a consumer's last commit and its LeaveGroup. In a healthy cluster that takes no
// time, so that a script's next command finds the consumer gone. Otherwise it keeps trying after
// the consumer has ended, for as long as close() would.
//
// Source: ConsumerCoordinator.close and AbstractCoordinator.close, 4.1.0.
//
// Differs from Kafka: it always finds a coordinator that runs, and does not repeat a commit that
// the coordinator has received.
type closer struct {
	loop          *Loop
	conn          *connection // that the consumer had to its coordinator, or nil
	silentUntilMs int64       // if that machine has no power: when the consumer gives it up
	deadlineMs    int64

	waiting   []*client.Exchange
	hasCommit bool
	err       error
}

// newCloser takes over from the consumer's peer for its coordinator, which may be nil.
func newCloser(l *Loop, coordinator *peer) *closer {
	timeoutMs := min(closeTimeoutMs, l.Settings.RequestTimeoutMs)
	c := &closer{loop: l, deadlineMs: l.cluster.NowMs() + timeoutMs}
	if coordinator == nil || !coordinator.isConnected {
		return c
	}
	c.conn = coordinator.conn
	c.conn.reset() // a request that is still on its way must not arrive after the last ones
	c.silentUntilMs = c.deadlineMs
	if len(coordinator.inFlight) > 0 {
		c.silentUntilMs = coordinator.inFlight[0].deadlineMs
	}
	return c
}

func (c *closer) isConnected() bool { return c.conn != nil && c.conn.stream.Alive() }

func (c *closer) send(x *client.Exchange) {
	c.hasCommit = c.hasCommit || x.API == client.OffsetCommitAPI
	if !c.hasCommit && !c.isConnected() { // only a commit makes close() look for the coordinator
		return
	}
	c.waiting = append(c.waiting, x)
	if len(c.waiting) == 1 {
		c.err = errors.Join(c.err, c.try())
	}
}

// try delivers the waiting requests if it can, and otherwise tries again after a back-off.
func (c *closer) try() error {
	cluster := c.loop.cluster
	if cluster.NowMs() >= c.deadlineMs {
		for _, x := range c.waiting {
			x.End(client.NetworkException)
		}
		return nil
	}
	if err := cluster.replicateOffsetsNow(); err != nil { // an earlier commit may wait for that
		return err
	}
	if cluster.Coordinator() == nil || c.isHeldUp() {
		cluster.After(consumerBackoffMs, c.try)
		return nil
	}
	l := c.loop
	for _, x := range c.waiting {
		hits := cluster.intercept(l.Actor(), sim.CoordinatorActor, x.API, l.Group, l.Topic)
		x.Deliver(cluster.Coordinator(), l.deliveryUnder(hits), x.End)
	}
	c.waiting = nil
	return errors.Join(cluster.Coordinator().Err(), cluster.replicateOffsetsNow())
}

// isHeldUp reports whether the consumer still waits on its old connection: behind a request that
// the broker has not answered, such as JoinGroup, or for a machine that is silent.
func (c *closer) isHeldUp() bool {
	if c.isConnected() {
		return c.conn.isBusy
	}
	return c.conn != nil && !c.conn.broker.Powered() && c.loop.cluster.NowMs() < c.silentUntilMs
}

// replicateOffsetsNow lets the in-sync followers that are healthy catch up with the coordinator's
// log, without letting time pass. It is for commands that would block until then on a real cluster.
func (c *Cluster) replicateOffsetsNow() error {
	coordinator := c.Coordinator()
	if coordinator == nil {
		return nil
	}
	for _, b := range c.brokers {
		f := c.promptFollower(b)
		if f == nil || !c.OffsetsLog().ISR.Has(b.ID) || coordinator.Groups().IsReplicated() {
			continue
		}
		if err := f.catchUpNow(); err != nil {
			return err
		}
	}
	return coordinator.Node.Poll()
}

// promptFollower returns the loop in which a broker copies the coordinator's log, or nil unless
// that would get a commit before it times out.
func (c *Cluster) promptFollower(b *Broker) *follower {
	leader := c.Coordinator().Node
	if !b.Reachable() || !leader.Reachable() || b.fetchDelayMs >= group.CommitTimeoutMs {
		return nil
	}
	f := b.process.followers[b.Replica(c.OffsetsLog())]
	if f == nil || f.leader.Node != leader {
		return nil
	}
	return f
}
