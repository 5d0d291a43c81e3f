package meta

import (
	"maps"
	"math"

	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/partition"
)

// MaxIdempotentInFlight is the most requests in flight that idempotence allows.
const MaxIdempotentInFlight = 5

// ProducerSettings are the effective settings of a Java producer.
type ProducerSettings struct {
	Acks                 int16
	Idempotent           bool
	Retries, MaxInFlight int64

	BatchSize, BufferMemory, MaxRequestSize int64

	LingerMs, MaxBlockMs, RequestTimeoutMs, DeliveryTimeoutMs, RetryBackoffMs int64

	// What Java has changed by itself, and only logs.
	IdempotenceOffBy      string // "retries", "acks" or ""
	DeliveryTimeoutRaised bool
}

// ProducerKey is a setting of the Java producer.
type ProducerKey struct {
	option.Spec
	Default int64
}

// ProducerKeys lists the settings that ResolveProducer takes.
var ProducerKeys = []ProducerKey{
	{option.Spec{Name: "acks", Kind: option.KindAcks, Min: -1, Max: 1}, -1},
	{option.Spec{Name: "enable.idempotence", Kind: option.KindSwitch, Choices: "true|false"}, 1},
	{option.Spec{Name: "retries", Max: math.MaxInt32}, math.MaxInt32},
	{option.Spec{Name: "max.in.flight.requests.per.connection", Min: 1, Max: math.MaxInt32}, 5},
	{option.Spec{Name: "linger.ms", Kind: option.KindTime, Max: option.NoLimit}, 5},
	{option.Spec{Name: "batch.size", Kind: option.KindSize, Max: math.MaxInt32}, 16 << 10},
	{option.Spec{Name: "buffer.memory", Kind: option.KindSize, Max: option.NoLimit}, 32 << 20},
	{option.Spec{Name: "max.request.size", Kind: option.KindSize, Max: math.MaxInt32}, 1 << 20},
	{option.Spec{Name: "max.block.ms", Kind: option.KindTime, Max: option.NoLimit}, 60_000},
	{option.Spec{Name: "request.timeout.ms", Kind: option.KindTime, Max: math.MaxInt32}, 30_000},
	{option.Spec{Name: "delivery.timeout.ms", Kind: option.KindTime, Max: math.MaxInt32}, 120_000},
	{option.Spec{Name: "retry.backoff.ms", Kind: option.KindTime, Max: option.NoLimit}, 100},
}

// ProducerConflict is a combination of settings for which Java throws a ConfigException. Its value
// is the name of the setting to change, or "" if there is no conflict.
type ProducerConflict string

// The conflicts, in the order in which Java checks for them.
const (
	IdempotenceNeedsRetries ProducerConflict = "retries"
	IdempotenceNeedsAcksAll ProducerConflict = "acks"
	TooManyInFlight         ProducerConflict = "max.in.flight.requests.per.connection"
	DeliveryTimeoutTooShort ProducerConflict = "delivery.timeout.ms"
)

// ResolveProducer adds Java's defaults and implied values to the given settings, each of which is
// the Value.N that its ProducerKey has read.
//
// Source: ProducerConfig.postProcessAndValidateIdempotenceConfigs and
// KafkaProducer.configureDeliveryTimeout.
func ResolveProducer(given map[string]int64) (ProducerSettings, ProducerConflict) {
	s := withProducerDefaults(given)
	if s.Idempotent {
		var conflict ProducerConflict
		if s.Retries == 0 {
			conflict = IdempotenceNeedsRetries
		} else if s.Acks != partition.AcksAll {
			conflict = IdempotenceNeedsAcksAll
		}
		if _, explicit := given["enable.idempotence"]; explicit && conflict != "" {
			return s, conflict
		}
		if s.MaxInFlight > MaxIdempotentInFlight { // even if idempotence is about to be turned off
			return s, TooManyInFlight
		}
		s.Idempotent, s.IdempotenceOffBy = conflict == "", string(conflict)
	}
	if least := min(s.LingerMs+s.RequestTimeoutMs, math.MaxInt32); s.DeliveryTimeoutMs < least {
		if _, explicit := given["delivery.timeout.ms"]; explicit {
			return s, DeliveryTimeoutTooShort
		}
		s.DeliveryTimeoutMs, s.DeliveryTimeoutRaised = least, true
	}
	return s, ""
}

func withProducerDefaults(given map[string]int64) ProducerSettings {
	all := make(map[string]int64, len(ProducerKeys))
	for _, key := range ProducerKeys {
		all[key.Name] = key.Default
	}
	maps.Copy(all, given)
	return ProducerSettings{
		Acks:              int16(all["acks"]),
		Idempotent:        all["enable.idempotence"] == 1,
		Retries:           all["retries"],
		MaxInFlight:       all["max.in.flight.requests.per.connection"],
		BatchSize:         all["batch.size"],
		BufferMemory:      all["buffer.memory"],
		MaxRequestSize:    all["max.request.size"],
		LingerMs:          min(all["linger.ms"], math.MaxInt32),
		MaxBlockMs:        min(all["max.block.ms"], MaxScenarioMs),
		RequestTimeoutMs:  all["request.timeout.ms"],
		DeliveryTimeoutMs: all["delivery.timeout.ms"],
		RetryBackoffMs:    min(all["retry.backoff.ms"], MaxScenarioMs),
	}
}
