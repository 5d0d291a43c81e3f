package meta

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/option"
)

// Where a value comes from, numbered as in a DescribeConfigs response.
const (
	SourceTopic   int8 = 1
	SourceBroker  int8 = 4 // given at the start
	SourceDefault int8 = 5
)

// ConfigValue is a value under one of a setting's names, written as Kafka writes it.
type ConfigValue struct {
	Name, Value string
	Source      int8
}

// ConfigEntry is a setting with its value in effect.
type ConfigEntry struct {
	ConfigValue
	Type     ConfigType
	About    string
	Synonyms []ConfigValue // the value in effect, and then those that it outranks
}

// BrokerConfig is how a broker was started. Its settings are Defaults.Apply(Given).
type BrokerConfig struct {
	Defaults Settings
	Given    Given
}

// DescribeTopic lists all of Kafka's topic settings by name, for a topic with these overrides,
// which Settings.With must accept.
//
// Source: ConfigHelper.createTopicConfigEntry, 4.1.0.
func (b BrokerConfig) DescribeTopic(overrides []Override) []ConfigEntry {
	broker := b.Defaults.Apply(b.Given)
	topic, _ := broker.With(overrides)
	entries := make([]ConfigEntry, len(topicConfigs))
	for i := range topicConfigs {
		c := &topicConfigs[i]
		text, overridden := findOverride(overrides, c.name)
		r, e := c.row(), c.unimplemented()
		switch {
		case r != nil && overridden:
			e = b.describe(r, &broker)
		case r != nil:
			e = b.describe(r, &topic) // it may depend on an override, as flush.messages does
		}
		if e.Name = c.name; overridden {
			value, advice := c.parse(text)
			if advice != "" && r != nil { // written by hand, as for --config
				value = r.kafkaValue(&topic)
			}
			e.ConfigValue = ConfigValue{c.name, value, SourceTopic}
			e.Synonyms = slices.Insert(e.Synonyms, 0, e.ConfigValue)
		}
		entries[i] = e
	}
	return entries
}

// DescribeBroker lists the broker's settings by name, under Kafka's names where it has them.
func (b BrokerConfig) DescribeBroker() []ConfigEntry {
	var entries []ConfigEntry
	for _, f := range fixedSettings {
		if f.typ != 0 {
			entries = append(entries, constant(f.name, f.value, f.typ, f.about))
		}
	}
	settings := b.Defaults.Apply(b.Given)
	for _, k := range Keys(Serve) {
		e := b.describe(k.row, &settings)
		entries = append(entries, e)
		if k.Name == "node.id" { // Kafka lists both names, each as a setting of its own
			own := *k.row
			own.kafka = ""
			entries = append(entries, b.describe(&own, &settings))
		}
		// A name in minutes or hours is listed only if it can state the value exactly.
		for _, name := range k.KafkaNames {
			n := k.Number(settings)
			if larger, _ := Find(Serve, name); larger.Unit != 0 && (n < 0 || n%larger.Unit == 0) {
				if n > 0 {
					n /= larger.Unit
				}
				e.Name, e.Value, e.Type = name, itoa(n), typeInt
				entries = append(entries, e)
			}
		}
	}
	for i := range topicConfigs {
		if c := &topicConfigs[i]; c.broker != "" {
			entries = append(entries, c.unimplemented())
		}
	}
	slices.SortFunc(entries, func(a, b ConfigEntry) int { return strings.Compare(a.Name, b.Name) })
	return entries
}

// describe returns a setting under its broker name, with its value in s.
func (b BrokerConfig) describe(r *row, s *Settings) ConfigEntry {
	name, _, _ := strings.Cut(r.kafka, " ")
	if name == "" {
		name = r.name
	}
	e := constant(name, r.kafkaValue(s), r.configType(), r.about)
	if b.Given.Has(r.name) {
		e.Source = SourceBroker
		e.Synonyms = []ConfigValue{e.ConfigValue, {name, r.kafkaValue(&b.Defaults), SourceDefault}}
	}
	return e
}

// unimplemented describes a setting without a row, under its broker name.
func (c *topicConfig) unimplemented() ConfigEntry {
	e := constant(c.broker, c.preset, c.typ, c.about)
	if c.broker == "" {
		e.Synonyms = nil
	}
	return e
}

func constant(name, value string, typ ConfigType, about string) ConfigEntry {
	v := ConfigValue{name, value, SourceDefault}
	return ConfigEntry{v, typ, about, []ConfigValue{v}}
}

func (r *row) kafkaValue(s *Settings) string {
	text := r.get(s)
	switch r.kind {
	case option.KindSwitch:
		return strconv.FormatBool(text == "on")
	case option.KindRatio:
		ratio, _ := strconv.ParseFloat(text, 64)
		return formatRatio(ratio)
	}
	return text
}

func (r *row) configType() ConfigType {
	switch c := findTopicConfig(r.name); {
	case c != nil:
		return c.typ
	case r.kind == option.KindSwitch:
		return typeBoolean
	case r.name == "producer.id.expiration.ms", r.name == offsetsRetention,
		strings.HasPrefix(r.name, "group."):
		return typeInt
	case r.kind == option.KindTime || r.spec().Max > math.MaxInt32:
		return typeLong
	}
	return typeInt
}
