package audit

import (
	"encoding/json"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

type answer struct {
	Invalid, Error, Advice, Headline, Bounds, Round, Result string

	Link, Tasks  []string
	Progress     *struct{ Faults, Done int }
	Fix, Careful []struct {
		ID      string
		Finding struct{ Script, KeyEvent string }
	}
	AsWritten *struct{ Advice, Problems []string }
	Remedy    *change
	Questions []struct{ Answers []change }
}

type change struct{ Request map[string]string }

// finish repeats a call until the audit has ended.
func finish(ask func(string, ...string) answer, text string, pairs ...string) answer {
	for {
		if a := ask(text, pairs...); a.Progress == nil {
			return a
		}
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

func TestWorkersGiveThePageTheCommandsFindings(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pairs := []string{"replication.factor=2", "min.insync.replicas=1", "retries=1",
		"consumer.commits=before-work"}
	var command struct {
		Problems map[string]struct{ Script string }
	}
	out := audit("app.properties --faults 2 --format json --set " +
		strings.Join(pairs, " --set ")).Stdout
	if err := json.Unmarshal(out, &command); err != nil {
		t.Fatal(err)
	}
	ask, worker, text := openPage(t), openPage(t), string(files["app.properties"].Data)
	a := ask(text, append(pairs, "workers=3")...)
	for a.Progress != nil {
		var results []string
		for _, task := range a.Tasks {
			results = append(results, worker("", "play="+task).Result)
		}
		a = ask(text, append(pairs, "round="+a.Round, "results="+strings.Join(results, "\n"))...)
	}
	found := slices.Concat(a.Fix, a.Careful)
	if len(found) != len(command.Problems) || a.Remedy == nil {
		t.Fatalf("got %+v", a)
	}
	for _, p := range found {
		if want := command.Problems[p.ID].Script; p.Finding.Script != want {
			t.Errorf("got %+v, want %s", p, want)
		}
		story := scenario.Play([]byte(p.Finding.Script), scenario.Options{JSON: true, Story: true}).JSON()
		if !strings.Contains(string(story), `"kind":"`+p.Finding.KeyEvent+`"`) {
			t.Errorf("%s: its story has no %s", p.ID, p.Finding.KeyEvent)
		}
	}
}

func TestAnAnswerAndThenTheRemedyLeaveNothingToFix(t *testing.T) {
	testtier.Require(t, testtier.CI)
	ask, text := openPage(t), "acks=${SECRET}\nreplication.factor=3\nmin.insync.replicas=2"
	a := finish(ask, text)
	if len(a.Fix) != 0 || len(a.Questions) != 1 || !strings.Contains(a.Headline, "cannot tell") {
		t.Fatalf("got %+v", a)
	}
	pairs := asPairs(a.Questions[0].Answers[1].Request)
	a = finish(ask, text, pairs...)
	if len(a.Questions) != 0 || a.Remedy == nil {
		t.Fatalf("after %s: %+v", pairs, a)
	}
	a = ask(text, slices.Concat(pairs, asPairs(a.Remedy.Request))...)
	if a.Headline != "We found no way to lose a record." || a.Progress != nil {
		t.Errorf("the remedy, which has been searched, gives %+v", a)
	}
}

func TestSourceCodeIsOnlySafeAsWrittenAlsoInALinkAndAfterARemedy(t *testing.T) {
	testtier.Require(t, testtier.CI)
	ask := openPage(t)
	safe := finish(ask, `p.put("acks", "all"); p.putAll(x);`+"\n"+describedTopic)
	linked := finish(ask, strings.Join(safe.Link, "\n"), "client=java")
	risky := `p.put("acks", "1");` + "\n" + describedTopic
	found := finish(ask, risky)
	if found.AsWritten != nil {
		t.Errorf("a loss is called safe in %+v", found)
	}
	for _, a := range []answer{safe, linked, finish(ask, risky, asPairs(found.Remedy.Request)...)} {
		if !strings.HasPrefix(a.Headline, "Safe as written") || a.AsWritten == nil ||
			len(a.Questions) > 0 {
			t.Errorf("got %+v", a)
		}
	}
}

func TestARemedyForAConsumerAnswersWhenItCommits(t *testing.T) {
	testtier.Require(t, testtier.CI)
	ask := openPage(t)
	for _, consumer := range []string{"enable.auto.commit=false",
		"enable.auto.offset.store=true\nauto.offset.reset=earliest", "AIOKafkaConsumer('t')"} {
		text := consumer + "\n" + describedTopic
		remedy := finish(ask, text).Remedy
		a := finish(ask, text, asPairs(remedy.Request)...)
		if len(a.Fix)+len(a.Questions) > 0 {
			t.Errorf("%q: %v leaves %+v", consumer, remedy, a)
		}
	}
}

func TestOnlyAChangedValueRestartsTheSearch(t *testing.T) {
	const text = "replication.factor=3\nmin.insync.replicas=2\n"
	ask := openPage(t)
	a := ask(text)
	for a.Progress.Faults < 2 {
		a = ask(text)
	}
	if a.Headline != "" || !strings.Contains(a.Bounds, "up to 1 fault") {
		t.Errorf("an unfinished search says %+v", a)
	}
	if got := ask(text, "round=0", "results=late"); got.Round != a.Round {
		t.Errorf("stale results give %+v", got)
	}
	if got := ask(text, "retries=SECRET"); !strings.Contains(got.Invalid, "retries takes") {
		t.Errorf("an invalid change gives %+v", got)
	}
	if got := ask("# SECRET\n" + text); *got.Progress != *a.Progress {
		t.Errorf("a comment moves the search from %v to %v", a.Progress, got.Progress)
	}
	if got := ask(text, "acks=1"); got.Progress.Faults != 0 || got.Bounds != "" {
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
	for text, want := range map[string]string{"SECRET": "Config values", "acks=SECRET": "acks",
		strings.Repeat("\n", 1<<20+1): "1 MiB"} {
		for range 2 {
			a := ask(text)
			if a.Progress != nil || a.Bounds != "" || len(a.Link) > 0 ||
				!strings.Contains(a.Error+a.Advice, want) {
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
