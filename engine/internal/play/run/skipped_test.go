package run

import (
	"strings"
	"testing"
)

func TestSkippedCountsAllThatAGroupPassesAfterItBegan(t *testing.T) {
	const (
		grown       = "topic orders partitions=2; producer p; send rice --partition 1; wait 1s; "
		backlog     = annHasTea + "leave ann; send rice; wait 1s; "
		deadLetters = annJoins + " --fail-on bad --on-error dead-letter"
	)
	for _, c := range []struct{ name, script, want string }{
		{"a partition is added", annHasTea + grown + "wait 5m", "rice"},
		{"it is added while the group is empty",
			annHasTea + "leave ann; " + grown + annJoins + "; wait 4s", "rice"},
		{"it is added for a consumer without a group",
			"consumer ann; wait 1s; " + grown + "wait 5m", "rice"},
		{"it is read from its start",
			annJoins + " auto.offset.reset=earliest; wait 4s; " + grown + "wait 5m", ""},
		{"it is added before the group begins", grown + annJoins + "; wait 4s", ""},
		{"a reset goes forwards", backlog + "reset cooks latest", "rice"},
		{"a second reset undoes that", backlog + "reset cooks latest; reset cooks 1", ""},
		{"a reset places a new group", grown + "reset cooks latest; " + annJoins + "; wait 4s", ""},
		{"a record is retried", annJoins + " --fail-on bad" + badMeal, ""},
		{"a record is given up", annJoins + " --fail-on bad --on-error skip" + badMeal, "bad"},
		{"a record is dead-lettered", "topic orders-dlt; " + deadLetters + badMeal, ""},
		{"its copy is refused after the commit", "topic orders-dlt max.message.bytes=1; " +
			deadLetters + " --commit before; wait 4s; send bad; wait 1s", "bad"},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, state := finalState(t, oneBroker+c.script+"; expect skipped="+c.want)
			got := number(state["totals"]["all"], "skipped")
			if got != int64(len(strings.Fields(c.want))) {
				t.Errorf("the story counts %d skipped records, want %q", got, c.want)
			}
		})
	}
}
