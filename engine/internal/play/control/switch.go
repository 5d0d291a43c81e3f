package control

import (
	"slices"

	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
)

// option is a switch that adds or removes an option.
type option struct {
	control string
	isOn    func(lines []syntax.Line) bool
	set     func(lines []syntax.Line, isOn bool) []syntax.Line
}

var options = []option{
	{"idempotent",
		anyLine(func(l syntax.Line) bool { return has(l, "--idempotent") || has(l, "--transactional") }),
		setIdempotent},
	{"auto-commit", anyLine(func(l syntax.Line) bool { return has(l, "--auto-commit") }),
		setAutoCommit},
	readCommittedSwitch,
}

var readCommittedSwitch = option{"read-committed", anyLine(readsCommitted), setReadCommitted}

func anyLine(says func(syntax.Line) bool) func([]syntax.Line) bool {
	return func(lines []syntax.Line) bool { return slices.ContainsFunc(lines, says) }
}

func optionsOf(lines []syntax.Line) []option {
	if Settings(lines).KafkaMode {
		return kafkaOptions
	}
	return options
}

// setting is a switch that adds or removes one setting of config.
type setting struct {
	control, name, value string
	isOn                 func(meta.Settings) bool
}

var defaults = meta.Defaults(meta.Scenario)

// settings have the value that moves the switch from its default position in step mode.
var settings = []setting{
	{"fsync-setting", "fsync", "off", func(s meta.Settings) bool { return s.SyncsBeforeAck() }},
	{"small-segments", "segment.bytes", "200",
		func(s meta.Settings) bool { return s.SegmentBytes < defaults.SegmentBytes }},
	{"snapshots", "snapshots", "on", func(s meta.Settings) bool { return s.Snapshots }},
	{"fencing", "fencing", "on", func(s meta.Settings) bool { return s.Fencing }},
	{"replicas", "replicas", "3", func(s meta.Settings) bool { return s.Replicas == 3 }},
	{"epochs", "truncation", "high-watermark",
		func(s meta.Settings) bool { return !s.TruncateToHighWatermark }},
	{"round-robin", "partition.assignment.strategy", "roundrobin",
		func(s meta.Settings) bool { return s.Consumers.Assignor == "roundrobin" }},
	{"cooperative", "partition.assignment.strategy", "cooperative-sticky",
		func(s meta.Settings) bool { return s.Consumers.Assignor == "cooperative-sticky" }},
	{"txn-v2", "transaction.version", "1", func(s meta.Settings) bool { return s.Txns.Version == 2 }},
}

// Settings returns those that a script's config lines give.
func Settings(lines []syntax.Line) meta.Settings {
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
	for _, o := range optionsOf(lines) {
		if o.isOn(lines) {
			names = append(names, o.control)
		}
	}
	inEffect := Settings(lines)
	for _, s := range settings {
		if s.isOn(inEffect) {
			names = append(names, s.control)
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
	options := optionsOf(lines)
	i := slices.IndexFunc(settings, func(s setting) bool { return s.control == name })
	o := slices.IndexFunc(options, func(o option) bool { return o.control == name })
	switch {
	case i < 0 && o < 0:
		return script, false
	case slices.Contains(SwitchesOn(lines), name) == isOn:
		return script, true
	case i < 0:
		return join(options[o].set(lines, isOn)), true
	}
	return join(settings[i].set(lines, isOn)), true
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
