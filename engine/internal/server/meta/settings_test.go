package meta

import (
	"math"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
)

func give(t *testing.T, d Driver, settings string) Given {
	t.Helper()
	g := Given{}
	for setting := range strings.FieldsSeq(settings) {
		name, text, _ := strings.Cut(setting, "=")
		k, found := Find(d, name)
		v, ok := k.Read(text)
		if !found || !ok {
			t.Fatalf("%s is refused", setting)
		}
		g.Set(k, v)
	}
	return g
}

func TestEachDriverKeepsItsDefaults(t *testing.T) {
	both := Settings{Partitions: 1, IndexBytes: segment.DefaultIndexBytes, Deletes: true,
		IndexIntervalBytes: segment.DefaultIndexIntervalBytes,
		MaxMessageBytes:    partition.DefaultMaxMessageBytes,
		Retention:          partition.Retention{Ms: -1, Bytes: -1},
		Compaction:         partition.Compaction{DeleteRetentionMs: 86_400_000}}
	scenario, serve := both, both
	scenario.SegmentBytes, scenario.SegmentMs = segment.DefaultSegmentBytes, segment.DefaultSegmentMs
	scenario.Retention.Ms, scenario.Replicas, scenario.MinISR = 604_800_000, 1, 1
	scenario.ReplicaLagTimeMaxMs, scenario.ReplicaFetchMaxBytes = 30_000, 1<<20
	scenario.Consumers = ConsumerSettings{false, 45_000, 300_000, "range"}
	scenario.Snapshots, scenario.Fencing = true, true
	scenario.TimestampAfterMaxMs = 3_600_000
	scenario.TransactionTimeoutMs, scenario.Txns.Version = 60_000, 2
	serve.ProducerIDExpirationMs = partition.DefaultProducerIDExpirationMs
	serve.TimestampAfterMaxMs, serve.Compaction.MinDirtyRatio = 3_600_000, 0.5
	serve.MaxPartitions, serve.MaxMemoryBytes, serve.CleanIntervalMs = 1000, 256<<20, 15_000
	serve.AutoCreate = true
	serve.MaxConnections, serve.ConnectionIdleMs = 1024, 600_000
	serve.MaxRequestBytes, serve.MaxQueuedBytes = 100<<20, 128<<20
	serve.Compression, serve.MinISR, serve.FetchMaxBytes = "producer", 1, 55<<20
	serve.Groups = group.Settings{MinSessionTimeoutMs: 6000, MaxSessionTimeoutMs: 1_800_000,
		NewMemberTimeoutMs: 300_000, ConsumerSessionTimeoutMs: 45_000, ConsumerHeartbeatIntervalMs: 5000,
		EmptyRetentionMs: 600_000, MaxGroups: 10_000, MaxMembers: 1000, MaxOffsetMetadataBytes: 4096,
		MaxGroupBytes: 4 << 20, MaxBytes: 128 << 20}
	serve.Txns = txn.Settings{Version: 2, MaxTimeoutMs: 900_000, IDExpirationMs: 604_800_000,
		MaxIDs: 10_000, MaxBytes: 32 << 20}
	for d, want := range map[Driver]Settings{Scenario: scenario, Serve: serve} {
		if got := Defaults(d); got != want {
			t.Errorf("driver %d starts with\n%+v, want\n%+v", d, got, want)
		}
	}
}

func TestKafkaNamesHaveTheirUnitsAndPrecedence(t *testing.T) {
	for typed, want := range map[string]string{
		"log.retention.hours=2":                           "retention.ms=7200000",
		"log.retention.hours=-1":                          "retention.ms=-1",
		"log.retention.minutes=3 log.retention.hours=1":   "retention.ms=180000",
		"log.retention.hours=1 log.retention.minutes=3":   "retention.ms=180000",
		"log.retention.ms=5 log.retention.minutes=3":      "retention.ms=5",
		"retention.ms=5 log.retention.hours=3":            "retention.ms=5",
		"retention.ms=5 KAFKA_LOG_RETENTION_MS=7d":        "retention.ms=604800000",
		"log.roll.hours=1 log.roll.hours=2":               "segment.ms=7200000",
		"log.roll.ms=1.5s log.roll.hours=2":               "segment.ms=1500",
		"Log.Segment.Bytes=1MB":                           "segment.bytes=1000000",
		"message.max.bytes=1MiB":                          "max.message.bytes=1048576",
		"num.partitions=3":                                "partitions=3",
		"log.cleanup.policy=delete,compact":               "cleanup.policy=compact,delete",
		"log.cleaner.delete.retention.ms=0":               "delete.retention.ms=0",
		"log.index.size.max.bytes=1kB":                    "segment.index.bytes=1000",
		"KAFKA_LOG_CLEANER_MIN_COMPACTION_LAG_MS=1m":      "min.compaction.lag.ms=60000",
		"log.retention.bytes=1GB log.retention.bytes=2GB": "retention.bytes=2000000000",
	} {
		name, text, _ := strings.Cut(want, "=")
		for _, d := range []Driver{Scenario, Serve} {
			got := Defaults(d).Apply(give(t, d, typed)).InEffect(d)
			if !slices.Contains(got, Override{name, text}) {
				t.Errorf("%s gives %v, want %s", typed, got, want)
			}
		}
	}
}

func TestEverySettingChangesOnlyItself(t *testing.T) {
	for _, d := range []Driver{Scenario, Serve} {
		for _, k := range Keys(d) {
			candidates := append(strings.Split(k.Values(), "|"), "2500", "2", "0.25", "7000", "1")
			text := candidates[slices.IndexFunc(candidates, func(text string) bool {
				_, ok := k.Read(text)
				return ok && text != k.Default
			})]
			base := Defaults(d)
			base.ProducerIDExpirationMs = 1 // or else it depends on snapshots
			base.FlushMessages = 1          // or else it depends on flush.ms
			g := give(t, d, k.Name+"="+text)
			changed := slices.DeleteFunc(base.Apply(g).InEffect(d), func(o Override) bool {
				return slices.Contains(base.InEffect(d), o)
			})
			if v, _ := k.Read(text); !slices.Equal(changed, []Override{{k.Name, v.Text}}) {
				t.Errorf("%s=%s changes %v", k.Name, text, changed)
			}
			topic, err := base.With(changed)
			if k.Topic != (err == nil) || k.Topic != (g.Overrides() != nil) ||
				k.Topic && topic != base.Apply(g) {
				t.Errorf("%s as a topic's setting: %v, %+v", k.Name, err, topic)
			}
		}
	}
}

func TestEachBatchIsSyncedUnlessAFlushSettingIsGiven(t *testing.T) {
	const never = math.MaxInt64
	for typed, want := range map[string][2]int64{
		"":                             {1, never},
		"flush.messages=10":            {10, never},
		"flush.ms=1s":                  {never, 1000},
		"flush.ms=0":                   {never, 0},
		"flush.ms=5 flush.messages=10": {10, 5},
	} {
		s := Defaults(Serve).Apply(give(t, Serve, typed))
		if messages, ms := s.FlushLimits(); [2]int64{messages, ms} != want {
			t.Errorf("%q gives %d records and %d ms, want %v", typed, messages, ms, want)
		}
	}
}

func TestOverridesAreCanonicalAndChecked(t *testing.T) {
	got := give(t, Scenario, "log.retention.hours=1 partitions=2 segment.bytes=1kB").Overrides()
	want := []Override{{"segment.bytes", "1000"}, {"retention.ms", "3600000"}}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	for _, o := range []Override{{"segment.bytes", "0"}, {"log.retention.hours", "1"}, {"x", "1"}} {
		if _, err := Defaults(Serve).With([]Override{o}); err == nil {
			t.Errorf("a topic takes %v", o)
		}
	}
}

func TestEachDriverKeepsItsRanges(t *testing.T) {
	for _, c := range []struct {
		name            string
		scenario, serve int64
	}{
		{"partitions", 12, 1<<31 - 1},
		{"max.message.bytes", 1<<31 - 1, 100 << 20},
		{"delete.retention.ms", 36500 * 86_400_000, 1<<63 - 1},
	} {
		scenario, _ := Find(Scenario, c.name)
		serve, _ := Find(Serve, c.name)
		if scenario.Max != c.scenario || serve.Max != c.serve {
			t.Errorf("%s goes up to %d and %d", c.name, scenario.Max, serve.Max)
		}
	}
}

func TestAMissingSettingIsExplainedOrCorrected(t *testing.T) {
	for _, c := range []struct {
		driver      Driver
		typed, want string
	}{
		{Scenario, "max.connections", "only klog serve"},
		{Serve, "default.replication.factor", "only a scenario"},
		{Serve, "fsync", "use flush.messages or flush.ms"},
		{Serve, "acks", "clients"},
		{Serve, "KAFKA_LOG_DIRS", "--dir"},
		{Serve, "max.compaction.lag.ms", "does not have"},
		{Serve, "log.cleaner.max.compaction.lag.ms", "does not have"},
		{Scenario, "log.cleaner.threads", "does not have"},
		{Serve, "num.partition", "did you mean num.partitions"},
		{Scenario, "retension.ms", "did you mean retention.ms"},
		{Serve, "log.retention.hour", "did you mean log.retention.hours"},
	} {
		got := WhyNot(c.driver, c.typed, narration.Language{})
		if got == "" {
			got = "did you mean " + strings.Join(Near(c.driver, c.typed), " or ")
		}
		if _, found := Find(c.driver, c.typed); found || !strings.Contains(got, c.want) {
			t.Errorf("%s: found %t, %q; want %q", c.typed, found, got, c.want)
		}
	}
}

func TestKafkaModeHasKafkasDefaults(t *testing.T) {
	want := Defaults(Scenario)
	if got := ScenarioSettings(give(t, KafkaScenario, "mode=step")); got != want {
		t.Errorf("mode=step gives %+v", got)
	}
	want.KafkaMode, want.NetworkLatencyMs, want.FlushMessages = true, 1, math.MaxInt64
	want.ELRVersion, want.AutoLeaderRebalance = 1, true
	want.Groups.NewMemberTimeoutMs = 300_000
	want.OffsetsReplicas, want.Groups.OffsetsRetentionMs = 1, 604_800_000
	want.BrokerSessionMs, want.BrokerHeartbeatMs = 9000, 2000
	want.CleanIntervalMs, want.Compaction.MinDirtyRatio = 300_000, 0.5
	want.Consumers.ResetToLatest, want.Groups.InitialRebalanceDelayMs = true, 3000
	want.Groups.ConsumerSessionTimeoutMs, want.Groups.ConsumerHeartbeatIntervalMs = 45_000, 5000
	want.Consumers.Assignor = "range,cooperative-sticky"
	for typed, messages := range map[string]int64{"": math.MaxInt64, "fsync=off": math.MaxInt64,
		"fsync=on": 1, "flush.messages=1": 1, "fsync=off flush.messages=7": 7} {
		want.FlushMessages = messages
		if got := ScenarioSettings(give(t, KafkaScenario, typed+" mode=kafka")); got != want {
			t.Errorf("%q gives\n%+v, want\n%+v", typed, got, want)
		}
	}
}

func TestTheOffsetsLogHasAReplicaOnEachOfUpToThreeBrokers(t *testing.T) {
	for typed, want := range map[string]int64{
		"replicas=2": 2,
		"replicas=3": 3,
		"replicas=5": 3,
		"replicas=5 offsets.topic.replication.factor=1": 1,
		"replicas=2 offsets.topic.replication.factor=3": 3,
	} {
		got := ScenarioSettings(give(t, KafkaScenario, "mode=kafka "+typed)).OffsetsReplicas
		if got != want {
			t.Errorf("%s: got %d replicas, want %d", typed, got, want)
		}
	}
}
