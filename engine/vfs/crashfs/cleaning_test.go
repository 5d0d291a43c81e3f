package crashfs_test

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The crash matrix for deletion, truncation, reset and the segment swap: D1 to D3 and C1 to C4 in
// package segment. The process dies, or one call fails, at every call of each operation.

// cleaningKeys are the keys of the log's one-record batches, two in each segment. A compaction
// merges the segments 0 and 2, of which the second is cleaned to nothing, and then cleans 4.
const cleaningKeys = "abbbbcd"

func keyedBatch(offset int64, key byte) []byte {
	b, _ := batch.Append(nil, batch.Producer{ID: 9, BaseSequence: int32(offset)},
		[]batch.NewRecord{{Timestamp: 1, Key: []byte{key}, Value: []byte("v")}})
	return b
}

var cleaningSettings = meta.Settings{Snapshots: true,
	SegmentBytes: 4 * int64(len(keyedBatch(0, 'a')))}

// view opens the log for reading only.
func view(f *crashfs.FS) (*partition.Partition, error) {
	return partition.OpenReadOnly(disk(f), where, partition.Config{})
}

// beforeCleaning returns the open log. Its last batch is not synced, unless flushed is set.
func beforeCleaning(t *testing.T, fsys vfs.FS, flushed bool, sink trace.Sink) *partition.Partition {
	s := cleaningSettings
	s.SkipSync = true
	p, err := start(fsys, s, sink)
	for i := int64(0); i < int64(len(cleaningKeys)) && err == nil; i++ {
		if err = p.produce(keyedBatch(i, cleaningKeys[i])).Err; err == nil && i%2 == 1 {
			err = p.Roll()
		}
	}
	if err == nil && flushed {
		err = p.Sync()
	}
	if err != nil {
		t.Fatal(err)
	}
	return p.Log
}

// describe returns the log's start, the offsets of its batches and its end, as "2[23]4".
func describe(p *partition.Partition) string {
	data, err := p.Fetch(nil, p.Start(), 1<<20, true)
	if err != nil {
		return err.Error()
	}
	offsets := ""
	for ; len(data) > 0; data = data[batch.Batch(data).Size():] {
		offsets += fmt.Sprint(batch.Batch(data).BaseOffset())
	}
	return fmt.Sprintf("%d[%s]%d", p.Start(), offsets, p.LogEnd())
}

type cleaning struct {
	name    string
	run     func(*partition.Partition) error
	flushed bool
	states  []string // all that a crash may leave; the last is the result
}

const whole = "0[0123456]7"

var cleanings = []cleaning{
	{"deletion", func(p *partition.Partition) error {
		return p.Retain(partition.Retention{Ms: 0, Bytes: -1})
	}, true, []string{whole, "2[23456]7", "4[456]7", "6[6]7", "7[]7"}},
	{"truncation", func(p *partition.Partition) error { return p.TruncateTo(3) },
		true, []string{whole, "0[012345]6", "0[0123]4", "0[012]3"}},
	{"truncation of the unsynced", func(p *partition.Partition) error {
		return errors.Join(p.Append(keyedBatch(7, 'e'), 1).Err, p.TruncateTo(7))
	}, false, []string{"0[012345]6", "0[01234567]8", whole}},
	{"reset", func(p *partition.Partition) error { return p.ResetTo(40) },
		true, []string{whole, "0[012345]6", "0[0123]4", "0[01]2", "0[]0", "40[]40"}},
	{"swap", func(p *partition.Partition) error {
		_, err := p.Compact(partition.Compaction{})
		return err
	}, true, []string{whole, "0[0456]7"}},
}

// nameCrashes gives the crashes with every subset of the pending changes to names, each with no
// other change and with all. Some seeded ones add torn writes.
func nameCrashes(f *crashfs.FS) iter.Seq[*crashfs.FS] {
	return func(yield func(*crashfs.FS) bool) {
		pending := f.Pending()
		var names []int
		for i, c := range pending {
			isIndex := strings.HasSuffix(c.Name, "index")
			if c.Kind != crashfs.Write && !isIndex {
				names = append(names, i)
			}
		}
		for subset := range 2 << len(names) {
			choice := slices.Repeat(crashfs.Choice{subset >> len(names) * crashfs.Whole}, len(pending))
			for bit, i := range names {
				choice[i] = subset >> bit & 1 * crashfs.Whole
			}
			if !yield(f.Crash(choice)) {
				return
			}
		}
		for seed := uint64(0); seed < 3 && yield(f.CrashSeed(seed)); seed++ {
		}
	}
}

// reopen checks a disk, and returns the state of its log. A read-only view must see the same log as
// a writer, who must leave no file of a swap, know the producer, and append durably.
func (c cleaning) reopen(t *testing.T, f *crashfs.FS) string {
	t.Helper()
	before := look(t, f)
	reader, err := view(f)
	if err != nil {
		t.Fatalf("%v; %s", err, f.Origin())
	}
	state := describe(reader)
	if reader.Close(); look(t, f) != before || !slices.Contains(c.states, state) {
		t.Fatalf("a reader sees %s, or changed the files; %s", state, f.Origin())
	}
	writer, err := start(disk(f), cleaningSettings, nil)
	if err != nil {
		t.Fatalf("%v; %s", err, f.Origin())
	}
	p := writer.Log
	if _, err := p.TruncateTail(); err != nil || describe(p) != state {
		t.Fatalf("%v, or a writer does not see %s; %s", err, state, f.Origin())
	}
	entries, _ := disk(f).ReadDir(where)
	for _, e := range entries {
		if strings.Contains(e.Name, ".log.") || strings.Contains(e.Name, ".until-") {
			t.Fatalf("%s is left; %s", e.Name, f.Origin())
		}
	}
	end := p.LogEnd()
	if w, known := p.Window(9); known != (end%40 > 0) || known && int64(w.Expected()) != end {
		t.Fatalf("%s has the window %v; %s", state, w.Ranges(), f.Origin())
	}
	if r := writer.produce(keyedBatch(end, 'z')); r.Err != nil || r.Base != end {
		t.Fatalf("%+v; %s", r, f.Origin())
	}
	for _, after := range []*crashfs.FS{f.Crash(nil), f.CrashSeed(1)} {
		again, err := view(after)
		if err != nil || describe(again) != describe(p) {
			t.Fatalf("%v, or a power cut changed %s; %s", err, describe(p), f.Origin())
		}
	}
	return state
}

// interrupt makes the process die at call n from now on, or makes only that call fail. The result
// reports whether it came to that.
func interrupt(f *crashfs.FS, fsys *vfstest.FS, n int, dies bool) (happened func() bool) {
	died := false
	if fsys.Forget(); dies {
		fsys.FailIf(false, func(i int, _ vfstest.Call) error {
			if died = died || i >= n; died {
				return errDead
			}
			return nil
		})
	} else {
		f.FailAt(n, nil, 20)
	}
	return func() bool {
		defer f.FailAt(-1, nil, 0)
		return died || !dies && !f.Waiting()
	}
}

func TestCleaningSurvivesEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	for _, c := range cleanings {
		t.Run(c.name, func(t *testing.T) {
			seen, reached := map[string]string{}, map[string]bool{}
			for _, dies := range []bool{true, false} {
				for n, more := 0, true; more; n += stride {
					f := crashfs.New()
					fsys := vfstest.Wrap(disk(f))
					p := beforeCleaning(t, fsys, c.flushed, nil)
					happened := interrupt(f, fsys, n, dies)
					err := c.run(p)
					if more = happened(); !more && err != nil {
						t.Fatal(err)
					}
					for after := range nameCrashes(f) {
						key := look(t, after)
						if seen[key] == "" {
							seen[key] = c.reopen(t, after)
						}
						if reached[seen[key]] = true; err == nil && seen[key] != c.states[len(c.states)-1] {
							t.Fatalf("call %d: it succeeded, but a crash leaves %s", n, seen[key])
						}
					}
					// A restart without a power cut, unless the error asks for one (A7).
					if dies || !strings.Contains(fmt.Sprint(err), "reboot before opening") &&
						!slices.ContainsFunc(f.Pending(), isAdriftName) {
						c.reopen(t, f)
					}
				}
			}
			if t.Log(len(seen), "distinct crashes"); stride == 1 && len(reached) != len(c.states) {
				t.Errorf("only %v were reached", reached)
			}
		})
	}
}

func isAdriftName(c crashfs.Change) bool { return c.Adrift && c.Kind != crashfs.Write }

type sinkFunc func(trace.Event)

func (f sinkFunc) Emit(e trace.Event) { f(e) }

// LogCleanerTest.testRecoveryAfterCrash, with a second crash at every call of the recovery.
func TestACrashAfterEachStepOfASwap(t *testing.T) {
	f, swap := crashfs.New(), cleanings[len(cleanings)-1]
	disks := map[string]*crashfs.FS{}
	p := beforeCleaning(t, disk(f), true, sinkFunc(func(e trace.Event) {
		if step, ok := e.(trace.SwapStep); ok && step.File == segment.FileName(0, ".log") {
			disks[step.Step] = f.Crash(nil)
		}
	}))
	if err := swap.run(p); err != nil {
		t.Fatal(err)
	}
	for step, want := range map[string]struct{ state, events string }{
		"cleaned": {whole, "swap-discarded"}, "swap": {"0[0456]7", "segment-swapped"},
		"deleted": {"0[0456]7", "segment-swapped"}, "done": {"0[0456]7", ""},
	} {
		swap.states = []string{want.state}
		seen := map[string]bool{}
		for n, more := 0, true; more; n += stride {
			f, events := disks[step].Crash(nil), ""
			sink := sinkFunc(func(e trace.Event) {
				if strings.Contains(e.Type(), "swap") {
					events += e.Type()
				}
			})
			fsys := vfstest.Wrap(disk(f))
			happened := interrupt(f, fsys, n, true)
			_, err := start(fsys, cleaningSettings, sink)
			if more = happened(); !more && (err != nil || events != want.events) {
				t.Errorf("after %s: %v, events %q", step, err, events)
			}
			for after := range nameCrashes(f) {
				if key := look(t, after); !seen[key] {
					seen[key] = true
					swap.reopen(t, after)
				}
			}
		}
	}
}
