package files

import (
	"slices"
	"strings"

	"kaenlog/scripts/check/referee"
)

var suite = &referee.Suite{Name: "files", Kept: map[string]func(referee.Diff) bool{
	"early-roll": func(d referee.Diff) bool {
		return fact(d) == earlyRoll && d.Ours == referee.Absent
	},
	"index-overflow": func(d referee.Diff) bool {
		return fact(d) == indexOverflow && d.Ours == referee.Absent
	},
	"producers-after-retention": func(d referee.Diff) bool {
		if d.Case == "cases/txn-open-below-the-log-start" { // and with them their transactions
			return number(strings.Fields(d.Key)[0]) >= 5 && !strings.HasPrefix(fact(d), "files")
		}
		return strings.HasPrefix(fact(d), "producers below the log start") && isPartOf(d.Kafka, d.Ours)
	},
	"aborted-after-the-fetch": func(d referee.Diff) bool {
		return fact(d) == "aborted after the fetched batches" && isPartOf(d.Ours, d.Kafka)
	},
	"window-after-restart": func(d referee.Diff) bool {
		return fact(d) == "send after a restart" && d.Kafka == "error 45" &&
			strings.HasPrefix(d.Ours, "duplicate")
	},
	"search-stops-early": func(d referee.Diff) bool {
		return fact(d) == "search among timeless segments" && d.Kafka == "nothing"
	},
	"buffered-indexes": func(d referee.Diff) bool {
		kafkaIndex, kafkaTime, _ := strings.Cut(d.Kafka+" ", ";")
		ourIndex, ourTime, _ := strings.Cut(d.Ours+" ", ";")
		return fact(d) == "active indexes" && strings.HasPrefix(kafkaIndex, ourIndex) &&
			strings.HasPrefix(kafkaTime, ourTime)
	},
	"last-stable-at-a-batch": func(d referee.Diff) bool {
		return fact(d) == unalignedLastStable && d.Kafka == referee.Absent
	},
	"indexes-after-truncation": func(d referee.Diff) bool {
		kafka, _, _ := strings.Cut(d.Kafka, " time ")
		return d.Case == "cases/indexes-after-truncation" && strings.HasPrefix(d.Ours, kafka+" time ")
	},
	"aborted-below-the-log-start": func(d referee.Diff) bool {
		return d.Case == "cases/txn-aborted-below-the-log-start" &&
			(strings.HasPrefix(fact(d), "files") || fact(d) == "transaction indexes")
	},
	"idle-in-the-snapshot": func(d referee.Diff) bool {
		return d.Case == "cases/txn-idle-in-the-snapshot" &&
			(d.Kafka == "{1/0/0@1 t100 c-1 open 1}" || d.Kafka == "[{1 0 0 1 0 100 -1 1}]")
	},
	"forced-pass":               inCase("forced-pass", "compacts", "false", "true"),
	"last-committed-batch":      inCase("last-committed-batch", "files", "0:71 2:70 ", "0:132 2:70 "),
	"truncation-inside-a-batch": inCase("truncation-inside-a-batch", "offsets", "0 2 2", "0 1 1"),
	"roll-without-timestamps":   inCase("roll-without-timestamps", "files", "0:70 1:70 ", "0:140 "),
	"scenario-restart": func(d referee.Diff) bool { // our time index is empty
		return d.Case == "cases/scenario-restart" &&
			d.Ours == strings.Replace(d.Kafka, "time b0f62744", "time 537bf2f8", 1)
	},
}}

// isPartOf reports whether each word of one list is in the other.
func isPartOf(part, whole string) bool {
	return !slices.ContainsFunc(strings.Fields(part), func(word string) bool {
		return !slices.Contains(strings.Fields(whole), word)
	})
}

// inCase matches a difference of one case by the beginnings of its fact and of both values.
func inCase(name, what, kafka, ours string) func(referee.Diff) bool {
	return func(d referee.Diff) bool {
		return d.Case == "cases/"+name && strings.HasPrefix(fact(d), what) &&
			strings.HasPrefix(d.Kafka, kafka) && strings.HasPrefix(d.Ours, ours)
	}
}

// fact returns a difference's key without its step number.
func fact(d referee.Diff) string {
	_, what, _ := strings.Cut(d.Key, " ")
	return what
}
