package judge

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/level"
	"kaenlog/scripts/check/testtier"
)

var languages = []narration.Language{{}, {Thai: true}}

// programsOf reads a level's test programs. Each is named VERDICT.NAME, where VERDICT is "holds",
// or "fails" and the fewest faults that break it. The first is the solution. The programs are
// model-labelled.
func programsOf(t testing.TB, name string) *txtar.Archive {
	t.Helper()
	archive, err := txtar.ParseFile("testdata/" + name + ".txtar")
	if err != nil {
		t.Fatal(err)
	}
	return archive
}

func verdictOf(r *Report) string {
	if r.Verdict == Fails {
		return fmt.Sprint(r.Verdict, len(r.Faults))
	}
	return string(r.Verdict)
}

func checkGolden(t *testing.T, name, got string) {
	t.Helper()
	path := "testdata/" + name
	want, _ := os.ReadFile(path)
	if string(want) == got {
		return
	}
	if os.Getenv("UPDATE_GOLDEN") == "1" && os.Getenv("CI") == "" {
		t.Fatalf("rewrote %s (error: %v): review it", path, os.WriteFile(path, []byte(got), 0o644))
	}
	t.Errorf("%s differs, and UPDATE_GOLDEN=1 rewrites it. Got:\n%s", path, got)
}

func TestEachStartingProgramNeedsAFaultToFail(t *testing.T) {
	var texts strings.Builder
	for _, lv := range level.All() {
		for _, l := range languages {
			r := Judge(lv, []byte(lv.Start), Options{Language: l, Workers: 2})
			if r.Verdict != Fails || len(r.Faults) == 0 {
				t.Errorf("%s: %s", lv.Name, r.Text())
			}
			fmt.Fprintf(&texts, "== %s\n%s\n", lv.Name, r.Text())
		}
	}
	checkGolden(t, "starts.txt", texts.String())
}

func TestEachProgramGetsItsVerdict(t *testing.T) {
	testtier.Require(t, testtier.CI)
	var texts strings.Builder
	for _, lv := range level.All() {
		counts := map[Verdict]int{}
		for _, file := range programsOf(t, lv.Name).Files {
			r := Judge(lv, file.Data, Options{Workers: 2})
			counts[r.Verdict]++
			if !strings.HasPrefix(file.Name, verdictOf(r)+".") {
				t.Errorf("%s %s:\n%s", lv.Name, file.Name, r.Text())
			}
			if r.Verdict == Holds {
				continue
			}
			fmt.Fprintf(&texts, "== %s %s\n", lv.Name, file.Name)
			thai := Judge(lv, file.Data, Options{Language: languages[1], Workers: 2})
			for _, each := range []*Report{r, thai} {
				summary, _, _ := strings.Cut(each.Text(), "\n\n")
				texts.WriteString(summary + "\n\n")
			}
		}
		if counts[Holds] < 2 || counts[Fails] < 4 {
			t.Errorf("%s needs two right programs and four wrong ones, and has %v", lv.Name, counts)
		}
	}
	checkGolden(t, "verdicts.txt", texts.String())
}

func TestEachBrokerLevelPointsToAFileOfTheEngine(t *testing.T) {
	for _, lv := range level.Tracks[0].Levels {
		if _, err := os.ReadFile("../../../../../" + lv.EngineFile); err != nil {
			t.Errorf("%s: %v", lv.Name, err)
		}
	}
}

func BenchmarkSolution(b *testing.B) {
	for _, lv := range level.All() {
		solution := programsOf(b, lv.Name).Files[0].Data
		b.Run(lv.Name, func(b *testing.B) {
			histories := 0
			for b.Loop() {
				histories += Judge(lv, solution, Options{}).Histories
			}
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(histories), "µs/history")
		})
	}
}
