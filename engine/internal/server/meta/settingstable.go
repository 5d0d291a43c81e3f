package meta

import (
	"cmp"
	"math"
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/wire"
)

// The limits of a scenario.
const (
	MaxScenarioBrokers    = 5
	MaxScenarioPartitions = 12
	MaxScenarioMs         = 36500 * option.Day // so that 10,000 waits cannot overflow the clock
)

// row describes one setting.
type row struct {
	name     string
	kafka    string // Kafka's broker names; one that ends in .minutes or .hours has that unit
	about    string // one line, which follows the default in klog serve --help
	kind     option.Kind
	min, max int64 // max 0 is no limit
	choices  string
	topic    bool // a topic may override it

	scenario, serve *use // nil if the driver does not take it
	kafkaMode       *use // nil if it is as in a scenario

	// A number names its field. The other kinds have both functions, and either outranks the field.
	field func(*Settings) *int64
	read  func(*Settings) string
	write func(*Settings, option.Value)
}

// use is how a driver takes a setting.
type use struct {
	preset string // the default, or else a description of it, which leaves the field zero
	max    int64  // if lower than the row's
}

// table is the one list of settings. To add one, add a row here and a field to Settings.
var table = []row{
	{name: "mode", about: "whether everybody acts unasked during a wait",
		kind: option.KindChoice, choices: "step|kafka", kafkaMode: &use{preset: "kafka"},
		read:  (*Settings).mode,
		write: func(s *Settings, v option.Value) { s.KafkaMode = v.N == 1 }},
	{name: "partitions", kafka: "num.partitions", about: "the number of partitions of a new topic",
		min: 1, max: math.MaxInt32,
		scenario: &use{"1", MaxScenarioPartitions}, serve: &use{preset: "1"},
		field: func(s *Settings) *int64 { return &s.Partitions }},
	{name: "auto.create.topics.enable", about: "whether a Metadata request may create a topic",
		kind: option.KindSwitch, choices: "true|false", serve: &use{preset: "true"},
		read:  func(s *Settings) string { return option.OnOff(s.AutoCreate) },
		write: func(s *Settings, v option.Value) { s.AutoCreate = v.N == 1 }},
	{name: "flush.messages", kafka: "log.flush.interval.messages",
		about: "sync after this many records", min: 1, topic: true,
		serve: &use{preset: "1, or no limit with flush.ms"}, kafkaMode: &use{preset: "no limit"},
		field: func(s *Settings) *int64 { return &s.FlushMessages },
		read:  func(s *Settings) string { n, _ := s.FlushLimits(); return itoa(n) }},
	{name: "flush.ms", kafka: "log.flush.interval.ms", about: "sync a partition after this much time",
		kind: option.KindTime, topic: true, serve: &use{preset: "no limit"},
		read:  func(s *Settings) string { _, ms := s.FlushLimits(); return itoa(ms) },
		write: func(s *Settings, v option.Value) { s.FlushMs = cmp.Or(v.N, FlushAtOnce) }},
	{name: "fsync", about: "whether a batch is synced before its ack", kind: option.KindSwitch,
		scenario: &use{preset: "on"}, kafkaMode: &use{preset: "off"},
		read:  func(s *Settings) string { return option.OnOff(s.SyncsBeforeAck()) },
		write: (*Settings).setFsync},
	{name: "snapshots", about: "whether producer state is saved", kind: option.KindSwitch,
		scenario: &use{preset: "on"},
		read:     func(s *Settings) string { return option.OnOff(s.Snapshots) },
		write:    func(s *Settings, v option.Value) { s.Snapshots = v.N == 1 }},
	{name: "fencing", about: "whether an old producer epoch is refused", kind: option.KindSwitch,
		scenario: &use{preset: "on"},
		read:     func(s *Settings) string { return option.OnOff(s.Fencing) },
		write:    func(s *Settings, v option.Value) { s.Fencing = v.N == 1 }},
	{name: "producer.id.expiration.ms", about: "when an idle producer is forgotten",
		kind: option.KindTime, min: 1, max: math.MaxInt32,
		scenario: &use{preset: "86400000, or never with snapshots=off"}, serve: &use{preset: "86400000"},
		field: func(s *Settings) *int64 { return &s.ProducerIDExpirationMs }},

	{name: "segment.bytes", kafka: "log.segment.bytes", about: "the size at which a segment rolls",
		kind: option.KindSize, min: 1, max: math.MaxInt32, topic: true,
		scenario: &use{preset: "1073741824"}, serve: &use{preset: "1 GiB on disk, 8 MiB in memory"},
		field: func(s *Settings) *int64 { return &s.SegmentBytes }},
	{name: "segment.ms", kafka: "log.roll.ms log.roll.hours",
		about: "the time span at which a segment rolls", kind: option.KindTime, min: 1, topic: true,
		scenario: &use{preset: "604800000"}, serve: &use{preset: "no limit"},
		field: func(s *Settings) *int64 { return &s.SegmentMs }},
	{name: "segment.index.bytes", kafka: "log.index.size.max.bytes",
		about: "roll when an index reaches this size",
		kind:  option.KindSize, min: 24, max: math.MaxInt32, topic: true,
		scenario: &use{preset: "10485760"}, serve: &use{preset: "10485760"},
		field: func(s *Settings) *int64 { return &s.IndexBytes }},
	{name: "index.interval.bytes", kafka: "log.index.interval.bytes",
		about: "the distance between index entries",
		kind:  option.KindSize, min: 1, max: math.MaxInt32, topic: true,
		scenario: &use{preset: "4096"}, serve: &use{preset: "4096"},
		field: func(s *Settings) *int64 { return &s.IndexIntervalBytes }},
	{name: "max.message.bytes", kafka: "message.max.bytes", about: "the largest batch",
		kind: option.KindSize, min: 1, max: math.MaxInt32, topic: true,
		scenario: &use{preset: "1048588"}, serve: &use{"1048588", wire.MaxFrameBytes},
		field: func(s *Settings) *int64 { return &s.MaxMessageBytes }},
	{name: "message.timestamp.after.max.ms", kafka: "log.message.timestamp.after.max.ms",
		about: "how far ahead a record may be stamped", kind: option.KindTime, min: 1, topic: true,
		serve: &use{preset: "3600000"},
		field: func(s *Settings) *int64 { return &s.TimestampAfterMaxMs }},
	{name: "message.timestamp.before.max.ms", kafka: "log.message.timestamp.before.max.ms",
		about: "how far back a record may be stamped", kind: option.KindTime, min: 1, topic: true,
		serve: &use{preset: "no limit"},
		field: func(s *Settings) *int64 { return &s.TimestampBeforeMaxMs },
		read: func(s *Settings) string {
			return itoa(cmp.Or(s.TimestampBeforeMaxMs, math.MaxInt64))
		}},
	{name: "message.timestamp.type", kafka: "log.message.timestamp.type",
		about: "LogAppendTime uses the broker's clock",
		kind:  option.KindChoice, choices: "CreateTime|LogAppendTime", topic: true,
		serve: &use{preset: "CreateTime"},
		read:  (*Settings).timestampType,
		write: func(s *Settings, v option.Value) { s.LogAppendTime = v.N == 1 }},
	{name: "compression.type", about: "or uncompressed, gzip, snappy, lz4 or zstd",
		kind: option.KindChoice, choices: "producer|uncompressed|gzip|snappy|lz4|zstd", topic: true,
		serve: &use{preset: "producer"},
		read:  func(s *Settings) string { return cmp.Or(s.Compression, "producer") },
		write: func(s *Settings, v option.Value) { s.Compression = v.Text }},

	{name: "cleanup.policy", kafka: "log.cleanup.policy",
		about: "one of delete, compact and compact,delete",
		kind:  option.KindChoice, choices: "delete|compact|compact,delete|delete,compact", topic: true,
		scenario: &use{preset: "delete"}, serve: &use{preset: "delete"},
		read: (*Settings).policy,
		write: func(s *Settings, v option.Value) {
			s.Deletes, s.Compacts = strings.Contains(v.Text, "delete"), strings.Contains(v.Text, "compact")
		}},
	{name: "retention.ms", kafka: "log.retention.ms log.retention.minutes log.retention.hours",
		about: "delete a segment whose newest record is older; -1 is no limit",
		kind:  option.KindTime, min: -1, topic: true,
		scenario: &use{preset: "604800000"}, serve: &use{preset: "-1"},
		field: func(s *Settings) *int64 { return &s.Retention.Ms }},
	{name: "retention.bytes", kafka: "log.retention.bytes",
		about: "delete old segments down to this size; -1 is no limit",
		kind:  option.KindSize, min: -1, topic: true,
		scenario: &use{preset: "-1"}, serve: &use{preset: "-1"},
		field: func(s *Settings) *int64 { return &s.Retention.Bytes }},
	{name: "delete.retention.ms", kafka: "log.cleaner.delete.retention.ms",
		about: "how long compaction keeps a tombstone", kind: option.KindTime, topic: true,
		scenario: &use{"86400000", MaxScenarioMs}, serve: &use{preset: "86400000"},
		field: func(s *Settings) *int64 { return &s.Compaction.DeleteRetentionMs }},
	{name: "min.compaction.lag.ms", kafka: "log.cleaner.min.compaction.lag.ms",
		about: "how old a segment must be for compaction", kind: option.KindTime, topic: true,
		scenario: &use{"0", MaxScenarioMs}, serve: &use{preset: "0"},
		field: func(s *Settings) *int64 { return &s.Compaction.MinLagMs }},
	{name: "min.cleanable.dirty.ratio", kafka: "log.cleaner.min.cleanable.ratio",
		about: "the share of new bytes that starts a compaction", kind: option.KindRatio, topic: true,
		serve: &use{preset: "0.5"}, kafkaMode: &use{preset: "0.5"},
		read:  (*Settings).dirtyRatio,
		write: func(s *Settings, v option.Value) { s.Compaction.MinDirtyRatio = max(v.Ratio, AnyDirt) }},
	{name: "log.retention.check.interval.ms", about: "how often retention and compaction run",
		kind: option.KindTime, min: 1, max: math.MaxInt32,
		serve: &use{preset: "15000"}, kafkaMode: &use{preset: "300000"},
		field: func(s *Settings) *int64 { return &s.CleanIntervalMs }},

	{name: "replicas", kafka: "default.replication.factor", about: "the number of brokers",
		min: 1, max: MaxScenarioBrokers, scenario: &use{preset: "1"},
		field: func(s *Settings) *int64 { return &s.Replicas }},
	{name: "min.insync.replicas", about: "a higher value counts as 1 on a single broker",
		min: 1, max: math.MaxInt32, topic: true,
		scenario: &use{"1", MaxScenarioBrokers}, serve: &use{preset: "1"},
		field: func(s *Settings) *int64 { return &s.MinISR }},
	{name: "replica.lag.time.max.ms", about: "how long a follower may be behind and stay in the ISR",
		kind: option.KindTime, min: 1, max: MaxScenarioMs, scenario: &use{preset: "30000"},
		field: func(s *Settings) *int64 { return &s.ReplicaLagTimeMaxMs }},
	{name: "replica.fetch.max.bytes", about: "the most that a follower's fetch copies",
		kind: option.KindSize, min: 1, max: math.MaxInt32, scenario: &use{preset: "1048576"},
		field: func(s *Settings) *int64 { return &s.ReplicaFetchMaxBytes }},
	{name: "truncation", about: "how a follower finds where to cut its log",
		kind: option.KindChoice, choices: "epoch|high-watermark", scenario: &use{preset: "epoch"},
		read:  (*Settings).truncation,
		write: func(s *Settings, v option.Value) { s.TruncateToHighWatermark = v.Text != "epoch" }},

	{name: "network.latency.ms", about: "how long a message takes, each way",
		kind: option.KindTime, max: option.Minute, kafkaMode: &use{preset: "1"},
		field: func(s *Settings) *int64 { return &s.NetworkLatencyMs }},
	{name: "broker.session.timeout.ms", about: "how long a broker may go without a heartbeat",
		kind: option.KindTime, min: 1, max: math.MaxInt32, kafkaMode: &use{preset: "9000"},
		field: func(s *Settings) *int64 { return &s.BrokerSessionMs }},
	{name: "broker.heartbeat.interval.ms", about: "how often a broker sends a heartbeat",
		kind: option.KindTime, min: 1, max: math.MaxInt32, kafkaMode: &use{preset: "2000"},
		field: func(s *Settings) *int64 { return &s.BrokerHeartbeatMs }},
	{name: "unclean.leader.election.enable", about: "whether a replica that lacks records may lead",
		kind: option.KindSwitch, choices: "true|false", topic: true, kafkaMode: &use{preset: "false"},
		read:  func(s *Settings) string { return option.OnOff(s.UncleanElection) },
		write: func(s *Settings, v option.Value) { s.UncleanElection = v.N == 1 }},
	{name: "auto.leader.rebalance.enable", about: "whether a preferred leader is elected unasked",
		kind: option.KindSwitch, choices: "true|false", kafkaMode: &use{preset: "true"},
		read:  func(s *Settings) string { return option.OnOff(s.AutoLeaderRebalance) },
		write: func(s *Settings, v option.Value) { s.AutoLeaderRebalance = v.N == 1 }},
	{name: "eligible.leader.replicas.version", about: "0 turns eligible leader replicas off",
		max: 1, kafkaMode: &use{preset: "1"},
		field: func(s *Settings) *int64 { return &s.ELRVersion }},

	{name: "group.initial.rebalance.delay.ms", about: "how long an empty group waits for more members",
		kind: option.KindTime, max: math.MaxInt32,
		serve: &use{preset: "0"}, kafkaMode: &use{preset: "3000"},
		field: func(s *Settings) *int64 { return &s.Groups.InitialRebalanceDelayMs }},
	{name: "group.min.session.timeout.ms", about: "the shortest session that a member may ask for",
		kind: option.KindTime, max: math.MaxInt32, serve: &use{preset: "6000"},
		field: func(s *Settings) *int64 { return &s.Groups.MinSessionTimeoutMs }},
	{name: "group.max.session.timeout.ms", about: "the longest session that a member may ask for",
		kind: option.KindTime, min: 1, max: math.MaxInt32, serve: &use{preset: "1800000"},
		field: func(s *Settings) *int64 { return &s.Groups.MaxSessionTimeoutMs }},
	{name: "group.consumer.session.timeout.ms",
		about: "how long a member with group.protocol=consumer may go without a heartbeat",
		kind:  option.KindTime, min: 1, max: math.MaxInt32,
		serve: &use{preset: "45000"}, kafkaMode: &use{preset: "45000"},
		field: func(s *Settings) *int64 { return &s.Groups.ConsumerSessionTimeoutMs }},
	{name: "group.consumer.heartbeat.interval.ms",
		about: "how often a member with group.protocol=consumer sends a heartbeat",
		kind:  option.KindTime, min: 1, max: math.MaxInt32,
		serve: &use{preset: "5000"}, kafkaMode: &use{preset: "5000"},
		field: func(s *Settings) *int64 { return &s.Groups.ConsumerHeartbeatIntervalMs }},
	{name: "group.max.size", about: "the most members in a group",
		min: 1, max: math.MaxInt32, serve: &use{preset: "1000"},
		field: func(s *Settings) *int64 { return &s.Groups.MaxMembers }},
	{name: "offset.metadata.max.bytes", about: "the longest text that goes with a committed offset",
		kind: option.KindSize, min: 1, max: math.MaxInt32, serve: &use{preset: "4096"},
		field: func(s *Settings) *int64 { return &s.Groups.MaxOffsetMetadataBytes }},
	{name: offsetsRetention, about: "when an empty, unused group loses its offsets",
		kind: option.KindTime, min: 1, max: math.MaxInt32 * option.Minute,
		serve: &use{preset: "never"}, kafkaMode: &use{preset: "10080"},
		field: func(s *Settings) *int64 { return &s.Groups.OffsetsRetentionMs },
		read:  (*Settings).offsetsRetentionMinutes},
	{name: "offsets.topic.replication.factor", about: "how many brokers keep the groups' log",
		min: 1, max: MaxScenarioBrokers, kafkaMode: &use{preset: "the number of brokers, up to 3"},
		field: func(s *Settings) *int64 { return &s.OffsetsReplicas }},
	{name: "max.groups", about: "the most consumer groups",
		min: 1, max: math.MaxInt32, serve: &use{preset: "10000"},
		field: func(s *Settings) *int64 { return &s.Groups.MaxGroups }},
	{name: "max.groups.bytes", about: "the most memory for all groups' members and offsets",
		kind: option.KindSize, min: 1, max: 1 << 30, serve: &use{preset: "134217728"},
		field: func(s *Settings) *int64 { return &s.Groups.MaxBytes }},

	{name: "transaction.version", about: "the transaction protocol that clients are told to use",
		min: 1, max: 2, scenario: &use{preset: "2"}, serve: &use{preset: "2"},
		field: func(s *Settings) *int64 { return &s.Txns.Version }},
	{name: "transaction.max.timeout.ms", about: "the longest timeout that a producer may ask for",
		kind: option.KindTime, min: 1, max: math.MaxInt32, serve: &use{preset: "900000"},
		field: func(s *Settings) *int64 { return &s.Txns.MaxTimeoutMs }},
	{name: "transactional.id.expiration.ms", about: "when an unused transactional id is forgotten",
		kind: option.KindTime, min: 1, max: math.MaxInt32, serve: &use{preset: "604800000"},
		field: func(s *Settings) *int64 { return &s.Txns.IDExpirationMs }},
	{name: "max.transactional.ids", about: "the most transactional ids",
		min: 1, max: math.MaxInt32, serve: &use{preset: "10000"},
		field: func(s *Settings) *int64 { return &s.Txns.MaxIDs }},
	{name: "max.transactions.bytes", about: "the most memory for those ids and their partitions",
		kind: option.KindSize, min: 1, max: 1 << 30, serve: &use{preset: "33554432"},
		field: func(s *Settings) *int64 { return &s.Txns.MaxBytes }},

	{name: "session.timeout.ms", about: "how long a member may go without a heartbeat",
		kind: option.KindTime, min: 6000, max: 1_800_000, scenario: &use{preset: "45000"},
		field: func(s *Settings) *int64 { return &s.Consumers.SessionTimeoutMs }},
	{name: "max.poll.interval.ms", about: "how long a member may go without a poll",
		kind: option.KindTime, min: 1, max: math.MaxInt32, scenario: &use{preset: "300000"},
		field: func(s *Settings) *int64 { return &s.Consumers.MaxPollIntervalMs }},
	{name: "auto.offset.reset", about: "where a consumer starts without a valid offset",
		kind: option.KindChoice, choices: "earliest|latest",
		scenario: &use{preset: "earliest"}, kafkaMode: &use{preset: "latest"},
		read:  (*Settings).offsetReset,
		write: func(s *Settings, v option.Value) { s.Consumers.ResetToLatest = v.N == 1 }},
	{name: assignmentStrategy, about: "how a group's leader shares out the partitions",
		kind: option.KindChoice, choices: "range|roundrobin|cooperative-sticky",
		scenario: &use{preset: "range"}, kafkaMode: &use{preset: "range,cooperative-sticky"},
		read:  func(s *Settings) string { return s.Consumers.Assignor },
		write: func(s *Settings, v option.Value) { s.Consumers.Assignor = v.Text }},
	{name: "transaction.timeout.ms", about: "how long a producer's transaction may stay open",
		kind: option.KindTime, min: 1, max: 900_000, scenario: &use{preset: "60000"},
		field: func(s *Settings) *int64 { return &s.TransactionTimeoutMs }},

	{name: "node.id", kafka: "broker.id", about: "the id of this broker",
		max: math.MaxInt32, serve: &use{preset: "0"},
		field: func(s *Settings) *int64 { return &s.NodeID }},
	{name: "fetch.max.bytes", about: "the most record data in a Fetch response",
		kind: option.KindSize, min: 1024, max: math.MaxInt32, serve: &use{preset: "57671680"},
		field: func(s *Settings) *int64 { return &s.FetchMaxBytes }},
	{name: "max.memory.bytes", about: "the most record data kept without --dir",
		kind: option.KindSize, min: 1, serve: &use{preset: "268435456"},
		field: func(s *Settings) *int64 { return &s.MaxMemoryBytes }},
	{name: "max.partitions", about: "the most partitions in all topics together",
		min: 1, max: math.MaxInt32, serve: &use{preset: "1000"},
		field: func(s *Settings) *int64 { return &s.MaxPartitions }},
	{name: "max.connections", about: "the most connections open at once",
		min: 1, max: math.MaxInt32, serve: &use{preset: "1024"},
		field: func(s *Settings) *int64 { return &s.MaxConnections }},
	{name: "connections.max.idle.ms", about: "when an idle or stalled connection is closed",
		kind: option.KindTime, min: 1, max: math.MaxInt32, serve: &use{preset: "600000"},
		field: func(s *Settings) *int64 { return &s.ConnectionIdleMs }},
	{name: "socket.request.max.bytes", about: "the largest request",
		kind: option.KindSize, min: 1, max: wire.MaxFrameBytes, serve: &use{preset: "104857600"},
		field: func(s *Settings) *int64 { return &s.MaxRequestBytes }},
	{name: "queued.max.request.bytes", about: "the most memory for requests and responses",
		kind: option.KindSize, min: 1, serve: &use{preset: "134217728"},
		field: func(s *Settings) *int64 { return &s.MaxQueuedBytes }},
}

// AnyDirt stands for a dirty ratio of 0, since to the cleaner zero means a pass even if nothing
// is dirty.
const AnyDirt = math.SmallestNonzeroFloat64

func (s *Settings) dirtyRatio() string {
	if s.Compaction.MinDirtyRatio <= AnyDirt {
		return "0"
	}
	return strconv.FormatFloat(s.Compaction.MinDirtyRatio, 'g', -1, 64)
}

// assignmentStrategy is the only setting that takes one choice in step mode, and a list in Kafka
// mode.
const assignmentStrategy = "partition.assignment.strategy"

// offsetsRetention is the only setting whose own name has a unit other than milliseconds.
const offsetsRetention = "offsets.retention.minutes"

// offsetsRetentionMinutes rounds up, and returns -1 for never.
func (s *Settings) offsetsRetentionMinutes() string {
	return itoa(cmp.Or((s.Groups.OffsetsRetentionMs+option.Minute-1)/option.Minute, -1))
}

func (s *Settings) mode() string {
	if s.KafkaMode {
		return "kafka"
	}
	return "step"
}

// SyncsBeforeAck returns a scenario's fsync, which in Kafka mode stands for flush.messages=1.
func (s *Settings) SyncsBeforeAck() bool { return !s.SkipSync && s.FlushMessages <= 1 }

func (s *Settings) setFsync(v option.Value) {
	switch {
	case !s.KafkaMode:
		s.SkipSync = v.N == 0
	case v.N == 1:
		s.FlushMessages = 1
	case s.FlushMessages <= 1:
		s.FlushMessages = math.MaxInt64
	}
}

func (s *Settings) policy() string {
	switch {
	case s.Compacts && s.Deletes:
		return "compact,delete"
	case s.Compacts:
		return "compact"
	case s.Deletes:
		return "delete"
	}
	return ""
}

func (s *Settings) timestampType() string {
	if s.LogAppendTime {
		return "LogAppendTime"
	}
	return "CreateTime"
}

func (s *Settings) truncation() string {
	if s.TruncateToHighWatermark {
		return "high-watermark"
	}
	return "epoch"
}

func (s *Settings) offsetReset() string {
	if s.Consumers.ResetToLatest {
		return "latest"
	}
	return "earliest"
}

func (r *row) get(s *Settings) string {
	if r.read != nil {
		return r.read(s)
	}
	return itoa(*r.field(s))
}

func (r *row) set(s *Settings, v option.Value) {
	if r.write != nil {
		r.write(s, v)
	} else {
		*r.field(s) = v.N
	}
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
