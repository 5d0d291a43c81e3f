package playground

import (
	"fmt"
	"maps"

	"kaenlog/engine/internal/play/incident"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/syntax"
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

		IsOneChangeOnly: p.request["maxChanges"] == "1",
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
		replay, problem := p.newReplay(in, choice)
		if problem != nil {
			return refuse(problem.Message), p.Session
		}
		*is = incidents{replay, p.script, maps.Clone(p.request)}
	}
	return is.advance(p)
}

// wantsOnlyVerdict reports whether the request asks if the goal is met, and for no story.
func (p *playground) wantsOnlyVerdict() bool { return p.request["incident"] == "verdict" }

func (p *playground) newReplay(
	in incident.Incident, choice incident.Choice,
) (*incident.Replay, *incident.Problem) {
	if p.wantsOnlyVerdict() {
		return in.NewUnwatchedReplay(choice)
	}
	return in.NewReplay(choice, p.words)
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
	if p.wantsOnlyVerdict() {
		goal := jsonenc.Object{"holds", replay.IsSolved()}
		return jsonenc.Append(nil, jsonenc.Object{"goal", goal}), p.Session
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
	found := in.Check()
	var singles, pairs jsonenc.List
	for _, places := range found.Solutions {
		if len(places) == 1 {
			singles = append(singles, placeJSON(&places[0]))
		} else {
			pairs = append(pairs, jsonenc.List{placeJSON(&places[0]), placeJSON(&places[1])})
		}
	}
	return jsonenc.Append(nil, jsonenc.Object{
		"problems", problemsJSON(found.Problems),
		"solutions", singles,
		"solvingPairs", pairs,
		"warnings", problemsJSON(found.Warnings),
	})
}

func placeJSON(p *incident.Place) any {
	if p == nil {
		return nil
	}
	return jsonenc.List{p.Change, p.Choice}
}

func problemsJSON(problems []*incident.Problem) (list jsonenc.List) {
	for _, p := range problems {
		list = append(list, jsonenc.Object{
			"part", p.Part,
			"line", p.Line,
			"change", p.Change,
			"choice", p.Choice,
			"with", placeJSON(p.With),
			"message", p.Message,
		})
	}
	return list
}
