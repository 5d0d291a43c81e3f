package story

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// message adds a request or a response.
func (s *Story) message(m event.Message) {
	if s.isLeftOut(m) {
		return
	}
	if s.answered != s.actors[m.From] { // or else its request shows the change
		s.showProducer(s.lastKept(), s.answered)
	}
	s.answered = nil
	e := s.tell("", nil)
	e.from, e.to, e.fate = s.actor(e, m.From), s.actor(e, m.To), delivered
	if m.Fate == event.Delayed {
		e.fate = delayed
	} else if m.Fate != event.Delivered {
		e.fate = dropped
	}
	e.isLate = m.Held != 0
	if m.Request == 0 {
		s.requests[m.ID] = e
	} else if e.request = s.requests[m.Request]; e.request != nil {
		if e.fate != dropped { // or else its producer may still time out
			delete(s.requests, m.Request)
		}
		e.cause, e.partitions = e.from.handling, e.request.partitions
		s.unpark(e, e.request.parked)
	}
	s.describe(e, m)
	if e.to.role == event.CoordinatorRole {
		s.showGroups(e)
	}
	if s.showProducer(e, e.from); e.to.txn != nil {
		s.answered = e.to
	}
	if e.isLate {
		e.cause = s.requests[m.Held]
		s.remove(e, e.cause.held)
	}
	switch {
	case e.fate == delayed:
		s.hold(e)
	case e.fate == dropped:
	case e.kind == "check-txn" && e.request != nil: // the leader goes on with the batch
	default:
		e.to.handling, s.busy = e, append(s.busy, e.to)
	}
}

// describe fills in the event of a message from its body.
func (s *Story) describe(e *entry, m event.Message) {
	switch body := m.Body.(type) {
	case event.Produce:
		s.produce(e, m, body)
	case event.InitProducerID:
		s.initProducerID(e, body)
	case event.Fetch:
		s.fetch(e, body)
		s.showFetch(e, body)
	case event.ReplicaFetch:
		s.replicaFetch(e, m, body)
	case event.Commit:
		s.commit(e, body)
	case event.JoinGroup:
		s.joinGroup(e, body)
	case event.SyncGroup:
		s.syncGroup(e, body)
	case event.Heartbeat:
		s.heartbeat(e, body)
	case event.LeaveGroup:
		s.leaveGroup(e, body)
	case event.OffsetFetch:
		s.offsetFetch(e, body)
	case event.TxnMessage:
		s.txnMessage(e, m, body)
	}
}

// fail marks a response that has an error. One that is dropped keeps that fate.
func (e *entry) fail(code kerr.Code) {
	if e.err, e.label = code.String(), "error "+itoa(int64(code)); e.fate == delivered {
		e.fate = failed
	}
}

// errorText says what an error means, as the end of a sentence.
func (s *Story) errorText(code kerr.Code) string {
	switch code {
	case kerr.InvalidRequiredAcks:
		return s.say("acks must be 0, 1 or all", "acks ต้องเป็น 0, 1 หรือ all")
	case kerr.MessageTooLarge:
		return s.say("the batch is larger than max.message.bytes", "batch ใหญ่กว่า max.message.bytes")
	case kerr.RecordListTooLarge:
		return s.say("the batch is larger than segment.bytes", "batch ใหญ่กว่า segment.bytes")
	case kerr.InvalidRecord:
		return s.say("a compacted topic needs a key on every record",
			"topic ที่ compact ต้องมี key ทุก record")
	case kerr.NotEnoughReplicas:
		return s.say("too few replicas are in sync", "replica ใน ISR มีไม่พอ")
	case kerr.NotEnoughReplicasAfterAppend:
		return s.say("written, but too few replicas have it",
			"batch ลง log แล้ว แต่ replica ใน ISR มีไม่พอ")
	case kerr.RequestTimedOut:
		return s.say("the followers are late, but the batch may stay in the log",
			"follower มา fetch ไม่ทันเวลา แต่ batch อาจยังอยู่ใน log")
	case kerr.NotLeaderOrFollower:
		return s.say("it is no longer the leader", "broker ตัวนี้ไม่ได้เป็น leader แล้ว")
	case kerr.FencedLeaderEpoch:
		return s.say("a new leader epoch has begun", "leader epoch ใหม่เริ่มแล้ว")
	case kerr.OutOfOrderSequenceNumber:
		return s.say("the sequence is not the next one", "seq ไม่ใช่ตัวถัดไป")
	case kerr.InvalidProducerEpoch:
		return s.say("the producer epoch is out of date", "producer epoch เก่าไปแล้ว")
	case kerr.OffsetOutOfRange:
		return s.say("that offset is outside its log", "offset นั้นอยู่นอกช่วงของ log")
	case kerr.RebalanceInProgress:
		return s.say("a rebalance is under way", "กำลังมี rebalance")
	case kerr.UnknownMemberID:
		return s.say("it is not a member of the group", "ไม่ได้เป็น member ของ group แล้ว")
	case kerr.IllegalGeneration:
		return s.say("its generation is not the group's", "generation ไม่ตรงกับของ group")
	case kerr.FencedInstanceID:
		return s.say("another consumer has its instance id", "มี consumer ตัวอื่นใช้ instance id นี้แล้ว")
	case kerr.KafkaStorageError:
		return s.say("its log needs recovery", "log ยังไม่ผ่าน recovery")
	}
	return cmp.Or(s.txnErrorText(code), s.say("error code {0}", "error code {0}", int64(code)))
}

func (s *Story) sayError(e *entry, code kerr.Code) {
	why := s.errorText(code)
	if e.request.refusal != "" && len(e.partitions) == 1 {
		why = e.request.refusal
	}
	e.fail(code)
	e.text = s.say("{0} answers {1} with {2}: {3}.", "{0} ตอบ {1} ว่า {2} เพราะ{3}",
		e.from.title, e.to.title, e.err, s.words.Clause(why))
	if e.from.role == event.CoordinatorRole && !s.words.Thai {
		e.text = "The " + e.text
	}
}

// parked is a request that waits at a broker or the coordinator.
type parked struct {
	id                      string
	offset, bytes, minBytes int64 // of a fetch
	isOver, readsCommitted  bool
}

func (p *parked) row() row { return row{"waiting", p.id} }

func (s *Story) park(m event.Message) {
	request := s.requests[m.ID]
	request.fate, request.parked = waiting, &parked{id: s.newID("w")}
	a, p := request.to, request.parked
	if a.role == event.CoordinatorRole {
		s.parkAtCoordinator(m, request)
		return
	}
	e := s.tell("park", a)
	e.label, e.partitions, e.records = s.say("waits", "รอ"), request.partitions, request.records
	e.weight = outcome
	e.text = s.say("With acks=all, {0} holds the ack back until every in-sync replica has {1}.",
		"{0} ยังไม่ส่ง ack เพราะ acks=all ต้องรอให้ทุกตัวใน ISR มี {1} ก่อน", a.title, s.names(e.records))
	if request.kind == "write-marker" {
		e.text = s.say("{0} holds its answer back until every in-sync replica has the marker.",
			"{0} ยังไม่ตอบ เพราะต้องรอให้ทุกตัวใน ISR มี marker ก่อน", a.title)
	}
	var bytes, minBytes any
	if f, ok := m.Body.(event.Fetch); ok {
		l := s.partitions[f.Partition].replicas[s.model.Broker(f.Broker).ID]
		l.fetches = append(l.fetches, p)
		p.offset, p.bytes = f.Offset, l.BytesIn(f.Offset, l.HighWatermark)
		if p.readsCommitted = f.ReadCommitted; p.readsCommitted && s.model.HasTransactions {
			p.bytes = l.BytesIn(f.Offset, l.LastStable)
		}
		p.minBytes = int64(min(f.MinBytes, f.MaxBytes))
		bytes, minBytes = p.bytes, p.minBytes
		e.text = s.say("{0} has {1} of the {2:byte} wanted, so the fetch waits for up to {3}.",
			"{0} มีข้อมูล {1} จาก {2} byte ที่ขอ จึงให้ fetch รอได้ไม่เกิน {3}",
			a.title, bytes, minBytes, s.duration(f.MaxWaitMs))
		if p.bytes == 0 && s.isHeldUp(f, l) {
			e.text = s.say("The fetch waits, because read_committed cannot pass {0}.",
				"fetch ต้องรอ เพราะ read_committed ติด{0}", s.words.Clause(s.obstacle(l)))
		} else if next := s.recordsIn(l, f.Offset, f.Offset+1); len(next) > 0 && p.bytes == 0 {
			e.text = s.say("The high watermark has not passed {0} yet, so the fetch waits.",
				"high watermark ยังไม่ผ่าน {0} ทำให้ fetch ต้องรอ", next[0].name)
		} else if p.minBytes == 1 {
			e.text = s.say("{0} has nothing new, so it holds the fetch for up to {1}.",
				"{0} ยังไม่มี record ใหม่ จึงให้ fetch รอได้ไม่เกิน {1}", a.title, s.duration(f.MaxWaitMs))
		}
	}
	s.addWaiting(e, request, bytes, minBytes)
}

func (s *Story) addWaiting(e, request *entry, bytes, minBytes any) {
	request.to.parked = append(request.to.parked, request.parked)
	s.add(e, request.parked.row(), "from", request.from.id, "to", request.to.id,
		"partitions", partitionIDs(request.partitions), "records", recordIDs(request.records),
		"bytes", bytes, "minBytes", minBytes)
}

func (s *Story) unpark(e *entry, p *parked) {
	if p != nil && !p.isOver {
		p.isOver = true
		s.remove(e, p.row())
	}
}

// fillFetches reports what the high watermark has added to the fetches that wait for a log.
func (s *Story) fillFetches(e *entry, l *log, from int64) {
	l.fetches = slices.DeleteFunc(l.fetches, func(p *parked) bool { return p.isOver })
	for _, p := range l.fetches {
		if p.readsCommitted && s.model.HasTransactions {
			continue // see showLastStable
		}
		if more := l.BytesIn(max(from, p.offset), l.HighWatermark); more > 0 {
			p.bytes += more
			s.set(e, p.row(), "bytes", p.bytes)
		}
	}
}

func (s *Story) replicaFetch(e *entry, m event.Message, f event.ReplicaFetch) {
	p := s.partitions[s.current.Partition]
	e.kind, e.partitions = "replica-fetch", []*partition{p}
	e.idle = func() bool { return false } // fetched will know
	leader, offset := p.leader, f.Request.Offset
	if m.Request == 0 {
		s.askLeader(e, p, f.Request)
		return
	}
	s.sayWhoLacks(e.request, p, offset)
	switch {
	case f.Diverges:
		e.label = s.say("logs differ", "log ไม่ตรงกัน")
		e.weight = detail
		e.text = s.say("{0} answers that in its log epoch {1} ends at offset {2}, so their logs differ.",
			"{0} ตอบว่าใน log ของตัวเอง epoch {1} จบที่ offset {2} แปลว่า log ของสองตัวไม่ตรงกัน",
			leader.broker.title, int64(f.Epoch), f.EpochEnd)
	case f.Err != kerr.None:
		s.sayError(e, f.Err)
	case f.Batches > 0:
		batches := leader.From(offset)
		e.records = s.recordsIn(leader, batches[0].Base, batches[f.Batches-1].Last+1)
		e.label = s.brief("{0}", "{0}", e.records)
		e.text = s.say("{0} answers the fetch of {1} with {2}.", "{0} ตอบ fetch ของ {1} ด้วย {2}",
			leader.broker.title, e.to.title, s.names(e.records))
	default:
		e.label = "HW " + itoa(f.Leader.HighWatermark)
		e.text = s.say("{0} has no new record for {1}, and reports a high watermark of {2}.",
			"{0} ไม่มี record ใหม่ให้ {1} และบอกว่า high watermark เป็น {2}",
			leader.broker.title, e.to.title, f.Leader.HighWatermark)
	}
	if f.Diverges || f.Err != kerr.None {
		e.request.records, e.request.weight = nil, routine
		e.request.text = s.say("{0} asks {1} for offset {2}{3}, and says that its log ends in epoch {4}.",
			"{0} ขอ offset {2}{3} จาก {1} พร้อมบอกว่า log ของตัวเองจบใน epoch {4}",
			e.to.title, leader.broker.title, offset, s.in(p), int64(f.Request.LastEpoch))
		if f.Request.LastEpoch == replica.NoEpoch {
			e.request.text = s.asksFor(e.request, p, offset)
		}
	}
}

// askLeader tells a follower's request, which is also how it acknowledges what it has.
func (s *Story) askLeader(e *entry, p *partition, f replica.Fetch) {
	e.label, e.text = "fetch "+itoa(f.Offset), s.asksFor(e, p, f.Offset)
	follower := p.replicas[f.From]
	e.records = s.recordsIn(follower, max(follower.asked, p.leader.HighWatermark), f.Offset)
	if follower.asked = f.Offset; len(e.records) > 0 {
		e.weight = detail
		e.text = s.say("{0} asks for offset {2}{3}, which tells {1} that it has {4}.",
			"{0} ขอ offset {2}{3} ทำให้ {1} รู้ว่า {0} มี {4} แล้ว",
			e.from.title, e.to.title, f.Offset, s.in(p), s.names(e.records))
	}
}

// sayWhoLacks rewrites a follower's acknowledgement that is not enough for the high watermark.
func (s *Story) sayWhoLacks(request *entry, p *partition, offset int64) {
	for _, l := range p.replicas {
		if len(request.records) > 0 && p.ISR.Has(l.ID) && l.End < offset {
			request.text = s.say("{0} reports that it has {1}, but {2} still waits for {3}.",
				"{0} แจ้งว่ามี {1} แล้ว แต่ {2} ยังต้องรอ {3}",
				request.from.title, s.names(request.records), p.leader.broker.title, l.broker.title)
		}
	}
}

func (s *Story) asksFor(e *entry, p *partition, offset int64) string {
	return s.say("{0} asks {1} for the records from offset {2}{3}.",
		"{0} ขอ record ตั้งแต่ offset {2}{3} จาก {1}", e.from.title, e.to.title, offset, s.in(p))
}

// fetched leaves out a follower's idle fetch, and tells of a response that it could not use.
func (s *Story) fetched(l *log, f event.Replicated) {
	response := l.broker.handling
	if f.Idle {
		response.idle = func() bool { return true }
		response.request.idle = response.idle
	}
	if s.touch(cmp.Or(l.latest, response), l); f.Stuck == "" || f.Cause == event.LeaderRefused {
		return
	}
	e := s.tellAt("refuse", l)
	e.label = s.say("cannot copy", "เขียนต่อไม่ได้")
	e.text = s.say("{0} cannot append the leader's batches to its own log{1}, and stays behind.",
		"{0} เขียน batch ของ leader ต่อท้าย log{1} ไม่ได้ จึงค้างอยู่ที่เดิม", l.broker.title, s.in(l.partition))
}
