package partition

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
)

// Read returns whole batches from offset on, all below the high watermark: see segment.Log.Read.
// batch.Batch(data) reads only the first of them, and the next starts after its Size.
func (p *Partition) Read(offset int64, maxBytes int) ([]byte, error) {
	return p.log.Read(offset, p.HighWatermark(), maxBytes)
}

// Fetch appends the batches from offset up to the high watermark to dst: see segment.Log.Fetch.
func (p *Partition) Fetch(dst []byte, offset int64, maxBytes int, minOne bool) ([]byte, error) {
	return p.log.Fetch(dst, offset, p.HighWatermark(), maxBytes, minOne)
}

// Slice locates the bytes from offset up to the high watermark: see segment.Log.Slice.
func (p *Partition) Slice(offset int64, maxBytes int, minOne bool) (segment.Slice, error) {
	return p.log.Slice(offset, p.HighWatermark(), maxBytes, minOne)
}

// Available returns the size of the batches from offset up to the high watermark: see
// segment.Log.Available.
func (p *Partition) Available(offset, maxBytes int64) (int64, error) {
	return p.log.Available(offset, p.HighWatermark(), maxBytes)
}

// OffsetForTime returns the offset and the timestamp of the first record that is stamped
// timestampMs or later and lies between the log start and the high watermark. Both are -1 if there
// is none.
//
// Errors: those of Read, and of Config.Decompress.
// Source: UnifiedLog.fetchOffsetByTimestamp, 4.1.0.
func (p *Partition) OffsetForTime(timestampMs int64) (offset, foundMs int64, err error) {
	offset, foundMs = -1, -1
	start := p.Start()
	err = p.log.SearchTime(timestampMs, p.HighWatermark(), func(b batch.Batch) (bool, error) {
		err := p.cfg.Decompress.Walk(b, func(it batch.Iter) error {
			for offset < 0 && it.Next() {
				at, t := b.OffsetOf(it.Record()), b.TimestampOf(it.Record())
				if t >= timestampMs && at >= start {
					offset, foundMs = at, t
				}
			}
			return it.Err()
		})
		return offset >= 0, err
	})
	return offset, foundMs, err
}
