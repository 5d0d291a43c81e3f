package playground

import (
	"fmt"
	"maps"

	"kaenlog/engine/internal/play/incident"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
)

// replaySliceMs is how much of an incident one request plays. The page repeats its request until
// the replay is done, and shows the progress in between.
const replaySliceMs = 10_000

// incidents answers the requests that have the field "incident".
type incidents struct {
	// The replay in progress, or nil, and the request that has started it.
	replay  *incident.Replay
	script  string
	request map[string]string
}

func (is *incidents) answer(p *playground) ([]byte, *run.Session) {
	in := incident.Incident{
		Script:  p.script,
		Goal:    p.request["goal"],
		Alert:   p.request["alert"],
		Changes: changesOf(p.request),
	}
	choice := incident.Choice{Set: p.request["set"], Run: p.request["run"]}
	switch p.request["incident"] {
	case "check":
		return checkJSON(in), p.Session
	case "script":
		script, err := choice.Apply(in.Script)
		if err != nil {
			return refuse(err.Error()), p.Session
		}
		return jsonenc.Append(nil, jsonenc.Object{"script", script}), p.Session
	}
	if is.replay == nil || is.script != p.script || !maps.Equal(is.request, p.request) {
		replay, problem := in.NewReplay(choice, p.words)
		if problem != nil {
			return refuse(problem.Message), p.Session
		}
		*is = incidents{replay, p.script, maps.Clone(p.request)}
	}
	return is.advance(p)
}

func (is *incidents) advance(p *playground) ([]byte, *run.Session) {
	replay := is.replay
	problem := replay.Advance(replaySliceMs)
	if problem == nil && !replay.IsDone() {
		return jsonenc.Append(nil, jsonenc.Object{"progress", replay.Percent()}), p.Session
	}
	is.replay = nil
	if problem != nil {
		return refuse(problem.Message), p.Session
	}
	p.Session = replay.Session
	p.script = replay.Script
	p.lines = syntax.Lines(replay.Script)
	p.rules = run.NewRules(p.words, "", "")
	for _, c := range run.Commands(p.lines) {
		p.state.Read(c)
	}
	fields := append(p.sharedJSON(0), "newest", nil)
	return p.JSON(append(fields, replay.JSON()...)...), p.Session
}

// changesOf reads the fields set.I.J and run.I.J, which have choice J of change I.
func changesOf(request map[string]string) (changes [][]incident.Choice) {
	for {
		choices := choicesOf(request, len(changes))
		if choices == nil {
			return changes
		}
		changes = append(changes, choices)
	}
}

func choicesOf(request map[string]string, change int) (choices []incident.Choice) {
	for {
		suffix := fmt.Sprintf(".%d.%d", change, len(choices))
		set, ok := request["set"+suffix]
		if !ok {
			return choices
		}
		choices = append(choices, incident.Choice{Set: set, Run: request["run"+suffix]})
	}
}

func checkJSON(in incident.Incident) []byte {
	solutions, problems := in.Check()
	var solved, found jsonenc.List
	for _, s := range solutions {
		solved = append(solved, jsonenc.List{s.Change, s.Choice})
	}
	for _, p := range problems {
		found = append(found, jsonenc.Object{
			"part", p.Part,
			"line", p.Line,
			"change", p.Change,
			"choice", p.Choice,
			"message", p.Message,
		})
	}
	return jsonenc.Append(nil, jsonenc.Object{"problems", found, "solutions", solved})
}
