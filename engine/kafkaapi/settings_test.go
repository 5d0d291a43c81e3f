package kafkaapi

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/partition"
)

func configure(settings string) (c Config, err error) {
	for setting := range strings.FieldsSeq(settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := c.Set(name, value); err != nil {
			return c, err
		}
	}
	return c, nil
}

func TestSetMeansWhatTheFieldsMean(t *testing.T) {
	for settings, fields := range map[string]Config{
		"cleanup.policy=delete retention.ms=-1":        {},
		"log.retention.hours=1":                        {Retention: retention(3_600_000, -1)},
		"KAFKA_LOG_RETENTION_BYTES=1kB":                {Retention: retention(-1, 1000)},
		"log.segment.bytes=100000 log.roll.ms=1m":      {SegmentBytes: 100_000, SegmentMs: 60_000},
		"message.max.bytes=2MB num.partitions=3":       {MaxMessageBytes: 2e6, Partitions: 3},
		"max.partitions=9 producer.id.expiration.ms=5": {MaxPartitions: 9, ProducerIDExpirationMs: 5},
		"log.message.timestamp.after.max.ms=1s":        {TimestampAfterMaxMs: 1000},
		"log.cleanup.policy=compact": {
			Compaction: &partition.Compaction{DeleteRetentionMs: 86_400_000, MinDirtyRatio: 0.5}},
	} {
		c, err := configure(settings)
		if err != nil || c.settings() != fields.settings() {
			t.Errorf("%s: %v\n got %+v\nwant %+v", settings, err, c.settings(), fields.settings())
		}
	}
}

func retention(ms, bytes int64) *partition.Retention {
	return &partition.Retention{Ms: ms, Bytes: bytes}
}

func TestSetOutranksAFieldAndLeavesCopiesAlone(t *testing.T) {
	first, _ := configure("partitions=2")
	second := first
	second.Partitions = 9
	if err := second.Set("partitions", "3"); err != nil {
		t.Fatal(err)
	}
	if a, b := first.Number("partitions"), second.Number("num.partitions"); a != 2 || b != 3 {
		t.Errorf("%d and %d partitions, want 2 and 3", a, b)
	}
	if first.Number("cleanup.policy") != 0 || first.Number("no.such") != 0 {
		t.Error("a number for what is not one")
	}
}

func TestSettingsThatCannotTakeEffectAreReported(t *testing.T) {
	for settings, want := range map[string]string{
		"group.max.session.timeout.ms=5s":       "no session timeout is possible",
		"":                                      "",
		"retention.ms=-1 retention.bytes=-1":    "",
		"retention.ms=0":                        "",
		"retention.ms=-2":                       "from -1 up",
		"segment.ms=-1":                         "from 1 up",
		"segment.bytes=0.1KiB":                  "not a whole number of bytes",
		"segment.byte=1":                        "did you mean segment.bytes?",
		"listeners=x":                           "use --addr instead",
		"cleanup.policy=":                       "use delete or compact or compact,delete",
		"cleanup.policy=delete":                 "warning: nothing is deleted",
		"log.retention.check.interval.ms=5":     "",
		"cleanup.policy=compact":                "warning: compaction skips the active segment",
		"retention.bytes=1000":                  "warning: retention.bytes deletes whole segments",
		"log.cleaner.min.compaction.lag.ms=0":   "needs cleanup.policy=compact",
		"min.cleanable.dirty.ratio=1":           "use a number from 0",
		"cleanup.policy=compact retention.ms=5": "use cleanup.policy=compact,delete",

		"cleanup.policy=delete,compact retention.ms=5 segment.ms=5 min.cleanable.dirty.ratio=0": "",
	} {
		c, err := configure(settings)
		got := ""
		if err == nil {
			got, err = c.Check()
		}
		if err != nil {
			got = fmt.Sprint(err)
		} else if got != "" {
			got = "warning: " + got
		}
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: %q, want %q", settings, got, want)
		}
	}
}

func TestASettingWithOnePossibleValueTakesOnlyThat(t *testing.T) {
	for settings, want := range map[string]string{
		"KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 offsets.topic.num.partitions=1": "<nil>",

		"group.coordinator.rebalance.protocols=classic":  "<nil>",
		"group.coordinator.rebalance.protocols=consumer": "use classic, or leave it out",
		"offsets.topic.replication.factor=3":             "use 1, or leave it out: there is one broker",
		"offsets.topic.num.partitions=50":                "__consumer_offsets has one partition",
	} {
		if _, err := configure(settings); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", settings, err, want)
		}
	}
}

func TestOffsetsAreKeptUnlessARetentionIsGiven(t *testing.T) {
	for value, wantMs := range map[string]int64{"2": 120_000, "1.5s": 1500} {
		f, unlimited := startGroups(t, "offsets.retention.minutes="+value), startGroups(t)
		f.commitCode(commitRequest("g", 0, 1))
		unlimited.commitCode(commitRequest("g", 0, 1))
		f.pass(wantMs - 1)
		before := f.offsetsOf("g")
		f.pass(1)
		unlimited.pass(1 << 40)
		if f.cfg.Number("offsets.retention.minutes") != wantMs || len(before) != 1 ||
			len(f.offsetsOf("g")) != 0 || len(unlimited.offsetsOf("g")) != 1 {
			t.Errorf("%s: %v, then %v", value, before, f.offsetsOf("g"))
		}
	}
}

func TestASettingIsAcceptedIfItIsTrueHere(t *testing.T) {
	for setting, want := range map[string]bool{
		"default.replication.factor=1": true, "default.replication.factor=3": false,
		"KAFKA_DELETE_TOPIC_ENABLE=TRUE": true, "delete.topic.enable=false": false,
		"process.roles=controller,broker": true, "process.roles=broker": false,
		"unclean.leader.election.enable=false": true, "log.preallocate=true": false,
		"KAFKA_BROKER_ID=1001": true, "node.id=-1": false,
	} {
		name, value, _ := strings.Cut(setting, "=")
		if err := new(Config).Set(name, value); (err == nil) != want {
			t.Errorf("%s: %v", setting, err)
		}
	}
}
