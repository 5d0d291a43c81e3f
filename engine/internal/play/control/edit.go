package control

import (
	"slices"
	"strings"
	"unicode"

	"kaenlog/engine/internal/syntax"
)

// Append adds lines to a script, and ends it with a newline.
func Append(script, lines string) string {
	if script != "" && !strings.HasSuffix(script, "\n") {
		script += "\n"
	}
	return script + lines + "\n"
}

func join(lines []syntax.Line) string {
	var script strings.Builder
	for _, line := range lines {
		script.WriteString(line.Text + "\n")
	}
	return script.String()
}

// Branch returns a script up to the end of its first steps, without its expect lines: a reader who
// does something else at that point would only break them.
func Branch(script string, steps int) string {
	var kept []syntax.Line
	for _, line := range syntax.Lines(script) {
		if steps <= 0 {
			break
		}
		if line.Command != nil {
			steps--
		}
		if line.Name != "expect" {
			kept = append(kept, line)
		}
	}
	return join(kept)
}

// DropLastLine removes the last line that is not empty.
func DropLastLine(script string) string {
	return script[:strings.LastIndexAny(strings.TrimRightFunc(script, unicode.IsSpace), "\r\n")+1]
}

func lastSend(lines []syntax.Line) int {
	for i, line := range slices.Backward(lines) {
		if line.Name == "send" {
			return i
		}
	}
	return -1
}

// Records returns the records and options of the last send line, as they were typed.
func Records(lines []syntax.Line) string {
	if i := lastSend(lines); i >= 0 {
		return lines[i].Arguments()
	}
	return ""
}

// SetRecords replaces what Records returns. It adds a send line if there is none.
func SetRecords(script, records string) string {
	lines := syntax.Lines(script)
	i := lastSend(lines)
	if i < 0 {
		return Append(script, "send "+records)
	}
	lines[i].Text = "send " + records
	return join(lines)
}

// Flip is a byte to damage in the last segment of a replica.
type Flip struct {
	Pos         string
	Broker      string // "" if there is only one
	Log         string // the options that choose the partition, if there are several
	Up, InCache bool   // the broker runs; it has bytes that a crash would lose
}

// Lines returns the lines that stop the broker without a loss, flip the bit, and restart it.
func (f Flip) Lines() string {
	var name, on, stop string
	if f.Broker != "" {
		name, on = " "+f.Broker, " --on "+f.Broker
	}
	if f.Up && f.InCache {
		stop = "fsync" + name + "\n"
	}
	if f.Up {
		stop += "crash" + name + "\n"
	}
	return stop + "flip " + f.Pos + on + f.Log + "\nrestart" + name
}
