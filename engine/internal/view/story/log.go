package story

import (
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// log is a row of the table replicas, with the rows of its batches and copies.
type log struct {
	*model.Log
	id        string
	broker    *actor
	partition *partition

	// logRows keeps these fields.
	batchIDs    map[*model.Stored]string
	copies      map[model.Copy]*recordCopy
	lost        map[model.Read]*recordCopy // a lost copy keeps its row until the record is back
	unclaimed   entry                      // a placeholder for the changes of the current event
	affected    []*record                  // the records whose fate the unclaimed changes may affect
	isChanged   bool                       // the log is in logRows.changed
	shownStable int64                      // the last stable offset without the unclaimed changes

	// logEntries.settle adds changes to these entries, and then clears the fields.
	latest     *entry         // the last entry about the log
	allWindows *entry         // an entry that may have changed any producer's window
	appends    []windowChange // the entries that have changed one window each

	windows   map[int64]window // by producer id
	hadWindow bool
	stale     []*record // see record.touch
	fetches   []*parked // the fetches that wait for its records

	cutting  *entry // the truncation that is under way
	swapStep string // how far an unfinished segment swap has come
}

func newLog(m *model.Log, broker *actor, p *partition) *log {
	return &log{
		Log:       m,
		id:        replicaID(m),
		broker:    broker,
		partition: p,
		batchIDs:  map[*model.Stored]string{},
		copies:    map[model.Copy]*recordCopy{},
		lost:      map[model.Read]*recordCopy{},
		windows:   map[int64]window{},
	}
}

// recordCopy is a row of the table copies.
type recordCopy struct {
	model.Copy
	id     string
	record *record

	// These are the values that logRows saw last.
	standing  model.Standing
	committed bool
	holding   model.Holding
}

func replicaID(l *model.Log) string { return l.Name + "/" + l.Partition.Name }

func (l *log) row() row { return row{"replicas", l.id} }

func (l *log) segmentID(base int64) string { return l.id + "/" + itoa(base) }

func (c *recordCopy) row() row { return row{"copies", c.id} }

func (c *recordCopy) place() model.Read { return model.Read{Record: c.Record, Offset: c.Offset()} }

// copiesIn returns at most limit copies from offset first up to end.
func (l *log) copiesIn(first, end int64, limit int) (all []*recordCopy) {
	for c := range l.Copies(first, end) {
		all = append(all, l.copies[c])
		if len(all) == limit {
			break
		}
	}
	return all
}

// copiesBetween returns the copies that a bound has passed, in either direction.
func (l *log) copiesBetween(x, y int64) []*recordCopy {
	if x == y {
		return nil
	}
	return l.copiesIn(min(x, y), max(x, y), math.MaxInt)
}

func (l *log) copiesOf(b *model.Stored) (all []*recordCopy) {
	for _, r := range b.Records {
		all = append(all, l.copies[model.Copy{Stored: b, Record: r}])
	}
	return all
}

func (l *log) recordsIn(first, end int64) []*record {
	return recordsOf(l.copiesIn(first, end, math.MaxInt))
}

func recordsOf(copies []*recordCopy) (all []*record) {
	for _, c := range copies {
		all = append(all, c.record)
	}
	return all
}

func (l *log) fieldsOf(b *model.Stored) []any {
	return []any{
		"segment", l.segmentID(b.Segment),
		"pos", b.Pos,
		"size", b.Size,
		"baseOffset", b.Base,
		"lastOffset", b.Last,
		"epoch", int64(b.Epoch),
	}
}

func (l *log) emptyBatches() (count int) {
	for _, b := range l.Batches {
		if len(b.Records) == 0 {
			count++
		}
	}
	return count
}

// isAppending reports whether the broker is handling a message that brings this log a batch.
func (l *log) isAppending() bool {
	m := l.broker.handling
	if m == nil {
		return false
	}
	if l.Leads() {
		return m.kind == "produce" || m.kind == "write-marker"
	}
	return m.kind == "replica-fetch"
}

// logSnapshot is what sentences need to know about a log as it was before an event.
type logSnapshot struct {
	active        event.Segment
	segments      int
	highWatermark int64
	hasTail       bool // the log ended in damaged batches
	emptyBatches  int  // only counted before a compaction
}

// snapshot must be called before the model has the event.
func (l *log) snapshot(what any) logSnapshot {
	before := logSnapshot{
		active:        l.Active(),
		segments:      len(l.Segments),
		highWatermark: l.HighWatermark,
		hasTail:       len(l.Tail) > 0,
	}
	if _, ok := what.(event.Rewritten); ok {
		before.emptyBatches = l.emptyBatches()
	}
	return before
}
