package kafkaapi

import (
	"errors"
	"strings"
	"syscall"
	"testing"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
)

// stopAndFlip stops the broker cleanly, and damages a partition's first segment.
func (f *fixture) stopAndFlip(dir string, pos int) {
	file, closeErr := "data/"+dir+"/"+firstSegment, f.Close()
	data, err := vfs.ReadFile(f.cfg.FS, file)
	data[pos] ^= 1
	if err := errors.Join(closeErr, err, atomicfile.Write(f.cfg.FS, file, data)); err != nil {
		f.t.Fatal(err)
	}
}

func TestWritesAfterKnownDamageSurviveACrash(t *testing.T) {
	for name, meet := range map[string]func(*fixture, *vfstest.FS){
		"a fetch at it":     func(f *fixture, _ *vfstest.FS) { f.fetch(fetchRequest("t", 10)) },
		"a fetch before it": func(f *fixture, _ *vfstest.FS) { f.fetch(fetchRequest("t", 0)) },
		"without descriptors": func(f *fixture, fsys *vfstest.FS) {
			fsys.FailIf(false, func(_ int, c vfstest.Call) error {
				return map[string]error{"create": syscall.EMFILE}[c.Op]
			})
			if f.fetch(fetchRequest("t", 10)); f.produce("t", unnumbered()).ErrorCode == 0 {
				t.Error("a batch is stored behind the damage")
			}
			fsys.FailIf(false, nil)
		},
	} {
		f := start(t, Config{})
		for seq := range int32(100) {
			f.produce("t", numbered(0, seq))
		}
		f.stopAndFlip("t-0", 10*69+67)
		fsys := vfstest.Wrap(f.cfg.FS)
		f.cfg.FS = fsys
		f.Broker, _ = Open(f.cfg)
		meet(f, fsys)
		f.wantWarning("klog recover data/t-0 --salvage")
		f.produce("t", numbered(0, 100))
		f.crash()
		for _, offset := range []int64{99, 100} {
			if p := f.fetch(fetchRequest("t", offset)); len(p.RecordBatches) != 69 {
				t.Errorf("%s: offset %d: %+v", name, offset, p)
			}
		}
	}
}

func TestDamageInACoordinatorsLogNamesItsRepair(t *testing.T) {
	for batches, dir := range map[int64]string{100: "__consumer_offsets-0", 3: "__consumer_offsets-0",
		99: "__transaction_state-0"} {
		f := startGroups(t)
		for n := range batches {
			f.commitCode(commitRequest("g", 0, n))
			f.transactor("x", txn.V2)
		}
		f.stopAndFlip(dir, 70)
		for range 2 { // a second try must not cut the log
			if _, err := Open(f.cfg); err == nil ||
				!strings.Contains(err.Error(), "klog recover data/"+dir+" --salvage") {
				t.Errorf("%s: %v", dir, err)
			} else if batches > 3 && !strings.Contains(err.Error(), "CRC mismatch: stored 0x") {
				t.Errorf("%s is not worded as in klog verify: %v", dir, err)
			}
		}
	}
}

func TestAHealthyLogCausesNoAlarm(t *testing.T) {
	f := start(t, Config{})
	for _, err := range []error{partition.ErrClosed, segment.ErrClosed, vfs.ErrClosed,
		syscall.EMFILE} {
		if f.reportRead(err); strings.Contains(f.warnings.String(), "klog verify") {
			t.Fatalf("%v: %s", err, &f.warnings)
		}
	}
}

func TestTheCoordinatorsTopicsAreKnownByName(t *testing.T) {
	f := startGroups(t, "retention.ms=1s")
	f.commitCode(commitRequest("g", 0, 5))
	f.transactor("x", txn.V2).write(0, "tea")
	if err := errors.Join(f.Close(), f.cfg.FS.Remove("data/topic-metadata"),
		f.cfg.FS.Remove("data/partition-manifest")); err != nil {
		t.Fatal(err)
	}
	f.boot(f.disk)
	f.wantWarning("t has no line in topic-metadata, so the broker's retention")
	f.warnings.Reset()
	f.pass(60_000)
	if p := f.fetch(committedFetch(0, 0)); p.LastStableOffset != 2 || f.warnings.Len() > 0 {
		t.Errorf("the transaction has not timed out: %+v\n%s", p, &f.warnings)
	}
	f.pass(60_000)
	f.Clean()
	f.crash()
	if got, id := f.offsetsOf("g"), f.describeTransaction("x"); got[0] != 5 || id.ErrorCode != 0 {
		t.Error(got, id)
	}
}
