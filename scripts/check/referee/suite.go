package referee

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/internal/tree"
)

// Absent is the value in a Diff of the side that has no such fact.
const Absent = "(absent)"

// Diff is a fact of one case on which Kafka and kaen-log disagree.
type Diff struct{ Case, Key, Kafka, Ours string }

// Suite compares the answers of one package's cases.
type Suite struct {
	Name string

	// Kept recognizes the differences that are kept on purpose. For each id, the table of
	// differences must have a row that names `Name/id`, and some case must show it.
	Kept map[string]func(Diff) bool

	mu   sync.Mutex
	seen map[string]bool
}

// Compare fails the test for each difference that s.Kept does not recognize.
//
// Concurrency: safe in parallel tests.
func (s *Suite) Compare(t testing.TB, name string, kafka, ours recording.Facts) {
	t.Helper()
	if len(kafka) == 0 {
		t.Errorf("%s: Kafka answered nothing, so nothing was compared", name)
	}
	s.Report(t, name, Differences(name, kafka, ours))
}

// Report is Compare for a suite that finds the differences itself.
func (s *Suite) Report(t testing.TB, name string, diffs []Diff) {
	t.Helper()
	if unlisted := slices.DeleteFunc(diffs, s.keeps); len(unlisted) > 0 {
		t.Errorf("%s differs from Kafka: fix it, or see "+
			"scripts/check/referee/README.md#when-kafka-disagrees\n%s", name, describe(unlisted, "ours"))
	}
}

func (s *Suite) keeps(d Diff) (kept bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.seen == nil {
		s.seen = map[string]bool{}
	}
	for id, matches := range s.Kept {
		if matches(d) {
			s.seen[id], kept = true, true
		}
	}
	return kept
}

// Main is a suite's TestMain. It runs the tests, checks s.Kept against the table, and exits.
func (s *Suite) Main(m *testing.M) {
	status := m.Run()
	if Live() && testtier.HasSkipped() {
		fmt.Printf("--- FAIL: some tests did not ask Kafka: set %s\n", testtier.Full.Env())
		status = 1
	}
	complete := status == 0 && !testtier.HasSkipped()
	for _, filter := range []string{"test.run", "test.skip", "test.list"} {
		complete = complete && flag.Lookup(filter).Value.String() == ""
	}
	table, err := readTable()
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	for _, fault := range s.checkTable(table, complete) {
		fmt.Printf("--- FAIL: %s: %s\n", tableFile, fault)
		status = 1
	}
	os.Exit(status)
}

const tableFile = "scripts/check/referee/differences.md"

func readTable() (string, error) {
	root, err := tree.Root()
	if err != nil {
		return "", err
	}
	table, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(tableFile)))
	return string(table), err
}

// checkTable compares the suite's rows with s.Kept and, if every case ran, with what they showed.
func (s *Suite) checkTable(table string, complete bool) (faults []string) {
	var listed []string
	ids := regexp.MustCompile("`" + regexp.QuoteMeta(s.Name) + "/([a-z0-9-]+)`")
	for _, match := range ids.FindAllStringSubmatch(table, -1) {
		id := match[1]
		listed = append(listed, id)
		if s.Kept[id] == nil || complete && !s.seen[id] {
			faults = append(faults, fmt.Sprintf("no case shows %s/%s: remove its row", s.Name, id))
		}
	}
	for _, id := range slices.Sorted(maps.Keys(s.Kept)) {
		if !slices.Contains(listed, id) {
			faults = append(faults, fmt.Sprintf("%s/%s needs a row with its reason", s.Name, id))
		}
	}
	return faults
}

// Differences pairs facts by key, and by their order where a key repeats.
func Differences(name string, kafka, ours recording.Facts) (diffs []Diff) {
	unpaired := map[string][]string{}
	for _, fact := range ours {
		unpaired[fact.Key] = append(unpaired[fact.Key], fact.Value)
	}
	next := func(key string) (value string, ok bool) {
		values := unpaired[key]
		if len(values) == 0 {
			return Absent, false
		}
		unpaired[key] = values[1:]
		return values[0], true
	}
	for _, fact := range kafka {
		if value, _ := next(fact.Key); value != fact.Value {
			diffs = append(diffs, Diff{name, fact.Key, fact.Value, value})
		}
	}
	for _, fact := range ours {
		if value, ok := next(fact.Key); ok {
			diffs = append(diffs, Diff{name, fact.Key, Absent, value})
		}
	}
	return diffs
}

// describe lists the first differences, and calls the side that is not Kafka other.
func describe(diffs []Diff, other string) string {
	const shown = 20
	var text strings.Builder
	for _, d := range diffs[:min(len(diffs), shown)] {
		fmt.Fprintf(&text, "%s\n  %8s: %s\n  %8s: %s\n", d.Key, "Kafka", d.Kafka, other, d.Ours)
	}
	if len(diffs) > shown {
		fmt.Fprintf(&text, "and %d more\n", len(diffs)-shown)
	}
	return text.String()
}
