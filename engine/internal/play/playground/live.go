package playground

import (
	"cmp"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
)

// In Kafka mode the page runs the cluster by asking for a little more time, again and again. Such a
// tick, like a press, is answered with only what is new.

const maxTickMs = 60_000

var (
	errNeedsKafkaMode = narration.Message{"That needs a script with config mode=kafka.",
		"ใช้ได้เฉพาะกับ script ที่มี config mode=kafka"}
	errTick = narration.Message{"ms must be a whole number from 1 to {0}.",
		"ms ต้องเป็นจำนวนเต็มตั้งแต่ 1 ถึง {0}"}
	errFixFirst = narration.Message{"Fix line {0} first: {1}", "แก้บรรทัด {0} ก่อน: {1}"}
)

func (p *playground) isKafkaMode() bool { return control.Settings(p.lines).KafkaMode }

// fatal returns the error that keeps the script from running to its end, or nil.
func (p *playground) fatal() *run.Error {
	for _, err := range p.result().Errors {
		if err.Code != run.CodeExpect {
			return err
		}
	}
	return nil
}

// whyNotLive returns why there is no cluster to run or to change, or "".
func (p *playground) whyNotLive() string {
	if err := p.fatal(); err != nil {
		return p.words.Format(errFixFirst, strconv.Itoa(err.Line), err.Message)
	} else if !p.isKafkaMode() {
		return p.words.Format(errNeedsKafkaMode)
	}
	return ""
}

// tick lets time pass, or else returns why it cannot.
func (p *playground) tick() (refusal string, isLimit bool) {
	ms, err := strconv.ParseInt(p.request["ms"], 10, 64)
	if err != nil || ms < 1 || ms > maxTickMs {
		return p.words.Format(errTick, maxTickMs), false
	}
	if refusal = cmp.Or(p.whyNotLive(), p.rules.Refusal(control.Wait(ms))); refusal != "" {
		return refusal, false
	}
	if ms, refusal = p.Started().RoomToRun(ms); refusal != "" {
		return refusal, true
	}
	wait := control.Wait(ms)
	if last := p.amendable(); last.Name == "wait" {
		p.amend(p.parse(control.Wait(control.WaitMs(last)+ms)), p.parse(wait).Command)
	} else {
		line := p.Parser.Lines(wait)[0]
		p.script, p.lines = control.Append(p.script, wait), append(p.lines, line)
		p.stopped = line.Command == nil || p.Tick(line.Command) != nil
	}
	if p.stopped { // this one tick has exceeded a script's limit; the page keeps the script before it
		return p.words.Format(run.ErrRunBusy), true
	}
	return "", false
}

// parse reads a line without making it a part of the script.
func (p *playground) parse(line string) syntax.Line { return p.Parser.Fork().Lines(line)[0] }

// amendable returns the script's last line if a control may rewrite it, or else an empty one.
func (p *playground) amendable() syntax.Line {
	if n := len(p.lines); n > p.rules.SetupLines && !p.stopped {
		if last := p.lines[n-1]; last.Command != nil && last.Comment() == "" {
			return last
		}
	}
	return syntax.Line{}
}

// amend replaces the script's last line: see run.Session.Amend.
func (p *playground) amend(line syntax.Line, rest *syntax.Command) {
	p.script = control.Append(control.DropLastLine(p.script), line.Text)
	p.lines[len(p.lines)-1] = line
	p.state.Read(line.Command)
	p.stopped = p.Amend(line.Command, rest) != nil
}

// slide reports whether a control's text has taken the place of the last line, as that of a slider
// does when it moves again.
func (p *playground) slide(text string) bool {
	last, line := p.amendable(), p.parse(text)
	if last.Command == nil || strings.Contains(text, "\n") || !p.Supersedes(line.Command) {
		return false
	}
	if line.Command.Rate() != last.Command.Rate() {
		p.amend(line, line.Command)
	}
	return true
}

// progress is how far a session has come.
type progress struct {
	script                  string
	steps, events, problems int
}

func (p *playground) progress() progress {
	return progress{p.script, len(run.Commands(p.lines)), p.StoryEvents(),
		len(p.Errors) + len(p.Notes)}
}

// partialAnswer returns what has changed since an answer that the page has, or nil if that is more
// than one step.
func (p *playground) partialAnswer(before progress) []byte {
	now := p.progress()
	if p.request["after"] != strconv.Itoa(before.events) || now.steps > before.steps+1 ||
		now.problems > before.problems || p.whyNotLive() != "" || !p.StoryComplete() {
		return nil
	}
	var steps, told jsonenc.List
	if now.script != before.script {
		step, events := p.LastStepJSON()
		steps, told = jsonenc.List{step}, jsonenc.List{events}
	}
	return jsonenc.Append(nil, append(p.sharedJSON(before.steps),
		"from", now.steps-len(steps), "steps", steps, "story", jsonenc.Object{"steps", told}))
}

func (p *playground) clockJSON() jsonenc.Object {
	return jsonenc.Object{"events", p.StoryEvents(), "startMs", int64(sim.StartMs),
		"nowMs", p.Model().NowMs}
}
