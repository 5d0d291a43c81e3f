package meta

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// described prints an entry's value and source, and then its synonyms.
func described(entries []ConfigEntry, name string) string {
	i := slices.IndexFunc(entries, func(e ConfigEntry) bool { return e.Name == name })
	if i < 0 {
		return "absent"
	}
	return fmt.Sprint(entries[i].Value, " ", entries[i].Source, " ", entries[i].Synonyms)
}

func TestATopicIsDescribedWithTheValuesInEffect(t *testing.T) {
	for _, c := range []struct{ broker, override, name, want string }{
		{"", "", "retention.ms", "-1 5 [{log.retention.ms -1 5}]"},
		{"", "", "flush.messages", "1 5 [{log.flush.interval.messages 1 5}]"},
		{"", "flush.ms=5", "flush.messages", noLimit + " 5"},
		{"flush.ms=0", "", "flush.ms", "0 4"},
		{"flush.messages=9", "flush.ms=5", "flush.messages", "9 4"},
		{"log.retention.hours=1", "retention.ms=5", "retention.ms",
			"5 1 [{retention.ms 5 1} {log.retention.ms 3600000 4} {log.retention.ms -1 5}]"},
		{"min.cleanable.dirty.ratio=0", "", "min.cleanable.dirty.ratio", "0.0 4"},
		{"", "max.message.bytes=0", "max.message.bytes", "0 1"},
		{"", "retention.ms=7d", "retention.ms", "604800000 1"},
		{"", "segment.bytes=1000", "segment.bytes", "1000 1"},
		{"", "message.timestamp.type=logappendtime", "message.timestamp.type", "LogAppendTime 1"},
	} {
		var overrides []Override
		if name, text, ok := strings.Cut(c.override, "="); ok {
			overrides = []Override{{name, text}}
		}
		b := BrokerConfig{Defaults: Defaults(Serve), Given: give(t, Serve, c.broker)}
		if got := described(b.DescribeTopic(overrides), c.name); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestTheBrokerIsDescribedUnderKafkasNames(t *testing.T) {
	entries := BrokerConfig{Defaults: Defaults(Serve), Given: give(t, Serve,
		"node.id=3 retention.ms=90m max.message.bytes=2MB auto.create.topics.enable=no")}.DescribeBroker()
	for name, want := range map[string]string{
		"node.id":                   "3 4",
		"message.max.bytes":         "2000000 4",
		"max.message.bytes":         "absent",
		"log.retention.ms":          "5400000 4",
		"log.retention.minutes":     "90 4",
		"log.retention.hours":       "absent",
		"auto.create.topics.enable": "false 4",
		"max.partitions":            "1000 5",
	} {
		if got := described(entries, name); !strings.HasPrefix(got, want) {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
}
