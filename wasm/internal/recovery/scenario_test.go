package recovery

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

// These tests compare Recover with a scenario that sends the same records in the same batches,
// damages its log with its own commands, and restarts its broker.

func TestAgreesWithAScenarioOnASampleOfEachDemo(t *testing.T) {
	const stride = 29
	compareEveryByte(t, produceSegment(t), stride)
	compareEveryByte(t, demoSegment(t, "dedup", "idem/"+firstLog, "resend"), 3*stride)
	compareEveryByte(t, demoSegment(t, "recovery", "idem/"+firstLog), 3*stride)
	compareEveryByte(t, demoSegment(t, "recovery", "produce/"+firstLog), 3*stride)
}

func TestAgreesWithAScenarioOnEveryCutAndFlip(t *testing.T) {
	testtier.Require(t, testtier.CI)
	compareEveryByte(t, produceSegment(t), 1)
	compareEveryByte(t, demoSegment(t, "dedup", "idem/"+firstLog, "resend"), 5)
	compareEveryByte(t, demoSegment(t, "recovery", "idem/"+firstLog), 5)
}

func TestAgreesWithAScenarioOnSeveralKindsOfDamageAtOnce(t *testing.T) {
	s := produceSegment(t)
	script := scriptFor(t, s)
	// Both ends of baseOffset and of length, then the epoch, the magic byte and a value.
	fields := []int{0, 7, 8, 11, 15, 16, 100}
	for _, first := range fields {
		for _, second := range fields {
			compare(t, s, script, damage{flips: []int{1004 + first, 1141 + second}})
		}
		for _, size := range []int{1010, 1141, 1200} {
			compare(t, s, script, damage{flips: []int{1004 + first}, tear: 1415 - size})
		}
	}
}

func compareEveryByte(t *testing.T, s Segment, stride int) {
	t.Helper()
	script := scriptFor(t, s)
	compare(t, s, script, damage{})
	for pos := 0; pos < len(s.Original) && !t.Failed(); pos += stride {
		compare(t, s, script, damage{flips: []int{pos}})
		compare(t, s, script, damage{tear: len(s.Original) - pos})
	}
}

// scriptFor returns the commands that write the segment's batches. Their timestamps and their
// producer are the scenario's own, which moves no byte.
func scriptFor(t *testing.T, s Segment) string {
	t.Helper()
	var script strings.Builder
	want := must(Recover(s)).Batches
	for _, b := range want {
		script.WriteString("send")
		for records := b.original.Records(); records.Next(); {
			fmt.Fprintf(&script, " %q=%q", records.Record().Key, records.Record().Value)
		}
		script.WriteString(" --spacing 1ms\n")
	}
	_, log := play(t, script.String())
	got := must(Recover(Segment{Name: firstLog, Original: log, Damaged: log})).Batches
	isSame := func(a, b Batch) bool {
		return a.Pos == b.Pos && a.original.BaseOffset() == b.original.BaseOffset() &&
			bytes.Equal(a.original[batch.HeaderSize:], b.original[batch.HeaderSize:])
	}
	if !slices.EqualFunc(got, want, isSame) {
		t.Fatalf("this script does not write the batches of %s:\n%s", s.Name, &script)
	}
	return script.String()
}

// play returns a scenario's transcript and its segment.
func play(t *testing.T, script string) (string, []byte) {
	t.Helper()
	session := scenario.Play([]byte(script), scenario.Options{})
	if errs := session.Errors(); len(errs) > 0 {
		t.Fatalf("%v in:\n%s", errs[0], script)
	}
	for _, f := range must(session.Files()) {
		if strings.HasSuffix(f.Name, firstLog) {
			return session.Text(), f.Data
		}
	}
	t.Fatal("the scenario has no segment")
	return "", nil
}

var logEnd = regexp.MustCompile(`starts with log end (\d+)`)

// transcriptWords are what a scenario may say of the batch at which recovery stops.
var transcriptWords = map[State]string{Torn: "incomplete", BadCRC: "CRC",
	OutOfOrder: "offset", BadMagic: "header", BadLength: "(incomplete|CRC|header)"}

func compare(t *testing.T, s Segment, script string, d damage) {
	t.Helper()
	script += "crash\n"
	for _, pos := range d.flips {
		script += fmt.Sprintf("flip %d\n", pos)
	}
	if d.tear > 0 {
		script += fmt.Sprintf("tear %d\n", d.tear)
	}
	text, log := play(t, script+"restart\n")
	_, text, _ = strings.Cut(text, "> restart")

	got := must(Recover(d.apply(s)))
	if got.Kept != int64(len(log)) {
		t.Errorf("%s, %+v: keeps %d bytes, and the scenario %d", s.Name, d, got.Kept, len(log))
	}
	var end int64
	for _, b := range got.Batches {
		if b.Pos < got.Kept {
			end = b.damaged.LastOffset() + 1
		} else if b.Pos == got.Kept && b.State != Cut {
			words, ok := transcriptWords[b.State]
			said := regexp.MustCompile(fmt.Sprintf(`position %d .*%s`, b.Pos, words))
			if !ok || !said.MatchString(text) {
				t.Errorf("%s, %+v: the batch at %d is %q, but:%s", s.Name, d, b.Pos, b.State, text)
			}
		}
	}
	if logEnd.FindStringSubmatch(text)[1] != strconv.FormatInt(end, 10) {
		t.Errorf("%s, %+v: the kept batches end at offset %d, but:%s", s.Name, d, end, text)
	}
}
