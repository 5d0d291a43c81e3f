package files

import (
	"slices"
	"strings"

	"kaenlog/scripts/referee"
)

var suite = &referee.Suite{Name: "files", Kept: map[string]func(referee.Diff) bool{
	"early-roll": func(d referee.Diff) bool {
		return fact(d) == earlyRoll && d.Ours == referee.Absent
	},
	"index-overflow": func(d referee.Diff) bool {
		return fact(d) == indexOverflow && d.Ours == referee.Absent
	},
	"producers-after-retention": func(d referee.Diff) bool {
		extra := func(word string) bool { return !slices.Contains(strings.Fields(d.Ours), word) }
		return strings.HasPrefix(fact(d), "producers below the log start") &&
			!slices.ContainsFunc(strings.Fields(d.Kafka), extra)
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
	"forced-pass":               inCase("forced-pass", "compacts", "false", "true"),
	"last-committed-batch":      inCase("last-committed-batch", "files", "0:71 2:70 ", "0:132 2:70 "),
	"truncation-inside-a-batch": inCase("truncation-inside-a-batch", "offsets", "0 2 2", "0 1 1"),
	"roll-without-timestamps":   inCase("roll-without-timestamps", "files", "0:70 1:70 ", "0:140 "),
	"scenario-restart": func(d referee.Diff) bool { // our time index is empty
		return d.Case == "cases/scenario-restart" &&
			d.Ours == strings.Replace(d.Kafka, "time b0f62744", "time 537bf2f8", 1)
	},
}}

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
