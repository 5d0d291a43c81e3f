package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file connects the consumers to the group coordinator, which is a machine of its own.

// RestartCoordinator cuts the coordinator's power, and starts it again.
func (c *Cluster) RestartCoordinator() error {
	coordinator, err := c.StartCoordinator()
	if err != nil {
		return err
	}
	err = coordinator.Restart()
	for _, l := range c.loops {
		if l.IsMember {
			l.Member.Reconnect()
		}
	}
	if c.coordinatorTimer != nil {
		c.coordinatorTimer.Set(c.NowMs())
	}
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

// clientMode implements client.Mode. It applies the fault rules to a loop's requests to the
// coordinator.
//
// Differs from Kafka: a delay holds up the consumer's later requests, and an application that waits
// for the response. But the outcome is known, and reported, at once.
type clientMode struct{ loop *Loop }

func (m clientMode) PlanExchange(api string) client.Exchange {
	l := m.loop
	hits := l.cluster.intercept(l.Actor(), sim.CoordinatorActor, api, l.Group, l.Topic)
	x := client.Exchange{
		API:      api,
		Refusal:  hits.Code(l.Topic),
		DelayMs:  hits.DelayMs(),
		HasFault: len(hits) > 0,
	}
	switch {
	case hits.Has(fault.DropRequest):
		x.Request = event.Dropped
		x.Refusal = client.NetworkException
	case hits.Has(fault.DropResponse):
		x.Response = event.Dropped
	case x.DelayMs > l.Settings.RequestTimeoutMs:
		x.Response = event.Unreachable
	}
	return x
}

func (m clientMode) ExchangeEnded(x client.Exchange, outcome kerr.Code) {
	l := m.loop
	pauseMs := min(x.DelayMs, l.Settings.RequestTimeoutMs)
	// A member fixes the coordinator's own errors by joining again at once. Any other error would
	// repeat itself, so the consumer backs off.
	if outcome != kerr.None && (x.HasFault || !l.IsMember) {
		pauseMs += consumerBackoffMs
	}
	l.coordinatorReadyMs = max(l.coordinatorReadyMs, l.cluster.NowMs()+pauseMs)
	if x.API == "JoinGroup" || x.API == "SyncGroup" { // these may end outside the loop's turn
		l.wake()
	}
}

func (m clientMode) PartitionsGivenUp(partitions []*meta.Partition) {
	for _, p := range partitions {
		delete(m.loop.cursors, p)
	}
}
