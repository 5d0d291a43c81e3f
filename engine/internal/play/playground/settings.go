package playground

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

var (
	errNoSetting = narration.Message{"The settings panel has no {0}.", "แผงตั้งค่าไม่มี {0}"}
	errLocked    = narration.Message{"This lesson fixes {0}.", "บทเรียนนี้ล็อกค่า {0} ไว้"}
	errBreaks    = narration.Message{"With {0}={1}, the script would fail at “{2}”: {3}.",
		"ถ้าใช้ {0}={1} script จะติดที่ “{2}”: {3}"}
	errTooLong = narration.Message{"With {0}={1}, this run is too long to replay. Reset it first.",
		"ถ้าใช้ {0}={1} รอบนี้จะยาวเกินกว่าจะรันใหม่ได้ ให้กดล้างค่าก่อน"}
	errNamesBroker = narration.Message{
		"The script has “{0}”, so it needs broker {1}. Undo or remove that line first.",
		"ใน script มี “{0}” จึงต้องมี broker {1} ให้เอาบรรทัดนั้นออกก่อน"}

	summaryOfOne = narration.Message{"acks={0} · 1 replica", "acks={0} · 1 replica"}
	summary      = narration.Message{"acks={0} · {1} replicas, at least {2} in sync",
		"acks={0} · {1} replica ต้อง in sync อย่างน้อย {2}"}
)

// setting returns the one that the request changes, if any.
func (p *playground) setting() (s control.Setting, ok bool) {
	for _, s := range control.Panel {
		if p.request["edit"] == "setting" && s.Name == p.request["name"] {
			return s, true
		}
	}
	return s, false
}

// setProducer starts the producer again with the request's setting, or else returns why it cannot.
func (p *playground) setProducer() (refusal string) {
	setting, ok := p.setting()
	if !ok {
		return p.words.Format(errNoSetting, strconv.Quote(p.request["name"]))
	} else if refusal := p.whyNotLive(); refusal != "" {
		return refusal
	}
	line := p.state.ProducerLine(setting, p.request["value"])
	if _, err := p.Parser.Fork().Line(line); err != nil {
		return err.Message // without the line, since the panel shows it beside the setting
	}
	return p.write(line)
}

// configure plays the script with the request's value of a fixed setting, or else returns why it
// cannot.
func (p *playground) configure(s control.Setting) (refusal string) {
	own, _ := p.rules.Own(p.script)
	value := p.request["value"]
	p.script = p.rules.Setup() + s.Configure(own, value)
	fits := p.WithinRunLimit(func() { p.add(p.script) })
	if p.isLocked(s, value) {
		return p.words.Format(errLocked, s.Name)
	} else if !fits {
		return p.words.Format(errTooLong, s.Name, value)
	} else if err := p.fatal(); err != nil {
		line := p.lines[err.Line-1]
		text := strings.TrimSpace(line.Text)
		if c := line.Command; c != nil && len(c.Broker().Text) == 1 &&
			p.Model().Broker(c.Broker().Text) == nil {
			return p.words.Format(errNamesBroker, text, c.Broker().Text)
		}
		return p.words.Format(errBreaks, s.Name, value, text, err.Message)
	}
	return p.whyNotLive()
}

// isLocked reports whether the lesson's setup or its commands rule out a change.
func (p *playground) isLocked(s control.Setting, value string) bool {
	if !s.IsFixed() {
		return p.rules.Refusal("producer") != ""
	}
	starts := func(line syntax.Line) bool { return !line.IsBlank && line.Name != "config" }
	return slices.ContainsFunc(p.lines[:p.rules.SetupLines], starts) ||
		p.rules.Refusal(s.Configure("", value)) != ""
}

func (p *playground) settingsJSON(m *model.Model) jsonenc.Object {
	var all jsonenc.List
	producer := p.state.ProducerSettings()
	for _, s := range control.Panel {
		value, scope, offBy := s.Value(producer, m.Settings), "producer", ""
		if s.IsFixed() {
			scope = "cluster"
		} else if s.Name == "enable.idempotence" {
			offBy = producer.IdempotenceOffBy
		}
		all = append(all, jsonenc.Object{"name", s.Name, "scope", scope, "value", value,
			"choices", s.Choices(value), "isLocked", p.isLocked(s, value), "offBy", offBy})
	}
	text := summaryOfOne
	if m.IsReplicated() {
		text = summary
	}
	return jsonenc.Object{"settings", all, "summary",
		p.words.Format(text, control.Acks(producer), len(m.Brokers), m.Partitions[0].MinISR())}
}
