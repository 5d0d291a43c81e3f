package control

import (
	"slices"

	"kaenlog/engine/internal/play/takeover"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
)

// option is a switch that adds or removes an option.
type option struct {
	isOn func(lines []syntax.Line) bool
	set  func(lines []syntax.Line, isOn bool) []syntax.Line

	comesFirst bool // it must hold from the script's first command on
}

func isIdempotent(line syntax.Line) bool {
	return has(line, "--idempotent") || has(line, "--transactional")
}

// hasIdempotentProducer reports whether a line starts one, or the script's demo does.
func hasIdempotentProducer(lines []syntax.Line) bool {
	plan, _ := demoOf(lines)
	return plan.IsIdempotent || slices.ContainsFunc(lines, isIdempotent)
}

// demoOf returns the demo that a script begins with, if it does.
func demoOf(lines []syntax.Line) (plan takeover.Plan, ok bool) {
	first := headerLength(lines)
	if first == len(lines) || lines[first].Name != "demo" || lines[first].Command == nil {
		return plan, false
	}
	plan, err := lines[first].Command.DemoPlan()
	return plan, err == nil
}

func autoCommits(line syntax.Line) bool { return has(line, "--auto-commit") }

func anyLine(says func(syntax.Line) bool) func([]syntax.Line) bool {
	return func(lines []syntax.Line) bool { return slices.ContainsFunc(lines, says) }
}

// optionIn returns a switch's option for the mode of a script.
func (c *control) optionIn(inEffect meta.Settings) *option {
	if inEffect.KafkaMode && c.kafkaOption != nil {
		return c.kafkaOption
	}
	return c.option
}

// isOn reports whether a switch is on in a script with these lines and settings.
func (c *control) isOn(lines []syntax.Line, inEffect meta.Settings) bool {
	if c.setting != nil {
		return c.setting.isOn(inEffect)
	}
	return c.optionIn(inEffect).isOn(lines)
}

// setting is a switch that adds or removes one setting of config.
type setting struct {
	name  string
	value string // moves the switch from its default position in step mode
	isOn  func(meta.Settings) bool
}

var defaults = meta.Defaults(meta.Scenario)

// Settings returns those that a script's config lines give, or its demo.
func Settings(lines []syntax.Line) meta.Settings {
	if plan, ok := demoOf(lines); ok {
		return plan.Settings
	}
	given := meta.Given{}
	for _, line := range lines {
		if line.Name == "config" && line.Command != nil {
			line.Command.AddSettings(given)
		}
	}
	return meta.ScenarioSettings(given)
}

// SwitchesOn returns the names of the switches that are on in a script.
func SwitchesOn(lines []syntax.Line) (names []string) {
	inEffect := Settings(lines)
	for i := range switches {
		if switches[i].isOn(lines, inEffect) {
			names = append(names, switches[i].name)
		}
	}
	return names
}

// LockedSwitches returns the names of those that cannot move in a script that begins with demo,
// because they would need a line before it.
func LockedSwitches(lines []syntax.Line) (names []string) {
	if _, hasDemo := demoOf(lines); !hasDemo {
		return nil
	}
	for _, c := range switches {
		if c.setting != nil || c.option.comesFirst {
			names = append(names, c.name)
		}
	}
	return names
}

// IsOn reports whether a switch is on in a script.
func IsOn(script, name string) bool {
	return slices.Contains(SwitchesOn(syntax.Lines(script)), name)
}

// SetSwitch returns a script with a switch in the given position, or false for an unknown switch.
func SetSwitch(script, name string, isOn bool) (string, bool) {
	lines := syntax.Lines(script)
	inEffect := Settings(lines)
	c := find(switches, name)
	switch {
	case c == nil:
		return script, false
	case c.isOn(lines, inEffect) == isOn:
		return script, true
	case c.setting != nil:
		return join(c.setting.set(lines, isOn)), true
	}
	return join(c.optionIn(inEffect).set(lines, isOn)), true
}

func (s setting) set(lines []syntax.Line, isOn bool) (edited []syntax.Line) {
	isOther := func(v syntax.Value) bool { return v.Name() != s.name }
	for _, line := range lines {
		if line.Name == "config" && has(line, s.name) {
			if !slices.ContainsFunc(line.Command.Values, isOther) {
				continue
			}
			line.Text = line.Without(s.name)
		}
		edited = append(edited, line)
	}
	if inEffect := Settings(lines); isOn == s.isOn(meta.Defaults(inEffect.ScenarioDriver())) {
		return edited
	} else if isOn == s.isOn(defaults) { // the modes have opposite defaults
		key, _ := meta.Find(meta.Scenario, s.name)
		s.value = key.Default
	}
	return slices.Insert(edited, headerLength(edited),
		syntax.Line{Text: "config " + s.name + "=" + s.value})
}

func setIdempotent(lines []syntax.Line, isOn bool) []syntax.Line {
	const plain = "producer app"
	first := headerLength(lines)
	switch {
	case !isOn:
		for i, line := range lines {
			if has(line, "--idempotent") {
				lines[i].Text = line.Without("--idempotent")
			}
		}
		if i := slices.IndexFunc(lines, func(l syntax.Line) bool { return l.Text == plain }); i >= 0 {
			return slices.Delete(lines, i, i+1)
		}
	// The first send needs it, so a producer that starts later does not count.
	case first < len(lines) && lines[first].Name == "producer" && lines[first].Command != nil:
		lines[first].Text = lines[first].With("--idempotent", "NAME")
	default:
		return slices.Insert(lines, first, syntax.Line{Text: plain + " --idempotent"})
	}
	return lines
}

// headerLength counts the comments, blank lines and config lines at the start of a script.
func headerLength(lines []syntax.Line) int {
	for i, line := range lines {
		if !line.IsBlank && line.Name != "config" {
			return i
		}
	}
	return len(lines)
}

func has(line syntax.Line, name string) bool {
	return line.Command != nil && line.Command.Has(name)
}
