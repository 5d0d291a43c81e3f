package control

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/syntax"
)

// kafkaOptions replace options in Kafka mode, where two are settings that are on by default.
var kafkaOptions = []option{
	clientSwitch("idempotent", "producer app", "enable.idempotence", func(c *syntax.Command) bool {
		settings, _ := c.ProducerSettings()
		return settings.Idempotent
	}),
	clientSwitch("auto-commit", "consumer "+firstMember+" --group "+firstGroup, "enable.auto.commit",
		(*syntax.Command).AutoCommits),
	readCommittedSwitch,
}

// clientSwitch is on unless a client has its setting off. Without any client of its kind, turning
// it off starts the first.
func clientSwitch(control, first, setting string, isOn func(*syntax.Command) bool) option {
	command, _, _ := strings.Cut(first, " ")
	starts := func(l syntax.Line) bool { return l.Command != nil && l.Name == command }
	isOff := func(l syntax.Line) bool { return starts(l) && !isOn(l.Command) }
	return option{control,
		func(lines []syntax.Line) bool { return !slices.ContainsFunc(lines, isOff) },
		func(lines []syntax.Line, on bool) []syntax.Line {
			if !slices.ContainsFunc(lines, starts) {
				lines = slices.Insert(lines, headerLength(lines), syntax.Lines(first)...)
			}
			for i, line := range lines {
				if !starts(line) {
					continue
				}
				for _, name := range []string{setting, "--" + control} {
					line = syntax.Lines(line.Without(name))[0]
				}
				lines[i].Text = line.With(setting+"="+strconv.FormatBool(on), "NAME")
			}
			return lines
		}}
}

// loopWords returns the words of a consumer command that only Kafka mode has, each after a space.
// It leaves out the rate, which can change.
func loopWords(c *syntax.Command) (words string) {
	for i, v := range c.Values {
		if v.NeedsKafkaMode() && v.Name() != "--rate" {
			words += " " + c.Echo[1+i]
		}
	}
	return words
}

// Loop returns the words for a consumer's present rate, and the settings that it last started with.
func (s *Script) Loop(consumer string, rate int64) string {
	if rate == event.AtOnce {
		return s.loops[consumer]
	}
	return " --rate " + syntax.RateText(rate) + "/s" + s.loops[consumer]
}
