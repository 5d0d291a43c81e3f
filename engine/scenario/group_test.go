package scenario_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

// In these scripts, a owns partition 0 of g, and b, the current consumer, partition 1.
const (
	pair        = "consumer a --group g; consumer b --group g; rebalance; "
	eager       = "config partitions=2; "
	cooperative = "config partitions=2 partition.assignment.strategy=cooperative-sticky; "
	staticPair  = eager + "consumer a --group g --instance 1; consumer b --group g --instance 2; " +
		"rebalance; "
	zombie = eager + pair + "send x y --partition 1; poll; freeze b; wait 45s; rebalance; "
)

func TestTheTranscriptTellsARebalance(t *testing.T) {
	for script, want := range map[string]string{
		cooperative + "consumer a --group g; rebalance; consumer b --group g; rebalance": `
  group     b joins g; a rebalance begins
  group     g starts generation 2 with a, b; group leader a assigns by cooperative-sticky
  consumer  a gives up only orders-1
  group     a joins g again, to hand on what it gave up; a rebalance begins
  group     g starts generation 3 with a, b; group leader a assigns by cooperative-sticky
  consumer  a keeps orders-0
  consumer  b takes orders-1 from offset 0
`,
		zombie + "thaw b; commit; show groups": `
  consumer  b commits offset 2 in orders-1 (generation 1)
  group     g refuses the commit with UNKNOWN_MEMBER_ID: b is not a member any more
  consumer  b learns from UNKNOWN_MEMBER_ID that it has lost its place in g

> show groups
  group     g is Stable in generation 2
    member  state    partition  position  committed  HW  lag
    a       stable   orders-0          0          -   0    0
    a       stable   orders-1          0          -   2    2
    b       outside  orders-1          2          -   2    2
`,
		eager + pair + "commit; show offsets": `
         1  g           generation 1 a=orders-0 b=orders-1
         2  g orders 1  0
`,
		cooperative + "consumer a --group g; poll; consumer b --group g; poll; poll --from a": "" +
			"b gets no partition yet",
		eager + pair + "consumer b --group g; rebalance": "g waits for b (crashed) to join again",
		eager + pair + "rebalance":                       "g is Stable in generation 1",
		eager + pair + "poll --partition 0":              "b does not own orders-0",
		eager + pair + "wait 5m":                         "a has not polled for 5m (max.poll",
		staticPair + "consumer a --group g --instance 1; poll": "" +
			"in place of a (crashed), without a rebalance",
	} {
		if got := passes(t, script); !strings.Contains(got, want) {
			t.Errorf("missing %q in\n%s", want, got)
		}
	}
}

func TestAStepDescribesTheGroupsThatItConcerns(t *testing.T) {
	var result struct {
		Steps []struct {
			Groups json.RawMessage
			Events []struct{ Type string }
		}
	}
	s := play("consumer a --group g; send x; rebalance; show groups", scenario.Options{JSON: true})
	if err := json.Unmarshal(s.JSON(), &result); err != nil {
		t.Fatal(err)
	}
	const groups = `[{"name":"g","state":"Stable","generation":1,"leader":"a","members":[` +
		`{"name":"a","state":"stable","frozen":false,"generation":1,"assigned":["orders-0"]}]`
	const shown = groups + `,"partitions":[{"topic":"orders","partition":0,"committed":-1,"lag":1}]}]`
	const events = "[{member-joining} {member-added} {rebalance-started} {generation-started} " +
		"{planned} {group-stable} {partitions-assigned} {positioned}]"
	if last := result.Steps[2]; result.Steps[1].Groups != nil || string(last.Groups) != groups+"}]" ||
		fmt.Sprint(last.Events) != events || string(result.Steps[3].Groups) != shown {
		t.Errorf("got %s", s.JSON())
	}
}

func TestLimitsApplyOnlyToGroups(t *testing.T) {
	lines := func(n int, format string) (script string) {
		for i := range n {
			script += strings.ReplaceAll(format, "#", fmt.Sprint(i)) + "; "
		}
		return script
	}
	for script, want := range map[string]string{
		lines(5, "consumer c# --group g#"):      "5:1: the groups exceed the limit of 4",
		lines(13, "consumer c# --group g"):      "13:1: the members exceed the limit of 12",
		lines(37, "consumer a --group g; poll"): "73:1: the running and crashed members exceed",
	} {
		if errs := play(script, scenario.Options{}).Errors(); len(errs) != 1 ||
			!strings.HasPrefix(errs[0].Error(), want) {
			t.Errorf("got %v, want %s", errs, want)
		}
	}
	passes(t, lines(12, "consumer c# --group g")+"consumer c0 --group g; leave c1; "+
		"consumer d --group g; "+lines(20, "consumer plain#; commit")+"wait 1d; commit")
}
