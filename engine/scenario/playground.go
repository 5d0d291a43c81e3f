package scenario

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
)

// maxListedBatches is how many of the newest batches the playground offers to resend.
const maxListedBatches = 50

var errCannotPress = message{"That cannot be done at this point of the script.",
	"ถึงจุดนี้ของ script ยังทำแบบนี้ไม่ได้"}

// FlipSwitch returns a script with one of the playground's switches, such as "epochs", in its other
// position, and whether that is on.
//
// Errors: there is no switch of that name.
func FlipSwitch(script, name string) (flipped string, isOn bool, err error) {
	isOn = !slices.Contains(control.SwitchesOn(syntax.Lines(script)), name)
	flipped, ok := control.SetSwitch(script, name, isOn)
	if !ok {
		return "", false, errors.New("unknown switch " + strconv.Quote(name))
	}
	return flipped, isOn, nil
}

// Playground answers a request of the element <klog-playground>: it applies an edit to the script,
// plays the result, and describes the controls. It exists for the wasm module. The request and the
// JSON, which site/runtime/internal.d.ts describes, may change with any release: use Play instead.
func Playground(script []byte, request map[string]string) (json []byte, s *Session) {
	p := playground{request: request, script: string(script)}
	p.Session = NewSession(Options{Thai: request["lang"] == "th", JSON: true, Story: true,
		Goal: request["goal"]})
	if len(script) > MaxScriptBytes && request["edit"] != "" { // it may have been cut short
		_, errs := p.parser.Script(script)
		return refuse(errs[0].Message), p.Session
	}
	steps, err := strconv.Atoi(request["steps"])
	if request["edit"] == "" && err == nil {
		p.Session = NewSession(Options{})
		commands := commandsOf(syntax.Lines(p.script))
		p.runAll(commands[:min(max(steps, 0), len(commands))])
		return jsonenc.Append(nil, p.started().bytesJSON(request)), p.Session
	}
	if err == nil {
		p.script = control.Branch(p.script, steps)
	}
	switch name := request["name"]; request["edit"] {
	case "switch":
		p.script, _ = control.SetSwitch(p.script, name, request["on"] == "true")
	case "records":
		p.script = control.SetRecords(p.script, request["records"])
	case "undo":
		p.script = control.DropLastLine(p.script)
	}
	json = p.answer()
	return json, p.Session
}

func refuse(why string) []byte { return jsonenc.Append(nil, jsonenc.Object{"refusal", why}) }

// playground is a session that keeps track of what the controls need.
type playground struct {
	*Session
	request map[string]string
	script  string

	state   control.State
	states  jsonenc.Array // for the controls, before each step, if the request asks for them
	stopped bool          // by an error
}

func commandsOf(lines []syntax.Line) (commands []*command) {
	for _, line := range lines {
		if line.Command != nil {
			commands = append(commands, line.Command)
		}
	}
	return commands
}

// answer plays the script once. A button's line depends on the state, so it runs after the rest.
// While a line does not parse, the controls go by the others.
func (p *playground) answer() []byte {
	lines := syntax.Lines(p.script)
	commands := commandsOf(lines)
	p.runAll(commands)
	if edit := p.request["edit"]; edit == "button" || edit == "flip" {
		added, refusal := p.press(edit)
		if refusal != "" {
			return refuse(refusal)
		}
		p.script = control.Append(p.script, added)
		lines = syntax.Lines(p.script)
		p.runAll(commandsOf(lines)[len(commands):])
	}
	started := p.started()
	p.states.Add(p.stateJSON(started))
	controls := jsonenc.Object{"on", control.SwitchesOn(lines), "records", control.Records(lines),
		"states", p.states}
	var newest any
	if p.request["newest"] == "true" {
		newest = started.bytesJSON(nil)
	}
	if _, errs := p.parser.Script([]byte(p.script)); errs != nil {
		p.Session = Play([]byte(p.script), p.options)
	}
	p.teller.isForPlayground = true
	return p.encodeResult("script", p.script, "firstNew", len(commands), "controls", controls,
		"newest", newest)
}

func (p *playground) runAll(commands []*command) {
	for _, c := range commands {
		if p.request["everyStep"] == "true" {
			p.states.Add(p.stateJSON(p.started()))
		}
		if p.state.Read(c); p.stopped {
			continue
		}
		p.stopped = p.run(c) != nil
		if name := c.Name(); !p.stopped && (name == "producer" || c.Batch != nil) {
			p.state.Epoch = int64(p.sender(c).Epoch)
		}
	}
}

// press returns the lines that a button or a flip appends, or else why there are none.
func (p *playground) press(edit string) (lines, refusal string) {
	started := p.started()
	if p.readState(started); edit == "flip" {
		lines = started.flipLines(p.request)
	} else {
		lines = p.state.Line(p.request["name"], p.request)
	}
	if lines == "" {
		return "", p.say(errCannotPress)
	}
	if _, errs := syntax.NewParser(p.words).Script([]byte(lines)); errs != nil {
		return "", strings.TrimSpace(lines) + ": " + errs[0].Message
	}
	return lines, ""
}

func (p *playground) readState(s *Session) {
	state, leader := &p.state, s.cluster.Leader()
	state.Brokers = nil
	for _, n := range s.cluster.Nodes() {
		b := control.Broker{Name: n.Name, Up: n.Up(), Isolated: n.Isolated,
			InSync: leader.Partition.ISR.Has(n.ID)}
		if state.Brokers = append(state.Brokers, b); n == leader.Node {
			state.Leader = b
		}
	}
	s.cluster.Unmetered(func() {
		offsets, _ := leader.Offsets() // a log that cannot be opened is restart's error
		state.LogStart, state.HighWatermark = offsets.Start, offsets.HighWatermark
	})
	state.Compacts, state.Batches = s.config.Settings.Compacts, len(s.sends)
	state.HasPolled = s.consumer != nil && len(s.consumer.polled) > 0
}

func (p *playground) stateJSON(s *Session) jsonenc.Object {
	p.readState(s)
	var brokers, batches jsonenc.List
	for _, n := range s.cluster.Nodes() {
		brokers = append(brokers, jsonenc.Object{"name", n.Name, "actor", brokerID(n.Name),
			"up", n.Up(), "isolated", n.Isolated,
			"ready", p.state.Ready(control.Fields{"broker": n.Name})})
	}
	for _, one := range s.sends[max(len(s.sends)-maxListedBatches, 0):] {
		b := one.batches[0].bytes
		batches = append(batches, jsonenc.Object{"batch", one.number,
			"firstSeq", int64(b.BaseSequence()), "lastSeq", int64(b.LastSequence())})
	}
	return jsonenc.Object{"ready", p.state.Ready(nil), "record", p.state.NextRecord(),
		"readyWithRecord", p.state.Ready(control.Fields{"record": "any"}),
		"brokers", brokers, "batches", batches}
}
