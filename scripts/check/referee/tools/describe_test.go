package tools

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/check/referee/realkafka"
	"kaenlog/scripts/check/referee/recording"
)

// replacements remove what differs between any two brokers, and the wording of a broker's messages.
// The exception that carries such a message is compared.
var replacements = []struct {
	pattern *regexp.Regexp
	with    string
}{
	{regexp.MustCompile(`(TopicId|Cluster ID): \S+`), "$1: (id)"},
	{regexp.MustCompile(`(executing topic command : |failed due to \S+Exception: ).+`), "${1}(text)"},
	{regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`), "(uuid)"},
	// In the consumer protocol, the client makes up its member id.
	{regexp.MustCompile(` [\w+/-]{22}=* ((one )?/127)`), " (member) $1"},
	{regexp.MustCompile(`(Timestamp(?:Ms)?["=:]+|CreateTime: )\d{13}`), "${1}(time)"},
	// The formatters end no line.
	{regexp.MustCompile(`\}\{"key"`), "}\n{\"key\""},
	// Kafka's batches depend on timing, and so do the sequences, which no producer has set.
	{regexp.MustCompile(`(?m)^(Dumping|baseOffset:) .*\n`), ""},
	{regexp.MustCompile(` sequence: -?\d+`), ""},
}

var (
	exception = regexp.MustCompile(`\b(?:ERROR|[\w.]+Exception)\b`)
	setting   = regexp.MustCompile(`^  (\S+?)=(.*) sensitive=(.*) synonyms=(.*)`)
)

// describe returns the exit status, each line of standard output, and the errors on standard error.
// A setting's key is its name, so that one more or less shifts no other line.
func (b *target) describe(tool string, r realkafka.ToolResult) (facts recording.Facts) {
	facts.Add("status", r.Status)
	self := regexp.MustCompile(`(Leader:|Replicas:|Isr:|broker) ` + b.nodeID + `\b`)
	out := self.ReplaceAllString(r.Stdout, "$1 (self)")
	if tool == "kafka-consumer-groups" { // the widths of its columns depend on the port
		out = regexp.MustCompile(` +`).ReplaceAllString(out, " ")
		out = strings.ReplaceAll(out, b.addr+" ("+b.nodeID+")", "(self)")
	}
	if out = b.nameProducers(out); tool == "kafka-transactions" {
		out = b.transactionsTable(out)
	}
	for _, r := range replacements {
		out = r.pattern.ReplaceAllString(out, r.with)
	}
	number := 0
	for line := range strings.Lines(out) {
		line = strings.TrimRight(line, "\r\n")
		if m := setting.FindStringSubmatch(line); m != nil {
			facts.Add(fmt.Sprintf("line %d: %s", number, m[1]), m[2])
			facts.Add(fmt.Sprintf("line %d: %s sensitive", number, m[1]), m[3])
			facts.Add(fmt.Sprintf("line %d: %s synonyms", number, m[1]), m[4])
			continue
		}
		number++
		line, settings, _ := strings.Cut(line, "\tConfigs: ")
		line, elr, hasELR := strings.Cut(line, "\tElr: ")
		if facts.Add(fmt.Sprint("line ", number), line); hasELR {
			facts.Add(fmt.Sprintf("line %d: Elr", number), elr)
		}
		for pair := range strings.FieldsFuncSeq(settings, func(r rune) bool { return r == ',' }) {
			name, value, _ := strings.Cut(pair, "=")
			facts.Add(fmt.Sprintf("line %d: %s", number, name), value)
		}
	}
	errs := exception.FindAllString(r.Stderr, -1)
	slices.Sort(errs)
	facts.Add("errors", slices.Compact(errs))
	return facts
}
