package story

import (
	"math"
	"slices"

	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// compactionNarrator describes compaction, and the swap of segments that ends it.
type compactionNarrator struct {
	model    *model.Model
	words    wording
	timeline *timeline
	tables   *tables
	actors   *actorRows
	records  *recordRows
	logRows  *logRows
	logs     *logEntries

	underWay map[*log]compaction
}

func newCompactionNarrator(c *common) *compactionNarrator {
	return &compactionNarrator{
		model:    c.model,
		words:    c.words,
		timeline: c.timeline,
		tables:   c.tables,
		actors:   c.actors,
		records:  c.records,
		logRows:  c.logRows,
		logs:     c.logs,
		underWay: map[*log]compaction{},
	}
}

// compaction is a pass that has swapped in at least one segment.
type compaction struct {
	entry     *entry
	isResumed bool // a restart is finishing the swap
}

func (n *compactionNarrator) swapAdvanced(l *log, step string) {
	l.swapStep = step
	if step == "done" {
		l.swapStep = ""
	}
}

// begin adds the entry of a compaction, unless it has one already.
func (n *compactionNarrator) begin(l *log) {
	if _, ok := n.underWay[l]; ok {
		return
	}
	n.underWay[l] = compaction{
		entry:     n.logs.add("compact", l),
		isResumed: l.broker.starting != nil,
	}
}

// finish completes the entry of a compaction with what it has removed.
func (n *compactionNarrator) finish(l *log, before logSnapshot) {
	n.begin(l)
	pass := n.underWay[l]
	delete(n.underWay, l)
	e := pass.entry
	n.logRows.claim(e, l)
	replaced, newer := n.explain(l, e.records)
	n.records.review(e, l.partition)
	does := n.words.say("Compaction", "compaction")
	if pass.isResumed {
		does = n.words.say("The resumed compaction", "compaction ที่กลับมาทำต่อ")
	}
	var removes string
	switch {
	case len(e.records) == 0:
		removes = n.words.say(" finds nothing to remove", " ไม่พบอะไรให้ลบ")
	case len(e.records) == 1 || len(replaced) == 0:
		removes = n.words.say(
			" removes {0}: {1}",
			" ลบ {0} เพราะ{1}",
			n.words.names(e.records), n.words.Clause(e.records[0].cleaning))
	case len(replaced) == len(e.records):
		removes = n.words.say(
			" removes {0}, replaced under the same key by {1}",
			" ลบ {0} เพราะ key เดียวกันมี {1} ที่ใหม่กว่า",
			n.words.names(replaced), n.words.names(newer))
	default:
		removes = n.words.say(
			" removes {0}; a key keeps at most its newest record",
			" ลบ {0} เพราะแต่ละ key เก็บได้แค่ record ใหม่สุด",
			n.words.names(e.records))
	}
	if len(e.records) == 1 && len(newer) == 1 && newer[0].Value == nil {
		removes += n.words.say("; the tombstone stays for now", " ส่วน tombstone ยังเก็บไว้ก่อน")
	} else if len(e.records) == 1 && l.emptyBatches() > before.emptyBatches {
		removes += n.words.say("; its batch header stays", " แต่ยังเก็บ header ของ batch ไว้")
	}
	e.label = "compact"
	if n.model.IsReplicated() {
		does += n.words.say(" at {0}", " ที่ {0}", l.broker.title)
	}
	e.text = n.words.say("{0}{1}{2}.", "{0}{1}{2}", does, n.words.in(l.partition), removes)
}

// explain notes why each record was removed. It returns the records that a newer one in the closed
// segments has replaced, and those newer records.
func (n *compactionNarrator) explain(l *log, removed []*record) (replaced, newer []*record) {
	newest := map[string]*record{}
	listed := map[*record]bool{}
	for _, c := range l.copiesIn(0, l.Active().Base, math.MaxInt) {
		r := c.record
		isStable := !n.model.HasTransactions || c.Offset() < l.LastStable
		if r.Key != nil && c.Stored.Outcome != isolation.Aborted && isStable {
			newest[string(r.Key)] = r
		}
	}
	wasAborted := func(c *recordCopy) bool {
		return c.Stored.Log == l.Log && c.Stored.Outcome == isolation.Aborted
	}
	for _, r := range removed {
		by := newest[string(r.Key)]
		switch {
		case r.Batch.Marker != "":
			r.cleaning = n.words.say(
				"its transaction has long had no records left",
				"transaction นั้นไม่เหลือ record มานานพอแล้ว")
		case slices.ContainsFunc(r.copies, wasAborted):
			r.cleaning = n.words.say("its transaction was aborted", "transaction ถูก abort")
		case r.Key == nil:
			r.cleaning = n.words.say("compaction needs a key", "ไม่มี key")
		case by == nil && r.Value == nil:
			r.cleaning = n.words.say("delete.retention.ms has passed", "พ้น delete.retention.ms แล้ว")
		case by == nil:
			r.cleaning = n.words.say("its key was deleted", "key นี้ถูกลบแล้ว")
		default:
			r.cleaning = n.words.say(
				"its key, {0}, has the newer value {1}",
				"key {0} มีค่าที่ใหม่กว่าคือ {1}",
				shorten(r.Key), by.name)
			if by.Value == nil {
				r.cleaning = n.words.say(
					"a tombstone has deleted its key, {0}",
					"มี tombstone มาลบ key {0} แล้ว",
					shorten(r.Key))
			}
			replaced = append(replaced, r)
			if !listed[by] {
				listed[by] = true
				newer = append(newer, by)
			}
		}
	}
	return replaced, newer
}

// swapInterrupted describes how far a swap had come when the power failed.
func (n *compactionNarrator) swapInterrupted(l *log) {
	e := n.logs.add("compact", l)
	n.tables.set(e, l.row(), "swap", l.swapStep)
	e.label = "." + l.swapStep
	switch l.swapStep {
	case "cleaned":
		e.text = n.words.say(
			"{0} writes a compacted copy of its old segments{1}, as a .cleaned file.",
			"{0} เขียนผลการ compact{1} ลง file .cleaned โดยยังไม่แตะ segment เก่า",
			l.broker.title, n.words.in(l.partition))
	case "swap":
		e.text = n.words.say(
			"{0} writes a compacted copy of its old segments{1}, and renames it to .swap.",
			"{0} เขียนผลการ compact{1} เสร็จ แล้วเปลี่ยนชื่อ file เป็น .swap",
			l.broker.title, n.words.in(l.partition))
	default:
		e.text = n.words.say(
			"{0} has a compacted copy{1} as .swap, and renames the old segments to .deleted.",
			"{0} มีผลการ compact{1} อยู่ใน file .swap แล้ว จึงเปลี่ยนชื่อ segment เก่าเป็น .deleted",
			l.broker.title, n.words.in(l.partition))
	}
}

func (n *compactionNarrator) swapDiscarded(l *log) {
	e := n.logs.add("compact", l)
	e.label = n.words.say("discard", "ทิ้งสำเนา")
	e.text = n.words.say(
		"{0} deletes the unfinished .cleaned copy{1}, and keeps the old segments.",
		"{0} ทิ้งสำเนา .cleaned ที่ยังไม่เสร็จ{1} และใช้ segment เดิมต่อ",
		l.broker.title, n.words.in(l.partition))
}

// offsetsCompacted describes a pass over the coordinator's log.
func (n *compactionNarrator) offsetsCompacted(kept, removed int64) {
	e := n.timeline.add("compact", nil)
	e.from = n.actors.ensure(e, event.Actor{Role: event.CoordinatorRole})
	e.label = "compact"
	e.text = n.words.say(
		"The coordinator compacts its log: it keeps {0:commit}, and removes {1:older one}.",
		"coordinator ทำ compaction กับ log ของตัวเอง เก็บ commit ล่าสุดไว้ {0} อัน และลบอันเก่า {1} อัน",
		kept, removed)
}
