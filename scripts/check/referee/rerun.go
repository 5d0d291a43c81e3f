package referee

import (
	"os"
	"slices"
	"sync"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

// OnNewerKafka reports whether the tests run the newer release instead of the reference.
func OnNewerKafka() bool { return Live() && recording.LiveVersion() == recording.NewerVersion }

// rerunsMu guards the suite's recording.RerunsFile, which parallel tests share.
var rerunsMu sync.Mutex

// checkRerun fails the test unless the newer release's answers differ from the reference's in
// exactly the recorded way.
func checkRerun(t testing.TB, name, input string, diffs []Diff) {
	t.Helper()
	var changes []recording.Change
	for _, d := range diffs {
		changes = append(changes, recording.Change{Key: d.Key, Reference: d.Kafka, Newer: d.Ours})
	}
	rerunsMu.Lock()
	defer rerunsMu.Unlock()
	reruns, err := recording.ReadReruns(os.DirFS("."), recording.RerunsFile)
	if err != nil {
		t.Fatal(err)
	}
	recorded, hasRun := reruns.Get(name, input)
	switch {
	case hasRun && slices.Equal(changes, recorded):
	case mayRecord():
		reruns.Set(name, input, changes)
		if err := reruns.Write(recording.RerunsFile); err != nil {
			t.Fatal(err)
		}
		t.Errorf("%s was recorded in %s: review it, then run without UPDATE_GOLDEN\n%s", name,
			recording.RerunsFile, listChanges(changes))
	case !hasRun:
		t.Errorf("%s has no result for this input of %s; %s", recording.RerunsFile, name,
			howToRecord(t, recording.NewerVersion))
	default:
		t.Errorf("%s on Kafka %s:\n%sbut %s has:\n%s%s", name, recording.NewerVersion,
			listChanges(changes), recording.RerunsFile, listChanges(recorded),
			howToRecord(t, recording.NewerVersion))
	}
}

func listChanges(changes []recording.Change) (text string) {
	if len(changes) == 0 {
		return "  the same answers as " + recording.ReferenceVersion + "\n"
	}
	for _, c := range changes {
		text += c.String()
	}
	return text
}
