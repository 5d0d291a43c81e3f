package crashfs_test

import (
	"fmt"
	"testing"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/producer"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The matrix of operations_test.go for producer snapshots. Whatever a crash leaves of them, the
// window must be that of the last five batches in the log.

func openWithSnapshots(t testing.TB, fsys vfs.FS) (node, error) {
	p, err := start(fsys, meta.Settings{SegmentBytes: 2 * numbered(t, 0).Size(), Snapshots: true}, nil)
	if err == nil && p.Log.TornBytes() > 0 {
		_, err = p.Log.TruncateTail()
	}
	return p, err
}

// sendWithSnapshots fills the log up to this many batches, and closes it.
func sendWithSnapshots(t testing.TB, fsys vfs.FS, batches int) (acked int) {
	p, err := openWithSnapshots(t, fsys)
	if err != nil {
		return 0
	}
	for acked = int(p.Log.LogEnd()) / perBatch; acked < batches; acked++ {
		if p.produce(numbered(t, acked)).Err != nil {
			return acked
		}
	}
	_ = p.Close()
	return acked
}

func wantWholeWindow(t testing.TB, after *crashfs.FS, acked int) {
	t.Helper()
	p, err := openWithSnapshots(t, disk(after))
	if err != nil {
		t.Fatalf("%v; %s", err, after.Origin())
	}
	n := int(p.Log.LogEnd()) / perBatch
	contents(t, p.Log, max(n, acked), after)
	for i := max(n-producer.WindowSize, 0); i <= n; i++ {
		r := p.produce(numbered(t, i))
		if r.Err != nil || r.Base != int64(i*perBatch) ||
			p.Log.LogEnd() != int64(max(n, i+1)*perBatch) {
			t.Fatalf("batch %d of %d: %+v; %s", i, n, r, after.Origin())
		}
	}
}

func TestSnapshotsSurviveEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	const before, sent = 1, 5 // a snapshot from a clean stop, then two rolls and another stop
	seen := map[string]bool{}
	for _, dies := range []bool{true, false} {
		for n, happened := 0, true; happened; n++ {
			f := crashfs.New()
			sendWithSnapshots(t, disk(f), before)
			fsys := vfstest.Wrap(disk(f))
			happened = false
			if dies {
				fsys.FailIf(false, func(i int, _ vfstest.Call) error {
					if happened = i >= n; happened {
						return errDead
					}
					return nil
				})
			} else {
				f.FailAt(n, nil, 20)
			}
			acked := max(before, sendWithSnapshots(t, fsys, sent))
			happened = happened || !dies && !f.Waiting()
			f.FailAt(-1, nil, 0)
			for after := range everyCrash(f) {
				if key := fmt.Sprint(acked, look(t, after)); !seen[key] {
					seen[key] = true
					wantWholeWindow(t, after, acked)
				}
			}
		}
	}
	if t.Log(len(seen), "distinct crashes"); len(seen) < 500 {
		t.Error("too few")
	}
}

// Otherwise the snapshot would come back, and describe batches that others have replaced.
func TestASnapshotBeyondTheLogEndIsRemovedForGood(t *testing.T) {
	f := crashfs.New()
	sendWithSnapshots(t, disk(f), 2)
	log, err := disk(f).OpenAppend(where + "/00000000000000000000.log")
	if err != nil || log.Truncate(numbered(t, 0).Size()) != nil || log.Sync() != nil {
		t.Fatal("cannot remove the second batch", err)
	}
	if _, err := openWithSnapshots(t, disk(f)); err != nil {
		t.Fatal(err)
	}
	if _, err := disk(f.Crash(nil)).Stat(where + "/00000000000000000004.snapshot"); err == nil {
		t.Error("the snapshot is back after a power cut")
	}
}

func TestASnapshotIsDurableAfterClose(t *testing.T) {
	f := crashfs.New()
	sendWithSnapshots(t, disk(f), 1)
	if e, err := disk(f.Crash(nil)).Stat(where + "/00000000000000000002.snapshot"); e.Size != 56 {
		t.Errorf("%d bytes, %v", e.Size, err)
	}
}
