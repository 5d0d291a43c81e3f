package broker

import (
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
)

// txnWriter writes transactions to a broker's only partition, without a coordinator.
type txnWriter struct {
	*Broker
	t testing.TB
	p *Partition
}

func newTxnWriter(t testing.TB, fsys vfs.FS, s meta.Settings) txnWriter {
	cluster := meta.NewCluster(s)
	topic, err := cluster.NewTopic("t", 1, nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	topic.ID = [16]byte{}
	cluster.Add(topic)
	b := New(Config{Metadata: cluster, FS: fsys, NowMs: func() int64 { return 0 }})
	if err := b.Start(); err != nil {
		t.Fatal(err)
	}
	b.EnableTransactions()
	return txnWriter{b, t, b.Partitions()[0]}
}

func (w txnWriter) publish(r partition.Result) {
	if r.Err == nil {
		r.Err = w.p.syncAndPublish(r.Last + 1)
	}
	if r.Err != nil {
		w.t.Fatal(r.Err)
	}
}

// send begins a transaction with a record that is stamped with its offset.
func (w txnWriter) send(id int64) {
	from := batch.Producer{ID: id, Epoch: max(w.p.Log.ProducerEpoch(id), 0)}
	w.publish(w.p.Log.Append(logtest.Keyed(from, w.p.Log.LogEnd(), nil, []byte("v")), 1))
}

func (w txnWriter) end(id int64, commit bool) {
	w.publish(w.p.Log.AppendMarker(partition.Marker{ProducerID: id, Commit: commit,
		ProducerEpoch: w.p.Log.ProducerEpoch(id) + 1}))
}

// withOpenTransaction has an aborted record at 0, a committed one at 2, and open ones at 4 and 5.
func withOpenTransaction(t *testing.T) txnWriter {
	w := newTxnWriter(t, vfstest.Memory(), alone)
	w.send(1)
	w.end(1, false)
	w.send(1)
	w.end(1, true)
	w.send(2)
	w.send(3)
	return w
}

func committedFrom(offset int64, maxBytes int) *Fetch {
	f := fetchFrom(offset, 1, maxBytes)
	f.ReadCommitted = true
	return f
}

func TestAReadCommittedFetchStopsAtTheLastStableOffset(t *testing.T) {
	w := withOpenTransaction(t)
	for name, read := range map[string]func(*Fetch){"Read": func(f *Fetch) { w.Read(f, nil) },
		"Prepare": func(f *Fetch) { w.Prepare(f, &FetchBuffers{}) }} {
		for _, c := range []struct {
			f       *Fetch
			next    int64
			aborted []AbortedTransaction
		}{
			{fetchFrom(0, 1, 1000), 6, nil},
			{committedFrom(0, 1000), 4, []AbortedTransaction{{ProducerID: 1}}},
			{committedFrom(1, 1), 2, []AbortedTransaction{{ProducerID: 1}}},
			{committedFrom(2, 1000), 4, nil},
			{committedFrom(4, 1000), 0, nil},
			{committedFrom(5, 1000), 0, nil},
		} {
			read(c.f)
			if e := c.f.Entries[0]; e.Err != nil || e.TooLarge || e.LastStable != 4 ||
				e.HighWatermark != 6 || endOf(e.Records) != c.next || !slices.Equal(e.Aborted, c.aborted) {
				t.Errorf("%s: %+v", name, e)
			}
		}
	}
}

func TestAWaitingFetchWakesWhenTheLastStableOffsetMoves(t *testing.T) {
	w := withOpenTransaction(t)
	f, done := committedFrom(4, 1000), false
	f.MaxWaitMs = 500
	w.Await(f, func() { done = true })
	w.end(3, true)
	if must(t, w.Poll()); done {
		t.Error("it woke behind an open transaction")
	}
	w.end(2, false)
	if must(t, w.Poll()); !done || f.TimedOut {
		t.Error("it still waits")
	}
}

func TestListOffsetsHidesWhatIsNotStable(t *testing.T) {
	w := withOpenTransaction(t)
	for timestamp, want := range map[int64][2]int64{Earliest: {0, 0}, Latest: {6, 4},
		MaxTimestamp: {5, -1}, 2: {2, 2}, 4: {4, -1}} {
		for i, readCommitted := range []bool{false, true} {
			at, err := w.OffsetAt(request.Partition{}, timestamp, NoEpoch, readCommitted)
			if err != nil || at.Offset != want[i] || at.Offset < 0 && at != (Position{-1, -1, NoEpoch}) {
				t.Errorf("%d, read_committed %v: %+v, %v", timestamp, readCommitted, at, err)
			}
		}
	}
}

// withAborts has aborted records at the even offsets.
func withAborts(t testing.TB, fsys vfs.FS, count int64) txnWriter {
	w := newTxnWriter(t, fsys, meta.Settings{SkipSync: true, IndexIntervalBytes: 300,
		SegmentBytes: 20_000})
	for i := range count {
		w.send(i % 8)
		w.end(i%8, false)
	}
	return w
}

func TestASmallFetchListsOnlyTheAbortsNearIt(t *testing.T) {
	w := withAborts(t, vfstest.Memory(), 200)
	for offset := int64(0); offset < 400; offset += 7 { // in a rolled segment, and in the active one
		f := committedFrom(offset, 500)
		w.Prepare(f, &FetchBuffers{})
		e := f.Entries[0]
		var aborted []logtest.Abort
		for _, a := range e.Aborted {
			aborted = append(aborted, logtest.Abort(a))
		}
		if seen, next := logtest.ReadCommitted(e.Records, aborted); seen != nil || next <= offset ||
			len(aborted) > 8 {
			t.Fatalf("a fetch from %d to %d shows %v and lists %v", offset, next, seen, aborted)
		}
	}
}

func BenchmarkReadCommittedFetch(b *testing.B) {
	for _, earlier := range []int64{0, 100_000} {
		b.Run(fmt.Sprint(earlier, " earlier aborts"), func(b *testing.B) {
			w := withAborts(b, vfstest.Empty(b), earlier)
			if err := w.p.Roll(); err != nil {
				b.Fatal(err)
			}
			for i := range int64(20) {
				w.send(i)
				w.end(i, i%2 == 0)
			}
			f, buffers := committedFrom(2*earlier, 1<<20), &FetchBuffers{}
			b.ReportAllocs()
			for b.Loop() {
				if w.Prepare(f, buffers); len(f.Entries[0].Aborted) != 10 {
					b.Fatalf("%+v", f.Entries[0])
				}
			}
		})
	}
}

// The engine's part of a Produce request, for an idempotent producer.
func BenchmarkAppendWithoutTransactions(b *testing.B) {
	for _, on := range []bool{false, true} {
		b.Run(fmt.Sprint("Config.Transactions ", on), func(b *testing.B) {
			p, err := partition.Open(discardingFS{vfstest.Empty(b)}, "t-0",
				partition.Config{Transactions: on, NowMs: func() int64 { return 0 }})
			var data []byte
			records := []batch.NewRecord{{Value: make([]byte, 100)}}
			b.ReportAllocs()
			for sequence := int32(0); err == nil && b.Loop(); sequence++ {
				data, _ = batch.Append(data[:0], batch.Producer{BaseSequence: sequence}, records)
				r := p.Append(data, 1)
				p.AdvanceHighWatermark(r.Last + 1)
				err = r.Err
			}
			if err != nil {
				b.Fatal(err)
			}
		})
	}
}

// discardingFS drops what is appended to a new file, so that a benchmark times no copying.
type discardingFS struct{ vfs.FS }

type discardingFile struct{ vfs.File }

func (fsys discardingFS) Create(name string) (vfs.File, error) {
	f, err := fsys.FS.Create(name)
	return discardingFile{f}, err
}

func (discardingFile) Append(p []byte) (int, error) { return len(p), nil }
