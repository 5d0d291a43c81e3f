package control

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
)

// This file has the rules of the buttons that kill, stop and start the clients of Kafka mode.

var (
	nameIsTaken = narration.Message{
		"kill would act on a broker or a consumer with the same name, so rename this client",
		"kill จะไปโดน broker หรือ consumer ที่ชื่อซ้ำกัน ให้เปลี่ยนชื่อ client ตัวนี้ก่อน"}

	consumerNameTaken = obstacle{
		holds: func(p press) bool { return p.isBrokerName(p.consumer().Name) },
		why:   nameIsTaken,
	}
	producerNameTaken = obstacle{
		holds: func(p press) bool {
			name := p.producer().Name
			hasName := func(c Consumer) bool { return c.Name == name }
			return p.isBrokerName(strings.ToUpper(name)) || slices.ContainsFunc(p.Consumers, hasName)
		},
		why: nameIsTaken,
	}
)

func (p press) isBrokerName(name string) bool {
	return slices.ContainsFunc(p.Brokers, func(b Broker) bool { return b.Name == name })
}

// startProducer starts a killed producer again, with its settings and its loads.
func (p press) startProducer() string {
	name := p.producer().Name
	lines := []string{"producer " + name}
	if last := p.producers[name]; last != nil {
		lines[0] = strings.Join(last.Echo, " ")
	}
	for _, load := range p.activeLoads {
		if load.producer == name {
			lines = append(lines, strings.Join(load.command.Echo, " "))
		}
	}
	return strings.Join(lines, "\n")
}

// activeLoad is a load command that no later load command has replaced or stopped.
type activeLoad struct {
	producer string
	command  *syntax.Command
}

func (s *Script) readLoad(c *syntax.Command) {
	producer := cmp.Or(c.Get("--from").Text, s.currentProducer().Get("NAME").Text)
	stops := c.Rate() == 0
	s.activeLoads = slices.DeleteFunc(s.activeLoads, func(load activeLoad) bool {
		matchesProducer := load.producer == producer || stops && !c.Has("--from")
		matchesTopic := topicOf(load.command) == topicOf(c) || stops && !c.Has("--topic")
		return matchesProducer && matchesTopic
	})
	if !stops {
		s.loads[producer] = c
		s.activeLoads = append(s.activeLoads, activeLoad{producer, c})
	}
}

// stopGroup closes each running consumer in the chosen consumer's group.
func (p press) stopGroup() string {
	var lines []string
	for _, c := range p.Consumers {
		if c.Group == p.consumer().Group && c.isRunning() {
			lines = append(lines, "leave "+c.Name)
		}
	}
	return strings.Join(lines, "\n")
}

// startGroup starts each ended consumer in the chosen consumer's group again.
func (p press) startGroup() string {
	var lines []string
	for _, c := range p.Consumers {
		if c.Group == p.consumer().Group && c.Closed {
			lines = append(lines, c.start())
		}
	}
	return strings.Join(lines, "\n")
}

// resetOffsets names the chosen consumer's group. A consumer that is not a member commits under its
// own name.
func (p press) resetOffsets() string {
	c := p.consumer()
	return "reset " + cmp.Or(c.Group, c.Name) + " " + cmp.Or(p.fields["reset-to"], "earliest")
}

func startsConsumer(line syntax.Line) bool { return line.Command != nil && line.Name == "consumer" }
