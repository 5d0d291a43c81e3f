package control

import (
	"slices"

	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/narration"
)

// kafkaButtons are those that only Kafka mode has, and those that differ in it. The engine and
// obstacles say when they can work.
var kafkaButtons = []button{
	{"stop", nil, func(p press) string { return "stop" + p.on() }},
	{"kill", nil, func(p press) string { return "kill" + p.on() }},
	{"crash", nil, func(p press) string { return "crash" + p.on() }},
	{"isolate-controller", nil,
		func(p press) string { return "isolate " + p.broker().Name + " --controller" }},
	{"crash-controller", nil, fixed("crash controller")},
	{"restart-controller", nil, fixed("restart controller")},
	{"elect-preferred", nil, fixed("elect --preferred")},
	{"elect-unclean", nil, fixed("elect --unclean")},
	{"add-member", nil, func(p press) string { return p.memberLike(p.fields) }},
	{"load", nil, press.load},
	{"rate", nil, press.rate},
}

var allKafkaButtons = append(slices.DeleteFunc(slices.Clone(buttons),
	func(b button) bool { return findButton(kafkaButtons, b.name) != nil }), kafkaButtons...)

// obstacle is a state of Kafka mode in which a button's line would do nothing.
type obstacle struct {
	holds func(press) bool
	why   narration.Message // {0} is the broker
}

var (
	noController = obstacle{func(p press) bool { return p.ControllerDown },
		narration.Message{"an election needs the controller, which is down",
			"การเลือก leader ต้องใช้ controller ซึ่งดับอยู่"}}
	isCutOff = narration.Message{"{0} is already cut off", "{0} ถูกตัดสายอยู่แล้ว"}
)

var obstacles = map[string]obstacle{
	"stop": {func(p press) bool { return p.broker().Stopping },
		narration.Message{"{0} is already shutting down", "{0} กำลังปิดตัวอยู่แล้ว"}},
	"isolate":            {func(p press) bool { return p.broker().Isolated }, isCutOff},
	"isolate-controller": {func(p press) bool { return p.broker().CutOff }, isCutOff},
	"heal": {func(p press) bool { return !p.broker().Isolated },
		narration.Message{"{0} is not cut off", "{0} ไม่ได้ถูกตัดสาย"}},
	"restart-controller": {func(p press) bool { return !p.ControllerDown },
		narration.Message{"the controller is already running", "controller ทำงานอยู่แล้ว"}},
	"elect-preferred": noController,
	"elect-unclean":   noController,
	"rate": {func(p press) bool { return p.reader() == "" },
		narration.Message{"no consumer is running", "ไม่มี consumer ที่ทำงานอยู่"}},
}

func (p press) isBlocked(button string) bool {
	o, ok := obstacles[button]
	return ok && p.KafkaMode && o.holds(p)
}

// load keeps the topic and the keys of the producer's last load.
func (p press) load() string {
	line, kept := "load "+p.fields["rate"]+"/s", []string{"--topic", "--keys"}
	if p.fields["rate"] == "0" {
		line, kept = "load 0", kept[:1]
	}
	name := p.producer().Name
	if len(p.Producers) > 1 {
		line += " --from " + name
	}
	for _, option := range kept {
		if last := p.loads[name]; last != nil && last.Has(option) {
			line += " " + option + " " + last.Get(option).Text
		}
	}
	return line
}

func (p press) rate() string { return "rate " + p.reader() + " " + p.fields["rate"] + "/s" }

// reader returns the chosen group, or the consumer if it has none; or "" unless somebody runs.
func (p press) reader() string {
	group := p.chosenGroup(p.fields)
	if c := p.consumer(); group == "" && !c.isMember() && !c.Closed {
		return c.Name
	}
	for _, c := range slices.Backward(p.Consumers) {
		if c.isMember() && !c.Closed && (c.Group == group || group == "") {
			return c.Group
		}
	}
	return ""
}

// chosenGroup returns the group that the fields name, or that of their member, or "".
func (s *State) chosenGroup(fields Fields) string {
	for _, c := range s.Consumers {
		if c.Name == fields["member"] {
			return c.Group
		}
	}
	return fields["group"]
}

// Wait returns the line that waits for some time.
func Wait(ms int64) string {
	if ms%1000 == 0 {
		return "wait " + itoa(ms/1000) + "s"
	}
	return "wait " + itoa(ms) + "ms"
}

// WaitMs returns how long a line waits, which is 0 for most.
func WaitMs(line syntax.Line) int64 {
	if line.Name != "wait" || line.Command == nil {
		return 0
	}
	return line.Command.Get("DURATION").N
}

// Cut returns a script up to some time after its start, with the commands at that very time.
func Cut(script string, ms int64) string {
	lines := syntax.Lines(script)
	for i, line := range lines {
		switch waits := WaitMs(line); {
		case waits <= ms:
			ms -= waits
		case ms == 0:
			return join(lines[:i])
		default:
			return Append(join(lines[:i]), Wait(ms))
		}
	}
	return script
}
