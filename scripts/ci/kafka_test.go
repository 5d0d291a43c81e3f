package main

import (
	"strings"
	"testing"
)

func TestKafkaVersionSelectsTheChecks(t *testing.T) {
	for _, c := range []struct{ version, list, want string }{
		{"", "kafka", "java start suites consumer programs on-kafka"},
		{"4.4.0", "kafka", "java start suites"},
		{"4.4.0", "cluster", "java start lessons scenarios"},
		{"4.4.0", "bench", "bench runs only with Kafka 4.1.0: unset KAFKA_VERSION"},
		{"4.4", "cluster", `invalid KAFKA_VERSION "4.4": use 4.1.0 or 4.4.0`},
	} {
		t.Setenv("KAFKA_VERSION", c.version)
		steps, err := otherList(c.list)
		got := strings.Join(names(steps), " ")
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s on %q: got %q, want %q", c.list, c.version, got, c.want)
		}
	}
}
