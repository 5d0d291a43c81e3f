package transcript

import (
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/text/textfmt"
	"kaenlog/engine/internal/view/model"
)

type message = narration.Message

func (w *Writer) say(m message, args ...any) string { return w.words.Format(m, args...) }

func (w *Writer) write(parts ...string) {
	for _, part := range parts {
		w.step.text = append(w.step.text, part...)
	}
}

// print adds a line to the transcript: who acts, and what happens.
func (w *Writer) print(who string, m message, args ...any) {
	w.line(who, "", "", w.say(m, args...))
}

// printOn is print for a line about a broker.
func (w *Writer) printOn(b *model.Broker, who string, m message, args ...any) {
	w.line(who, b.Name, "", w.say(m, args...))
}

// printAt is printOn for a line about one partition.
func (w *Writer) printAt(l *model.Log, who string, m message, args ...any) {
	w.line(who, l.Name, Tag(w.model, l.Partition), w.say(m, args...))
}

// line adds a line unless its text is empty. Among several brokers, their parts carry their names.
func (w *Writer) line(who, broker, tag, text string) {
	const column = "          "
	switch who {
	case "broker", "disk", "cache", "power", "cleaner":
		if broker != "" && w.model.IsReplicated() {
			who += " " + broker
		}
	}
	if text != "" {
		w.write("  ", who, column[min(len(who), len(column)-1):], tag, text, "\n")
	}
}

// Tag returns what begins a line about a partition: nothing if there is only one.
func Tag(m *model.Model, p *model.Partition) string {
	if m.IsPartitioned() {
		return "[" + p.Name + "] "
	}
	return ""
}

// overflows reports whether this many more bytes would exceed the output limit. A command that
// can print a whole log stops early then.
func (w *Writer) overflows(more int) bool {
	if int64(len(w.text)+len(w.steps)+len(w.step.text)+more) > w.maxBytes {
		w.step.overflow = true
	}
	return w.step.overflow
}

func newTable(align string, heads ...string) *textfmt.Table {
	t := &textfmt.Table{Align: align}
	t.Add(heads...)
	return t
}

// printTable adds a table to the transcript.
func (w *Writer) printTable(t *textfmt.Table) {
	for line := range t.Lines() {
		if w.overflows(0) {
			return
		}
		w.write("  ", line, "\n")
	}
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// printTableOf prints a table about one partition, under its name if there are several.
func (w *Writer) printTableOf(p *model.Partition, t *textfmt.Table) {
	if w.model.IsPartitioned() {
		w.print("partition", verbatim, p.Name)
	}
	w.printTable(t)
}

func join(names []string) string { return strings.Join(names, ", ") }
