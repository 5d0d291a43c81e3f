package control

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
)

// Scope says whose setting a row of the panel is.
type Scope string

// A change to the producer or the topic appends a line. A change to the consumers or the cluster
// rewrites earlier lines.
const (
	OfProducer Scope = "producer"
	OfConsumer Scope = "consumer"
	OfTopic    Scope = "topic"
	OfCluster  Scope = "cluster"
)

// Setting is a row of Kafka mode's settings panel.
type Setting struct {
	Scope      Scope
	Name       string
	choices    string
	value      func(InEffect) string
	needsGroup bool // only a member of a group has the setting
}

// InEffect holds the settings at the end of a script.
type InEffect struct {
	Producer       meta.ProducerSettings
	Consumer       *event.ConsumerStarted // nil if the script has no consumer
	OnError        string
	Topic, Cluster meta.Settings
}

// FindSetting returns a row of the panel. Without a scope, a name that both the topic and the
// cluster have means the cluster's.
func FindSetting(scope Scope, name string) (Setting, bool) {
	for _, s := range slices.Backward(Panel) {
		if s.Name == name && (s.Scope == scope || scope == "") {
			return s, true
		}
	}
	return Setting{}, false
}

// Control returns the name of the control that offers the setting.
func (s Setting) Control() string {
	if s.Name == syntax.GroupProtocol {
		return "protocol-setting"
	}
	if s.Scope == OfConsumer || s.Scope == OfTopic {
		return string(s.Scope) + "-settings"
	}
	return "settings"
}

func offsetReset(s event.LoopSettings) string {
	switch {
	case s.NeverResets:
		return "none"
	case s.ResetToLatest:
		return "latest"
	}
	return "earliest"
}

// Acks returns that setting as a script writes it.
func Acks(s meta.ProducerSettings) string {
	if s.Acks < 0 {
		return "all"
	}
	return itoa(int64(s.Acks))
}

// IsFixed reports whether the setting holds from the start, so that a change replays the run.
// A consumer's does, because restarting the consumers would itself repeat or skip records.
func (s Setting) IsFixed() bool { return s.Scope == OfCluster || s.Scope == OfConsumer }

// Value returns the value in effect, or "" if the script has nothing that the setting applies to.
func (s Setting) Value(e InEffect) string {
	switch {
	case s.Scope == OfConsumer && e.Consumer == nil:
		return ""
	case s.needsGroup && !e.Consumer.IsMember:
		return ""
	case slices.Contains(syntax.ClassicOnlySettings(), s.Name) &&
		e.Consumer.Settings.UsesConsumerProtocol:
		return ""
	}
	return s.value(e)
}

// Choices returns the values to offer, among them the one in effect.
func (s Setting) Choices(value string) []string {
	all := strings.Fields(s.choices)
	if !slices.Contains(all, value) { // a number, or a list of assignors
		all = append(all, value)
		slices.SortFunc(all, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	}
	return all
}

// Configure returns a script with another value of a fixed setting, and without its expect lines,
// which were about the old one.
func (s Setting) Configure(script, value string) string {
	lines := slices.DeleteFunc(syntax.Lines(script),
		func(line syntax.Line) bool { return line.Name == "expect" })
	switch {
	case s.Name == "--on-error":
		return setOnError(join(lines), value)
	case s.Name == syntax.GroupProtocol && slices.Contains(strings.Fields(s.choices), value):
		return join(setConsumerProtocol(lines, value == "consumer"))
	case s.Scope == OfConsumer:
		return s.setOnConsumers(lines, value)
	case s.Name == "replicas":
		return setReplicas(lines, value)
	}
	return setConfig(lines, s.Name, value)
}

func setConfig(lines []syntax.Line, name, value string) string {
	word := name + "=" + quote(value)
	isSet := false
	for i, line := range lines {
		if line.Name == "config" && has(line, name) {
			lines[i].Text = line.Replacing(name, word)
			isSet = true
		}
	}
	if !isSet {
		lines = slices.Insert(lines, headerLength(lines), syntax.Line{Text: "config " + word})
	}
	return join(lines)
}

// setReplicas sets the number of brokers. If the script gives the groups' log the usual number of
// replicas, that number follows, because with too few brokers no group would find a coordinator.
func setReplicas(lines []syntax.Line, value string) string {
	const kafkaDefault = 3
	before := Settings(lines)
	script := setConfig(lines, "replicas", value)
	lines = syntax.Lines(script)
	after := Settings(lines)
	usual := min(after.Replicas, kafkaDefault)
	if before.OffsetsReplicas != min(before.Replicas, kafkaDefault) || after.OffsetsReplicas == usual {
		return script
	}
	return setConfig(lines, offsetsReplicas, itoa(usual))
}

// setOnConsumers writes the setting on the line of every consumer that can have it.
func (s Setting) setOnConsumers(lines []syntax.Line, value string) string {
	if !slices.Contains(strings.Fields(s.choices), value) {
		value = quote(value)
	}
	word := s.Name + "=" + value
	for i, line := range lines {
		if !startsConsumer(line) || s.needsGroup && !has(line, "--group") {
			continue
		}
		if s.Name == "enable.auto.commit" { // these options could contradict it
			line = without(line, "--auto-commit")
			line = without(line, "--commit")
		}
		if has(line, s.Name) {
			lines[i].Text = line.Replacing(s.Name, word)
		} else {
			lines[i].Text = withLastWords(line, word)
		}
	}
	return join(lines)
}

// TopicLine returns the line that changes the setting of a topic.
func (s Setting) TopicLine(topic, value string) string {
	return "topic " + literal.Name(topic) + " " + s.Name + "=" + quote(value)
}

// OnError returns what the consumers do with a bad record.
func (s *Script) OnError() string {
	if s.lastFailing == nil || !s.lastFailing.Has("--on-error") {
		return "retry"
	}
	return s.lastFailing.Get("--on-error").Text
}

// ProducerLine returns the line that starts the current producer again with another value. It
// leaves out one that Java would choose anyway, since Java treats a given default more strictly.
func (s *Script) ProducerLine(setting Setting, value string) string {
	rest := s.currentProducer().WithoutSetting(setting.Name)
	line := strings.Join(rest.Echo, " ")
	implied, _ := rest.ProducerSettings()
	if setting.value(InEffect{Producer: implied}) == value {
		return line
	}
	return line + " " + setting.Name + "=" + quote(value)
}

// ProducerSettings returns those in effect for the current producer.
func (s *Script) ProducerSettings() meta.ProducerSettings {
	settings, _ := s.currentProducer().ProducerSettings()
	return settings
}

func (s *Script) currentProducer() *syntax.Command {
	if s.lastProducer == nil {
		return syntax.Lines("producer app")[0].Command
	}
	return s.lastProducer
}
