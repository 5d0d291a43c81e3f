package control

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/narration"
)

// SendBad is the button that sends a record on which consumers fail. It is the only button that may
// change earlier lines: see WithFailingConsumers.
const SendBad = "send-bad"

// defaultBadValue is the value that consumers fail on, unless the script names another.
const defaultBadValue = "burnt"

var noConsumerCanFail = obstacle{
	holds: func(p press) bool {
		return p.lastFailing == nil && (len(p.Consumers) == 0 || p.ConsumersLocked)
	},
	why: narration.Message{"no consumer has --fail-on", "ไม่มี consumer ที่ตั้ง --fail-on ไว้"},
}

func (p press) sendBad() string {
	if p.lastFailing == nil {
		return "send " + defaultBadValue + p.sender()
	}
	line := "send " + p.lastFailing.Get("--fail-on").Text
	if topic := topicOf(p.lastFailing); topic != event.FirstTopic {
		line += " --topic " + literal.Name(topic)
	}
	return line + p.sender()
}

func topicOf(c *syntax.Command) string {
	return cmp.Or(c.Get("--topic").Text, event.FirstTopic)
}

func canFail(line syntax.Line) bool { return has(line, "--fail-on") }

// WithFailingConsumers adds --fail-on to every consumer of a script in which none has it. Adding
// it by a restart would cause a rebalance, which would hide the effect of the bad record.
func WithFailingConsumers(script string) string {
	lines := syntax.Lines(script)
	if slices.ContainsFunc(lines, canFail) {
		return script
	}
	for i, line := range lines {
		if startsConsumer(line) {
			lines[i].Text = withLastWords(line, "--fail-on "+defaultBadValue)
		}
	}
	return join(lines)
}

// withLastWords returns the text of a line with more words at its end, before any comment.
func withLastWords(line syntax.Line, words string) string {
	values := line.Command.Values
	return line.With(words, values[len(values)-1].Name())
}

// setOnError sets what the consumers do with a bad record. For dead-letter, it also creates the
// topics that they need.
func setOnError(script, action string) string {
	var edited []syntax.Line
	for _, line := range syntax.Lines(WithFailingConsumers(script)) {
		if !canFail(line) {
			edited = append(edited, line)
			continue
		}
		topic := topicOf(line.Command) + event.DeadLetterSuffix
		if action == "dead-letter" && !createsTopic(edited, topic) {
			edited = append(edited, syntax.Lines("topic "+literal.Name(topic)+" partitions=1")...)
		}
		line = without(line, "--on-error")
		line.Text = line.With("--on-error "+quote(action), "--fail-on")
		edited = append(edited, line)
	}
	return join(edited)
}

func createsTopic(lines []syntax.Line, topic string) bool {
	return slices.ContainsFunc(lines, func(line syntax.Line) bool {
		return line.Name == "topic" && line.Command != nil && line.Command.Get("NAME").Text == topic
	})
}

// without returns a line that parses, without an option or a setting.
func without(line syntax.Line, name string) syntax.Line {
	return syntax.Lines(line.Without(name))[0]
}
