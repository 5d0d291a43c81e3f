package control

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
)

func hasIdempotence(producer *syntax.Command) bool {
	settings, _ := producer.ProducerSettings()
	return settings.Idempotent
}

// clientSwitch returns a switch for a client's setting that is on by default in Kafka mode, and
// that flag also turns on. The switch is on unless some client has the setting off. If the script
// has no client of that kind, turning the switch off adds the line firstClient.
func clientSwitch(flag, firstClient, setting string, isOn func(*syntax.Command) bool) *option {
	command, _, _ := strings.Cut(firstClient, " ")
	starts := func(l syntax.Line) bool { return l.Command != nil && l.Name == command }
	isOff := func(l syntax.Line) bool { return starts(l) && !isOn(l.Command) }
	set := func(lines []syntax.Line, on bool) []syntax.Line {
		if !slices.ContainsFunc(lines, starts) {
			lines = slices.Insert(lines, headerLength(lines), syntax.Lines(firstClient)...)
		}
		for i, line := range lines {
			if !starts(line) {
				continue
			}
			for _, name := range []string{setting, flag} {
				line = without(line, name)
			}
			lines[i].Text = line.With(setting+"="+strconv.FormatBool(on), "NAME")
		}
		return lines
	}
	return &option{
		isOn: func(lines []syntax.Line) bool { return !slices.ContainsFunc(lines, isOff) },
		set:  set,
	}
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
	return " --rate " + event.RateText(rate) + "/s" + s.loops[consumer]
}
