// Package cleaner decides what log compaction keeps. It sees batches, not files.
//
// A pass reads the log twice. Index notes the last offset of each key in the dirty range. Filter
// then rewrites each batch from the log start on, without the records that are no longer needed.
//
// Source: Cleaner and MemoryRecords.filterTo, 4.1.0.
package cleaner

import (
	"math"

	"kaenlog/engine/batch"
)

// Config describes one pass.
type Config struct {
	From, End         int64 // the dirty range
	NowMs             int64
	DeleteRetentionMs int64
	MapBytes          int64 // at least 2 * SlotBytes

	// LastBatches has the last offset of each active producer's last batch.
	LastBatches map[int64]bool

	// If Transactions is nil, markers stay, and a transactional record, which may have been aborted,
	// supersedes nothing and gets no delete horizon.
	Transactions *Transactions

	Decompress batch.Decompressor
	Compress   func(codec batch.Codec, dst, records []byte) ([]byte, error)
}

// Fate is what becomes of a record.
type Fate uint8

// The fates. A record beyond the range stays, and is not counted as kept.
const (
	Beyond Fate = iota
	Kept
	KeptTombstone
	Superseded
	Keyless
	ExpiredTombstone
	Aborted
	ExpiredMarker
	fates
)

func (f Fate) stays() bool { return f <= KeptTombstone }

// Pass is one compaction of a log. Index lowers End if the offset map fills up.
type Pass struct {
	Config
	Records      [fates]int64 // how many met each fate
	EmptyBatches int64
	HorizonMs    int64 // the earliest delete horizon of a kept tombstone, or -1

	limit      int64 // End before Index lowered it
	reached    int64 // the keys below this offset are in the map
	offsets    *offsetMap
	fates      []Fate // of the current batch's records
	out, plain []byte
}

// NewPass allocates the offset map of a pass.
func NewPass(c Config) *Pass {
	return &Pass{Config: c, HorizonMs: -1, limit: c.End, reached: c.From,
		offsets: newOffsetMap(c.MapBytes, c.End-c.From)}
}

// Keys returns the number of keys in the offset map.
func (p *Pass) Keys() int64 { return p.offsets.keys }

// Index adds the keys of a batch to the offset map. Batches come in order.
//
// Errors: a malformed record; batch.ErrCompressed if the pass cannot rewrite the batch's codec.
func (p *Pass) Index(b batch.Batch) error {
	if b.LastOffset() < p.From || b.BaseOffset() >= p.limit {
		return nil
	}
	if b.IsControl() {
		if p.Transactions != nil { // it has no key for the map, so it fits
			p.Reach(b.LastOffset() + 1)
		}
		return nil
	}
	if b.Codec() != batch.CodecNone && p.Compress == nil {
		return batch.ErrCompressed.At(batch.PosAttributes, "attributes", b.Codec().String(), "none")
	}
	counts := !p.inDoubt(b) && !p.Transactions.isAborted(b)
	err := p.Decompress.Walk(b, func(it batch.Iter) error {
		for it.Next() {
			r := it.Record()
			offset := b.OffsetOf(r)
			switch {
			case offset < p.From || offset >= p.End || r.Key == nil || !counts:
			case p.offsets.put(r.Key, offset):
				p.reached = offset + 1
			default:
				p.End = p.reached
			}
		}
		return it.Err()
	})
	p.Reach(b.LastOffset() + 1)
	return err
}

// inDoubt reports whether the pass cannot tell if a batch was aborted.
func (p *Pass) inDoubt(b batch.Batch) bool { return p.Transactions == nil && b.IsTransactional() }

// Reach notes that Index has seen every batch below offset, such as the end of a segment.
func (p *Pass) Reach(offset int64) { p.reached = max(p.reached, offset) }

// fate decides whether compaction keeps a record or drops it, and says why.
//
// Source: Cleaner.shouldRetainRecord, 4.1.0.
func (p *Pass) fate(b batch.Batch, r *batch.Record) Fate {
	offset := b.OffsetOf(r)
	switch {
	case offset >= p.End:
		return Beyond
	case r.Key == nil:
		return Keyless
	case offset < p.offsets.last(r.Key):
		return Superseded
	case r.Value != nil:
		return Kept
	case b.HasDeleteHorizon() && p.NowMs >= b.BaseTimestamp():
		return ExpiredTombstone
	}
	return KeptTombstone
}

// Filter returns what the cleaned log stores for b: b itself, a rewritten batch that is valid until
// the next call, or nil. A tombstone gets its delete horizon when it is first copied, even if it
// lies beyond a range that a full map has shortened.
func (p *Pass) Filter(b batch.Batch) (batch.Batch, error) {
	if b.IsControl() {
		return p.filterMarker(b)
	}
	if t := p.Transactions; t != nil && b.IsTransactional() {
		t.hasBatches[b.ProducerID()] = true
	}
	if b.Codec() == batch.CodecNone { // without a closure, which would be allocated
		return p.filter(b, b.Records())
	}
	var out batch.Batch
	err := p.Decompress.Walk(b, func(records batch.Iter) (err error) {
		out, err = p.filter(b, records)
		return err
	})
	return out, err
}

func (p *Pass) filter(b batch.Batch, records batch.Iter) (out batch.Batch, err error) {
	staying, tombstones, err := p.judge(b, records)
	if err != nil {
		return nil, err
	}
	horizon, had := b.BaseTimestamp(), b.HasDeleteHorizon()
	set := tombstones && !had && !p.inDoubt(b)
	if set {
		horizon = p.newHorizon()
	}
	if tombstones && (had || set) && (p.HorizonMs < 0 || horizon < p.HorizonMs) {
		p.HorizonMs = horizon
	}
	switch {
	case staying == 0 && p.keepsEmpty(b):
		p.EmptyBatches++
		out = p.emptied(b)
	case staying == 0:
	case staying == b.Count() && !set:
		out = b
	default:
		out, err = p.rebuilt(b, records, had || set, horizon)
	}
	return out, err
}

func (p *Pass) newHorizon() int64 {
	return p.NowMs + min(p.DeleteRetentionMs, math.MaxInt64-max(p.NowMs, 0))
}

// judge notes the fate of each record, and reports how many stay and whether a tombstone does.
func (p *Pass) judge(b batch.Batch, it batch.Iter) (staying int32, tombstones bool, err error) {
	p.fates = p.fates[:0]
	aborted := p.Transactions.isAborted(b)
	for it.Next() {
		f := Aborted
		if !aborted {
			f = p.fate(b, it.Record())
		}
		p.fates = append(p.fates, f)
		p.Records[f]++
		tombstones = tombstones || f.stays() && it.Record().Value == nil
		if f.stays() {
			staying++
		}
	}
	return staying, tombstones, it.Err()
}

// keepsEmpty reports whether a batch stays without records. A producer's last batch carries its
// sequence. The last batch of the range lets a consumer advance to the range's end.
func (p *Pass) keepsEmpty(b batch.Batch) bool {
	return p.LastBatches[b.LastOffset()] || b.LastOffset()+1 == p.limit
}
