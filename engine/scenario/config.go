package scenario

import (
	"strings"

	"kaenlog/engine/internal/play/syntax"
)

func (s *Session) configure(c *command) *Error {
	p, r := &s.config.Partition, &s.config.Replication
	for _, v := range c.Values {
		switch v.Name() {
		case "fsync":
			s.config.SkipSync = v.N == 0
		case "snapshots":
			p.Snapshots = v.N == 1
		case "fencing":
			p.Fencing = v.N == 1
		case "producer.id.expiration.ms":
			p.ProducerIDExpirationMs = v.N
		case "segment.bytes":
			p.SegmentBytes = v.N
		case "segment.ms":
			p.SegmentMs = v.N
		case "segment.index.bytes":
			p.IndexBytes = v.N
		case "index.interval.bytes":
			p.IndexIntervalBytes = v.N
		case "max.message.bytes":
			p.MaxMessageBytes = v.N
		case "cleanup.policy":
			p.RequireKeys, s.neverDeletes = v.Text != "delete", v.Text == "compact"
		case "retention.ms":
			s.retention.Ms = v.N
		case "retention.bytes":
			s.retention.Bytes = v.N
		case "delete.retention.ms":
			s.compaction.DeleteRetentionMs = v.N
		case "min.compaction.lag.ms":
			s.compaction.MinLagMs = v.N
		case "replicas":
			r.Count = int(v.N)
		case "min.insync.replicas":
			r.MinISR = int(v.N)
		case "replica.lag.time.max.ms":
			r.LagTimeMaxMs = v.N
		case "replica.fetch.max.bytes":
			r.FetchMaxBytes = int(v.N)
		case "truncation":
			r.TruncateToHighWatermark = v.Text == "high-watermark"
		}
	}
	if c.Has("replicas") && s.isReplicated() {
		s.print("brokers", hasBrokers, strings.ReplaceAll(syntax.BrokerNames[:2*r.Count-1], "|", ","))
	}
	if c.Has("fsync") && s.config.SkipSync {
		s.print("broker", skipsSync)
	}
	return nil
}
