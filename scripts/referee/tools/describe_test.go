package tools

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"kaenlog/scripts/internal/realkafka"
	"kaenlog/scripts/internal/recording"
)

// replacements remove what differs between any two brokers, and the wording of a broker's messages.
// The exception that carries such a message is compared.
var replacements = []struct {
	pattern *regexp.Regexp
	with    string
}{
	{regexp.MustCompile(`(TopicId|Cluster ID): \S+`), "$1: (id)"},
	{regexp.MustCompile(`(Error while executing topic command : ).+`), "${1}(text)"},
}

var (
	exception = regexp.MustCompile(`\b(?:ERROR|[\w.]+Exception)\b`)
	setting   = regexp.MustCompile(`^  (\S+?)=(.*) sensitive=(.*) synonyms=(.*)`)
)

// describe returns the exit status, each line of standard output, and the errors on standard error.
// A setting's key is its name, so that one more or less shifts no other line.
func (b target) describe(r realkafka.ToolResult) (facts recording.Facts) {
	facts.Add("status", r.Status)
	self := regexp.MustCompile(`(Leader:|Replicas:|Isr:|broker) ` + b.nodeID + `\b`)
	out := self.ReplaceAllString(r.Stdout, "$1 (self)")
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
