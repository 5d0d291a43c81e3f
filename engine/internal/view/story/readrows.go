package story

import (
	"kaenlog/engine/internal/view/model"
)

// reader is what has been shown of a consumer's reads.
type reader struct {
	reads     map[model.Read]*read
	hasSought bool                  // it has moved its position since its last start
	responses map[*partition]*entry // the last fetch response, until polled completes it
}

// read is a row of the table reads.
type read struct {
	id        string
	processed int
	wasPolled bool // it has been marked as polled since a failure last released it
}

func (r *read) row() row { return row{"reads", r.id} }

// readRows keeps the table reads, and each consumer's positions and isolation level.
type readRows struct {
	model      *model.Model
	tables     *tables
	actors     *actorRows
	partitions *partitionRows
	records    *recordRows
	groups     *groupRows
}

func newReadRows(c *common) *readRows {
	return &readRows{
		model:      c.model,
		tables:     c.tables,
		actors:     c.actors,
		partitions: c.partitions,
		records:    c.records,
		groups:     c.groups,
	}
}

// reset prepares the rows of a consumer for its next run.
func (rr *readRows) reset(e *entry, a *actor) {
	if a.reader.reads == nil {
		a.reader = reader{reads: map[model.Read]*read{}, responses: map[*partition]*entry{}}
		return
	}
	rr.forgetPolled(e, a)
	rr.groups.endMembership(e, a)
	rr.forgetPositions(e, a)
	a.reader.hasSought = false
}

func (rr *readRows) forgetPositions(e *entry, a *actor) {
	for _, p := range rr.model.Partitions {
		rr.tables.hide(e, assignment(a, rr.partitions.named(p.Name)))
	}
	if a.member != nil {
		clear(a.member.shownAssignments)
	}
}

// forgetPolled drops the records that a consumer has polled and not processed.
func (rr *readRows) forgetPolled(e *entry, a *actor) {
	for _, r := range rr.model.Consumer(a.name).Dropped {
		rr.tables.set(e, a.reader.reads[r].row(), "polled", false)
		e.concern(rr.records.of(r.Record))
	}
}

func (rr *readRows) setPosition(e *entry, a *actor, p *partition, offset int64) {
	if a.member != nil {
		rr.groups.show(e)
		return
	}
	rr.tables.show(e, assignment(a, p),
		"actor", a.id,
		"partition", p.id,
		"group", a.name,
		"position", offset,
		"standing", owned)
}

func isolationName(readsCommitted bool) string {
	if readsCommitted {
		return "read_committed"
	}
	return "read_uncommitted"
}

func (rr *readRows) setIsolation(e *entry, a *actor, readsCommitted bool) {
	if readsCommitted != a.readsCommitted {
		a.readsCommitted = readsCommitted
		rr.tables.set(e, a.row(), "isolation", isolationName(readsCommitted))
	}
}

// ensure returns the row of a copy that a consumer has been sent, and creates it if it is new.
func (rr *readRows) ensure(e *entry, a *actor, c *recordCopy, isPolled bool) *read {
	r := a.reader.reads[c.place()]
	if r == nil {
		r = &read{id: rr.tables.newID("k")}
		a.reader.reads[c.place()] = r
		rr.tables.add(e, r.row(),
			"actor", a.id,
			"record", c.record.id,
			"offset", c.Offset(),
			"polled", isPolled,
			"processed", 0,
			"repeated", false,
			"skipped", false)
	} else if isPolled {
		rr.tables.set(e, r.row(), "polled", true, "skipped", false)
	}
	r.wasPolled = r.wasPolled || isPolled
	return r
}

// showWork updates the reads that a consumer has just processed, and returns the repeated records.
func (rr *readRows) showWork(e *entry, a *actor) (repeated []*record) {
	for _, work := range rr.model.Consumer(a.name).Done {
		r := a.reader.reads[work.Read]
		if work.RepeatsRecord() {
			repeated = append(repeated, rr.records.of(work.Record))
		}
		before := work.Before
		if before.Times == 1 {
			first := model.Read{Record: work.Record, Offset: before.Offset}
			earlier := rr.actors.consumer(before.By.Name).reader.reads[first]
			if earlier != r {
				rr.tables.set(e, earlier.row(), "repeated", true)
			}
		}
		r.processed++
		e.concern(rr.records.of(work.Record))
		rr.tables.set(e, r.row(),
			"polled", false,
			"processed", r.processed,
			"repeated", work.RepeatsRecord())
	}
	return repeated
}
