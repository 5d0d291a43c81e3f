package search

import (
	"cmp"
	"fmt"
	"maps"
	"strconv"
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/settings"
)

// Config holds the settings of one producer, one topic and one consumer.
type Config struct {
	// Values has each of settings.Keys. Apart from its timers, Java's producer must accept them.
	Values map[string]string

	// CommitsOnAssignment says that the consumer commits as soon as it gets a partition.
	CommitsOnAssignment bool
}

// ranges are the values that the search can play in reasonable time, and in which its pauses and
// its slow network are no fault.
var ranges = map[string][2]int64{
	settings.Linger:         {0, 1000},
	settings.RequestTimeout: {1000, 120_000},
	settings.RetryBackoff:   {50, 10_000},
	settings.Replicas:       {1, meta.MaxScenarioBrokers},
	settings.LagTime:        {5000, 120_000},
	settings.BrokerSession:  {6000, 60_000},
	settings.CommitInterval: {100, 60_000},
	settings.PollInterval:   {6000, 1 << 31},
	settings.Session:        {6000, 120_000},
	settings.GroupSession:   {6000, 120_000},
	settings.GroupHeartbeat: {500, 15_000},
}

// Adjusted returns, for each value that the search cannot play, the nearest that it uses instead.
func (c Config) Adjusted() map[string]string {
	n := map[string]int64{}
	for name, r := range ranges {
		n[name] = min(max(c.number(name), r[0]), r[1])
	}
	// With fewer replicas, as many of them may fail as before.
	least := min(c.number(settings.MinISR), c.number(settings.Replicas))
	fewer := c.number(settings.Replicas) - n[settings.Replicas]
	n[settings.MinISR] = max(least-fewer, min(least, 2))
	// Unlike Java, librdkafka allows a request timeout that is longer than the delivery timeout.
	deliveryMs := max(c.number(settings.DeliveryTimeout), n[settings.Linger]+second)
	n[settings.DeliveryTimeout] = deliveryMs
	n[settings.RequestTimeout] = min(n[settings.RequestTimeout], deliveryMs-n[settings.Linger])
	n[settings.Linger] = min(n[settings.Linger], n[settings.RequestTimeout]-holdMs-spacingMs)
	n[settings.GroupHeartbeat] = min(n[settings.GroupHeartbeat], n[settings.GroupSession]-second)

	changes := map[string]string{}
	for name, value := range n {
		if value != c.number(name) {
			changes[name] = itoa(value)
		}
	}
	return changes
}

func (c Config) playable() Config {
	c.Values = maps.Clone(c.Values)
	maps.Copy(c.Values, c.Adjusted())
	return c
}

func (c Config) number(name string) int64 {
	n, _ := strconv.ParseInt(c.Values[name], 10, 64) // check has passed
	return n
}

// check rejects what would break the syntax of a task or a script, or be mistaken for a number. The
// simulation rejects any other invalid value.
func (c Config) check() error {
	for _, k := range settings.Keys {
		value := c.Values[k.Name]
		isValid := value != "" && strings.Trim(value, "abcdefghijklmnopqrstuvwxyz0123456789-") == ""
		if strings.Trim(k.Default, "0123456789") == "" {
			_, err := strconv.ParseUint(value, 10, 63)
			isValid = err == nil
		}
		if !isValid {
			return fmt.Errorf("the search has no valid value for %s", k.Name)
		}
	}
	return nil
}

// encode returns what matters to a scope, as one word: the values in the order of settings.Keys,
// where a default is empty, and then CommitsOnAssignment.
func (c Config) encode(s scope) string {
	protocol := settings.ClassicProtocol
	if s == ofConsumer {
		protocol = c.Values[settings.GroupProtocol]
	}
	var text strings.Builder
	for _, k := range settings.Keys {
		value := c.Values[k.Name]
		if value != k.Default && k.AppliesTo(protocol) && (s == ofConsumer || k.Side != scan.Consumer) {
			text.WriteString(value)
		}
		text.WriteByte(',')
	}
	text.WriteString(strconv.FormatBool(s == ofConsumer && c.CommitsOnAssignment))
	return text.String()
}

// decodeConfig reverses encode. The result of any other text may not pass check.
func decodeConfig(text string) Config {
	fields := strings.Split(text, ",")
	if len(fields) != len(settings.Keys)+1 {
		return Config{}
	}
	c := Config{Values: map[string]string{}, CommitsOnAssignment: fields[len(fields)-1] == "true"}
	for i, k := range settings.Keys {
		c.Values[k.Name] = cmp.Or(fields[i], k.Default)
	}
	return c
}
