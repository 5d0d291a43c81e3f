package control

import (
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
)

// The first transactional producer that a control starts.
const firstTill = "till"

// Producer is the state of one producer. Its names are written as in a script.
type Producer struct {
	Name   string
	ID     string // its transactional id, or ""
	Killed bool
}

// Topic is a topic, with the log start offset of each partition.
type Topic struct {
	Name      string
	LogStarts []int64
}

func (p Producer) isTransactional() bool { return p.ID != "" }

// start returns the line that starts a transactional producer.
func (p Producer) start() string {
	line := "producer " + p.Name + " --transactional"
	if p.ID != p.Name {
		line += " --id " + p.ID
	}
	return line
}

// producer returns the producer that the reader chose, or else the current one. It has no name if
// there is none.
func (p press) producer() Producer {
	for _, each := range p.Producers {
		if each.Name == p.fields["producer"] {
			return each
		}
	}
	return p.Sender
}

func (p press) isTransactional() bool { return p.producer().isTransactional() }

// sender returns the option that names the chosen producer, unless it is the current one.
func (p press) sender() string {
	if chosen := p.producer(); chosen != p.Sender {
		return " --from " + chosen.Name
	}
	return ""
}

// topic returns the topic that the reader chose, or else the default one, and the option for it.
func (p press) topic() (chosen Topic, option string) {
	for _, t := range p.Topics[1:] {
		if t.Name == p.fields["topic"] {
			return t, " --topic " + literal.Name(t.Name)
		}
	}
	return p.Topics[0], ""
}

func (p press) runs(line string) bool { return p.WhyNot(line) == "" }

func (p press) hasTransactions() bool {
	return slices.ContainsFunc(p.Producers, Producer.isTransactional)
}

// begin starts a transactional producer first, if the chosen one is not.
func (p press) begin() string {
	if !p.isTransactional() {
		return p.startTransactional() + "\ntxn begin"
	}
	return "txn begin" + p.sender()
}

func firstLine(lines string) string {
	first, _, _ := strings.Cut(lines, "\n")
	return first
}

// startTransactional restarts the chosen producer if it is transactional, and else starts one.
func (p press) startTransactional() string {
	if p.isTransactional() {
		return p.producer().start()
	}
	name := p.freeName(firstTill)
	return Producer{Name: name, ID: name}.start()
}

// startRival starts another producer with the transactional id of the chosen one.
func (p press) startRival() string {
	chosen := p.producer()
	if !isBare(chosen.Name) {
		chosen.Name = firstTill
	}
	return Producer{Name: p.freeName(chosen.Name), ID: chosen.ID}.start()
}

func (p press) freeName(name string) string {
	for slices.ContainsFunc(p.Producers,
		func(each Producer) bool { return each.Name == name || each.ID == name }) {
		name = nextName(name)
	}
	return name
}

func (p press) addOffsets() string {
	line := "txn offsets" + p.sender()
	if c := p.consumer(); c.Name != "" && len(p.Consumers) > 1 {
		line += " --consumer " + c.Name
	}
	return line
}

// fetchAll returns the lines that read each partition of the chosen topic from its start.
func fetchAll(isolation string) func(press) string {
	return func(p press) string {
		var lines []string
		t, option := p.topic()
		for i, start := range t.LogStarts {
			line := "fetch " + itoa(start) + option
			if len(t.LogStarts) > 1 {
				line += " --partition " + strconv.Itoa(i)
			}
			lines = append(lines, line+" --isolation "+isolation+p.fetcher(isolation == readCommitted))
		}
		return strings.Join(lines, "\n")
	}
}

const readCommitted, readUncommitted = "read_committed", "read_uncommitted"

func readsCommitted(line syntax.Line) bool {
	return line.Name == "consumer" && has(line, "--isolation") &&
		line.Command.Get("--isolation").Text == readCommitted
}

// setReadCommitted changes the lines that start consumers. To turn it on without any, it adds one.
func setReadCommitted(lines []syntax.Line, isOn bool) []syntax.Line {
	const option = " --isolation " + readCommitted
	hasConsumers := false
	for i, line := range lines {
		if line.Name != "consumer" || line.Command == nil {
			continue
		}
		hasConsumers = true
		if lines[i].Text = line.Without("--isolation"); isOn {
			lines[i].Text = syntax.Lines(lines[i].Text)[0].With(option[1:], "NAME")
		}
	}
	if !hasConsumers {
		return append(lines, syntax.Line{Text: firstConsumer + option})
	}
	return lines
}
