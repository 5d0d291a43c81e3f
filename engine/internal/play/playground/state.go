package playground

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/model"
)

// How many of the newest batches the playground offers to resend, and of the producers to choose.
const maxListedBatches, maxListedProducers = 50, 12

func (p *playground) readState(s *run.Session) {
	m := s.Model()
	state, leader := &p.state, m.Partitions[0].Leader
	state.Brokers, state.KafkaMode = nil, m.Settings.KafkaMode
	state.ControllerDown = m.ControllerDown
	for _, n := range m.Brokers {
		b := control.Broker{Name: n.Name, Up: n.Up, Isolated: n.Isolated,
			InSync: leader.Partition.ISR.Has(n.ID), Stopping: n.Stopping, CutOff: n.CutOff}
		b.Slow = n.IsSlow()
		if state.Brokers = append(state.Brokers, b); n == leader.Broker {
			state.Leader = b
		}
	}
	state.LogStart, state.HighWatermark = leader.Bounds().Start, leader.Bounds().HighWatermark
	state.Compacts, state.Batches = m.Settings.Compacts, 0
	if last := newestSends(m, 1); last != nil {
		state.Batches = last[0].Send
	}
	state.Partitions = len(leader.Partition.Topic.Partitions)
	state.CanAddPartition = len(m.Partitions) < meta.MaxScenarioPartitions
	state.SessionTimeoutMs = m.Settings.Consumers.SessionTimeoutMs
	state.PollIntervalMs = m.Settings.Consumers.MaxPollIntervalMs
	state.Consumers, state.Current = nil, control.Consumer{}
	for _, c := range m.Consumers {
		if state.Consumers = append(state.Consumers, p.controlState(c)); c == m.Consumer("") {
			state.Current = p.controlState(c)
		}
	}
	state.ConsumersLocked = state.KafkaMode && p.areConsumersLocked()
	state.WhyNot = memoize(s.WhyNot)
	state.CanAddMember = s.WhyNot(state.NextMember()) == ""
	p.readSenders(m)
}

// memoize saves parsing: most buttons write the same line for every broker and client.
func memoize(whyNot func(line string) string) func(string) string {
	known := map[string]string{}
	return func(line string) string {
		if _, ok := known[line]; !ok {
			known[line] = whyNot(line)
		}
		return known[line]
	}
}

// readSenders fills in the producers, and the topics that they can send to.
func (p *playground) readSenders(m *model.Model) {
	state := &p.state
	state.Producers, state.Sender, state.Topics = nil, control.Producer{}, nil
	for _, each := range m.Producers {
		if each.SendsDeadLetters { // it is a part of its consumer
			continue
		}
		one := control.Producer{Name: each.Name, ID: each.TransactionalID, Killed: each.Killed}
		if state.Producers = append(state.Producers, one); each == m.Producer("") {
			state.Sender = one
		}
	}
	state.TransactionTimeoutMs = m.Settings.TransactionTimeoutMs
	for _, t := range m.Topics {
		one := control.Topic{Name: t.Name}
		for _, each := range t.Partitions {
			one.LogStarts = append(one.LogStarts, each.Leader.Bounds().Start)
		}
		state.Topics = append(state.Topics, one)
	}
}

func (p *playground) controlState(c *model.Consumer) control.Consumer {
	state := control.Consumer{Name: c.Name, HasPolled: len(c.Polled) > 0,
		ReadCommitted: c.ReadCommitted}
	if c.Topic != event.FirstTopic {
		state.Topic = c.Topic
	}
	if c.IsMember {
		state.Group, state.Instance = c.Group.Name, c.InstanceID
		state.AutoCommit, state.Frozen, state.Closed = c.AutoCommit, c.Frozen, c.Ended()
		state.OwnsNothing = len(c.Owned) == 0
	}
	if p.state.KafkaMode { // where auto-commit is one of the settings
		state.Loop, state.AutoCommit = p.state.Loop(c.Name, c.Settings.Rate), false
		state.Closed = c.Ended()
	}
	return state
}

// ready returns the buttons that can work, and write nothing that the lesson forbids.
func (p *playground) ready(fields control.Fields) []string {
	return slices.DeleteFunc(p.state.Ready(fields), func(name string) bool {
		return p.rules.Restricts() && p.rules.Refusal(p.state.Line(name, fields)) != ""
	})
}

func (p *playground) stateJSON(s *run.Session) jsonenc.Object {
	m := s.Model()
	p.readState(s)
	var brokers, consumers, producers, topics, batches jsonenc.List
	for _, n := range m.Brokers {
		brokers = append(brokers, jsonenc.Object{"name", n.Name, "actor", brokerID(n.Name),
			"up", n.Up, "isolated", n.Isolated, "isSlow", n.IsSlow(),
			"ready", p.ready(control.Fields{"broker": n.Name})})
	}
	for _, c := range p.state.Consumers {
		consumers = append(consumers, jsonenc.Object{"name", c.Name, "actor", consumerID(c.Name),
			"isMember", c.Group != "", "frozen", c.Frozen,
			"ready", p.ready(control.Fields{"member": c.Name})})
	}
	for _, each := range p.state.Producers[max(len(p.state.Producers)-maxListedProducers, 0):] {
		producers = append(producers, jsonenc.Object{"name", each.Name,
			"ready", p.ready(control.Fields{"producer": each.Name})})
	}
	for _, t := range p.state.Topics {
		topics = append(topics, t.Name)
	}
	for _, b := range newestSends(m, maxListedBatches) {
		batches = append(batches, jsonenc.Object{"batch", b.Send,
			"firstSeq", int64(b.Producer.BaseSequence), "lastSeq", int64(b.LastSequence())})
	}
	ready := p.ready(nil)
	if p.state.KafkaMode && slices.Contains(ready, "wait") {
		ready = append(ready, "run")
	}
	return jsonenc.Object{"ready", ready, "isKafka", p.state.KafkaMode, "record", p.state.NextRecord(),
		"value", p.state.NextValue(), "consumers", consumers, "consumer", p.state.Current.Name,
		"readyWithRecord", p.ready(control.Fields{"record": "any"}),
		"producers", producers, "producer", p.state.Sender.Name, "topics", topics,
		"brokers", brokers, "batches", batches}
}

// newestSends returns the first batch of each of the newest sends, oldest first. Kafka mode
// has none that could be sent again.
func newestSends(m *model.Model, most int) (first []*model.Batch) {
	for i := len(m.Batches()); i > 0 && len(first) < most && !m.Settings.KafkaMode; i-- {
		if b := m.Batch(i); b.Part <= 1 && b.Send > 0 { // an edited batch belongs to no send
			first = append(first, b)
		}
	}
	slices.Reverse(first)
	return first
}
