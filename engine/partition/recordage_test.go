package partition_test

import (
	"errors"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/batch/codec"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs/vfstest"
)

func TestRetentionKeepsYoungRecordsBehindAStoredHeaderThatIsWrong(t *testing.T) {
	var decoder codec.Decoder
	stamped := func(first, second, header int64) []byte {
		b := logtest.Batch(0, batch.NewRecord{Timestamp: first}, batch.NewRecord{Timestamp: second})
		return logtest.Seal(logtest.Overwrite(b, 35, header))
	}
	for story, stored := range map[string][]byte{
		"unset":             stamped(1000, 5000, -1),
		"that of the first": stamped(1000, 5000, 1000),
		"compressed":        logtest.Compress("snappy", stamped(5000, 1000, 0)),
		"far in the future": stamped(5000, 1e15, -1),
	} {
		var err error
		fsys := vfstest.Memory()
		nowMs := int64(5100)
		var p *partition.Partition
		for _, records := range [][]byte{stamped(1000, 1000, 1000), stored, nil} {
			if err == nil {
				p, err = partition.Open(fsys, "t-0", partition.Config{NowMs: func() int64 { return nowMs },
					Decompress: func(b batch.Batch, use func(batch.Iter) error) error {
						it, _ := decoder.Records(b)
						return use(it)
					}})
			}
			if err == nil && records != nil {
				err = errors.Join(p.Produce(records, partition.AcksLeader).Err, p.Close())
			}
		}
		if err != nil {
			t.Fatal(err)
		}
		fsys.FailIf(false, func(_ int, c vfstest.Call) error {
			return map[string]error{"readat": vfstest.ErrInjected}[c.Op]
		})
		if err := p.Retain(partition.Retention{Ms: 100, Bytes: -1}); err == nil || p.Start() != 0 {
			t.Errorf("%s, unreadable: the log starts at %d, %v", story, p.Start(), err)
		}
		fsys.FailIf(false, nil)
		for _, start := range []int64{0, 4} {
			if err := p.Retain(partition.Retention{Ms: 100, Bytes: -1}); err != nil || p.Start() != start {
				t.Errorf("%s, at %d: the log starts at %d, %v", story, nowMs, p.Start(), err)
			}
			nowMs++
		}
		p.Close()
	}
}
