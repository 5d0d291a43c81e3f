package partition_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
)

// windows gives every producer's window, offsets and timestamps too.
func (b *broker) windows() map[int64]string { return b.state().windows }

func TestWindowIsTheSameAfterOpeningAgain(t *testing.T) {
	everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
		b := open(t, fsys, dir, nil)
		for i := range int32(7) {
			b.mustSend(numbered(9, 1, 2*i, 2))
			b.mustSend(numbered(10+int64(i), 0, 0, 3))
			b.mustSend(plain(1))
		}
		before := b.windows()
		fsys.Forget()
		b = b.again(nil)
		if after := b.windows(); !reflect.DeepEqual(after, before) || len(after) != 8 {
			t.Errorf("the windows are\n%v, were\n%v", after, before)
		}
		if c := changes(fsys); len(c) != 0 {
			t.Errorf("opening a good log calls %+v", c)
		}
		rebuilt := map[int64][]string{}
		for _, e := range b.trace.Entries() {
			if w, ok := e.Event.(trace.WindowRebuilt); ok {
				rebuilt[w.Producer] = w.Window
			}
		}
		if want := []string{"4..5", "6..7", "8..9", "10..11", "12..13"}; len(rebuilt) != 8 ||
			!slices.Equal(rebuilt[9], want) {
			t.Errorf("the trace rebuilt %v", rebuilt)
		}
	})
}

// rolled fills segments of two batches: 0..1 and 2..3 are in the first, 4..5 in the second.
func rolled(t *testing.T, fsys vfs.FS, dir string) *broker {
	t.Helper()
	b := open(t, fsys, dir, small)
	for i := range int32(3) {
		b.mustSend(numbered(9, 0, 2*i, 2))
	}
	if got := b.Segments(); !slices.Equal(got, []int64{0, 4}) {
		t.Fatalf("the segments begin at %v", got)
	}
	return b
}

func TestWindowIsReadFromTheLastSegmentAlone(t *testing.T) {
	everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
		b := rolled(t, fsys, dir)
		windowIs(9, "epoch 0: 0..1 2..3 4..5")(t, b)
		b = b.again(small)
		windowIs(9, "epoch 0: 4..5")(t, b)
		for _, s := range []struct {
			first  int32
			answer string
		}{{4, "offset 4"}, {2, "error 45"}, {0, "error 45"}, {6, "offset 6"}} {
			if got := words(b.send(numbered(9, 0, s.first, 2))); got != s.answer {
				t.Errorf("from %d on it is answered %s, want %s", s.first, got, s.answer)
			}
		}
	})
}

// A crash right behind a roll leaves a last segment with nothing in it.
func TestWindowIsReadFromTheSegmentBeforeAnEmptyLastOne(t *testing.T) {
	for _, empty := range []int{1, 3} {
		everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
			b := rolled(t, fsys, dir)
			end := b.LogEnd()
			if err := b.Close(); err != nil {
				t.Fatal(err)
			}
			for i := range int64(empty) {
				lay(t, fsys, dir, end+i)
			}
			b = open(t, fsys, dir, small)
			windowIs(9, "epoch 0: 4..5")(t, b)
			if b.LogEnd() != end+int64(empty)-1 || b.layout() != "0:0..1 2:2..3 4:4..5" {
				t.Errorf("log end %d, to read is %s", b.LogEnd(), b.layout())
			}
			if got := words(b.send(numbered(9, 0, 4, 2))); got != "offset 4" {
				t.Errorf("the resend is answered %s", got)
			}
			if got := words(b.send(numbered(9, 0, 6, 1))); got !=
				fmt.Sprintf("offset %d", b.LogEnd()-1) {
				t.Errorf("the next is answered %s", got)
			}
		})
	}
}

// The same where the last segment holds the torn beginning of its first batch.
func TestWindowIsReadFromTheSegmentBeforeATornFirstBatch(t *testing.T) {
	everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
		b := rolled(t, fsys, dir)
		if err := b.Close(); err != nil {
			t.Fatal(err)
		}
		torn := numbered(9, 0, 6, 2)
		lay(t, fsys, dir, 6, torn[:70:70])
		b = open(t, fsys, dir, small)
		windowIs(9, "epoch 0: 4..5")(t, b)
		if _, err := b.TruncateTail(); err != nil {
			t.Fatal(err)
		}
		windowIs(9, "epoch 0: 4..5")(t, b)
		if got := words(b.send(numbered(9, 0, 6, 2))); got != "offset 6" {
			t.Errorf("the batch that was torn is answered %s when it comes again", got)
		}
	})
}

// What rolled into an older segment is not recognised, and here the producer has nothing in
// the last one.
func TestProducerThatRolledAwayIsNeverSeen(t *testing.T) {
	prepare := func(t *testing.T, fsys *vfstest.FS, dir string) *broker {
		b := open(t, fsys, dir, small)
		b.mustSend(numbered(9, 0, 0, 2))
		b.mustSend(numbered(9, 0, 2, 2))
		b.mustSend(numbered(10, 0, 0, 2))
		if got := b.Segments(); !slices.Equal(got, []int64{0, 4}) {
			t.Fatalf("the segments begin at %v", got)
		}
		windowIs(9, "epoch 0: 0..1 2..3")(t, b)
		b = b.again(small)
		windowIs(9, "never seen")(t, b)
		return b
	}
	everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
		b := prepare(t, fsys, dir)
		r := b.Produce(numbered(9, 0, 4, 1), 1)
		if v := r.Verdict; r.Err == nil || v.Expected != 0 || v.Got != 4 {
			t.Errorf("its next is answered %+v, want out of order, 0 expected and 4 got", r)
		}
		if got := words(b.send(numbered(9, 0, 0, 2))); got != "offset 6" {
			t.Errorf("its resend of 0..1 is answered %s, want to be appended again", got)
		}
		if got := b.layout(); got != "0:0..1 2:2..3 4:0..1 6:0..1" {
			t.Errorf("in the log is %s", got)
		}
	})
}

// Compaction removes the records without a key. Nothing of a window may depend on which records of
// a batch were kept. A batch that keeps none stays only if it is its producer's last.
func TestWindowSurvivesTheCompactionOfEveryBatch(t *testing.T) {
	const lastFive = "epoch 0: 12..14 15..17 18..20 21..23 24..26"
	for name, row := range map[string]struct {
		kept   []int // the offset deltas that have a key
		window string
	}{
		"all records":   {[]int{0, 1, 2}, lastFive},
		"every second":  {[]int{0, 2}, lastFive},
		"the last gone": {[]int{0, 1}, lastFive},
		"none":          {nil, "epoch 0: 24..26"},
	} {
		t.Run(name, func(t *testing.T) {
			everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
				b := open(t, fsys, dir, nil)
				for i := range int32(9) {
					b.mustSend(partlyKeyed(batch.Producer{ID: 9, BaseSequence: 3 * i}, row.kept))
					b.mustSend(partlyKeyed(
						batch.Producer{ID: 10, Epoch: int16(i / 5), BaseSequence: 3 * (i % 5)}, row.kept))
				}
				before, end := b.windows(), b.LogEnd()
				b.must(b.Roll())
				if r := b.compact(forced); r.Kept != int64(18*len(row.kept)) {
					t.Fatalf("the pass reports %+v", r)
				}

				b = b.again(nil) // without snapshots, so the windows come from the batches
				if got := b.window(9); got != row.window || b.LogEnd() != end {
					t.Errorf("the window is %s; log end %d, was %d", got, b.LogEnd(), end)
				}
				if after := b.windows(); row.kept != nil && !reflect.DeepEqual(after, before) {
					t.Errorf("the windows are\n%v, were\n%v", after, before)
				}
				if got := b.mustSend(numbered(9, 0, 24, 3)); got != end-6 {
					t.Errorf("the last batch again gets offset %d, want its old one, %d", got, end-6)
				}
				if got := b.mustSend(numbered(9, 0, 27, 3)); got != end {
					t.Errorf("the next gets offset %d, want %d", got, end)
				}
			})
		})
	}
}

// partlyKeyed makes a batch of three records, of which these have keys that no other record has.
func partlyKeyed(p batch.Producer, deltas []int) []byte {
	records := slices.Repeat([]batch.NewRecord{{Timestamp: now, Value: []byte("vvv")}}, 3)
	for _, delta := range deltas {
		records[delta].Key = fmt.Append(nil, p, delta)
	}
	b, _ := batch.Append(nil, p, records)
	return b
}
