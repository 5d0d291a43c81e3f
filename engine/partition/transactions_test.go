package partition_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// Each step is a kind, an epoch, a sequence or a coordinator's epoch, and the answer. The kinds are
// a batch of version 1 or 2, from the group coordinator or without a transaction, and a marker.
var transactionRules = map[string]string{
	"version 1 may start anywhere":              "v1 0 7 ok, v1 0 8 ok, v1 0 7 dup, v1 0 10 45",
	"version 2 starts at 0":                     "v2 0 7 45, v2 0 0 ok, v2 0 1 ok",
	"the same epoch continues":                  "v1 0 0 ok, end 0 0 ok, v1 0 1 ok",
	"a higher marker starts a new window":       "v2 0 0 ok, end 1 0 ok, v2 1 1 45, v2 1 0 ok",
	"a marker fences, even a duplicate":         "v1 0 0 ok, end 1 0 ok, v1 0 0 47, plain 0 1 47",
	"a marker alone makes a producer known":     "end 3 0 ok, v1 2 0 47, v1 3 5 45, v1 3 0 ok",
	"a marker may be repeated":                  "v2 0 0 ok, end 1 4 ok, end 1 4 ok, end 1 5 ok",
	"an old marker is refused":                  "v1 2 0 ok, end 1 0 47, end 2 4 ok, end 2 3 52",
	"a marker needs an epoch":                   "end -1 0 87",
	"an idempotent producer's epoch counts too": "plain 2 0 ok, end 1 0 47, v1 1 0 47",
	"no plain batch inside a transaction": "v1 0 0 ok, plain 0 1 48, plain 0 5 45, end 0 0 ok, " +
		"plain 0 1 ok",
	"a duplicate holds up the next transaction": "v1 0 0 ok, end 0 0 ok, v1 0 0 dup, v1 0 1 45, " +
		"end 0 0 ok, v1 0 1 ok",
	"the coordinator has no sequences": "group 1 0 ok, group 1 0 ok, group 0 0 47, end 1 0 ok, " +
		"group 1 0 ok",
}

func TestRulesForTransactionalProducers(t *testing.T) {
	for story, steps := range transactionRules {
		for _, cfg := range []partition.Config{inScenario, inServe} {
			l := openTxnLog(t, cfg)
			for step := range strings.SplitSeq(steps, ", ") {
				var kind, want string
				var epoch int16
				var n int32
				_, err := fmt.Sscan(step, &kind, &epoch, &n, &want)
				l.must(err)
				var r partition.Result
				switch kind {
				case "end":
					r = l.AppendMarker(partition.Marker{ProducerID: 7, ProducerEpoch: epoch,
						CoordinatorEpoch: n})
				case "plain":
					r = l.Append(numbered(7, epoch, n, 1), 1)
				default:
					r = l.try(partition.ProduceRules{EpochPerTransaction: kind == "v2",
						FromCoordinator: kind == "group"}, 7, epoch, n, "k")
				}
				got := "ok"
				if r.Err != nil {
					got = fmt.Sprint(int(kerr.CodeOf(r.Err)))
				} else if r.Verdict.Kind == producer.Duplicate {
					got = "dup"
				}
				if got != want {
					t.Errorf("%s: %q is answered %s: %v", story, step, got, r.Err)
				}
			}
		}
	}
}

func TestTransactionsAreOptIn(t *testing.T) {
	l := openTxnLog(t, partition.Config{})
	l.send(1, "a")
	if r := l.AppendMarker(partition.Marker{ProducerID: 1}); r.Err == nil || l.InTransaction(1, 0) {
		t.Errorf("%+v", r)
	}
	l.wantCommitted(1, 0)
	l.must(l.Reconfigure(inScenario))
	l.send(2, "a")
	l.wantCommitted(1, 0)
	l.end(2, abort)
	l.wantCommitted(3, 0)
	l.cfg.Transactions = false
	l.restart(true)
	if err := l.Reconfigure(inScenario); err == nil {
		t.Error("it was turned on without the aborted transactions")
	}
}

// The layouts are those of Kafka's files, written out by hand.
func TestTheBytesOfAMarkerAndItsIndexEntry(t *testing.T) {
	l := openTxnLog(t, inServe)
	l.send(1, "a")
	l.send(2, "b")
	l.must(l.AppendMarker(partition.Marker{ProducerID: 1, ProducerEpoch: 3, CoordinatorEpoch: 5}).Err)
	marker := logtest.Seal(logtest.Pack(int64(2), int32(66), int32(0), int8(2), int32(0), int16(0x30),
		int32(0), int64(now), int64(now), int64(1), int16(3), int32(-1), int32(1),
		[]byte{32, 0, 0, 0, 8, 0, 0, 0, 0, 12, 0, 0, 0, 0, 0, 5, 0}))
	if got, _ := l.FetchUncommitted(nil, 2, 1); !bytes.Equal(got, marker) {
		t.Errorf("the marker is %x, want %x", got, marker)
	}
	entry := logtest.Pack(int16(0), int64(1), int64(0), int64(2), int64(1))
	if got := l.read(txnFile(0, ".txnindex")); !bytes.Equal(got, entry) {
		t.Errorf("the index is %x, want %x", got, entry)
	}
	l.stop(true)
	entries := logtest.Pack(int32(2),
		int64(2), int16(0), int32(0), int64(1), int32(0), int64(now), int32(-1), int64(1),
		int64(1), int16(3), int32(-1), int64(-1), int32(0), int64(now), int32(5), int64(-1))
	if got := l.read(txnFile(3, ".snapshot")); !bytes.HasSuffix(got, entries) {
		t.Errorf("the snapshot is %x, want %x", got, entries)
	}
}

func TestTheLastStableOffsetWaitsForTheMarkerToBeReplicated(t *testing.T) {
	events, cfg := &trace.Recorder{}, inScenario
	cfg.Trace = events
	l := openTxnLog(t, cfg)
	l.send(1, "a")
	l.send(2, "b")
	l.end(2, commit)
	l.wantCommitted(0)
	l.must(l.AppendMarker(partition.Marker{ProducerID: 1}).Err)
	l.wantCommitted(0)
	l.AdvanceHighWatermark(4)
	l.wantCommitted(4, 1)
	var got []trace.Event
	for _, e := range events.Entries() {
		if kind := e.Event.Type(); kind == "marker-written" || kind == "last-stable-moved" {
			got = append(got, e.Event)
		}
	}
	if !slices.Equal(got, []trace.Event{
		trace.MarkerWritten{Offset: 2, Producer: 2, Commit: true, First: 1},
		trace.MarkerWritten{Offset: 3, Producer: 1},
		trace.LastStableMoved{LastStable: 4, HighWatermark: 4}}) {
		t.Errorf("%+v", got)
	}
	l.restart(false)
	l.SetHighWatermark(3) // from a replica's checkpoint
	l.wantCommitted(0)
	l.must(l.TruncateTo(3))
	if l.wantCommitted(0); !l.InTransaction(1, 0) || l.read(txnFile(0, ".txnindex")) != nil {
		t.Error("the abort has survived the truncation of its marker")
	}
	l.must(l.ResetTo(9))
	l.wantCommitted(9)
}

func TestAFollowerLearnsTheTransactionsFromItsCopies(t *testing.T) {
	leader, follower := openTxnLog(t, inScenario), openTxnLog(t, inScenario)
	leader.send(1, "a")
	leader.send(2, "b")
	leader.end(1, abort)
	leader.end(2, commit)
	leader.send(1, "c")
	data, err := leader.FetchUncommitted(nil, 0, 1<<20)
	leader.must(err)
	for rest := batch.Batch(data); len(rest) > 0; rest = rest[rest.Size():] {
		follower.must(follower.AppendCopy(rest[:rest.Size()]))
	}
	follower.SetHighWatermark(5)
	follower.wantCommitted(4, 1)
	index := txnFile(0, ".txnindex")
	if !slices.Equal(follower.Producers(), leader.Producers()) ||
		!bytes.Equal(follower.read(index), leader.read(index)) {
		t.Errorf("%+v %x", follower.Producers(), follower.read(index))
	}
}

func TestRetentionInsideAnOpenTransaction(t *testing.T) {
	l := openTxnLog(t, inScenario)
	l.send(1, "a")
	l.send(2, "b")
	l.end(2, abort)
	l.must(l.Roll())
	l.send(1, "c")
	l.must(l.AdvanceLogStart(3))
	l.must(l.Retain(partition.Retention{Ms: -1, Bytes: -1}))
	if _, err := l.Aborted(0, 3); err == nil || l.read(txnFile(0, ".txnindex")) != nil {
		t.Error("the index has outlived its segment, or a late reader is not told")
	}
	l.restart(false)
	l.wantCommitted(3)
	l.end(1, abort)
	if got, _ := l.Aborted(3, 5); !slices.Equal(got, []partition.AbortedTransaction{{1, 0}}) {
		t.Errorf("%v lacks the true first offset", got)
	}
}

func TestAProducerExpiresOnlyAfterItsMarker(t *testing.T) {
	cfg := inServe
	cfg.ProducerIDExpirationMs = 100
	l := openTxnLog(t, cfg)
	l.send(1, "a")
	l.end(2, commit)
	for i, want := range []int{1, 1, 1, 0} {
		l.nowMs += []int64{100, 0, 99, 1}[i]
		if l.ExpireProducers(); len(l.Producers()) != want {
			t.Fatalf("step %d: %+v", i, l.Producers())
		}
		if l.restart(true); i == 1 {
			l.end(1, commit)
		}
	}
}

// batchesOf describes each batch: its offset, then r for a record, m for a marker or - for neither,
// and h for a delete horizon.
func batchesOf(l *txnLog) (text string) {
	data, err := l.Fetch(nil, l.Start(), 1<<20, true)
	l.must(err)
	for b := batch.Batch(data); len(b) > 0; b = b[b.Size():] {
		kind := map[bool]string{false: "r", true: "m"}[b.IsControl()]
		if b.Count() == 0 {
			kind = "-"
		} else if b.HasDeleteHorizon() {
			kind += "h"
		}
		text += fmt.Sprintf("%d%s ", b.BaseOffset(), kind)
	}
	return strings.TrimSpace(text)
}

// Source: LogCleanerTest.testCommitMarkerRemoval, testAbortMarkerRemoval and
// testAbortMarkerRetentionWithEmptyBatch, 4.1.0.
func TestCompactionRemovesATransactionInThreePasses(t *testing.T) {
	l := openTxnLog(t, inServe)
	l.send(1, "a") // superseded
	l.end(1, commit)
	l.send(1, "a")
	l.end(1, commit)
	l.send(2, "a") // aborted, so it supersedes nothing
	l.must(l.AppendMarker(partition.Marker{ProducerID: 2, ProducerEpoch: 1}).Err)
	l.must(l.Roll())
	l.send(3, "a") // aborted, and its producer's last batch
	l.end(3, abort)
	l.must(l.Roll())
	l.send(4, "a") // open
	l.send(1, "a")
	l.end(1, commit)
	l.must(l.Roll())
	const rest = " 6- 7m 8r 9r 10m"
	for i, want := range []struct {
		batches          string
		aborted, markers int64
		entries          int
	}{{"1m 2r 3m 5m", 2, 0, 2}, {"1mh 2r 3m 5mh", 0, 0, 1}, {"1mh 2r 3m 5mh", 0, 0, 1},
		{"2r 3m 5-", 0, 2, 1}} {
		r, err := l.Compact(partition.Compaction{DeleteRetentionMs: 10})
		l.must(err)
		index := l.read(txnFile(0, ".txnindex"))
		if got := batchesOf(l); got != want.batches+rest || r.Aborted != want.aborted ||
			r.Markers != want.markers || len(index) != 34*want.entries {
			t.Fatalf("pass %d leaves %s and the index %x: %+v", i, got, index, r)
		}
		l.wantCommitted(8, 2)
		l.nowMs += 5
	}
	l.stop(true)
	l.verify()
}

func TestAMarkerNeedsNoRoomInTheOffsetMap(t *testing.T) {
	l := openTxnLog(t, inServe)
	for _, key := range []string{"a", "b"} {
		l.send(1, key)
		l.end(1, commit)
	}
	l.must(l.Roll())
	if r, err := l.Compact(partition.Compaction{MapBytes: 48}); err != nil || r.End != 2 {
		t.Errorf("a map for one key reaches offset %d, want 2: %v", r.End, err)
	}
}
