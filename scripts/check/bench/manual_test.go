package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheManualsTableHasOnlyHeadlinesAndShowsAMissedGoal(t *testing.T) {
	one := func(v float64) []float64 { return []float64{v} }
	got := manualTable([]row{
		{What: "the saved course", Unit: "kB", Values: one(9200.3), Goal: 9200},
		{What: "an element's entry script, gzip", Unit: "kB", Values: one(21), Goal: 22},
		{What: "the slowest solution in Chromium (`outbox`)", Unit: "ms", Values: one(8),
			Released: one(10)},
		serveRow("reading 1 GiB", "ms", [][]float64{{4}, {6}, {1}}), // also a regression
		{What: "no headline", Values: one(1)},
	}, "today, here")
	for _, want := range []string{
		"Measured in one run: today, here.\n",
		"| 9200 kB | 9200 kB (**missed**) |\n",
		"| 21 kB | 22 kB |\n",
		"| 8 ms |  |\n",
		"| 6 ms, 1.5× Kafka |  |\n",
		"at the first ack | not measured |  |\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the table lacks %q:\n%s", want, got)
		}
	}
	if strings.Contains(got, "no headline") || strings.Contains(got, regression) {
		t.Errorf("the table has more than headlines:\n%s", got)
	}
}

func TestSavingTheTableKeepsTheRestOfThePage(t *testing.T) {
	const page = "# Title\n\n" + tableBegin + "\n| old |\n\n" + tableEnd + "\n| another table |\n"
	file := filepath.Join(t.TempDir(), "page.md")
	err := errors.Join(os.WriteFile(file, []byte(page), 0o644), saveTable(file, "| new |\n"))
	if got, _ := os.ReadFile(file); string(got) != strings.Replace(page, "old", "new", 1) {
		t.Errorf("%v\n%s", err, got)
	}
	if err := os.WriteFile(file, []byte("# Title\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	if saveTable(file, "| new |\n") == nil {
		t.Error("a page without a table was saved")
	}
}

func TestTheManualHasAResultForEachHeadline(t *testing.T) {
	page, err := os.ReadFile(filepath.Join("..", "..", "..", manualPage))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(page), tableBegin)
	table, _, _ := strings.Cut(rest, tableEnd)
	for _, h := range headlines {
		start := "| " + h.label + " | "
		if !strings.Contains(table, start) || strings.Contains(table, start+notMeasured) {
			t.Errorf("%s has no result for %q: check that a row is named %q, and run make bench",
				manualPage, h.label, h.name)
		}
	}
}
