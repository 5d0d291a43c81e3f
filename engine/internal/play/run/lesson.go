package run

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
)

// codeNotAllowed is the Code of a line that a lesson's rules forbid.
const codeNotAllowed = "not-allowed"

var (
	errNotNow           = message{"Not now: {0}.", "ยังทำไม่ได้: {0}"}
	errAlwaysIdempotent = message{"A transactional producer is always idempotent.",
		"transactional producer เป็น idempotent เสมอ"}
	errSetupFixed = message{"That would change the lesson's setup, which is fixed.",
		"ทำแบบนี้จะแก้ setup ของบทเรียน ซึ่งล็อกไว้"}
	errSetByDemo = message{"The demo on the script's first line has set this, so it cannot change.",
		"demo ในบรรทัดแรกของ script ตั้งค่านี้ไว้แล้ว จึงเปลี่ยนไม่ได้"}
	errSettingFixed = message{"the lesson's setup fixes {0}", "setup ของบทเรียนล็อกค่า {0} ไว้แล้ว"}
	errNotAllowed   = message{"{0} is not allowed in this lesson: use only {1}",
		"บทเรียนนี้ใช้ {0} ไม่ได้ ใช้ได้แค่ {1}"}
	errUnknownAllowed = message{"commands has {0}, which is not a command: use {1}",
		"ใน commands มี {0} ซึ่งไม่ใช่คำสั่ง ให้ใช้ {1}"}
)

// Rules are what an author lets the reader do: add certain commands to a fixed setup.
type Rules struct {
	language
	setup      string // empty, or with a final newline
	SetupLines int
	steps      int        // its commands
	fixed      meta.Given // its settings
	restricted []string   // the commands that may follow it; nil for all
}

var newlines = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// wholeLines returns text in which every line ends with \n.
func wholeLines(text string) string {
	if text = newlines.Replace(text); text == "" || strings.HasSuffix(text, "\n") {
		return text
	}
	return text + "\n"
}

// NewRules returns the rules for a setup, and for commands separated by spaces or commas.
func NewRules(words narration.Language, setup, commands string) Rules {
	r := Rules{language: language{words}, setup: wholeLines(setup), fixed: meta.Given{}}
	lines := syntax.Lines(r.setup)
	r.SetupLines, r.steps = len(lines), len(Commands(lines))
	for _, c := range Commands(lines) {
		if c.Name() == "config" {
			c.AddSettings(r.fixed)
		}
	}
	for name := range strings.FieldsSeq(strings.ToLower(strings.ReplaceAll(commands, ",", " "))) {
		r.restricted = append(r.restricted, name)
	}
	return r
}

// Mistake returns what is wrong with the list of commands, or "".
func (r Rules) Mistake() string {
	for _, name := range r.restricted {
		if all := syntax.CommandNames(); !slices.Contains(all, name) {
			return r.say(errUnknownAllowed, strconv.Quote(name), strings.Join(all, ", "))
		}
	}
	return ""
}

// Setup returns the text before the reader's part of a script.
func (r Rules) Setup() string { return r.setup }

// Own returns the reader's part of a script, and whether the script begins with the setup.
func (r Rules) Own(script string) (string, bool) {
	if r.setup == "" {
		return script, true
	}
	if rest, ok := strings.CutPrefix(newlines.Replace(script), r.setup); ok {
		return rest, true
	}
	return "", wholeLines(script) == r.setup
}

// onlyLooks reports whether a command changes nothing, so that it is always allowed.
func onlyLooks(name string) bool { return slices.Contains(syntax.ReadOnlyCommands, name) }

// whyNot returns why the reader may not write a line, or "".
func (r Rules) whyNot(line syntax.Line) string {
	if line.Name != "" && !onlyLooks(line.Name) && r.restricted != nil &&
		!slices.Contains(r.restricted, line.Name) {
		return r.say(errNotAllowed, line.Name, strings.Join(r.restricted, ", "))
	}
	if line.Name == "config" && line.Command != nil {
		for _, v := range line.Command.Values {
			if _, ok := r.fixed[v.Name()]; ok {
				return r.say(errSettingFixed, v.Name())
			}
		}
	}
	return ""
}

// Forbidden returns an error for each of some lines that the reader may not write. They are
// numbered from first.
func (r Rules) Forbidden(lines []syntax.Line, first int) (errs []*Error) {
	for i, line := range lines {
		if why := r.whyNot(line); why != "" {
			errs = append(errs, &Error{Line: first + i, Column: 1, Code: codeNotAllowed, Message: why})
		}
	}
	return errs
}

// Refusal returns why a control may not append some lines, or "".
func (r Rules) Refusal(lines string) string {
	if errs := r.Forbidden(syntax.Lines(lines), 1); errs != nil {
		return r.NotNow(errs[0].Message)
	}
	return ""
}

// Edit makes the changes of a request that rewrite a script, or else returns why it may not.
func (r Rules) Edit(script string, request map[string]string) (edited, refusal string) {
	own, _ := r.Own(script)
	if steps, err := strconv.Atoi(request["steps"]); err == nil {
		own = control.Branch(own, steps-r.steps)
	}
	if atMs, err := strconv.ParseInt(request["atMs"], 10, 64); err == nil {
		var ok bool
		if own, ok = r.Own(control.Cut(r.setup+own, max(atMs, sim.StartMs)-sim.StartMs)); !ok {
			return "", r.say(errSetupFixed)
		}
	}
	before := own
	switch request["edit"] {
	case "switch":
		name, isOn := request["name"], request["on"] == "true"
		if slices.Contains(control.LockedSwitches(syntax.Lines(r.setup+own)), name) {
			return "", r.say(errSetByDemo)
		}
		script, _ = control.SetSwitch(r.setup+own, name, isOn)
		if name == "idempotent" && !isOn && control.IsOn(script, name) {
			return "", r.say(errAlwaysIdempotent)
		}
		if control.Settings(syntax.Lines(script)).KafkaMode {
			if _, errs := syntax.NewParser(r.words).Script([]byte(script)); errs != nil {
				return "", r.NotNow(errs[0].Message)
			}
		}
		var ok bool
		if own, ok = r.Own(script); !ok {
			return "", r.say(errSetupFixed)
		}
	case "records":
		own = control.SetRecords(own, request["records"])
	case "undo":
		if r.setup != "" && strings.TrimSpace(own) == "" {
			return "", r.say(errSetupFixed)
		}
		return r.setup + control.DropLastLine(own), ""
	default:
		return r.setup + own, ""
	}
	if r.Refusal(before) == "" { // or else the reader has typed the line, and sees its error
		refusal = r.Refusal(own)
	}
	return r.setup + own, refusal
}

// Restricts reports whether any command is forbidden.
func (r Rules) Restricts() bool { return r.restricted != nil }

// NotNow words a reason why a control cannot be used.
func (r Rules) NotNow(why string) string { return r.say(errNotNow, why) }

// Commands returns those of the lines that parse.
func Commands(lines []syntax.Line) (commands []*command) {
	for _, line := range lines {
		if line.Command != nil {
			commands = append(commands, line.Command)
		}
	}
	return commands
}
