// Package lessons tells which of the course's scenarios a real Kafka has confirmed.
//
// Its tests play each scenario on a broker or, if the script controls what a broker does by itself,
// on Kafka's log classes. One with several replicas runs on a cluster, where only its expectations
// are compared. testdata/NAME.txt records what Kafka answered:
//
//	played by = broker
//	3 resend: verdict = DUPLICATE
//	4 expect log-end=2 = 2
//
// A key starts with the script's line. An expectation's value is the one that Kafka gave.
// testdata/cases has scripts that test a statement of the course, but are not shown in it.
// testdata/partitions has such scripts with several partitions, a consumer group or transactions.
// Of those, here or in the course, only the expectations and the transactional calls are compared.
// Package cluster plays and records the scenarios in Kafka mode.
package lessons

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"kaenlog/scripts/check/referee/recording"
	"kaenlog/scripts/site/content/preset"
)

// The folders of the recordings, relative to the repository root.
const (
	Dir          = lessonSuite + "testdata"
	kafkaModeDir = clusterSuite + "testdata/course"

	lessonSuite  = "scripts/check/referee/lessons/"
	clusterSuite = "scripts/check/referee/cluster/"
)

// File returns the path of a scenario's recording.
func File(name, script string) string {
	if preset.InKafkaMode(script) {
		return kafkaModeDir + "/" + name + ".txt"
	}
	return Dir + "/" + name + ".txt"
}

// The facts that say how a script was played.
const (
	playedBy  = "played by"
	byBroker  = "broker"
	byClasses = "classes"
	byCluster = "cluster"
	fetches   = "fetches" // how many requests one fetch of the script took, if more than one
)

// Confirmation says how Kafka played a script whose expectations all held.
type Confirmation struct {
	Version   string
	PlayedBy  string  // "broker", "classes" or "cluster"
	Refetched bool    // a fetch was repeated, because Kafka reads one segment at a time
	PowerCut  bool    // a power cut was simulated
	Measured  string  // Kafka's values for the script's ranges, or for an incident's first goal
	Newer     Outcome // on recording.NewerVersion
}

// Confirmed returns the confirmation of a scenario. It is nil unless there is a recording of
// exactly this script, in which Kafka met each of its expectations in every attempt.
//
// Errors: a recording that cannot be read, or a script that does not parse.
func Confirmed(repo fs.FS, name, script string) (*Confirmation, error) {
	r, steps, err := readRecording(repo, name, script)
	if r == nil {
		return nil, err
	}
	for _, attempt := range r.Facts.Attempts() {
		if !allHold(steps, attempt) {
			return nil, nil
		}
	}
	c := &Confirmation{Version: r.Version, PowerCut: slices.ContainsFunc(steps, step.cutsPower),
		Refetched: slices.ContainsFunc(r.Facts, func(f recording.Fact) bool {
			return strings.HasSuffix(f.Key, ": "+fetches)
		})}
	if c.PlayedBy, _ = r.Facts.Get(playedBy); preset.InKafkaMode(script) {
		c.PlayedBy = byCluster
	}
	if !slices.Contains([]string{byBroker, byClasses, byCluster}, c.PlayedBy) {
		return nil, fmt.Errorf("the recording does not say what played %s", name)
	}
	c.Measured = measuredRanges(steps, r.Facts)
	c.Newer, err = newerOutcome(repo, name, script)
	if err != nil {
		return nil, err
	}
	return c, nil
}

// readRecording returns the recording of exactly this script and the script's steps, or nil.
func readRecording(repo fs.FS, name, script string) (*recording.Recording, []step, error) {
	r, err := recording.ReadFS(repo, File(name, script), script)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, recording.ErrStale) {
		return nil, nil, nil
	}
	if err != nil || len(r.Facts) == 0 {
		return nil, nil, err
	}
	steps, err := parse(script)
	if err != nil {
		return nil, nil, err
	}
	return &r, steps, nil
}

// allHold reports whether the script has expectations, and Kafka gave the value of each.
func allHold(steps []step, kafka recording.Facts) bool {
	held := 0
	for _, s := range steps {
		for _, e := range s.expectations() {
			if got, ok := kafka.Get(e.key); !ok || !Meets(e.want, got, s.options["--any-order"] != "") {
				return false
			}
			held++
		}
	}
	return held > 0
}
