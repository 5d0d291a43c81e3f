package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// fetchNarrator describes the fetches of consumers, and keeps the table fetches.
type fetchNarrator struct {
	model      *model.Model
	words      wording
	timeline   *timeline
	tables     *tables
	actors     *actorRows
	partitions *partitionRows
	waiting    *waitingRows
	reads      *readRows
}

func newFetchNarrator(c *common) *fetchNarrator {
	return &fetchNarrator{
		model:      c.model,
		words:      c.words,
		timeline:   c.timeline,
		tables:     c.tables,
		actors:     c.actors,
		partitions: c.partitions,
		waiting:    c.waiting,
		reads:      c.reads,
	}
}

// fetch describes a consumer's request or the broker's response.
func (n *fetchNarrator) fetch(e *entry, f event.Fetch) {
	p := n.partitions.named(f.Partition)
	e.kind = "fetch"
	e.partitions = []*partition{p}
	if e.request == nil {
		n.reads.setIsolation(e, e.from, f.ReadCommitted)
	} else if f.Err == kerr.None && f.IsPoll {
		n.setHeldAt(e, f, p)
	}
	switch {
	case e.fate == dropped:
		e.label = "fetch " + itoa(f.Offset)
		e.text = n.words.say(
			"{0} asks for the records from offset {2}{3}, but {1} is down.",
			"{0} ขอ record ตั้งแต่ offset {2}{3} แต่ {1} ดับอยู่",
			e.from.title, e.to.title, f.Offset, n.words.in(p))
	case e.request == nil:
		e.label = "fetch " + itoa(f.Offset)
		e.text = n.words.asksFor(e, p, f.Offset)
	case f.Err != kerr.None:
		if f.Err == kerr.OffsetOutOfRange && f.Offset < f.Offsets.Start {
			e.request.refusal = n.words.say(
				"the log starts at offset {0}",
				"log เริ่มที่ offset {0}",
				f.Offsets.Start)
		} else if f.Err == kerr.OffsetOutOfRange {
			e.request.refusal = n.words.say(
				"the log ends at offset {0}",
				"log จบที่ offset {0}",
				f.Offsets.End)
		}
		n.words.sayError(e, f.Err)
	case len(f.Batches) == 0:
		n.sayNothing(e, f, p)
	case f.IsPoll: // polled adds the records, because a poll may take only a few of them
		e.to.reader.responses[p] = e
		n.sayRecords(e, nil)
	default:
		l := p.replicas[n.model.Broker(f.Broker).ID]
		d := n.deliveryOf(f, f.End())
		n.sayRecords(e, d.sent)
		n.sayWholeBatch(e, l, f)
		n.sayDelivery(e, f, d)
	}
	n.showSize(e, f)
}

// sayNothing explains a response without records. A member's plain empty fetch is left out if the
// member reads from another partition in the same step.
func (n *fetchNarrator) sayNothing(e *entry, f event.Fetch, p *partition) {
	if n.isHeldUp(f, p.leader) {
		n.sayHeldUp(e, p.leader)
		return
	}
	if e.to.member != nil && e.request.parked == nil {
		e.idle = func() bool { return n.hasRead(e.to) }
		e.request.idle = e.idle
	}
	e.label = n.words.say("nothing", "ไม่มี")
	switch {
	case e.request.parked != nil:
		e.weight = outcome
		e.text = n.words.say(
			"The max wait of {2} is over, so {0} answers {1} with no records.",
			"ครบ max wait {2} ก็ยังไม่มี record ใหม่ {0} จึงส่งคำตอบเปล่าให้ {1}",
			e.from.title, e.to.title, n.words.duration(f.MaxWaitMs))
	case f.Offset >= p.leader.End:
		e.text = n.words.say(
			"{0} gets nothing new{1}: offset {2} is the end of the log.",
			"{0} ไม่ได้อะไรเพิ่ม เพราะ offset {2}{1} คือท้าย log แล้ว",
			e.to.title, n.words.in(p), f.Offset)
	default:
		e.weight = outcome
		e.text = n.words.say(
			"{0} gets nothing{1}: the log has more, but not below the high watermark, {2}.",
			"{0} ยังไม่ได้อะไร{1} แม้ใน log จะมีแล้ว เพราะ high watermark ยังอยู่ที่ {2}",
			e.to.title, n.words.in(p), f.Offsets.HighWatermark)
	}
}

// hasRead reports whether a consumer has fetched any record in this step.
func (n *fetchNarrator) hasRead(a *actor) bool {
	return n.timeline.contains(func(e *entry) bool {
		return e.kind == "fetch" && e.to == a && len(e.records) > 0
	})
}

// sayWholeBatch describes a response that whole batches make longer or shorter than asked.
func (n *fetchNarrator) sayWholeBatch(e *entry, l *log, f event.Fetch) {
	first := f.Batches[0]
	before := l.recordsIn(first.BaseOffset(), f.Offset)
	if len(before) > 0 {
		e.weight = outcome
		e.text = n.words.say(
			"{0} sends whole batches, so {1} skips {2} to read {3}.",
			"{0} ส่งทั้ง batch เสมอ ทำให้ {1} ต้องข้าม {2} ก่อนจะอ่าน {3}",
			e.from.title, e.to.title, n.words.names(before), n.words.names(e.records))
	} else if len(first) > f.MaxBytes {
		e.weight = outcome
		e.text = n.words.say(
			"{0} sends the first batch whole, although its {1} bytes exceed max bytes, {2}.",
			"{0} ส่ง batch แรกให้ทั้งก้อน แม้ขนาด {1} byte จะเกิน max bytes ที่ขอไว้ {2}",
			e.from.title, len(first), f.MaxBytes)
	} else if isFull(l, f) {
		e.weight = outcome
		e.text = n.words.say(
			"{0} gets only {1}: the next batch would exceed max bytes, {2}.",
			"{0} ได้แค่ {1} เพราะถ้ารวม batch ถัดไปจะเกิน max bytes ที่ขอไว้ {2}",
			e.to.title, n.words.names(e.records), f.MaxBytes)
	}
}

// sayRecords describes the records of a fetch response.
func (n *fetchNarrator) sayRecords(e *entry, copies []*recordCopy) {
	e.records = recordsOf(copies)
	e.weight = action
	e.label = n.words.brief("{0}", "{0}", e.records)
	to := e.to.title
	from := e.from.title
	names := n.words.names(e.records)
	i := slices.IndexFunc(copies, func(c *recordCopy) bool { return c.IsDuplicate() })
	waited := e.request.parked
	switch {
	case len(copies) == 0:
		e.text = n.words.say(
			"{0} gets no record: compaction has removed what was there.",
			"{0} ไม่ได้ record เลย เพราะ compaction ลบช่วงนั้นไปแล้ว",
			to)
	case i >= 0 && len(copies) == 1:
		e.weight = surprise
		e.text = n.words.say(
			"{0} reads {1} at offset {2}, unaware that it is a duplicate from a retry.",
			"{0} อ่าน {1} ที่ offset {2} โดยไม่รู้ว่าเป็นตัวซ้ำจากการ retry",
			to, names, copies[0].Offset())
	case i >= 0:
		e.weight = surprise
		e.text = n.words.say(
			"{0} reads {1:record}, unaware that the {2} at offset {3} is a duplicate.",
			"{0} อ่านได้ {1} record โดยไม่รู้ว่า {2} ที่ offset {3} เป็นตัวซ้ำ",
			to, len(copies), n.words.withoutArticle(copies[i].record.name), copies[i].Offset())
	case waited == nil:
		e.text = n.words.say(
			"{0} reads {1} from {2}{3}.",
			"{0} อ่าน {1} จาก {2}{3}",
			to, names, n.words.offsets(copies[0].Offset(), copies[len(copies)-1].Offset()),
			n.words.in(e.partitions[0]))
	case waited.minBytes == 1:
		e.weight = outcome
		e.text = n.words.say(
			"The fetch was waiting, so {0} gets {1} at once, without asking again.",
			"fetch รออยู่แล้ว {0} จึงได้ {1} ทันทีที่อ่านได้",
			to, names)
	case waited.bytes >= waited.minBytes:
		e.weight = outcome
		e.text = n.words.say(
			"{3:byte} reach min bytes, so {1} sends {2} to {0} at once.",
			"มีข้อมูล {3} byte ซึ่งถึง min bytes แล้ว {1} จึงส่ง {2} ให้ {0} ทันที",
			to, from, names, waited.bytes)
	default:
		e.weight = outcome
		e.text = n.words.say(
			"The max wait is over, so {1} answers {0} with what it has: {2}.",
			"รอครบ max wait แล้ว {1} จึงส่งเท่าที่มีให้ {0} คือ {2}",
			to, from, names)
	}
}

// polled completes the response from which a consumer has taken records.
func (n *fetchNarrator) polled(p *partition, poll event.Polled) {
	a := n.actors.consumer(poll.Consumer.Name)
	e := a.reader.responses[p]
	delete(a.reader.responses, p)
	if e == nil {
		return
	}
	d := n.deliveryOf(poll.Fetch, poll.Position)
	n.sayRecords(e, d.sent)
	n.reads.setPosition(e, a, p, poll.Position)
	for _, c := range d.kept {
		n.reads.ensure(e, a, c, true)
	}
	n.sayDelivery(e, poll.Fetch, d)
}

// parked describes a fetch that waits for records.
func (n *fetchNarrator) parked(request *entry, f event.Fetch) {
	e := n.waiting.addEntry(request)
	a := request.to
	p := request.parked
	l := n.partitions.named(f.Partition).replicas[n.model.Broker(f.Broker).ID]
	l.fetches = append(l.fetches, p)
	p.offset = f.Offset
	p.bytes = l.BytesIn(f.Offset, l.HighWatermark)
	p.readsCommitted = f.ReadCommitted
	if p.readsCommitted && n.model.HasTransactions {
		p.bytes = l.BytesIn(f.Offset, l.LastStable)
	}
	p.minBytes = int64(min(f.MinBytes, f.MaxBytes))
	e.text = n.words.say(
		"{0} has {1} of the {2:byte} wanted, so the fetch waits for up to {3}.",
		"{0} มีข้อมูล {1} จาก {2} byte ที่ขอ จึงให้ fetch รอได้ไม่เกิน {3}",
		a.title, p.bytes, p.minBytes, n.words.duration(f.MaxWaitMs))
	next := l.recordsIn(f.Offset, f.Offset+1)
	if p.bytes == 0 && n.isHeldUp(f, l) {
		e.text = n.words.say(
			"The fetch waits, because read_committed cannot pass {0}.",
			"fetch ต้องรอ เพราะ read_committed ติด{0}",
			n.words.Clause(n.words.obstacle(l)))
	} else if len(next) > 0 && p.bytes == 0 {
		e.text = n.words.say(
			"The high watermark has not passed {0} yet, so the fetch waits.",
			"high watermark ยังไม่ผ่าน {0} ทำให้ fetch ต้องรอ",
			next[0].name)
	} else if p.minBytes == 1 {
		e.text = n.words.say(
			"{0} has nothing new, so it holds the fetch for up to {1}.",
			"{0} ยังไม่มี record ใหม่ จึงให้ fetch รอได้ไม่เกิน {1}",
			a.title, n.words.duration(f.MaxWaitMs))
	}
	n.waiting.add(e, request, p.bytes, p.minBytes)
}
