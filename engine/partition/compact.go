package partition

import (
	"cmp"
	"fmt"
	"math"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/cleaner"
	"kaenlog/engine/segment"
)

// defaultMapBytes is Kafka's log.cleaner.dedupe.buffer.size.
const defaultMapBytes = 128 << 20

// Compaction holds the settings of one pass.
type Compaction struct {
	DeleteRetentionMs int64 // delete.retention.ms: how long a tombstone outlives its first pass
	MinLagMs          int64 // min.compaction.lag.ms

	// MinDirtyRatio is min.cleanable.dirty.ratio: the share of dirty bytes that the log must
	// exceed. Zero forces a pass, which removes expired tombstones even if nothing is dirty.
	MinDirtyRatio float64

	// MapBytes limits the offset map, which takes 24 bytes for a key and is filled to 90%. Zero
	// means 128 MiB. A short dirty range allocates less.
	MapBytes int64
}

// CompactionReport is what a pass did.
type CompactionReport struct {
	Skipped bool  // the log was not dirty enough, or has nothing below the range's end
	End     int64 // the offsets below are clean
	Keys    int64 // in the offset map

	// The records below End, by fate. Kept includes TombstonesKept. Tombstones counts those that
	// were removed because their delete horizon had passed.
	Kept, Superseded, Keyless, Tombstones, TombstonesKept int64

	// With Config.Transactions: the records of aborted transactions, and the markers that were
	// removed because their delete horizon had passed.
	Aborted, Markers int64

	EmptyBatches int64 // kept without records
	HorizonMs    int64 // the earliest delete horizon of a kept tombstone, or -1

	// The whole log, without what was appended during the pass.
	BytesBefore, BytesAfter       int64
	SegmentsBefore, SegmentsAfter int64
}

// Compact removes the records that a later one with the same key supersedes, and tombstones past
// their delete horizon. Offsets do not change. It stops below the active segment, the segment that
// holds the last stable offset and the first segment younger than c.MinLagMs, or earlier if the
// offset map fills up. With Config.Transactions it also removes aborted records, and markers: see
// cleaner.Transactions.
//
// Durability: segments are replaced in groups, oldest first. A crash leaves each group old or new.
// Errors: a damaged batch, or a compressed one without Config.Decompress and Config.Compress, with
// nothing changed. An I/O error during a swap is as in Retain. ErrClosed if Close interrupts.
// Concurrency: beside producers and readers, who wait only during a swap.
// Source: Cleaner.doClean and LogCleanerManager.cleanableOffsets, 4.1.0.
//
// Differs from Kafka: it saves where a pass ended in cleaner-offset-checkpoint. Here the whole log
// is dirty after reopening. There is no max.compaction.lag.ms.
func (p *Partition) Compact(c Compaction) (CompactionReport, error) {
	c.MapBytes = cmp.Or(c.MapBytes, defaultMapBytes)
	if c.MapBytes < 2*cleaner.SlotBytes || c.DeleteRetentionMs < 0 {
		return CompactionReport{}, fmt.Errorf("invalid compaction settings: MapBytes must be at "+
			"least %d, and DeleteRetentionMs at least 0", 2*cleaner.SlotBytes)
	}
	p.cleaning.Lock()
	defer p.cleaning.Unlock()
	cfg := cleaner.Config{DeleteRetentionMs: c.DeleteRetentionMs, MapBytes: c.MapBytes,
		Decompress: p.cfg.Decompress, Compress: p.cfg.Compress}
	var spans []segment.Span
	if err := p.change(func() error {
		spans, cfg.NowMs, cfg.End = p.log.Spans(), p.cfg.NowMs(), p.LastStableOffset()
		if p.cfg.RestartAsKafka { // what lies below the log start is not dirty
			p.cleaned = max(p.cleaned, p.log.Start())
		}
		cfg.LastBatches = p.lastBatches(p.HighWatermark())
		cfg.Transactions = p.endedTransactions(cfg.End)
		return nil
	}); err != nil {
		return CompactionReport{}, err
	}
	r := CompactionReport{Skipped: true, End: max(p.cleaned, spans[0].Base), HorizonMs: -1,
		BytesBefore: sizeOf(spans), BytesAfter: sizeOf(spans),
		SegmentsBefore: int64(len(spans)), SegmentsAfter: int64(len(spans))}
	ratio, err := p.dirtyRange(&cfg, spans, c.MinLagMs)
	if err == nil && cfg.End > spans[0].Base && (c.MinDirtyRatio == 0 || ratio > c.MinDirtyRatio) {
		err = p.clean(cleaner.NewPass(cfg), spans, &r)
	}
	if err != nil {
		return r, fmt.Errorf("compacting %s: %w", p.dir, err)
	}
	return r, nil
}

func sizeOf(spans []segment.Span) (size int64) {
	for _, s := range spans {
		size += s.Size
	}
	return size
}

// lastBatches returns the last offset of each producer's last batch below the high watermark. A
// later batch may still be truncated, and this one would then be the last again. p.mu is held.
func (p *Partition) lastBatches(highWatermark int64) map[int64]bool {
	offsets := map[int64]bool{}
	for _, id := range p.table.IDs() {
		w, _ := p.table.Window(id)
		if s := p.txns.producers[id]; s != nil && s.epoch != w.Epoch() && s.marker < highWatermark {
			continue
		}
		for i := w.Len() - 1; i >= 0; i-- {
			if last := w.At(i).LastOffset; last < highWatermark {
				offsets[last] = true
				break
			}
		}
	}
	return offsets
}

// endedTransactions returns what a pass up to end needs to know about transactions, or nil if they
// are off. p.mu is held.
//
// Differs from Kafka: it takes the records of a transaction that was aborted below the log start
// for committed ones. Here they are removed. Opening does not know the log start, and a replay that
// met those records without their marker would leave the transaction open for ever.
func (p *Partition) endedTransactions(end int64) *cleaner.Transactions {
	if !p.cfg.Transactions {
		return nil
	}
	t := cleaner.NewTransactions(p.txns.aborted.Overlapping(0, end))
	for id, s := range p.txns.producers {
		if _, ok := p.window(id); !ok {
			t.LastEpochs[id] = s.epoch
		}
	}
	return t
}

// dirtyRange sets c.From, lowers c.End from the last stable offset to the base of the first segment
// that cannot be cleaned, and returns the dirty share of the bytes below it. A segment in which
// the last pass ended counts as both clean and dirty.
//
// Source: LogToClean and LogCleanerManager.calculateCleanableBytes, 4.1.0.
func (p *Partition) dirtyRange(c *cleaner.Config, spans []segment.Span,
	minLagMs int64) (float64, error) {
	var clean, dirty int64
	for i, s := range spans {
		cleanable := i < len(spans)-1 && s.End <= c.End
		if cleanable && s.End > p.cleaned && minLagMs > 0 {
			newest, err := p.log.LargestTimestamp(s.Base, c.NowMs)
			if err != nil {
				return 0, err
			}
			cleanable = newest <= c.NowMs-minLagMs
		}
		if !cleanable {
			c.End = s.Base
			break
		}
		if s.Base < p.cleaned {
			clean += s.Size
		}
		if s.End > p.cleaned {
			dirty += s.Size
		}
	}
	c.From = min(max(p.cleaned, spans[0].Base), c.End)
	return float64(dirty) / float64(max(clean+dirty, 1)), nil
}

// clean runs a pass, and fills in its report.
func (p *Partition) clean(pass *cleaner.Pass, spans []segment.Span, r *CompactionReport) error {
	// The clean segments are scanned too, so that damage is found before anything is replaced.
	for i := 0; spans[i].Base < pass.End; i++ {
		if err := p.log.Scan(spans[i].Base, spans[i].End, func(b batch.Batch) error {
			if p.closing.Load() {
				return ErrClosed
			}
			return pass.Index(b)
		}); err != nil {
			return err
		}
		pass.Reach(spans[i].End)
	}
	filter := func(b batch.Batch) (batch.Batch, error) {
		if p.closing.Load() {
			return nil, ErrClosed
		}
		r.BytesAfter -= int64(len(b))
		b, err := pass.Filter(b)
		r.BytesAfter += int64(len(b))
		return b, err
	}
	for spans[0].Base < pass.End {
		n := p.groupSize(spans, pass.End)
		from, to := spans[0].Base, spans[n-1].End
		if err := p.log.Rewrite(from, to, filter, func(swap func() error) error {
			return p.change(func() error { return p.swapWithIndex(pass.Transactions, from, to, swap) })
		}); err != nil {
			return err
		}
		spans, r.SegmentsAfter = spans[n:], r.SegmentsAfter-int64(n-1)
	}
	p.cleaned = max(p.cleaned, pass.End)
	n := pass.Records
	r.Skipped, r.End, r.Keys = false, pass.End, pass.Keys()
	r.Kept, r.TombstonesKept = n[cleaner.Kept]+n[cleaner.KeptTombstone], n[cleaner.KeptTombstone]
	r.Superseded, r.Keyless = n[cleaner.Superseded], n[cleaner.Keyless]
	r.Tombstones, r.EmptyBatches = n[cleaner.ExpiredTombstone], pass.EmptyBatches
	r.HorizonMs, r.Aborted, r.Markers = pass.HorizonMs, n[cleaner.Aborted], n[cleaner.ExpiredMarker]
	return p.change(p.removeStraySnapshots)
}

// swapWithIndex swaps in the cleaned segment for the offsets from one up to another, and gives it
// their .txnindex entries. p.mu is held.
//
// An entry is dropped only if the old segments have no batch of its transaction either. So the
// index is right for both sets of segments, whichever a crash leaves. The entry goes first, because
// without its marker it would hide the producer's later records.
func (p *Partition) swapWithIndex(t *cleaner.Transactions, from, to int64,
	swap func() error) error {
	if t != nil {
		p.txns.aborted.Keep(from, to, t.Indexed)
	}
	if err := p.saveAborted(); err != nil {
		return err
	}
	if err := swap(); err != nil {
		return err
	}
	return p.tidyAborted()
}

// groupSize returns how many of the first segments that begin below end are merged into one. Their
// old logs and indexes must fit into those of a segment, and their offsets into its index.
//
// Source: Cleaner.groupSegmentsBySize, 4.1.0.
func (p *Partition) groupSize(spans []segment.Span, end int64) int {
	limit := p.limits.Load()
	var n int
	var size, index, timeIndex int64
	for ; spans[n].Base < end; n++ {
		s := spans[n]
		offsets, times := p.log.IndexSizes(s.Base)
		size, index, timeIndex = size+s.Size, index+offsets, timeIndex+times
		if size > limit.segmentBytes || max(index, timeIndex) > limit.indexBytes ||
			s.Size > 0 && s.End-1-spans[0].Base > math.MaxInt32 {
			break
		}
	}
	return max(n, 1)
}
