package control

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
)

// Setting is a row of Kafka mode's settings panel. It is the producer's or the cluster's.
type Setting struct {
	Name       string
	choices    string
	ofProducer func(meta.ProducerSettings) string
	ofCluster  func(meta.Settings) string
}

// Panel lists the settings that a learner can change without typing.
var Panel = []Setting{
	{Name: "acks", choices: "0 1 all", ofProducer: Acks},
	{Name: "enable.idempotence", choices: "true false",
		ofProducer: func(s meta.ProducerSettings) string { return strconv.FormatBool(s.Idempotent) }},
	{Name: "linger.ms", choices: "0 5 100 1000 5000",
		ofProducer: func(s meta.ProducerSettings) string { return itoa(s.LingerMs) }},
	{Name: "batch.size", choices: "0 200 1024 16384",
		ofProducer: func(s meta.ProducerSettings) string { return itoa(s.BatchSize) }},
	{Name: "retries", choices: "0 3 2147483647",
		ofProducer: func(s meta.ProducerSettings) string { return itoa(s.Retries) }},
	{Name: "request.timeout.ms", choices: "1000 3000 10000 30000",
		ofProducer: func(s meta.ProducerSettings) string { return itoa(s.RequestTimeoutMs) }},
	{Name: "delivery.timeout.ms", choices: "5000 15000 45000 120000",
		ofProducer: func(s meta.ProducerSettings) string { return itoa(s.DeliveryTimeoutMs) }},

	{Name: "replicas", choices: "1 2 3 4 5",
		ofCluster: func(s meta.Settings) string { return itoa(s.Replicas) }},
	{Name: "partitions", choices: "1 2 3 4 6 8 12",
		ofCluster: func(s meta.Settings) string { return itoa(s.Partitions) }},
	{Name: "min.insync.replicas", choices: "1 2 3 4 5",
		ofCluster: func(s meta.Settings) string { return itoa(s.MinISR) }},
	{Name: "unclean.leader.election.enable", choices: "true false",
		ofCluster: func(s meta.Settings) string { return strconv.FormatBool(s.UncleanElection) }},
	{Name: "eligible.leader.replicas.version", choices: "0 1",
		ofCluster: func(s meta.Settings) string { return itoa(s.ELRVersion) }},
}

// Acks returns that setting as a script writes it.
func Acks(s meta.ProducerSettings) string {
	if s.Acks < 0 {
		return "all"
	}
	return itoa(int64(s.Acks))
}

// IsFixed reports whether the setting is one of config, and so holds from the start.
func (s Setting) IsFixed() bool { return s.ofCluster != nil }

// Value returns the one in effect.
func (s Setting) Value(producer meta.ProducerSettings, cluster meta.Settings) string {
	if s.IsFixed() {
		return s.ofCluster(cluster)
	}
	return s.ofProducer(producer)
}

// Choices returns the values to offer, among them the one in effect.
func (s Setting) Choices(value string) []string {
	all := strings.Fields(s.choices)
	if !slices.Contains(all, value) { // so it is a number
		all = append(all, value)
		slices.SortFunc(all, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	}
	return all
}

// Configure returns a script with another value of a fixed setting, and without its expect lines,
// which were about the old one.
func (s Setting) Configure(script, value string) string {
	word, isSet := s.Name+"="+quote(value), false
	lines := slices.DeleteFunc(syntax.Lines(script),
		func(line syntax.Line) bool { return line.Name == "expect" })
	for i, line := range lines {
		if line.Name == "config" && has(line, s.Name) {
			lines[i].Text, isSet = line.Replacing(s.Name, word), true
		}
	}
	if !isSet {
		lines = slices.Insert(lines, headerLength(lines), syntax.Line{Text: "config " + word})
	}
	return join(lines)
}

// ProducerLine returns the line that starts the current producer again with another value. It
// leaves out one that Java would choose anyway, since Java treats a given default more strictly.
func (s *Script) ProducerLine(setting Setting, value string) string {
	rest := s.currentProducer().WithoutSetting(setting.Name)
	line := strings.Join(rest.Echo, " ")
	if implied, _ := rest.ProducerSettings(); setting.ofProducer(implied) == value {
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
