package story

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// A consumer's memory is its driver's, so the driver reports on it through the exported methods of
// this file. A consumer that is not a member is in a group of its own name.

// reader is what a consumer has read.
type reader struct {
	reads     map[place]*read
	polled    []*read           // in the order in which it processes them
	forgotten map[address]*read // what was polled at its last restart
	hasSought bool              // since its last start
	start     *event

	responses map[*partition]*event // the last fetch response, until Polled completes it
}

type address struct {
	partition *meta.Partition
	offset    int64
}

// read is a row of the table reads.
type read struct {
	id string
	by *actor
	place
	processed int
}

func (r *read) row() row { return row{"reads", r.id} }

// work is a record as a task for a group, which should do it once.
type work struct {
	group  string
	record *record
}

func (a *actor) groupName() string {
	if a.member != nil {
		return a.member.Group
	}
	return a.name
}

func (s *Story) consumer(name string) *actor {
	return s.actors[sim.Actor{Role: sim.ConsumerRole, Name: name}]
}

// StartConsumer tells of a consumer that starts or restarts. It comes before all else about it.
func (s *Story) StartConsumer(name string) {
	if s.isOff() {
		return
	}
	again, e := s.consumer(name) != nil, s.tell("start", nil)
	a := s.actor(e, sim.Actor{Role: sim.ConsumerRole, Name: name})
	e.from, e.label = a, s.say("start", "เริ่ม")
	e.text = s.say("{0} starts as a consumer.", "{0} เริ่มทำงานเป็น consumer", name)
	if !again {
		a.reader = reader{reads: map[place]*read{}, responses: map[*partition]*event{}}
	}
	if a.reader.start = e; !again {
		return
	}
	s.forgetPolled(e, a)
	s.endMembership(e, a)
	for _, p := range s.cluster.Metadata().Partitions() {
		s.hide(e, assignment(a, s.partitions[p]))
	}
	a.reader.hasSought = false
	e.label = "restart"
	e.text = s.say("{0} restarts, and forgets its position.", "{0} restart จึงลืม position เดิม", name)
	if len(e.records) > 0 {
		e.text = s.say("{0} restarts before it has processed {1}, and forgets its position.",
			"{0} restart ก่อนจะได้ process {1} และลืม position เดิม", name, s.names(e.records))
	}
}

// forgetPolled drops the records that a consumer has polled and not processed.
func (s *Story) forgetPolled(e *event, a *actor) {
	a.reader.forgotten = map[address]*read{}
	for _, r := range a.reader.polled {
		a.reader.forgotten[address{r.record.partition.Partition, r.offset}] = r
		s.set(e, r.row(), "polled", false)
		e.concern(r.record)
	}
	a.reader.polled = nil
}

// positioned tells of a consumer that sets its position in a partition.
func (s *Story) positioned(p *partition, at sim.Positioned) {
	a := s.consumer(at.Consumer.Name)
	isStart := at.Origin == sim.FromCommit || at.Origin == sim.FromReset
	if m := a.member; isStart && m != nil && m.taking != nil && m.taking.event == s.last() {
		s.startsAt(a, p, at)
		s.showGroups(s.last())
		return
	}
	e, name, end := s.tell("seek", a), a.name, s.say("the log start", "log start")
	e.partitions, e.label = []*partition{p}, "position "+itoa(at.Offset)
	if s.setPosition(e, a, p, at.Offset); at.Latest {
		end = s.say("the end of the log", "ท้าย log")
	}
	switch end = s.clause(end); at.Origin {
	case sim.FromCommit:
		e.text = s.say("{0} resumes{1} at its committed offset, {2}.",
			"{0} อ่านต่อจาก offset {2} ที่ commit ไว้{1}", name, s.in(p), at.Offset)
	case sim.FromReset:
		e.text = s.say("With nothing committed, {0} begins{1} at {3}, offset {2}.",
			"{0} ยังไม่เคย commit{1} จึงเริ่มที่{3} คือ offset {2}", name, s.in(p), at.Offset, end)
	case sim.FromOutOfRange:
		e.text = s.say("{0} gives up its position{1}, and goes to {3}, offset {2}.",
			"{0} ทิ้ง position เดิม{1} แล้วไปเริ่มที่{3} คือ offset {2}", name, s.in(p), at.Offset, end)
	default:
		a.reader.hasSought = true
		e.text = s.say("{0} seeks to offset {2}{1}, so its next poll reads from there.",
			"{0} seek ไปที่ offset {2}{1} ครั้งหน้าที่ poll จึงจะอ่านจากตรงนั้น", name, s.in(p), at.Offset)
	}
}

func (s *Story) setPosition(e *event, a *actor, p *partition, offset int64) {
	if a.member != nil {
		s.showGroups(e)
		return
	}
	s.show(e, assignment(a, p), "actor", a.id, "partition", p.id, "group", a.name,
		"position", offset, "standing", owned)
}

func assignment(a *actor, p *partition) row { return row{"assignments", a.id + "/" + p.id} }

// Skipped tells of a record that a consumer had polled before its restart, and will never process.
func (s *Story) Skipped(name string, m *meta.Partition, offset int64) {
	if s.isOff() {
		return
	}
	a, e := s.consumer(name), s.last()
	if e.kind != "skip" {
		e = s.tell("skip", a)
	}
	r := a.reader.forgotten[address{m, offset}]
	s.set(e, r.row(), "skipped", true)
	e.concern(r.record)
	e.label = s.brief("skips {0}", "ข้าม {0}", e.records)
	e.text = s.say("{0} never processes {1}, because it had already committed a later offset.",
		"{0} จะไม่ได้ process {1} อีกเลย เพราะ commit offset ที่อยู่ถัดไปไว้ก่อนแล้ว", name, s.names(e.records))
}

func (s *Story) fetch(e *event, f *sim.Fetch) {
	p := s.partitions[f.Partition]
	e.kind, e.partitions = "fetch", []*partition{p}
	if e.request == nil {
		s.setIsolation(e, e.from, f.ReadCommitted)
	} else if f.Err == nil {
		s.setHeldAt(e, f, p)
	}
	isHeldUp := e.request != nil && f.Err == nil && len(f.Batches) == 0 && s.isHeldUp(f, p.leader)
	if e.to.member != nil && f.Err == nil && len(f.Batches) == 0 && e.request.parked == nil &&
		!isHeldUp {
		e.idle = func() bool { return s.hasRead(e.to) }
		e.request.idle = e.idle
	}
	switch {
	case e.fate == dropped:
		e.label = "fetch " + itoa(f.Offset)
		e.text = s.say("{0} asks for the records from offset {2}{3}, but {1} is down.",
			"{0} ขอ record ตั้งแต่ offset {2}{3} แต่ {1} ดับอยู่",
			e.from.name, e.to.name, f.Offset, s.in(p))
	case e.request == nil:
		e.label, e.text = "fetch "+itoa(f.Offset), s.asksFor(e, p, f.Offset)
	case f.Err != nil:
		s.sayError(e, kerr.CodeOf(f.Err))
	case isHeldUp:
		s.sayHeldUp(e, p.leader)
	case len(f.Batches) == 0 && e.request.parked != nil:
		e.label = s.say("nothing", "ไม่มี")
		e.text = s.say("The max wait of {2} is over, so {0} answers {1} with no records.",
			"รอครบ max wait {2} แล้ว {0} จึงตอบ {1} โดยไม่มี record", e.from.name, e.to.name,
			duration(f.MaxWaitMs))
	case len(f.Batches) == 0 && len(s.partitions) > 1 && f.Offset >= p.leader.offsets.End:
		e.label = s.say("nothing", "ไม่มี")
		e.text = s.say("{0} has nothing new for {1}{2}.", "{0} ยังไม่มี record ใหม่ให้ {1}{2}",
			e.from.name, e.to.name, s.in(p))
	case len(f.Batches) == 0:
		e.label = s.say("nothing", "ไม่มี")
		e.text = s.say("{0} has nothing more for {1}{3} below the high watermark, {2}.",
			"{0} ไม่มีอะไรให้ {1} อ่านเพิ่ม{3} ตอนนี้ high watermark อยู่ที่ {2}",
			e.from.name, e.to.name, f.Offsets.HighWatermark, s.in(p))
	case e.to.reader.responses != nil: // a poll may take only a few records of a long log
		e.to.reader.responses[p], e.fetch = e, f
		s.returns(e, nil)
	default:
		l := p.replicas[f.Node.ID]
		d := l.sortOut(f, f.Batches[len(f.Batches)-1].LastOffset()+1)
		s.returns(e, d.sent)
		s.sayWholeBatch(e, l, f)
		s.sayDelivery(e, f, d)
	}
}

// hasRead reports whether a consumer has fetched any record in this step.
func (s *Story) hasRead(a *actor) bool {
	return slices.ContainsFunc(s.pending,
		func(e *event) bool { return e.kind == "fetch" && e.to == a && len(e.records) > 0 })
}

// sayWholeBatch tells a response that has more than the fetch asked for.
func (s *Story) sayWholeBatch(e *event, l *log, f *sim.Fetch) {
	first := f.Batches[0]
	if before := l.recordsIn(first.BaseOffset(), f.Offset); len(before) > 0 {
		e.text = s.say("{0} sends whole batches, so {1} skips {2} to read {3}.",
			"{0} ส่งทั้ง batch เสมอ ทำให้ {1} ต้องข้าม {2} ก่อนจะอ่าน {3}",
			e.from.name, e.to.name, s.names(before), s.names(e.records))
	} else if len(first) > f.MaxBytes {
		e.text = s.say("{0} sends the first batch whole, with {1}, although its {2} bytes exceed max "+
			"bytes, {3}.", "{0} ส่ง batch แรกทั้งอัน ซึ่งมี {1} แม้ขนาด {2} byte จะเกิน max bytes ที่ขอไว้ {3}",
			e.from.name, s.names(e.records), len(first), f.MaxBytes)
	}
}

// returns tells the records of a fetch response.
func (s *Story) returns(e *event, copies []*recordCopy) {
	e.records = recordsOf(copies)
	e.label = s.brief("{0}", "{0}", e.records)
	to, from, names := e.to.name, e.from.name, s.names(e.records)
	i := slices.IndexFunc(copies, func(c *recordCopy) bool { return c.duplicate })
	switch waited := e.request.parked; {
	case i >= 0 && len(copies) == 1:
		e.text = s.say("{0} reads {1} at offset {2}, unaware that it is a duplicate from a retry.",
			"{0} อ่าน {1} ที่ offset {2} โดยไม่รู้ว่าเป็นของซ้ำจากการส่งใหม่", to, names, copies[0].offset)
	case i >= 0:
		e.text = s.say("{0} reads {2} from {1}; the {3} at offset {4} is a duplicate from a retry.",
			"{0} อ่าน {2} จาก {1} โดย {3} ที่ offset {4} เป็นของซ้ำจากการส่งใหม่",
			to, from, names, copies[i].record.name, copies[i].offset)
	case waited == nil:
		e.text = s.say("{0} reads {2}{3} from {1}.", "{0} อ่าน {2}{3} จาก {1}", to, from, names,
			s.in(e.partitions[0]))
	case waited.bytes >= waited.minBytes:
		e.text = s.say("{3:byte} reach min bytes, so {1} answers the waiting fetch of {0} with {2}.",
			"มีข้อมูล {3} byte ซึ่งถึง min bytes แล้ว {1} จึงส่ง {2} ให้ {0} ทันที",
			to, from, names, waited.bytes)
	default:
		e.text = s.say("The max wait is over, so {1} answers {0} with the {3:byte} that it has: {2}.",
			"รอครบ max wait แล้ว {1} จึงส่ง {3} byte เท่าที่มีให้ {0} คือ {2}", to, from, names, waited.bytes)
	}
}

// Polled says that a consumer has taken count records of its last fetch from a partition, and has
// moved on to a position.
func (s *Story) Polled(name string, m *meta.Partition, count int, position int64) {
	if s.isOff() {
		return
	}
	a, p := s.consumer(name), s.partitions[m]
	e := a.reader.responses[p]
	if delete(a.reader.responses, p); e == nil {
		return
	}
	f := e.fetch
	d := p.replicas[f.Node.ID].sortOut(f, position)
	e.fetch = nil
	s.returns(e, d.sent)
	s.setPosition(e, a, p, position)
	for _, c := range d.kept[:min(count, len(d.kept))] {
		a.reader.polled = append(a.reader.polled, s.readOf(e, a, c, true))
	}
	s.sayDelivery(e, f, d)
}

// readOf returns the row of a copy that a consumer has been sent.
func (s *Story) readOf(e *event, a *actor, c *recordCopy, isPolled bool) *read {
	r := a.reader.reads[c.place]
	if r == nil {
		r = &read{id: s.newID("k"), by: a, place: c.place}
		a.reader.reads[c.place] = r
		s.add(e, r.row(), "actor", a.id, "record", c.record.id, "offset", c.offset, "polled", isPolled,
			"processed", 0, "repeated", false, "skipped", false)
	} else if isPolled {
		s.set(e, r.row(), "polled", true, "skipped", false)
	}
	return r
}

// Processed tells of a consumer that has processed the oldest count of its polled records.
func (s *Story) Processed(name string, count int) {
	if s.isOff() || count == 0 {
		return
	}
	a := s.consumer(name)
	e := s.tell("process", a)
	var repeated []*record
	var first, again *read // of the first of them
	for _, r := range a.reader.polled[:count] {
		task := work{a.groupName(), r.record}
		earlier := s.processed[task]
		if len(earlier) > 0 && again == nil {
			first, again = earlier[0], r
		}
		if len(earlier) > 0 {
			repeated = append(repeated, r.record)
		}
		if len(earlier) == 1 && earlier[0] != r {
			s.set(e, earlier[0].row(), "repeated", true)
		}
		r.processed++
		s.processed[task] = append(earlier, r)
		e.concern(r.record)
		s.set(e, r.row(), "polled", false, "processed", r.processed, "repeated", len(earlier) > 0)
	}
	a.reader.polled = a.reader.polled[count:]
	e.label = s.brief("process {0}", "process {0}", e.records)
	e.text = s.say("{0} processes {1}.", "{0} นำ {1} ไป process", name, s.names(e.records))
	if again == nil {
		return
	}
	why := s.clause(s.whyRepeated(first, again))
	if len(repeated) < count {
		e.text = s.say("{0} processes {1:record}, and repeats the work on {2}: {3}.",
			"{0} นำ {1} record ไป process จึงทำ {2} ซ้ำอีกรอบ เพราะ{3}", name, count, s.names(repeated), why)
		return
	}
	e.label = s.brief("redo {0}", "ทำซ้ำ {0}", repeated)
	e.text = s.say("{0} processes {1} again, and so repeats the work: {2}.",
		"{0} นำ {1} ไป process อีกรอบ จึงทำงานเดิมซ้ำ เพราะ{2}", name, s.names(repeated), why)
}

// whyRepeated ends a sentence about a record that is processed again.
func (s *Story) whyRepeated(first, again *read) string {
	switch a := again.by; {
	case first.offset != again.offset:
		return s.say("the retry put it at offset {1} as well as {0}",
			"การส่งซ้ำทำให้มีทั้งที่ offset {0} และ {1}", first.offset, again.offset)
	case a.member == nil && !a.reader.hasSought && s.hasTransactions:
		return s.say("its offset was never committed", "offset ยังไม่เคยถูก commit")
	case a.member == nil || a.reader.hasSought:
		return s.say("it has gone back to an earlier offset", "ย้อนกลับไปอ่าน offset เดิม")
	case first.by != a && a.member.standing(again.record.partition.Partition) != owned:
		return s.say("it does not know that {0} has taken over and done it",
			"ไม่รู้ว่า {0} รับช่วงไปทำแล้ว", first.by.name)
	}
	return s.say("{0} had done it, but not committed it", "{0} ทำไปแล้วแต่ยังไม่ได้ commit",
		first.by.name)
}

func (s *Story) offsetFetch(e *event, f *sim.OffsetFetch) {
	if e.kind = "offset-fetch"; e.request == nil {
		for _, p := range f.Partitions {
			e.partitions = append(e.partitions, s.partitions[p])
		}
		e.label = s.say("offset?", "ขอ offset")
		e.text = s.say("{0} asks the coordinator what it has committed.",
			"{0} ถาม coordinator ว่าเคย commit ไว้ถึงไหน", e.from.name)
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
			"coordinator ตอบ {0} ด้วย {1} เพราะมี offset ของ transaction รออยู่", e.to.name, e.err)
		return
	}
	if len(found) == 0 {
		e.label = s.say("none", "ไม่มี")
		e.text = s.say("The coordinator has no commit of {0}.", "coordinator ไม่มี commit ของ {0}",
			e.to.name)
		return
	}
	if len(found) > 1 {
		e.label = s.say("{0:offset}", "{0} offset", len(found))
	}
	e.text = s.say("The coordinator tells {0} that it committed {1}.",
		"coordinator ตอบ {0} ว่า commit ไว้ที่ {1}", e.to.name, strings.Join(found, ", "))
}
