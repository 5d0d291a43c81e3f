package inspect_test

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

type sinkFunc func(trace.Event)

func (f sinkFunc) Emit(e trace.Event) { f(e) }

func records(s *seen) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(s.all), func(line string) bool {
		return !strings.HasPrefix(line, "record") && !strings.HasPrefix(line, "fault")
	}), ", ")
}

// The pass leaves an empty segment, gaps, an empty batch and a delete horizon.
func TestACompactedLogIsHealthyAfterEveryStepOfItsSwaps(t *testing.T) {
	f := crashfs.New()
	on := func(f *crashfs.FS) vfs.FS { return vfs.FromHackpad(f, vfs.Options{Durable: true}) }
	var disks []vfs.FS
	cfg := partition.Config{NowMs: func() int64 { return 9 }}
	cfg.SegmentBytes, cfg.IndexIntervalBytes = 290, 1
	traced := cfg
	traced.Trace = sinkFunc(func(e trace.Event) {
		if _, ok := e.(trace.SwapStep); ok {
			disks = append(disks, on(f.Crash(slices.Repeat(crashfs.Choice{crashfs.Whole}, 99))))
		}
	})
	p, err := partition.Open(on(f), dir, traced)
	for i := 0; i < 8 && err == nil; i++ {
		from, r := batch.NoProducer, batch.NewRecord{Timestamp: int64(i), Key: []byte("k")}
		if i == 5 {
			from = batch.Producer{ID: 1}
		}
		if i < 7 {
			r.Value = []byte("v")
		}
		b, _ := batch.Append(nil, from, []batch.NewRecord{r})
		if err = p.Append(b, 1).Err; err == nil && i%2 == 1 {
			err = p.Roll()
		}
	}
	if err == nil {
		p.AdvanceHighWatermark(p.LogEnd())
		_, err = p.Compact(partition.Compaction{DeleteRetentionMs: 1000})
	}
	if err != nil || len(disks) != 8 {
		t.Fatal(len(disks), err)
	}
	for i, fsys := range disks {
		before, target := walk(t, fsys, dir, true), &inspect.Target{FS: fsys, Name: dir, Label: dir}
		if notes := strings.Join(before.notes, "\n"); strings.Contains(notes, "unknown") ||
			strings.Contains(notes, "orphaned") {
			t.Errorf("step %d: %s", i, notes)
		}
		if r, err := inspect.Repair(target, inspect.RepairOptions{}); err != nil || r.Dropped > 0 {
			t.Errorf("step %d: recover: %+v, %v", i, r, err)
		}
		_, err := inspect.Salvage(target, &inspect.Target{FS: fsys, Name: "new"},
			inspect.SalvageOptions{}, &seen{})
		if err != nil {
			t.Fatal(err)
		}
		if p, err = partition.Open(fsys, dir, cfg); err != nil || p.Close() != nil {
			t.Fatal(err)
		}
		want := records(walk(t, fsys, dir, true))
		if records(before) != want || records(walk(t, fsys, "new", true)) != want ||
			strings.Contains(want, "fault") || i > 4 && want != "record 7 " {
			t.Errorf("step %d: %s\nafter opening: %s", i, records(before), want)
		}
	}
}
