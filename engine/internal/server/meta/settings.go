package meta

import "kaenlog/engine/partition"

// Settings are the values of all settings, for a broker or for one of its topics. Unless a field
// says otherwise, zero means the engine's default, which is Kafka's.
type Settings struct {
	// Of the broker.
	SkipSync               bool  // fsync=off; opening, rolling and stopping still sync
	Partitions             int64 // of a new topic
	MaxPartitions          int64 // of all topics together; zero is no limit
	MaxLogBytes            int64 // of all logs together; zero is no limit
	Snapshots, Fencing     bool  // see partition.Config
	ProducerIDExpirationMs int64 // without Snapshots, zero is never

	// Of replication.
	Replicas                int64 // of every partition, which is also the number of brokers
	ReplicaLagTimeMaxMs     int64
	ReplicaFetchMaxBytes    int64
	TruncateToHighWatermark bool // see replica.Config

	// A topic may override these.
	SegmentBytes, SegmentMs        int64
	IndexBytes, IndexIntervalBytes int64
	MaxMessageBytes                int64
	TimestampAfterMaxMs            int64 // zero is no limit
	MinISR                         int64
	Deletes, Compacts              bool                 // cleanup.policy
	Retention                      partition.Retention  // applies only if Deletes
	Compaction                     partition.Compaction // applies only if Compacts, or on demand
}

// Override is a setting that a topic has of its own, in its canonical spelling.
type Override struct{ Name, Text string }
