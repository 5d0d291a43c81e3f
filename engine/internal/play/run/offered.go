package run

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/view/story"
)

// maxOffered is how many consumers, producers and groups the story answers for, since not all of
// them have a limit of their own.
const maxOffered = 2 * maxMembers

// sampleGroup stands in for a group while the script has none, so that reset is listed.
const sampleGroup = "cooks"

func newest[T any](all []T) []T { return all[max(len(all)-maxOffered, 0):] }

// commandsJSON asks the checks that a run would make about each sample line.
func (s *Session) commandsJSON() (all jsonenc.Array) {
	tried := map[string]bool{}
	try := func(line string, actor, partition any) {
		if tried[line] { // kill has several templates
			return
		}
		tried[line] = true
		c, _ := s.Parser.Fork().Line(line)
		if c == nil { // the command needs a name or the other mode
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
		hasPartitions := s.model.IsPartitioned() && syntax.TakesPartition(template)
		for i, line := range lines {
			try(line, actors[i], nil)
			if !hasPartitions {
				continue
			}
			for _, p := range s.model.Partitions {
				try(line+" "+logOptionsOf(p), actors[i], p.Name)
			}
		}
	}
	return all
}

// forActors fills in a template without an actor, and with each one of its kind.
func (s *runner) forActors(template string) (lines []string, actors []any) {
	if strings.Contains(template, "{group}") {
		lines = s.forGroups(template)
		return lines, make([]any, len(lines)) // a group is not an actor
	}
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
	for _, c := range newest(s.model.Consumers) {
		fill(event.ConsumerRole, c.Name)
	}
	for _, p := range newest(s.model.Producers) {
		fill(event.ProducerRole, p.Name)
	}
	if len(bare) == 1 && len(s.model.Consumers) == 0 &&
		strings.HasSuffix(template, bare[0]+" {consumer}") {
		lines[0] += " " + defaultConsumer // a sample, so that the command is listed
	}
	return lines, actors
}

func (s *runner) forGroups(template string) (lines []string) {
	groups := newest(s.names("group"))
	if len(groups) == 0 {
		groups = []string{sampleGroup}
	}
	for _, name := range groups {
		lines = append(lines, strings.Replace(template, "{group}", name, 1))
	}
	return lines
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
