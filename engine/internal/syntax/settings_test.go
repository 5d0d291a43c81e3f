package syntax

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
)

func TestKafkaNamesAndUnitsAreTakenOrExplained(t *testing.T) {
	for line, want := range map[string]string{
		"config log.segment.bytes=200":     "config log.segment.bytes=200",
		"config partitions=3":              "config partitions=3",
		"config segment.bytes=1MB":         "config segment.bytes=1000000",
		"config max.message.bytes=1MiB":    "config max.message.bytes=1048576",
		"config retention.ms=7d fsync=no":  "config retention.ms=604800000 fsync=off",
		"config KAFKA_LOG_ROLL_HOURS=2d":   "config log.roll.hours=48",
		"fetch 0 --max-bytes 1.5kB":        "fetch 0 --max-bytes 1500",
		"wait 1.5s":                        "wait 1.5s",
		"wait 0.5ms":                       "(this one is not a whole number of milliseconds)",
		"config num.partitions=13":         `num.partitions "13": use a whole number from 1 to 12`,
		"config enable.idempotence=true":   "mode=kafka, write producer NAME enable.idempotence=VALUE)",
		"config max.connections=5":         ": only klog serve has this setting",
		"config max.compaction.lag.ms=5":   ": it is a Kafka setting that kaen-log does not have",
		"config log.retention.hour=1":      "did you mean log.retention.hours?",
		"config log.retention.hours":       "write log.retention.hours=VALUE, without spaces around =",
		"config retention.bytes=9999999TB": "(this one is too large)",
	} {
		var got string
		if c, err := NewParser(narration.Language{}).Line(line); err != nil {
			got = err.Message
		} else {
			got = strings.Join(c.Echo, " ")
		}
		if !strings.HasSuffix(got, want) {
			t.Errorf("%s: %q, want %q", line, got, want)
		}
	}
}

func TestKafkasPrecedenceHoldsAcrossConfigLines(t *testing.T) {
	commands, errs := NewParser(narration.Language{}).Script(
		[]byte("config log.retention.minutes=2\nconfig log.retention.hours=1 num.partitions=3"))
	given := meta.Given{}
	for _, c := range commands {
		c.AddSettings(given)
	}
	s := meta.Defaults(meta.Scenario).Apply(given)
	if errs != nil || s.Retention.Ms != 120_000 || s.Partitions != 3 {
		t.Errorf("%v, %+v", errs, s)
	}
}
