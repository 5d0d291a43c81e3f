package model

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Broker is a broker and its machine.
type Broker struct {
	ID           replica.ID
	Name         string
	Up, Isolated bool
	Logs         []*Log // oldest first

	// At its last power cut: the bytes that were only in the page cache, and how many survived.
	CutUnsynced, CutKept int64

	// In Kafka mode.
	CutOff   bool // it is Isolated from the controller too
	Stopping bool // it is in a controlled shutdown
	Stopped  bool // it is down after a clean stop
	Killed   bool // it is down, and its page cache has survived
	Wiped    bool // it has an empty disk, and has not started on it yet
	Fenced   bool // as the controller sees it

	Slow event.Slowed // zero unless its fetches are delayed

	starting bool
	defunct  bool // the process that the controller knows has ended
}

// Reachable reports whether the broker can exchange fetches with the others.
func (b *Broker) Reachable() bool { return b.Up && !b.Isolated }

// IsSlow reports whether the broker's fetches are delayed.
func (b *Broker) IsSlow() bool { return b.Slow.DelayMs > 0 }

// IsDefunct reports whether the process that the controller knows has ended. Another may run.
func (b *Broker) IsDefunct() bool { return b.defunct }

// Unsynced returns the bytes of the broker's logs that are only in the page cache.
func (b *Broker) Unsynced() (size int64) {
	for _, l := range b.Logs {
		size += l.Active().Unsynced()
	}
	return size
}

// LogBytes returns the size of the broker's segments.
func (b *Broker) LogBytes() (size int64) {
	for _, l := range b.Logs {
		size += l.size
	}
	return size
}

func (b *Broker) apply(what any) {
	switch what := what.(type) {
	case event.Isolation:
		b.Isolated, b.CutOff = what.Isolated, what.Isolated && what.FromController
	case event.Slowed:
		b.Slow = what
	case event.Starting:
		b.starting = true
	case event.Started:
		b.Up, b.starting, b.Stopped, b.Killed, b.Wiped = true, false, false, false, false
	case event.PowerCut:
		b.CutUnsynced, b.CutKept = b.Unsynced(), 0
		for _, l := range b.Logs {
			b.CutKept += min(what.Keep, l.Active().Unsynced())
		}
		b.halt()
	case event.Stopped:
		b.halt()
		b.Stopped = true
	case event.Stopping:
		b.Stopping = true
	case event.Killed:
		b.halt()
		b.Killed = true
	case event.Wiped:
		b.Killed, b.Wiped = false, true
		for _, l := range b.Logs {
			l.wipe()
		}
	case event.BrokerChanged:
		if what.Cause == controller.Unfenced {
			b.Fenced, b.defunct = false, !b.Up
		} else if what.Cause != controller.ShuttingDown {
			b.Fenced = true
		}
	}
}

func (b *Broker) halt() {
	for i := 0; !b.defunct && i < len(b.Logs); i++ {
		b.Logs[i].lastServed = b.Logs[i].HighWatermark
	}
	b.Up, b.Stopping, b.Stopped, b.Killed, b.defunct = false, false, false, false, true
	for _, l := range b.Logs {
		l.Incoming, l.Knows = nil, meta.UnknownLeadership
		l.forgetProducers()
	}
}

// Topic is a topic.
type Topic struct {
	event.TopicCreated
	Partitions []*Partition

	FormerMinISR int // Partition.MinISR before the last change of its settings
}

// Partition is a partition as the controller knows it.
type Partition struct {
	Name     string
	Topic    *Topic
	Index    int32
	Replicas []*Log // by broker
	Leader   *Log   // even if its broker is down; while Leaderless, the last one
	Epoch    int32
	ISR      replica.Set

	Assignment []replica.ID // the preferred leader is first
	ISROrder   []replica.ID // see orderISR

	// In Kafka mode.
	Leaderless bool
	ELR        replica.Set
	LastKnown  replica.Set // see meta.Leadership
	Sends      Sends
	waiting    []*Record // from the oldest one that has had no callback

	appends   []leaderAppend
	originals map[span][]*Stored // see original.go
	written   []*Stored          // by any replica, oldest first, in Kafka mode
	cleaned   []*Stored          // the originals of what retention or compaction has removed
	harm      [allReplicas + 1]tallies
}

// LacksLeader reports whether, in Kafka mode, there is no leader or its process has ended.
func (p *Partition) LacksLeader() bool { return p.Leaderless || p.Leader.defunct }

// HighWatermark returns the leader's. In Kafka mode, that of a dead leader is the last that it has
// served, since nobody has seen what a power cut has left of it.
func (p *Partition) HighWatermark() int64 {
	if p.Leader.defunct && p.Leader.model.Settings.KafkaMode {
		return p.Leader.lastServed
	}
	return p.Leader.HighWatermark
}

// IsOnly reports whether the cluster has no other partition.
func (p *Partition) IsOnly() bool { return !p.Leader.model.IsPartitioned() }

// ShortName returns "P2", as on the stage, or "orders-2" if there are several topics.
func (p *Partition) ShortName() string {
	if len(p.Topic.Partitions) < len(p.Leader.model.Partitions) {
		return p.Name
	}
	return "P" + strconv.Itoa(int(p.Index))
}

// LeaderName returns the leader's, or "none".
func (p *Partition) LeaderName() string {
	if p.Leaderless {
		return "none"
	}
	return p.Leader.Name
}

// MinISR returns min.insync.replicas, which counts as no more than the number of replicas.
func (p *Partition) MinISR() int { return min(int(p.Topic.Settings.MinISR), len(p.Replicas)) }

func (m *Model) applyMetadata(e event.Event) {
	switch p := m.Partition(e.Partition); what := e.What.(type) {
	case event.ClusterCreated:
		m.Settings = what.Settings
		for id := range replica.ID(m.Settings.Replicas) {
			m.Brokers = append(m.Brokers, &Broker{ID: id, Name: id.String()})
		}
	case event.TopicCreated:
		m.Topics = append(m.Topics, &Topic{TopicCreated: what})
	case event.TopicAltered:
		m.alterTopic(what)
	case event.PartitionCreated:
		t := m.Topic(what.Topic)
		p = &Partition{Name: e.Partition, Topic: t, Index: int32(len(t.Partitions)), ISR: what.ISR}
		p.Assignment = what.Replicas
		p.ISROrder = orderISR(what.Replicas, p.ISR)
		for _, b := range m.Brokers {
			l := &Log{Broker: b, Partition: p, model: m, Windows: map[int64]event.Window{},
				Knows: meta.UnknownLeadership}
			p.Replicas, b.Logs = append(p.Replicas, l), append(b.Logs, l)
		}
		p.Leader, t.Partitions = p.Replicas[max(what.Leader, 0)], append(t.Partitions, p)
		p.Leaderless, p.originals = what.Leader == meta.NoLeader, map[span][]*Stored{}
		m.Partitions = PartitionsOf(m.Topics)
	case event.Elected:
		m.noteNewLeader(p.Leader, p.Replicas[what.Leader])
		p.Leader, p.Epoch, p.ISR = p.Replicas[what.Leader], what.Epoch, what.ISR
		p.ISROrder = orderISR(p.ISROrder, p.ISR)
	case event.ISRChanged:
		p.ISR = what.To
		p.ISROrder = orderISR(p.ISROrder, p.ISR)
	case event.PartitionChanged:
		p.Epoch, p.ISR, p.ELR = what.To.Epoch, what.To.ISR, what.To.ELR
		p.LastKnown = what.To.LastKnown
		p.ISROrder = orderISR(p.ISROrder, p.ISR)
		if p.Leaderless = what.To.Leader == meta.NoLeader; !p.Leaderless {
			p.Leader = p.Replicas[what.To.Leader]
		}
	case event.Learned:
		m.Log(e.Broker, e.Partition).Knows = what.Leadership
	case event.ControllerPower:
		m.ControllerDown = !what.Up
	}
}

// orderISR lists a new ISR as Kafka does: the brokers that stay keep their order, and one that
// joins goes last.
func orderISR(before []replica.ID, isr replica.Set) (order []replica.ID) {
	for _, id := range before {
		if isr.Has(id) {
			order = append(order, id)
		}
	}
	for id := range replica.ID(meta.MaxScenarioBrokers) {
		if isr.Has(id) && !slices.Contains(order, id) {
			order = append(order, id)
		}
	}
	return order
}

func (m *Model) alterTopic(e event.TopicAltered) {
	if e.Topic == meta.OffsetsTopic {
		m.OffsetsLog.MinISR = min(int(e.Settings.MinISR), m.OffsetsLog.Replicas.Len())
		m.OffsetsLog.Topic.Settings = e.Settings
		m.OffsetsLog.Topic.Overrides = e.Overrides
		return
	}
	t := m.Topic(e.Topic)
	t.FormerMinISR = t.Partitions[0].MinISR()
	t.Settings = e.Settings
	t.Overrides = e.Overrides
}

// Broker returns the broker of that name, or nil. The same goes for Topic and Partition.
func (m *Model) Broker(name string) *Broker {
	return find(m.Brokers, func(b *Broker) bool { return b.Name == name })
}

// Topic returns a topic.
func (m *Model) Topic(name string) *Topic {
	return find(m.Topics, func(t *Topic) bool { return t.Name == name })
}

// Partition returns a partition.
func (m *Model) Partition(name string) *Partition {
	return find(m.Partitions, func(p *Partition) bool { return p.Name == name })
}

// Log returns a broker's replica of a partition. Both must exist.
func (m *Model) Log(broker, partition string) *Log {
	return m.Partition(partition).Replicas[m.Broker(broker).ID]
}

// IsPartitioned reports whether there are several partitions.
func (m *Model) IsPartitioned() bool { return len(m.Partitions) > 1 }

// IsReplicated reports whether there are several brokers.
func (m *Model) IsReplicated() bool { return len(m.Brokers) > 1 }

// PartitionsOf returns the partitions of some topics, in a new list.
func PartitionsOf(topics []*Topic) (all []*Partition) {
	for _, t := range topics {
		all = append(all, t.Partitions...)
	}
	return all
}
