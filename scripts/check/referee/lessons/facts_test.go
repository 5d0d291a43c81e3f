package lessons

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

// The values of an error that are not Kafka's.
const (
	lost       = "LOST"
	pending    = "PENDING"
	noResponse = "no response" // to acks=0
)

// logState is a log's offsets, and the size of each segment by its base offset.
type logState struct {
	start, highWatermark, end int64
	segments                  map[int64]int64
}

type produced struct {
	err, verdict string
	baseOffset   int64
}

type fetched struct {
	err      string
	records  []record
	next     int64 // the offset after the last batch
	requests int
	wait     string // for a fetch that may wait: see waitEnd
}

func waitEnd(timedOut bool) string {
	if timedOut {
		return "until max wait"
	}
	return "ended early"
}

// report writes the facts of a run, in the same form for Kafka and for our engine.
type report struct {
	facts recording.Facts
	log   string // as last reported
}

func (r *report) add(s step, name string, value any) {
	r.facts.Add(fmt.Sprintf("%d %s: %s", s.Line, s.name, name), value)
}

// addLog reports the log if it has changed, or has just been loaded.
func (r *report) addLog(s step, l logState) {
	text := fmt.Sprintf("start %d, high watermark %d, end %d, segments", l.start, l.highWatermark,
		l.end)
	for _, base := range slices.Sorted(maps.Keys(l.segments)) {
		text += fmt.Sprintf(" %d (%d B)", base, l.segments[base])
	}
	if text != r.log || s.name == "restart" {
		r.add(s, "log", text)
	}
	r.log = text
}

func (r *report) addProduced(s step, p produced) {
	r.add(s, "error", p.err)
	r.add(s, "verdict", p.verdict)
	r.add(s, "base offset", p.baseOffset)
}

func (r *report) addFetched(s step, f fetched) {
	var records []string
	for _, one := range f.records {
		records = append(records, fmt.Sprintf("%d %s=%s", one.Offset, quote(one.Key), quote(one.Value)))
	}
	r.add(s, "error", f.err)
	r.add(s, "records", strings.Join(records, ", "))
	if f.wait != "" {
		r.add(s, "wait", f.wait)
	}
	if f.requests > 1 {
		r.add(s, fetches, f.requests)
	}
}

func (r *report) addConsumer(s step, position, committed int64) {
	r.add(s, "consumer", fmt.Sprintf("position %d, committed %d", position, committed))
}

func quote(data *string) string {
	if data == nil {
		return "null"
	}
	return strconv.Quote(*data)
}

// ourStep is what our engine did in a step.
type ourStep struct {
	OK      bool
	Text    string
	Brokers []struct {
		Up                              bool
		LogStart, LogEnd, HighWatermark int64
		Removed                         []string
		Segments                        []struct{ BaseOffset, Size int64 }
	}
	Request *struct {
		Error, Verdict   string
		Acks, BaseOffset int64
	}
	Fetch *struct {
		Error      string
		Records    []record
		DeadlineMs int64
	}
	Consumer *struct{ Position, Committed int64 }
}

// ourFacts plays a script on our engine.
func ourFacts(t *testing.T, script string, steps []step) recording.Facts {
	var result struct{ Steps []ourStep }
	must(t, playJSON(script, &result))
	r, segments := report{}, map[int64]int64{}
	var fetch step // a fetch that waits is reported under the line that sent it
	for i, s := range steps {
		ours := result.Steps[i]
		if s.name == "fetch" || s.name == "poll" {
			fetch = s
		}
		if f := ours.Fetch; f != nil && f.Error != pending {
			got := fetched{err: f.Error, records: f.Records}
			if f.DeadlineMs > 0 {
				got.wait = waitEnd(s.NowMs >= f.DeadlineMs)
			}
			r.addFetched(fetch, got)
		}
		if p := ours.Request; p != nil && p.Acks == 0 && p.Error != lost {
			r.addProduced(s, produced{noResponse, p.Verdict, -1})
		} else if p != nil {
			r.addProduced(s, produced{p.Error, p.Verdict, p.BaseOffset})
		}
		if c := ours.Consumer; c != nil {
			r.addConsumer(s, c.Position, c.Committed)
		}
		if s.Command == "show offsets" {
			r.add(s, "commits", ours.commits())
		}
		for _, e := range s.expectations() {
			if !ours.OK {
				e.want = "the line fails: " + strings.Join(strings.Fields(ours.Text), " ")
			}
			r.facts.Add(e.key, e.want)
		}
		for _, b := range ours.Brokers {
			for _, file := range b.Removed {
				delete(segments, segmentBase(t, file))
			}
			for _, changed := range b.Segments {
				segments[changed.BaseOffset] = changed.Size
			}
			if b.Up {
				r.addLog(s, logState{b.LogStart, b.HighWatermark, b.LogEnd, segments})
			}
		}
	}
	return r.facts
}

// commits lists the group and the offset in each row of "show offsets".
func (s ourStep) commits() (all []string) {
	for line := range strings.Lines(s.Text) {
		if row := strings.Fields(line); len(row) == 5 && row[2] == "orders" {
			all = append(all, row[1]+"="+row[4])
		}
	}
	return all
}

func segmentBase(t *testing.T, file string) int64 {
	digits, _, _ := strings.Cut(file, ".")
	return number(t, digits)
}

func number(t *testing.T, text string) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	must(t, err)
	return n
}
