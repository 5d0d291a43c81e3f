package playground

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/control"
	"kaenlog/engine/internal/syntax"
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
	if p.request["edit"] != "setting" {
		return s, false
	}
	return control.FindSetting(control.Scope(p.request["scope"]), p.request["name"])
}

// appendSetting appends the line that changes a setting of the producer or the topic, or else
// returns why it cannot.
func (p *playground) appendSetting() (refusal string) {
	setting, ok := p.setting()
	if !ok {
		return p.words.Format(errNoSetting, strconv.Quote(p.request["name"]))
	} else if refusal := p.whyNotLive(); refusal != "" {
		return refusal
	}
	started := p.Started()
	var line string
	if setting.Scope == control.OfTopic {
		line = setting.TopicLine(panelTopic(started.Model()).Name, p.request["value"])
	} else {
		line = p.state.ProducerLine(setting, p.request["value"])
	}
	if _, err := p.Parser.Fork().Line(line); err != nil {
		return err.Message // without the line, since the panel shows it beside the setting
	}
	if why := started.WhyNot(line); why != "" {
		return p.rules.NotNow(why)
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
	switch s.Scope {
	case control.OfProducer, control.OfTopic:
		return p.rules.Refusal(string(s.Scope)) != ""
	case control.OfConsumer:
		return p.areConsumersLocked()
	}
	starts := func(line syntax.Line) bool { return !line.IsBlank && line.Name != "config" }
	return slices.ContainsFunc(p.lines[:p.rules.SetupLines], starts) ||
		p.rules.Refusal(s.Configure("", value)) != ""
}

// areConsumersLocked reports whether the lesson forbids changing the lines that start consumers.
// Their settings are then fixed, and send-bad works only if the author gave one --fail-on.
func (p *playground) areConsumersLocked() bool {
	isConsumer := func(line syntax.Line) bool { return line.Name == "consumer" }
	return slices.ContainsFunc(syntax.Lines(p.rules.Setup()), isConsumer) ||
		p.rules.Refusal("consumer") != ""
}

// prepareBadRecord makes the consumers fail on the bad record, if the request sends one.
func (p *playground) prepareBadRecord() {
	if p.request["name"] != control.SendBad || p.areConsumersLocked() {
		return
	}
	own, _ := p.rules.Own(p.script)
	p.script = p.rules.Setup() + control.WithFailingConsumers(own)
}

// panelTopic returns the topic that the panel changes: the first that has had a record, or else the
// default topic.
func panelTopic(m *model.Model) *model.Topic {
	for _, partition := range m.Partitions {
		if partition.Leader.Bounds().End > 0 {
			return partition.Topic
		}
	}
	return m.Topics[0]
}

// inEffect returns the values that the panel shows. The consumer's are those of the newest member,
// or of the first consumer if there is no member.
func (p *playground) inEffect(m *model.Model) control.InEffect {
	e := control.InEffect{
		Producer: p.state.ProducerSettings(),
		OnError:  p.state.OnError(),
		Topic:    panelTopic(m).Settings,
		Cluster:  m.Settings,
	}
	for _, c := range m.Consumers {
		if c.IsMember || e.Consumer == nil {
			e.Consumer = &c.ConsumerStarted
		}
	}
	return e
}

func (p *playground) settingsJSON(m *model.Model) jsonenc.Object {
	var all jsonenc.List
	inEffect := p.inEffect(m)
	producer := inEffect.Producer
	for _, s := range control.Panel {
		value := s.Value(inEffect)
		if value == "" {
			continue
		}
		offBy := ""
		if s.Name == "enable.idempotence" {
			offBy = producer.IdempotenceOffBy
		}
		all = append(all, jsonenc.Object{
			"name", s.Name,
			"scope", string(s.Scope),
			"control", s.Control(),
			"value", value,
			"choices", s.Choices(value),
			"isLocked", p.isLocked(s, value),
			"offBy", offBy,
		})
	}
	topic := panelTopic(m)
	text := summaryOfOne
	if m.IsReplicated() {
		text = summary
	}
	return jsonenc.Object{"settings", all, "topic", topic.Name, "summary",
		p.words.Format(text, control.Acks(producer), len(m.Brokers), topic.Partitions[0].MinISR())}
}
