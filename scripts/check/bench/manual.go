package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

// The manual's table stands between these two lines of its page.
const (
	manualPage = "site/docs/performance.md"
	tableBegin = "<!-- generated: results -->\n"
	tableEnd   = "<!-- end -->\n"
)

// notMeasured is the result of a row that the run lacks, such as memory outside Linux.
const notMeasured = "not measured"

// headlines are the rows of the manual's table: each one's name in the report, and a label that
// makes sense without the report's other rows.
var headlines = []struct{ name, label string }{
	{"the largest chapter before the engine, gzip", "the largest chapter before the engine, gzip"},
	{"the chapters' engine, without HTTP compression", "the chapters' engine, as downloaded"},
	{"slow network: the engine is ready", "the front page's wait for the engine, on a slow network"},
	{"the saved course", "the course, saved for offline use"},
	{"the single-file course, gzip", "the course as a single file, gzip"},
	{"an element's entry script, gzip", "an element's entry script, gzip"},
	{"what an author publishes", "the files that an author publishes with the elements"},
	{"all that a demo's quote downloads for its first Run, gzip",
		"all that a demo's quote downloads for its first Run, gzip"},
	{"that wait, as a share of the wait for `<klog-demo>`",
		"the wait for that Run on a slow network, as a share of `<klog-demo>`'s"},
	{"all that a scenario's quote downloads for its first Run, gzip",
		"all that a scenario's quote downloads for its first Run, gzip"},
	{"from Send to its first frame, after 100 lines", "a press in step mode, after 100 commands"},
	{"Files: from a flip or a drag to its sentence",
		"the Files tab: from a flipped byte or a cut to its sentence"},
	{"the slowest starting program with a comment added in Chromium",
		"the workshop's slowest verdict on an edited starting program, in Chromium"},
	{"the slowest solution in Chromium", "the workshop's slowest verdict on a solution, in Chromium"},
	{"a minute with a failover, in wasm", "a minute of Kafka mode with a failover, in wasm"},
	{"`klog audit`, two faults", "`klog audit`, with two faults"},
	{"from launch to the first ack", "`klog serve`: from launch to the first ack"},
	{"resident memory then", "`klog serve`: resident memory at the first ack"},
	{"1 producer, 1 record, with fsync", "`klog serve`: writing one record, with fsync"},
	{"reading 1 GiB", "`klog serve`: reading 1 GiB"},
}

// manualTable writes the headlines of a run, below a line with its date and machine.
func manualTable(rows []row, conditions string) string {
	var text strings.Builder
	text.WriteString("Measured in one run: " + conditions + ".\n\n")
	text.WriteString("| what | result | goal |\n| --- | --- | --- |\n")
	for _, h := range headlines {
		result, goal := notMeasured, ""
		if i := slices.IndexFunc(rows, func(r row) bool { return r.name() == h.name }); i >= 0 {
			result, goal = rows[i].manualResult(), rows[i].manualGoal()
		}
		fmt.Fprintf(&text, "| %s | %s | %s |\n", h.label, result, goal)
	}
	return text.String()
}

// manualResult writes the median, and its ratio to the baseline.
func (r row) manualResult() string {
	text := r.quantity(median(r.Values))
	if r.Baseline != nil {
		text += ", " + number(median(ratios(r.Values, r.Baseline.Values))) + "× " + r.Baseline.Name
	}
	return text
}

func (r row) manualGoal() string {
	text, isMet := r.goal()
	if text != "" && !isMet {
		text += " (**missed**)"
	}
	return text
}

// saveTable replaces the table in the manual's page.
func saveTable(file, table string) error {
	page, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	before, rest, _ := strings.Cut(string(page), tableBegin)
	_, after, found := strings.Cut(rest, tableEnd)
	if !found {
		return fmt.Errorf("%s needs the lines %q and %q", file, tableBegin, tableEnd)
	}
	return os.WriteFile(file, []byte(before+tableBegin+"\n"+table+"\n"+tableEnd+after), 0o644)
}
