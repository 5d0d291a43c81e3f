package scenario

import (
	"math"
	"strings"
)

const (
	maxBrokers  = 5
	brokerNames = "A|B|C|D|E"
)

// settings are the names that config takes.
var settings = []param{
	{name: "fsync", kind: kindOnOff},
	{name: "snapshots", kind: kindOnOff},
	{name: "fencing", kind: kindOnOff},
	{name: "producer.id.expiration.ms", kind: kindInt, min: 1, max: math.MaxInt32},
	{name: "segment.bytes", kind: kindInt, min: 1, max: math.MaxInt32},
	{name: "segment.ms", kind: kindInt, min: 1},
	{name: "segment.index.bytes", kind: kindInt, min: 24, max: math.MaxInt32},
	{name: "index.interval.bytes", kind: kindInt, min: 1, max: math.MaxInt32},
	{name: "max.message.bytes", kind: kindInt, min: 1, max: math.MaxInt32},

	{name: "cleanup.policy", kind: kindChoice, hint: "delete|compact|compact,delete|delete,compact"},
	{name: "retention.ms", kind: kindInt, min: -1},
	{name: "retention.bytes", kind: kindInt, min: -1},
	{name: "delete.retention.ms", kind: kindInt, max: maxWaitMs},
	{name: "min.compaction.lag.ms", kind: kindInt, max: maxWaitMs},

	{name: "replicas", kind: kindInt, min: 1, max: maxBrokers},
	{name: "min.insync.replicas", kind: kindInt, min: 1, max: maxBrokers},
	{name: "replica.lag.time.max.ms", kind: kindInt, min: 1, max: maxWaitMs},
	{name: "replica.fetch.max.bytes", kind: kindInt, min: 1, max: math.MaxInt32},
	{name: "truncation", kind: kindChoice, hint: "epoch|high-watermark"},
}

func (s *Session) configure(c *command) *Error {
	p, r := &s.config.Partition, &s.config.Replication
	for _, v := range c.values {
		switch v.name {
		case "fsync":
			s.config.SkipSync = v.n == 0
		case "snapshots":
			p.Snapshots = v.n == 1
		case "fencing":
			p.Fencing = v.n == 1
		case "producer.id.expiration.ms":
			p.ProducerIDExpirationMs = v.n
		case "segment.bytes":
			p.SegmentBytes = v.n
		case "segment.ms":
			p.SegmentMs = v.n
		case "segment.index.bytes":
			p.IndexBytes = v.n
		case "index.interval.bytes":
			p.IndexIntervalBytes = v.n
		case "max.message.bytes":
			p.MaxMessageBytes = v.n
		case "cleanup.policy":
			p.RequireKeys, s.neverDeletes = v.text != "delete", v.text == "compact"
		case "retention.ms":
			s.retention.Ms = v.n
		case "retention.bytes":
			s.retention.Bytes = v.n
		case "delete.retention.ms":
			s.compaction.DeleteRetentionMs = v.n
		case "min.compaction.lag.ms":
			s.compaction.MinLagMs = v.n
		case "replicas":
			r.Count = int(v.n)
		case "min.insync.replicas":
			r.MinISR = int(v.n)
		case "replica.lag.time.max.ms":
			r.LagTimeMaxMs = v.n
		case "replica.fetch.max.bytes":
			r.FetchMaxBytes = int(v.n)
		case "truncation":
			r.TruncateToHighWatermark = v.text == "high-watermark"
		}
	}
	if c.has("replicas") && s.isReplicated() {
		s.print("brokers", hasBrokers, strings.ReplaceAll(brokerNames[:2*r.Count-1], "|", ","))
	}
	if c.has("fsync") && s.config.SkipSync {
		s.print("broker", skipsSync)
	}
	return nil
}
