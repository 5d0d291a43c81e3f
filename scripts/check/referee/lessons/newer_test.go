package lessons

import (
	"os"
	"path/filepath"
	"testing"

	"kaenlog/scripts/check/referee/recording"
)

func TestOnlyAChangedExpectationMakesAStoryDiffer(t *testing.T) {
	const script = "config mode=kafka\nexpect log-end=0\n"
	reruns := recording.Reruns{}
	reruns.Set("course/same", script, nil)
	reruns.Set("course/detail", script, []recording.Change{{Key: "3 describe topics"}})
	reruns.Set("course/changed", script, []recording.Change{{Key: "2 expect log-end=0"}})
	reruns.Set("course/edited", script+"wait 1s\n", nil)
	repo := t.TempDir()
	must(t, os.MkdirAll(filepath.Join(repo, kafkaModeDir), 0o755))
	must(t, reruns.Write(filepath.Join(repo, clusterSuite, recording.RerunsFile)))

	for name, want := range map[string]Outcome{
		"same": Same, "detail": Same, "changed": Differs, "edited": NotRun, "unknown": NotRun,
	} {
		got, err := newerOutcome(os.DirFS(repo), name, script)
		if err != nil || got != want {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, want)
		}
	}
}

func TestAStoryIsTheSameOnlyIfBothItsScriptsAre(t *testing.T) {
	for _, c := range []struct{ a, b, want Outcome }{
		{Same, Same, Same},
		{Same, NotRun, NotRun},
		{Same, Differs, Differs},
		{NotRun, Differs, Differs},
	} {
		if c.a.And(c.b) != c.want || c.b.And(c.a) != c.want {
			t.Errorf("%q and %q: want %q in either order", c.a, c.b, c.want)
		}
	}
}
