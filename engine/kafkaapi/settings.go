package kafkaapi

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/segment"
)

// Set changes a setting as klog serve --config NAME=VALUE does, with units and Kafka's names: see
// SettingsHelp. A setting outranks the field that means the same.
//
// A Broker has no connections, timers or memory limit. Their settings, such as max.connections,
// are for its caller to apply: see Number.
//
// Errors: an unknown name, or a value that the setting does not take; c is unchanged.
func (c *Config) Set(name, value string) error {
	if fixed, err := meta.CheckFixed(name, value); fixed {
		return err
	}
	k, ok := meta.Find(meta.Serve, name)
	if !ok {
		return errors.New("unknown setting " + option.Quote(name) + ": " + settingHint(name))
	}
	v, ok := k.Read(value)
	if !ok {
		return errors.New(option.Invalid(k.Name, value, k.Advice(value, false)))
	}
	given := meta.Given{} // a new map, since copies of c share the old one
	maps.Copy(given, c.given)
	given.Set(k, v)
	c.given = given
	return nil
}

func settingHint(name string) string {
	if why := meta.WhyNot(meta.Serve, name, narration.Language{}); why != "" {
		return why
	}
	if near := meta.Near(meta.Serve, name); near != nil {
		return "did you mean " + option.Or(strings.Join(near, "|"), "or") + "?"
	}
	return "klog serve --help lists the settings"
}

// Number returns a setting's value in effect: a count, bytes or milliseconds. It returns 0 for a
// name that is not of such a setting.
func (c *Config) Number(name string) int64 {
	k, _ := meta.Find(meta.Serve, name)
	return k.Number(c.settings())
}

// Check returns an error if settings contradict each other or can have no effect, and a warning if
// they will delete less than one may expect. Open accepts both.
func (c *Config) Check() (warning string, err error) {
	s := c.settings()
	if err := s.Check(c.given); err != nil {
		return "", err
	}
	return s.Warning(c.given), nil
}

// SettingsHelp describes the settings and klog serve's defaults, for people to read.
func SettingsHelp() string {
	var ofBroker, ofTopic strings.Builder
	for _, k := range meta.Keys(meta.Serve) {
		b := &ofBroker
		if k.Topic {
			b = &ofTopic
		}
		fmt.Fprintf(b, "  %-32s %s; %s\n", k.Name, k.Default, k.About)
		if len(k.KafkaNames) > 0 {
			fmt.Fprintf(b, "%37s(%s)\n", "", strings.Join(k.KafkaNames, ", "))
		}
	}
	return ofBroker.String() + "\nsettings that a topic can override:\n" + ofTopic.String()
}

// describeTopic lists the settings of a topic that has these overrides.
func (b *Broker) describeTopic(overrides []meta.Override) []meta.ConfigEntry {
	return b.cfg.brokerConfig().DescribeTopic(overrides)
}

func (c *Config) brokerConfig() meta.BrokerConfig {
	return meta.BrokerConfig{Defaults: c.defaults(), Given: c.given}
}

// settings returns the defaults, changed by Set.
func (c *Config) settings() meta.Settings { return c.defaults().Apply(c.given) }

// defaults returns this driver's defaults, changed by the fields.
func (c *Config) defaults() meta.Settings {
	s := meta.Defaults(meta.Serve)
	s.Snapshots, s.Fencing, s.Transactions = true, true, true
	s.Partitions, s.MaxLogBytes = max(c.Partitions, s.Partitions), c.MaxLogBytes
	s.MaxPartitions = cmp.Or(c.MaxPartitions, s.MaxPartitions)
	s.SegmentBytes = cmp.Or(c.SegmentBytes, segment.DefaultSegmentBytes)
	s.SegmentMs = cmp.Or(c.SegmentMs, math.MaxInt64)
	s.MaxMessageBytes = cmp.Or(c.MaxMessageBytes, s.MaxMessageBytes)
	s.TimestampAfterMaxMs = cmp.Or(c.TimestampAfterMaxMs, s.TimestampAfterMaxMs)
	s.ProducerIDExpirationMs = cmp.Or(c.ProducerIDExpirationMs, s.ProducerIDExpirationMs)
	if c.Compaction != nil {
		s.Deletes, s.Compacts, s.Compaction = false, true, *c.Compaction
	}
	if c.Retention != nil {
		s.Deletes, s.Retention = true, *c.Retention
	}
	// A log in memory has small segments, which must not refuse what a topic allows.
	s.SegmentsFitBatches = c.MaxLogBytes > 0 && !c.given.Has("segment.bytes") &&
		s.SegmentBytes >= s.MaxMessageBytes
	return s
}
