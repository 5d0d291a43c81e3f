// Package preset reads what a playground can start from: the presets in site/content/presets
// and the scenarios in site/content/scenarios. Check runs every script, and rejects an exercise
// that one irrelevant command solves.
package preset

import (
	"cmp"
	"io/fs"
	"path"
	"regexp"
	"strings"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/source"
)

// The folders, from the repository root.
const (
	Dir         = "site/content/presets"
	ScenarioDir = "site/content/scenarios"
)

// Preset configures a playground. One with a goal is an exercise. Scripts end with a newline.
type Preset struct {
	Script   string `json:"script,omitempty"`   // what has run when the playground opens
	Goal     string `json:"goal,omitempty"`     // passes after the reader's script once it is solved
	Controls string `json:"controls,omitempty"` // separated by spaces
	Views    string `json:"views,omitempty"`    // separated by spaces
	Setup    string `json:"-"`                  // the start of Script, which an exercise locks
	Commands string `json:"-"`                  // that an exercise allows after Setup; "" for all
	Solution string `json:"-"`                  // follows Setup, in place of the rest of Script
	Ending   string `json:"-"`                  // "script" if a solved exercise skips its check
	Example  string `json:"-"`                  // the scenario for readers without JavaScript

	node *source.Node // where it is defined
}

// Cluster is the preset whose controls and views a scenario in Kafka mode gets.
const Cluster = "cluster"

var kafkaMode = regexp.MustCompile(`(?m)^config .*\bmode=kafka\b`)

// InKafkaMode reports whether one of the course's own scripts is in Kafka mode.
func InKafkaMode(script string) bool { return kafkaMode.MatchString(script) }

// Load returns the presets and the scenarios' scripts, each by name.
func Load(repo fs.FS, errs *source.Errors) (map[string]Preset, map[string]string) {
	scenarios := map[string]string{}
	files, _ := fs.Glob(repo, ScenarioDir+"/*.klog") // fails only for a malformed pattern
	for _, file := range files {
		name := strings.TrimSuffix(path.Base(file), ".klog")
		source.CheckID(source.Start(file), name, errs)
		src, _ := source.ReadText(repo, file, errs)
		scenarios[name] = string(src)
	}
	return loadPresets(repo, scenarios, errs), scenarios
}

// Check runs what Load has returned.
func Check(presets map[string]Preset, scenarios map[string]string, errs *source.Errors) {
	for name, script := range scenarios {
		file := ScenarioDir + "/" + name + ".klog"
		for _, err := range scenario.Play([]byte(script), scenario.Options{}).Errors() {
			errs.Add(source.Pos{File: file, Line: err.Line}, "the scenario fails: %s", err.Message)
		}
	}
	for _, p := range presets {
		for _, problem := range exerciseOf(p.node).Check() {
			errs.Add(position(p.node, problem), "%s", problem.Message)
		}
	}
}

func loadPresets(repo fs.FS, scenarios map[string]string, errs *source.Errors) map[string]Preset {
	presets, defined := map[string]Preset{}, map[string]source.Pos{}
	files, _ := fs.Glob(repo, Dir+"/*.json") // fails only for a malformed pattern
	for _, file := range files {
		for name, n := range source.ReadObject(repo, file, errs).Fields {
			source.CheckID(n.Pos, name, errs)
			if _, ok := scenarios[name]; ok {
				errs.Add(n.Pos, "preset %q has the same name as a scenario", name)
			}
			if other, ok := defined[name]; ok {
				errs.Add(n.Pos, "preset %q is already defined at %s", name, other)
			}
			p := read(n, errs)
			if _, ok := scenarios[p.Example]; !ok && p.Example != "" {
				errs.Add(n.Fields["example"].Pos, "unknown example %q: it is not in %s", p.Example,
					ScenarioDir)
			}
			presets[name], defined[name] = p, n.Pos
		}
	}
	return presets
}

func read(n *source.Node, errs *source.Errors) Preset {
	n.CheckFields(nil, []string{"controls", "views", "example", "commands", "ending"},
		[]string{"setup", "script", "goal", "solution"}, errs)
	if ending := n.Get("ending"); ending != "" && ending != "script" {
		errs.Add(n.Fields["ending"].Pos, `invalid ending %q: use "script", or leave it out`, ending)
	}
	e := exerciseOf(n)
	return Preset{Script: e.Setup + e.Script, Setup: e.Setup, Commands: e.Commands, Goal: e.Goal,
		Solution: e.Solution, Controls: n.Get("controls"), Views: n.Get("views"),
		Ending: n.Get("ending"), Example: n.Get("example"), node: n}
}

func exerciseOf(n *source.Node) scenario.Exercise {
	return scenario.Exercise{Setup: text(n, "setup"), Script: text(n, "script"), Goal: text(n, "goal"),
		Solution: text(n, "solution"), Commands: n.Get("commands")}
}

// text joins the lines of a preset's field.
func text(preset *source.Node, field string) (text string) {
	if list := preset.Fields[field]; list != nil {
		for _, line := range list.Items {
			text += line.Text + "\n"
		}
	}
	return text
}

// position returns where a problem is in the JSON file.
func position(preset *source.Node, p scenario.Problem) source.Pos {
	field := cmp.Or(preset.Fields[p.Part], preset)
	if p.Line < 1 || p.Line > len(field.Items) {
		return field.Pos
	}
	return field.Items[p.Line-1].Pos
}
