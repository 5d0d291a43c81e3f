package incident

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/narration"
)

func replayed(t *testing.T, in Incident, choice Choice) *Replay {
	t.Helper()
	r, problem := in.NewReplay(choice, narration.Language{})
	for problem == nil && !r.IsDone() {
		problem = r.Advance(3000)
	}
	if problem != nil {
		t.Fatal(problem.Message)
	}
	return r
}

func TestGoalsFollowTheRunAndOnlyItsEndDecides(t *testing.T) {
	r := replayed(t, slowCook(), Choice{})
	for second, want := range map[int64]string{
		0:  "met 0 s so far, open 0 so far, open 0 so far",
		5:  "missed 3 s so far, open 10 so far, open 4 so far",
		10: "missed 5.5 s, met 20, missed 9",
	} {
		shown := make([]string, len(r.goals))
		for i, g := range r.goals {
			for _, p := range g.points {
				if p.timeMs <= sim.StartMs+1000*second {
					shown[i] = p.state + " " + p.text
				}
			}
		}
		if got := strings.Join(shown, ", "); got != want {
			t.Errorf("at %d s: got %q, want %q", second, got, want)
		}
	}
}

func TestAReplayInPiecesHasTheTranscriptOfItsScript(t *testing.T) {
	r := replayed(t, slowCook(), Choice{Run: `@alert wait 700ms
		@alert kill A
		@alert wait 900ms
		@alert wait 0s
		@alert restart A
		@alert wait 1000ms
		@alert wait 1m`})
	want := run.Play([]byte(r.Script), run.Options{}).Text()
	if got := r.Session.Text(); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}

func TestTheOperatorsStoryNamesNoHiddenFault(t *testing.T) {
	in := slowCook()
	in.Script = `config mode=kafka replicas=3
		producer till acks=1
		consumer cook --group cooks
		load 1/s
		wait 5s
		slow C 2s
		isolate A --controller
		kill cook
		wait 15s`
	var answer struct{ Story json.RawMessage }
	if err := json.Unmarshal(replayed(t, in, Choice{}).Session.JSON(), &answer); err != nil {
		t.Fatal(err)
	}
	hidden := regexp.MustCompile(`zombie|kill|slowMs|cutOff|"isolated":true|headlines|"marks"`)
	if found := hidden.Find(answer.Story); found != nil {
		t.Errorf("the story has %s", found)
	}
	for _, visible := range []string{`"fenced":true`, `"leader":"broker:B"`, "logLines", "metrics"} {
		if !strings.Contains(string(answer.Story), visible) {
			t.Errorf("the story lacks %s", visible)
		}
	}
}
