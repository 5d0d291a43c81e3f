package syntax

import "math"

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

	{name: "replicas", kind: kindInt, min: 1, max: MaxBrokers},
	{name: "min.insync.replicas", kind: kindInt, min: 1, max: MaxBrokers},
	{name: "replica.lag.time.max.ms", kind: kindInt, min: 1, max: maxWaitMs},
	{name: "replica.fetch.max.bytes", kind: kindInt, min: 1, max: math.MaxInt32},
	{name: "truncation", kind: kindChoice, hint: "epoch|high-watermark"},
}
