package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// logRows keeps the tables segments, batches and copies, and the offsets of each replica. It
// implements model.LogObserver, so it learns of a change before any narrator has made an entry for
// it. Each log therefore holds its changes until an entry claims them.
type logRows struct {
	model      *model.Model
	tables     *tables
	partitions *partitionRows
	records    *recordRows

	target          *entry // if not nil, it takes all changes at once, and nothing needs claiming
	changed         []*log // the logs that may have unclaimed changes
	showsLastStable bool

	// usesDrafts must be set if a draft may claim changes. Without it, changes are encoded at once,
	// which is faster.
	usesDrafts bool

	// onOffsetsMoved is called when a log's start, end or high watermark moves. The mode sets it.
	onOffsetsMoved func(*entry, *log)
}

func newLogRows(c *common) *logRows {
	return &logRows{
		model:          c.model,
		tables:         c.tables,
		partitions:     c.partitions,
		records:        c.records,
		onOffsetsMoved: func(*entry, *log) {},
	}
}

// destination returns the entry that takes a log's changes, and the log's row.
func (lr *logRows) destination(in *model.Log) (*entry, *log) {
	l := lr.partitions.logOf(in)
	if lr.target != nil {
		return lr.target, l
	}
	if !l.isChanged {
		l.isChanged = true
		lr.changed = append(lr.changed, l)
	}
	if lr.usesDrafts && l.unclaimed.draft == nil {
		l.unclaimed.draft = newDraft()
	}
	return &l.unclaimed, l
}

// claim moves a log's unclaimed changes to an entry, and adds the records that they affect.
func (lr *logRows) claim(e *entry, l *log) {
	lr.tables.move(e, &l.unclaimed)
	e.records = append(e.records, l.unclaimed.records...)
	l.unclaimed.records = l.unclaimed.records[:0]
	l.shownStable = l.LastStable
	for _, r := range l.affected {
		r.touch()
	}
	l.affected = l.affected[:0]
}

// touch marks a record for review once the log's changes have been claimed. Any sooner, an earlier
// entry about another replica could show what follows from them.
func (lr *logRows) touch(l *log, r *record) {
	if lr.target != nil {
		r.touch()
	} else {
		l.affected = append(l.affected, r)
	}
}

func (lr *logRows) hasUnclaimed() bool { return len(lr.changed) > 0 }

// claimAll is claim for every log.
func (lr *logRows) claimAll(e *entry) {
	for _, l := range lr.changed {
		lr.claim(e, l)
		l.isChanged = false
	}
	lr.changed = lr.changed[:0]
}

func (lr *logRows) SegmentAdded(in *model.Log, seg event.Segment) {
	e, l := lr.destination(in)
	lr.tables.add(e, row{"segments", l.segmentID(seg.Base)},
		"replica", l.id,
		"file", seg.Name(),
		"baseOffset", seg.Base,
		"size", seg.Size,
		"synced", seg.Synced)
}

func (lr *logRows) SegmentResized(in *model.Log, seg event.Segment) {
	e, l := lr.destination(in)
	lr.tables.set(e, row{"segments", l.segmentID(seg.Base)}, "size", seg.Size, "synced", seg.Synced)
}

func (lr *logRows) SegmentRemoved(in *model.Log, seg event.Segment) {
	e, l := lr.destination(in)
	lr.tables.remove(e, row{"segments", l.segmentID(seg.Base)})
}

func (lr *logRows) Written(b *model.Stored) {
	e, l := lr.destination(b.Log)
	id := lr.tables.newID("b")
	l.batchIDs[b] = id
	lr.tables.add(e, row{"batches", id}, append([]any{"replica", l.id}, l.fieldsOf(b)...)...)
	lr.SegmentResized(b.Log, l.Active())
	for _, r := range b.Records {
		c := &recordCopy{
			Stored: b, Record: r,
			id:       lr.tables.newID("c"),
			record:   lr.records.of(r),
			standing: model.Cached,
		}
		old := l.lost[c.place()]
		if old != nil { // a lost record is back at its old offset
			lr.tables.remove(e, old.row())
			delete(l.lost, c.place())
		}
		l.copies[c.Copy] = c
		c.record.copies = append(c.record.copies, c)
		lr.tables.add(e, c.row(),
			"record", c.record.id,
			"replica", l.id,
			"batch", id,
			"offset", c.Offset(),
			"standing", string(c.standing),
			"committed", false,
			"duplicate", c.IsDuplicate())
		lr.updateCopy(c)
		e.records = append(e.records, c.record)
	}
}

func (lr *logRows) Moved(b *model.Stored, shift int64) {
	e, l := lr.destination(b.Log)
	lr.tables.set(e, row{"batches", l.batchIDs[b]}, l.fieldsOf(b)...)
	if shift == 0 {
		return
	}
	for _, c := range l.copiesOf(b) {
		lr.tables.set(e, c.row(), "offset", c.Offset())
	}
}

func (lr *logRows) StandingSet(b *model.Stored, was model.Standing) {
	e, l := lr.destination(b.Log)
	for _, c := range l.copiesOf(b) {
		lr.updateCopy(c)
		if b.Standing != was {
			e.records = append(e.records, c.record)
		}
	}
	if b.Standing.IsGone() {
		lr.tables.remove(e, row{"batches", l.batchIDs[b]})
	}
}

func (lr *logRows) Compacted(c model.Copy) {
	e, l := lr.destination(c.Stored.Log)
	lr.updateCopy(l.copies[c])
	e.records = append(e.records, lr.records.of(c.Record))
}

func (lr *logRows) OutcomeChanged(b *model.Stored) {
	e, l := lr.destination(b.Log)
	for _, c := range l.copiesOf(b) {
		lr.tables.set(e, c.row(), "outcome", string(b.Outcome))
		lr.touch(l, c.record)
	}
}

func (lr *logRows) OffsetsMoved(in *model.Log, was event.Offsets, wasStable int64) {
	e, l := lr.destination(in)
	if l.Offsets != was {
		lr.tables.set(e, l.row(), "logStart", l.Start, "logEnd", l.End, "highWatermark", l.HighWatermark)
		lr.onOffsetsMoved(e, l)
	}
	if lr.model.HasTransactions && l.LastStable != wasStable {
		lr.showLastStable(e, l, wasStable)
	}
	passed := l.copiesBetween(was.Start, l.Start)
	passed = append(passed, l.copiesBetween(was.HighWatermark, l.HighWatermark)...)
	for _, c := range passed {
		lr.updateCopy(c)
		for _, ended := range c.Stored.Ends {
			for _, r := range ended.Records {
				lr.touch(l, lr.records.of(r))
			}
		}
	}
}

// updateCopy shows what has changed in a copy.
func (lr *logRows) updateCopy(c *recordCopy) {
	e, l := lr.destination(c.Stored.Log)
	var fields []any
	standing := c.Standing()
	if standing != c.standing {
		c.standing = standing
		fields = append(fields, "standing", string(standing))
	}
	committed := c.IsCommitted()
	if standing.IsIntact() && committed != c.committed {
		c.committed = committed
		fields = append(fields, "committed", committed)
	}
	if c.standing.IsGone() {
		fields = append(fields, "batch", nil)
	}
	if c.standing == model.Lost {
		l.lost[c.place()] = c
	}
	if fields != nil {
		lr.tables.set(e, c.row(), fields...)
	}
	holding := c.Holding()
	if holding != c.holding {
		c.holding = holding
		lr.touch(l, c.record)
	}
}

// followLastStable adds the last stable offset to every replica, once transactions are used.
func (lr *logRows) followLastStable(e *entry) {
	if lr.showsLastStable {
		return
	}
	lr.showsLastStable = true
	for _, p := range lr.model.Partitions {
		for _, l := range lr.partitions.named(p.Name).replicas {
			lr.tables.set(e, l.row(), "lastStable", l.LastStable)
		}
	}
}

// showLastStable shows a new last stable offset, and what it adds to the read_committed fetches
// that wait.
func (lr *logRows) showLastStable(e *entry, l *log, from int64) {
	to := l.LastStable
	lr.tables.set(e, l.row(), "lastStable", to)
	for _, c := range l.copiesBetween(from, to) {
		lr.touch(l, c.record)
	}
	for _, p := range l.fetches {
		if p.readsCommitted && !p.isOver && l.Up {
			p.bytes = l.BytesIn(p.offset, to)
			lr.tables.set(e, p.row(), "bytes", p.bytes)
		}
	}
}
