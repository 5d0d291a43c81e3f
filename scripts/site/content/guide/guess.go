package guide

import (
	"maps"
	"slices"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/source"
)

// Guess is a question that the reader answers before a step plays. Its words are in the pages.
type Guess struct {
	source.Pos `json:"-"`
	ID         string   `json:"id"`           // under which the reader's choice is remembered
	Right      int      `json:"right"`        // the choice whose expectation holds
	Expect     string   `json:"expect"`       // that expectation, for "Embed this"
	On         []string `json:"on,omitempty"` // for each choice, a partition or an actor, or ""

	choices script // an expect line for each, or "" for a wrong one that has none
}

// ChoiceCount returns how many choices the pages must list.
func (g *Guess) ChoiceCount() int { return len(g.choices) }

// readGuess returns nil for a step without a guess.
func readGuess(n *source.Node, errs *source.Errors) *Guess {
	if n == nil {
		return nil
	}
	without(n, "choices", "on").CheckFields([]string{"id"}, nil, nil, errs)
	g := &Guess{Pos: n.Pos, ID: n.Get("id"), choices: jsonLines(n, "choices")}
	source.CheckID(n.Pos, g.ID, errs)
	g.choices.without("").checkExpects(errs)
	for _, l := range jsonLines(n, "on") {
		g.On = append(g.On, l.text)
	}
	if len(g.choices) < 2 {
		errs.Add(n.Pos, `a guess needs "choices": a list of two or more expect commands`)
	} else if n.Fields["on"] != nil && len(g.On) != len(g.choices) {
		errs.Add(n.Pos, `"on" must be a list with a name, or "", for each choice`)
	}
	return g
}

// without returns an object without the fields whose shape CheckFields cannot describe.
func without(n *source.Node, fields ...string) *source.Node {
	rest := *n
	rest.Fields = maps.Clone(n.Fields)
	for _, field := range fields {
		delete(rest.Fields, field)
	}
	return &rest
}

// settle finds the one choice that holds after the lines.
func (g *Guess) settle(lines script, errs *source.Errors) {
	holding := 0
	for i, choice := range g.choices {
		if choice.name() == "" {
			continue
		}
		failures := scenario.Play([]byte(lines.text()+choice.text), scenario.Options{}).Errors()
		if len(failures) == 0 {
			g.Right, g.Expect, holding = i, choice.text, holding+1
		} else if failures[0].Code != scenario.CodeExpect {
			errs.Add(choice.Pos, "choice %d cannot be checked: %s", i+1, failures[0].Message)
		}
	}
	if holding != 1 {
		errs.Add(g.Pos, "%d choices of the guess %q hold: want exactly one", holding, g.ID)
	}
}

// checkTargets reports a name in On that the stage does not have.
func (g *Guess) checkTargets(played result, errs *source.Errors) {
	names := []string{""}
	for _, c := range played.changes(len(played.Story.Steps)) {
		switch c.Table {
		case "partitions":
			names = append(names, c.ID)
		case "actors":
			names = append(names, c.Set.Name)
		}
	}
	for _, name := range g.On {
		if !slices.Contains(names, name) {
			errs.Add(g.Pos, "the stage has no partition or actor %q", name)
		}
	}
}

func checkGuessIDs(guides map[string]*Guide, errs *source.Errors) {
	defined := map[string]source.Pos{}
	for _, name := range slices.Sorted(maps.Keys(guides)) {
		for _, s := range guides[name].Steps {
			if s.Guess == nil {
				continue
			}
			if other, ok := defined[s.Guess.ID]; ok {
				errs.Add(s.Guess.Pos, "guess %q is already defined at %s", s.Guess.ID, other)
			}
			defined[s.Guess.ID] = s.Guess.Pos
		}
	}
}
