package cluster

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// This file removes from a tool's output what must differ between two clusters. Kafka's output and
// ours pass through the same functions.

var (
	columnHeading = regexp.MustCompile(`\S+( \(ID\))? *`)
	memberUUID    = regexp.MustCompile(`-[0-9a-f]{8}(-[0-9a-f-]{27})?$`)
	base64UUID    = regexp.MustCompile(`^[\w-]{22}$`)
	clientAddress = regexp.MustCompile(`^/\d+(\.\d+){3}$`)
	brokerAddress = regexp.MustCompile(`^\S+:\d+  \((\d)\)$`)
	brokerLetters = strings.NewReplacer("0", "A", "1", "B", "2", "C")
)

// notices has Kafka's wording and ours for each warning and error.
var notices = []struct{ meaning, kafka, ours string }{
	{"$1 is empty", `group '(.+)' has no active`, `Nobody is a member of group (\S+)`},
	{"$1 is rebalancing", `group '(.+)' is rebalancing`, `Group (\S+) is in a rebalance`},
	{"no coordinator", `TimeoutException.*FIND_COORDINATOR`, `TimeoutException.*a coordinator`},
	{"no end offset", `TimeoutException.*listOffsets`, `TimeoutException.*end offset`},
	{"unknown group", `GroupIdNotFoundException`, `GroupIdNotFoundException`},
}

// normalizeOutput returns the notices, and then the tables. Both are sorted, as are the rows of
// each table. A line that it does not recognize is kept as a notice.
func normalizeOutput(output string, names *strings.Replacer) []string {
	var others []string
	var tables [][]string
	for _, block := range splitBlocks(output) {
		switch {
		case strings.HasPrefix(block[0], "GROUP "):
			tables = append(tables, normalizeGroupTable(block, names))
		case strings.HasPrefix(block[0], "Topic: "):
			tables = append(tables, normalizeTopic(block, names))
		default:
			for _, line := range block {
				others = append(others, normalizeNotice(names.Replace(line)))
			}
		}
	}
	slices.Sort(others)
	others = slices.Compact(others) // Kafka repeats a notice for each of a group's two tables.
	slices.SortFunc(tables, slices.Compare)
	return append(others, slices.Concat(tables...)...)
}

// splitBlocks splits an output at blank lines, and before each topic.
func splitBlocks(output string) (blocks [][]string) {
	output = strings.ReplaceAll(output, "\nTopic: ", "\n\nTopic: ")
	for block := range strings.SplitSeq(output, "\n\n") {
		block = strings.Trim(block, "\n")
		if block != "" {
			blocks = append(blocks, strings.Split(block, "\n"))
		}
	}
	return blocks
}

func normalizeNotice(line string) string {
	for _, notice := range notices {
		for _, wording := range []string{notice.kafka, notice.ours} {
			pattern := regexp.MustCompile(".*" + wording + ".*")
			if pattern.MatchString(line) {
				return pattern.ReplaceAllString(line, notice.meaning)
			}
		}
	}
	return line
}

// normalizeGroupTable cuts the rows where the headings start, so a misaligned cell is a difference.
// A heading gets its column's width, unless that is the usual one for its cells.
func normalizeGroupTable(lines []string, names *strings.Replacer) []string {
	const usualMinWidth = 15
	table := make([]string, len(lines))
	for _, span := range columnHeading.FindAllStringIndex(lines[0], -1) {
		start, end := span[0], span[1]
		isLast := end == len(lines[0])
		heading := strings.TrimSpace(lines[0][start:end])
		usualWidth := usualMinWidth
		for i, line := range lines {
			if !isLast {
				line = line[:min(end, len(line))]
			}
			cell := strings.TrimRight(line[min(start, len(line)):], " ")
			usualWidth = max(usualWidth, len(cell))
			if start > 0 {
				table[i] += " | "
			}
			table[i] += normalizeCell(heading, names.Replace(cell))
		}
		width := end - start - len(" ")
		if !isLast && width != usualWidth {
			table[0] += fmt.Sprint(":", width)
		}
	}
	slices.Sort(table[1:])
	return table
}

// normalizeTopic shows each tab as a bar.
func normalizeTopic(lines []string, names *strings.Replacer) (table []string) {
	for _, line := range lines {
		fields := strings.Split(names.Replace(line), "\t")
		for i, field := range fields {
			if heading, cell, ok := strings.Cut(field, ": "); ok {
				fields[i] = heading + ": " + normalizeCell(heading, cell)
			}
		}
		table = append(table, strings.Join(fields, "|"))
	}
	return table
}

func normalizeCell(heading, cell string) string {
	switch heading {
	case "CONSUMER-ID":
		if memberUUID.MatchString(cell) {
			return memberUUID.ReplaceAllString(cell, "-UUID")
		}
		return base64UUID.ReplaceAllString(cell, "UUID") // a member of the consumer protocol
	case "HOST":
		return clientAddress.ReplaceAllString(cell, "/ADDRESS")
	case "COORDINATOR (ID)":
		return brokerLetters.Replace(brokerAddress.ReplaceAllString(cell, "$1"))
	case "TopicId":
		return base64UUID.ReplaceAllString(cell, "UUID")
	case "Leader", "Replicas", "Isr", "Elr", "LastKnownElr":
		return brokerLetters.Replace(cell)
	case "Configs": // Kafka lists them in the order of a hash table.
		return strings.Join(slices.Sorted(strings.SplitSeq(cell, ",")), ",")
	}
	return cell
}

func TestNormalizingKeepsRealDifferences(t *testing.T) {
	const output = "Warning: Consumer group 'cooks' is rebalancing.\n\n" +
		"GROUP  LAG  CONSUMER-ID\n" +
		"cooks  12   ann-0123abcd\n\n" +
		"Topic: orders\tConfigs: a=1,b=2\n" +
		"\tTopic: orders\tPartition: 0\tIsr: 1,2\n"
	names := strings.NewReplacer()
	original := normalizeOutput(output, names)
	for _, c := range []struct {
		edits   []string
		differs bool
	}{
		{[]string{"0123abcd", "ffffffff"}, false},
		{[]string{"Isr: 1,2", "Isr: B,C"}, false},
		{[]string{"a=1,b=2", "b=2,a=1"}, false},
		{[]string{"Isr: 1,2", "Isr: 2,1"}, true},
		{[]string{"b=2", "b=3"}, true},
		{[]string{"\tIsr", " Isr"}, true},
		{[]string{"ann", "bob"}, true},
		{[]string{"LAG", "Lag"}, true},
		{[]string{"12 ", "13 "}, true},
		{[]string{"12 ", " 12"}, true},
		{[]string{"LAG ", "LAG", "12 ", "12"}, true},
		{[]string{"is rebalancing", "has no active members"}, true},
		{[]string{"'cooks'", "'waiters'"}, true},
		{[]string{"Warning", "Something else\nWarning"}, true},
	} {
		edited := normalizeOutput(strings.NewReplacer(c.edits...).Replace(output), names)
		if slices.Equal(edited, original) == c.differs {
			t.Errorf("%q: got %q from %q, want a difference: %v", c.edits, edited, original, c.differs)
		}
	}
}
