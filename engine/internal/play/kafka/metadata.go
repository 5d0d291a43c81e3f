package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

const metadataMaxAgeMs = 300_000 // metadata.max.age.ms

// metadata is what a client has heard of the cluster, and when it will ask again.
//
// Source: Metadata and NetworkClient.DefaultMetadataUpdater, 4.1.0.
//
// Differs from Kafka: a producer does not forget a topic that it has not used for five minutes.
type metadata struct {
	brokers []*Broker // nil before the first response
	names   []string  // of the topics in use, oldest first
	topics  map[string]TopicMetadata
	leaders map[*meta.Partition]Leader

	wanted, asking bool
	fruitless      int   // the requests in a row that have failed, or brought no news
	allowedMs      int64 // the end of the back-off
	expiresMs      int64
	timer          *sim.Timer
}

func newMetadata(timer *sim.Timer) metadata {
	return metadata{timer: timer, topics: map[string]TopicMetadata{},
		leaders: map[*meta.Partition]Leader{}}
}

// partitions returns those of a topic, or nil until they are known. The first call asks for them.
func (n *network) partitions(topic string) []*meta.Partition {
	m := &n.metadata
	t, used := m.topics[topic]
	if !used {
		m.topics[topic], m.names = t, append(m.names, topic)
		m.wanted, m.fruitless, m.allowedMs = true, 0, 0
		n.poke()
	}
	return t.Partitions
}

// topicError returns a topic's error in the last response.
func (n *network) topicError(topic string) kerr.Code { return n.metadata.topics[topic].Err }

// leader returns a partition's leader, and asks again if there is none. Its epoch never goes back,
// and is -1 at first.
func (n *network) leader(p *meta.Partition) Leader {
	l, known := n.metadata.leaders[p]
	if !known {
		n.partitions(p.Topic.Name)
		l.Epoch = -1
	}
	if l.Broker == nil {
		n.refresh()
	}
	return l
}

// hint takes note of the leader that a broker has named along with an error.
func (n *network) hint(p *meta.Partition, l Leader, from *Broker) {
	if l.Broker != nil {
		n.learn(p, l, from, true)
	}
}

// sawEpoch forgets a partition's leader if a later epoch is known to exist.
func (n *network) sawEpoch(p *meta.Partition, epoch int32) {
	if l, known := n.metadata.leaders[p]; known && epoch > l.Epoch {
		n.metadata.leaders[p] = Leader{Epoch: epoch}
		n.refresh()
	}
}

func (m *metadata) isNews(p *meta.Partition, l Leader) bool {
	old, known := m.leaders[p]
	return !known || l.Epoch > old.Epoch ||
		l.Epoch == old.Epoch && old.Broker == nil && l.Broker != nil
}

func (n *network) learn(p *meta.Partition, l Leader, from *Broker, isHint bool) {
	m := &n.metadata
	if !m.isNews(p, l) {
		return
	}
	_, known := m.leaders[p]
	m.leaders[p], m.fruitless = l, 0
	e := event.LeaderLearned{Client: n.who, From: from.Name, Epoch: l.Epoch, First: !known,
		Hint: isHint}
	if l.Broker != nil {
		e.Leader = l.Broker.Name
	}
	n.cluster.Emit(p, e)
}

// refresh asks for metadata as soon as the back-off allows.
func (n *network) refresh() {
	if m := &n.metadata; !m.wanted {
		m.wanted = true
		n.poke()
	}
}

func (m *metadata) dueMs() int64 {
	if m.wanted {
		return m.allowedMs
	}
	return m.expiresMs
}

func (n *network) metadataDue() bool {
	return !n.metadata.asking && n.metadata.dueMs() <= n.cluster.NowMs()
}

// updateMetadata sends a request if one is due and a broker can take it.
func (n *network) updateMetadata() {
	m, now := &n.metadata, n.cluster.NowMs()
	if m.asking {
		return
	} else if now < m.dueMs() {
		m.timer.Set(m.dueMs())
		return
	}
	p := n.leastLoaded()
	if p == nil || !n.connect(p) {
		return
	}
	if !m.wanted { // it has only expired
		m.fruitless = 0
	}
	m.asking, p.triedMs = true, now
	r := NewMetadata(slices.Clip(m.names))
	r.IsNews = func() bool {
		return slices.ContainsFunc(r.Results, func(t TopicMetadata) bool {
			return slices.ContainsFunc(t.Partitions,
				func(p *meta.Partition) bool { return m.isNews(p, t.Leaders[p.Index]) })
		})
	}
	n.send(p.node, &r.Call, func(outcome event.Break) {
		m.asking, m.wanted = false, true
		if m.fruitless++; outcome == event.Unbroken && len(r.Brokers) > 0 {
			n.applyMetadata(r, p.node)
		}
		m.allowedMs = n.cluster.NowMs() + backoff(n.retryBackoffMs, maxBackoffMs, m.fruitless-1)
		if len(m.names) > len(r.Topics) { // a topic has come into use meanwhile
			m.wanted, m.allowedMs = true, 0
		}
	})
}

func (n *network) applyMetadata(r *Metadata, from *Broker) {
	m := &n.metadata
	m.brokers, m.wanted, m.expiresMs = r.Brokers, false, n.cluster.NowMs()+metadataMaxAgeMs
	for i, t := range r.Results {
		m.wanted = m.wanted || t.Err != kerr.None
		for j, p := range t.Partitions {
			n.learn(p, t.Leaders[j], from, false)
			m.wanted = m.wanted || t.Leaders[j].Broker == nil
		}
		if t.Err != kerr.None { // Differs from Kafka: Java would forget the topic's partitions.
			t.Partitions = m.topics[r.Topics[i]].Partitions
		}
		m.topics[r.Topics[i]] = t
	}
}
