package story

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// senderRows follows the producers of Kafka mode: their records, and the table outgoing.
type senderRows struct {
	model        *model.Model
	words        wording
	timeline     *timeline
	tables       *tables
	actors       *actorRows
	records      *recordRows
	producerRows *producerRows
	reporter     *report.Reporter
}

func newSenderRows(c *common, reporter *report.Reporter) *senderRows {
	return &senderRows{
		model:        c.model,
		words:        c.words,
		timeline:     c.timeline,
		tables:       c.tables,
		actors:       c.actors,
		records:      c.records,
		producerRows: c.producerRows,
		reporter:     reporter,
	}
}

// update shows what an event of a producer has changed. It ignores other events.
func (sr *senderRows) update(e *entry, p *partition, what any) {
	named := func(name string) *actor {
		return sr.actors.ensure(e, event.Actor{Role: event.ProducerRole, Name: name})
	}
	o := sr.model.Outgoing(what)
	if o != nil {
		sr.showOutgoing(e, o)
	}
	switch what := what.(type) {
	case event.ProducerStarted:
		sr.producerRows.setID(e, named(what.Name), batch.NoProducerID)
		sr.tables.set(e, named(what.Name).row(), "up", true)
	case event.ProducerKilled:
		sr.tables.set(e, named(what.Name).row(), "up", false)
		for _, id := range what.Records {
			sr.abandon(e, sr.records.of(sr.model.Record(id)))
		}
	case event.ProducerState:
		sr.producerRows.setID(e, named(what.Name), what.ID)
	case event.RecordsQueued:
		for _, queued := range what.Records {
			sr.records.addQueued(e, sr.model.Record(queued.ID), named(what.From))
		}
	case event.RecordBuffered:
		r := sr.records.of(sr.model.Record(what.Record))
		r.partition = p
		sr.tables.set(e, r.row(), "partition", p.id)
	case event.BatchCreated:
		sr.showSequences(e, sr.model.Batch(what.ID))
	case event.BatchRenumbered:
		sr.showSequences(e, sr.model.Batch(what.Batch))
	case event.Completed:
		for _, id := range what.Records {
			r := sr.records.of(sr.model.Record(id))
			sr.tables.set(e, r.row(), "completedMs", sr.timeline.nowMs)
			if r.Failed() {
				sr.tables.set(e, r.row(), "exception", what.Exception.Name)
			} else {
				sr.records.acknowledge(e, []*record{r})
			}
			sr.showJourney(e, r)
		}
	}
}

func (sr *senderRows) abandon(e *entry, r *record) {
	sr.tables.set(e, r.row(), "abandoned", true)
	if r.Outgoing != nil {
		sr.showOutgoing(e, r.Outgoing)
	}
	sr.showJourney(e, r)
}

// showOutgoing updates the row of a batch that a producer is filling or sending.
func (sr *senderRows) showOutgoing(e *entry, o *model.Outgoing) {
	const maxListed = 8 // or each record of a large batch would repeat all before it
	at := row{"outgoing", "o" + itoa(int64(o.Number))}
	first := o.Records[0]
	if o.State == model.Finished {
		sr.tables.hide(e, at)
		return
	}
	var ids []string
	for _, r := range o.Records[:min(len(o.Records), maxListed)] {
		ids = append(ids, sr.records.of(r).id)
	}
	sr.tables.show(e, at,
		"actor", producerRow(first.From),
		"partition", first.Partition.Name,
		"number", o.Number,
		"records", ids,
		"count", len(o.Records),
		"bytes", o.Size,
		"limit", o.Limit,
		"state", string(o.State),
		"attempts", o.Attempts,
		"error", orNull(o.Exception.Name))
}

// showJourney sums up what has happened to a record, unless it simply arrived. The entries may not
// say so, because all its events may have been routine.
func (sr *senderRows) showJourney(e *entry, r *record) {
	isAbsent := isMissing(r.why) || r.why == model.Damaged || r.why == model.NotWritten
	isPlain := !r.Failed() && !r.Abandoned && !isAbsent && r.Outgoing.Attempts == 1
	if isPlain && !sr.tables.isShown(r.row()) {
		return
	}
	text := sr.reporter.Journey(r.Record, r.short)
	why := sr.words.Clause(r.loss)
	switch r.why {
	case model.WasLost:
		text += sr.words.say(" It is lost: {0}.", " แต่หายเพราะ{0}", why)
	case model.NotOnLeader:
		text += sr.words.say(" The leader lacks it: {0}.", " แต่ leader ไม่มีสำเนา เพราะ{0}", why)
	}
	sr.tables.show(e, r.row(), "journey", text)
}

func (sr *senderRows) showSequences(e *entry, b *model.Batch) {
	if b.Producer.ID == batch.NoProducerID {
		return
	}
	for i, r := range b.Records {
		sequence := batch.IncrementSequence(b.Producer.BaseSequence, int32(i))
		sr.tables.set(e, sr.records.of(r).row(), "sequence", int64(sequence))
	}
}
