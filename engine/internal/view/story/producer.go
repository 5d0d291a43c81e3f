package story

import (
	"cmp"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
)

func (s *Story) producerStarted(started event.ProducerStarted) {
	who := event.Actor{Role: event.ProducerRole, Name: started.Name}
	_, again := s.actors[who]
	e := s.tell("start", nil)
	a := s.actor(e, who)
	e.from, e.label = a, s.say("start", "เริ่ม")
	s.setProducerID(e, a, batch.NoProducerID)
	if s.unanswered != nil && s.unanswered.from == a {
		s.unanswered = nil
	}
	switch {
	case again:
		e.label = "restart"
		e.weight = action
		e.text = s.say("{0} restarts, and remembers nothing of its last run.",
			"{0} restart และจำอะไรจากรอบก่อนไม่ได้เลย", a.title)
	case started.Idempotent:
		e.weight = detail
		e.text = s.say("{0} starts with idempotence, so it numbers its records.",
			"{0} เริ่มทำงานโดยเปิด idempotence จึงใส่เลข seq ให้ทุก record", a.title)
	default:
		e.text = s.say("{0} starts, and does not number its records.",
			"{0} เริ่มทำงาน โดยไม่ใส่เลขลำดับให้ record", a.title)
	}
	s.transactorStarted(e, s.model.Producer(started.Name), again)
}

func (s *Story) setProducerID(e *entry, a *actor, id int64) {
	switch {
	case id == a.producerID:
	case id == batch.NoProducerID:
		s.set(e, a.row(), "producerId", nil)
	default:
		s.set(e, a.row(), "producerId", id)
	}
	a.producerID = id
}

func (s *Story) initProducerID(e *entry, body event.InitProducerID) {
	if e.kind = "init-producer-id"; e.request == nil {
		e.label = s.say("id?", "ขอ id")
		e.text = s.say("{0} asks {1} for a producer id.", "{0} ขอ producer id จาก {1}",
			e.from.title, e.to.title)
		return
	}
	s.setProducerID(e, e.to, body.ID)
	e.label = "id " + itoa(body.ID)
	e.text = s.say("{0} gives {1} the new producer id {2}.", "{0} ออก producer id ใหม่ให้ {1} คือ {2}",
		e.from.title, e.to.title, body.ID)
}

func (s *Story) produce(e *entry, m event.Message, r event.Produce) {
	if e.kind = "produce"; m.Request != 0 {
		s.answerProduce(e, r)
		return
	}
	if len(r.Batches) == 0 {
		e.label = s.say("bad frame", "frame เสีย")
		e.weight = fault
		e.text = s.say("{0} sends {2:byte} that are not a whole request, so {1} closes the connection.",
			"{0} ส่งมา {2} byte ซึ่งไม่ครบหนึ่ง request ทำให้ {1} ปิด connection",
			e.from.title, e.to.title, r.FrameSize)
		return
	}
	again, knownID := "", e.from.producerID
	for _, part := range r.Batches {
		b := s.model.Batch(part.ID)
		retry := s.sent[b] != nil
		if !retry {
			s.addRecords(e, b, e.from)
		}
		p, records := s.partitions[b.Partition.Name], s.sent[b]
		e.partitions, e.records = append(e.partitions, p), append(e.records, records...)
		if len(records) == 0 {
			continue
		}
		if retry {
			e.isRetry = !e.isLate
			again, e.cause = s.say(" again", " อีกครั้ง"), s.attempts[records[0]]
		} else {
			s.setProducerID(e, e.from, b.Producer.ID)
		}
		s.attempts[records[0]] = e
	}
	if again == "" {
		s.showPlacement(e)
	}
	names, how := s.names(e.records), s.say(", with acks={0}", " ด้วย acks={0}", narration.Acks(r.Acks))
	first := s.model.Batch(r.Batches[0].ID)
	if len(r.Batches) == 1 && len(e.records) > 0 && first.Producer.ID >= 0 && !first.Transactional {
		names += " (" + sequences(first.Producer.BaseSequence, first.LastSequence()) + ")"
	}
	if e.label = s.brief("{0}", "{0}", e.records); again != "" {
		e.label = s.brief("retry {0}", "ส่งซ้ำ {0}", e.records)
	}
	switch {
	case m.Fate == event.Dropped:
		how = s.say(", but the network drops the request", " แต่ request หายระหว่างทาง")
		s.leaveUnwritten(e, e.records, s.say("the request was dropped", "request หายระหว่างทาง"))
	case m.Fate == event.Delayed:
		how = s.say(", but the request is held up in the network", " แต่ request ค้างอยู่ในเครือข่าย")
		s.leaveUnwritten(e, e.records, s.say("the request is held up in the network",
			"request ยังค้างอยู่ในเครือข่าย"))
	case m.Fate == event.Unreachable:
		how = s.say(", which is down", " ซึ่งดับอยู่")
		s.leaveUnwritten(e, e.records, s.say("the leader was down", "leader ดับอยู่"))
	case r.Acks == 0:
		how = s.say(", and with acks=0 wants no answer", " ด้วย acks=0 คือไม่รอคำตอบ")
	case again == "" && e.from.txn != nil:
		how = s.say(", in its transaction, under epoch {0}", " ภายใน transaction ด้วย epoch {0}",
			int64(first.Producer.Epoch))
	case knownID != batch.NoProducerID && knownID != e.from.producerID:
		how = s.say(", under the new producer id {0}", " ด้วย producer id ใหม่คือ {0}", e.from.producerID)
	case again != "" && !e.records[0].acknowledged:
		how = s.say(", because it has had no ack", " เพราะยังไม่ได้ ack")
	}
	if e.wantsNoAck = r.Acks == 0; !e.wantsNoAck && !e.isLate && len(e.records) > 0 {
		s.unanswered = e
	}
	e.text = s.say("{0} sends {2} to {1}{3}{4}.", "{0} ส่ง {2} ไปที่ {1}{3}{4}",
		e.from.title, e.to.title, names, again, how)
	if e.isLate && e.fate == delivered {
		e.label = s.brief("late {0}", "{0} มาช้า", e.records)
		e.text = s.say("The old request of {0} with {2} reaches {1} at last.",
			"request เก่าของ {0} ที่มี {2} เพิ่งมาถึง {1}", e.from.title, e.to.title, names)
	} else if again == "" && m.Fate == event.Delivered {
		s.explainPartitions(e)
	}
}

// answerProduce tells a response. With several batches, it is an error if any of them has one.
func (s *Story) answerProduce(e *entry, r event.Produce) {
	e.records, e.label = e.request.records, "ack"
	if s.unanswered == e.request && e.fate == delivered {
		s.unanswered = nil
	}
	code, copied := kerr.None, true
	for _, b := range r.Batches {
		records := s.sent[s.model.Batch(b.ID)]
		if b.Err != kerr.None {
			code = cmp.Or(code, b.Err)
			s.leaveUnwritten(e, records, s.say("{0} refused it with error {1}",
				"{0} ปฏิเสธด้วย error {1}", e.from.title, int64(b.Err)))
		} else if e.fate == delivered {
			s.acknowledge(e, records)
		}
		copied = copied && (len(records) == 0 || records[0].why != model.Uncommitted)
	}
	from, to, names := e.from.title, e.to.title, s.names(e.records)
	switch {
	case e.request.isLate:
		if code != kerr.None {
			e.fail(code)
			e.request.refusal = cmp.Or(e.request.refusal, s.errorText(code))
		}
		s.sayLateAnswer(e)
	case code != kerr.None && e.fate == dropped:
		e.fail(code)
		e.text = s.say("The network drops the error, so {0} cannot know what became of {1}.",
			"error หายระหว่างทาง {0} จึงไม่รู้ว่าเกิดอะไรขึ้นกับ {1}", to, names)
	case code != kerr.None:
		s.sayError(e, code)
	case e.fate == dropped:
		e.text = s.say("The network drops the ack, so {0} cannot know that {1} has stored {2}.",
			"ack หายระหว่างทาง {0} จึงไม่รู้ว่า {1} เก็บ {2} ไว้แล้ว", to, from, names)
	case len(r.Batches) == 1 && r.Batches[0].Verdict() == producer.Duplicate.String():
		e.weight = detail
		e.text = s.say("A duplicate is a success: {0} acknowledges {2} with its original offset, {3}.",
			"การส่งซ้ำถือว่าสำเร็จ {0} จึงส่ง ack ของ {2} พร้อม offset เดิมคือ {3}",
			from, to, names, r.Batches[0].BaseOffset)
	case e.request.isDoubled && len(r.Batches) == 1:
		e.text = s.say("{0} acknowledges the new copy of {2}, at offset {3}; the old one stays too.",
			"{0} ส่ง ack ของ {2} สำเนาใหม่ที่ offset {3} ส่วนสำเนาเดิมก็ยังอยู่ใน log",
			from, to, names, r.Batches[0].BaseOffset)
	case !copied && len(s.model.Brokers) > 1:
		e.weight = outcome
		e.text = s.say("With acks=1, {0} acknowledges {2} to {1} without waiting for a follower's copy.",
			"{0} ส่ง ack ของ {2} ให้ {1} ทันที เพราะ acks=1 ไม่รอให้ follower มีสำเนา", from, to, names)
	case len(s.model.Brokers) == 1 && e.partitions[0].leader.Active().Unsynced() > 0:
		e.weight = outcome
		e.text = s.say("{0} acknowledges {1} from the page cache, without waiting for the disk.",
			"{0} ส่ง ack ทันทีที่ {1} เข้า page cache โดยไม่รอให้ลง disk", from, names)
	case e.to.txn != nil:
		e.text = s.say("{0} acknowledges {1} as written; whether {2} depends on the transaction.",
			"{0} ส่ง ack ว่าเขียน {1} แล้ว ส่วนจะมีผลหรือไม่ขึ้นกับ transaction", from, names,
			plural(len(e.records), "it counts", "they count"))
	case r.Acks < 0 && s.model.IsReplicated() && len(e.partitions[0].ISR.Names()) == 1:
		e.weight = outcome
		e.text = s.say("Only {0} is in sync, so even acks=all acknowledges {1} with one copy.",
			"ISR เหลือแค่ {0} ถึงจะใช้ acks=all ก็ได้ ack ของ {1} จากสำเนาเดียว", from, names)
	case e.request.parked != nil:
		e.weight = outcome
		e.text = s.say("Every in-sync replica now has {2}, so {0} sends the ack to {1}.",
			"ทุกตัวใน ISR มี {2} แล้ว {0} จึงส่ง ack ให้ {1}", from, to, names)
	default:
		e.text = s.say("{0} acknowledges {2}, so {1} knows that the write succeeded.",
			"{0} ส่ง ack กลับมา {1} จึงรู้ว่า {2} ลง log แล้ว", from, to, names)
	}
}

// timedOut tells of a producer that has had no response, unless it has retried already.
func (s *Story) timedOut(messageID int) {
	request := s.requests[messageID]
	if request == nil || len(request.records) == 0 || s.attempts[request.records[0]] != request {
		return
	}
	if s.unanswered == request {
		s.unanswered = nil
	}
	e := s.tell("timeout", request.from)
	e.cause, e.partitions, e.records = request, request.partitions, request.records
	e.label = s.say("timeout", "หมดเวลา")
	e.text = s.say("After {0} without an answer, {1} gives up, and cannot tell what became of {2}.",
		"{1} รอคำตอบจนครบ {0} จึงเลิกรอ โดยไม่รู้ว่าเกิดอะไรขึ้นกับ {2}",
		s.duration(e.timeMs-request.timeMs), e.from.title, s.names(e.records))
}

// keyIn is a key in a topic.
type keyIn struct {
	topic *model.Topic
	key   string
}

// explainPartitions rewrites the sentence of a send to say why its records go where they go, if the
// producer had a choice.
func (s *Story) explainPartitions(e *entry) {
	if !s.isPartitioning || len(e.records) == 0 {
		return
	}
	first, from, names := e.records[0], e.from.title, s.names(e.records)
	topic, to := first.partition.Topic, s.partitionNames(e.partitions)
	count := len(topic.Partitions)
	lands := plural(len(e.records), "lands", "land")
	before := s.homes[keyIn{topic, string(first.Key)}]
	moved, old := s.noteHomes(e.records)
	other := slices.IndexFunc(e.records, func(r *record) bool {
		return string(r.Key) != string(first.Key) || (r.Key == nil) != (first.Key == nil)
	})
	if count > 1 {
		e.weight = outcome
	}
	switch {
	case count == 1:
	case moved != nil:
		e.weight = surprise
		e.text = s.say("With {1} partitions, the hash of {2} picks {3} for {0}, no longer {4}.",
			"พอมี {1} partition แล้ว hash ของ {2} พา {0} ไป {3} แทน {4}",
			moved.name, count, shorten(moved.Key), moved.partition.ShortName(),
			old.partition.ShortName())
		e.landing = s.say(
			"With {0} partitions, the key {1} moves: {2} lands in {3}, but {4} went to {5}.",
			"พอมี {0} partition แล้ว key {1} ก็เปลี่ยนปลายทาง {2} จึงลง {3} ทั้งที่ {4} ลง {5}",
			count, shorten(moved.Key), moved.name, to, old.name, old.partition.ShortName())
	case other >= 0 && slices.ContainsFunc(e.records, func(r *record) bool { return r.Key == nil }):
		e.text = s.say("{0} sends {1} to {2}: a key's hash picks a partition, and without a key they "+
			"take turns.", "{0} ส่ง {1} ไปที่ {2} โดยตัวที่มี key ไปตาม hash ส่วนตัวที่ไม่มีจะวนไปทีละ partition",
			from, names, to)
	case other >= 0:
		e.text = s.say("{0} sends {1} to {2}: each key's hash picks the partition.",
			"{0} ส่ง {1} ไป {2} ตาม hash ของแต่ละ key", from, names, to)
	case first.Key == nil:
		e.text = s.say("{0} sends {1} to {2}: without a key, it takes the partitions in turn.",
			"{0} ส่ง {1} ไปที่ {2} เพราะเมื่อไม่มี key จะวนไปทีละ partition", from, names, to)
		e.landing = s.say("Without a key, the partitions take turns: {0} {2} in {1}.",
			"ไม่มี key จึงวนไปทีละ partition รอบนี้ {0} ลง {1}", names, to, lands)
	case before != nil && before.HeldBy(first.partition.leader.ID) > model.HeldDamaged:
		e.landing = s.say("Same key, same hash, same partition: {0} {3} behind {2} in {1}.",
			"key เดิมได้ hash เดิมและ partition เดิม {0} จึงต่อท้าย {2} ใน {1}", names, to, before.name, lands)
		e.text = s.say("{0} sends {1} to {2}, because the same key, {3}, picks the same partition.",
			"{0} ส่ง {1} ไปที่ {2} เพราะ key เดิมคือ {3} ย่อมได้ partition เดิม",
			from, names, to, shorten(first.Key))
	default:
		e.landing = s.say("The hash of the key {2} picks {1}, so {0} {3} there.",
			"{0} ลง {1} เพราะ hash ของ key {2} ชี้ไปที่นั่น", names, to, shorten(first.Key), lands)
		e.text = s.say("{0} sends {1} to {2}, the partition that the hash of the key {3} picks.",
			"{0} ส่ง {1} ไปที่ {2} เพราะ hash ของ key {3} ชี้ไปที่ partition นี้",
			from, names, to, shorten(first.Key))
	}
}

// noteHomes remembers where the records' keys go. It returns the first record whose key went to
// another partition last time, and the record that went there.
func (s *Story) noteHomes(all []*record) (moved, old *record) {
	for _, r := range all {
		if r.Key == nil {
			continue
		}
		key := keyIn{r.partition.Topic, string(r.Key)}
		if home := s.homes[key]; moved == nil && home != nil && home.partition != r.partition {
			moved, old = r, home
		}
		s.homes[key] = r
	}
	return moved, old
}
