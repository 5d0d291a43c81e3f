package broker

import (
	"errors"
	"math"
	"strings"
	"sync"
	"syscall"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
)

var withTxns = meta.Settings{Transactions: true, Snapshots: true, Fencing: true}

// till is a broker with the topic bills, and a transactional producer.
type till struct {
	*fixture
	producer txn.Producer
}

func newTill(t *testing.T, overrides ...meta.Override) *till {
	f := &till{fixture: &fixture{t: t, disk: crashfs.New()}}
	must(t, f.boot(withTxns))
	_, err := f.CreateTopic("bills", 2, overrides, false)
	must(t, err)
	f.producer, err = f.txns().Init("till", 1000, txn.NoProducer)
	must(t, err)
	return f
}

func (f *till) txns() *TxnCoordinator {
	c, err := f.TxnCoordinator()
	must(f.t, err)
	return c
}

func (f *till) bills(index int) *Partition {
	return f.Partition(f.Metadata().Topic("bills").Partitions()[index].ID())
}

// request returns a Produce request with a batch for each of the first partitions.
func (f *till) request(version int16, sequence int32, from ...txn.Producer) *request.Produce {
	id := "till"
	req := &request.Produce{Acks: partition.AcksAll, TransactionalID: &id, Version: version}
	for i, p := range from {
		b, _ := batch.Append(nil, batch.Producer{ID: p.ID, Epoch: p.Epoch, BaseSequence: sequence},
			[]batch.NewRecord{{Value: []byte("v")}})
		kafkafmt.SetTransactional(b)
		req.Entries = append(req.Entries, request.Entry{Partition: f.bills(i).ID(), Records: b})
	}
	return req
}

func (f *till) send(req *request.Produce, want ...kerr.Code) {
	f.t.Helper()
	f.Produce(req, func() {})
	for i, e := range req.Entries {
		if kerr.CodeOf(e.Err) != want[i%len(want)] {
			f.t.Fatalf("entry %d: %v, want %v", i, e.Err, want)
		}
	}
}

func (f *till) sendBoth() { f.send(f.request(13, 0, f.producer, f.producer), kerr.None) }

func (f *till) end(commit bool) {
	f.t.Helper()
	next, err := f.txns().End(txn.End{ID: "till", Producer: f.producer, Commit: commit,
		Version: txn.V2})
	must(f.t, err)
	f.producer = next
}

func (f *till) want(state txn.State, lastStable ...int64) {
	f.t.Helper()
	if d, _ := f.txns().Describe("till"); d.State != state {
		f.t.Fatalf("%+v, want %s", d, state)
	}
	for i, want := range lastStable {
		if got := f.bills(i).Log.LastStableOffset(); got != want {
			f.t.Fatalf("partition %d is stable up to %d, want %d", i, got, want)
		}
	}
}

func TestALeaderTakesOnlyBatchesThatWillGetAMarker(t *testing.T) {
	f := newTill(t)
	p := f.producer
	must(t, f.txns().AddPartitions("till", p, []txn.Partition{bills0})[0])
	f.send(f.request(11, 0, p, p), kerr.None, kerr.TransactionAbortable)
	f.send(f.request(13, 1, p, txn.Producer{ID: p.ID + 1}), kerr.InvalidProducerIDMapping)
	anonymous := f.request(13, 1, p)
	anonymous.TransactionalID = nil
	f.send(anonymous, kerr.TransactionalIDAuthorizationFailed)
	f.end(true)
	f.want(txn.CompleteCommit, 2, 0)
	f.send(f.request(13, 0, p, p), kerr.InvalidProducerEpoch) // late: by the log, by the coordinator
	f.sendBoth()
	if records, _ := f.txns().Records(); len(records) != 5 {
		t.Errorf("%d records; one request's partitions take one", len(records))
	}
}

func TestATimeoutWakesAReadCommittedFetch(t *testing.T) {
	f := newTill(t)
	f.sendBoth()
	answered := false
	f.Await(&Fetch{ReadCommitted: true, MinBytes: 1, MaxBytes: 1000, MaxWaitMs: 5000,
		Entries: []FetchEntry{{Partition: f.bills(0).ID(), MaxBytes: 1000, LeaderEpoch: NoEpoch}}},
		func() { answered = true })
	if waitMs, _ := f.PollCoordinators(); waitMs != 1000 || answered {
		t.Fatalf("it waits for %d ms; answered: %t", waitMs, answered)
	}
	f.nowMs += 1000
	if waitMs, _ := f.PollCoordinators(); waitMs != math.MaxInt64 || !answered {
		t.Errorf("then for %d ms; answered: %t", waitMs, answered)
	}
	f.want(txn.CompleteAbort, 2, 2)
}

func TestAMarkerThatFailsIsWrittenLater(t *testing.T) {
	for _, restart := range []bool{false, true} {
		f := newTill(t)
		must(t, f.Close())
		fsys := vfstest.Wrap(f.cfg.FS)
		f.Broker = New(Config{Metadata: meta.NewCluster(withTxns), FS: fsys, Dir: ".",
			NowMs: f.cfg.NowMs})
		must(t, f.OpenRoot())
		f.sendBoth()
		full := true
		fsys.FailIf(false, func(_ int, c vfstest.Call) error {
			if full && c.Op == "append" && strings.Contains(c.Name, "bills-1") {
				return syscall.ENOSPC
			}
			return nil
		})
		f.end(true)
		f.want(txn.PrepareCommit, 2, 0)
		f.send(f.request(13, 0, f.producer), kerr.ConcurrentTransactions)
		f.send(f.request(11, 0, f.producer), kerr.NotEnoughReplicas)
		if full = false; restart {
			must(t, f.boot(withTxns))
			f.want(txn.CompleteCommit, 3, 2) // the first partition has a second marker
			if got := f.bills(0).Log.Producers()[0].CoordinatorEpoch; got != 2 {
				t.Errorf("coordinator epoch %d after two restarts", got)
			}
			continue
		}
		waitMs, _ := f.PollCoordinators()
		f.nowMs += waitMs
		f.PollCoordinators()
		f.want(txn.CompleteCommit, 2, 2)
	}
}

func TestAMarkerIsSyncedWhateverItsTopicsFlushSettings(t *testing.T) {
	f := newTill(t, meta.Override{Name: "flush.messages", Text: "100"})
	f.sendBoth()
	must(t, f.bills(0).Sync())
	f.end(true)
	must(t, f.boot(withTxns))
	f.want(txn.CompleteCommit, 2, 2)
}

func TestACommitCompletesWithoutItsTopicButNotWithoutItsBroker(t *testing.T) {
	f := newTill(t)
	f.sendBoth()
	m := txn.Marker{Producer: f.producer, Partition: bills0}
	must(t, f.Close())
	if _, _, err := f.appendMarker(m); f.txns().isSettled(m, err) {
		t.Errorf("a stopping broker skips a marker: %v", err)
	}
	must(t, f.boot(withTxns))
	must(t, f.DeleteTopic(f.bills(0).Topic.ID))
	f.end(true)
	f.want(txn.CompleteCommit)
}

func TestPendingOffsetsSurviveARestartAndFollowTheirMarker(t *testing.T) {
	for _, commit := range []bool{true, false} {
		f := newTill(t)
		must(t, f.commitOffset("g", 1, ""))
		try := func(p txn.Producer, v txn.Version) kerr.Code {
			req := &group.Commit{Group: "g", Generation: -1,
				Offsets: []group.Offset{{Partition: bills0, Offset: 5}}}
			f.txns().CommitOffsets("till", p, v, req)
			return kerr.CodeOf(req.Offsets[0].Err)
		}
		first := f.producer
		if try(first, txn.V1) != kerr.TransactionAbortable || try(first, txn.V2) != kerr.None {
			t.Fatal("only V2 adds the group's partition by itself")
		}
		must(t, f.boot(withTxns))
		if got, _ := f.groups().Committed("g", nil); got[0].Offset != 1 || !got[0].Pending {
			t.Errorf("%+v", got)
		}
		f.end(commit)
		if code := try(first, txn.V2); code != kerr.InvalidProducerEpoch {
			t.Errorf("a late request: %v", code)
		}
		for range 2 {
			f.wantOffset("g", map[bool]int64{true: 5, false: 1}[commit])
			_, err := f.groups().Compact()
			must(t, errors.Join(err, f.boot(withTxns)))
		}
	}
}

func TestNoBatchSlipsPastAConcurrentMarker(t *testing.T) {
	f := newTill(t)
	for sequence := range int32(200) {
		must(t, f.txns().AddPartitions("till", f.producer, []txn.Partition{bills0})[0])
		req := f.request(11, sequence, f.producer)
		if w, ok := f.bills(0).Log.Window(f.producer.ID); ok {
			req = f.request(11, w.Expected(), f.producer)
		}
		var both sync.WaitGroup
		both.Go(func() { f.Produce(req, func() {}) })
		both.Go(func() { f.txns().End(txn.End{ID: "till", Producer: f.producer, Version: txn.V1}) })
		both.Wait()
		f.want(txn.CompleteAbort, f.bills(0).Log.LogEnd())
	}
}

func TestAStartWarnsOnlyOfATransactionThatTheCoordinatorDoesNotKnow(t *testing.T) {
	f := newTill(t)
	f.send(f.request(13, 0, f.producer), kerr.None)
	warnings := func() (lines []string) {
		must(t, f.Close())
		f.Broker = New(Config{Metadata: meta.NewCluster(withTxns), FS: f.cfg.FS, Dir: ".",
			NowMs: f.cfg.NowMs, Warn: func(line string) { lines = append(lines, line) }})
		must(t, f.OpenRoot())
		return lines
	}
	if lines := warnings(); lines != nil {
		t.Errorf("with the coordinator's log: %q", lines)
	}
	must(t, f.Close())
	f.removeNewPartition(TransactionsTopic + "-0")
	must(t, f.cfg.FS.Remove(kafkafmt.PartitionsFile)) // as in a root of version 8
	const advice = "abort --topic bills --partition 0 --start-offset 0"
	if lines := warnings(); len(lines) != 2 || !strings.HasSuffix(lines[1], advice) ||
		!strings.HasPrefix(lines[0], TransactionsTopic+"-0: its log is missing") {
		t.Errorf("without it: %q", lines)
	}
}

func TestOnlyTheTransactionCoordinatorChangesItsTopic(t *testing.T) {
	f := newTill(t)
	state := f.Metadata().Topic(TransactionsTopic)
	for _, err := range []error{f.DeleteTopic(state.ID), f.AddPartitions(state.Name, 2, false),
		f.produce(1, state.Partitions()[0].ID()).Entries[0].Err} {
		if kerr.CodeOf(err) != kerr.InvalidTopicException {
			t.Error(err)
		}
	}
}
