package meta

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
)

// ConfigType is the type of a setting in Kafka, numbered as in a DescribeConfigs response.
type ConfigType int8

const (
	typeBoolean ConfigType = 1
	typeString  ConfigType = 2
	typeInt     ConfigType = 3
	typeShort   ConfigType = 4
	typeLong    ConfigType = 5
	typeDouble  ConfigType = 6
	typeList    ConfigType = 7
)

// topicConfig is one of Kafka's topic settings, with the syntax and range that it has in a request.
// If it has a row in table, the rest is there.
type topicConfig struct {
	name     string
	typ      ConfigType
	min, max int64 // of an integer; max 0 is its type's

	// Of a setting that is not implemented.
	broker string // Kafka's broker name, if it has one
	preset string // the value that describes what the broker does
	about  string // why preset is the only value, or else why the value does not matter
	fixed  bool   // any other value is refused
}

const (
	noLimit    = "9223372036854775807"
	oneLevel   = "each codec has one compression level"
	oneReplica = "a partition has one replica"
	noTiers    = "there is no tiered storage"
)

// topicConfigs is sorted by name. Only klog serve uses it: keep it unreachable from Settings.With.
//
// Source: LogConfig and ServerTopicConfigSynonyms, 4.1.0.
var topicConfigs = []topicConfig{
	{name: "cleanup.policy", typ: typeList},
	{name: "compression.gzip.level", typ: typeInt, min: -1, max: 9,
		broker: "compression.gzip.level", preset: "-1", fixed: true, about: oneLevel},
	{name: "compression.lz4.level", typ: typeInt, min: 1, max: 17,
		broker: "compression.lz4.level", preset: "9", fixed: true, about: oneLevel},
	{name: "compression.type", typ: typeString},
	{name: "compression.zstd.level", typ: typeInt, min: -131072, max: 22,
		broker: "compression.zstd.level", preset: "3", fixed: true, about: oneLevel},
	{name: "delete.retention.ms", typ: typeLong},
	{name: "file.delete.delay.ms", typ: typeLong, broker: "log.segment.delete.delay.ms", preset: "0",
		about: "no client can read a deleted segment, and its files are removed at once"},
	{name: "flush.messages", typ: typeLong, min: 1},
	{name: "flush.ms", typ: typeLong},
	{name: "follower.replication.throttled.replicas", typ: typeList, about: oneReplica},
	{name: "index.interval.bytes", typ: typeInt},
	{name: "leader.replication.throttled.replicas", typ: typeList, about: oneReplica},
	{name: "local.retention.bytes", typ: typeLong, min: -2,
		broker: "log.local.retention.bytes", preset: "-2", about: noTiers},
	{name: "local.retention.ms", typ: typeLong, min: -2,
		broker: "log.local.retention.ms", preset: "-2", about: noTiers},
	{name: "max.compaction.lag.ms", typ: typeLong, min: 1,
		broker: "log.cleaner.max.compaction.lag.ms", preset: noLimit, fixed: true,
		about: "segment.ms and min.cleanable.dirty.ratio decide when compaction starts"},
	{name: "max.message.bytes", typ: typeInt},
	{name: "message.timestamp.after.max.ms", typ: typeLong},
	{name: "message.timestamp.before.max.ms", typ: typeLong},
	{name: "message.timestamp.type", typ: typeString},
	{name: "min.cleanable.dirty.ratio", typ: typeDouble},
	{name: "min.compaction.lag.ms", typ: typeLong},
	{name: "min.insync.replicas", typ: typeInt, min: 1},
	{name: "preallocate", typ: typeBoolean, broker: "log.preallocate", preset: "false", fixed: true,
		about: "a segment's file grows as it is written"},
	{name: "remote.log.copy.disable", typ: typeBoolean, preset: "false", about: noTiers},
	{name: "remote.log.delete.on.disable", typ: typeBoolean, preset: "false", about: noTiers},
	{name: "remote.storage.enable", typ: typeBoolean, preset: "false", fixed: true, about: noTiers},
	{name: "retention.bytes", typ: typeLong, min: math.MinInt64},
	{name: "retention.ms", typ: typeLong, min: -1},
	{name: "segment.bytes", typ: typeInt, min: 1 << 20},
	{name: "segment.index.bytes", typ: typeInt, min: 4},
	{name: "segment.jitter.ms", typ: typeLong, broker: "log.roll.jitter.ms", preset: "0", fixed: true,
		about: "segments roll without a random delay"},
	{name: "segment.ms", typ: typeLong, min: 1},
	{name: "unclean.leader.election.enable", typ: typeBoolean,
		broker: "unclean.leader.election.enable", preset: "false", about: oneReplica},
}

// findTopicConfig returns the setting of exactly this name, or nil.
func findTopicConfig(name string) *topicConfig {
	i, ok := slices.BinarySearchFunc(topicConfigs, name, func(c topicConfig, name string) int {
		return strings.Compare(c.name, name)
	})
	if !ok {
		return nil
	}
	return &topicConfigs[i]
}

// row returns nil if klog serve does not implement the setting.
func (c *topicConfig) row() *row {
	for i := range table {
		if table[i].name == c.name && table[i].serve != nil {
			return &table[i]
		}
	}
	return nil
}

// parse returns a value as Kafka would print it, which has no space. If Kafka would refuse it,
// advice says what to use instead.
//
// Source: ConfigDef.parseType, 4.1.0.
func (c *topicConfig) parse(text string) (value, advice string) {
	text = trim(text)
	switch c.typ {
	case typeBoolean:
		if value = strings.ToLower(text); value != "true" && value != "false" {
			return "", "true or false"
		}
		return value, ""
	case typeString:
		choices := strings.Split(c.row().choices, "|")
		if !slices.Contains(choices, text) {
			return "", "one of " + strings.Join(choices, ", ")
		}
		return text, ""
	case typeDouble:
		ratio, err := strconv.ParseFloat(text, 64)
		if err != nil || !(ratio >= 0 && ratio <= 1) {
			return "", "a number from 0 to 1"
		}
		return formatRatio(math.Abs(ratio)), "" // -0 is 0
	case typeList:
		return c.parseList(text)
	}
	most := int64(math.MaxInt64)
	if c.typ == typeInt {
		most = cmp.Or(c.max, math.MaxInt32)
	}
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil || n < c.min || n > most {
		return "", "an integer from " + itoa(c.min) + " to " + itoa(most) + ", without a unit"
	}
	return itoa(n), ""
}

// maxListBytes keeps a topic's stored line within the 4096 bytes that LoadTopics reads.
const maxListBytes = 800

func (c *topicConfig) parseList(text string) (value, advice string) {
	if len(text) > maxListBytes {
		return "", "a list of at most " + itoa(maxListBytes) + " bytes"
	}
	if text == "" {
		return "", ""
	}
	items := strings.Split(text, ",")
	for i := range items {
		items[i] = trim(items[i])
		switch item := items[i]; {
		case c.name == "cleanup.policy":
			if item != "delete" && item != "compact" {
				return "", "delete, compact or compact,delete"
			}
		case text != "*" && item != "" && !isReplica(item):
			return "", "* or a list of PARTITION:BROKER"
		}
	}
	return strings.Join(items, ","), ""
}

func isReplica(text string) bool {
	isDigits := func(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
	partition, broker, _ := strings.Cut(text, ":")
	return isDigits(partition) && isDigits(broker)
}

// trim removes what Java's String.trim does.
func trim(text string) string {
	return strings.TrimFunc(text, func(r rune) bool { return r <= ' ' })
}

// formatRatio prints a number from 0 to 1 as Java does: 1.0, 0.001, 1.0E-4.
func formatRatio(ratio float64) string {
	format := byte('f')
	if ratio > 0 && ratio < 0.001 {
		format = 'E'
	}
	digits, exponent, small := strings.Cut(strconv.FormatFloat(ratio, format, -1, 64), "E-")
	if !strings.Contains(digits, ".") {
		digits += ".0"
	}
	if small {
		digits += "E-" + strings.TrimPrefix(exponent, "0")
	}
	return digits
}
