package client

import (
	"math"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
)

// This file decides which members act when. A member starts a join only while it polls. It then
// stays in that poll, so it finishes the round whenever the coordinator answers.

// Rebalance has every running member poll, without fetching, until none has more to do.
//
// Errors: only failures of the simulation.
func (p *Pool) Rebalance() error {
	return p.poll(slices.DeleteFunc(p.Members(), func(m *Member) bool { return m.Frozen }))
}

// Poll does the member's part of a rebalance. The first one brings the other new members of its
// group along, so that they share a generation, as under Kafka's initial rebalance delay.
//
// Errors: only failures of the simulation.
func (m *Member) Poll() error {
	isNew := func(m *Member) bool { return m.State == event.Unjoined && m.rejoin == event.JoinFirst }
	p := m.pool
	return p.poll(slices.DeleteFunc(p.Members(), func(other *Member) bool {
		return other != m && !(isNew(m) && isNew(other) && other.Group == m.Group && !other.Frozen)
	}))
}

func (p *Pool) poll(polling []*Member) error {
	nowMs := p.cluster.NowMs()
	unplaced := make([][]*meta.Partition, len(polling)) // since their offsets were unstable
	for i, m := range polling {
		m.lastPollMs, unplaced[i] = nowMs, m.unplaced(m.Owned)
	}
	err := p.runRounds(polling)
	for i, m := range polling {
		m.asksAgain = true
		m.locate(without(unplaced[i], without(unplaced[i], m.unplaced(m.Owned))))
		m.asksAgain = false
		if m.State == event.Stable && nowMs >= m.nextAutoCommitMs {
			m.postponeAutoCommit()
			m.autoCommit()
		}
	}
	return err
}

// runRounds lets all running members handle their responses, and those that poll also heartbeat
// and join, until nothing changes.
func (p *Pool) runRounds(polling []*Member) error {
	c := p.cluster.Coordinator()
	for busy := true; busy && c.Err() == nil && !p.cluster.Exhausted(); {
		for c.Groups().Poll(); p.receive(); {
		}
		busy = heartbeat(polling)
		// Those outside the group go first, or the others might end the round without them.
		for _, outside := range []bool{true, false} {
			for _, m := range polling {
				if m.noticeNewPartitions(); m.mustRejoin() && (m.State == event.Unjoined) == outside {
					m.join()
					busy = true
				}
			}
		}
	}
	return c.Err()
}

func (p *Pool) receive() (received bool) {
	for _, m := range p.members {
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

// tick is the groups' timer. Running members heartbeat before the coordinator looks at its
// deadlines, so they need no timers of their own.
//
// Differs from Kafka: there they heartbeat every three seconds, so a session ends up to that much
// earlier, and news arrives up to that much later.
func (p *Pool) tick() error {
	c := p.cluster.Coordinator()
	for p.receive() { // a thawed member may have a response
	}
	heartbeat(p.members)
	changes := c.Activity()
	for _, m := range p.members {
		if m.beats() && p.cluster.NowMs() >= m.pollDeadline() {
			m.timeOut()
		}
	}
	err := p.runRounds(nil)
	if c.Activity() != changes {
		heartbeat(p.members)
	}
	p.groups.Set(p.nextDeadline())
	return err
}

func (p *Pool) nextDeadline() int64 {
	nextMs, ok := p.cluster.Coordinator().Groups().NextDeadline()
	if !ok {
		nextMs = math.MaxInt64
	}
	for _, m := range p.members {
		if m.beats() {
			nextMs = min(nextMs, m.pollDeadline())
		}
	}
	return nextMs
}

// runCoordinator is the groups' timer in Kafka mode, where each member has a Loop.
func (p *Pool) runCoordinator() error {
	p.cluster.Coordinator().Groups().Poll()
	for _, m := range p.members {
		if m.mustRejoin() && m.rejoin == event.JoinReconnected {
			m.Loop.interrupt()
		}
	}
	return p.watchCoordinator()
}

// watchCoordinator sets that timer, and returns any failure of the simulation.
func (p *Pool) watchCoordinator() error {
	c := p.cluster.Coordinator()
	if ms, ok := c.Groups().NextDeadline(); ok {
		p.groups.Set(ms)
	}
	return c.Err()
}
