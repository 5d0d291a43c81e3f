// Package guide reads the guided steps in site/content/guides, compiles each step into a range of
// a script, and plays every script that a reader can reach. site/docs/lessons.md has the format.
package guide

import (
	"cmp"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/preset"
	"kaenlog/scripts/site/content/source"
)

// Dir is the folder of the guides, from the repository root.
const Dir = "site/content/guides"

// Guide is a list of steps and the scripts that they play. Its JSON form goes into the page.
type Guide struct {
	source.Pos `json:"-"`
	ID         string `json:"-"` // of its element, if readers have saved work under another id
	Scenario   string `json:"-"` // whose golden output the first track prints; "" for none
	Preset     string `json:"-"` // whose place the guide takes; "" for none
	Controls   string `json:"-"`
	Views      string `json:"-"`
	Timeline   bool   `json:"-"` // the lanes are open at first

	Steps  []Step  `json:"steps"`
	Tracks []Track `json:"tracks"`
	Slider *Slider `json:"slider,omitempty"`
}

// Step is a button or a switch.
type Step struct {
	Track  int    `json:"track"`            // what it plays when the steps are taken in order
	Switch string `json:"switch,omitempty"` // the control that it flips, which starts its track
	WasOn  bool   `json:"wasOn,omitempty"`  // the switch's position before the step
	Guess  *Guess `json:"guess,omitempty"`

	// Key overrules the engine's key event: "KIND" is the last of that kind, and "KIND N" the Nth.
	// "headline" rests on the cluster view's headline.
	Key string `json:"key,omitempty"`

	// Open is what the cluster view shows during the step: a partition, or "overview".
	Open string `json:"open,omitempty"`
}

// Track is a script that consecutive steps play. A step with its own setup starts a new story on a
// new track. A switch, or a step past the end of a scenario, starts a track with the same First.
type Track struct {
	Script string `json:"script"`
	First  int    `json:"first"` // the index of its first step

	// Bounds counts commands: step First+i plays those from Bounds[i] up to Bounds[i+1].
	Bounds []int `json:"bounds"`

	// Commands are as the engine repeats them, so a script that branches off can be compared.
	Commands []string `json:"commands"`
}

// Load returns the guides by name.
func Load(repo fs.FS, presets map[string]preset.Preset, scenarios map[string]string,
	errs *source.Errors) map[string]*Guide {
	guides := map[string]*Guide{}
	nodes := map[*Guide]*source.Node{}
	files, _ := fs.Glob(repo, Dir+"/*.json") // fails only for a malformed pattern
	for _, file := range files {
		for name, n := range source.ReadObject(repo, file, errs).Fields {
			source.CheckID(n.Pos, name, errs)
			if other := guides[name]; other != nil {
				errs.Add(n.Pos, "guide %q is already defined at %s", name, other.Pos)
			}
			g := &Guide{Pos: n.Pos, ID: n.Get("id"), Scenario: n.Get("scenario"), Preset: n.Get("preset")}
			guides[name] = g
			nodes[g] = n
		}
	}
	source.InParallel(slices.Collect(maps.Keys(nodes)), errs, func(g *Guide, errs *source.Errors) {
		n := nodes[g]
		if steps, ok := read(n, scenarios, errs); ok {
			g.compile(steps, errs)
			g.configure(n, presets, scenarios, errs)
			g.Slider = loadSlider(n.Fields["slider"], errs)
		}
	})
	checkGuessIDs(guides, errs)
	return guides
}

// step is a Step as it was written.
type step struct {
	source.Pos
	startsStory bool
	setup       script // if it starts a story
	run, expect script
	control     string // the switch
	key, open   string
	guess       *Guess

	// The first step that departs from a scenario, by a switch or by running past its end, starts a
	// track. The scenario's track keeps the rest of its lines, so that it prints the golden output.
	departs bool
	rest    script
}

// read returns a guide's steps, with a scenario's lines shared out among them.
func read(n *source.Node, scenarios map[string]string, errs *source.Errors) ([]*step, bool) {
	without(n, "steps", "slider", "timeline").CheckFields(nil,
		[]string{"id", "scenario", "preset", "controls", "views"}, []string{"script"}, errs)
	list := n.Fields["steps"]
	if list == nil || len(list.Items) == 0 {
		errs.Add(n.Pos, `a guide needs "steps": a list of objects`)
		return nil, false
	}
	var steps []*step
	for i, item := range list.Items {
		s, ok := readStep(item, i == 0, errs)
		if !ok {
			return nil, false
		}
		steps = append(steps, s)
	}
	name := n.Get("scenario")
	text, isKnown := scenarios[name]
	switch {
	case (name == "") == (n.Fields["script"] == nil):
		errs.Add(n.Pos, `a guide needs either "scenario" or "script"`)
		return nil, false
	case name != "" && !isKnown:
		errs.Add(n.Fields["scenario"].Pos, "unknown scenario %q: it is not in %s", name,
			preset.ScenarioDir)
		return nil, false
	}
	steps[0].startsStory, steps[0].setup = true, jsonLines(n, "script")
	if name == "" {
		return steps, true
	}
	return steps, split(fileLines(preset.ScenarioDir+"/"+name+".klog", text), steps, errs)
}

func readStep(n *source.Node, isFirst bool, errs *source.Errors) (*step, bool) {
	without(n, "guess").CheckFields(nil, []string{"switch", "key", "open"},
		[]string{"script", "run", "expect"}, errs)
	s := &step{Pos: n.Pos, startsStory: n.Fields["script"] != nil, setup: jsonLines(n, "script"),
		run: jsonLines(n, "run"), expect: jsonLines(n, "expect"), control: n.Get("switch"),
		key: n.Get("key"), open: n.Get("open"), guess: readGuess(n.Fields["guess"], errs)}
	s.expect.checkExpects(errs)
	switch {
	case (s.control == "") == (len(s.run) == 0):
		errs.Add(n.Pos, `a step needs either "run" or "switch"`)
	case s.control != "" && s.startsStory:
		errs.Add(n.Pos, `a switch replays the steps before it, so it cannot have "script"`)
	case isFirst && (s.control != "" || s.startsStory):
		errs.Add(n.Pos, `the first step cannot have "switch" or "script"`)
	default:
		return s, true
	}
	return nil, false
}

// configure chooses the controls and views of the guide's playground.
func (g *Guide) configure(n *source.Node, presets map[string]preset.Preset,
	scenarios map[string]string, errs *source.Errors) {
	p, isPreset := presets[g.Preset]
	if _, isScenario := scenarios[g.Preset]; g.Preset != "" && !isPreset && !isScenario {
		errs.Add(n.Fields["preset"].Pos, "unknown preset %q: it is in neither %s nor %s", g.Preset,
			preset.Dir, preset.ScenarioDir)
	}
	if p.Goal != "" {
		errs.Add(n.Fields["preset"].Pos, "preset %q is an exercise: use :::exercise", g.Preset)
	}
	if g.ID != "" {
		source.CheckID(n.Pos, g.ID, errs)
	}
	g.Timeline = n.Fields["timeline"] != nil
	if g.Timeline && !n.Fields["timeline"].IsTrue {
		errs.Add(n.Fields["timeline"].Pos, `"timeline" must be true, or be left out`)
	}
	controls := strings.Fields(cmp.Or(n.Get("controls"), p.Controls))
	for _, s := range g.Steps { // a step's switch is not drawn twice
		controls = slices.DeleteFunc(controls, func(name string) bool { return name == s.Switch })
	}
	g.Controls = cmp.Or(strings.Join(controls, " "), "undo reset")
	g.Views = cmp.Or(n.Get("views"), p.Views, "picture script")
	if g.Scenario != "" {
		g.Controls, g.Views = with(g.Controls, "play"), with(g.Views, "expected")
	}
}

// with adds a name to a list that is separated by spaces.
func with(list, name string) string {
	if slices.Contains(strings.Fields(list), name) {
		return list
	}
	return list + " " + name
}
