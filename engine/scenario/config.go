package scenario

import (
	"strings"

	"kaenlog/engine/internal/play/syntax"
)

func (s *Session) configure(c *command) *Error {
	p := &s.config.Settings
	for _, v := range c.Values {
		switch v.Name() {
		case "fsync":
			p.SkipSync = v.N == 0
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
			p.Compacts, p.Deletes = v.Text != "delete", v.Text != "compact"
		case "retention.ms":
			p.Retention.Ms = v.N
		case "retention.bytes":
			p.Retention.Bytes = v.N
		case "delete.retention.ms":
			p.Compaction.DeleteRetentionMs = v.N
		case "min.compaction.lag.ms":
			p.Compaction.MinLagMs = v.N
		case "replicas":
			p.Replicas = v.N
		case "min.insync.replicas":
			p.MinISR = v.N
		case "replica.lag.time.max.ms":
			p.ReplicaLagTimeMaxMs = v.N
		case "replica.fetch.max.bytes":
			p.ReplicaFetchMaxBytes = v.N
		case "truncation":
			p.TruncateToHighWatermark = v.Text == "high-watermark"
		}
	}
	if c.Has("replicas") && s.isReplicated() {
		s.print("brokers", hasBrokers, strings.ReplaceAll(syntax.BrokerNames[:2*p.Replicas-1], "|", ","))
	}
	if c.Has("fsync") && p.SkipSync {
		s.print("broker", skipsSync)
	}
	return nil
}
