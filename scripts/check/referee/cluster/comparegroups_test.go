package cluster

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/referee"
	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/check/testtier"
)

// reading is the value of a probe in one run.
type reading struct {
	probe
	value string
}

// agrees reports whether two readings of a probe are within its tolerance.
func (r reading) agrees(other reading) bool {
	a, aErr := strconv.ParseInt(r.value, 10, 64)
	b, bErr := strconv.ParseInt(other.value, 10, 64)
	if aErr != nil || bErr != nil {
		return r.value == other.value
	}
	return max(a-b, b-a) <= r.tolerance
}

// readings pairs the probes with a run's values. Which partition a member reads first is up to
// chance, so commits with a tolerance become one reading: how far their sum has moved.
func readings(probes []probe, values []string) (all []reading) {
	previousSum := int64(0)
	for i := 0; i < len(probes); i++ {
		r := reading{probes[i], values[i]}
		if r.name == "committed" && r.tolerance > 0 {
			sum, err := sumOffsets(values[i : i+groupPartitions])
			r.name = "newly committed"
			r.value = fmt.Sprint(sum - previousSum)
			if err != nil {
				r.value = err.Error()
			}
			previousSum = sum
			i += groupPartitions - 1
		}
		all = append(all, r)
	}
	return all
}

func sumOffsets(values []string) (sum int64, err error) {
	for _, value := range values {
		offset, err := strconv.ParseInt(value, 10, 64)
		if err != nil {
			return 0, err
		}
		sum += max(offset, 0)
	}
	return sum, nil
}

// ourValues returns our engine's value for each probe.
func (h *groupHistory) ourValues(t *testing.T) (values []string) {
	engine := scenario.NewSession(scenario.Options{})
	for _, line := range h.lines {
		text, err := engine.Run(line)
		must(t, err)
		s := step{Command: line}
		s.readCommand()
		for _, e := range s.expectations() {
			values = append(values, actualValue(text, e.want))
		}
	}
	return values
}

// kafkasValues returns Kafka's value for each probe, from a file that a live run writes first.
func (h *groupHistory) kafkasValues(t *testing.T, kafka *servers, file string) (values []string) {
	if referee.Live() {
		p, _ := prepare(t, h.script())
		p.onlyAsks = true
		played := recording.Recording{Version: recording.LiveVersion(), Facts: kafka.play(t, p)}
		must(t, recording.Write(file, h.script(), played))
	}
	kept, err := recording.Read(file, h.script())
	must(t, err)
	for _, fact := range kept.Facts {
		values = append(values, fact.Value)
	}
	return values
}

func TestRandomGroupsAgreeWithKafka(t *testing.T) {
	dir := os.Getenv("CLUSTER_OUTCOMES")
	if dir == "" {
		t.Skip("set CLUSTER_OUTCOMES to the absolute path of a folder for Kafka's outcomes")
	}
	var scripts []script
	histories := map[string]*groupHistory{}
	for _, seed := range chosenSeeds(t) {
		name := fmt.Sprint(seed)
		histories[name] = newGroupHistory(seed)
		scripts = append(scripts, script{name: name, text: histories[name].script()})
	}
	runOnClusters(t, parallelClusters, scripts, func(t *testing.T, s script, kafka *servers) {
		h := histories[s.name]
		stem := filepath.Join(dir, s.name)
		kafkas := readings(h.probes, h.kafkasValues(t, kafka, stem+".txt"))
		must(t, os.WriteFile(stem+".klog", []byte(s.text), 0o644))
		for i, ours := range readings(h.probes, h.ourValues(t)) {
			both := fmt.Sprintf("%s.klog:%d: %s: Kafka %s, ours %s, tolerance %d",
				stem, ours.line, ours.name, kafkas[i].value, ours.value, ours.tolerance)
			if !ours.agrees(kafkas[i]) {
				t.Error("disagreement at", both)
			} else if testing.Verbose() {
				t.Log(both)
			}
		}
	})
}

func TestCommitsWithAToleranceAreComparedByTheirProgress(t *testing.T) {
	loose := slices.Repeat([]probe{{name: "committed", tolerance: 2}}, 2*groupPartitions)
	probes := append(loose, probe{name: "committed"})
	kafkas := readings(probes, strings.Fields("9 -1 -1  9 5 0  20"))
	for values, want := range map[string]string{
		"0 4 5  5 4 5  20":    "[true true true]",
		"0 4 7  8 4 7  21":    "[true false false]",
		"0 0 6  5 0 6  20":    "[false true true]",
		"9 0 0  9 5 down  20": "[true false true]",
	} {
		var agreed []bool
		for i, ours := range readings(probes, strings.Fields(values)) {
			agreed = append(agreed, ours.agrees(kafkas[i]))
		}
		if fmt.Sprint(agreed) != want {
			t.Errorf("%s: got %v, want %s", values, agreed, want)
		}
	}
}

func TestRandomGroupsArePlayableAndHaveEveryChange(t *testing.T) {
	testtier.Require(t, testtier.CI)
	all := ""
	for seed := uint64(1); seed <= 20; seed++ {
		script := newGroupHistory(seed).script()
		_, err := planOf(script)
		must(t, err)
		all += script
	}
	parts := []string{"stop C", "kill C", "crash C", "restart A", "restart B", "leave m", "kill m",
		"consumer m4", "=cooperative-sticky", "=range", "--commit", "auto.commit"}
	for _, part := range parts {
		if !strings.Contains(all, part) {
			t.Errorf("no history has %q", part)
		}
	}
}
