package page

import (
	"cmp"
	"math"
	"strings"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/preset"
	"kaenlog/scripts/site/content/source"
)

// playground renders ":::playground NAME [wide [OLD]]". With OLD the element keeps the id that it
// had with that preset, and so its links and saved scripts. ":::playground NAME showcase" is the
// front page's running cluster.
func (l *layout) playground(n *markdown.Directive) block {
	args := strings.Fields(n.Arg)
	wide := (len(args) == 2 || len(args) == 3) && args[1] == "wide"
	showcase := len(args) == 2 && args[1] == "showcase"
	if len(args) != 1 && !wide && !showcase {
		l.errorf(n, "want :::playground NAME or :::playground NAME wide, found %q", n.Arg)
		return block{}
	}
	name := args[0]
	p, isPreset := l.presets[name]
	if _, isScenario := l.scenarios[name]; !isPreset && !isScenario {
		l.errorf(n, "unknown playground %q: it is in neither %s nor %s", name, preset.Dir,
			preset.ScenarioDir)
	}
	if p.Goal != "" {
		l.errorf(n, "preset %q has a goal: use :::exercise, with hints and an explanation", name)
	}
	id := "playground-" + name
	if len(args) == 3 {
		id = "playground-" + args[2]
	}
	l.addID(n, id)
	l.Interactive = true
	layout := l.playerLayout()
	if wide {
		layout = "window"
	}
	script := cmp.Or(l.scenarios[name], l.scenarios[p.Example], p.Script)
	if showcase {
		return block{kind: player, html: l.execute("showcase",
			fields{"Name": name, "ID": id, "Still": l.still(n, script, math.MaxInt)})}
	}
	transcript := scenario.Play([]byte(script), scenario.Options{Thai: l.Lang == "th"}).Text()
	// The example's mark is part of the fallback, since the running playground has another script.
	return block{kind: player, wide: wide, html: l.execute("playground", fields{"Name": name,
		"ID": id, "Layout": layout, "Fallback": transcript, "ExampleMark": l.markText(p.Example)}),
		footnote: l.execute("confirmed", l.markText(name))}
}

// goldenScenario renders ":::golden SCENARIO".
func (l *layout) goldenScenario(n *markdown.Directive) block {
	return block{kind: player, html: l.execute("golden-scenario", fields{"Name": n.Arg,
		"ID":          "golden-" + n.Arg,
		"InKafkaMode": preset.InKafkaMode(l.scenarios[n.Arg]),
		"Layout":      l.playerLayout(), "Text": l.goldenText(n, n.Arg), "Mark": l.markText(n.Arg)})}
}

// goldenText returns a scenario's golden output, and records that the page shows it.
func (l *layout) goldenText(n *markdown.Directive, name string) string {
	isThai := l.Lang == "th"
	file := preset.ScenarioDir + "/" + name + ".txt"
	if isThai {
		file = preset.ScenarioDir + "/" + name + ".th.txt"
	}
	text := scenario.Play([]byte(l.scenarios[name]), scenario.Options{Thai: isThai}).Text()
	if want, ok := source.ReadText(l.repo, file, l.errs); ok {
		compareGolden(file, string(want), text, l.errs)
	}
	l.addID(n, "golden-"+name)
	if l.section != nil {
		l.section.Golden = strings.TrimSpace(l.section.Golden + " scenario#" + name)
	}
	l.Interactive = true
	return text
}
