package story

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// reader is what has been shown of a consumer's reads.
type reader struct {
	reads     map[model.Read]*read
	hasSought bool                  // since its last start
	responses map[*partition]*entry // the last fetch response, until polled completes it
}

// read is a row of the table reads.
type read struct {
	id        string
	processed int
}

func (r *read) row() row { return row{"reads", r.id} }

func (s *Story) consumer(name string) *actor {
	return s.actors[event.Actor{Role: event.ConsumerRole, Name: name}]
}

func (s *Story) consumerStarted(started event.ConsumerStarted) {
	e := s.tellStart(started.Name)
	a := e.from
	if started.IsMember {
		s.memberStarted(a, s.model.Run(started.Consumer))
		s.showGroups(e)
	} else if started.ReadCommitted && e.label != "restart" {
		e.weight = detail
		e.text = s.say("{0} starts with read_committed, so it skips aborted records.",
			"{0} เริ่มทำงานแบบ read_committed จึงจะข้าม record ที่ถูก abort", a.title)
	}
	s.setIsolation(e, a, started.ReadCommitted)
}

// tellStart adds the entry of a consumer that starts or restarts.
func (s *Story) tellStart(name string) *entry {
	again, e := s.consumer(name) != nil, s.tell("start", nil)
	a := s.actor(e, event.Actor{Role: event.ConsumerRole, Name: name})
	e.from, e.label = a, s.say("start", "เริ่ม")
	e.text = s.say("{0} starts.", "{0} เริ่มทำงาน", a.title)
	if s.resetConsumer(e, a); !again {
		return e
	}
	e.label = "restart"
	e.weight = detail
	e.text = s.say("{0} restarts, and forgets its position.", "{0} restart จึงลืม position เดิม",
		a.title)
	if len(e.records) > 0 {
		e.weight = action
		e.text = s.say("{0} restarts before it has processed {1}, and forgets its position.",
			"{0} restart ทั้งที่ยังไม่ได้ประมวลผล {1} และลืม position เดิม", a.title, s.names(e.records))
	}
	return e
}

// forgetPolled drops the records that a consumer has polled and not processed.
func (s *Story) forgetPolled(e *entry, a *actor) {
	for _, r := range s.model.Consumer(a.name).Dropped {
		s.set(e, a.reader.reads[r].row(), "polled", false)
		e.concern(s.record(r.Record))
	}
}

// positioned tells of a consumer that sets its position in a partition.
func (s *Story) positioned(p *partition, at event.Positioned) {
	a := s.consumer(at.Consumer.Name)
	isStart := at.Origin == event.FromCommit || at.Origin == event.FromReset
	if m := a.member; isStart && m != nil && m.taking != nil && m.taking.event == s.last() {
		s.startsAt(a, p, at)
		s.showGroups(s.last())
		return
	}
	e, name, end := s.tell("seek", a), a.title, s.say("the start of the log", "ต้น log")
	e.partitions, e.label = []*partition{p}, "position "+itoa(at.Offset)
	if s.setPosition(e, a, p, at.Offset); at.Latest {
		end = s.say("the end of the log", "ท้าย log")
	}
	switch end = s.words.Clause(end); at.Origin {
	case event.FromCommit:
		e.weight = action
		e.text = s.say("{0} resumes{1} at its committed offset, {2}.",
			"{0} อ่านต่อจาก offset {2} ที่ commit ไว้{1}", name, s.in(p), at.Offset)
		if left := p.leader.HighWatermark - at.Offset; left > 0 {
			e.text = s.say("{0} resumes{1} at its committed offset, {2}, which is {3} behind the end.",
				"{0} อ่านต่อจาก offset {2} ที่ commit ไว้{1} ซึ่งตามหลังท้าย log อยู่ {3}",
				name, s.in(p), at.Offset, left)
		}
	case event.FromReset:
		e.weight = action
		e.text = s.say("{0} has no saved place{1}, so it begins at {3}, offset {2}.",
			"{0} ยังไม่เคยบันทึกว่าอ่านถึงไหน{1} จึงเริ่มที่{3} คือ offset {2}", name, s.in(p), at.Offset, end)
	case event.FromOutOfRange:
		a.reader.hasSought = true
		e.weight = surprise
		e.text = s.say("The position of {0}{1} is outside the log, so it jumps to offset {2}.",
			"position ของ {0}{1} อยู่นอกช่วงของ log จึงกระโดดไปที่ offset {2}", name, s.in(p), at.Offset)
	default:
		a.reader.hasSought = true
		e.weight = action
		e.text = s.say("{0} seeks to offset {2}{1}, so its next poll reads from there.",
			"{0} ย้าย position ไปที่ offset {2}{1} แล้ว poll ครั้งหน้าจะอ่านจากตรงนั้น", name, s.in(p), at.Offset)
	}
}

func (s *Story) setPosition(e *entry, a *actor, p *partition, offset int64) {
	if a.member != nil {
		s.showGroups(e)
		return
	}
	s.show(e, assignment(a, p), "actor", a.id, "partition", p.id, "group", a.name,
		"position", offset, "standing", owned)
}

func assignment(a *actor, p *partition) row { return row{"assignments", a.id + "/" + p.id} }

// skipped tells of the records that a consumer has dropped, and its group will never process.
func (s *Story) skipped(a *actor) {
	name, all := a.title, s.model.Consumer(a.name).Skipped
	if all == nil {
		return
	}
	e := s.tell("skip", a)
	for _, r := range all {
		s.set(e, a.reader.reads[r].row(), "skipped", true)
		e.concern(s.record(r.Record))
	}
	e.label = s.brief("skips {0}", "ข้าม {0}", e.records)
	e.text = s.say("{0} never processes {1}, because it had already committed a later offset.",
		"{0} จะไม่ได้ประมวลผล {1} อีก เพราะ commit เลยจุดนั้นไปก่อนแล้ว", name, s.names(e.records))
}

func (s *Story) fetch(e *entry, f event.Fetch) {
	p := s.partitions[f.Partition]
	e.kind, e.partitions = "fetch", []*partition{p}
	if e.request == nil {
		s.setIsolation(e, e.from, f.ReadCommitted)
	} else if f.Err == kerr.None && f.IsPoll {
		s.setHeldAt(e, f, p)
	}
	isHeldUp := e.request != nil && f.Err == kerr.None && len(f.Batches) == 0 &&
		s.isHeldUp(f, p.leader)
	if e.to.member != nil && f.Err == kerr.None && len(f.Batches) == 0 && e.request.parked == nil &&
		!isHeldUp {
		e.idle = func() bool { return s.hasRead(e.to) }
		e.request.idle = e.idle
	}
	switch {
	case e.fate == dropped:
		e.label = "fetch " + itoa(f.Offset)
		e.text = s.say("{0} asks for the records from offset {2}{3}, but {1} is down.",
			"{0} ขอ record ตั้งแต่ offset {2}{3} แต่ {1} ดับอยู่",
			e.from.title, e.to.title, f.Offset, s.in(p))
	case e.request == nil:
		e.label, e.text = "fetch "+itoa(f.Offset), s.asksFor(e, p, f.Offset)
	case f.Err != kerr.None:
		if f.Err == kerr.OffsetOutOfRange && f.Offset < f.Offsets.Start {
			e.request.refusal = s.say("the log starts at offset {0}", "log เริ่มที่ offset {0}", f.Offsets.Start)
		} else if f.Err == kerr.OffsetOutOfRange {
			e.request.refusal = s.say("the log ends at offset {0}", "log จบที่ offset {0}", f.Offsets.End)
		}
		s.sayError(e, f.Err)
	case isHeldUp:
		s.sayHeldUp(e, p.leader)
	case len(f.Batches) == 0 && e.request.parked != nil:
		e.label = s.say("nothing", "ไม่มี")
		e.weight = outcome
		e.text = s.say("The max wait of {2} is over, so {0} answers {1} with no records.",
			"ครบ max wait {2} ก็ยังไม่มี record ใหม่ {0} จึงส่งคำตอบเปล่าให้ {1}",
			e.from.title, e.to.title, s.duration(f.MaxWaitMs))
	case len(f.Batches) == 0 && f.Offset >= p.leader.End:
		e.label = s.say("nothing", "ไม่มี")
		e.text = s.say("{0} gets nothing new{1}: offset {2} is the end of the log.",
			"{0} ไม่ได้อะไรเพิ่ม เพราะ offset {2}{1} คือท้าย log แล้ว", e.to.title, s.in(p), f.Offset)
	case len(f.Batches) == 0:
		e.label = s.say("nothing", "ไม่มี")
		e.weight = outcome
		e.text = s.say("{0} gets nothing{1}: the log has more, but not below the high watermark, {2}.",
			"{0} ยังไม่ได้อะไร{1} แม้ใน log จะมีแล้ว เพราะ high watermark ยังอยู่ที่ {2}",
			e.to.title, s.in(p), f.Offsets.HighWatermark)
	case f.IsPoll: // a poll may take only a few records of a long log
		e.to.reader.responses[p] = e
		s.returns(e, nil)
	default:
		l := p.replicas[s.model.Broker(f.Broker).ID]
		d := s.deliveryOf(f, f.End())
		s.returns(e, d.sent)
		s.sayWholeBatch(e, l, f)
		s.sayDelivery(e, f, d)
	}
}

// hasRead reports whether a consumer has fetched any record in this step.
func (s *Story) hasRead(a *actor) bool {
	return slices.ContainsFunc(s.pending,
		func(e *entry) bool { return e.kind == "fetch" && e.to == a && len(e.records) > 0 })
}

// sayWholeBatch tells a response that whole batches make longer or shorter than asked.
func (s *Story) sayWholeBatch(e *entry, l *log, f event.Fetch) {
	first := f.Batches[0]
	if before := s.recordsIn(l, first.BaseOffset(), f.Offset); len(before) > 0 {
		e.weight = outcome
		e.text = s.say("{0} sends whole batches, so {1} skips {2} to read {3}.",
			"{0} ส่งทั้ง batch เสมอ ทำให้ {1} ต้องข้าม {2} ก่อนจะอ่าน {3}",
			e.from.title, e.to.title, s.names(before), s.names(e.records))
	} else if len(first) > f.MaxBytes {
		e.weight = outcome
		e.text = s.say("{0} sends the first batch whole, although its {1} bytes exceed max bytes, {2}.",
			"{0} ส่ง batch แรกให้ทั้งก้อน แม้ขนาด {1} byte จะเกิน max bytes ที่ขอไว้ {2}",
			e.from.title, len(first), f.MaxBytes)
	} else if isFull(l, f) {
		e.weight = outcome
		e.text = s.say("{0} gets only {1}: the next batch would exceed max bytes, {2}.",
			"{0} ได้แค่ {1} เพราะถ้ารวม batch ถัดไปจะเกิน max bytes ที่ขอไว้ {2}",
			e.to.title, s.names(e.records), f.MaxBytes)
	}
}

// returns tells the records of a fetch response.
func (s *Story) returns(e *entry, copies []*recordCopy) {
	e.records, e.weight = recordsOf(copies), action
	e.label = s.brief("{0}", "{0}", e.records)
	to, from, names := e.to.title, e.from.title, s.names(e.records)
	i := slices.IndexFunc(copies, func(c *recordCopy) bool { return c.IsDuplicate() })
	switch waited := e.request.parked; {
	case len(copies) == 0:
		e.text = s.say("{0} gets no record: compaction has removed what was there.",
			"{0} ไม่ได้ record เลย เพราะ compaction ลบช่วงนั้นไปแล้ว", to)
	case i >= 0 && len(copies) == 1:
		e.weight = surprise
		e.text = s.say("{0} reads {1} at offset {2}, unaware that it is a duplicate from a retry.",
			"{0} อ่าน {1} ที่ offset {2} โดยไม่รู้ว่าเป็นตัวซ้ำจากการ retry", to, names, copies[0].Offset())
	case i >= 0:
		e.weight = surprise
		e.text = s.say("{0} reads {1:record}, unaware that the {2} at offset {3} is a duplicate.",
			"{0} อ่านได้ {1} record โดยไม่รู้ว่า {2} ที่ offset {3} เป็นตัวซ้ำ",
			to, len(copies), copies[i].record.name, copies[i].Offset())
	case waited == nil:
		e.text = s.say("{0} reads {1} from {2}{3}.", "{0} อ่าน {1} จาก {2}{3}",
			to, names, s.offsets(copies[0].Offset(), copies[len(copies)-1].Offset()),
			s.in(e.partitions[0]))
	case waited.minBytes == 1:
		e.weight = outcome
		e.text = s.say("The fetch was waiting, so {0} gets {1} at once, without asking again.",
			"fetch รออยู่แล้ว {0} จึงได้ {1} ทันทีที่อ่านได้", to, names)
	case waited.bytes >= waited.minBytes:
		e.weight = outcome
		e.text = s.say("{3:byte} reach min bytes, so {1} sends {2} to {0} at once.",
			"มีข้อมูล {3} byte ซึ่งถึง min bytes แล้ว {1} จึงส่ง {2} ให้ {0} ทันที", to, from, names, waited.bytes)
	default:
		e.weight = outcome
		e.text = s.say("The max wait is over, so {1} answers {0} with what it has: {2}.",
			"รอครบ max wait แล้ว {1} จึงส่งเท่าที่มีให้ {0} คือ {2}", to, from, names)
	}
}

// polled completes the response from which a consumer has taken records.
func (s *Story) polled(p *partition, poll event.Polled) {
	a := s.consumer(poll.Consumer.Name)
	e := a.reader.responses[p]
	if delete(a.reader.responses, p); e == nil {
		return
	}
	d := s.deliveryOf(poll.Fetch, poll.Position)
	s.returns(e, d.sent)
	s.setPosition(e, a, p, poll.Position)
	for _, c := range d.kept {
		s.readOf(e, a, c, true)
	}
	s.sayDelivery(e, poll.Fetch, d)
}

// readOf returns the row of a copy that a consumer has been sent.
func (s *Story) readOf(e *entry, a *actor, c *recordCopy, isPolled bool) *read {
	r := a.reader.reads[c.place()]
	if r == nil {
		r = &read{id: s.newID("k")}
		a.reader.reads[c.place()] = r
		s.add(e, r.row(), "actor", a.id, "record", c.record.id, "offset", c.Offset(), "polled", isPolled,
			"processed", 0, "repeated", false, "skipped", false)
	} else if isPolled {
		s.set(e, r.row(), "polled", true, "skipped", false)
	}
	return r
}

// processed tells of a consumer's work, and of its SMS.
func (s *Story) processed(what event.Processed) {
	if what.Count == 0 {
		return
	}
	name, count := what.Consumer.Name, what.Count
	a, done := s.consumer(name), s.model.Consumer(name).Done
	e := s.tell("process", a)
	repeated := s.showWork(e, a)
	if what.SMS {
		s.sentSMS(e, done)
	}
	e.label = s.brief("process {0}", "ทำ {0}", e.records)
	e.text = s.say("{0} processes {1}.", "{0} ประมวลผล {1} เสร็จแล้ว", a.title, s.names(e.records))
	switch p, last := e.partitions[0], done[count-1]; {
	case len(e.partitions) > 1:
		e.text = s.say("{0} processes {1} in that order, partition by partition.",
			"{0} ประมวลผล {1} ตามลำดับนี้ เพราะอ่านมาทีละ partition", a.title, s.names(e.records))
	case s.model.HasTransactions:
	case a.member != nil && a.member.Group.Lag(p.Partition) >= p.leader.HighWatermark-last.Offset:
		e.text = s.say("{0} processes {1}, which the group counts only after a commit.",
			"{0} ประมวลผล {1} เสร็จแล้ว แต่ group จะนับก็ต่อเมื่อ commit", a.title, s.names(e.records))
	case len(a.reader.reads) == 1 && last.Record.HeldBy(p.leader.ID) > model.HeldDamaged:
		e.text = s.say("{0} processes {1}, and the record stays in the log.",
			"{0} ประมวลผล {1} เสร็จแล้ว แต่ record ยังอยู่ใน log", a.title, s.names(e.records))
	}
	if repeated == nil {
		return
	}
	e.weight = harm
	why := s.words.Clause(s.whyRepeated(a, done[slices.IndexFunc(done, model.Work.RepeatsRecord)]))
	if len(repeated) == count {
		e.label = s.brief("redo {0}", "ทำซ้ำ {0}", repeated)
	}
	e.text = s.say("{0} processes {1} again: {2}.", "{0} ประมวลผล {1} ซ้ำอีกรอบ เพราะ{2}",
		a.title, s.names(repeated), why)
}

// whyRepeated ends a sentence about a record that is processed again.
func (s *Story) whyRepeated(a *actor, again model.Work) string {
	first := again.Before
	switch {
	case first.Offset != again.Offset:
		return s.say("the retry put it in the log twice", "การส่งซ้ำทำให้ใน log มีสองชุด")
	case a.member == nil && !a.reader.hasSought:
		return s.say("no commit covered that work before the restart",
			"ก่อน restart ยังไม่ได้ commit งานส่วนนี้")
	case a.reader.hasSought:
		return s.say("it has gone back to an earlier offset", "ย้อนกลับไปอ่าน offset เดิม")
	case first.By.Name != a.name && a.member.standing(again.Record.Batch.Partition) != owned:
		return s.say("it does not know that {0} has taken over", "ไม่รู้ว่า {0} รับช่วงไปทำแล้ว",
			s.consumerTitle(first.By.Name))
	}
	return s.say("{0} did that work, but never committed it", "{0} ทำไปแล้วแต่ยังไม่ได้ commit",
		s.consumerTitle(first.By.Name))
}

func (s *Story) offsetFetch(e *entry, f event.OffsetFetch) {
	if e.kind = "offset-fetch"; e.request == nil {
		for _, p := range f.Partitions {
			e.partitions = append(e.partitions, s.partitions[p])
		}
		e.label = s.say("offset?", "ขอ offset")
		e.text = s.say("{0} asks the coordinator what it has committed.",
			"{0} ถาม coordinator ว่าเคย commit ไว้ถึงไหน", e.from.title)
		return
	}
	var found []string
	for i, offset := range f.Offsets {
		if offset >= 0 {
			e.label = "offset " + itoa(offset)
			found = append(found, e.label+s.in(e.partitions[i]))
		}
	}
	if slices.Contains(f.Unstable, true) {
		e.fail(kerr.UnstableOffsetCommit)
		e.text = s.say("The coordinator answers {0} with {1}: a transaction has an offset pending.",
			"coordinator ตอบ {0} ด้วย {1} เพราะมี offset ของ transaction รออยู่", e.to.title, e.err)
		return
	}
	if len(found) == 0 {
		e.label = s.say("none", "ไม่มี")
		e.text = s.say("The coordinator has no committed offset for {0}.",
			"coordinator ไม่มี commit ของ {0}",
			e.to.title)
		return
	}
	if len(found) > 1 {
		e.label = s.say("{0:offset}", "{0} offset", len(found))
	}
	e.text = s.say("The coordinator tells {0} that it committed {1}.",
		"coordinator ตอบ {0} ว่า commit ไว้ที่ {1}", e.to.title, strings.Join(found, ", "))
}
