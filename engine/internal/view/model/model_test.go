package model_test

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/view/model"
)

// A file in testdata has blocks of events, each followed by "---- TABLE…", the rows of those
// tables, and a blank line. UPDATE_GOLDEN=1 rewrites the rows.
func TestEventsGiveRows(t *testing.T) {
	files, _ := filepath.Glob("testdata/*.txt")
	if len(files) == 0 {
		t.Fatal("no files")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			m, update := model.New(), os.Getenv("UPDATE_GOLDEN") != ""
			blocks := strings.Split(strings.TrimSpace(string(data)), "\n\n")
			for i, want := range blocks {
				if blocks[i] = play(t, m, want); blocks[i] != want && !update {
					t.Fatalf("got:\n%s\n\nwant:\n%s", blocks[i], want)
				}
			}
			if update {
				err := os.WriteFile(file, []byte(strings.Join(blocks, "\n\n")+"\n"), 0o644)
				t.Fatal(cmp.Or(err, errors.New("rewritten: review it, and run without UPDATE_GOLDEN")))
			}
		})
	}
}

// play applies a block's events, and returns the block with the model's rows.
func play(t *testing.T, m *model.Model, block string) string {
	var lines []string
	for line := range strings.SplitSeq(block, "\n") {
		lines = append(lines, line)
		if names, ok := strings.CutPrefix(line, "----"); ok {
			for name := range strings.FieldsSeq(names) {
				if tables[name] == nil {
					t.Fatalf("add %s to the tables", name)
				}
				tables[name](m, func(f string, args ...any) { lines = append(lines, fmt.Sprintf(f, args...)) })
			}
			break
		}
		if !strings.HasPrefix(line, "#") {
			m.Apply(parseEvent(line), nil)
		}
	}
	return strings.Join(lines, "\n")
}

type addRow func(format string, args ...any)

var tables = map[string]func(*model.Model, addRow){
	"logs": func(m *model.Model, row addRow) {
		for _, l := range m.Partitions[0].Replicas {
			var copies []string
			for _, b := range slices.Concat(l.Batches, l.Tail) {
				for _, r := range b.Records {
					c := model.Copy{Stored: b, Record: r}
					text := fmt.Sprintf("%d:%s%s:%s", c.Offset(), r.Value, b.Marker(), c.Standing())
					if c.IsDuplicate() {
						text += ":duplicate"
					}
					copies = append(copies, text)
				}
			}
			row("log %s start=%d stable=%d hw=%d end=%d bytes=%d %v", l.Name, l.Start, l.LastStable,
				l.HighWatermark, l.End, l.LogBytes(), copies)
		}
	},
	"records": func(m *model.Model, row addRow) {
		survivors, _ := m.Partitions[0].Survivors()
		for _, r := range m.Records() {
			row("record %d %s fate=%s acknowledged=%t survivors=%d", r.ID, r.Value,
				cmp.Or(r.Fate(), "readable"), r.Batch != nil && r.Batch.Acknowledged, survivors[r.Batch])
		}
	},
	"transactions": func(m *model.Model, row addRow) {
		for _, t := range m.Transactions {
			row("transaction %s %s unmarked=%v", t.ID, t.State, t.Partitions)
		}
		for _, r := range m.Records() {
			row("read_committed %s %s", r.Value, cmp.Or(r.Hidden(), "visible"))
		}
	},
	"consumers": func(m *model.Model, row addRow) {
		for _, c := range m.Consumers {
			p := m.Partitions[0]
			row("consumer %s position=%d committed=%d lag=%d polled=%d lost=%d repeated=%d", c.Name,
				c.Position(p), c.Group.Committed(p), c.Group.Lag(p), len(c.Polled), c.Lost(), c.Repeated)
		}
	},
	"work": func(m *model.Model, row addRow) {
		for _, w := range m.Consumer("").Done {
			row("work %d:%s repeatsOffset=%t repeatsRecord=%t", w.Offset, w.Record.Value,
				w.RepeatsOffset, w.RepeatsRecord())
		}
	},
	"groups": func(m *model.Model, row addRow) {
		for _, g := range m.Groups {
			row("group %s %s generation=%d", g.Name, g.State, g.Generation)
			for _, l := range g.Members() {
				row("member %q %v stale=%t awaited=%t", l.ID, l.Partitions, l.IsStale(),
					slices.Contains(g.Awaited(), l.Member))
			}
		}
	},
}
