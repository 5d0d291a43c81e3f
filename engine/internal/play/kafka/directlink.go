package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/kerr"
)

// This file connects the consumers to a group coordinator that is a machine of its own.

// startOwnCoordinator starts that machine, unless it runs.
func (c *Cluster) startOwnCoordinator() error {
	if c.coordinatorTimer == nil {
		c.coordinatorTimer = c.NewTimer(sim.GroupsTurn, c.runCoordinator)
	}
	_, err := c.StartCoordinator()
	return err
}

// RestartCoordinator cuts that machine's power, and starts it again. The cluster must not host its
// groups.
func (c *Cluster) RestartCoordinator() error {
	if err := c.startOwnCoordinator(); err != nil {
		return err
	}
	err := c.Coordinator().Restart()
	for _, l := range c.loops {
		if l.IsMember {
			l.Member.Reconnect()
		}
	}
	c.coordinatorTimer.Set(c.NowMs())
	return err
}

// runCoordinator lets the coordinator act on its deadlines. After a restart, it also wakes the
// members whose requests were lost.
func (c *Cluster) runCoordinator() error {
	c.Coordinator().Groups().Poll()
	for _, l := range c.loops {
		if l.IsMember && l.Member.MustJoin() && l.Member.JoinReason == event.JoinReconnected {
			l.wake()
		}
	}
	return c.scheduleCoordinator()
}

// scheduleCoordinator must follow any request to the coordinator. It sets the timer for the next
// deadline, and returns any failure of the simulation there.
func (c *Cluster) scheduleCoordinator() error {
	if deadlineMs, ok := c.Coordinator().Groups().NextDeadline(); ok {
		c.coordinatorTimer.Set(deadlineMs)
	}
	return c.Coordinator().Err()
}

// directLink implements coordinatorLink. It is always ready, and a request takes no time.
//
// Differs from Kafka: a fault rule's delay holds up the consumer's later requests, and an
// application that waits for the response. But the outcome is known, and reported, at once.
type directLink struct{ loop *Loop }

func (k directLink) send(x *client.Exchange) {
	l := k.loop
	hits := l.cluster.intercept(l.Actor(), sim.CoordinatorActor, x.API, l.Group, l.Topic)
	delivery := l.deliveryUnder(hits)
	if hits.DelayMs() > l.Settings.RequestTimeoutMs && delivery.Response == event.Delivered {
		delivery.Response = event.Unreachable
	}
	x.Deliver(l.cluster.Coordinator(), delivery, func(outcome kerr.Code) {
		l.pauseAfter(outcome, len(hits) > 0, min(hits.DelayMs(), l.Settings.RequestTimeoutMs))
		if x.MayWaitInGroup() { // so it may end outside the loop's turn
			l.wake()
		}
		x.End(outcome)
	})
}

func (k directLink) endTurn() error { return k.loop.cluster.scheduleCoordinator() }

func (directLink) readyOrFind() bool { return true }
func (directLink) isLost() bool      { return false }
func (directLink) beginTurn()        {}
func (directLink) beginClose()       {}
func (directLink) disconnect()       {}
