package incident

import (
	"encoding/json"
	"errors"
	"fmt"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/source"
)

// answer has the fields of the engine's answers that this package reads.
type answer struct {
	Refusal   string
	Progress  *int
	Script    string
	Solutions [][2]int

	SolvingPairs       [][2][2]int
	Problems, Warnings []problem
}

type problem struct {
	Part                 string
	Line, Change, Choice int
	With                 *[2]int // the second choice of a pair
	Message              string
}

// request returns what the element would ask the engine, after the reader has taken some choices.
func (in *Incident) request(kind, lang string, choices ...Choice) map[string]string {
	request := map[string]string{
		"incident": kind,
		"lang":     lang,
		"goal":     in.GoalText(lang),
		"alert":    in.Alert,
	}
	for _, c := range choices {
		request["set"] += c.Set.String() + "\n"
		request["run"] += c.Run.String() + "\n"
	}
	return request
}

// ask repeats a request until the engine has finished with it.
func (in *Incident) ask(request map[string]string) (a answer, data []byte, err error) {
	engine := scenario.Playground()
	for {
		a = answer{}
		data, _ = engine([]byte(in.Script), request)
		if err := json.Unmarshal(data, &a); err != nil {
			return a, nil, err
		}
		if a.Refusal != "" {
			return a, nil, errors.New(a.Refusal)
		}
		if a.Progress == nil {
			return a, data, nil
		}
	}
}

// Replay returns the engine's answer, as JSON, for a replay with some choices.
func (in *Incident) Replay(lang string, choices ...Choice) ([]byte, error) {
	_, data, err := in.ask(in.request("replay", lang, choices...))
	return data, err
}

// Check reports the engine's problems and warnings as errors. It returns the choices that solve the
// incident alone, each as CHANGE=CHOICE. If none does, it returns the pairs that do, joined by "+".
//
// Concurrency: calls may run in parallel, each with its own errs.
func (in *Incident) Check(errs *source.Errors) (solutions []string) {
	request := in.request("check", "en")
	request["maxChanges"] = fmt.Sprint(MaxChanges)
	for i, change := range in.Changes {
		for j, c := range change.Choices {
			request[fmt.Sprintf("set.%d.%d", i, j)] = c.Set.String()
			request[fmt.Sprintf("run.%d.%d", i, j)] = c.Run.String()
		}
	}
	pos := source.Start(in.file(".json"))
	a, _, err := in.ask(request)
	if err != nil {
		errs.Add(pos, "%v", err)
	}
	for _, p := range append(a.Problems, a.Warnings...) {
		switch {
		case p.Part == "script":
			errs.Add(source.Pos{File: in.file(".klog"), Line: p.Line}, "%s", p.Message)
		case p.With != nil:
			errs.Add(pos, "%s: %s", in.pairName([2]int{p.Change, p.Choice}, *p.With), p.Message)
		case p.Choice >= 0:
			errs.Add(pos, "%s: %s", in.choiceName(p.Change, p.Choice), p.Message)
		default:
			errs.Add(pos, "%s: %s", p.Part, p.Message)
		}
	}
	for _, s := range a.Solutions {
		solutions = append(solutions, in.choiceName(s[0], s[1]))
	}
	for _, pair := range a.SolvingPairs {
		solutions = append(solutions, in.pairName(pair[0], pair[1]))
	}
	return solutions
}

func (in *Incident) pairName(a, b [2]int) string {
	return in.choiceName(a[0], a[1]) + "+" + in.choiceName(b[0], b[1])
}

func (in *Incident) choiceName(change, choice int) string {
	return in.Changes[change].Name + "=" + in.Changes[change].Choices[choice].Name
}

// scriptWith returns the script after some choices.
func (in *Incident) scriptWith(choices ...Choice) (string, error) {
	a, _, err := in.ask(in.request("script", "en", choices...))
	return a.Script, err
}
