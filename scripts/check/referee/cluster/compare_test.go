package cluster

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/lessons"
	"kaenlog/scripts/check/referee/recording"
)

// compareWithKafka compares our engine with each of Kafka's attempts at a script.
func compareWithKafka(t *testing.T, s script, p *plan, kafka *servers) {
	ask := func() recording.Facts { return kafka.play(t, p) }
	for _, attempt := range referee.Attempts(t, s.name, s.text, ask, p.isChange) {
		compareAttempt(t, s.name, p, attempt)
	}
}

func compareAttempt(t *testing.T, name string, p *plan, attempt recording.Facts) {
	t.Helper()
	diffs := p.disagreements(t, name, attempt)
	for _, o := range otherOutcomes {
		if o.explains(diffs) {
			t.Log("in one attempt,", o.why)
			diffs = slices.DeleteFunc(diffs, o.includes)
		}
	}
	suite.Report(t, name, diffs)
}

// disagreements returns the values on which an attempt differs from our engine by more than chance.
func (p *plan) disagreements(t *testing.T, name string, attempt recording.Facts) []referee.Diff {
	var diffs []referee.Diff
	for _, d := range referee.Differences(name, attempt, p.ourFacts(t, attempt)) {
		q := p.questionOf(d.Key)
		if q.kind == "describe" || (q.kind == "expect" || q.kind == "read") && !p.agree(q, d, attempt) {
			diffs = append(diffs, d)
		}
	}
	return diffs
}

// agree requires the same verdict on an expectation, and also numbers that are close.
func (p *plan) agree(q question, d referee.Diff, attempt recording.Facts) bool {
	if q.isMetBy(d.Kafka) != q.isMetBy(d.Ours) {
		return false
	}
	kafkas, isKafkasNumber := lessons.ParseNumber(d.Kafka)
	ours, isOurNumber := lessons.ParseNumber(d.Ours)
	if !isKafkasNumber || !isOurNumber {
		return lessons.Meets(d.Ours, d.Kafka, q.has("--any-order"))
	}
	return max(kafkas-ours, ours-kafkas) <= p.tolerance(d.Case, q, attempt)
}

// isChange reports whether two releases of Kafka differ in a tool's output, or in a verdict that
// no race explains.
func (p *plan) isChange(d referee.Diff) bool {
	q := p.questionOf(d.Key)
	return q.kind == "describe" || q.isMetBy(d.Kafka) != q.isMetBy(d.Ours) && !isOtherOutcome(d)
}

// question is what a fact's key has asked.
type question struct {
	step               // with the options that select the value
	kind, value string // the key's command, and the name of the value
	want        string // of an expect
}

func (q question) isMetBy(got string) bool {
	return q.kind == "expect" && lessons.Meets(q.want, got, q.has("--any-order"))
}

// questionOf returns the zero question for a fact that belongs to no line.
func (p *plan) questionOf(key string) (q question) {
	for _, s := range p.steps {
		command, isOfStep := strings.CutPrefix(key, fmt.Sprint(s.Line, " "))
		if !isOfStep {
			continue
		}
		kind, args, options := lessons.ReadCommand(command)
		q = question{step: s, kind: kind}
		q.value, q.want, _ = strings.Cut(strings.Join(args, " "), "=")
		if kind == "read" {
			q.Command, q.options = command, options
		}
	}
	return q
}

// ourFacts plays the script on our engine, and reads what the attempt has read.
func (p *plan) ourFacts(t *testing.T, attempt recording.Facts) (facts recording.Facts) {
	engine := scenario.NewSession(scenario.Options{})
	for _, s := range p.steps {
		output, err := engine.Run(s.Command)
		must(t, err)
		if s.name == "describe" {
			unindented := strings.ReplaceAll("\n"+output, "\n  ", "\n")
			facts = append(facts, s.toolFacts(unindented, strings.NewReplacer())...)
		}
		for _, e := range s.expectations() {
			facts.Add(e.key, ourValue(t, engine, p.questionOf(e.key)))
		}
		for _, fact := range attempt {
			if strings.HasPrefix(fact.Key, fmt.Sprint(s.Line, " read ")) {
				facts.Add(fact.Key, ourValue(t, engine, p.questionOf(fact.Key)))
			}
		}
	}
	return facts
}

// ourValue expects one exact value, since the engine names its own when that guess is wrong.
func ourValue(t *testing.T, engine *scenario.Session, q question) string {
	guess, _, _ := strings.Cut(q.want, "..")
	command := strings.Replace(q.Command, " "+q.value+"="+q.want, " "+q.value+"="+guess, 1)
	if q.kind == "read" {
		guess = "0"
		if q.value == "leader" {
			guess = "none"
		}
		command = strings.Replace(q.Command, "read", "expect", 1) + "=" + guess
	}
	text, err := engine.Run(command)
	must(t, err)
	for line := range strings.Lines(text) {
		if strings.Contains(line, " "+q.value+": expected ") {
			return actualValue(line, guess)
		}
	}
	return guess
}

func TestAValueWithinTheScriptsRangeMustAlsoBeCloseToOurs(t *testing.T) {
	p, _ := prepare(t, "config mode=kafka partitions=2\nload 4/s\nwait 5s\n"+
		"expect acknowledged-count=20..300\n")
	for _, c := range []struct {
		total, second string // ours are 20 and 10
		disagreements int
	}{
		{"20", "10", 0},
		{"22", "11", 0},
		{"19", "10", 1}, // it is close, but misses the expectation
		{"140", "10", 1},
		{"20", "2", 1},
		{"20", "no coordinator", 1},
	} {
		var attempt recording.Facts
		attempt.Add("4 expect acknowledged-count=20..300", c.total)
		attempt.Add("4 read --topic orders --partition 1 acknowledged-count", c.second)
		if got := p.disagreements(t, "case", attempt); len(got) != c.disagreements {
			t.Errorf("%+v: got %v", c, got)
		}
	}
	if len(p.disagreements(t, "case", nil)) == 0 {
		t.Error("an attempt without values agrees")
	}
}

func TestAKnownRaceIsNoChangeBetweenReleases(t *testing.T) {
	const name = "follower-slow-two-partitions"
	text, err := os.ReadFile("testdata/" + name + ".klog")
	must(t, err)
	p, _ := prepare(t, string(text))
	for newer, want := range map[string]bool{"12059ms": false, "14269ms": false, "24145ms": true} {
		d := referee.Diff{Case: name, Key: "9 expect slowest-ack=10s..12500ms",
			Kafka: "12195ms", Ours: newer}
		if p.isChange(d) != want {
			t.Errorf("%s is a change: got %v", newer, !want)
		}
	}
}

// Kafka 4.1.0 has given 42782ms for our 51351ms after a kill.
func TestOnlyAKilledConsumerAddsASecondHeartbeatToTheTolerance(t *testing.T) {
	for command, want := range map[string]int64{"leave": 5500, "kill": 10500} {
		p, _ := prepare(t, "config mode=kafka\nconsumer ann --group g\n"+command+" ann\n"+
			"expect max-latency=0s\n")
		if got := p.tolerance("case", p.questionOf("4 expect max-latency=0s"), nil); got != want {
			t.Errorf("after %s: got %d ms, want %d ms", command, got, want)
		}
	}
}

// Kafka 4.1.0 has given 42 for our 66.
func TestASharedFetchExplainsOnlyTheRecordsThatStillWait(t *testing.T) {
	for _, c := range []struct {
		partition, kafka string
		want             bool
	}{{"2", "42", true}, {"2", "30", false}, {"2", "80", false}, {"0", "42", false}} {
		d := referee.Diff{Case: "course/on-call-slow-orders-unchanged", Kafka: c.kafka, Ours: "66",
			Key: "15 read --topic orders --partition " + c.partition + " acknowledged-count"}
		if sharesAFetch(d) != c.want {
			t.Errorf("%+v: got %v", c, !c.want)
		}
	}
}
