package playground

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"testing"
)

func fieldsOf(t *testing.T, step json.RawMessage) (fields map[string]any) {
	t.Helper()
	if err := json.Unmarshal(step, &fields); err != nil {
		t.Fatal(err)
	}
	return fields
}

func TestStepsAreBriefUnlessTheRequestAsksForWholeOnes(t *testing.T) {
	briefFields := []string{"line", "command", "ok", "text", "nowMs", "kafkaNotes"}
	seen := map[string]bool{}
	for script, presses := range map[string]string{
		"producer p --idempotent\nsend a --drop ack\nresend\npoll\nshow log\n": "send;crash",
		"config replicas=3\nsend a\ncrash A\nwait 1m\nexpect log-end=9\n":      "restart broker=A",

		shop: "run;run;kill broker=B;run;load rate=1;load rate=3",
	} {
		brief, whole := open(t, script, request{"wholeSteps": "false"}), open(t, script, nil)
		brief.do(presses)
		whole.do(presses)
		if brief.Script == script || brief.text != whole.text || len(brief.Steps) != len(whole.Steps) ||
			!reflect.DeepEqual(brief.Story, whole.Story) {
			t.Fatalf("got\n%s\nwant the run of\n%s", brief.text, whole.text)
		}
		for i, step := range whole.Steps {
			want := fieldsOf(t, step)
			maps.DeleteFunc(want, func(name string, _ any) bool {
				seen[name] = true
				return !slices.Contains(briefFields, name)
			})
			if got := fieldsOf(t, brief.Steps[i]); !reflect.DeepEqual(got, want) {
				t.Errorf("got %v, want %v", got, want)
			}
		}
	}
	for _, name := range append(briefFields, "events", "brokers", "request", "news") {
		if !seen[name] {
			t.Errorf("no whole step has %s", name)
		}
	}
}
