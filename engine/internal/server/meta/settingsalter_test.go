package meta

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/kerr"
	"kaenlog/engine/vfs"
)

// Witness for the syntax, ranges and operations: the config cases of scripts/check/referee/wire.

func parseSettings(settings ...string) ([]Override, error) {
	var pairs []ConfigPair
	for _, setting := range settings {
		name, value, ok := strings.Cut(setting, "=")
		if pairs = append(pairs, ConfigPair{Name: name}); ok {
			pairs[len(pairs)-1].Value = &value
		}
	}
	return ParseOverrides(pairs)
}

func TestEveryTopicSettingIsOneOfKafkas(t *testing.T) {
	byName := func(a, b topicConfig) int { return strings.Compare(a.name, b.name) }
	if len(topicConfigs) != 33 || !slices.IsSortedFunc(topicConfigs, byName) {
		t.Errorf("topicConfigs has %d settings, want 33 in order", len(topicConfigs))
	}
	for _, k := range Keys(Serve) {
		if k.Topic != (findTopicConfig(k.Name) != nil) {
			t.Errorf("table and topicConfigs disagree about %s", k.Name)
		}
	}
	for _, c := range topicConfigs {
		if (c.row() == nil) != (c.about != "") {
			t.Errorf("%s needs either a row in table, or a reason in topicConfigs", c.name)
		}
	}
}

func TestARefusalNamesTheSettingAndTheReason(t *testing.T) {
	for setting, want := range map[string]string{
		"retention.ms":                     `"retention.ms" has a null value`,
		"retention.ms=7d":                  "without a unit",
		"segment.bytes=1000":               "from 1048576",
		"retension.ms=1":                   "did you mean retention.ms?",
		"log.retention.hours=1":            "a topic's name for it is retention.ms",
		"num.partitions=1":                 "--config",
		"min.cleanable.dirty.ratio=NaN":    "a number from 0 to 1",
		"segment.index.bytes=23":           "segment.index.bytes=23: use 24 or more",
		"message.timestamp.after.max.ms=0": "message.timestamp.after.max.ms=0: use 1 or more",
		"preallocate=TRUE":                 "preallocate=true: a segment's file grows",
		"max.compaction.lag.ms=100":        "max.compaction.lag.ms=100: segment.ms and",

		"cleanup.policy=delete" + strings.Repeat(",delete", 200): "at most 800 bytes",
	} {
		_, err := parseSettings(setting)
		if kerr.CodeOf(err) != kerr.InvalidConfig || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s: %v, want INVALID_CONFIG with %q", setting, err, want)
		}
	}
}

func TestValuesThatOnlyARequestMayGiveTakeEffect(t *testing.T) {
	for setting, change := range map[string]func(*Settings){
		"max.message.bytes=0":                    func(s *Settings) { s.MaxMessageBytes = 1 },
		"max.message.bytes=2147483647":           func(s *Settings) { s.MaxMessageBytes = math.MaxInt32 },
		"index.interval.bytes=0":                 func(s *Settings) { s.IndexIntervalBytes = 1 },
		"min.cleanable.dirty.ratio=1":            func(s *Settings) { s.Compaction.MinDirtyRatio = 1 },
		"retention.bytes=-5":                     func(s *Settings) { s.Retention.Bytes = -1 },
		"retention.ms= +07":                      func(s *Settings) { s.Retention.Ms = 7 },
		"cleanup.policy=":                        func(s *Settings) { s.Deletes = false },
		"cleanup.policy=compact, delete,compact": func(s *Settings) { s.Compacts = true },
		"min.cleanable.dirty.ratio=1e-5":         func(s *Settings) { s.Compaction.MinDirtyRatio = 1e-5 },
		"local.retention.ms=5":                   func(*Settings) {},
	} {
		base := Defaults(Serve)
		base.Retention.Bytes = 9
		want := base
		change(&want)
		overrides, err := parseSettings(setting)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := base.With(overrides); got != want {
			t.Errorf("%s: %v\n got %+v\nwant %+v", setting, err, got, want)
		}
	}
}

func TestTheLastOfARepeatedSettingCounts(t *testing.T) {
	got, err := parseSettings("segment.ms=x", "retention.ms=1", "segment.ms=2")
	if want := []Override{{"retention.ms", "1"}, {"segment.ms", "2"}}; !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}

func TestALagThatWasIgnoredIsRefusedOnceItWouldApply(t *testing.T) {
	old, err := parseSettings("cleanup.policy=delete", "max.compaction.lag.ms=5")
	if err != nil {
		t.Fatal(err)
	}
	for _, op := range []ConfigOp{OpSet, OpAppend, OpDelete} {
		_, err := AlterOverrides(old, []ConfigChange{{ConfigPair{"cleanup.policy", new("compact")}, op}})
		if !strings.Contains(fmt.Sprint(err), "max.compaction.lag.ms=5") {
			t.Errorf("operation %d: %v", op, err)
		}
	}
}

func TestAChangeKeepsOverridesThatWereWrittenByHand(t *testing.T) {
	old := []Override{{"segment.ms", "1"}, {"segment.bytes", "1kB"}, {"segment.ms", "2"}}
	got, err := AlterOverrides(old, []ConfigChange{{ConfigPair{Name: "segment.ms"}, OpDelete}})
	if !slices.Equal(got, []Override{{"segment.bytes", "1kB"}}) || old[0].Name != "segment.ms" {
		t.Errorf("got %v, %v, and left %v", got, err, old)
	}
}

func TestTheLongestOverridesCanBeStoredAndApplied(t *testing.T) {
	var settings []string
	for _, e := range (BrokerConfig{Defaults: Defaults(Serve)}).DescribeTopic(nil) {
		switch c := findTopicConfig(e.Name); {
		case c.fixed:
		case c.typ == typeLong:
			e.Value = noLimit
		case c.typ == typeInt:
			e.Value = itoa(math.MaxInt32)
		case c.name == "cleanup.policy":
			e.Value = "delete" + strings.Repeat(",delete", maxListBytes/7-1)
		case c.typ == typeList:
			e.Value = "0:" + strings.Repeat("1", maxListBytes-2)
		}
		settings = append(settings, e.Name+"="+e.Value)
	}
	overrides, err := parseSettings(settings...)
	if err == nil {
		_, err = Defaults(Serve).With(overrides)
	}
	if err != nil {
		t.Fatal(err)
	}
	fsys, _ := vfs.NewMemory()
	topic := StoredTopic{Name: strings.Repeat("t", 249), ID: [16]byte{1}, Overrides: overrides}
	if err := SaveTopics(fsys, ".", []StoredTopic{topic}); err != nil {
		t.Fatal(err)
	}
	if stored, err := LoadTopics(fsys, "."); !slices.Equal(stored[topic.Name].Overrides, overrides) {
		t.Errorf("loaded %v, %v", stored, err)
	}
}
