package run

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/story"
)

// maxOfferedConsumers is how many of the newest consumers the story answers for. Those without a
// group have no limit of their own.
const maxOfferedConsumers = 2 * maxMembers

// commandsJSON asks the checks that a run would make about each sample line.
func (s *Session) commandsJSON() (all jsonenc.Array) {
	tried := map[string]bool{}
	try := func(line string, actor, partition any) {
		if tried[line] { // kill has two templates
			return
		}
		tried[line] = true
		c, _ := s.Parser.Fork().Line(line)
		if c == nil { // the command needs a name or the other mode, or takes no partition
			return
		}
		var impossible any
		if err := s.whyNot(c); err != nil {
			impossible = err.Message
		}
		all.Add(jsonenc.Object{"line", line, "name", c.Name(), "actor", actor, "partition", partition,
			"impossible", impossible})
	}
	for _, template := range syntax.Samples() {
		lines, actors := s.forActors(template)
		for i, line := range lines {
			if try(line, actors[i], nil); !s.model.IsPartitioned() {
				continue
			}
			for _, p := range s.model.Partitions {
				try(line+" --topic "+p.Topic.Name+" --partition "+itoa(int64(p.Index)), actors[i], p.Name)
			}
		}
	}
	return all
}

// forActors fills in a template without an actor, and with each one of its kind.
func (s *runner) forActors(template string) (lines []string, actors []any) {
	bare := slices.DeleteFunc(strings.Fields(template),
		func(word string) bool { return word == "--on" || word == "--from" || word[0] == '{' })
	lines, actors = []string{strings.Join(bare, " ")}, []any{nil}
	fill := func(role event.Role, name string) {
		if before, after, ok := strings.Cut(template, "{"+string(role)+"}"); ok {
			lines = append(lines, before+name+after)
			actors = append(actors, story.ActorID(event.Actor{Role: role, Name: name}))
		}
	}
	for _, n := range s.model.Brokers {
		fill(event.BrokerRole, n.Name)
	}
	for _, c := range s.model.Consumers[max(len(s.model.Consumers)-maxOfferedConsumers, 0):] {
		fill(event.ConsumerRole, c.Name)
	}
	if len(bare) == 1 && len(s.model.Consumers) == 0 &&
		strings.HasSuffix(template, bare[0]+" {consumer}") {
		lines[0] += " " + defaultConsumer // a sample, so that the command is listed
	}
	return lines, actors
}

// WhyNot returns the error that a line would get, or "" if it can run or parses in neither mode.
func (s *Session) WhyNot(line string) string {
	if c, err := s.Parser.Fork().Line(line); err != nil && err.OtherMode {
		return err.Message
	} else if c != nil {
		if err := s.whyNot(c); err != nil {
			return err.Message
		}
	}
	return ""
}
