package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// txnMessageNarrator describes the requests and responses that only transactions have.
type txnMessageNarrator struct {
	model        *model.Model
	words        wording
	timeline     *timeline
	partitions   *partitionRows
	records      *recordRows
	transactions *transactionNarrator
}

func newTxnMessageNarrator(c *common, transactions *transactionNarrator) *txnMessageNarrator {
	return &txnMessageNarrator{
		model:        c.model,
		words:        c.words,
		timeline:     c.timeline,
		partitions:   c.partitions,
		records:      c.records,
		transactions: transactions,
	}
}

// describe fills in the entry of a request or a response.
func (n *txnMessageNarrator) describe(e *entry, m event.Message, body event.TxnMessage) {
	switch body.API {
	case event.InitTransactions:
		n.initTransactions(e, body)
	case event.AddPartitionsToTxn:
		n.addPartitions(e, body)
	case event.AddOffsetsToTxn:
		n.addOffsets(e, body)
	case event.TxnOffsetCommit:
		n.txnOffsetCommit(e, body)
	case event.EndTxn:
		n.endTxn(e, body)
	case event.CheckTxn:
		n.checkTxn(e, body)
	case event.WriteMarker:
		n.writeMarker(e, m, body)
	}
	if e.request == nil {
		n.sayRequestFate(e, m, body)
	} else {
		n.sayResponseFate(e, body)
	}
}

// sayRequestFate rewrites the sentence of a request that does not simply arrive.
func (n *txnMessageNarrator) sayRequestFate(e *entry, m event.Message, h event.TxnMessage) {
	from := e.from.title
	what := n.words.Clause(e.subject)
	switch {
	case e.from.role != event.ProducerRole:
	case e.isLate:
		e.label = n.words.say("late {0}", "{0} มาช้า", e.label)
		e.text = n.words.say(
			"The old request of {0} to {1} arrives at last, and still has epoch {2}.",
			"request เก่าของ {0} ที่ขอ{1} เพิ่งมาถึง โดยยังใช้ epoch {2}",
			from, what, int64(h.Producer.Epoch))
	case m.Fate == event.Delayed:
		e.text = n.words.say(
			"{0} asks to {1}, but the request is held up in the network.",
			"{0} ขอ{1} แต่ request ค้างอยู่ในเครือข่าย",
			from, what)
	case m.Fate != event.Delivered:
		e.text = n.words.say(
			"{0} asks to {1}, but the network drops the request.",
			"{0} ขอ{1} แต่ request หายระหว่างทาง",
			from, what)
	case h.Retry:
		e.text = n.words.say(
			"{0} asks again to {1}, because its last request did not succeed.",
			"{0} ขอ{1} อีกครั้ง เพราะครั้งก่อนยังไม่สำเร็จ",
			from, what)
		e.cause = e.from.asked
		if e.cause != nil && e.cause.refusal == "" {
			e.text = n.words.say(
				"{0} asks again to {1}, because it has had no answer.",
				"{0} ขอ{1} อีกครั้ง เพราะยังไม่ได้คำตอบ",
				from, what)
		}
	}
	if !e.isLate {
		e.from.asked = e
	}
}

// sayResponseFate rewrites the sentence of a response that has an error, or does not arrive.
func (n *txnMessageNarrator) sayResponseFate(e *entry, h event.TxnMessage) {
	if h.Err != kerr.None {
		n.words.sayError(e, h.Err)
		e.request.refusal = n.words.errorText(h.Err)
	}
	if e.fate != delivered {
		e.weight = fault
	}
	switch {
	case e.request.isLate:
		n.words.sayLateAnswer(e)
	case e.fate != dropped:
	case e.to.role == event.ProducerRole:
		e.text = n.words.say(
			"The answer never arrives, so {0} cannot know what the coordinator has done.",
			"คำตอบไปไม่ถึง {0} จึงไม่รู้ว่า coordinator ทำอะไรไปแล้ว",
			e.to.title)
	default:
		e.text = n.words.say(
			"{0} answers, but the coordinator has restarted and no longer waits for that.",
			"{0} ตอบกลับ แต่ coordinator restart ไปแล้วและไม่ได้รอคำตอบนี้",
			e.from.title)
	}
}

func (n *txnMessageNarrator) initTransactions(e *entry, body event.TxnMessage) {
	e.kind = "init-producer-id"
	if e.request != nil {
		e.label = "epoch " + itoa(int64(body.Result.Epoch))
		e.text = n.words.say(
			"The coordinator gives {0} the id {1} and epoch {2}; only the newest epoch may write.",
			"{0} ได้ producer id {1} กับ epoch {2} จาก coordinator และมีแค่ epoch ล่าสุดที่เขียนได้",
			e.to.title, body.Result.ID, int64(body.Result.Epoch))
		return
	}
	e.label = n.words.say("id?", "ขอ id")
	e.isFirst = body.Producer.ID < 0
	e.subject = n.words.say("use the transactional id {0}", "ใช้ transactional id {0}", body.ID)
	e.text = n.words.say(
		"{0} registers its id with the coordinator, which keeps track of transactions.",
		"{0} ลงทะเบียน id ของตัวเองกับ coordinator ซึ่งเป็นผู้ดูแล transaction",
		e.from.title)
	if !e.isFirst {
		e.label = n.words.say("new epoch?", "ขอ epoch")
		e.text = n.words.say(
			"{0} asks for a new epoch, so that the batches that failed can never be written.",
			"{0} ขอ epoch ใหม่ เพื่อไม่ให้ batch ที่ส่งไม่สำเร็จมาลง log ทีหลังได้",
			e.from.title)
	}
}

func (n *txnMessageNarrator) addPartitions(e *entry, body event.TxnMessage) {
	e.kind = "add-partitions"
	e.partitions = n.partitions.allNamed(body.Partitions)
	names := n.words.partitionNames(e.partitions)
	if e.request != nil {
		e.label = "ok"
		e.text = n.words.say(
			"The coordinator has stored that the transaction includes {0}.",
			"coordinator บันทึกแล้วว่า {0} อยู่ใน transaction นี้",
			names)
		return
	}
	e.label = n.words.say("add {0}", "เพิ่ม {0}", partitionLabel(e.partitions))
	e.subject = n.words.say("add {0}", "เพิ่ม {0}", names)
	e.text = n.words.say(
		"{0} first adds {1} to its transaction, so that the coordinator knows where a marker must go.",
		"{0} ขอเพิ่ม {1} เข้า transaction ก่อน coordinator จะได้รู้ว่าต้องส่ง marker ไปที่ไหน",
		e.from.title, names)
}

func (n *txnMessageNarrator) addOffsets(e *entry, body event.TxnMessage) {
	e.kind = "add-offsets"
	if e.request != nil {
		e.label = "ok"
		e.text = n.words.say(
			"The coordinator has stored that its log of offsets needs a marker too.",
			"coordinator บันทึกแล้วว่า log ที่เก็บ offset ก็ต้องมี marker ด้วย")
		return
	}
	e.label = n.words.say("add offsets", "เพิ่ม offset")
	e.subject = n.words.say("add the offsets of {0}", "เพิ่ม offset ของ {0}", body.Group)
	e.text = n.words.say(
		"{0} tells the coordinator that its transaction will include offsets of {1}.",
		"{0} บอก coordinator ว่า transaction นี้จะมี offset ของ {1} ด้วย",
		e.from.title, body.Group)
}

func (n *txnMessageNarrator) txnOffsetCommit(e *entry, c event.TxnMessage) {
	e.kind = "txn-offset-commit"
	e.partitions = n.partitions.allNamed(c.Partitions)
	if e.request != nil {
		if c.Err == kerr.None {
			n.transactions.addPending(e.request, c)
		}
		e.label = "pending"
		e.weight = action
		e.text = n.words.say(
			"The coordinator keeps the {0} pending, to count only if the transaction commits.",
			"coordinator พัก offset ไว้ก่อน จะมีผลก็ต่อเมื่อ transaction นี้ commit",
			plural(len(c.Offsets), "offset", "offsets"))
		return
	}
	what := n.words.offsetsIn(e.partitions, c.Offsets)
	e.label = n.words.say("{0:offset}", "{0} offset", len(c.Offsets))
	if len(c.Offsets) == 1 {
		e.label = "offset " + itoa(c.Offsets[0])
	}
	e.subject = n.words.say("add {0}", "เพิ่ม {0}", what)
	e.text = n.words.say(
		"{0} adds the consumer's progress, {1}, so reading and writing count together.",
		"{0} ใส่ตำแหน่งที่ consumer อ่านถึง คือ {1} ลงใน transaction การอ่านกับการเขียนจะได้มีผลพร้อมกัน",
		e.from.title, what)
}

func (n *txnMessageNarrator) endTxn(e *entry, body event.TxnMessage) {
	decision := event.Decision(body.Commit)
	e.kind = "end-txn"
	if e.request == nil {
		e.label = decision
		e.subject = decision
		e.text = n.words.say(
			"{0} asks the coordinator to {1} its transaction.",
			"{0} ขอให้ coordinator {1} transaction",
			e.from.title, decision)
		return
	}
	e.label = "ok"
	isRepeat := !n.timeline.contains(func(each *entry) bool {
		return each.kind == "transaction" && each.cause == e.request
	})
	epoch := int64(body.Result.Epoch)
	switch {
	case isRepeat:
		e.text = n.words.say(
			"The coordinator has decided to {0} already, so it only confirms that.",
			"coordinator ตัดสินใจ {0} ไปก่อนแล้ว จึงแค่ตอบยืนยัน",
			decision)
	case body.Result != body.Producer:
		e.label = "ok, epoch " + itoa(epoch)
		e.text = n.words.say(
			"The coordinator confirms the {0}, and gives {1} epoch {2} for its next transaction.",
			"coordinator ยืนยันการ {0} และให้ {1} ใช้ epoch {2} กับ transaction ถัดไป",
			decision, e.to.title, epoch)
	default:
		e.text = n.words.say(
			"The coordinator confirms the {0}; under version 1, {1} keeps epoch {2} for its "+
				"next transaction.",
			"coordinator ยืนยันการ {0} โดยใน version 1 นั้น {1} ยังใช้ epoch {2} เดิมกับ transaction ถัดไป",
			decision, e.to.title, epoch)
	}
}

func (n *txnMessageNarrator) checkTxn(e *entry, body event.TxnMessage) {
	e.kind = "check-txn"
	e.partitions = n.partitions.allNamed(body.Partitions)
	names := n.words.partitionNames(e.partitions)
	switch {
	case e.request == nil && body.Adds:
		e.cause = e.from.handling
		e.label = n.words.say("add {0}", "เพิ่ม {0}", partitionLabel(e.partitions))
		e.text = n.words.say(
			"Before it writes, {0} asks the coordinator to add {1} to the transaction, "+
				"so that a marker will come.",
			"ก่อนเขียน {0} ขอให้ coordinator เพิ่ม {1} เข้า transaction เพื่อให้มี marker มาปิดท้าย",
			e.from.title, names)
	case e.request == nil:
		e.cause = e.from.handling
		e.label = n.words.say("in txn?", "อยู่ใน txn?")
		e.text = n.words.say(
			"Before it writes, {0} checks that the transaction includes {1}, or no marker would come.",
			"ก่อนเขียน {0} ตรวจว่า {1} อยู่ใน transaction จริง ไม่อย่างนั้นจะไม่มี marker มาปิดท้าย",
			e.from.title, names)
	case body.Err != kerr.None:
		e.request.cause.refusal = n.words.errorText(body.Err)
	default:
		e.label = "ok"
		e.text = n.words.say(
			"The coordinator confirms that the open transaction includes {0}.",
			"coordinator ยืนยันว่า {0} อยู่ใน transaction ที่เปิดอยู่",
			names)
	}
}

func (n *txnMessageNarrator) writeMarker(e *entry, m event.Message, body event.TxnMessage) {
	p := n.partitions.named(body.Partitions[0])
	t := n.transactions.find(body.ID)
	e.kind = "write-marker"
	e.partitions = []*partition{p}
	if e.request != nil {
		e.label = "ok"
		e.records = e.request.records
		e.text = n.words.say(
			"{0} confirms that {1} has its marker.",
			"{0} ยืนยันว่า {1} มี marker แล้ว",
			e.from.title, p.ShortName())
		if body.Err != kerr.None {
			n.records.leaveUnwritten(e, e.records, n.words.say("{0} refused it", "{0} ปฏิเสธ", e.from.title))
		} else if e.fate == delivered {
			n.records.acknowledge(e, e.records)
			t.marked = append(t.marked, p)
			n.transactions.show(e, t)
		}
		return
	}
	decision := event.Decision(body.Commit)
	n.records.addBatch(e, n.model.Marker(m.ID), t.author)
	e.label = decision + " marker"
	e.records = n.records.ofBatch(n.model.Marker(m.ID))
	to := p.ShortName()
	switch {
	case e.fate == dropped:
		n.records.leaveUnwritten(e, e.records, n.words.say("the leader was down", "leader ดับอยู่"))
		e.text = n.words.say(
			"The marker for {1} cannot reach {0}, which is down, so the {2} stays unfinished.",
			"marker ของ {1} ไปไม่ถึง {0} ที่ดับอยู่ การ {2} จึงยังไม่เสร็จ",
			e.to.title, to, decision)
	case t.isReloaded:
		e.text = n.words.say(
			"The coordinator finishes the {1} from its log, and sends the marker for {0}.",
			"coordinator ทำ {1} ต่อให้เสร็จตามที่จดไว้ใน log โดยส่ง marker ไปที่ {0}",
			to, decision)
	default:
		e.text = n.words.say(
			"The coordinator sends {2} marker to {0}, since readers learn the outcome only from the log.",
			"coordinator ส่ง {1} marker ไปที่ {0} เพราะผู้อ่านรู้ผลได้จาก log เท่านั้น",
			to, decision, withArticle(decision))
	}
}

func withArticle(decision string) string {
	if decision == "abort" {
		return "an abort"
	}
	return "a commit"
}
