package picture_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/engine/trace"
	"kaenlog/scripts/site/content/picture"
)

const dedupGolden = "resend=true"

var dedupFlags = []string{dedupGolden, "", "seq=0..0 resend=true", "seq=0..9", "pid=0",
	"seq=9998..9999 resend=true", "seq=9999..9999", "seq=1..1 resend=true", "seq=0..9999 resend=true",
	"seq=3..9000", "seq=5000..5004 resend=true pid=9223372036854775806", "now-ms=0 seq=2..2"}

// publishedOf gives what was published with each append, up to the restart.
func publishedOf(t *testing.T, run *demo.Run) (bases []int64, all []trace.Published) {
	t.Helper()
	judged := false
	for _, entry := range run.Events {
		switch e := entry.Event.(type) {
		case trace.Judged:
			judged = true
		case trace.Assigned:
			bases = append(bases, e.Base)
		case trace.Published:
			if judged {
				all = append(all, e)
			}
		case trace.Opened:
			if judged {
				return bases, all
			}
		}
	}
	t.Fatal("the log is not opened again")
	return nil, nil
}

// lineEnd gives where a line of one stroke to the right begins, and where it ends.
func lineEnd(t *testing.T, s picture.Shape) (from, to int) {
	t.Helper()
	n := numbers(t, s.D)
	if len(n) != 3 || !strings.Contains(s.D, "H") {
		t.Fatalf("%q is no line to the right", s.D)
	}
	return n[0], n[2]
}

func TestMarksStandWhereTheRunPublishedThem(t *testing.T) {
	for _, flags := range dedupFlags {
		run := do(t, "dedup", flags)
		checkMarks(t, flags, run)
		// A broker with replicas that are behind: no run of this engine has that.
		checkMarks(t, flags+" behind", withEvents(run, func(events []any) []any {
			for i, e := range events {
				if p, ok := e.(trace.Published); ok && p.LogEnd > 2 {
					p.HighWatermark -= 2
					events[i] = p
				}
			}
			return events
		}))
	}
}

func checkMarks(t *testing.T, flags string, run *demo.Run) {
	t.Helper()
	p := draw(t, run, "marks")
	bases, all := publishedOf(t, run)
	if want := []string{"first", "published", "open", "read"}; !slices.Equal(words(p), want) {
		t.Fatalf("%s: steps are %v", flags, words(p))
	}
	batches := shapes(p, "producer")
	hw, leo := shapes(p, "kept"), shapes(p, "end-mark")
	if len(batches) != len(all) || len(leo) != len(all) || len(hw) != len(all)+1 {
		t.Fatalf("%s: %d batches, %d published, %d and %d marks", flags, len(batches), len(all), len(leo),
			len(hw))
	}
	at := map[int64]int{} // where a batch's offsets begin
	for i, b := range batches {
		at[bases[i]], at[bases[i]+valueAfter(bases, all, i)] = b.X, b.X+b.W
	}
	for i, e := range all {
		if x := numbers(t, leo[i].D)[0]; x != at[e.LogEnd] {
			t.Errorf("%s: row %d: log end %d is at %d, want %d", flags, i, e.LogEnd, x, at[e.LogEnd])
		}
		_, to := lineEnd(t, hw[i])
		if want, ok := at[e.HighWatermark]; ok && to != want || to > at[e.LogEnd] {
			t.Errorf("%s: row %d: high watermark %d is at %d, want %d", flags, i, e.HighWatermark, to, want)
		}
		if i > 0 {
			has(t, texts(p, 2), fmt.Sprint(e.LogEnd))
		}
	}
	newest, lso := all[len(all)-1], bases[len(bases)-2]
	for name, want := range map[string]int64{"logEnd": newest.LogEnd,
		"highWatermark": newest.HighWatermark, "batches": int64(len(all))} {
		if got := valueOf(t, p.Steps[1], name); got != want {
			t.Errorf("%s: %s is %v, want %d", flags, name, got, want)
		}
	}
	for _, s := range p.Steps[2:] {
		if got := valueOf(t, s, "lso"); got != lso {
			t.Errorf("%s: LSO is %v, the last batch but one begins at %d", flags, got, lso)
		}
	}
	has(t, texts(p, 1), fmt.Sprintf("LEO %d · HW %d", all[0].LogEnd, all[0].HighWatermark))
	has(t, texts(p, 2), fmt.Sprintf("LEO %d", newest.LogEnd))
	has(t, texts(p, 2), fmt.Sprintf("HW %d", newest.HighWatermark))
	has(t, texts(p, 3), fmt.Sprintf("LSO %d", lso))
	order(t, flags, p)
}

// valueAfter gives how many offsets batch i has.
func valueAfter(bases []int64, all []trace.Published, i int) int64 {
	if i+1 < len(bases) && bases[i+1] > bases[i] {
		return bases[i+1] - bases[i]
	}
	return all[i].LogEnd - bases[i]
}

// order checks LEO >= HW >= LSO on the three lines, and that all of the last is dashed.
func order(t *testing.T, flags string, p *picture.Picture) {
	t.Helper()
	_, leo := lineEnd(t, shapes(p, "way")[0])
	marks := shapes(p, "kept")
	_, hw := lineEnd(t, marks[len(marks)-1])
	_, lso := lineEnd(t, shapes(p, "passing")[0])
	if leo < hw || hw < lso || leo <= lso {
		t.Errorf("%s: LEO, HW and LSO end at %d, %d and %d", flags, leo, hw, lso)
	}
	has(t, texts(p, 3), "drawn, not run")
	for _, s := range p.Shapes {
		isText, isLog := s.Kind == picture.Text, s.Kind == picture.Rect && s.X == 1
		dashed := strings.Contains(s.Class, "passing") || strings.Contains(s.Class, "in-cache")
		if s.From >= 3 && !isText && !isLog && !dashed || s.From < 3 && dashed {
			t.Errorf("%s: step %d: %s: what no run has is dashed, and nothing else", flags, s.From, s.Class)
		}
	}
	open := shapes(p, "in-cache")
	if len(open) != 1 || open[0].X != lso || open[0].X+open[0].W != leo {
		t.Errorf("%s: the open transaction is %v, from %d to %d", flags, open, lso, leo)
	}
}

func TestHalfAnAppendIsNoPicture(t *testing.T) {
	run := do(t, "dedup", dedupGolden)
	without := func(drop func(e any) bool) *demo.Run {
		return withEvents(run, func(events []any) []any { return slices.DeleteFunc(events, drop) })
	}
	for story, changed := range map[string]*demo.Run{
		"assigned": without(func(e any) bool {
			a, ok := e.(trace.Assigned)
			return ok && a.Last == 6
		}),
		"published": without(func(e any) bool {
			p, ok := e.(trace.Published)
			return ok && p.LogEnd == 7
		}),
	} {
		_, err := picture.Of(changed, "marks")
		if err == nil || !strings.Contains(err.Error(), "differ in number") {
			t.Errorf("without %s: %v", story, err)
		}
	}
}
