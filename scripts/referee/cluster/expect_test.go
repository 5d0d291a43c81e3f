package cluster

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"kaenlog/scripts/internal/recording"
	"kaenlog/scripts/referee/lessons"
)

// grace returns how much longer than the script Kafka may take to meet an expect line. Scripts with
// hosted groups measure pauses, so they get little, unless a JVM's start has delayed them.
func (p *player) grace() time.Duration {
	switch {
	case p.plan.onlyAsks, p.plan.inRealTime:
		return 0
	case p.plan.hostsGroups() && !p.hasRestarted:
		return time.Second
	}
	return 8 * time.Second
}

// answer gives Kafka's value for an expectation: a string, an int64, a []string, or an error if it
// has none at the moment.
type answer func(*player, step) any

var answers = map[string]answer{
	"leader":       func(p *player, s step) any { return brokerNames(p.state(p.target(s)).Leader) },
	"leader-epoch": func(p *player, s step) any { return int64(p.state(p.target(s)).Epoch) },
	"isr":          func(p *player, s step) any { return brokerNames(p.state(p.target(s)).ISR...) },
	"elr":          func(p *player, s step) any { return brokerNames(p.state(p.target(s)).ELR...) },

	"log":            (*player).logValues,
	"log-end":        (*player).logEnd,
	"high-watermark": (*player).highWatermark,

	"acknowledged":      sent(func(r *record, _ fate) bool { return r.acknowledged() }),
	"acknowledged-lost": sent((*record).lost),
	"failed":            sent(func(r *record, _ fate) bool { return r.failed() }),
	"reordered":         sent(func(_ *record, f fate) bool { return f.reordered }),
	"duplicated":        (*player).duplicated,
	"slowest-ack":       (*player).slowestAck,
	"error":             (*player).lastError,
	"base-offset":       (*player).baseOffset,

	"processed": (*player).processedValues,
	"repeated":  (*player).repeated,
	"skipped":   (*player).skipped,
	"position":  (*player).position,
	"assigned":  (*player).assigned,
	"lag":       (*player).lag,
	"members":   (*player).members,
	"committed": (*player).committed,

	"handled":      (*player).handled,
	"out-of-order": (*player).outOfOrder,
	"max-latency":  (*player).maxLatency,

	"group-state": (*player).groupState,
	"generation":  (*player).generation,
	"coordinator": func(p *player, _ step) any { return brokerNames(p.coordinator()) },
}

func brokerNames(ids ...int32) (names []string) {
	for _, id := range ids {
		names = append(names, []string{"none", "A", "B", "C"}[id+1])
	}
	return names
}

// replica returns the log that an expect line is about.
func (p *player) replica(s step) (int32, *partition) {
	if s.has("--on") {
		return nodeIDs[s.options["--on"]], p.target(s)
	}
	return p.lastLeader(p.target(s)), p.target(s)
}

func (p *player) logValues(s step) any {
	var values []string
	records, _ := p.log(p.replica(s))
	for _, r := range records {
		values = append(values, encode(r.Value))
	}
	return values
}

func (p *player) logEnd(s step) any {
	_, end := p.log(p.replica(s))
	return end
}

func (p *player) highWatermark(s step) any {
	id, of := p.replica(s)
	offset, err := p.kafka.HighWatermark(id, of.topic, of.index)
	if err != nil {
		return err
	}
	return offset
}

// expect asks until the whole line holds at once. If it never does, the first answers count, since
// they are of the time that the script meant.
func (p *player) expect(s step) {
	start := time.Now()
	facts, held := p.observe(s)
	for !held && time.Since(start) < p.grace() {
		time.Sleep(25 * time.Millisecond)
		var later recording.Facts
		if later, held = p.observe(s); held {
			p.t.Logf("line %d held %v late", s.Line, time.Since(start).Round(time.Millisecond))
			facts = later
		}
	}
	p.facts = append(p.facts, facts...)
}

func (p *player) observe(s step) (facts recording.Facts, held bool) {
	p.call(command{Op: "events"})
	held = true
	var inRange []string
	for _, e := range s.expectations() {
		value := answers[strings.TrimSuffix(e.name, "-count")](p, s)
		got := e.judge(value, s.has("--any-order"))
		if got == e.want && strings.Contains(e.want, "..") {
			inRange = append(inRange, fmt.Sprint(e.name, "=", size(value)))
		}
		facts.Add(e.key, got)
		held = held && got == e.want
	}
	if held && inRange != nil {
		p.t.Logf("line %d held with %s", s.Line, strings.Join(inRange, " "))
	}
	return facts, held
}

// size returns the length of an answer that is a list, and any other answer as it is.
func size(value any) any {
	if list, ok := value.([]string); ok {
		return len(list)
	}
	return value
}

// judge returns e.want if an answer meets it, and otherwise the answer as text.
func (e expectation) judge(got any, anyOrder bool) string {
	switch got := got.(type) {
	case int64:
		ends := strings.Split(e.want, "..")
		if number(ends[0]) <= got && got <= number(ends[len(ends)-1]) {
			return e.want
		}
	case []string:
		if strings.HasSuffix(e.name, "-count") {
			return e.judge(int64(len(got)), false)
		}
		want := lessons.Split(e.want, ',')
		for i := range want {
			want[i] = encode(decode(want[i]))
		}
		if anyOrder {
			slices.Sort(want)
			slices.Sort(got)
		}
		if slices.Equal(got, want) {
			return e.want
		}
		return strings.Join(got, ",")
	}
	return fmt.Sprint(got)
}

func TestOnlyAnAnswerThatMeetsAnExpectationIsSpeltLikeIt(t *testing.T) {
	for _, c := range []struct {
		line   string
		answer any
		want   string
	}{
		{"slowest-ack=2s..1m", int64(2000), "2s..1m"},
		{"slowest-ack=2s..1m", int64(1999), "1999"},
		{"slowest-ack=2s..1m", int64(60001), "60001"},
		{"committed=-1", int64(0), "0"},
		{"failed-count=1..2", []string{"a", "b"}, "1..2"},
		{"failed-count=1..2", []string(nil), "0"},
		{"log=", []string{encode([]byte{})}, `""`},
		{`log="#a,b",null`, []string{encode([]byte("#a,b")), encode(nil)}, `"#a,b",null`},
		{"log=null", []string{encode([]byte("null"))}, `"null"`},
		{"log=b,a", []string{"a", "b"}, "a,b"},
		{"log=b,a --any-order", []string{"a", "b"}, "b,a"},
		{"log=b,a --any-order", []string{"a", "b", "b"}, "a,b,b"},
		{"high-watermark=0", errors.New("down"), "down"},
	} {
		s := step{Command: "expect " + c.line}
		s.readCommand()
		if got := s.expectations()[0].judge(c.answer, s.has("--any-order")); got != c.want {
			t.Errorf("%s, with %v: got %s, want %s", c.line, c.answer, got, c.want)
		}
	}
}
