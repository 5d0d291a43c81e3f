// Package playground answers the requests of the element <klog-playground>: it applies an edit to
// the script, plays the result, and describes the controls.
package playground

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/textfile"
	"kaenlog/engine/internal/view/evidence"
)

var (
	errCannotPress = narration.Message{"That cannot be done at this point of the script.",
		"ถึงจุดนี้ของ script ยังทำแบบนี้ไม่ได้"}
	errSetupMissing = narration.Message{"The script must begin with the lesson's setup.",
		"script ต้องขึ้นต้นด้วย setup ของบทเรียนนี้"}
)

// New returns the function that answers: see scenario.Playground.
func New(monitor run.Monitor) func([]byte, map[string]string) (json []byte, s *run.Session) {
	if monitor != nil { // options are compared below, and not every type of monitor can be
		monitor = &struct{ run.Monitor }{monitor}
	}
	var last *playground // a press on the script that ran last runs only its own lines
	var incidents incidents
	return func(data []byte, request map[string]string) ([]byte, *run.Session) {
		p := newPlayground(string(data), request, monitor)
		if request["incident"] != "" {
			return incidents.answer(p)
		}
		switch request["describe"] {
		case "controls":
			return jsonenc.Append(nil, control.Describe()), p.Session
		case "evidence":
			return jsonenc.Append(nil, evidence.Catalogue()), p.Session
		case "script":
			return jsonenc.Append(nil, control.OutlineOf(p.script).JSON()), p.Session
		case "text":
			return jsonenc.Append(nil, string(textfile.Decode(data))), p.Session
		}
		edit := request["edit"]
		steps, err := strconv.Atoi(request["steps"])
		_, hasSetup := p.rules.Own(p.script)
		setting, _ := p.setting()
		switch {
		case len(data) > syntax.MaxScriptBytes && edit != "": // it may have been cut short
			_, errs := p.Parser.Script(data)
			return refuse(errs[0].Message), p.Session
		case err == nil && edit == "":
			commands := run.Commands(p.Parser.Lines(p.script))
			source := last // a long run takes seconds to replay
			if last == nil || last.script != p.script || steps < len(commands) {
				source = p
				p.runAll(commands[:min(max(steps, 0), len(commands))])
			}
			return jsonenc.Append(nil, bytesJSON(source.Started(), request)), p.Session
		case p.rules.Mistake() != "":
			return refuse(p.rules.Mistake()), p.Session
		case !hasSetup:
			return refuse(p.words.Format(errSetupMissing)), p.Session
		case setting.IsFixed():
			if refusal := p.configure(setting); refusal != "" {
				return refuse(refusal), p.Session
			}
			last = p
			return p.answer(p.progress().steps)
		case edit != "":
			var refusal string
			if p.script, refusal = p.rules.Edit(p.script, request); refusal != "" {
				return refuse(refusal), p.Session
			}
			p.prepareBadRecord()
		}
		isPress := slices.Contains([]string{"button", "flip", "run", "setting"}, edit)
		isKept := isPress && last != nil && last.script == p.script && last.Options() == p.Options()
		if isKept {
			last.request, last.rules, last.states = request, p.rules, nil
			p = last
		} else {
			p.add(p.script)
		}
		before, isUncut := p.progress(), p.script == string(data)
		if isUncut {
			last = p // even if the press is refused
		}
		if refusal := p.apply(edit); refusal != nil {
			return refusal, p.Session
		}
		if last = p; isKept && isUncut {
			if partial := p.partialAnswer(before); partial != nil {
				return partial, p.Session
			}
		}
		return p.answer(before.steps)
	}
}

// apply makes an edit that depends on the state after the script, or else returns the refusal.
func (p *playground) apply(edit string) (refusal []byte) {
	why, isLimit := "", false
	switch edit {
	case "button", "flip":
		why = p.press(edit)
	case "setting":
		why = p.appendSetting()
	case "run":
		why, isLimit = p.tick()
	}
	if why == "" {
		return nil
	}
	return jsonenc.Append(nil, jsonenc.Object{"refusal", why, "isLimit", isLimit})
}

func refuse(why string) []byte { return jsonenc.Append(nil, jsonenc.Object{"refusal", why}) }

// playground is a session that keeps track of what the controls need. It skips the lines that do
// not parse, so that the controls go on working beside a typo.
type playground struct {
	*run.Session
	request map[string]string
	words   narration.Language
	rules   run.Rules
	script  string
	lines   []syntax.Line

	state   control.State
	states  jsonenc.Array // for the controls, before each step, if the request asks for them
	stopped bool          // by an error
}

func newPlayground(script string, request map[string]string, monitor run.Monitor) *playground {
	words := narration.Language{Thai: request["lang"] == "th"}
	s := run.New(run.Options{Thai: words.Thai, JSON: request["wholeSteps"] == "true", Story: true,
		Goal: request["goal"], Playground: true, Evidence: request["evidence"] == "true",
		Monitor: monitor})
	return &playground{Session: s, request: request, script: script, words: words,
		rules: run.NewRules(words, request["setup"], request["commands"])}
}

// add parses and runs the script's next lines.
func (p *playground) add(text string) {
	lines := p.Parser.Lines(text)
	p.lines = append(p.lines, lines...)
	p.runAll(run.Commands(lines))
}

func (p *playground) answer(firstNew int) ([]byte, *run.Session) {
	var newest any
	if p.request["newest"] == "true" {
		newest = bytesJSON(p.Started(), nil)
	}
	result := p.result()
	return result.JSON(append(p.sharedJSON(firstNew), "newest", newest)...), result
}

// sharedJSON returns the fields that a whole answer and a partial one both have.
func (p *playground) sharedJSON(firstNew int) (fields jsonenc.Object) {
	started := p.Started()
	p.states.Add(p.stateJSON(started))
	controls := jsonenc.Object{"on", control.SwitchesOn(p.lines),
		"locked", control.LockedSwitches(p.lines),
		"records", control.Records(p.lines[p.rules.SetupLines:]), "states", p.states}
	if p.state.KafkaMode {
		fields, controls = p.clockJSON(), append(controls, p.settingsJSON(started.Model())...)
	}
	return append(fields, "script", p.script, "firstNew", firstNew, "controls", controls)
}

// result returns the session or, if a line is forbidden or does not parse, one with only errors.
func (p *playground) result() *run.Session {
	isBad := func(line syntax.Line) bool { return line.Command == nil && !line.IsBlank }
	if errs := p.rules.Forbidden(p.lines[p.rules.SetupLines:], p.rules.SetupLines+1); errs != nil {
		rejected := run.New(p.Options())
		rejected.Reject(errs[:min(len(errs), syntax.MaxErrors)]...)
		return rejected
	} else if len(p.script) > syntax.MaxScriptBytes || slices.ContainsFunc(p.lines, isBad) {
		return run.Play([]byte(p.script), p.Options()) // which runs nothing
	}
	return p.Session
}

func (p *playground) runAll(commands []*syntax.Command) {
	p.Foresee(commands)
	for _, c := range commands {
		if p.request["everyStep"] == "true" {
			p.states.Add(p.stateJSON(p.Started()))
		}
		if p.state.Read(c); p.stopped {
			continue
		}
		if c.Name() != "config" {
			p.followParserMode()
		}
		p.stopped = p.Run(c) != nil
		if name := c.Name(); !p.stopped && (name == "producer" || c.Batch != nil) {
			p.state.Epoch = int64(p.Model().Producer(c.Get("--from").Text).Epoch)
		}
	}
	p.followParserMode()
}

// followParserMode configures the mode for which the parser has accepted the script's lines. The
// session lacks it if the config line that names it has a typo, and so was skipped.
func (p *playground) followParserMode() {
	isKafka := p.Parser.IsKafkaMode()
	if p.stopped || isKafka == p.IsKafkaMode() {
		return
	}
	line := "config mode=step"
	if isKafka {
		line = "config mode=kafka"
	}
	p.stopped = p.Run(syntax.Lines(line)[0].Command) != nil
}

// press appends and runs the lines of a button or a flip, or else returns why it cannot.
func (p *playground) press(edit string) (refusal string) {
	var lines string
	started := p.Started()
	if p.readState(started); edit == "flip" {
		lines = flipLines(started.Model(), p.request)
	} else if lines = p.state.Line(p.request["name"], p.request); lines == "" {
		if why := p.state.Refusal(p.request["name"], p.request, p.words); why != "" {
			return p.rules.NotNow(why)
		}
	}
	if lines == "" {
		return p.words.Format(errCannotPress)
	}
	return p.write(lines)
}

// write adds a control's lines to the script and runs them, or else returns why it cannot.
func (p *playground) write(lines string) (refusal string) {
	if refusal := p.rules.Refusal(lines); refusal != "" {
		return refusal
	}
	if _, errs := p.Parser.Fork().Script([]byte(lines)); errs != nil {
		return strings.TrimSpace(lines) + ": " + errs[0].Message
	}
	if !p.slide(lines) {
		p.script = control.Append(p.script, lines)
		p.add(lines)
	}
	return ""
}
