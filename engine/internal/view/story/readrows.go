package story

import (
	"kaenlog/engine/internal/event"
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
	isSought  bool // its last poll followed a seek or a reset that the script had asked for
	replayed  bool // as in the row
	isRedone  bool // it has been part of a repeat that nobody asked for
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

	// By "group partition", if the script has moved that group: the first offset not polled since.
	sought map[string]int64
}

func newReadRows(c *common) *readRows {
	return &readRows{
		model:      c.model,
		tables:     c.tables,
		actors:     c.actors,
		partitions: c.partitions,
		records:    c.records,
		groups:     c.groups,
		sought:     map[string]int64{},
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

// noteSeek records a position that the script has chosen. Reading on from there does no harm.
func (rr *readRows) noteSeek(p *partition, at event.Positioned) {
	if at.Origin == event.FromSeek {
		rr.sought[rr.model.Run(at.Consumer).Group.Name+" "+p.Name] = at.Offset
	}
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
	at := rr.model.Consumer(a.name).Group.Name + " " + c.record.partition.Name
	next, hasSought := rr.sought[at]
	r.isSought = hasSought && c.Offset() >= next
	if r.isSought {
		rr.sought[at] = c.Offset() + 1
	}
	return r
}

// isReplay reports whether work repeats an offset because the script has gone back to it.
func (r *reader) isReplay(work model.Work) bool {
	return work.RepeatsRecord() && work.Before.Offset == work.Offset && r.reads[work.Read].isSought
}

// showReplay says whether all repeats of a read were asked for. Only a replay adds the field.
func (rr *readRows) showReplay(e *entry, r *read, isReplay bool) {
	r.isRedone = r.isRedone || !isReplay
	if replayed := !r.isRedone; replayed != r.replayed {
		r.replayed = replayed
		rr.tables.set(e, r.row(), "replayed", r.replayed)
	}
}

// showWork updates the reads that a consumer has just processed, and returns the repeated records.
func (rr *readRows) showWork(e *entry, a *actor) (repeated []*record) {
	for _, work := range rr.model.Consumer(a.name).Done {
		r := a.reader.reads[work.Read]
		isReplay := a.reader.isReplay(work)
		if work.RepeatsRecord() {
			rr.showReplay(e, r, isReplay)
			repeated = append(repeated, rr.records.of(work.Record))
		}
		before := work.Before
		if before.Times == 1 {
			first := model.Read{Record: work.Record, Offset: before.Offset}
			earlier := rr.actors.consumer(before.By.Name).reader.reads[first]
			if earlier != r {
				rr.tables.set(e, earlier.row(), "repeated", true)
				rr.showReplay(e, earlier, isReplay)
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
