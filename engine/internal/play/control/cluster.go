package control

import (
	"slices"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
)

// obstacle is a state of Kafka mode in which a button's line would do nothing.
type obstacle struct {
	holds func(press) bool
	why   narration.Message // {0} is the broker
}

var alreadyCutOff = narration.Message{"{0} is already cut off", "{0} ถูกตัดสายอยู่แล้ว"}

var (
	brokerStopping = obstacle{
		holds: func(p press) bool { return p.broker().Stopping },
		why:   narration.Message{"{0} is already shutting down", "{0} กำลังปิดตัวอยู่แล้ว"},
	}
	brokerIsolated = obstacle{
		holds: func(p press) bool { return p.broker().Isolated },
		why:   alreadyCutOff,
	}
	brokerCutOff = obstacle{
		holds: func(p press) bool { return p.broker().CutOff },
		why:   alreadyCutOff,
	}
	brokerConnected = obstacle{
		holds: func(p press) bool { return !p.brokerToHeal().needsHealing() },
		why:   narration.Message{"{0} is not cut off", "{0} ไม่ได้ถูกตัดสาย"},
	}
	brokerSlow = obstacle{
		holds: func(p press) bool { return p.brokerToSlow().Slow },
		why:   narration.Message{"that broker is already slow", "broker ตัวนั้นช้าอยู่แล้ว"},
	}
	controllerUp = obstacle{
		holds: func(p press) bool { return !p.ControllerDown },
		why:   narration.Message{"the controller is already running", "controller ทำงานอยู่แล้ว"},
	}
	controllerDown = obstacle{
		holds: func(p press) bool { return p.ControllerDown },
		why: narration.Message{"an election needs the controller, which is down",
			"การเลือก leader ต้องใช้ controller ซึ่งดับอยู่"},
	}
	noConsumer = obstacle{
		holds: func(p press) bool { return p.reader() == "" },
		why:   narration.Message{"no consumer is running", "ไม่มี consumer ที่ทำงานอยู่"},
	}
)

func (p press) isBlocked(button *control) bool {
	return p.KafkaMode && button.obstacle != nil && button.obstacle.holds(p)
}

// brokerToSlow returns the chosen broker, or else a follower, because a leader does not fetch.
func (p press) brokerToSlow() Broker {
	return p.chosenOr(func(b Broker) bool { return b != p.Leader && b.Up })
}

// brokerToHeal returns the chosen broker, or else a slow one, or else the leader.
func (p press) brokerToHeal() Broker {
	return p.chosenOr(func(b Broker) bool { return b.Slow })
}

func (p press) chosenOr(qualifies func(Broker) bool) Broker {
	broker, isChosen := p.chosen()
	first := slices.IndexFunc(p.Brokers, qualifies)
	if isChosen || first < 0 {
		return broker
	}
	return p.Brokers[first]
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
			line += " " + option + " " + last.Get(option).Word()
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
