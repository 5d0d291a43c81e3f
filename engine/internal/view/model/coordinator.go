package model

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// The coordinator of groups that live on the brokers, and the offsets that it keeps.

// OffsetsLog is the groups' log as the controller knows it. It has no replicas in step mode,
// or if there are too few brokers.
type OffsetsLog struct {
	Replicas, ISR replica.Set
	MinISR        int
	Leader        *Broker // the coordinator, even if it is down; nil for none

	lastLeader *Broker // nil until it has changed hands

	Topic          event.TopicCreated // with its current settings
	Assignment     []replica.ID
	ISROrder       []replica.ID // see orderISR
	ELR, LastKnown replica.Set
}

// UsesOffsetsLog reports whether any group has existed. Until then Kafka would not have created
// that log, so nothing that happens to it is news.
func (m *Model) UsesOffsetsLog() bool { return len(m.groups) > 0 }

// CoordinatorsBroker returns the broker that coordinates, or else the last that did. If none ever
// has, it returns the one that would be preferred.
func (m *Model) CoordinatorsBroker() *Broker {
	return cmp.Or(m.OffsetsLog.Leader, m.OffsetsLog.lastLeader, m.Brokers[len(m.Brokers)-1])
}

// CoordinatorName returns the name of the broker that coordinates, or "none".
func (m *Model) CoordinatorName() string {
	if m.OffsetsLog.Leader == nil {
		return "none"
	}
	return m.OffsetsLog.Leader.Name
}

func (m *Model) applyCoordinator(what any) {
	log := &m.OffsetsLog
	switch what := what.(type) {
	case event.OffsetsLogCreated:
		for _, id := range what.Replicas {
			log.Replicas |= replica.Of(id)
		}
		log.Topic = what.Topic
		log.Assignment = what.Replicas
		log.ISROrder = what.Replicas
		log.ISR = log.Replicas
		log.MinISR = min(int(m.Settings.MinISR), len(what.Replicas))
		log.Leader = m.Brokers[what.Replicas[0]]
	case event.OffsetsLogChanged:
		log.ISR = what.To.ISR
		log.ISROrder = orderISR(log.ISROrder, log.ISR)
		log.ELR = what.To.ELR
		log.LastKnown = what.To.LastKnown
		log.lastLeader = cmp.Or(log.Leader, log.lastLeader)
		log.Leader = nil
		if what.To.Leader != meta.NoLeader {
			log.Leader = m.Brokers[what.To.Leader]
		}
	case event.CoordinatorLoaded:
		m.loadCoordinator(what)
	case event.OffsetsStored:
		m.storeOffsets(what.GroupOffsets)
		if what.Consumer.Run != 0 {
			m.Consumer(what.Consumer.Name).settleDropped(m.Run(what.Consumer))
		}
	case event.OffsetsReset:
		if what.Err == kerr.None {
			m.resetOffsets(what.GroupOffsets)
		}
	case event.CoordinatorFound:
		r := m.Run(what.Consumer)
		r.Coordinator = m.Broker(what.Broker)
		r.LacksCoordinator = false
	case event.CommitBlocked:
		m.Run(what.Consumer).BlockedInCommit = what.IsBlocked
	case event.CoordinatorLost:
		m.Run(what.Consumer).loseCoordinator()
	case event.CoordinatorMissing:
		m.Run(what.Consumer).loseCoordinator()
	}
}

func (r *Run) loseCoordinator() {
	r.Coordinator = nil
	r.LacksCoordinator = true
	r.waits = false
}

// loadCoordinator replaces all groups and offsets by those that a new coordinator has read.
func (m *Model) loadCoordinator(e event.CoordinatorLoaded) {
	for _, r := range m.runs {
		r.waits = false
	}
	for _, g := range m.groups {
		g.forget()
	}
	m.loadGroups(e.Groups)
	for _, offsets := range e.Offsets {
		m.storeOffsets(offsets)
	}
}

// forget drops all that the coordinator knows of the group. What the group has processed stays.
func (g *Group) forget() {
	g.State = group.Dead
	g.Generation = 0
	g.UsesConsumerProtocol = false
	g.Leader = nil
	g.Listed = nil
	g.Owners = nil
	g.forgotten = g.commits
	g.commits = map[*Partition]int64{}
}

// LostCommits returns the partitions whose commits have just expired, or are missing from what a
// new coordinator has just loaded.
func (g *Group) LostCommits() (lost []*Partition) {
	for _, p := range PartitionsOf(g.Topics) {
		if offset, ok := g.forgotten[p]; ok && g.Committed(p) < offset {
			lost = append(lost, p)
		}
	}
	return lost
}

func (m *Model) storeOffsets(e event.GroupOffsets) {
	g := m.ensureGroup(e.Group)
	for i, name := range e.Partitions {
		p := m.Partition(name)
		before := g.passed(p)
		g.commit(p, e.Offsets[i])
		if g.passed(p) != before {
			m.skipped.isCurrent = false
		}
	}
}

// resetOffsets moves a group as a seek would. A group that has yet to read a topic skips nothing
// there, because it begins at the new offsets.
func (m *Model) resetOffsets(e event.GroupOffsets) {
	m.storeOffsets(e)
	g := m.Group(e.Group)
	for i, name := range e.Partitions {
		p := m.Partition(name)
		g.Topics = include(g.Topics, p.Topic)
		if g.starts[p.Topic] != nil {
			g.reach(p, e.Offsets[i])
		}
	}
}
