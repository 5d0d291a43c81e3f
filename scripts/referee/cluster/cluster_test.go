package cluster

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/internal/recording"
	"kaenlog/scripts/referee"
)

var suite = &referee.Suite{Name: "cluster", Kept: map[string]func(referee.Diff) bool{
	"blank-disk-clears-elr": func(d referee.Diff) bool {
		return d.Case == "cluster-blank-disk-with-elr" && slices.Contains(
			[][2]string{{"A", "none"}, {"", "B"}, {"tea", ""}}, [2]string{d.Kafka, d.Ours})
	},
}}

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

// expected returns the facts of a run in which every expectation holds.
func (p *plan) expected() (facts recording.Facts) {
	for _, s := range p.steps {
		for _, e := range s.expectations() {
			facts.Add(e.key, e.want)
		}
	}
	return facts
}

// turn sorts scripts so that those that can share a cluster are together. Those that leave its
// brokers alone come first, while their JVMs are warm.
func turn(script string) string {
	steps, _, _ := parse(script)
	if p, err := newPlan(steps); err == nil {
		return fmt.Sprint(p.cluster, p.disturbs)
	}
	return "" // its test says what is wrong
}

func TestScriptsHoldOnKafkaAndOnOurEngine(t *testing.T) {
	files, err := filepath.Glob("testdata/*.klog")
	must(t, err)
	type script struct{ name, text, turn string }
	var scripts []script
	for _, file := range files {
		text, err := os.ReadFile(file)
		must(t, err)
		name := strings.TrimSuffix(filepath.Base(file), ".klog")
		scripts = append(scripts, script{name, string(text), turn(string(text))})
	}
	slices.SortStableFunc(scripts, func(a, b script) int { return cmp.Compare(a.turn, b.turn) })
	kafka := &servers{t: t}
	for _, s := range scripts {
		t.Run(s.name, func(t *testing.T) {
			p, misses := prepare(t, s.text)
			for _, miss := range misses {
				t.Errorf("on our engine: %v", miss)
			}
			facts := referee.Answers(t, s.name, s.text,
				func() recording.Facts { return kafka.play(t, p) })
			suite.Compare(t, s.name, facts, p.expected())
		})
	}
}

func TestEveryRecordingHasAScript(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	must(t, err)
	for _, file := range files {
		if _, err := os.Stat(strings.TrimSuffix(file, ".txt") + ".klog"); err != nil {
			t.Errorf("nothing plays %s: delete it", file)
		}
	}
}
