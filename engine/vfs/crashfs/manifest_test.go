package crashfs_test

import (
	"errors"
	"slices"
	"syscall"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
)

// changeSegments adds and removes segments in every way that a log can, and goes on after errors.
func changeSegments(t *testing.T, fsys vfs.FS) error {
	l, err := segment.Open(fsys, where, segment.Config{KeepManifest: true}, nil)
	if err != nil {
		return err
	}
	for i := range 5 {
		err = errors.Join(err, l.Append(written(t, i), 9), l.Roll())
	}
	keep := func(b batch.Batch) (batch.Batch, error) { return b, nil }
	asWriter := func(swap func() error) error { return swap() }
	return errors.Join(err, l.DeleteOldest("test"), l.Rewrite(perBatch, 3*perBatch, keep, asWriter),
		l.TruncateTo(3*perBatch+1), l.ResetTo(100), l.Close())
}

// faultList collects the faults of a walk.
type faultList struct {
	inspect.Visitor
	files []string
}

func (l *faultList) Fault(f *inspect.Fault)        { l.files = append(l.files, f.File) }
func (*faultList) Begin(*inspect.File)             {}
func (*faultList) Batch(int64, batch.Batch, error) {}
func (*faultList) Gap(string, int64, int64, int64) {}
func (*faultList) Note(string, string)             {}
func (*faultList) End(*inspect.Sum)                {}
func (*faultList) Stop() bool                      { return false }

// wantNoLostSegment asks both klog verify and a start.
func wantNoLostSegment(t *testing.T, after *crashfs.FS) {
	t.Helper()
	fsys, manifest := disk(after), where+"/segment-manifest"
	var faults faultList
	if _, err := fsys.Stat(manifest); err == nil {
		err = inspect.Walk(&inspect.Target{FS: fsys, Name: manifest, Label: manifest}, false, &faults)
		if err != nil || len(faults.files) > 0 {
			t.Fatalf("faults in %v, %v; %s", faults.files, err, after.Origin())
		}
	}
	l, err := segment.Open(fsys, where, segment.Config{KeepManifest: true}, nil)
	if err != nil {
		t.Fatalf("%v; %s", err, after.Origin())
	}
	if lost := l.LostSegments(); len(lost) > 0 {
		t.Fatalf("segments %v are taken for lost; %s", lost, after.Origin())
	}
}

func TestNoCrashMakesASegmentLookLost(t *testing.T) {
	full := func(c vfstest.Call) error { return map[string]error{"append": syscall.ENOSPC}[c.Op] }
	noDescriptors := func(c vfstest.Call) error {
		if slices.Contains([]string{"open", "create", "readdir", "syncdir"}, c.Op) {
			return syscall.EMFILE
		}
		return nil
	}
	dead := func(vfstest.Call) error { return errDead }
	for _, failure := range []func(vfstest.Call) error{dead, full, noDescriptors} {
		for first, reached := 0, true; reached; first += stride {
			f := crashfs.New()
			fsys := vfstest.Wrap(disk(f))
			reached = false
			fsys.FailIf(false, func(call int, c vfstest.Call) error {
				if call < first {
					return nil
				}
				reached = true
				return failure(c)
			})
			if err := changeSegments(t, fsys); err != nil && !reached {
				t.Fatal(err)
			}
			for after := range nameCrashes(f) {
				wantNoLostSegment(t, after)
			}
		}
	}
}
