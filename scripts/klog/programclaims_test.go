//go:build linux || darwin

package main

import (
	"regexp"
	"testing"
)

// brokerClaims has, for each lesson program, what only the broker's lines can show: for example,
// that a fault rule fired. Each regular expression must match the given number of times.
var brokerClaims = map[string]map[string]int{
	"readers":  {`APPEND at offsets? (\d\.\.)?2\b`: 1},
	"keys":     {`orders-0 .* APPEND`: 2, `orders-1 .* APPEND`: 0, `orders-2 .* APPEND`: 1},
	"commits":  {`kitchen starts at offset 0, the earliest`: 2},
	"groups":   {`kitchen-1-\w+ gets orders-0\.\.1`: 1, `kitchen-2-\w+ gets orders-2`: 1},
	"fetching": {`71 bytes, acks=all → APPEND`: 1},
	"acks": {
		`acks=0 → TOPIC_AUTHORIZATION_FAILED: injected`:   1,
		`acks=1 → TOPIC_AUTHORIZATION_FAILED: injected`:   1,
		`acks=all → TOPIC_AUTHORIZATION_FAILED: injected`: 1,
		`APPEND`: 0,
	},
	"idempotence": {
		`APPEND at offset 1: seq 1 .* ack dropped`: 1,
		`seq 1\.\.1, .* DUPLICATE`:                 1,
		`APPEND at offset 2 · ack dropped`:         1,
	},
	"linger":   {`sends 3 records`: 1},
	"timeouts": {`the response is delayed .*\n.* APPEND at offset 1`: 1, `APPEND`: 2},
	"replicas": {`acks=all → NOT_ENOUGH_REPLICAS: injected`: 4, `APPEND`: 1},
	"failover": {`seq 1\.\.1, .* NOT_LEADER_OR_FOLLOWER: injected`: 3, `APPEND`: 3},
	"points":   {`APPEND at offsets? (\d\.\.)?3\b`: 1, `points-demo .* leaves the group`: 1},
	"outbox":   {`sends 1 record, seq \d\.\.\d, .* acks=all → APPEND`: 3},
	"transactions": {
		`the producer aborts; .* goes to bills-0, orders-0`:  1,
		`the producer commits; .* goes to bills-0, orders-0`: 1,
	},
}

func checkBrokerClaims(t *testing.T, program, brokerLines string) {
	t.Helper()
	if len(brokerClaims[program]) == 0 {
		t.Errorf("add what the broker must print for %s to brokerClaims", program)
	}
	for pattern, want := range brokerClaims[program] {
		matches := regexp.MustCompile(pattern).FindAllString(brokerLines, -1)
		if len(matches) != want {
			t.Errorf("the broker printed %q %d times, want %d", pattern, len(matches), want)
		}
	}
}
