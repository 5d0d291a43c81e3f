package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// operatorMode implements mode for an incident. It shows only what an operator could find out:
// the evidence, which processes run, what the controller reports, and where the logs end. It
// explains nothing, and never says how a process ended or what is wrong with the network.
//
// Each part of a step has one entry, with the state at its end. The driver must end a part at
// the end of every second.
type operatorMode struct {
	model    *model.Model
	timeline *timeline
	tables   *tables
	actors   *actorRows
	evidence *evidenceRows
}

func newOperatorMode(c *common, evidence *evidenceRows) *operatorMode {
	return &operatorMode{
		model:    c.model,
		timeline: c.timeline,
		tables:   c.tables,
		actors:   c.actors,
		evidence: evidence,
	}
}

func (m *operatorMode) begin(setup *entry) { m.show(setup) }

func (m *operatorMode) before(e event.Event) {
	if e.TimeMs > m.timeline.nowMs && m.isEndOfSecond() {
		m.evidence.endSecond()
	}
	m.timeline.nowMs = e.TimeMs
}

func (m *operatorMode) after(e event.Event) { m.evidence.follow(e) }

func (m *operatorMode) endPart(Part) { m.show(m.timeline.add("traffic", nil)) }

func (m *operatorMode) revise([]*entry) {}

func (m *operatorMode) timePrefix(int64) string { return "" }

func (m *operatorMode) isEndOfSecond() bool {
	return (m.timeline.nowMs-m.timeline.startMs)%trafficMs == 0
}

func (m *operatorMode) show(e *entry) {
	m.evidence.show(e)
	if m.isEndOfSecond() {
		m.evidence.showMetrics(e)
	}
	m.tables.show(e, row{"controllers", "controller"}, "up", !m.model.ControllerDown)
	for _, b := range m.model.Brokers {
		m.tables.show(e, m.actors.broker(b.ID).row(), "up", b.Up, "fenced", b.Fenced)
	}
	for _, p := range m.model.Partitions {
		m.showPartition(e, p)
	}
	for _, p := range m.model.Producers {
		m.showProducer(e, p)
	}
	for _, c := range m.model.Consumers {
		m.showConsumer(e, c)
	}
}

func (m *operatorMode) showPartition(e *entry, p *model.Partition) {
	m.tables.show(e, row{"partitions", p.Name},
		"topic", p.Topic.Name,
		"index", int64(p.Index),
		"leader", m.actors.broker(p.Leader.ID).id,
		"leaderless", p.Leaderless,
		"isr", brokerIDs(p.ISR),
		"elr", brokerIDs(p.ELR))
	for _, l := range p.Replicas {
		broker := m.actors.broker(l.ID)
		role := l.Role()
		if role == model.Zombie { // the controller knows only that it has left the ISR
			role = model.Behind
		}
		m.tables.show(e, row{"replicas", replicaID(l)},
			"actor", broker.id,
			"partition", p.Name,
			"logStart", l.Start,
			"logEnd", l.End,
			"role", string(role))
	}
}

func (m *operatorMode) showProducer(e *entry, p *model.Producer) {
	a := m.actors.ensure(e, event.Actor{Role: event.ProducerRole, Name: p.Name})
	m.tables.show(e, a.row(), "up", !p.Killed)
	m.tables.show(e, row{"senders", a.id}, "actor", a.id, "sendsDeadLetters", p.SendsDeadLetters)
}

func (m *operatorMode) showConsumer(e *entry, c *model.Consumer) {
	a := m.actors.ensure(e, event.Actor{Role: event.ConsumerRole, Name: c.Name})
	m.tables.show(e, a.row(), "up", !c.Ended())
	var lag int64
	for _, p := range m.model.Partitions {
		assigned := row{"assignments", a.id + "/" + p.Name}
		if !isAssigned(c, p) {
			m.tables.hide(e, assigned)
			continue
		}
		lag += c.Group.Lag(p)
		m.tables.show(e, assigned,
			"actor", a.id,
			"partition", p.Name,
			"group", c.Group.Name,
			"standing", owned)
	}
	if !c.IsMember {
		m.tables.hide(e, row{"members", a.id})
		return
	}
	m.tables.show(e, row{"groups", c.Group.Name},
		"state", string(c.Group.State),
		"lag", c.Group.TotalLag())
	m.tables.show(e, row{"members", a.id},
		"actor", a.id,
		"group", c.Group.Name,
		"status", visibleStatus(c),
		"lag", lag)
}

// isAssigned reports whether a running consumer reads a partition with its group's consent.
func isAssigned(c *model.Consumer, p *model.Partition) bool {
	if c.Ended() {
		return false
	}
	if !c.IsMember {
		return slices.Contains(c.Topics, p.Topic)
	}
	return c.Owns(p) && c.Group.Lists(c.Run)
}

// visibleStatus returns a member's status, as far as its coordinator knows it.
func visibleStatus(c *model.Consumer) string {
	switch {
	case c.Ended() || !c.Group.Lists(c.Run):
		return "out"
	case len(c.Owned) > 0:
		return "active"
	case c.Group.State == group.Stable && c.Incoming() == nil:
		return "idle"
	}
	return "waiting"
}
