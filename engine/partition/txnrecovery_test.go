package partition_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"syscall"
	"testing"

	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs/vfstest"
)

// threeSegments has segments at 0, 3 and 6, each with an ABORT marker. Only offset 3 is committed,
// and the transaction at 8 is open.
func threeSegments(t *testing.T) *txnLog {
	l := openTxnLog(t, inServe)
	l.send(1, "a")
	l.end(1, abort)
	l.send(2, "b")
	l.must(l.Roll())
	l.send(1, "c")
	l.end(1, commit)
	l.end(2, abort)
	l.must(l.Roll())
	l.send(1, "d")
	l.end(1, abort)
	l.send(3, "e")
	l.stop(true)
	return l
}

func (l *txnLog) indexes() [][]byte {
	return [][]byte{l.read(txnFile(0, ".txnindex")), l.read(txnFile(3, ".txnindex")),
		l.read(txnFile(6, ".txnindex"))}
}

func TestOpeningRebuildsTheTransactionIndex(t *testing.T) {
	remove := func(l *txnLog, base int64, suffix string) { l.must(l.fs.Remove(txnFile(base, suffix))) }
	for story, damage := range map[string]func(*txnLog){
		"the active one is missing": func(l *txnLog) { remove(l, 6, ".txnindex") },
		"the active one is wrong": func(l *txnLog) {
			l.write(txnFile(6, ".txnindex"), logtest.Aborted(3, 0, 8))
		},
		"an older one is torn": func(l *txnLog) { l.write(txnFile(3, ".txnindex"), []byte{0, 0, 0}) },
		"an older one is zeros": func(l *txnLog) {
			l.write(txnFile(0, ".txnindex"), make([]byte, 34))
		},
		"all indexes of a segment are missing": func(l *txnLog) {
			remove(l, 0, ".txnindex")
			remove(l, 0, ".index")
		},
		"one is left of an interrupted write": func(l *txnLog) {
			l.write(txnFile(3, ".txnindex.tmp"), logtest.Aborted(1, 3, 4))
		},
		"there is no snapshot": func(l *txnLog) {
			for _, offset := range []int64{3, 6, 9} {
				remove(l, offset, ".snapshot")
			}
			remove(l, 3, ".txnindex")
		},
	} {
		t.Run(story, func(t *testing.T) {
			l := threeSegments(t)
			want := l.indexes()
			damage(l)
			l.open(false)
			l.wantCommitted(8, 3)
			if !slices.EqualFunc(l.indexes(), want, bytes.Equal) || l.read(txnFile(6, ".snapshot")) == nil {
				t.Errorf("the indexes are %x, want %x and a snapshot at 6", l.indexes(), want)
			}
		})
	}
}

func TestACleanStopSparesTheReplay(t *testing.T) {
	l := threeSegments(t)
	l.fs.Forget()
	l.open(true)
	for _, c := range l.fs.Calls() {
		if c.Op == "append" || c.Op == "readat" && c.Name == txnFile(3, ".log") {
			t.Errorf("%+v", c)
		}
	}
	l.wantCommitted(8, 3)
}

// Without Config.Transactions a partition does what release 791e0f4 does: its snapshots show no
// transaction, and compaction leaves the .txnindex files of the segments that it merges.
func TestALogThatWasOpenedWithoutTransactions(t *testing.T) {
	l := threeSegments(t)
	l.cfg.Transactions = false
	l.open(false)
	l.must(l.Append(numbered(9, 0, 0, 1), 1).Err)
	l.must(l.Roll())
	_, err := l.Compact(partition.Compaction{})
	l.must(err)
	l.cfg.Transactions = true
	l.restart(true)
	l.wantCommitted(8, 3)
	l.end(3, abort)
	l.wantCommitted(11, 3, 9)
	l.stop(true)
	l.verify()
}

// Kafka's cleaner has merged the first two segments, renamed their files and died.
func TestKafkasInterruptedSwapKeepsItsIndex(t *testing.T) {
	l := threeSegments(t)
	for _, suffix := range []string{".log", ".txnindex"} {
		l.write(txnFile(0, suffix+".swap"),
			append(l.read(txnFile(0, suffix)), l.read(txnFile(3, suffix))...))
		l.must(l.fs.Rename(txnFile(0, suffix), txnFile(0, suffix+".deleted")))
	}
	want := l.read(txnFile(0, ".txnindex.swap"))
	l.open(false)
	l.wantCommitted(8, 3)
	if !slices.EqualFunc(l.indexes()[:2], [][]byte{want, nil}, bytes.Equal) ||
		l.read(txnFile(0, ".txnindex.swap")) != nil {
		t.Errorf("the indexes are %x", l.indexes())
	}
}

func TestASnapshotDoesNotReviveATransactionThatCompactionHasRemoved(t *testing.T) {
	cfg := inServe
	cfg.SegmentBytes = 170 // no two segments are merged
	l := openTxnLog(t, cfg)
	l.send(1, "a")
	l.send(2, "b")
	l.end(1, abort) // in the second segment, whose snapshot has both transactions open
	l.end(2, commit)
	l.send(1, "c")
	l.end(1, commit)
	l.must(l.Roll())
	for range 3 {
		_, err := l.Compact(partition.Compaction{})
		l.must(err)
	}
	l.must(l.TruncateTo(4))
	l.wantCommitted(4, 1)
}

func TestAFullDiskDelaysTheIndexAndTheSnapshot(t *testing.T) {
	l := openTxnLog(t, inServe)
	l.fs.FailIf(true, func(_ int, c vfstest.Call) error {
		if c.Op == "append" && strings.Contains(c.Name, ".txnindex") {
			return syscall.ENOSPC
		}
		return nil
	})
	for range 2 {
		l.send(1, "a")
		l.end(1, abort)
	}
	l.must(l.Roll())
	if l.wantCommitted(4); l.read(txnFile(4, ".snapshot")) != nil {
		t.Error("a snapshot vouches for entries that are not saved")
	}
	l.restart(true)
	l.wantCommitted(4)
	l.fs.FailIf(false, func(int, vfstest.Call) error { return nil })
	l.stop(true)
	l.verify()
}

func TestAFailedSyncTakesBackAMarker(t *testing.T) {
	l := openTxnLog(t, inServe)
	l.send(1, "a")
	l.must(l.Flush(1))
	l.must(l.AppendMarker(partition.Marker{ProducerID: 1}).Err)
	l.fs.FailIf(false, func(_ int, c vfstest.Call) error {
		if c.Op == "sync" {
			return errDisk
		}
		return nil
	})
	if err := l.Flush(2); !errors.Is(err, errDisk) {
		t.Fatal(err)
	}
	l.wantCommitted(0)
	l.fs.FailIf(false, func(int, vfstest.Call) error { return nil })
	l.restart(false)
	l.end(1, commit)
	l.wantCommitted(2, 0)
}

func TestALogWithoutTransactionsDoesNotPayForThem(t *testing.T) {
	var calls [2][]vfstest.Call
	for i, on := range []bool{false, true} {
		cfg := inServe
		cfg.Transactions = on
		l := openTxnLog(t, cfg)
		for n := range int32(4) {
			l.must(l.Append(numbered(9, 0, 2*n, 1), 1).Err)
			l.must(l.Roll())
			l.must(l.Append(numbered(9, 0, 2*n+1, 1), 1).Err)
			l.restart(n%2 == 0)
		}
		_, err := l.Compact(partition.Compaction{})
		l.must(errors.Join(err, l.TruncateTo(7), l.Retain(partition.Retention{}), l.Close()))
		calls[i] = l.fs.Calls()
	}
	if !slices.Equal(calls[0], calls[1]) {
		t.Errorf("%d calls of the file system become %d", len(calls[0]), len(calls[1]))
	}
}
