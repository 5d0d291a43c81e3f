package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// transactorNarrator describes what a transactional producer does without sending a message.
type transactorNarrator struct {
	words        wording
	timeline     *timeline
	tables       *tables
	actors       *actorRows
	logRows      *logRows
	producerRows *producerRows
	transactions *transactionNarrator
}

func newTransactorNarrator(c *common, transactions *transactionNarrator) *transactorNarrator {
	return &transactorNarrator{
		words:        c.words,
		timeline:     c.timeline,
		tables:       c.tables,
		actors:       c.actors,
		logRows:      c.logRows,
		producerRows: c.producerRows,
		transactions: transactions,
	}
}

// started completes the entry of a producer's start.
func (n *transactorNarrator) started(e *entry, run *model.Producer, isRestart bool) {
	a := e.from
	a.txn = nil
	if run.TransactionalID == "" {
		n.tables.hide(e, row{"producers", a.id})
		return
	}
	a.txn = &transactor{Producer: run}
	n.producerRows.show(e, a)
	n.logRows.followLastStable(e)
	e.weight = detail
	e.text = n.words.say(
		"{0} starts with the transactional id {1}, a name that outlives any restart.",
		"{0} เริ่มทำงานด้วย transactional id {1} ซึ่งเป็นชื่อที่ไม่เปลี่ยนแม้จะ restart",
		a.title, run.TransactionalID)
	t := n.transactions.find(run.TransactionalID)
	if t != nil && t.owner != a {
		e.text = n.words.say(
			"{0} starts with the transactional id {1}, which {2} is using too.",
			"{0} เริ่มทำงานด้วย transactional id {1} ซึ่ง {2} ก็ใช้อยู่",
			a.title, t.ID, t.owner.title)
	} else if isRestart {
		e.text = n.words.say(
			"{0} crashes and restarts, and keeps only its transactional id, {1}.",
			"{0} crash แล้วเริ่มใหม่ โดยเหลือแค่ transactional id คือ {1}",
			a.title, run.TransactionalID)
	}
}

// called describes a call that sends nothing, or has to wait. Any other call appears as its
// messages.
func (n *transactorNarrator) called(c event.Call) {
	a := n.actors.producer(c.Name)
	var e *entry
	switch {
	case c.Awaits != "":
		e = n.timeline.addUncaused("park", a, n.words.say("waits", "รอ"))
		e.text = n.words.say(
			"{0} waits, and will ask again, because a marker is still to be written.",
			"{0} ต้องรอแล้วขอใหม่ เพราะยังเขียน marker ไม่ครบ",
			a.title)
		if c.Awaits == event.AwaitsAcks {
			e.text = n.words.say(
				"{0} waits for the acks of its batches before it ends the transaction.",
				"{0} รอ ack ของทุก batch ให้ครบก่อนจะจบ transaction",
				a.title)
		}
	case c.Sent:
		e = n.timeline.lastKept()
	case c.Err != kerr.None:
		e = n.timeline.addUncaused("refuse", a, n.words.say("refused", "ปฏิเสธ"))
		e.text = n.words.say(
			"{0} refuses the call itself, with {1}, because it can only abort.",
			"{0} ปฏิเสธคำสั่งนี้เองด้วย {1} เพราะตอนนี้ทำได้แค่ abort",
			a.title, c.Err.String())
		if c.Phase == event.Fatal {
			e.text = n.words.say(
				"{0} refuses the call itself, because it has stopped for good after {1}.",
				"{0} ปฏิเสธคำสั่งนี้เอง เพราะหยุดทำงานถาวรไปแล้วหลังได้ {1}",
				a.title, c.Err.String())
		}
	case c.Kind == event.CallBegin:
		a.txn.count++
		a.txn.isTorn = false
		e = n.timeline.addUncaused("begin", a, "begin")
		e.text = n.words.say(
			"{0} begins a transaction: what it sends now counts together, or not at all.",
			"{0} เริ่ม transaction ทุกอย่างที่ส่งต่อจากนี้จะมีผลพร้อมกัน หรือไม่มีผลเลย",
			a.title)
	case c.Kind == event.CallOffsets:
		e = n.timeline.addUncaused("begin", a, n.words.say("no offsets", "ไม่มี offset"))
		e.text = n.words.say(
			"The consumer has no position, so {0} has no offset to add.",
			"consumer ยังไม่มี position ทำให้ {0} ไม่มี offset ให้ใส่",
			a.title)
	default:
		e = n.timeline.addUncaused("begin", a, n.words.say("empty txn", "txn ว่าง"))
		e.text = n.words.say(
			"{0} ends an empty transaction, which the coordinator never heard of.",
			"{0} จบ transaction ที่ว่างเปล่า ซึ่ง coordinator ไม่เคยรู้ว่ามี",
			a.title)
	}
	n.producerRows.show(e, a)
}

func (n *transactorNarrator) failed(f event.TxnFailed) {
	a := n.actors.producer(f.Name)
	e := n.timeline.add("txn-failed", a)
	name := f.Err.String()
	n.producerRows.show(e, a)
	e.label = n.words.say("fenced", "โดน fence")
	switch {
	case !f.Fatal:
		e.label = n.words.say("must abort", "ต้อง abort")
		e.text = n.words.say(
			"After {1}, the transaction of {0} may lack a part, so it can only abort.",
			"เมื่อได้ {1} แล้ว transaction ของ {0} อาจไม่ครบ จึงทำได้แค่ abort",
			a.title, name)
	case a.txn.isZombie:
		e.weight = surprise
		e.text = n.words.say(
			"{0} learns that {1} has replaced it, and stops for good.",
			"{0} รู้แล้วว่า {1} มาแทนที่ จึงหยุดทำงานถาวร",
			a.title, n.transactions.find(a.txn.TransactionalID).owner.title)
	default:
		e.text = n.words.say(
			"{0} cannot recover from {1}, and does nothing more until it is restarted.",
			"{0} ไปต่อหลัง {1} ไม่ได้ และจะไม่ทำอะไรอีกจนกว่าจะ restart",
			a.title, name)
	}
}
