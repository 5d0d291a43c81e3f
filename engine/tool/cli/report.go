package cli

import (
	"io"
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/jsonenc"
)

// flushBytes is how much of a report is gathered before it is written.
const flushBytes = 1 << 16

// report is the output of a command that looks at files, written as it comes: of a large
// segment it is long, and memory stays constant. As JSON it is one line,
//
//	{"command":"dump","path":"…","items":[{"type":"file",…},{"type":"batch",…}],"faults":0}
//
// with the items in the order in which the text has its lines; "error" stands behind faults
// when the command failed. Lines and items are made from one table of shapes, which keeps
// them alike, and the page's program small.
type report struct {
	w    io.Writer // nil: all of it stays in buf
	json bool
	enc  jsonenc.Stream
	buf  []byte
	err  error // of writing; nothing more is written behind it

	batches    bool // each batch has an item
	records    bool // and so has each record
	filter     filter
	summary    *summary // set while a partition of a data root is read
	handled    bool     // the faults were dealt with, so they do not fail the command
	started    int      // items told
	faults     int64
	firstFault string
	done       string // what was changed, to be told though the report was not
}

// shape is one type of item: the numbers that it tells, each by its name in JSON and by what
// stands before it in the line.
type shape struct {
	kind, lead string
	numbers    []named
}

type named struct {
	key, text string // the line does not tell it where text is ""
	unlessNil bool   // nor a 0 where this is set
}

var (
	fileShape = shape{"file", "", []named{{"base", ": base offset ", false},
		{"size", ", size ", false}}}
	batchShape = shape{"batch", "", []named{{"pos", "pos ", false}, {"size", "  size ", false},
		{"baseOffset", "  offsets ", false}, {"lastOffset", "..", false},
		{"leaderEpoch", "  leader epoch ", false}, {"producerId", "  producer ", false},
		{"producerEpoch", " epoch ", false}, {"baseSequence", " sequences ", false},
		{"lastSequence", "..", false}, {"count", "  count ", false},
		{"baseTimestamp", "", false}, {"maxTimestamp", "  max timestamp ", false}}}
	oldShape = shape{"old", "", []named{{"pos", "pos ", false}, {"size", "  size ", false},
		{"offset", "  offset ", false}, {"magic", "  crc ok  not decoded: magic ", false}}}
	recordShape = shape{"record", "", []named{{"offset", "  offset ", false},
		{"timestamp", "  timestamp ", false}, {"headers", "  headers ", true}}}
	gapShape = shape{"gap", "gap: ", []named{{"pos", ": at byte ", false},
		{"firstOffset", ": missing offsets ", false}, {"lastOffset", "..", false}}}
	faultShape = shape{"fault", "fault: ", []named{{"pos", "", false}, {"unread", "", false}}}
	noteShape  = shape{"note", "note: ", nil}
	endShape   = shape{"end", "", []named{{"batches", ": batches ", false},
		{"records", ", records ", false}, {"nextOffset", ", next offset ", false},
		{"oldMessages", ", old-format messages (magic 0 or 1) ", true}, {"faults", ", faults ", true},
		{"unreadableBytes", ", unreadable bytes ", true},
		{"undecodedRecords", ", records not decoded ", true}, {"preallocatedBytes", "", true}}}
	recovered = shape{"recovered", "", []named{{"batches", ": batches ", false},
		{"kept", ", bytes kept ", false}, {"dropped", ", bytes dropped ", false},
		{"nextOffset", ", next offset ", false},
		{"goodBehind", ", intact batches after the damage ", true},
		{"olderSegments", ", older segments not checked ", true},
		{"laterSegments", ", later segments ", true}}}
)

func (r *report) begin(command string, paths []string) {
	if r.json {
		r.open("", '{')
		r.field("command", "", command)
		r.field("path", "", paths[0])
		if len(paths) > 1 {
			r.list("paths", "", paths)
		}
		r.open("items", '[')
	}
}

// told begins an item: the file, where it is named, and the numbers of its shape.
func (r *report) told(s *shape, file string, numbers ...int64) {
	if r.json {
		r.open("", '{')
		r.field("type", "", s.kind)
	}
	r.started++
	if file != "" {
		r.field("file", s.lead, file)
	}
	for i, n := range numbers {
		if f := &s.numbers[i]; r.json || n != 0 || !f.unlessNil {
			r.number(f.key, f.text, n)
		}
	}
}

// say adds text. Inlined, each call would cost the page a good part of append's own code.
//
//go:noinline
func (r *report) say(text string) { r.buf = append(r.buf, text...) }

func (r *report) key(key string) { r.buf = r.enc.Key(r.buf, key) }

// open begins a JSON object or array, and close ends it. The text has no counterpart.
func (r *report) open(key string, bracket byte) {
	if r.json {
		r.buf = r.enc.Open(r.buf, key, bracket)
	}
}

func (r *report) close(bracket byte) {
	if r.json {
		r.buf = r.enc.Close(r.buf, bracket)
	}
}

// field adds words to the item; what a file's name could do to a terminal is undone.
func (r *report) field(key, text, value string) {
	if r.json {
		r.key(key)
		r.buf = jsonenc.AppendString(r.buf, value)
		return
	}
	r.say(text)
	r.say(OneLine(value))
}

// mark adds a yes or no to the item; the line tells a yes.
func (r *report) mark(key string, on bool) {
	if r.json {
		r.key(key)
		r.buf = strconv.AppendBool(r.buf, on)
	} else if on {
		r.say("  ")
		r.say(key)
	}
}

// number adds a number to the item.
func (r *report) number(key, text string, n int64) {
	if r.json {
		r.key(key)
		r.buf = jsonenc.AppendInt(r.buf, n)
	} else if text != "" {
		r.say(text)
		r.buf = strconv.AppendInt(r.buf, n, 10)
	}
}

// list adds file names to the item, if there are any.
func (r *report) list(key, text string, names []string) {
	if len(names) > 0 && r.json {
		r.key(key)
		r.buf = jsonenc.Append(r.buf, names)
	} else if len(names) > 0 {
		r.field(key, text, strings.Join(names, ", "))
	}
}

// shut ends an item.
func (r *report) shut() {
	r.close('}')
	if !r.json {
		r.say("\n")
	}
	r.flushIfFull()
}

func (r *report) flushIfFull() {
	if r.w != nil && len(r.buf) >= flushBytes {
		r.flush()
	}
}

func (r *report) flush() {
	if r.err == nil && len(r.buf) > 0 {
		_, r.err = r.w.Write(r.buf)
	}
	r.buf = r.buf[:0]
}

// result ends a report, so that JSON is whole in any case. What kept the command from its end,
// and faults, are a line on standard error and the exit status.
func (r *report) result(command, failure string) Result {
	if failure != "" && r.started == 0 {
		r.buf = r.buf[:0] // nothing was found: nothing is told on standard output
	} else if r.json {
		r.close(']')
		r.number("faults", "", r.faults)
		if failure != "" {
			r.field("error", "", failure)
		}
		r.close('}')
		r.say("\n")
	}
	res := Result{Stdout: r.buf}
	if r.w != nil {
		r.flush()
		res.Stdout = nil
	}
	what := command + ": " + failure
	switch {
	case r.err != nil:
		what = "writing the output: " + r.err.Error() + r.done
	case failure != "":
	case r.faults > 0 && !r.handled:
		what += faultCount(r.faults) + r.firstFault
	default:
		return res
	}
	res.Exit, res.Stderr = ExitFailed, "klog: "+OneLine(what)+"\n"
	return res
}

// faultCount introduces the first of n faults.
func faultCount(n int64) string {
	if n == 1 {
		return "found 1 fault: "
	}
	return "found " + strconv.FormatInt(n, 10) + " faults; the first: "
}
