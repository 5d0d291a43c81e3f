package partition_test

import (
	"bytes"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
)

// Source: LogSegment.read, 4.1.0.
func TestASliceHasBytesOfOneSegmentBelowTheHighWatermark(t *testing.T) {
	one, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: []byte("tea")}})
	size := len(one)
	memory, _ := vfs.NewMemory()
	p, err := partition.Open(memory, "t-0", partition.Config{NowMs: func() int64 { return 0 },
		SegmentBytes: int64(3 * size)})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	for range 6 {
		p.Append(bytes.Clone(one), partition.AcksLeader)
	}
	p.AdvanceHighWatermark(5)
	log, _ := p.Fetch(nil, 0, 1000, true)
	for story, c := range map[string]struct {
		offset, maxBytes int
		minOne           bool
		want             int
	}{
		"to the segment's end":  {1, 1000, false, 2 * size},
		"to the high watermark": {3, 1000, false, 2 * size},
		"at the high watermark": {5, 1000, true, 0},
		"into a batch":          {0, size + 5, false, size + 5},
		"the first batch whole": {0, 5, true, size},
		"no batch fits":         {0, size - 1, false, 0},
	} {
		for _, step := range []int{1, size + 1, 1000} {
			s, err := p.Slice(int64(c.offset), c.maxBytes, c.minOne)
			announced, got := s.Len(), []byte("kept")
			for err == nil && s.Len() > 0 {
				got, err = s.Append(got, step)
			}
			want := append([]byte("kept"), log[c.offset*size:][:c.want]...)
			if err != nil || announced != c.want || !bytes.Equal(got, want) {
				t.Errorf("%s, by %d: %d bytes announced, %d read, %v", story, step, announced, len(got), err)
			}
		}
	}
}
