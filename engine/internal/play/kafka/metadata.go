package kafka

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

const metadataMaxAgeMs = 300_000 // metadata.max.age.ms

// metadataCache is what a client has learned about the cluster. It updates itself with Metadata
// requests.
//
// Source: Metadata and NetworkClient.DefaultMetadataUpdater, 4.1.0.
//
// Differs from Kafka: a producer does not forget a topic that it has not used for five minutes.
type metadataCache struct {
	network *network
	cluster *Cluster
	timer   *sim.Timer // starts the client's turn when the next update is due

	brokers    []*Broker // nil before the first response
	topicNames []string  // the topics in use, oldest first
	topics     map[string]topicMetadata
	leaders    map[*meta.Partition]leaderAndEpoch

	needsUpdate  bool
	isUpdating   bool // a request is in flight
	attempts     int  // the requests in a row that have failed, or have named no new leader
	backoffEndMs int64
	expiresMs    int64
}

func newMetadataCache(n *network, timer *sim.Timer) *metadataCache {
	return &metadataCache{
		network: n,
		cluster: n.cluster,
		timer:   timer,
		topics:  map[string]topicMetadata{},
		leaders: map[*meta.Partition]leaderAndEpoch{},
	}
}

// useTopic returns a topic's partitions, or nil until they are known. The first call for a topic
// requests an update, without a back-off.
func (m *metadataCache) useTopic(name string) []*meta.Partition {
	if topic, ok := m.topics[name]; ok {
		return topic.partitions
	}
	m.topics[name] = topicMetadata{}
	m.topicNames = append(m.topicNames, name)
	m.needsUpdate = true
	m.attempts = 0
	m.backoffEndMs = 0
	m.network.scheduleTurn()
	return nil
}

// topicError returns a topic's error in the last response.
func (m *metadataCache) topicError(name string) kerr.Code { return m.topics[name].err }

// findLeader returns a partition's leader, and requests an update if none is known. The epoch is
// replica.NoEpoch at first, and never decreases.
func (m *metadataCache) findLeader(p *meta.Partition) leaderAndEpoch {
	leader, isKnown := m.leaders[p]
	if !isKnown {
		m.useTopic(p.Topic.Name)
		leader.epoch = replica.NoEpoch
	}
	if leader.broker == nil {
		m.requestUpdate()
	}
	return leader
}

// applyHint notes the leader, if any, that a broker has named along with an error.
func (m *metadataCache) applyHint(p *meta.Partition, hint leaderAndEpoch, from *Broker) {
	if hint.broker != nil {
		m.updateLeader(p, hint, from, true)
	}
}

// noteEpoch takes an epoch that is known to exist, and forgets the leader of an earlier one.
func (m *metadataCache) noteEpoch(p *meta.Partition, epoch int32) {
	leader, isKnown := m.leaders[p]
	if isKnown && epoch > leader.epoch {
		m.leaders[p] = leaderAndEpoch{epoch: epoch}
		m.requestUpdate()
	}
}

// isNewer reports whether a leader should replace the one in the cache.
func (m *metadataCache) isNewer(p *meta.Partition, leader leaderAndEpoch) bool {
	old, isKnown := m.leaders[p]
	if !isKnown || leader.epoch > old.epoch {
		return true
	}
	return leader.epoch == old.epoch && old.broker == nil && leader.broker != nil
}

func (m *metadataCache) hasNewerLeader(topic topicMetadata) bool {
	for i, p := range topic.partitions {
		if m.isNewer(p, topic.leaders[i]) {
			return true
		}
	}
	return false
}

// updateLeader stores and reports a leader, if it is newer than the one in the cache.
func (m *metadataCache) updateLeader(p *meta.Partition, leader leaderAndEpoch, from *Broker,
	isHint bool) {
	if !m.isNewer(p, leader) {
		return
	}
	_, wasKnown := m.leaders[p]
	m.leaders[p] = leader
	m.attempts = 0
	e := event.LeaderLearned{
		Client: m.network.client,
		From:   from.Name,
		Epoch:  leader.epoch,
		First:  !wasKnown,
		Hint:   isHint,
	}
	if leader.broker != nil {
		e.Leader = leader.broker.Name
	}
	m.cluster.Emit(p, e)
}

// requestUpdate makes the client ask for metadata as soon as the back-off allows.
func (m *metadataCache) requestUpdate() {
	if !m.needsUpdate {
		m.needsUpdate = true
		m.network.scheduleTurn()
	}
}

func (m *metadataCache) nextUpdateMs() int64 {
	if m.needsUpdate {
		return m.backoffEndMs
	}
	return m.expiresMs
}

func (m *metadataCache) isUpdateDue() bool {
	return !m.isUpdating && m.nextUpdateMs() <= m.cluster.NowMs()
}

// updateIfDue sends a request if one is due and a broker can take it.
func (m *metadataCache) updateIfDue() {
	if m.isUpdating {
		return
	}
	if !m.isUpdateDue() {
		m.timer.Set(m.nextUpdateMs())
		return
	}
	to := m.network.leastLoaded()
	if to == nil {
		return
	}
	to.connect()
	if to.canSend() {
		m.sendRequest(to)
	}
}

func (m *metadataCache) sendRequest(to *peer) {
	if !m.needsUpdate { // the metadata has only expired, so this is not a retry
		m.attempts = 0
	}
	m.isUpdating = true
	to.lastTriedMs = m.cluster.NowMs()
	req := newMetadataCall(slices.Clip(m.topicNames))
	req.isNews = func() bool { return slices.ContainsFunc(req.results, m.hasNewerLeader) }
	m.network.send(to.broker, &req.call, func(outcome event.Break) {
		m.endUpdate(req, to.broker, outcome)
	})
}

// endUpdate is called when a request has been answered, or has failed.
func (m *metadataCache) endUpdate(req *metadataCall, from *Broker, outcome event.Break) {
	m.isUpdating = false
	m.attempts++
	if outcome == event.Unbroken && len(req.brokers) > 0 {
		m.applyResponse(req, from)
	} else {
		m.needsUpdate = true
	}
	backoffMs := backoff(m.network.retryBackoffMs, maxBackoffMs, m.attempts-1)
	m.backoffEndMs = m.cluster.NowMs() + backoffMs

	hasNewTopic := len(m.topicNames) > len(req.topics)
	if hasNewTopic {
		m.needsUpdate = true
		m.backoffEndMs = 0
	}
}

// applyResponse stores a response. After an error or a missing leader, another update is needed.
//
// Differs from Kafka: Java would forget the partitions of a topic that has an error.
func (m *metadataCache) applyResponse(req *metadataCall, from *Broker) {
	m.brokers = req.brokers
	m.needsUpdate = false
	m.expiresMs = m.cluster.NowMs() + metadataMaxAgeMs
	for i, name := range req.topics {
		topic := req.results[i]
		for j, leader := range topic.leaders {
			m.updateLeader(topic.partitions[j], leader, from, false)
			if leader.broker == nil {
				m.needsUpdate = true
			}
		}
		if topic.err != kerr.None {
			m.needsUpdate = true
			topic.partitions = m.topics[name].partitions
		}
		m.topics[name] = topic
	}
}
