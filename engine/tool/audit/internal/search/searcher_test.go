package search

import (
	"errors"
	"runtime"
	"slices"
	"strings"
	"testing"
	"weak"

	"kaenlog/engine/tool/audit/internal/settings"
	"kaenlog/scripts/check/testtier"
)

const careless = plain + "acks=1 "

// recorder is a Runner that notes its rounds, and cancels the one with the number cancelAt.
type recorder struct {
	rounds   []Progress
	cancelAt int
}

var errCancelled = errors.New("cancelled")

func (r *recorder) run(tasks []string, p Progress) ([]string, error) {
	r.rounds = append(r.rounds, p)
	if len(r.rounds) == r.cancelAt {
		return nil, errCancelled
	}
	return Parallel(tasks, p)
}

func checkIndependence(t *testing.T, queries []Query) {
	var want []Verdict
	for _, q := range queries {
		want = append(want, find(t, NewSearcher(1, Parallel), []Query{q})...)
	}
	used := NewSearcher(2, Parallel)
	for _, q := range slices.Backward(queries[len(queries)/3:]) {
		find(t, used, []Query{q})
	}
	for _, s := range []*Searcher{used, NewSearcher(7, Parallel)} {
		for i, got := range find(t, s, queries) {
			if got != want[i] || got.Finding(english) != want[i].Finding(english) {
				t.Errorf("%d workers: got %+v, want %+v", s.workers, got, want[i])
			}
		}
	}
}

func TestAVerdictDependsOnlyOnItsQuery(t *testing.T) {
	checkIndependence(t, slices.Concat(ask(careless, 0, Lost), ask(careless, 1, Lost, Reordered),
		ask("", 1, Lost)))
}

func TestAVerdictOfTwoFaultsDependsOnlyOnItsQuery(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkIndependence(t, slices.Concat(ask("", 1, Problems...), ask(careless, 2, Problems...),
		ask("", 2, Problems...)))
}

func TestAKnownAnswerPlaysNothing(t *testing.T) {
	var r recorder
	s := NewSearcher(2, r.run)
	want := find(t, s, ask(careless, 1, Lost))[0]
	r.rounds = nil
	got := find(t, s, slices.Concat(ask(careless, 0, Lost), ask(careless, 3, Lost),
		ask(careless+spring+"session.timeout.ms=6000", 1, Lost)))
	if r.rounds != nil || got[0].Found || got[1] != want || got[2] != want {
		t.Errorf("got %+v after %v", got, r.rounds)
	}
}

func TestQueriesWithEqualSettingsShareTheirHistories(t *testing.T) {
	var one, many recorder
	find(t, NewSearcher(1, one.run), ask("", 1, Lost))
	find(t, NewSearcher(1, many.run), ask("", 1, Lost, Duplicated, Lost))
	if !slices.Equal(one.rounds, many.rounds) {
		t.Errorf("got %v, want %v", many.rounds, one.rounds)
	}
}

func TestACancelledSearchClaimsNothingAndResumes(t *testing.T) {
	r := recorder{cancelAt: 3}
	s := NewSearcher(1, r.run)
	verdicts, err := s.Find(ask("", 1, Lost))
	if verdicts != nil || !errors.Is(err, errCancelled) {
		t.Fatalf("got %v and %v", verdicts, err)
	}
	find(t, s, ask("", 1, Lost))
	cancelled, resumed := r.rounds[2], r.rounds[3]
	if cancelled.Done == 0 || resumed != (Progress{1, 0, cancelled.Total - cancelled.Done}) {
		t.Errorf("got rounds %v", r.rounds)
	}
	queries := ask("", 1, Lost, Duplicated)
	got, want := find(t, s, queries), find(t, NewSearcher(1, Parallel), queries)
	if !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestABadTaskOrResultIsAnError(t *testing.T) {
	config := read("").encode(ofProducer)
	results := []string{"", "undefined", "- -", "-1", "99", "error x"}
	for _, task := range []string{"", ";", "x 0 0 1 1 lost", config + " 4 0 1 1 lost",
		config + " 0 0 1 0 lost", config + " 0 -1 1 1 lost", config + " 0 0 1 1 late",
		config + " 0 0 1 1 lost,skipped", "some" + config + " 0 0 1 1 lost"} {
		results = append(results, Play(task))
	}
	for i, result := range results {
		run := func([]string, Progress) ([]string, error) { return []string{result}, nil }
		_, err := NewSearcher(1, run).Find(ask("", 0, Lost))
		if err == nil || strings.Contains(result, "\n") {
			t.Errorf("result %d is %q, and gives %v", i, result, err)
		}
	}
	runNone := func([]string, Progress) ([]string, error) { return nil, nil }
	if _, err := NewSearcher(1, runNone).Find(ask("", 0, Lost)); err == nil {
		t.Error("a round without results has passed")
	}
}

func TestABadQueryIsAnError(t *testing.T) {
	for _, q := range slices.Concat(ask("", -1, Lost), ask("", 4, Lost), ask("", 1, "late"),
		ask("linger.ms=soon", 1, Lost), ask("acks=1,0", 1, Lost), ask("acks=2", 1, Problems...),
		ask("auto.offset.reset=middle", 1, Skipped), []Query{{Problem: Lost}}) {
		if _, err := NewSearcher(1, Parallel).Find([]Query{q}); err == nil {
			t.Errorf("%+v has passed", q)
		}
	}
}

func TestOnlyAFindingOfBrokerFaultsIsOfBrokers(t *testing.T) {
	want := map[Problem]bool{Lost: true, Unavailable: true}
	queries := ask(careless+"replication.factor=1", 1, Problems...)
	for _, v := range find(t, NewSearcher(2, Parallel), queries) {
		if !v.Problem.IsOfConsumer() && v.IsOfBrokers() != want[v.Problem] {
			t.Errorf("got %t for %+v", v.IsOfBrokers(), v.Finding(english))
		}
	}
}

func TestOnlyAValueOutOfRangeIsAdjusted(t *testing.T) {
	got := read("linger.ms=60000 session.timeout.ms=10000").Adjusted()
	if len(got) != 1 || got[settings.Linger] != "1000" {
		t.Errorf("got %v", got)
	}
}

// What survives one collection delays the next, so with a high GOGC the heap would keep growing.
func TestOneCollectionFreesAHistory(t *testing.T) {
	played := weak.Make(setupOf("", ofConsumer).play(history{}).model)
	runtime.GC()
	if played.Value() != nil {
		t.Error("its model is still in memory")
	}
}

func TestMemoryDoesNotGrowWithTheHistories(t *testing.T) {
	testtier.Require(t, testtier.CI)
	var heaps []uint64
	measure := func(tasks []string, p Progress) ([]string, error) {
		var m runtime.MemStats
		runtime.GC()
		runtime.GC() // the second frees what sync.Pool holds
		runtime.ReadMemStats(&m)
		heaps = append(heaps, m.HeapObjects)
		return []string{Play(tasks[0])}, nil
	}
	find(t, NewSearcher(1, measure), ask(careful, 2, Lost, Failed))
	if heaps[len(heaps)-1] > heaps[3]+100 {
		t.Errorf("live objects before each round: %v", heaps)
	}
}
