package run

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/scripts/check/testtier"
)

// statesOf yields the state after each step. It is the same one each time.
func statesOf(told storytest.Story) func(func(int, storytest.State) bool) {
	return func(yield func(int, storytest.State) bool) {
		state := storytest.State{}
		state.Apply(told.Setup)
		for step, events := range told.Steps {
			for _, e := range events {
				state.Apply(e.Changes)
			}
			if !yield(step, state) {
				return
			}
		}
	}
}

// expected returns what expect compares a name with, unless it has no answer.
func expected(s *Session, name string) (string, bool) {
	q := query{rules: kafkaExpectations,
		model: s.model, command: s.commands[0], at: s.model.Partitions[0].Leader, name: name,
		limit: 1 << 30}
	text, why, err := q.answer()
	return text, err == nil && why == unknown{}
}

func TestTotalsAndSamplesAgreeWithExpect(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const names = "acknowledged failed acknowledged-lost duplicated lag slowest-ack"
	seeds, harmed := uint64(150), map[string]bool{}
	if !testtier.Includes(testtier.Full) {
		seeds = 30
	}
	for seed := range seeds {
		lines := slices.Insert(anyKafkaLines(rand.New(rand.NewPCG(seed, 1))), 1,
			"producer p acks="+[]string{"1", "all", "0"}[seed%3], "load 3/s", "send tea --drop ack")
		s := New(Options{JSON: true, Story: true})
		var answers []map[string]string
		for _, line := range lines {
			_, _ = s.RunLine(line) // an impossible command is a step too
			now := map[string]string{}
			for name := range strings.FieldsSeq(names) {
				if len(answers) < 2 {
					break // the cluster starts after its config
				} else if text, ok := expected(s, name); ok {
					now[name] = text
				}
			}
			if len(s.commands) > len(answers) {
				answers = append(answers, now)
			}
		}
		for step, state := range statesOf(storyOf(t, s)) {
			err := cmp.Or(checkTotals(state, answers[step]), checkSamples(state, answers[step]),
				checkSenders(state))
			if err != nil {
				t.Fatalf("seed %d, step %d: %v\n%s", seed, step, err, strings.Join(lines, "\n"))
			}
			for name, text := range answers[step] {
				harmed[name] = harmed[name] || text != ""
			}
		}
	}
	if !harmed["acknowledged-lost"] || !harmed["duplicated"] || !harmed["failed"] {
		t.Errorf("the scripts are too harmless: %v", harmed)
	}
}

func checkTotals(state storytest.State, answers map[string]string) error {
	totals := state["totals"]["all"]
	for _, name := range []string{"acknowledged", "failed", "acknowledged-lost", "duplicated"} {
		text, ok := answers[name]
		field, values := strings.TrimPrefix(name, "acknowledged-"), items(text, len(text))
		if !ok {
			continue
		} else if number(totals, field) != int64(len(values)) {
			return fmt.Errorf("%s is %s, but the totals are %v", name, text, totals)
		} else if name == "acknowledged" || len(values) == 0 {
			continue
		}
		r := state["records"][totals.Text(field+"Record")]
		if r["journey"] == nil || r["value"] != nil && !slices.Contains(values, r.Text("value")) {
			return fmt.Errorf("%s is %s, but the example is %v", name, text, r)
		}
	}
	return nil
}

func checkSamples(state storytest.State, answers map[string]string) error {
	var acknowledged, slowestMs int64
	var last storytest.Row
	for _, sample := range state["samples"] {
		acknowledged += number(sample, "acknowledged")
		slowestMs = max(slowestMs, number(sample, "slowestAckMs"))
		if last == nil || number(sample, "second") > number(last, "second") {
			last = sample
		}
	}
	slowest, hasAck := answers["slowest-ack"]
	lag, hasLag := answers["lag"]
	if acknowledged != number(state["totals"]["all"], "acknowledged") ||
		hasAck && slowest != narration.Duration(slowestMs) ||
		hasLag && last != nil && lag != last.Text("lag") {
		return fmt.Errorf("the samples have %d acks within %d ms, and end in %v; expect has %v",
			acknowledged, slowestMs, last, answers)
	}
	return nil
}

// checkSenders checks that each waiting record is in exactly one place.
func checkSenders(state storytest.State) error {
	waiting := number(state["totals"]["all"], "waiting")
	for id, sender := range state["senders"] {
		in := map[any]int64{}
		for _, b := range state.Where("outgoing", "actor", id) {
			in[b["state"]] += number(b, "count")
			waiting -= number(b, "count")
		}
		waiting -= number(sender, "blocked")
		if number(sender, "buffered") != in["filling"]+in["waiting"] ||
			number(sender, "inFlight") != in["in-flight"] || number(sender, "retrying") != in["retrying"] ||
			(len(in) == 0) != (number(sender, "bufferBytes") == 0) {
			return fmt.Errorf("%v has the batches %v", sender, in)
		}
	}
	if waiting != 0 {
		return fmt.Errorf("%d waiting records are nowhere", waiting)
	}
	return nil
}

func checkRoles(state storytest.State) error {
	for id, r := range state["replicas"] {
		p := state["partitions"][r.Text("partition")]
		want := "behind"
		switch {
		case state["actors"][r.Text("actor")]["up"] == false:
			want = "offline"
		case state["controllers"] != nil && r["role"] != "leader" && r["role"] != "in-sync":
			continue // in Kafka mode, the controller's view does not settle the rest
		case p["leader"] == r["actor"]:
			want = "leader"
		case slices.Contains(p["isr"].([]any), r["actor"]):
			want = "in-sync"
		}
		if state["actors"]["broker:B"] != nil && r["role"] != want {
			return fmt.Errorf("%s is %v, want %s", id, r["role"], want)
		}
	}
	return nil
}

const threeBrokers = "config mode=kafka replicas=3 partitions=3 min.insync.replicas=2; "
