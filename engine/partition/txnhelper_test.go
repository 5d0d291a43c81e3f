package partition_test

import (
	"path"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
)

// txnLog is a partition with transactions, and a clock that the test sets.
type txnLog struct {
	*partition.Partition
	t     testing.TB
	fs    *vfstest.FS
	cfg   partition.Config
	nowMs int64
}

const txnDir = "orders-0"

// The configurations of a scenario, whose other rules for producers are off, and of klog serve.
var (
	inScenario = partition.Config{Transactions: true, NoSnapshots: true, NoFencing: true}
	inServe    = partition.Config{Transactions: true,
		ProducerIDExpirationMs: 1 << 40, RestartAsKafka: true}
)

func openTxnLog(t testing.TB, cfg partition.Config) *txnLog {
	l := &txnLog{t: t, fs: vfstest.Memory(), cfg: cfg, nowMs: now}
	l.cfg.NowMs = func() int64 { return l.nowMs }
	l.open(false)
	return l
}

func (l *txnLog) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatal(err)
	}
}

func (l *txnLog) open(cleanStop bool) {
	l.t.Helper()
	cfg := l.cfg
	cfg.CleanStop = cleanStop
	p, err := partition.Open(l.fs, txnDir, cfg)
	l.must(err)
	l.Partition = p
}

// stop closes the log. Unless it is flushed, Close saves nothing, as if the process were killed.
func (l *txnLog) stop(flushed bool) {
	l.t.Helper()
	if flushed {
		l.must(l.Flush(l.LogEnd()))
	}
	l.must(l.Close())
}

func (l *txnLog) restart(clean bool) {
	l.t.Helper()
	l.stop(clean)
	l.open(clean)
}

func (l *txnLog) try(rules partition.ProduceRules, id int64, epoch int16, sequence int32,
	key string) partition.Result {
	from := batch.Producer{ID: id, Epoch: epoch, BaseSequence: sequence}
	return l.AppendWith(rules, logtest.Keyed(from, l.nowMs, []byte(key), []byte("v")), 1)
}

func (l *txnLog) state(id int64) partition.ProducerState {
	for _, s := range l.Producers() {
		if s.ID == id {
			return s
		}
	}
	return partition.ProducerState{ID: id, LastSequence: -1, TransactionStart: -1}
}

// send appends the next batch of a producer's transaction, and publishes it.
func (l *txnLog) send(id int64, key string) {
	l.t.Helper()
	s := l.state(id)
	l.must(l.try(partition.ProduceRules{}, id, s.Epoch, s.LastSequence+1, key).Err)
	l.AdvanceHighWatermark(l.LogEnd())
}

const commit, abort = true, false

// end appends a marker in the producer's epoch, and publishes it.
func (l *txnLog) end(id int64, commit bool) {
	l.t.Helper()
	l.must(l.AppendMarker(partition.Marker{ProducerID: id, ProducerEpoch: l.state(id).Epoch,
		Commit: commit}).Err)
	l.AdvanceHighWatermark(l.LogEnd())
}

// committed returns the offsets that a read_committed client gets, in fetches of maxBytes.
func (l *txnLog) committed(maxBytes int) (offsets []int64) {
	l.t.Helper()
	for from, view := l.Start(), l.View(true); from < view.End; {
		data, err := view.Fetch(nil, from, maxBytes, true)
		l.must(err)
		_, next := logtest.ReadCommitted(data, nil)
		if next < 0 {
			break
		}
		found, err := l.Aborted(from, next)
		l.must(err)
		var aborted []logtest.Abort
		for _, a := range found {
			aborted = append(aborted, logtest.Abort(a))
		}
		read, _ := logtest.ReadCommitted(data, aborted)
		offsets, from = append(offsets, read...), next
	}
	return offsets
}

func (l *txnLog) wantCommitted(lastStable int64, offsets ...int64) {
	l.t.Helper()
	for _, maxBytes := range []int{1, 1 << 20} {
		if got := l.committed(maxBytes); l.LastStableOffset() != lastStable ||
			!slices.Equal(got, offsets) {
			l.t.Fatalf("read_committed sees %v below %d, want %v below %d", got,
				l.LastStableOffset(), offsets, lastStable)
		}
	}
}

func txnFile(base int64, suffix string) string {
	return path.Join(txnDir, segment.FileName(base, suffix))
}

func (l *txnLog) read(name string) []byte {
	data, _ := vfs.ReadFile(l.fs, name)
	return data
}

func (l *txnLog) write(name string, data []byte) {
	l.t.Helper()
	_ = l.fs.Remove(name)
	f, err := l.fs.Create(name)
	l.must(err)
	_, err = f.Append(data)
	l.must(err)
	l.must(f.Close())
}

// verify checks the closed directory as klog verify does.
func (l *txnLog) verify() {
	l.t.Helper()
	l.must(inspect.Walk(&inspect.Target{FS: l.fs, Name: txnDir}, true, noFaults{l.t}))
}

type noFaults struct{ t testing.TB }

func (v noFaults) Fault(f *inspect.Fault)          { v.t.Fatalf("klog verify reports %+v", f) }
func (noFaults) Begin(*inspect.File)               {}
func (noFaults) Batch(int64, batch.Batch, error)   {}
func (noFaults) Old(int64, batch.Batch)            {}
func (noFaults) Record(batch.Batch, *batch.Record) {}
func (noFaults) Gap(string, int64, int64, int64)   {}
func (noFaults) Note(string, string)               {}
func (noFaults) End(*inspect.Sum)                  {}
func (noFaults) Stop() bool                        { return false }
