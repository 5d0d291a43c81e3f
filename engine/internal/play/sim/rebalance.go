package sim

import (
	"math"
	"slices"

	"kaenlog/engine/internal/server/meta"
)

// This file decides which members act when. A member starts a join only while it polls. It then
// stays in that poll, so it finishes the round whenever the coordinator answers.

// Rebalance has every running member poll, without fetching, until none has more to do.
//
// Errors: only failures of the simulation.
func (c *Coordinator) Rebalance() error {
	return c.poll(slices.DeleteFunc(c.Members(), func(m *Member) bool { return m.Frozen }))
}

// Poll does the member's part of a rebalance. The first one brings the other new members of its
// group along, so that they share a generation, as under Kafka's initial rebalance delay.
//
// Errors: only failures of the simulation.
func (m *Member) Poll() error {
	isNew := func(m *Member) bool { return m.State == Unjoined && m.rejoin == JoinFirst }
	c := m.coordinator
	return c.poll(slices.DeleteFunc(c.Members(), func(other *Member) bool {
		return other != m && !(isNew(m) && isNew(other) && other.Group == m.Group && !other.Frozen)
	}))
}

func (c *Coordinator) poll(polling []*Member) error {
	nowMs := c.cluster.nowMs
	unplaced := make([][]*meta.Partition, len(polling)) // since their offsets were unstable
	for i, m := range polling {
		m.lastPollMs, unplaced[i] = nowMs, m.unplaced()
	}
	err := c.converse(polling)
	for i, m := range polling {
		m.asksAgain = true
		m.Locate(without(unplaced[i], without(unplaced[i], m.unplaced())))
		m.asksAgain = false
		if m.State == Stable && nowMs >= m.nextAutoCommitMs {
			m.nextAutoCommitMs = nowMs + AutoCommitIntervalMs
			m.autoCommit()
		}
	}
	return err
}

func (m *Member) unplaced() []*meta.Partition { return without(m.Owned, m.Placed(m.Owned)) }

// converse lets all running members handle their responses, and those that poll also heartbeat and
// join, until nothing changes.
func (c *Coordinator) converse(polling []*Member) error {
	for busy := true; busy && c.err == nil && !c.cluster.exhausted(); {
		for c.core.Poll(); c.receive(); {
		}
		busy = heartbeat(polling)
		// Those outside the group go first, or the others might end the round without them.
		for _, outside := range []bool{true, false} {
			for _, m := range polling {
				if m.noticeNewPartitions(); m.mustRejoin() && (m.State == Unjoined) == outside {
					m.join()
					busy = true
				}
			}
		}
	}
	return c.err
}

func (c *Coordinator) receive() (received bool) {
	for _, m := range c.members {
		received = m.running() && m.receive() || received
	}
	return received
}

// heartbeat reports whether any of the members has heard news.
func heartbeat(members []*Member) (news bool) {
	for _, m := range members {
		news = m.beats() && m.heartbeat() || news
	}
	return news
}

// tick is one moment of a wait. Running members heartbeat before the coordinator looks at its
// deadlines, so they need no stops of their own.
//
// Differs from Kafka: there they heartbeat every three seconds, so a session ends up to that much
// earlier, and news arrives up to that much later.
func (c *Coordinator) tick() error {
	if c == nil || c.groups == nil {
		return nil
	}
	for c.receive() { // a thawed member may have a response
	}
	heartbeat(c.members)
	changes := c.cluster.messages + c.changes
	for _, m := range c.members {
		if m.beats() && c.cluster.nowMs >= m.pollDeadline() {
			m.emit(MemberEvent{Kind: PollTimedOut})
			m.leave(true)
		}
	}
	err := c.converse(nil)
	if c.cluster.messages+c.changes != changes {
		heartbeat(c.members)
	}
	return err
}

// runUntil moves the clock to each deadline of the groups before untilMs, and acts on it.
func (c *Coordinator) runUntil(untilMs int64) (err error) {
	for c != nil && c.groups != nil && err == nil && !c.cluster.exhausted() {
		nextMs := c.nextDeadline()
		if nextMs >= untilMs {
			break
		}
		c.cluster.timeOut(nextMs - 1)
		c.cluster.nowMs = nextMs
		err = c.tick()
	}
	return err
}

func (c *Coordinator) nextDeadline() int64 {
	nextMs, ok := c.core.NextDeadline()
	if !ok {
		nextMs = math.MaxInt64
	}
	for _, m := range c.members {
		if m.beats() {
			nextMs = min(nextMs, m.pollDeadline())
		}
	}
	return nextMs
}
