package partition

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
)

// recordAge keeps retention from trusting the headers of batches that were stored before the
// partition was opened. Their writer may not have had ProduceRules.CorrectMaxTimestamp.
type recordAge struct {
	openedEnd int64 // the log end offset on opening

	// The result for the segment that was read last.
	span     segment.Span
	newestMs int64
}

// recordsExpired reports whether s, which is older than retentionMs by its headers, is so by its
// records too. It reads the segment once, and skips what it cannot decode. p.cleaning is held.
//
// Differs from Kafka: it corrects every header on append, and then trusts it.
func (p *Partition) recordsExpired(s segment.Span, retentionMs int64) (bool, error) {
	age := &p.age
	if s.Base >= age.openedEnd {
		return true, nil
	}
	if s.End >= age.openedEnd { // what is appended to it changes nothing
		s = segment.Span{Base: s.Base, End: age.openedEnd}
	}
	if age.span != s {
		newestMs, err := p.newestRecord(s.Base, s.End)
		if err != nil {
			return false, err
		}
		age.span, age.newestMs = s, newestMs
	}
	return age.newestMs < 0 || p.cfg.NowMs()-age.newestMs > retentionMs, nil
}

// newestRecord returns the largest timestamp between two offsets, or -1. It ignores those over a
// day ahead, which would keep the segment and all later ones for too long.
func (p *Partition) newestRecord(from, to int64) (_ int64, err error) {
	const chunkBytes, dayMs = 1 << 20, 24 * 60 * 60 * 1000
	newest, latest := int64(-1), p.cfg.NowMs()+dayMs
	var buf []byte
	for from = max(from, p.log.Start()); from < to; {
		if buf, err = p.log.Fetch(buf[:0], from, to, chunkBytes, true); len(buf) == 0 {
			break
		}
		for rest := batch.Batch(buf); len(rest) > 0; rest = rest[rest.Size():] {
			b := rest[:rest.Size()]
			_ = p.cfg.Decompress.Walk(b, func(it batch.Iter) error {
				for it.Next() {
					if ms := b.TimestampOf(it.Record()); ms <= latest {
						newest = max(newest, ms)
					}
				}
				return nil
			})
			from = b.LastOffset() + 1
		}
	}
	if _, damaged := segment.Damage(err); damaged {
		err = nil
	}
	return newest, err
}
