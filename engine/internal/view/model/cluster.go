package model

import (
	"kaenlog/engine/internal/event"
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

	starting bool
}

// Reachable reports whether the broker can exchange fetches with the others.
func (b *Broker) Reachable() bool { return b.Up && !b.Isolated }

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
		b.Isolated = what.Isolated
	case event.Starting:
		b.starting = true
	case event.Started:
		b.Up, b.starting = true, false
	case event.PowerCut:
		b.CutUnsynced, b.CutKept = b.Unsynced(), 0
		for _, l := range b.Logs {
			b.CutKept += min(what.Keep, l.Active().Unsynced())
		}
		b.halt()
	case event.Stopped:
		b.halt()
	}
}

func (b *Broker) halt() {
	b.Up = false
	for _, l := range b.Logs {
		l.Incoming = nil
		l.forgetProducers()
	}
}

// Topic is a topic.
type Topic struct {
	event.TopicCreated
	Partitions []*Partition
}

// Partition is a partition as the controller knows it.
type Partition struct {
	Name     string
	Topic    *Topic
	Index    int32
	Replicas []*Log // by broker
	Leader   *Log   // even if its broker is down
	Epoch    int32
	ISR      replica.Set

	appends []leaderAppend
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
	case event.PartitionCreated:
		t := m.Topic(what.Topic)
		p = &Partition{Name: e.Partition, Topic: t, Index: int32(len(t.Partitions)), ISR: what.ISR}
		for _, b := range m.Brokers {
			l := &Log{Broker: b, Partition: p, model: m, Windows: map[int64]event.Window{}}
			p.Replicas, b.Logs = append(p.Replicas, l), append(b.Logs, l)
		}
		p.Leader, t.Partitions = p.Replicas[what.Leader], append(t.Partitions, p)
		m.Partitions = PartitionsOf(m.Topics)
	case event.Elected:
		p.Leader, p.Epoch, p.ISR = p.Replicas[what.Leader], what.Epoch, what.ISR
	case event.ISRChanged:
		p.ISR = what.To
	}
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
