package evidence

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/trace"
)

// Series identifies one line of a chart. site/docs/kafka-mode.md lists the charts.
type Series struct {
	Chart string
	Line  string // a group, a partition or a broker; "" if the chart has only one line
}

// Metric is the current value of a Series.
type Metric struct {
	Series
	Value int64
}

// Metrics measures a cluster in Kafka mode, second by second.
type Metrics struct {
	model      *model.Model
	rebalances map[string]int64 // by group
	activeMs   int64            // when the cluster last did more than idle

	// These cover the current second.
	acknowledged int64
	slowestAckMs int64
	processed    map[string]int64 // by group
	appended     map[string]int64 // by partition
	fetches      map[string]int64 // by follower

	values []Metric // reused to avoid an allocation
}

// NewMetrics returns metrics whose Observe must get each event after the model.
func NewMetrics(m *model.Model) *Metrics {
	return &Metrics{
		model:      m,
		rebalances: map[string]int64{},
		processed:  map[string]int64{},
		appended:   map[string]int64{},
		fetches:    map[string]int64{},
		activeMs:   m.NowMs,
	}
}

// Observe counts an event in the current second.
func (s *Metrics) Observe(e event.Event) {
	switch what := e.What.(type) {
	case event.Paused:
		return
	case event.FollowerFetched:
		s.fetches[e.Broker]++
		return
	case event.Completed:
		if what.Exception.Name == "" {
			oldest := s.model.Record(what.Records[0])
			s.acknowledged += int64(len(what.Records))
			s.slowestAckMs = max(s.slowestAckMs, e.TimeMs-oldest.SentMs)
		}
	case event.Processed:
		s.processed[s.model.Run(what.Consumer).Group.Name] += int64(what.Count)
	case event.GroupChanged:
		name := what.Group.Name
		hasBegun := what.Kind == group.RebalanceStarted || what.Kind == group.TargetComputed
		if hasBegun && len(s.model.Group(name).Listed) > 0 {
			s.rebalances[name]++
		}
	case trace.Written:
		log := s.model.Log(e.Broker, e.Partition)
		if !log.IsCopying() {
			newest := log.Batches[len(log.Batches)-1]
			s.appended[e.Partition] += int64(len(newest.Records))
		}
	}
	s.activeMs = e.TimeMs
}

// CountsFetchesAt is false once the cluster has been idle for a minute. Read then leaves out the
// followers' fetches, whose samples would fill the story of a wait that lasts for days.
func (s *Metrics) CountsFetchesAt(nowMs int64) bool { return nowMs-s.activeMs <= 60_000 }

// EndSecond starts to count the next second.
func (s *Metrics) EndSecond() {
	s.acknowledged = 0
	s.slowestAckMs = 0
	clear(s.processed)
	clear(s.appended)
	clear(s.fetches)
}

// Read returns all values at the end of the current second. The next call overwrites the result.
func (s *Metrics) Read(nowMs int64) []Metric {
	s.values = s.values[:0]
	s.readGroups()
	s.readSends(nowMs)
	s.readReplicas(nowMs)
	return s.values
}

func (s *Metrics) add(chart, line string, value int64) {
	s.values = append(s.values, Metric{Series{chart, line}, value})
}

func (s *Metrics) readGroups() {
	groups := s.model.AllGroups()
	for _, g := range groups {
		s.add("lag", g.Name, g.TotalLag())
		s.add("processed", g.Name, s.processed[g.Name])
		s.add("repeated", g.Name, g.Repeated)
		s.add("rebalances", g.Name, s.rebalances[g.Name])
		s.add("out-of-order", g.Name, int64(len(g.OutOfOrder)))
	}
	for _, p := range s.model.Partitions {
		var lags []int64
		for _, g := range groups {
			if slices.Contains(g.Topics, p.Topic) {
				lags = append(lags, g.Lag(p))
			}
		}
		if lags != nil {
			s.add("partition-lag", p.Name, slices.Max(lags))
		}
	}
}

func (s *Metrics) readSends(nowMs int64) {
	slowestMs := s.slowestAckMs
	oldest := s.model.OldestWaiting()
	if oldest != nil {
		slowestMs = max(slowestMs, nowMs-oldest.SentMs)
	}
	s.add("acknowledged", "", s.acknowledged)
	s.add("slowest-ack", "", slowestMs)
	s.add("failed", "", int64(s.model.Sends.Failed))
	s.add("missing", "", int64(s.model.Lost(nowMs).Count))
	for _, p := range s.model.Partitions {
		s.add("partition-in", p.Name, s.appended[p.Name])
	}
}

func (s *Metrics) readReplicas(nowMs int64) {
	var underReplicated int64
	for _, p := range s.model.Partitions {
		if p.ISR.Len() < len(p.Replicas) {
			underReplicated++
		}
	}
	if s.model.OffsetsLog.ISR != s.model.OffsetsLog.Replicas {
		underReplicated++
	}
	s.add("under-replicated", "", underReplicated)

	for _, b := range s.model.Brokers {
		var lag int64
		for _, log := range b.Logs {
			lag += max(log.Partition.Leader.End-log.End, 0)
		}
		s.add("follower-lag", b.Name, lag)
		if s.CountsFetchesAt(nowMs) {
			// Source: RequestsPerSec of FetcherStats, in AbstractFetcherThread, 4.1.0.
			// Differs from Kafka: each partition has its own fetches here, while Kafka combines
			// those with the same leader. So the rates cannot be compared with Kafka's.
			s.add("follower-fetches", b.Name, s.fetches[b.Name])
		}
	}
}
