package referee

import (
	"errors"
	"io/fs"
	"slices"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

// Attempts is Answers for a case whose values vary from run to run. It returns every recorded
// attempt and, when Live, the result of ask. Recording adds an attempt and never replaces one, so
// running a case again cannot hide what Kafka once did.
//
// OnNewerKafka, isChange selects the differences from the first attempt that are more than chance.
func Attempts(t testing.TB, name, input string, ask func() recording.Facts,
	isChange func(Diff) bool) []recording.Facts {
	t.Helper()
	const version = recording.ReferenceVersion
	file := recordingFile(name)
	recorded, err := recording.Read(file, input)
	isRecording := Live() && !OnNewerKafka() && mayRecord()
	isNew := errors.Is(err, fs.ErrNotExist) || errors.Is(err, recording.ErrStale)
	if err != nil && !(isNew && isRecording) {
		t.Fatalf("%v; %s", err, howToRecord(t, version))
	}
	switch {
	case OnNewerKafka():
		diffs := Differences(name, recorded.Facts.Attempts()[0], ask())
		checkRerun(t, name, input, slices.DeleteFunc(diffs, func(d Diff) bool { return !isChange(d) }))
	case Live():
		recorded.Facts.AddAttempt(ask())
	}
	if isRecording {
		recorded.Version = version
		if err := recording.Write(file, input, recorded); err != nil {
			t.Fatal(err)
		}
	}
	return recorded.Facts.Attempts()
}
