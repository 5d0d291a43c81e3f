package partition_test

import (
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

func (b *broker) wantEnds(start, end int64) {
	b.t.Helper()
	got := []int64{b.Start(), b.LogEnd(), b.HighWatermark(), b.FlushedEnd()}
	if !slices.Equal(got, []int64{start, end, end, end}) {
		b.t.Fatalf("start, end, high watermark and flushed end are %v, want %d to %d", got, start, end)
	}
}

func TestATruncatedLogEqualsOneThatWasNeverLonger(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, snapshots := range []bool{false, true} {
		for _, offset := range []int64{0, 1, 5, 7, 10, 12, 13, 99} {
			t.Run(fmt.Sprint(snapshots, offset), func(t *testing.T) {
				everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
					cfg, end := fivePerSegment(new(int64(now)), snapshots), min(offset, 13)
					b := open(t, fsys, dir, cfg).fill(13).again(cfg)
					want, _ := openMemory(t, cfg)
					b.must(b.TruncateTo(offset))
					b.wantEnds(0, end)
					if want.fill(end); offset < 13 && b.window(7) != want.window(7) {
						t.Errorf("window %s, want %s", b.window(7), want.window(7))
					}
					b.fill(17).must(b.Close())
					want.fill(17).must(want.Close())
					got := files(t, fsys, dir)
					for name, content := range files(t, want.fs, want.dir) {
						if got[name] != content {
							t.Errorf("%s differs", name)
						}
					}
				})
			})
		}
	}
}

func TestTruncationRemovesWholeBatchesAndLaterSnapshots(t *testing.T) {
	b, _ := openMemory(t, fivePerSegment(new(int64(now)), true))
	b.fill(6).mustSend(numbered(7, 0, 6, 3))
	b.must(b.Roll())
	b.fill(16)
	seen := b.trace.Len()
	b.must(b.TruncateTo(8))
	b.wantEnds(0, 6)
	if got := b.names(".snapshot"); got != "5.snapshot" {
		t.Errorf("snapshots: %s", got)
	}
	var types []string
	for _, e := range b.trace.Since(seen) {
		if _, synced := e.Event.(trace.Synced); !synced {
			types = append(types, e.Event.Type())
		}
	}
	got := fmt.Sprint(b.deletions(), types)
	if got != "[14 2 truncation 9 5 truncation] [segment-deleted segment-deleted truncated "+
		"published snapshot-loaded window-rebuilt]" {
		t.Error(got)
	}
}

func TestTruncationDoesNotRaiseTheHighWatermark(t *testing.T) {
	b, _ := openMemory(t, nil)
	for range 4 {
		b.must(b.Append(plain(1), 1).Err)
	}
	b.AdvanceHighWatermark(1)
	if b.must(b.TruncateTo(3)); b.HighWatermark() != 1 || b.FlushedEnd() != 3 {
		t.Errorf("high watermark %d, flushed end %d", b.HighWatermark(), b.FlushedEnd())
	}
}

func TestResetRestartsTheLogWithoutProducers(t *testing.T) {
	for _, offset := range []int64{0, 5, 7, 10, 40} {
		for _, truncate := range []bool{false, true} {
			if truncate && offset > 7 || truncate && offset == 5 {
				continue // these are ordinary cuts
			}
			everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
				cfg := fivePerSegment(new(int64(now)), true)
				b := open(t, fsys, dir, cfg).fill(13)
				b.must(b.AdvanceLogStart(7))
				b.must(b.Retain(keepAll))
				if truncate {
					b.must(b.TruncateTo(offset))
				} else {
					b.must(b.ResetTo(offset))
				}
				for range 2 {
					b.wantEnds(offset, offset)
					want := fmt.Sprintf("%d.index %[1]d.log %[1]d.timeindex", offset)
					if got := b.names("."); got != want || len(b.ProducerIDs()) > 0 {
						t.Errorf("files %s, producers %v", got, b.ProducerIDs())
					}
					if b.mustSend(numbered(7, 0, 0, 1)) != offset {
						t.Errorf("the next record is not %d", offset)
					}
					b = b.again(cfg)
					b.must(b.ResetTo(offset))
				}
				if err := b.ResetTo(-1); kerr.CodeOf(err) != kerr.OffsetOutOfRange {
					t.Error(err)
				}
			})
		}
	}
}
