package meta

import (
	"math"
	"testing"
)

func TestProducerDefaultsAreJavas(t *testing.T) {
	want := ProducerSettings{Acks: -1, Idempotent: true, Retries: math.MaxInt32, MaxInFlight: 5,
		BatchSize: 16384, BufferMemory: 33554432, MaxRequestSize: 1048576, LingerMs: 5,
		MaxBlockMs: 60000, RequestTimeoutMs: 30000, DeliveryTimeoutMs: 120000, RetryBackoffMs: 100}
	if got, conflict := ResolveProducer(nil); got != want || conflict != "" {
		t.Errorf("got %+v and conflict %q", got, conflict)
	}
}

func TestProducerConflicts(t *testing.T) {
	type given = map[string]int64
	const inFlight, idempotence = "max.in.flight.requests.per.connection", "enable.idempotence"
	for _, c := range []struct {
		given given
		want  ProducerConflict
	}{
		{given{idempotence: 1, "acks": 1}, IdempotenceNeedsAcksAll},
		{given{idempotence: 1, "acks": 0, "retries": 0}, IdempotenceNeedsRetries},
		{given{inFlight: 6}, TooManyInFlight},
		{given{inFlight: 6, "acks": 1}, TooManyInFlight},
		{given{inFlight: 6, idempotence: 0}, ""},
		{given{"delivery.timeout.ms": 30000}, DeliveryTimeoutTooShort},
		{given{"delivery.timeout.ms": 30005}, ""},
		{given{"delivery.timeout.ms": math.MaxInt32, "linger.ms": math.MaxInt64}, ""},
	} {
		if _, got := ResolveProducer(c.given); got != c.want {
			t.Errorf("%v: got %q, want %q", c.given, got, c.want)
		}
	}
}

func TestProducerImpliedValues(t *testing.T) {
	for _, name := range []string{"acks", "retries"} {
		s, conflict := ResolveProducer(map[string]int64{name: 0})
		if s.Idempotent || s.IdempotenceOffBy != name || conflict != "" {
			t.Errorf("%s=0: got %+v and conflict %q", name, s, conflict)
		}
	}
	s, _ := ResolveProducer(map[string]int64{"linger.ms": 100_000})
	if s.DeliveryTimeoutMs != 130_000 || !s.DeliveryTimeoutRaised {
		t.Errorf("a long linger: got %+v", s)
	}
}
