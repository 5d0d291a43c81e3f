package referee

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

// failures collects what a test would report.
type failures struct {
	testing.TB
	text string
}

func (f *failures) Errorf(format string, args ...any) { f.text += fmt.Sprintf(format, args...) }

func facts(pairs ...string) (all recording.Facts) {
	for pair := range slices.Chunk(pairs, 2) {
		all.Add(pair[0], pair[1])
	}
	return all
}

func newSuite() *Suite {
	return &Suite{Name: "wire", Kept: map[string]func(Diff) bool{
		"accident": func(d Diff) bool { return d.Kafka == "-1" && d.Ours == "87" }}}
}

func TestOnlyAKeptDifferencePasses(t *testing.T) {
	for name, c := range map[string]struct {
		kafka, ours recording.Facts
		want        string
	}{
		"equal":          {facts("a", "1", "b", "2"), facts("b", "2", "a", "1"), ""},
		"kept":           {facts("error", "-1"), facts("error", "87"), ""},
		"another value":  {facts("error", "-1"), facts("error", "2"), "ours: 2"},
		"a missing fact": {facts("a", "1", "b", "2"), facts("a", "1"), "ours: " + Absent},
		"an extra fact":  {facts("a", "1"), facts("a", "1", "a", "2"), "Kafka: " + Absent},
		"no facts":       {nil, nil, "nothing was compared"},
	} {
		got := &failures{TB: t}
		newSuite().Compare(got, name, c.kafka, c.ours)
		if (got.text == "") != (c.want == "") || !strings.Contains(got.text, c.want) {
			t.Errorf("%s: reported %q, want %q", name, got.text, c.want)
		}
	}
}

func TestTheTableListsExactlyTheDifferencesThatCasesShow(t *testing.T) {
	const row = "| `wire/accident` | … |\n| `files/other` | … |\n"
	s := newSuite()
	check := func(table string, complete bool, want ...string) {
		t.Helper()
		if got := s.checkTable(table, complete); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	check(row, false)
	check(row, true, "no case shows wire/accident: remove its row")
	s.Compare(t, "case", facts("error", "-1"), facts("error", "87"))
	check(row, true)
	check("", true, "wire/accident needs a row with its reason")
	check(row+"| `wire/old` | … |\n", false, "no case shows wire/old: remove its row")
}
