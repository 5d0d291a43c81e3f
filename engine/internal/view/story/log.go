package story

import (
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// log is a row of the table replicas.
type log struct {
	*model.Log
	id        string
	broker    *actor
	partition *partition

	lost      map[model.Read]*recordCopy // the rows that stay until the record is back
	windows   map[int64]window           // by producer id
	hadWindow bool
	stale     []*record // see record.touch
	fetches   []*parked
	asked     int64 // the offset of a follower's last fetch

	unclaimed   draft
	shownStable int64

	swapStep string // of a segment swap that has not finished
	resumed  bool   // the swap is being finished by a restart

	// The entries that get the changes which settle finds; nil if there is nothing to look for.
	latest, allWindows *entry
	appends            []windowChange

	cutting, compaction *entry // that is under way
	rolling             *entry // the last roll that no batch has caused
}

// recordCopy is a row of the table copies.
type recordCopy struct {
	model.Copy
	id     string
	record *record

	// As last shown.
	standing  model.Standing
	committed bool
	holding   model.Holding
}

func (l *log) row() row                    { return row{"replicas", l.id} }
func (l *log) segmentID(base int64) string { return l.id + "/" + itoa(base) }
func (c *recordCopy) row() row             { return row{"copies", c.id} }

func (c *recordCopy) place() model.Read { return model.Read{Record: c.Record, Offset: c.Offset()} }

func (s *Story) logOf(l *model.Log) *log { return s.partitions[l.Partition.Name].replicas[l.ID] }

// copiesIn returns at most limit copies from offset first up to end.
func (s *Story) copiesIn(l *log, first, end int64, limit int) (all []*recordCopy) {
	for c := range l.Copies(first, end) {
		if all = append(all, s.copies[c]); len(all) == limit {
			break
		}
	}
	return all
}

// copiesBetween returns the copies that a bound has passed, in either direction.
func (s *Story) copiesBetween(l *log, x, y int64) []*recordCopy {
	return s.copiesIn(l, min(x, y), max(x, y), math.MaxInt)
}

func (s *Story) copiesOf(b *model.Stored) (all []*recordCopy) {
	for _, r := range b.Records {
		all = append(all, s.copies[model.Copy{Stored: b, Record: r}])
	}
	return all
}

func (s *Story) recordsIn(l *log, first, end int64) []*record {
	return recordsOf(s.copiesIn(l, first, end, math.MaxInt))
}

func recordsOf(copies []*recordCopy) (all []*record) {
	for _, c := range copies {
		all = append(all, c.record)
	}
	return all
}

// logRows turns the changes of the model's logs into those of rows. It is a model.LogObserver.
type logRows struct{ *Story }

// at returns the entry that gets a log's changes, and the log.
func (s logRows) at(l *model.Log) (*entry, *log) {
	shown := s.logOf(l)
	if s.target != nil {
		return s.target, shown
	}
	if shown.unclaimed.entry.draft == nil {
		shown.unclaimed.entry.draft = &shown.unclaimed
		s.changedLogs = append(s.changedLogs, shown)
	}
	return &shown.unclaimed.entry, shown
}

func (s logRows) SegmentAdded(in *model.Log, seg event.Segment) {
	e, l := s.at(in)
	s.add(e, row{"segments", l.segmentID(seg.Base)}, "replica", l.id, "file", seg.Name(),
		"baseOffset", seg.Base, "size", seg.Size, "synced", seg.Synced)
}

func (s logRows) SegmentResized(in *model.Log, seg event.Segment) {
	e, l := s.at(in)
	s.set(e, row{"segments", l.segmentID(seg.Base)}, "size", seg.Size, "synced", seg.Synced)
}

func (s logRows) SegmentRemoved(in *model.Log, seg event.Segment) {
	e, l := s.at(in)
	s.remove(e, row{"segments", l.segmentID(seg.Base)})
}

func (s logRows) Written(b *model.Stored) {
	e, l := s.at(b.Log)
	id := s.newID("b")
	s.batchIDs[b] = id
	s.add(e, row{"batches", id}, append([]any{"replica", l.id}, l.fieldsOf(b)...)...)
	s.SegmentResized(b.Log, l.Active())
	for _, r := range b.Records {
		c := &recordCopy{Copy: model.Copy{Stored: b, Record: r}, id: s.newID("c"), record: s.record(r),
			standing: model.Cached}
		if old := l.lost[c.place()]; old != nil { // it is back
			s.remove(e, old.row())
			delete(l.lost, c.place())
		}
		s.copies[c.Copy], c.record.copies = c, append(c.record.copies, c)
		s.add(e, c.row(), "record", c.record.id, "replica", l.id, "batch", id, "offset", c.Offset(),
			"standing", string(c.standing), "committed", false, "duplicate", c.IsDuplicate())
		s.update(c)
		e.records = append(e.records, c.record)
	}
}

func (l *log) fieldsOf(b *model.Stored) []any {
	return []any{"segment", l.segmentID(b.Segment), "pos", b.Pos, "size", b.Size,
		"baseOffset", b.Base, "lastOffset", b.Last, "epoch", int64(b.Epoch)}
}

func (s logRows) Moved(b *model.Stored, shift int64) {
	e, l := s.at(b.Log)
	if s.set(e, row{"batches", s.batchIDs[b]}, l.fieldsOf(b)...); shift == 0 {
		return
	}
	for _, c := range s.copiesOf(b) {
		s.set(e, c.row(), "offset", c.Offset())
	}
}

func (s logRows) StandingSet(b *model.Stored, was model.Standing) {
	e, _ := s.at(b.Log)
	for _, c := range s.copiesOf(b) {
		if s.update(c); b.Standing != was {
			e.records = append(e.records, c.record)
		}
	}
	if b.Standing.IsGone() {
		s.remove(e, row{"batches", s.batchIDs[b]})
	}
}

func (s logRows) Compacted(c model.Copy) {
	e, _ := s.at(c.Stored.Log)
	s.update(s.copies[c])
	e.records = append(e.records, s.record(c.Record))
}

func (s logRows) OutcomeChanged(b *model.Stored) {
	e, _ := s.at(b.Log)
	for _, c := range s.copiesOf(b) {
		s.set(e, c.row(), "outcome", string(b.Outcome))
		c.record.touch()
	}
}

func (s logRows) OffsetsMoved(in *model.Log, was event.Offsets, wasStable int64) {
	e, l := s.at(in)
	if l.Offsets != was {
		s.set(e, l.row(), "logStart", l.Start, "logEnd", l.End, "highWatermark", l.HighWatermark)
		if s.kafka == nil || l == l.partition.leader {
			s.showGroups(e)
		}
	}
	if s.model.HasTransactions && l.LastStable != wasStable {
		s.showLastStable(e, l, wasStable)
	}
	for _, c := range append(s.copiesBetween(l, was.Start, l.Start),
		s.copiesBetween(l, was.HighWatermark, l.HighWatermark)...) {
		s.update(c)
		for _, ended := range c.Stored.Ends {
			for _, r := range ended.Records {
				s.record(r).touch()
			}
		}
	}
}

// update reports what has changed in a copy.
func (s logRows) update(c *recordCopy) {
	e, l := s.at(c.Stored.Log)
	var fields []any
	if now := c.Standing(); now != c.standing {
		c.standing, fields = now, append(fields, "standing", string(now))
	}
	if now := c.IsCommitted(); c.standing.IsIntact() && now != c.committed {
		c.committed, fields = now, append(fields, "committed", now)
	}
	if c.standing.IsGone() {
		fields = append(fields, "batch", nil)
	}
	if c.standing == model.Lost {
		l.lost[c.place()] = c
	}
	if fields != nil {
		s.set(e, c.row(), fields...)
	}
	if now := c.Holding(); now != c.holding {
		c.holding = now
		c.record.touch()
	}
}
