package guide

import (
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/site/content/preset"
	"kaenlog/scripts/site/content/source"
)

const retry = `# A retry.
send egg
send tea --drop ack
show log
# Again.
resend
expect log-end=3
`

// The steps of the scenario retry after its first command.
const (
	drop   = `{"run": ["send tea --drop ack"]}`
	resend = `{"run": ["resend"]}`
)

// load reads a file with one guide, whose fields start on line 1.
func load(fields string) (*Guide, error) {
	repo := fstest.MapFS{Dir + "/a.json": {Data: []byte(`{"g": {` + fields + `}}`)}}
	presets := map[string]preset.Preset{"exercise": {Goal: "expect log-end=1\n"},
		"free": {Controls: "send idempotent undo", Views: "picture bytes"}}
	errs := &source.Errors{}
	g := Load(repo, presets, map[string]string{"retry": retry}, errs)["g"]
	if g != nil {
		g.CheckSlider(errs)
	}
	return g, errs.Err()
}

func ofRetry(steps ...string) string {
	return `"scenario": "retry", "steps": [` + strings.Join(steps, ",\n") + `]`
}

func TestStepsBecomeRangesOfScripts(t *testing.T) {
	type track struct {
		script string
		first  int
		bounds []int
	}
	const switched = "producer app --idempotent\nsend egg\nsend tea --drop ack\nshow log\n"
	for _, c := range []struct {
		name, fields string
		steps        []Step
		tracks       []track
	}{
		{"a scenario stays whole, and its passive lines join the step before", ofRetry(drop, resend),
			[]Step{{}, {}}, []track{{retry, 0, []int{1, 3, 5}}}},
		{"a step may list a show line", ofRetry(drop, `{"run": ["show log", "resend"]}`),
			[]Step{{}, {}}, []track{{retry, 0, []int{1, 2, 5}}}},
		{"steps past the end leave the golden script alone",
			ofRetry(drop, `{"run": ["resend", "crash"]}`),
			[]Step{{}, {Track: 1}},
			[]track{{retry, 0, []int{1, 3}}, {retry + "crash\n", 0, []int{1, 3, 6}}}},
		{"a switch drops the scenario's expectations",
			ofRetry(drop, `{"switch": "idempotent"}`, `{"run": ["resend"], "expect": ["expect log-end=2"]}`),
			[]Step{{}, {Track: 1, Switch: "idempotent"}, {Track: 1}},
			[]track{{retry, 0, []int{1, 3}}, {switched + "resend\n", 0, []int{2, 4, 4, 5}}}},
		{"a switch may remove a line, and a what-if starts again",
			`"script": ["config fsync=off"], "steps": [{"run": ["send tea"]}, {"switch": "fsync-setting"},
			{"script": ["send egg"], "run": ["crash"]}, {"run": ["restart"]}]`,
			[]Step{{}, {Track: 1, Switch: "fsync-setting"}, {Track: 2}, {Track: 2}},
			[]track{{"config fsync=off\nsend tea\n", 0, []int{1, 2}}, {"send tea\n", 0, []int{0, 1, 1}},
				{"send egg\ncrash\nrestart\n", 2, []int{1, 2, 3}}}},
		{"a switch that is on goes off",
			`"script": ["producer till --idempotent"], "steps": [` + drop + `, {"switch": "idempotent"}]`,
			[]Step{{}, {Track: 1, Switch: "idempotent", WasOn: true}},
			[]track{{"producer till --idempotent\nsend tea --drop ack\n", 0, []int{1, 2}},
				{"producer till\nsend tea --drop ack\n", 0, []int{1, 2, 2}}}},
	} {
		g, err := load(c.fields)
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
			continue
		}
		var tracks []track
		for _, each := range g.Tracks {
			tracks = append(tracks, track{each.Script, each.First, each.Bounds})
		}
		if !reflect.DeepEqual(g.Steps, c.steps) || !reflect.DeepEqual(tracks, c.tracks) {
			t.Errorf("%s:\n got %v %#v\nwant %v %#v", c.name, g.Steps, tracks, c.steps, c.tracks)
		}
	}
}

func TestAGuideTakesOverItsPresetsControls(t *testing.T) {
	g, err := load(`"preset": "free", ` + ofRetry(drop, resend, `{"switch": "idempotent"}`))
	if err != nil || g.Controls != "send undo play" || g.Views != "picture bytes expected" {
		t.Errorf("controls %q, views %q, error %v", g.Controls, g.Views, err)
	}
}

// guessing returns the step resend, with a guess.
func guessing(fields string) string {
	return `{"run": ["resend"], "guess": {"id": "teas", ` + fields + `}}`
}

const choices = `"choices": ["", "expect log-end=2", "fetch 1\nexpect values=tea,tea"]`

func TestTheRightChoiceIsTheOneThatHolds(t *testing.T) {
	g, err := load(ofRetry(drop, guessing(choices+`, "on": ["", "A", "orders-0"]`)))
	if err != nil || g.Steps[1].Guess.Right != 2 {
		t.Errorf("steps %+v, error %v", g.Steps, err)
	}
}

func TestAStepRestsOnTheEnginesKeyEventOrItsOwn(t *testing.T) {
	g, err := load(`"script": [], "steps": [{"run": ["send tea --drop ack"], "key": "produce 1"},
		{"run": ["resend", "wait 1s"]}, {"switch": "idempotent"}]`)
	if err != nil {
		t.Fatal(err)
	}
	for step, want := range []string{"produce", "append", "duplicate"} {
		if events, key := g.Events(step, false); events[key].Kind != want || step == 0 && key != 1 {
			t.Errorf("step %d rests on %+v, want %s", step+1, events[key], want)
		}
	}
}

func TestAStepDoesNotRestOnAnEventThatLeavesNoTrace(t *testing.T) {
	for commands, want := range map[string]string{
		`"send tea", "crash"`:                                "crash",
		`"send tea", "crash", "restart"`:                     "start",
		`"config fsync=off", "send tea", "crash", "restart"`: "crash", // tea is lost
	} {
		g, err := load(`"script": [], "steps": [{"run": [` + commands + `]}]`)
		if err != nil {
			t.Fatal(err)
		}
		if events, key := g.Events(0, false); events[key].Kind != want {
			t.Errorf("%s rests on %+v, want %s", commands, events[key], want)
		}
	}
}

func TestAStepMayOpenAPartitionAndRestOnTheHeadline(t *testing.T) {
	g, err := load(`"script": ["config mode=kafka replicas=3", "load 1/s"],
		"steps": [{"run": ["kill A", "wait 12s"], "key": "headline", "open": "orders-0"}]`)
	if err != nil {
		t.Fatal(err)
	}
	events, key := g.Events(0, false)
	if g.Steps[0].Open != "orders-0" || !strings.Contains(events[key].Text, "A was killed; the") {
		t.Errorf("step %+v rests on %+v", g.Steps[0], events[key])
	}
}

func TestMistakesAreReportedWithTheirLine(t *testing.T) {
	const flip = `{"switch": "idempotent"}`
	for _, c := range []struct{ fields, want string }{
		{`"scenario": "retry"`, `:1: a guide needs "steps"`},
		{`"steps": [` + drop + `]`, `:1: a guide needs either "scenario" or "script"`},
		{`"scenario": "none", "steps": [` + drop + `]`, `:1: unknown scenario "none"`},
		{`"preset": "none", ` + ofRetry(drop, resend), `:1: unknown preset "none"`},
		{`"preset": "exercise", ` + ofRetry(drop, resend), `:1: preset "exercise" is an exercise`},
		{ofRetry(drop, `"resend"`), `:2: want a JSON object`},
		{ofRetry(drop, `{"runs": ["resend"]}`), `:2: unknown field "runs"`},
		{ofRetry(drop, `{"run": ["resend"], "switch": "epochs"}`), `:2: a step needs either`},
		{ofRetry(drop, `{"script": [], "switch": "epochs"}`), `:2: a switch replays the steps before`},
		{ofRetry(flip, drop), `:1: the first step cannot have "switch"`},
		{ofRetry(`{"run": ["crash"]}`), `:1: the scenario has no line "crash"`},
		{ofRetry(`{"run": ["resend", "crash"]}`), `:1: the first step runs past the scenario's end`},
		{ofRetry(drop, `{"run": ["crash"]}`), `:2: found "crash", but the scenario continues with ` +
			`"resend" at site/content/scenarios/retry.klog:6`},
		{ofRetry(drop, `{"run": ["resend"], "key": "append 2"}`), `:2: step 2 has no event "append 2"`},
		{ofRetry(drop, `{"run": ["resend"], "key": "headline"}`), `:2: step 2 has no event "headline"`},
		{ofRetry(drop, `{"run": ["resend"], "open": "orders-1"}`), `:2: step 2 cannot open "orders-1"`},
		{ofRetry(drop, guessing(`"choices": [""]`)), `:2: a guess needs "choices"`},
		{ofRetry(drop, guessing(`"choices": ["", "crash"]`)), `:2: want an expect command`},
		{ofRetry(drop, guessing(`"choices": ["", "expect log-end=2"]`)), `:2: 0 choices of the guess`},
		{ofRetry(drop, guessing(`"choices": ["expect log-end=3", "expect error=0"]`)), `:2: 2 choices`},
		{ofRetry(drop, guessing(`"choices": ["expect log-end=3", "expect x=1"]`)), `:2: choice 2 cannot`},
		{ofRetry(drop, guessing(choices+`, "on": ["A"]`)), `:2: "on" must be a list`},
		{ofRetry(drop, guessing(choices+`, "on": ["", "A", "B"]`)), `:2: the stage has no partition or`},
		{ofRetry(drop, guessing(choices), guessing(choices)), `:3: guess "teas" is already defined`},
		{ofRetry(drop), `:1: the steps stop before "resend"`},
		{ofRetry(drop, `{"run": ["resend"], "expect": ["crash"]}`), `:2: want an expect command`},
		{ofRetry(drop, `{"run": ["resend"],`+"\n"+`"expect": ["expect log-end=2"]}`), `:3: step 2 fails`},
		{ofRetry(drop, resend, `{"switch": "idempotent", "expect": ["expect log-end=3"]}`),
			`:3: step 3 fails`},
		{ofRetry(drop, resend, `{"script": [], "run": ["sned tea"]}`), `:3: step 3 fails`},
		{ofRetry(drop, resend, `{"run": ["show files"]}`), `:3: nothing happens on the stage in step 3`},
		{ofRetry(drop, resend, `{"switch": "none"}`), `:3: unknown switch "none"`},
		{ofRetry(drop, resend, flip, flip), `:4: an earlier step of this story has the switch`},
		{`"script": ["config replicas=3"], "steps": [{"run": ["send tea", "crash B"]},` + "\n" +
			`{"switch": "replicas"}]`, `:2: step 2 fails`}, // an earlier step fails once it is switched
	} {
		if _, err := load(c.fields); err == nil || !strings.Contains(err.Error(), Dir+"/a.json"+c.want) {
			t.Errorf("%s\n got %v\nwant %s", c.fields, err, c.want)
		}
	}
}
