package cluster

import (
	"fmt"
	"slices"

	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/lessons"
)

// outcome is a way in which a known race can end on Kafka, besides our engine's.
type outcome struct {
	script, why string
	values      map[string]string // what Kafka then gives, by the key of the fact
}

var otherOutcomes = []outcome{
	{
		"client-resend-after-timeout", lateRequestTimeout,
		map[string]string{"14 expect error=NONE": "PENDING", "14 expect base-offset=2": "-1"},
	},
	{
		"course/delivery-timeout", lateRequestTimeout,
		map[string]string{"16 expect error=NONE": "PENDING"},
	},
	{
		"coordinator-power-cut", "sync asks the silent broker for its coordinator, and waits again",
		map[string]string{
			"28 expect processed-count=28..33": "8..9",
			"28 expect committed=28..33":       "7..9",
		},
	},
	{
		"follower-slow-two-partitions", "a fetch gets only one of a request's two partitions",
		map[string]string{"9 expect slowest-ack=10s..12500ms": "12501ms..14500ms"},
	},
	{
		"group-cooperative-backlog", "a response reaches cat within its poll, which saves a poll",
		map[string]string{"14 expect assigned-count=0": "1"},
	},
	{
		"group-cooperative-backlog", "a response reaches ann within its poll, which saves a poll",
		map[string]string{"18 expect assigned-count=0": "1"},
	},
	{
		"outage-leader-cut-off", "the retry leaves before new metadata comes, and waits for the heal",
		map[string]string{"16 expect slowest-ack=5s..12s": "8s..9s"},
	},
	{
		"protocol-join-and-leave", "by the random member ids, bob gets partition 2 instead of 5",
		map[string]string{
			"40 read --group uniforms --topic orders --partition 2 handled-count": "44..45",
			"40 read --group uniforms --topic orders --partition 5 handled-count": "82..83",
		},
	},
	{stalledWithNewProtocol, "kitchen2 gets partition 0 too", stalledPartition(0, "40s..57s")},
	{stalledWithNewProtocol, "kitchen2 never has partition 1", stalledPartition(1, "0s..12s")},
	{stalledWithNewProtocol, "kitchen2 never has partition 2", stalledPartition(2, "0s..12s")},
	{stalledWithNewProtocol, "kitchen1 takes over partition 2", stalledPartition(2, "39s..41s")},
}

// An idle Java producer sleeps for request.timeout.ms, and a request times out only if it is then
// older than that (NetworkClient.poll, InFlightRequests.hasExpiredRequest). If the producer wakes
// in the deadline's own millisecond, it sleeps again, here until delivery.timeout.ms. These scripts
// delay two requests, and mean the second to be the retry.
const lateRequestTimeout = "the record expires without a retry, so the fault delays the next send"

// Both kitchens start together, and the first to join keeps two partitions. A partition of the
// killed kitchen2 waits for its session of 45 s, which began up to 5 s before the kill. Any other
// waits for a restart and two heartbeats.
//
// The random member ids decide who takes over partition 2 after the first kill. If kitchen1 does,
// only that kill stalls it: its record of 15.7 s waits for kitchen1's first heartbeat after 55 s.
// On our engine, the second kill stalls it again, and it then waits for partition 1's backlog too.
const stalledWithNewProtocol = "course/on-call-stalled-kitchens-group.protocol-consumer"

func stalledPartition(index int, latency string) map[string]string {
	key := fmt.Sprintf("21 read --group kitchen --topic orders --partition %d max-latency", index)
	return map[string]string{key: latency}
}

// explains reports whether an attempt differs from our engine in all of the outcome's values.
func (o outcome) explains(diffs []referee.Diff) bool {
	others := slices.DeleteFunc(slices.Clone(diffs), o.includes)
	return len(diffs)-len(others) == len(o.values)
}

func (o outcome) includes(d referee.Diff) bool {
	want, ok := o.values[d.Key]
	return ok && d.Case == o.script && lessons.Meets(want, d.Kafka, false)
}

// isOtherOutcome reports whether either value of a difference comes from a known race.
func isOtherOutcome(d referee.Diff) bool {
	swapped := d
	swapped.Kafka, swapped.Ours = d.Ours, d.Kafka
	return slices.ContainsFunc(otherOutcomes, func(o outcome) bool {
		return o.includes(d) || o.includes(swapped)
	})
}
