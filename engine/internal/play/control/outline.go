package control

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
)

// Outline is what parsing finds out about a script, or about a part of one such as a goal.
type Outline struct {
	Mode     string   // "step" or "kafka"; "" if the script has no command or does not parse
	Commands []string // of each line that is neither blank nor a comment; "" for an unknown one
	Clients  []string // the producers and consumers that it starts, and the groups that it names
	Controls []string // those that could have written it, and the inputs that serve any command
}

// OutlineOf parses a script without running it. A line that does not parse counts only by its
// command's name.
func OutlineOf(script string) Outline {
	lines := syntax.Lines(script)
	o := Outline{Mode: modeOf(script, lines)}
	for _, line := range lines {
		if !line.IsBlank {
			o.Commands = append(o.Commands, line.Name)
		}
		startsClient := line.Name == "producer" || line.Name == "consumer"
		if startsClient && line.Command != nil {
			o.Clients = append(o.Clients, line.Command.Get("NAME").Text)
		}
		if has(line, "--group") {
			o.Clients = append(o.Clients, line.Command.Get("--group").Text)
		}
	}
	for _, group := range table {
		for i := range group.controls {
			c := &group.controls[i]
			if c.fitsCommands(o.Commands) && c.trace.isIn(lines) {
				o.Controls = append(o.Controls, c.name)
			}
		}
	}
	return o
}

// JSON returns the outline as the Outline of site/runtime/internal.d.ts.
func (o Outline) JSON() jsonenc.Object {
	return jsonenc.Object{
		"mode", o.Mode,
		"commands", o.Commands,
		"clients", o.Clients,
		"controls", o.Controls,
	}
}

func modeOf(script string, lines []syntax.Line) string {
	commands, _ := syntax.NewParser(narration.Language{}).Script([]byte(script))
	switch {
	case len(commands) == 0:
		return ""
	case Settings(lines).KafkaMode:
		return "kafka"
	}
	return "step"
}

// fitsCommands reports whether a script's commands include all that the control writes, and at
// least one of any that it serves.
func (c *control) fitsCommands(used []string) bool {
	isUsed := func(command string) bool { return slices.Contains(used, command) }
	for command := range strings.FieldsSeq(c.commands) {
		if !isUsed(command) {
			return false
		}
	}
	return c.serves == "" || slices.ContainsFunc(strings.Fields(c.serves), isUsed)
}

// trace describes a line that shows that a script has a use for a control, where the name of a
// command is not enough. An empty field matches anything.
type trace struct {
	verb  string // the argument of txn
	param string // an option or a setting
	value string // of param, in its canonical spelling
}

// isIn reports whether one of the lines matches. The zero trace is in every script.
func (t trace) isIn(lines []syntax.Line) bool {
	return t == trace{} || slices.ContainsFunc(lines, t.matches)
}

func (t trace) matches(line syntax.Line) bool {
	c := line.Command
	switch {
	case c == nil:
		return false
	case t.verb != "" && (line.Name != "txn" || c.Get("argument").Text != t.verb):
		return false
	case t.param != "" && !c.Has(t.param):
		return false
	}
	return t.value == "" || c.Get(t.param).Text == t.value
}
