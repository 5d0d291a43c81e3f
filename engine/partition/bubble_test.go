package partition_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/vfstest"
)

type sleepingFS struct{ vfs.FS }

func (s sleepingFS) Create(name string) (vfs.File, error) {
	f, err := s.FS.Create(name)
	return sleepingFile{f}, err
}

type sleepingFile struct{ vfs.File }

func (sleepingFile) Sync() error { time.Sleep(time.Second); return nil }

// The runtime ends the process if one bubble uses a channel of another.
func TestPartitionsShareNoChannel(t *testing.T) {
	for range 5 {
		synctest.Test(t, func(t *testing.T) {
			p, err := partition.Open(sleepingFS{vfstest.Memory()}, "t-0",
				partition.Config{NowMs: func() int64 { return 1 }})
			if err != nil {
				t.Fatal(err)
			}
			end := p.Append(logtest.Batch(0), partition.AcksLeader).Last + 1
			var waiters sync.WaitGroup
			for range 8 {
				waiters.Go(func() { _ = p.Flush(end) })
			}
			if waiters.Wait(); end == 0 || p.FlushedEnd() != end {
				t.Errorf("synced up to %d of %d", p.FlushedEnd(), end)
			}
		})
	}
}
