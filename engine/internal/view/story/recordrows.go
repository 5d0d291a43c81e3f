package story

import (
	"bytes"
	"cmp"
	"slices"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// record is a row of the table records.
type record struct {
	*model.Record
	id        string
	name      string     // for sentences
	short     string     // for labels
	demo      *demoBatch // nil unless the driver has called NameBatches
	partition *partition
	copies    []*recordCopy // every copy that it has ever had
	stale     replica.Set   // the replicas that have it in their stale list
	lostAck   bool          // the network has dropped an ack of it

	// These are the values that the row shows.
	acknowledged bool
	why          model.Fate
	hidden       model.Hidden

	// These clauses end the sentence that says why it cannot be read.
	unwritten string // why no broker has written it
	cleaning  string // why a broker has cleaned it
	loss      string // why the leader does not have it
	lastLoss  string // how a follower then lost the last copy
}

func (r *record) row() row { return row{"records", r.id} }

// sequence returns the sequence number of a record whose batch has a producer id.
func (r *record) sequence() int32 {
	return batch.IncrementSequence(r.Batch.Producer.BaseSequence, r.Index)
}

// touch notes that a record may have become readable or unreadable, whichever broker leads. An
// election then looks only at the new leader's list, and not at its whole log.
func (r *record) touch() {
	for id, each := range r.partition.replicas {
		if !r.stale.Has(replica.ID(id)) {
			r.stale |= replica.Of(replica.ID(id))
			each.stale = append(each.stale, r)
		}
	}
}

// recordNamer chooses what sentences and labels call each record.
type recordNamer struct {
	words wording
	given *BatchName // by a demo; may be nil
}

// name names a record after its value, or after its key if the value is long. A value that is a
// number would read as a count or an offset, so it comes with its key.
func (n *recordNamer) name(r *record) {
	key := r.Key
	value := r.Value
	switch {
	case n.given != nil:
		n.nameAsGiven(r)
		return
	case value == nil && key != nil:
		r.name = n.words.say("the tombstone for {0}", "tombstone ของ {0}", shorten(key))
		r.short = shorten(key) + "=null"
		return
	case value == nil:
		r.name = "null"
	case len(key) > 0 && utf8.RuneCount(value) > maxName:
		r.name = shorten(key)
	case len(key) > 0 && len(bytes.Trim(value, "0123456789.-")) == 0:
		r.name = shorten(slices.Concat(key, []byte("="), value))
	default:
		r.name = shorten(value)
	}
	r.short = r.name
}

// recordRows keeps the table records, which says of each record whether it can be read, and why
// not.
type recordRows struct {
	model      *model.Model
	words      wording
	tables     *tables
	partitions *partitionRows
	namer      *recordNamer

	byModel map[*model.Record]*record
	byBatch map[*model.Batch][]*record
	newest  map[string]*record // by its producer's id and its name

	// onReview is called for each record whose fate may have changed. The mode may replace it.
	onReview func(*entry, *record)
	// unacknowledgedLoss explains a record that is gone and had no ack. The mode may replace it.
	unacknowledgedLoss narration.Message
}

func newRecordRows(c *common) *recordRows {
	return &recordRows{
		model:              c.model,
		words:              c.words,
		tables:             c.tables,
		partitions:         c.partitions,
		namer:              c.namer,
		byModel:            map[*model.Record]*record{},
		byBatch:            map[*model.Batch][]*record{},
		newest:             map[string]*record{},
		onReview:           func(*entry, *record) {},
		unacknowledgedLoss: lostWithoutAck,
	}
}

var lostWithoutAck = narration.Message{
	"{0} is lost, and was never acknowledged: {1}.",
	"{0} หายโดยไม่เคยได้ ack เพราะ{1}",
}

func (rr *recordRows) of(r *model.Record) *record { return rr.byModel[r] }

// ofBatch returns the records of a batch, or nil if addBatch has not been called for it.
func (rr *recordRows) ofBatch(b *model.Batch) []*record { return rr.byBatch[b] }

// register assigns an id to a record. The partition is nil if the producer has yet to choose it.
func (rr *recordRows) register(r *model.Record, p *partition) *record {
	added := &record{
		Record:    r,
		id:        rr.tables.newID("r"),
		partition: p,
		why:       model.NotWritten,
		unwritten: rr.words.say("no broker has written it", "ยังไม่มี broker เขียน"),
	}
	rr.byModel[r] = added
	return added
}

// addBatch creates the rows of a batch that is sent for the first time.
func (rr *recordRows) addBatch(e *entry, b *model.Batch, by *actor) {
	p := rr.partitions.named(b.Partition.Name)
	for i := 0; i < len(b.Records) && !rr.tables.isFull(); i++ {
		r := rr.register(b.Records[i], p)
		var sequence any
		if b.Marker != "" {
			r.name = rr.words.say("the {0} marker", "{0} marker", b.Marker)
			r.short = b.Marker
		} else {
			rr.namer.name(r)
		}
		if b.Marker == "" && b.Producer.ID != batch.NoProducerID {
			sequence = int64(r.sequence())
		}
		fields := rr.newFields(r, by, p.id, b.TimesMs[i], sequence)
		if b.Marker != "" {
			fields = append(fields, "marker", b.Marker)
		} else if rr.noteSend(r, by) {
			fields = append(fields, "sentAgain", true)
		}
		if r.demo != nil && rr.namer.given.isTakenOver {
			fields = append(fields, "demoBatch", b.Send)
		}
		rr.tables.add(e, r.row(), fields...)
		rr.byBatch[b] = append(rr.byBatch[b], r)
	}
}

// noteSend reports whether a new record repeats one that is in the log: the application has missed
// the ack of that one, or has just processed its own input again.
func (rr *recordRows) noteSend(r *record, by *actor) bool {
	key := by.id + "\n" + r.name
	earlier := rr.newest[key]
	rr.newest[key] = r
	if earlier == nil || earlier.why == model.NotWritten || isMissing(earlier.why) ||
		earlier.hidden == model.InAborted {
		return false
	}
	input := rr.model.Consumer(by.name)
	return earlier.lostAck && !earlier.acknowledged ||
		input != nil && len(input.Done) > 0 && input.Done[0].RepeatsRecord()
}

// addQueued creates the row of a record that is not in a batch yet.
func (rr *recordRows) addQueued(e *entry, queued *model.Record, by *actor) {
	r := rr.register(queued, nil)
	rr.namer.name(r)
	rr.tables.add(e, r.row(), rr.newFields(r, by, "", r.SentMs, nil)...)
}

func (rr *recordRows) newFields(
	r *record,
	by *actor,
	partitionID string,
	timeMs int64,
	sequence any,
) []any {
	return append(jsonenc.Object{}.WithRecord(r.Key, r.Value),
		"name", r.short,
		"producer", by.id,
		"partition", partitionID,
		"timeMs", timeMs,
		"sequence", sequence,
		"acknowledged", false,
		"unreadable", rr.explain(r))
}

// review updates the records that an entry has made readable or unreadable. It returns those that
// the leader no longer has.
func (rr *recordRows) review(e *entry, p *partition) (taken []*record) {
	leader := p.leader
	for _, r := range leader.stale {
		why := r.Fate()
		if why != r.why {
			if isMissing(why) && !isMissing(r.why) {
				r.loss = e.loss
				r.lastLoss = ""
				taken = append(taken, r)
			} else if why == model.WasLost && r.why == model.NotOnLeader {
				r.lastLoss = e.lastLoss
			}
			r.why = why
			r.touch()
			rr.tables.set(e, r.row(), "unreadable", rr.explain(r))
		}
		rr.onReview(e, r)
		if rr.model.HasTransactions {
			rr.reviewHidden(e, r)
		}
		r.stale &^= replica.Of(leader.ID)
	}
	leader.stale = leader.stale[:0]
	return taken
}

func isMissing(why model.Fate) bool { return why == model.NotOnLeader || why == model.WasLost }

// explain returns the field "unreadable" of a record.
func (rr *recordRows) explain(r *record) any {
	var text string
	switch r.why {
	case model.Readable:
		return nil
	case model.NotWritten:
		text = rr.words.say(
			"{0} is not in the log: {1}.",
			"{0} ไม่อยู่ใน log เพราะ{1}",
			r.name, rr.words.Clause(r.unwritten))
	case model.Uncommitted:
		text = rr.words.say(
			"{0} is not readable yet: the high watermark has not passed it.",
			"ยังอ่าน {0} ไม่ได้ เพราะ high watermark ยังไปไม่ถึง",
			r.name)
		if rr.model.IsReplicated() {
			text = rr.words.say(
				"{0} is not readable yet: the leader must first hear that every in-sync replica has it.",
				"ยังอ่าน {0} ไม่ได้ เพราะ leader ต้องรู้ก่อนว่าทุกตัวใน ISR มีสำเนาแล้ว",
				r.name)
		}
	case model.Damaged:
		text = rr.words.say(
			"{0} is not readable: it is in the damaged end of the leader's log.",
			"อ่าน {0} ไม่ได้ เพราะอยู่ในส่วนท้าย log ของ leader ที่เสีย",
			r.name)
	case model.WasCompacted:
		text = rr.words.say(
			"Compaction removed {0}: {1}.",
			"compaction ลบ {0} ไปแล้ว เพราะ{1}",
			r.name, rr.words.Clause(r.cleaning))
	case model.WasDeleted:
		text = rr.words.say(
			"Retention deleted the segment with {0}: {1}.",
			"retention ลบ segment ที่มี {0} ไปแล้ว เพราะ{1}",
			r.name, rr.words.Clause(cmp.Or(r.cleaning, rr.words.belowLogStart())))
	case model.NotOnLeader:
		text = rr.words.say(
			"{0} is not readable, although a follower has a copy: {1}.",
			"อ่าน {0} ไม่ได้ แม้ follower จะยังมีสำเนา เพราะ{1}",
			r.name, rr.words.Clause(r.loss))
	default:
		why := rr.words.Clause(r.loss + r.lastLoss)
		text = rr.words.Format(rr.unacknowledgedLoss, r.name, why)
		if r.acknowledged {
			text = rr.words.say(
				"{0} is lost, although it was acknowledged: {1}.",
				"{0} หายทั้งที่ได้ ack แล้ว เพราะ{1}",
				r.name, why)
		}
	}
	return reason(string(r.why), text)
}

func reason(code, text string) jsonenc.Object { return jsonenc.Object{"code", code, "text", text} }

// leaveUnwritten says why records did not reach the log, unless an earlier attempt did.
func (rr *recordRows) leaveUnwritten(e *entry, all []*record, why string) {
	for _, r := range all {
		if r.Batch.Appends == 0 && r.unwritten != why {
			r.unwritten = why
			rr.tables.set(e, r.row(), "unreadable", rr.explain(r))
		}
	}
}

func (rr *recordRows) acknowledge(e *entry, all []*record) {
	for _, r := range all {
		if r.acknowledged {
			continue
		}
		r.acknowledged = true
		rr.tables.set(e, r.row(), "acknowledged", true)
		if r.why == model.WasLost {
			rr.tables.set(e, r.row(), "unreadable", rr.explain(r))
		}
	}
}

// reviewHidden updates the field that says why read_committed does not get a record.
func (rr *recordRows) reviewHidden(e *entry, r *record) {
	why := r.Hidden()
	if why == r.hidden {
		return
	}
	r.hidden = why
	r.touch()
	var text string
	switch why {
	case model.Visible:
		rr.tables.set(e, r.row(), "hidden", nil)
		return
	case model.InOpen:
		text = rr.words.say(
			"read_committed does not get {0} yet: its transaction has not ended in this partition.",
			"read_committed ยังอ่าน {0} ไม่ได้ เพราะ transaction ยังไม่จบใน partition นี้",
			r.name)
	case model.InAborted:
		text = rr.words.say(
			"{0} is in the log, but read_committed drops it: its transaction was aborted.",
			"{0} อยู่ใน log แต่ read_committed จะทิ้งไป เพราะ transaction ถูก abort แล้ว",
			r.name)
	case model.BehindOpen:
		text = rr.words.say(
			"read_committed does not get {0} yet: an earlier transaction is still open, and order is kept.",
			"read_committed ยังอ่าน {0} ไม่ได้ เพราะต้องอ่านตามลำดับ และมี transaction ก่อนหน้าที่ยังเปิดอยู่",
			r.name)
	default:
		text = rr.words.say(
			"This {0} marker takes an offset, but no application ever gets it.",
			"{0} marker นี้กิน offset หนึ่งตำแหน่ง แต่ application จะไม่เคยได้รับ",
			r.Batch.Marker)
	}
	rr.tables.set(e, r.row(), "hidden", reason(string(why), text))
}
