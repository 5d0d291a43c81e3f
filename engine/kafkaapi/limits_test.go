package kafkaapi

import (
	"errors"
	"io/fs"
	"path"
	"strings"
	"syscall"
	"testing"

	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// smallDisk is a file system whose files may hold capacity bytes in all.
type smallDisk struct {
	vfs.FS
	capacity int64
	readOnly bool
}

func (d *smallDisk) used(dir string) (size int64) {
	entries, _ := d.ReadDir(dir)
	for _, e := range entries {
		if size += e.Size; e.Dir {
			size += d.used(path.Join(dir, e.Name))
		}
	}
	return size
}

func (d *smallDisk) limit(f vfs.File, err error) (vfs.File, error) { return smallFile{f, d}, err }

func (d *smallDisk) OpenAppend(name string) (vfs.File, error) {
	return d.limit(d.FS.OpenAppend(name))
}

func (d *smallDisk) CreateLike(name, _ string) (vfs.File, error) { return d.Create(name) }

func (d *smallDisk) Create(name string) (vfs.File, error) {
	if d.readOnly {
		return nil, fs.ErrPermission
	}
	return d.limit(d.FS.Create(name))
}

type smallFile struct {
	vfs.File
	disk *smallDisk
}

func (f smallFile) Append(p []byte) (int, error) {
	free := max(f.disk.capacity-f.disk.used("."), 0)
	if int64(len(p)) <= free {
		return f.File.Append(p)
	}
	n, _ := f.File.Append(p[:free])
	return n, syscall.ENOSPC
}

// bootSmall cuts the power, and starts the broker on a disk of that capacity.
func (f *fixture) bootSmall(capacity int64) (err error) {
	f.disk = f.disk.Crash(nil)
	f.cfg.FS = &smallDisk{FS: vfs.FromHackpad(f.disk, vfs.Options{Durable: true}), capacity: capacity}
	f.Broker, err = Open(f.cfg)
	return err
}

func TestRetentionFreesAFullDiskAndWritesResume(t *testing.T) {
	for _, segmentBytes := range []int64{2 * 69, 1 << 20} {
		for capacity := int64(700); capacity < 1000; capacity += 23 {
			f := start(t, Config{SegmentBytes: segmentBytes,
				Retention: &partition.Retention{Ms: 10, Bytes: -1}})
			if err := f.bootSmall(capacity); err != nil {
				t.Fatal(err)
			}
			acked := int32(0)
			for f.produce("t", numbered(0, acked)).ErrorCode == 0 {
				acked++
			}
			f.wantWarning("t-0: the disk is full; writes resume")
			if stored := f.stored("t"); len(stored) != int(acked)*69 {
				t.Fatalf("capacity %d: %d bytes for %d batches", capacity, len(stored), acked)
			}
			disk := f.cfg.FS.(*smallDisk)
			disk.capacity = disk.used(".") // not even an index entry fits
			f.nowMs += 11
			f.Clean()
			resumed := f.produce("t", numbered(0, acked))
			if err := f.bootSmall(capacity); err != nil {
				t.Fatal(err)
			}
			retry := f.produce("t", numbered(0, acked-1))
			if resumed.BaseOffset != int64(acked) || resumed.LogStartOffset != int64(acked) ||
				retry.BaseOffset != int64(acked-1) {
				t.Fatalf("capacity %d: %+v, %+v\n%s", capacity, resumed, retry, &f.warnings)
			}
		}
	}
}

func TestAFullDiskStopsTheStartOnlyToSaveIntactBatches(t *testing.T) {
	damaged := logtest.Log(0, 3)
	damaged[200] ^= 1
	for name, c := range map[string]struct {
		log  []byte
		want error
		size int64
	}{
		"a torn batch":            {logtest.Log(0, 3)[:300], nil, 218},
		"a batch behind a damage": {damaged, syscall.ENOSPC, 327},
	} {
		f := start(t, configured(t, "flush.ms=1000")) // by default, it never cuts intact batches
		var fsys vfs.FS
		f.disk, fsys = diskWith(t, map[string][]byte{"t-0/" + firstSegment: c.log})
		if err := vfs.MkdirAllSync(fsys, "data/t-0"); err != nil {
			t.Fatal(err)
		}
		err := f.bootSmall(0)
		if e, _ := f.cfg.FS.Stat("data/t-0/" + firstSegment); !errors.Is(err, c.want) ||
			e.Size != c.size {
			t.Errorf("%s: %v; the log has %d bytes", name, err, e.Size)
		}
	}
}

func TestAReadOnlyDataRootIsRefusedAtTheStart(t *testing.T) {
	cfg := start(t, Config{}).cfg
	cfg.FS = &smallDisk{FS: cfg.FS, readOnly: true}
	if _, err := Open(cfg); err == nil || !strings.Contains(err.Error(), "not writable") {
		t.Error(err)
	}
}

func TestATopicThatCannotBeCreatedLeavesNothing(t *testing.T) {
	for n := 0; ; n++ {
		f := start(t, Config{Partitions: 3})
		f.disk.FailAt(n, syscall.EMFILE, 0)
		created := f.autoCreate("t").ErrorCode == 0
		if f.disk.Waiting() {
			return
		} else if created {
			continue
		}
		f.wantWarning("ulimit -n")
		left, err := f.cfg.FS.ReadDir("data")
		if len(left) > 0 || f.autoCreate("t").ErrorCode != 0 {
			t.Fatalf("call %d left %v, %v", n, left, err)
		}
	}
}
