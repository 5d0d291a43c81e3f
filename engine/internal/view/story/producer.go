package story

import (
	"cmp"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
)

// producerNarrator describes producers, their Produce requests and the responses.
type producerNarrator struct {
	model        *model.Model
	words        wording
	timeline     *timeline
	actors       *actorRows
	partitions   *partitionRows
	records      *recordRows
	waiting      *waitingRows
	producerRows *producerRows
	placements   *placementNarrator

	attempts   map[*record]*entry // the last request for each batch, by its first record
	unanswered *entry             // the last request, while its producer waits for the response
}

func newProducerNarrator(c *common, placements *placementNarrator) *producerNarrator {
	return &producerNarrator{
		model:        c.model,
		words:        c.words,
		timeline:     c.timeline,
		actors:       c.actors,
		partitions:   c.partitions,
		records:      c.records,
		waiting:      c.waiting,
		producerRows: c.producerRows,
		placements:   placements,
		attempts:     map[*record]*entry{},
	}
}

// started describes a producer's start. It returns the entry, and whether the name has run before.
func (n *producerNarrator) started(started event.ProducerStarted) (*entry, bool) {
	who := event.Actor{Role: event.ProducerRole, Name: started.Name}
	isRestart := n.actors.find(who) != nil
	e := n.timeline.add("start", nil)
	a := n.actors.ensure(e, who)
	e.from = a
	e.label = n.words.say("start", "เริ่ม")
	n.producerRows.setID(e, a, batch.NoProducerID)
	if n.unanswered != nil && n.unanswered.from == a {
		n.unanswered = nil
	}
	switch {
	case isRestart:
		e.label = "restart"
		e.weight = action
		e.text = n.words.say(
			"{0} restarts, and remembers nothing of its last run.",
			"{0} restart และจำอะไรจากรอบก่อนไม่ได้เลย",
			a.title)
	case started.Idempotent:
		e.weight = detail
		e.text = n.words.say(
			"{0} starts with idempotence, so it numbers its records.",
			"{0} เริ่มทำงานโดยเปิด idempotence จึงใส่เลข seq ให้ทุก record",
			a.title)
	default:
		e.text = n.words.say(
			"{0} starts, and does not number its records.",
			"{0} เริ่มทำงาน โดยไม่ใส่เลขลำดับให้ record",
			a.title)
	}
	return e, isRestart
}

func (n *producerNarrator) initProducerID(e *entry, body event.InitProducerID) {
	e.kind = "init-producer-id"
	if e.request == nil {
		e.label = n.words.say("id?", "ขอ id")
		e.text = n.words.say(
			"{0} asks {1} for a producer id.",
			"{0} ขอ producer id จาก {1}",
			e.from.title, e.to.title)
		return
	}
	n.producerRows.setID(e, e.to, body.ID)
	e.label = "id " + itoa(body.ID)
	e.text = n.words.say(
		"{0} gives {1} the new producer id {2}.",
		"{0} ออก producer id ใหม่ให้ {1} คือ {2}",
		e.from.title, e.to.title, body.ID)
}

// produce describes a Produce request or its response.
func (n *producerNarrator) produce(e *entry, m event.Message, r event.Produce) {
	e.kind = "produce"
	if m.Request != 0 {
		n.answerProduce(e, r)
		return
	}
	e.isEdited = r.Edited.IsEdited
	e.wantsNoAck = r.Acks == 0
	if len(r.Batches) == 0 && e.isEdited {
		n.sendsBytes(e, m, r)
		return
	} else if len(r.Batches) == 0 {
		n.badFrame(e, r)
		return
	}
	knownID := e.from.producerID
	isResent := n.addBatches(e, r)
	if !e.wantsNoAck && !e.isLate && len(e.records) > 0 {
		n.unanswered = e
	}
	again := ""
	if isResent {
		again = n.words.say(" again", " อีกครั้ง")
		e.label = n.words.brief("retry {0}", "ส่งซ้ำ {0}", e.records)
	} else {
		e.label = n.words.brief("{0}", "{0}", e.records)
		n.placements.show(e)
	}
	how := n.noteUndelivered(e, m)
	if how == "" {
		how = n.howSent(e, r, isResent, knownID)
	}
	e.manner = again + how
	names := n.namesWithSequences(e, r)
	e.text = n.words.say(
		"{0} sends {2} to {1}{3}{4}.",
		"{0} ส่ง {2} ไปที่ {1}{3}{4}",
		e.from.title, e.to.title, names, again, how)
	if e.isLate && e.fate == delivered {
		e.label = n.words.brief("late {0}", "{0} มาช้า", e.records)
		e.text = n.words.say(
			"The old request of {0} with {2} reaches {1} at last.",
			"request เก่าของ {0} ที่มี {2} เพิ่งมาถึง {1}",
			e.from.title, e.to.title, names)
	} else if !isResent && m.Fate == event.Delivered {
		n.placements.explain(e)
	}
}

// addBatches adds the records of a request to its entry, and creates the rows of new ones. It
// reports whether any batch has been sent before.
func (n *producerNarrator) addBatches(e *entry, r event.Produce) (isResent bool) {
	for _, part := range r.Batches {
		b := n.model.Batch(part.ID)
		retry := n.records.ofBatch(b) != nil
		if !retry {
			n.records.addBatch(e, b, e.from)
		}
		p := n.partitions.named(b.Partition.Name)
		records := n.records.ofBatch(b)
		e.partitions = append(e.partitions, p)
		e.records = append(e.records, records...)
		if len(records) == 0 {
			continue
		}
		if retry {
			e.isRetry = !e.isLate
			isResent = true
			e.cause = n.attempts[records[0]]
		} else if !e.isEdited {
			n.producerRows.setID(e, e.from, b.Producer.ID)
		}
		n.attempts[records[0]] = e
	}
	return isResent
}

// namesWithSequences names the records of a request, with the sequences of one idempotent batch.
func (n *producerNarrator) namesWithSequences(e *entry, r event.Produce) string {
	names := n.words.names(e.records)
	if isCalledBySequences(e.records) {
		return names
	}
	first := n.model.Batch(r.Batches[0].ID)
	if len(r.Batches) == 1 && len(e.records) > 0 && first.Producer.ID >= 0 && !first.Transactional {
		names += " (" + sequences(first.Producer.BaseSequence, first.LastSequence()) + ")"
	}
	return names
}

// noteUndelivered notes on the records of a request why it has not arrived, and returns a clause
// that says so. It returns "" for a request that has arrived.
func (n *producerNarrator) noteUndelivered(e *entry, m event.Message) (how string) {
	switch m.Fate {
	case event.Dropped:
		how = n.words.say(", but the network drops the request", " แต่ request หายระหว่างทาง")
		n.records.leaveUnwritten(e, e.records, n.words.say(
			"the request was dropped",
			"request หายระหว่างทาง"))
	case event.Delayed:
		how = n.words.say(", but the request is held up in the network", " แต่ request ค้างอยู่ในเครือข่าย")
		n.records.leaveUnwritten(e, e.records, n.words.say(
			"the request is held up in the network",
			"request ยังค้างอยู่ในเครือข่าย"))
	case event.Unreachable:
		how = n.words.say(", which is down", " ซึ่งดับอยู่")
		n.records.leaveUnwritten(e, e.records, n.words.say("the leader was down", "leader ดับอยู่"))
	}
	return how
}

// howSent returns a clause with the most notable fact about a request that has arrived. knownID is
// the id that the producer had before it.
func (n *producerNarrator) howSent(
	e *entry,
	r event.Produce,
	isResent bool,
	knownID int64,
) (how string) {
	first := n.model.Batch(r.Batches[0].ID)
	switch {
	case e.isEdited:
		how = n.words.say(", in a hand-made frame", " ใน frame ทำเอง")
	case r.Acks == 0:
		how = n.words.say(", and with acks=0 wants no answer", " ด้วย acks=0 คือไม่รอคำตอบ")
	case !isResent && e.from.txn != nil:
		how = n.words.say(
			", in its transaction, under epoch {0}",
			" ภายใน transaction ด้วย epoch {0}",
			int64(first.Producer.Epoch))
	case knownID != batch.NoProducerID && knownID != e.from.producerID:
		how = n.words.say(
			", under the new producer id {0}",
			" ด้วย producer id ใหม่คือ {0}",
			e.from.producerID)
	case isResent && !e.records[0].acknowledged:
		how = n.words.say(", because it has had no ack", " เพราะยังไม่ได้ ack")
	default:
		acks := narration.Acks(r.Acks)
		if demoBatchOf(e.records) != nil { // a demo prints -1, and not "all"
			acks = itoa(int64(r.Acks))
		}
		how = n.words.say(", with acks={0}", " ด้วย acks={0}", acks)
	}
	return how
}

// answerProduce describes a response. With several batches, it is an error if any of them has one.
func (n *producerNarrator) answerProduce(e *entry, r event.Produce) {
	if len(r.Batches) == 0 {
		n.answersBytes(e, r)
		return
	}
	e.records = e.request.records
	e.label = "ack"
	if n.unanswered == e.request && e.fate == delivered {
		n.unanswered = nil
	}
	code := r.Edited.Err
	copied := true
	for _, b := range r.Batches {
		records := n.records.ofBatch(n.model.Batch(b.ID))
		if b.Err != kerr.None {
			code = cmp.Or(code, b.Err)
			n.records.leaveUnwritten(e, records, n.words.say(
				"{0} refused it with {1}",
				"{0} ปฏิเสธด้วย {1}",
				e.from.title, b.Err.String()))
		} else if e.fate == delivered {
			n.records.acknowledge(e, records)
		}
		copied = copied && (len(records) == 0 || records[0].why != model.Uncommitted)
	}
	from := e.from.title
	to := e.to.title
	names := n.words.names(e.records)
	switch {
	case e.request.isLate:
		if code != kerr.None {
			n.words.fail(e, code)
			e.request.refusal = cmp.Or(e.request.refusal, n.words.errorText(code))
		}
		n.words.sayLateAnswer(e)
	case code != kerr.None && e.fate == dropped:
		n.words.fail(e, code)
		e.text = n.words.say(
			"The network drops the error, so {0} cannot know what became of {1}.",
			"error หายระหว่างทาง {0} จึงไม่รู้ว่าเกิดอะไรขึ้นกับ {1}",
			to, names)
	case code != kerr.None:
		n.words.sayError(e, code)
	case e.fate == dropped:
		for _, record := range e.records {
			record.lostAck = true
		}
		e.text = n.words.say(
			"The network drops the ack, so {0} cannot know that {1} has stored {2}.",
			"ack หายระหว่างทาง {0} จึงไม่รู้ว่า {1} เก็บ {2} ไว้แล้ว",
			to, from, names)
	default:
		n.sayAck(e, r, copied)
	}
}

// sayAck says what an ack that has arrived guarantees. copied is whether the high watermark has
// passed its records.
func (n *producerNarrator) sayAck(e *entry, r event.Produce, copied bool) {
	from := e.from.title
	to := e.to.title
	names := n.words.names(e.records)
	switch {
	case len(r.Batches) == 1 && r.Batches[0].Verdict() == producer.Duplicate.String():
		e.weight = detail
		e.text = n.words.say(
			"A duplicate is a success: {0} acknowledges {2} with its original offset, {3}.",
			"การส่งซ้ำถือว่าสำเร็จ {0} จึงส่ง ack ของ {2} พร้อม offset เดิมคือ {3}",
			from, to, names, r.Batches[0].BaseOffset)
	case e.request.isDoubled && len(r.Batches) == 1:
		e.text = n.words.say(
			"{0} acknowledges the new copy of {2}, at offset {3}; the old one stays too.",
			"{0} ส่ง ack ของ {2} สำเนาใหม่ที่ offset {3} ส่วนสำเนาเดิมก็ยังอยู่ใน log",
			from, to, names, r.Batches[0].BaseOffset)
	case !copied && len(n.model.Brokers) > 1:
		e.weight = outcome
		e.text = n.words.say(
			"With acks=1, {0} acknowledges {2} to {1} without waiting for a follower's copy.",
			"{0} ส่ง ack ของ {2} ให้ {1} ทันที เพราะ acks=1 ไม่รอให้ follower มีสำเนา",
			from, to, names)
	case len(n.model.Brokers) == 1 && e.partitions[0].leader.Active().Unsynced() > 0:
		e.weight = outcome
		e.text = n.words.say(
			"{0} acknowledges {1} from the page cache, without waiting for the disk.",
			"{0} ส่ง ack ทันทีที่ {1} เข้า page cache โดยไม่รอให้ลง disk",
			from, names)
	case e.to.txn != nil:
		e.text = n.words.say(
			"{0} acknowledges {1} as written; whether {2} depends on the transaction.",
			"{0} ส่ง ack ว่าเขียน {1} แล้ว ส่วนจะมีผลหรือไม่ขึ้นกับ transaction",
			from, names, plural(len(e.records), "it counts", "they count"))
	case r.Acks < 0 && n.model.IsReplicated() && len(e.partitions[0].ISR.Names()) == 1:
		e.weight = outcome
		e.text = n.words.say(
			"Only {0} is in sync, so even acks=all acknowledges {1} with one copy.",
			"ISR เหลือแค่ {0} ถึงจะใช้ acks=all ก็ได้ ack ของ {1} จากสำเนาเดียว",
			from, names)
	case e.request.parked != nil:
		e.weight = outcome
		e.text = n.words.say(
			"Every in-sync replica now has {2}, so {0} sends the ack to {1}.",
			"ทุกตัวใน ISR มี {2} แล้ว {0} จึงส่ง ack ให้ {1}",
			from, to, names)
	default:
		e.text = n.words.say(
			"{0} acknowledges {2}, so {1} knows that the write succeeded.",
			"{0} ส่ง ack กลับมา {1} จึงรู้ว่า {2} ลง log แล้ว",
			from, to, names)
	}
}

// timedOut describes a producer that has had no response, unless it has retried already.
func (n *producerNarrator) timedOut(request *entry) {
	if request != nil && request.isEdited && len(request.records) == 0 {
		n.hangsUp(request)
		return
	}
	if request == nil || len(request.records) == 0 || n.attempts[request.records[0]] != request {
		return
	}
	if n.unanswered == request {
		n.unanswered = nil
	}
	e := n.timeline.add("timeout", request.from)
	e.cause = request
	e.partitions = request.partitions
	e.records = request.records
	e.label = n.words.say("timeout", "หมดเวลา")
	e.text = n.words.say(
		"After {0} without an answer, {1} gives up, and cannot tell what became of {2}.",
		"{1} รอคำตอบจนครบ {0} จึงเลิกรอ โดยไม่รู้ว่าเกิดอะไรขึ้นกับ {2}",
		n.words.duration(e.timeMs-request.timeMs), e.from.title, n.words.names(e.records))
}

// parked describes a Produce request or a marker that waits for the followers.
func (n *producerNarrator) parked(request *entry) {
	e := n.waiting.addEntry(request)
	e.text = n.words.say(
		"With acks=all, {0} holds the ack back until every in-sync replica has {1}.",
		"{0} ยังไม่ส่ง ack เพราะ acks=all ต้องรอให้ทุกตัวใน ISR มี {1} ก่อน",
		e.from.title, n.words.names(e.records))
	if request.kind == "write-marker" {
		e.text = n.words.say(
			"{0} holds its answer back until every in-sync replica has the marker.",
			"{0} ยังไม่ตอบ เพราะต้องรอให้ทุกตัวใน ISR มี marker ก่อน",
			e.from.title)
	}
	n.waiting.add(e, request, nil, nil)
}
