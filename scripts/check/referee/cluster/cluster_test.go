package cluster

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/lessons"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/preset"
)

var suite = &referee.Suite{Name: "cluster", Kept: map[string]func(referee.Diff) bool{
	"blank-disk-clears-elr": func(d referee.Diff) bool {
		return d.Case == "cluster-blank-disk-with-elr" && slices.Contains(
			[][2]string{{"A", "none"}, {"", "B"}, {"tea", ""}}, [2]string{d.Kafka, d.Ours})
	},
	"fetch-per-partition": sharesAFetch,
}}

// sharesAFetch recognizes an ack that takes up to twice our time, where two writers take turns in
// a slow follower's fetches. In the incident, they are the till and the coordinator, on broker C.
func sharesAFetch(d referee.Diff) bool {
	isOfBrokerC := strings.Contains(d.Key, " expect ") || strings.Contains(d.Key, "--partition 2")
	hasTwoWriters := d.Case == "follower-slow-two-writers" ||
		d.Case == "course/on-call-slow-orders-unchanged" && isOfBrokerC
	ours, isOurNumber := lessons.ParseNumber(d.Ours)
	kafkas, isKafkasNumber := lessons.ParseNumber(d.Kafka)
	if !hasTwoWriters || !isOurNumber || !isKafkasNumber {
		return false
	}
	const (
		sendGapMs = 1000 // by which our slowest send may follow the start of a fetch

		// The incident sends that partition a record each second. So if an ack takes 49 s instead
		// of our 24 s, that many more records are still waiting at the end.
		waitingRecords = 49 - 24
	)
	switch {
	case strings.HasSuffix(d.Kafka, "ms"):
		return ours < kafkas && kafkas <= 2*(ours+sendGapMs)
	case strings.Contains(d.Key, "acknowledged-count"), strings.Contains(d.Key, "handled-count"):
		return kafkas < ours && ours-kafkas <= waitingRecords
	}
	return false
}

func TestMain(m *testing.M) { suite.Main(m) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// prepare returns a script's plan, and the expectations that our engine misses.
func prepare(t *testing.T, script string) (*plan, []*scenario.Error) {
	t.Helper()
	steps, misses, err := parse(script)
	must(t, err)
	p, err := newPlan(steps)
	must(t, err)
	return p, misses
}

func planOf(script string) (*plan, error) {
	steps, _, err := parse(script)
	if err != nil {
		return nil, err
	}
	return newPlan(steps)
}

// turn sorts scripts so that those that can share a cluster are together. Those that leave its
// brokers alone come first, while their JVMs are warm.
func turn(script string) string {
	if p, err := planOf(script); err == nil {
		return fmt.Sprint(p.cluster, p.disturbs)
	}
	return "" // its test says what is wrong
}

type script struct{ name, text, turn string }

// readScripts returns this suite's own scripts, the course's in Kafka mode, and an audit's.
func readScripts(t *testing.T) (scripts []script) {
	for _, from := range []struct{ prefix, dir string }{
		{"", "testdata"}, {"course/", "../../../../site/content/scenarios"},
	} {
		files, err := filepath.Glob(from.dir + "/*.klog")
		must(t, err)
		for _, file := range files {
			text, err := os.ReadFile(file)
			if must(t, err); from.prefix == "" || preset.InKafkaMode(string(text)) {
				name := from.prefix + strings.TrimSuffix(filepath.Base(file), ".klog")
				scripts = append(scripts, script{name, string(text), turn(string(text))})
			}
		}
	}
	return append(scripts, foundScripts(t)...)
}

func TestScriptsHoldOnKafkaAndOnOurEngine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	scripts := readScripts(t)
	slices.SortStableFunc(scripts, func(a, b script) int { return cmp.Compare(a.turn, b.turn) })
	var alone, together []script
	for _, s := range scripts {
		p, err := planOf(s.text)
		if err == nil && p.hasDefaultSession() {
			together = append(together, s)
		} else {
			alone = append(alone, s)
		}
	}
	runOnClusters(t, parallelClusters, together, checkScript)
	runOnClusters(t, 1, alone, checkScript)
}

func checkScript(t *testing.T, s script, kafka *servers) {
	p, misses := prepare(t, s.text)
	for _, miss := range misses {
		t.Errorf("on our engine: %v", miss)
	}
	p.endsAtOnce = strings.HasPrefix(s.name, auditPrefix)
	compareWithKafka(t, s, p, kafka)
}

func TestEveryRecordingHasAScript(t *testing.T) {
	testtier.Require(t, testtier.CI)
	scripts := append(readScripts(t), incidentScripts(t)...)
	for _, pattern := range []string{"*.txt", "course/*.txt"} {
		files, err := fs.Glob(os.DirFS("testdata"), pattern)
		must(t, err)
		for _, file := range files {
			if !slices.ContainsFunc(scripts, func(s script) bool { return s.name+".txt" == file }) {
				t.Errorf("nothing plays testdata/%s: delete it", file)
			}
		}
	}
}
