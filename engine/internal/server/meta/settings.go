package meta

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
)

// Settings are the values of all settings, for a broker or for one of its topics. Unless a field
// says otherwise, zero means the engine's default, which is Kafka's.
type Settings struct {
	// Of the broker.
	NodeID                 int64 // what clients call a broker that is a cluster by itself
	SkipSync               bool  // fsync=off; opening, rolling and stopping still sync
	Partitions             int64 // of a new topic
	MaxPartitions          int64 // of all topics together; zero is no limit
	MaxLogBytes            int64 // of all logs together; zero is no limit
	Snapshots, Fencing     bool  // see partition.Config's NoSnapshots and NoFencing
	Transactions           bool  // likewise; not a setting, but set by Broker.EnableTransactions
	ProducerIDExpirationMs int64 // without Snapshots, zero is never
	AutoCreate             bool  // whether a Metadata request may create a topic
	FetchMaxBytes          int64 // of the records in a response; zero is no limit
	SegmentsFitBatches     bool  // a topic's max.message.bytes raises its default segment.bytes

	// Of klog serve's process, which applies them itself.
	MaxMemoryBytes                   int64 // MaxLogBytes, if the logs are in memory
	CleanIntervalMs                  int64
	MaxConnections, ConnectionIdleMs int64
	MaxRequestBytes, MaxQueuedBytes  int64

	Groups group.Settings // of the group coordinator
	Txns   txn.Settings   // of the transaction coordinator

	Consumers            ConsumerSettings // of a scenario's consumers
	TransactionTimeoutMs int64            // of its transactional producers

	// Of replication.
	Replicas                int64 // of every partition, which is also the number of brokers
	ReplicaLagTimeMaxMs     int64
	ReplicaFetchMaxBytes    int64
	TruncateToHighWatermark bool // see replica.Config

	// Of a scenario in Kafka mode.
	KafkaMode                          bool
	NetworkLatencyMs                   int64 // each way
	BrokerSessionMs, BrokerHeartbeatMs int64
	ELRVersion                         int64 // eligible.leader.replicas.version
	AutoLeaderRebalance                bool
	OffsetsReplicas                    int64 // of the groups' log; zero outside Kafka mode

	// A topic may override these.
	UncleanElection                bool
	SegmentBytes, SegmentMs        int64
	IndexBytes, IndexIntervalBytes int64
	MaxMessageBytes                int64
	TimestampAfterMaxMs            int64  // zero is no limit
	TimestampBeforeMaxMs           int64  // zero is no limit
	LogAppendTime                  bool   // message.timestamp.type
	Compression                    string // compression.type; "" and "producer" keep the producer's
	FlushMessages, FlushMs         int64  // zero is "not given": see FlushLimits
	MinISR                         int64
	Deletes, Compacts              bool                 // cleanup.policy
	Retention                      partition.Retention  // applies only if Deletes
	Compaction                     partition.Compaction // applies only if Compacts, or on demand
}

// ConsumerSettings are settings of Kafka's clients. Only the first applies outside a group.
type ConsumerSettings struct {
	ResetToLatest                       bool // auto.offset.reset
	SessionTimeoutMs, MaxPollIntervalMs int64
	Assignor                            string // partition.assignment.strategy; may be a list
}

// FlushAtOnce is the FlushMs of flush.ms=0.
const FlushAtOnce = -1

// FlushLimits returns flush.messages and flush.ms in effect, where math.MaxInt64 is no limit.
//
// Differs from Kafka: if neither is given, each batch is synced.
func (s *Settings) FlushLimits() (messages, ms int64) {
	if s.FlushMs == 0 {
		return cmp.Or(s.FlushMessages, 1), math.MaxInt64
	}
	return cmp.Or(s.FlushMessages, math.MaxInt64), max(s.FlushMs, 0)
}

// Override is a setting that a topic has of its own, in its canonical spelling.
type Override struct{ Name, Text string }

// Driver is a program that configures a broker. Each has its own settings, ranges and defaults.
type Driver int

// The drivers.
const (
	Scenario Driver = iota // in step mode
	Serve
	KafkaScenario // takes all the settings of Scenario, and more
)

// Replicates reports whether brokers have to be told their roles, and keep checkpoints of their
// high watermarks. In Kafka mode, even a single broker does.
func (s *Settings) Replicates() bool { return s.Replicas > 1 || s.KafkaMode }

// ScenarioDriver returns the driver of a scenario that has these settings.
func (s *Settings) ScenarioDriver() Driver {
	if s.KafkaMode {
		return KafkaScenario
	}
	return Scenario
}

// ScenarioSettings returns the given settings, over the defaults of the mode that they name.
func ScenarioSettings(g Given) Settings {
	s := Settings{}.Apply(g)
	s = Defaults(s.ScenarioDriver()).Apply(g)
	if s.KafkaMode && s.OffsetsReplicas == 0 {
		s.OffsetsReplicas = min(s.Replicas, kafkaOffsetsReplicas)
	}
	return s
}

// kafkaOffsetsReplicas is Kafka's default offsets.topic.replication.factor.
//
// Differs from Kafka: a smaller cluster gets fewer replicas, or no group would find a coordinator.
const kafkaOffsetsReplicas = 3

// Defaults returns the settings that a driver starts with.
func Defaults(d Driver) Settings { return defaults[d] }

var defaults = [...]Settings{Scenario: readDefaults(Scenario), Serve: readDefaults(Serve),
	KafkaScenario: readDefaults(KafkaScenario)}

func readDefaults(d Driver) Settings {
	var s Settings
	for _, k := range Keys(d) {
		if v, ok := k.Read(k.Default); ok {
			k.row.set(&s, v)
		}
	}
	// These have no setting.
	if d == Serve {
		s.Groups.EmptyRetentionMs, s.Groups.MaxGroupBytes = 10*option.Minute, 4<<20
	} else { // Kafka's default, which only a frame that a script has edited can exceed
		s.TimestampAfterMaxMs = 60 * option.Minute
	}
	if d != Scenario { // in step mode, a member joins only when the script says so
		s.Groups.NewMemberTimeoutMs = 5 * option.Minute
	}
	return s
}

// Given holds the settings that a user has given, by their own names.
type Given map[string]givenValue

type givenValue struct {
	option.Value
	unit int64 // of the name that gave it
}

// Set records a value that k has read. The last one counts, except that a name in a smaller unit
// outranks one in a larger: log.retention.ms, then .minutes, then .hours.
//
// Source: ServerTopicConfigSynonyms.java
func (g Given) Set(k Key, v option.Value) {
	if old, ok := g[k.Setting]; !ok || k.Unit <= old.unit {
		g[k.Setting] = givenValue{v, k.Unit}
	}
}

// Has reports whether a setting was given, under any of its names.
func (g Given) Has(setting string) bool {
	_, ok := g[setting]
	return ok
}

// Overrides returns the given settings that a topic may have of its own, in the table's order.
func (g Given) Overrides() []Override {
	var all []Override
	for i := range table {
		r := &table[i]
		if v, ok := g[r.name]; ok && r.topic {
			if v.unit != 0 {
				v.Text = itoa(v.N)
			}
			all = append(all, Override{r.name, v.Text})
		}
	}
	return all
}

// Apply returns s with the given values.
func (s Settings) Apply(g Given) Settings {
	for i := range table {
		if v, ok := g[table[i].name]; ok {
			table[i].set(&s, v.Value)
		}
	}
	return s
}

// With returns the settings of a topic that has these overrides.
//
// It skips a Kafka setting that is not implemented: CheckUnimplemented is for those.
//
// Errors: a name that is not a topic's setting, or a value that cannot take effect.
func (s Settings) With(overrides []Override) (Settings, error) {
	for _, o := range overrides {
		r, _ := findRow(o.Name)
		if r == nil && mayBeKafkaSetting(o.Name) {
			continue
		} else if r == nil || !r.topic || r.name != o.Name {
			return Settings{}, errors.New(option.Quote(o.Name) + " is not a setting of a topic")
		}
		v, ok := r.readOverride(o.Text)
		if !ok {
			return Settings{}, errors.New(option.Invalid(o.Name, o.Text, r.spec().Advice(o.Text, false)))
		}
		r.set(&s, v)
	}
	isSegmentBytes := func(o Override) bool { return o.Name == "segment.bytes" }
	if s.SegmentsFitBatches && !slices.ContainsFunc(overrides, isSegmentBytes) {
		s.SegmentBytes = max(s.SegmentBytes, min(s.MaxMessageBytes, wire.MaxFrameBytes))
	}
	return s, nil
}

// readOverride reads a value that any driver takes, or one that only a request may give.
func (r *row) readOverride(text string) (option.Value, bool) {
	if n, _ := option.Int(text); n < 0 && r.name == "retention.bytes" {
		return option.Value{N: -1}, true
	}
	switch r.name + "=" + text {
	case "max.message.bytes=0", "index.interval.bytes=0":
		return option.Value{N: 1}, true // zero means the default here, and every batch exceeds both
	case "min.cleanable.dirty.ratio=1.0":
		return option.Value{Ratio: 1}, true
	case "cleanup.policy=":
		return option.Value{}, true
	}
	return r.spec().Read(text)
}

// InEffect lists the value of each setting that a driver takes, in the table's order. It leaves
// out one that has no value, such as an expiration that never comes.
func (s Settings) InEffect(d Driver) []Override {
	if s.Snapshots && s.ProducerIDExpirationMs == 0 {
		s.ProducerIDExpirationMs = partition.DefaultProducerIDExpirationMs
	}
	var all []Override
	for _, k := range Keys(d) {
		v, ok := k.Read(k.row.get(&s))
		if !ok { // zero, for the default
			v, ok = k.Read(k.Default)
		}
		if ok {
			all = append(all, Override{k.Name, v.Text})
		}
	}
	return all
}
