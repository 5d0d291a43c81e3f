package partition_test

import (
	"reflect"
	"testing"

	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs/vfstest"
)

func TestProduceStoresAndPublishesWithEveryValidAcks(t *testing.T) {
	for name, acks := range map[string]int16{
		"0": partition.AcksNone, "1": partition.AcksLeader, "all": partition.AcksAll,
	} {
		t.Run("acks="+name, func(t *testing.T) {
			everywhere(t, func(t *testing.T, fsys *vfstest.FS, dir string) {
				b := open(t, fsys, dir, nil)
				var base int64
				for _, count := range []int{3, 1, 4} {
					end := base + int64(count)
					r := b.Produce(plain(count), acks)
					if r.Err != nil || r.Base != base || r.Last != end-1 {
						t.Errorf("the result is %+v, want offsets %d to %d", r, base, end-1)
					}
					if b.LogEnd() != end || b.FlushedEnd() != end || b.HighWatermark() != end {
						t.Errorf("log end %d, flushed end %d, high watermark %d; want %d", b.LogEnd(),
							b.FlushedEnd(), b.HighWatermark(), end)
					}
					base = end
				}
				if got := b.layout(); got != "0+3 3+1 4+4" {
					t.Errorf("in the log is %s", got)
				}
			})
		})
	}
}

// The broker waits until the replicas have Last, also for a duplicate.
func TestADuplicateGetsBothOffsetsOfItsOriginal(t *testing.T) {
	b, _ := openMemory(t, nil)
	b.mustSend(numbered(1, 0, 0, 2))
	b.mustSend(numbered(1, 0, 2, 2))
	r := b.Append(numbered(1, 0, 0, 2), partition.AcksAll)
	if r.Err != nil || r.Base != 0 || r.Last != 1 || b.LogEnd() != 4 {
		t.Errorf("the result is %+v, log end %d; want offsets 0 to 1, and 4", r, b.LogEnd())
	}
}

func TestAcksNeverChangeWhatIsWritten(t *testing.T) {
	var first map[string]string
	for _, acks := range []int16{1, 0, -1} {
		b, fsys := openMemory(t, func(c *partition.Config) { c.SegmentBytes = 200 })
		for i := range int32(6) {
			b.must(b.Produce(numbered(1, 0, 2*i, 2), acks).Err)
		}
		window := b.window(1)
		if err := b.Close(); err != nil {
			t.Fatal(err)
		}
		stands := files(t, fsys, b.dir)
		if first == nil {
			first = stands
			continue
		}
		if !reflect.DeepEqual(stands, first) || window != "epoch 0: 2..3 4..5 6..7 8..9 10..11" {
			t.Errorf("acks %d: other files than with acks 1, or window %s", acks, window)
		}
	}
}

func typesOf(r *trace.Recorder) []string {
	var types []string
	for _, e := range r.Entries() {
		types = append(types, e.Event.Type())
	}
	return types
}
