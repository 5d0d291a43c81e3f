package demo_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/internal/view/storytest"
)

// watchedSection is a section's output, with the events that a page plays above it.
type watchedSection struct {
	demo.Section
	events []storytest.Event
}

func watch(t *testing.T, name, flags string) (sections []watchedSection) {
	t.Helper()
	run, _ := runInMemory(t, name, flags+" story=true lang=en")
	for i, events := range storytest.Parse(t, run.Story).Steps {
		sections = append(sections, watchedSection{run.Sections[i], events})
	}
	return sections
}

// sentencesByLine has patterns for what the story must say about a line of the output, by the ids
// of its section and its own. {name} is a value of that line.
var sentencesByLine = map[string][]string{
	"length-check.too-long": {"claims to have {size} bytes", "allows at most 104857600 bytes"},
	"length-check.short":    {"claims to have {announced} bytes", "Only {actual} of the "},
	"offsets.acks":          {"sends batch 0 .*acks={acks}"},
	"offsets.row":           {"(appends|refuses) batch {batch}"},
	"acks.row-no-answer":    {"acks={acks} wants no answer", "at offset {logEndBefore},", "no ack"},
	"acks.row-ok":           {"with acks={acks}", "at offset {baseOffset},"},
	"acks.row-error":        {"with acks={acks}", "(?i)answers the producer with {error}"},
	"torn-tail.torn":        {"leaves {tornBytes} bytes", "ends in {tornBytes} damaged bytes"},
	"torn-tail.kept":        {"cuts off {droppedBytes} damaged", "keeps the first {keptBytes}"},
	"torn-tail.appendable":  {"appends the next batch at offset {offset},"},
	"window.row":            {"at offsets? {baseOffset}[ ,].*seq {seq}"},
	"resend.title":          {"sends seq {seq} to broker A again"},
	"resend.base-offset":    {"original offset, {baseOffset}"},
	"gap.verdict":           {"{verdict}: seq {got} leaves a gap, since the next must be {expected}"},
	"overflow.resend": {"pushes seq {seq} out", "sends seq {seq} to broker A again",
		"{verdict}: it does not remember seq {got}, and expects {expected}"},
	"restart.resend":        {"acknowledges seq {seq} with its original offset, {offsets}"},
	"limits.new-pid":        {`the same records \(seq {firstSeq}.*new producer id {producer}`},
	"limits.new-base":       {"as new, at offsets? {baseOffset}"},
	"limits.small-segments": {"with {batches} batches in {segments} segments"},
	"limits.narrowed":       {"remembers {after} batch"},
}

// fill puts a line's values into a pattern. The story writes the range 6..6 as 6.
func fill(pattern string, line demo.Line) *regexp.Regexp {
	for _, value := range line.Values {
		text := fmt.Sprint(value.V)
		if first, last, _ := strings.Cut(text, ".."); first == last {
			text = first
		}
		pattern = strings.ReplaceAll(pattern, "{"+value.Name+"}", regexp.QuoteMeta(text))
	}
	return regexp.MustCompile(pattern)
}

// news returns the sentences that a page shows while it plays a section.
func (s watchedSection) news() (sentences []string) {
	for _, e := range s.events {
		if e.Weight > 0 {
			sentences = append(sentences, e.Text)
		}
	}
	return sentences
}

func TestTheStorySaysWhatTheOutputSaysInItsOrder(t *testing.T) {
	seen := map[string]bool{}
	for _, c := range [][2]string{
		{"produce", "truncate-tail=true"},
		{"produce", "truncate-tail=true acks=0 batches=1"},
		{"produce", "truncate-tail=true acks=2 batches=2"},
		{"produce", "acks=-1 batches=12"},
		{"dedup", "resend=true"},
		{"dedup", "resend=true seq=0..0 pid=0"},
		{"dedup", "seq=30..45 pid=9007199254740993"},
		{"recovery", ""},
	} {
		for _, section := range watch(t, c[0], c[1]) {
			rest := section.news()
			for _, line := range section.Lines {
				id := section.ID + "." + line.ID
				seen[id] = true
				for _, pattern := range sentencesByLine[id] {
					want := fill(pattern, line)
					at := slices.IndexFunc(rest, want.MatchString)
					if at < 0 {
						t.Fatalf("%v, %s: no sentence matches %q in %q", c, id, want, rest)
					}
					rest = rest[at:]
				}
			}
		}
	}
	for id := range sentencesByLine {
		if !seen[id] {
			t.Errorf("no run prints the line %s", id)
		}
	}
}

func TestASectionRestsOnItsResult(t *testing.T) {
	results := map[string]string{
		"length-check": "Only 3 of the 8 bytes arrive",
		"offsets":      "appends batch 2 at offsets 5 to 8",
		"acks":         "INVALID_REQUIRED_ACKS",
		"torn-tail":    "appends the next batch at offset 12",
		"window":       "drops the ack",
		"resend":       "A duplicate is a success",
		"gap":          "OUT_OF_ORDER_SEQUENCE_NUMBER: seq 13",
		"overflow":     "OUT_OF_ORDER_SEQUENCE_NUMBER: it does not remember seq 7",
		"restart":      "its original offset, 14",
		"limits":       "OUT_OF_ORDER_SEQUENCE_NUMBER: it does not remember seq 6",
	}
	for _, section := range slices.Concat(watch(t, "produce", "truncate-tail=true"),
		watch(t, "dedup", "resend=true"), watch(t, "recovery", "")) {
		for _, e := range section.events {
			if want := results[section.ID]; e.Key && (want == "" || !strings.Contains(e.Text, want)) {
				t.Errorf("%s rests on %q, want %q", section.ID, e.Text, want)
			}
			if e.Kind == "start" && e.From != "broker:A" {
				t.Errorf("%s has a restart that its output lacks: %s", section.ID, e.Text)
			}
		}
	}
}

func TestRequestsHaveTheNamesOfTheOutput(t *testing.T) {
	for name, want := range map[string]string{
		"produce": "length 104857601, length 8, batch 0, batch 1, batch 2, " +
			"acks=0, acks=1, acks=-1, acks=2",
		"dedup": "seq 0..1, seq 2..3, seq 4..5, seq 6, seq 7..9, seq 13, " +
			"seq 10, seq 11, seq 12, seq 13, seq 14, retry seq 7..9, retry seq 14, seq 0..2, retry seq 6",
		"recovery": "next, retry seq 14",
	} {
		var labels []string
		for _, section := range watch(t, name, "") {
			for _, e := range section.events {
				if e.Kind == "produce" && e.Request == 0 {
					labels = append(labels, e.Label)
				}
			}
		}
		if got := strings.Join(labels, ", "); got != want {
			t.Errorf("%s sends %s, want %s", name, got, want)
		}
	}
}

func TestTheRecoveryDemoNamesNoRecordByItsAcks(t *testing.T) {
	run, _ := runInMemory(t, "recovery", "story=true lang=en")
	story := string(run.Story)
	if !strings.Contains(story, `"name":"batch 5"`) || strings.Contains(story, `"name":"acks=`) {
		t.Error("its six batches are not called batch 0 to batch 5")
	}
}
