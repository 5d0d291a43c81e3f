package referee

import (
	"strings"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

func TestTheNewerKafkaPassesOnlyWithItsRecordedChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("REAL_KAFKA", "1")
	t.Setenv("CI", "")
	check := func(answers recording.Facts, want string) {
		t.Helper()
		got := &failures{TB: t}
		Answers(got, "case", "input", func() recording.Facts { return answers })
		if (got.text == "") != (want == "") || !strings.Contains(got.text, want) {
			t.Errorf("%v: reported %q, want %q", answers, got.text, want)
		}
	}
	use := func(version, update string) {
		t.Setenv("KAFKA_VERSION", version)
		t.Setenv("UPDATE_GOLDEN", update)
	}
	reference, newer := facts("a", "1", "b", "2"), facts("a", "1", "b", "3")

	use(recording.ReferenceVersion, "1")
	check(reference, "was recorded")
	use(recording.NewerVersion, "")
	check(reference, "has no result")
	use(recording.NewerVersion, "1")
	check(newer, "was recorded")

	use(recording.NewerVersion, "")
	check(newer, "")
	check(reference, "the same answers")
	check(facts("a", "0", "b", "3"), `"a": "1" -> "0"`)
	use(recording.ReferenceVersion, "")
	check(reference, "")
}
