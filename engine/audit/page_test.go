package audit

import (
	"encoding/json"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

type answer struct {
	Invalid, Error, Refused, Headline string

	Link     []string
	Progress *struct{ Faults, Done int }
	Rows     []struct {
		ID, Verdict, Interim string

		Finding *struct{ Script, KeyEvent string }
		Remedy  *struct{ Set []string }
	}
}

// openPage returns a function that makes one call, with a request of NAME=VALUE pairs.
func openPage(t *testing.T) func(text string, pairs ...string) answer {
	call := Page()
	return func(text string, pairs ...string) (a answer) {
		t.Helper()
		request := map[string]string{}
		for _, pair := range pairs {
			name, value, _ := strings.Cut(pair, "=")
			request[name] = value
		}
		out := call([]byte(text), request)
		if err := json.Unmarshal(out, &a); err != nil || strings.Contains(string(out), "SECRET") {
			t.Fatalf("%v in %s", err, out)
		}
		return a
	}
}

func TestThePageGivesTheCommandsVerdicts(t *testing.T) {
	ask := openPage(t)
	a := ask("")
	for more := true; more; more = a.Progress != nil {
		a = ask(string(files["app.properties"].Data), "replication.factor=2",
			"consumer.commits=before-work", "remedies=lost")
	}
	var command struct {
		Problems map[string]struct{ Verdict, Script string }
	}
	out := audit("app.properties --faults 2 --format json --set replication.factor=2 " +
		"--set consumer.commits=before-work").Stdout
	if err := json.Unmarshal(out, &command); err != nil {
		t.Fatal(err)
	}
	if a.Headline != "Yes. We found 6 of these 6 problems." {
		t.Fatal(a.Headline)
	}
	for _, row := range a.Rows {
		want := command.Problems[row.ID]
		if row.Verdict != capitalised(want.Verdict) || row.Finding.Script != want.Script ||
			(row.Remedy != nil) != (row.ID == "lost") {
			t.Errorf("got %+v, want %+v", row, want)
		}
		story := scenario.Play([]byte(want.Script), scenario.Options{JSON: true, Story: true}).JSON()
		if !strings.Contains(string(story), `"kind":"`+row.Finding.KeyEvent+`"`) {
			t.Errorf("%s: its story has no %s", row.ID, row.Finding.KeyEvent)
		}
	}
}

func TestOnlyAChangedValueRestartsTheSearch(t *testing.T) {
	const text = "auto.offset.reset=earliest\n"
	ask := openPage(t)
	a := ask(text)
	for a.Progress.Faults < 2 {
		a = ask(text)
	}
	if lost := a.Rows[0]; a.Headline != "" || lost.Verdict != "" ||
		!strings.HasSuffix(lost.Interim, "up to 1 fault") {
		t.Errorf("an unfinished search says %q and %+v", a.Headline, lost)
	}
	if got := ask(text, "retries=SECRET"); !strings.Contains(got.Invalid, "retries takes") {
		t.Errorf("an invalid change gives %+v", got)
	}
	if got := ask("# SECRET\n" + text); *got.Progress != *a.Progress {
		t.Errorf("a comment moves the search from %v to %v", a.Progress, got.Progress)
	}
	if got := ask(text, "acks=1"); got.Progress.Faults != 0 || got.Rows[0].Interim != "" {
		t.Errorf("another value keeps %+v", got)
	}
}

func TestAnAbandonedSearchEnds(t *testing.T) {
	ask, before := openPage(t), runtime.NumGoroutine()
	for i := range 12 {
		ask("linger.ms=" + strconv.Itoa(i/2))
	}
	if ask(""); runtime.NumGoroutine() > before {
		t.Errorf("%d goroutines, from %d", runtime.NumGoroutine(), before)
	}
}

func TestThePageSearchesNothingThatItCannotRead(t *testing.T) {
	ask := openPage(t)
	for text, want := range map[string]string{"SECRET": "", "acks=SECRET": "acks",
		strings.Repeat("\n", 1<<20+1): "1 MiB"} {
		for range 2 {
			a := ask(text, "remedies=lost")
			if a.Progress != nil || a.Headline != "" || len(a.Link) > 0 ||
				!strings.Contains(a.Error+a.Refused, want) {
				t.Errorf("%.20q gives %+v", text, a)
			}
		}
	}
}

func TestAChoiceMayOutliveItsText(t *testing.T) {
	a := openPage(t)("acks=1", "topic=gone", "profile=gone")
	if !slices.Equal(a.Link, []string{"acks=1"}) {
		t.Errorf("got %+v", a)
	}
}
