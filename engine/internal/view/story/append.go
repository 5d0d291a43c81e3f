package story

import (
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// appendNarrator describes what a broker does with a batch: it appends or refuses it, syncs it, and
// moves the high watermark past it.
type appendNarrator struct {
	model   *model.Model
	words   wording
	records *recordRows
	logRows *logRows
	windows *windowRows
	logs    *logEntries
	waiting *waitingRows
	groups  *groupRows
}

func newAppendNarrator(c *common) *appendNarrator {
	return &appendNarrator{
		model:   c.model,
		words:   c.words,
		records: c.records,
		logRows: c.logRows,
		windows: c.windows,
		logs:    c.logs,
		waiting: c.waiting,
		groups:  c.groups,
	}
}

// written describes an append. Consecutive appends to one log share an entry.
func (n *appendNarrator) written(l *log) {
	e := n.logs.extend("append", l)
	l.cutting = nil
	n.logRows.claim(e, l)
	b := l.Batches[len(l.Batches)-1]
	duplicate := l.Leads() && b.HasDuplicates()
	if duplicate && e.cause != nil {
		e.cause.isDoubled = true
	}
	change := windowChange{e, b.Batch.Producer.ID}
	isNoted := len(l.appends) > 0 && l.appends[len(l.appends)-1] == change
	if change.producerID >= 0 && !isNoted {
		l.appends = append(l.appends, change)
	}
	n.records.review(e, l.partition)
	n.sayAppend(e, l, b, duplicate)
}

func (n *appendNarrator) sayAppend(e *entry, l *log, b *model.Stored, duplicate bool) {
	names := n.words.names(e.records)
	at := n.words.offsets(b.Base, b.Last) + n.words.in(l.partition)
	sender := b.Batch.Producer
	e.label = n.words.brief("+ {0}", "+ {0}", e.records)
	switch {
	case !l.Leads():
		e.weight = detail
		e.text = n.words.sayShared(e, report.Copies)
	case duplicate && sender.ID < 0:
		e.weight = harm
		e.text = n.words.say(
			"{0} cannot tell a retry from new data, so it appends {1} again, at {2}.",
			"{0} แยกไม่ออกว่าเป็นการส่งซ้ำ จึงเขียน {1} อีกครั้งที่ {2}",
			l.broker.title, names, at)
	case duplicate:
		e.weight = harm
		e.text = n.words.say(
			"{0} no longer remembers this batch, so it appends {1} again, at {2}.",
			"{0} จำ batch นี้ไม่ได้แล้ว จึงเขียน {1} อีกครั้งที่ {2}",
			l.broker.title, names, at)
	case b.Batch.Transactional:
		n.sayTransactional(e, l, b)
	case e.cause != nil && e.cause.landing != "" && len(e.cause.partitions) == 1:
		if e.cause.weight == surprise {
			e.weight = surprise
		}
		e.text = e.cause.landing
		e.cause.weight = detail
	default:
		n.sayNewBatch(e, l, b, names, at)
	}
}

// sayNewBatch explains why a leader accepts a batch as new. names lists its records, and at says
// where they are.
func (n *appendNarrator) sayNewBatch(e *entry, l *log, b *model.Stored, names, at string) {
	sender := b.Batch.Producer
	window, isKnown := l.windows[sender.ID]
	switch {
	case sender.ID >= 0 && !isKnown && sender.BaseSequence > 0:
		e.weight = surprise
		e.text = n.words.say(
			"{0} knows nothing of this producer, so it accepts seq {3}, and appends {1}{2}.",
			"{0} ยังไม่รู้จัก producer นี้ จึงยอมรับ seq {3} และเขียน {1}{2}",
			l.broker.title, names, n.words.in(l.partition), int64(sender.BaseSequence))
	case isKnown && sender.Epoch > window.epoch:
		e.weight = outcome
		e.text = n.words.say(
			"Epoch {3} starts a new window, so {0} appends {1} as new, at {2}.",
			"epoch {3} เริ่ม window ใหม่ {0} จึงเขียน {1} เป็นของใหม่ที่ {2}",
			l.broker.title, names, at, int64(sender.Epoch))
	case e.cause != nil && e.cause.isRetry:
		e.weight = outcome
		e.text = n.words.say(
			"{0} did not have {1}, so the retry writes the only copy, at {2}.",
			"{0} ยังไม่มี {1} การส่งซ้ำครั้งนี้จึงลง log เป็นชุดเดียวที่ {2}",
			l.broker.title, names, at)
	case sender.ID >= 0 && !isKnown && len(l.windows) > 0:
		e.weight = outcome
		e.text = n.words.say(
			"{0} does not know producer id {3}, so it appends {1} as new, at {2}.",
			"{0} ยังไม่รู้จัก producer id {3} จึงถือว่า {1} เป็นของใหม่ และเขียนที่ {2}",
			l.broker.title, names, at, sender.ID)
	case sender.ID >= 0 && sender.Epoch > 0:
		e.text = n.words.say(
			"In epoch {4}, {3} is new to {0}, so it appends {1} at {2}.",
			"ใน epoch {4} นี้ {0} ยังไม่เคยเห็น {3} จึงเขียน {1} ที่ {2}",
			l.broker.title, names, at, sequences(sender.BaseSequence, b.Batch.LastSequence()),
			int64(sender.Epoch))
	case sender.ID >= 0:
		e.text = n.words.say(
			"{0} appends {1} at {2}, and remembers the producer's number: {3}.",
			"{0} เขียน {1} ต่อท้ายที่ {2} และจำเลข {3} ของ producer ไว้",
			l.broker.title, n.words.namesBesideSequences(e.records), at,
			sequences(sender.BaseSequence, b.Batch.LastSequence()))
	case n.model.IsReplicated() || n.model.HasTransactions || len(n.groups.all) > 0:
		e.text = n.words.sayShared(e, report.Appends, n.words.offsets(b.Base, b.Last))
	default:
		e.text = n.words.say(
			"{0} appends {1} at {2}, and the log grows by {3} bytes.",
			"{0} เขียน {1} ต่อท้ายที่ {2} ทำให้ log โตขึ้น {3} byte",
			l.broker.title, names, at, b.Size)
	}
}

// sayTransactional writes the sentence of a leader that has appended a transaction's batch or
// marker.
func (n *appendNarrator) sayTransactional(e *entry, l *log, b *model.Stored) {
	at := n.words.offsets(b.Base, b.Last) + n.words.in(l.partition)
	var ended []*record
	for _, each := range b.Ends {
		ended = append(ended, recordsOf(l.copiesOf(each))...)
	}
	switch {
	case b.Marker() == "" && e.cause.isLate:
		e.weight = harm
		e.text = n.words.say(
			"{0} cannot tell that {1} is late, so it joins the open transaction, at {2}.",
			"{0} ไม่รู้ว่า {1} มาช้า จึงเขียนที่ {2} รวมเข้ากับ transaction ที่เปิดอยู่ตอนนี้",
			l.broker.title, n.words.names(e.records), at)
	case b.Marker() == "":
		e.text = n.words.say(
			"{0} appends {1} at {2} right away, although the transaction is still open.",
			"{0} เขียน {1} ต่อท้ายที่ {2} ทันที แม้ transaction จะยังเปิดอยู่",
			l.broker.title, n.words.names(e.records), at)
	case ended == nil:
		e.text = n.words.say(
			"{0} appends the marker at {1}; no record is waiting for it, so it does no harm.",
			"{0} เขียน marker ที่ {1} ซึ่งไม่มี record ไหนรออยู่ จึงไม่มีผลอะไร",
			l.broker.title, at)
	case b.Marker() == "commit":
		e.text = n.words.say(
			"{0} appends the commit marker at {1}, which makes {2} count.",
			"{0} เขียน commit marker ที่ {1} ทำให้ {2} มีผล",
			l.broker.title, at, n.words.names(ended))
	default:
		e.text = n.words.say(
			"{0} appends the abort marker at {1}: {2} {3} in the log, but as aborted.",
			"{0} เขียน abort marker ที่ {1} โดย {2} ยังอยู่ใน log แต่ถือว่า abort แล้ว",
			l.broker.title, at, n.words.names(ended), plural(len(ended), "stays", "stay"))
	}
}

// addRejection adds the entry of a leader that does not write the incoming batch.
func (n *appendNarrator) addRejection(kind string, l *log, why string) *entry {
	e := n.logs.add(kind, l)
	e.records = n.records.ofBatch(l.Incoming)
	n.records.leaveUnwritten(e, e.records, why)
	return e
}

// judged describes a batch that the check of its sequence and epoch keeps out of the log.
func (n *appendNarrator) judged(l *log, j trace.Judged) {
	var why string
	switch j.Verdict {
	case producer.Append.String():
		return
	case producer.Duplicate.String():
		seq := sequences(j.FirstSeq, j.LastSeq)
		e := n.addRejection("duplicate", l, n.words.say(
			"its sequence was that of an earlier batch",
			"seq ไปซ้ำกับ batch ก่อนหน้า"))
		e.label = n.words.say("seen before", "เคยรับแล้ว")
		e.text = n.words.say(
			"{0} recognises the retry of {1} by its number, {2}, and writes nothing{3}.",
			"{0} จำ {1} ได้จากเลข {2} จึงไม่เขียนซ้ำ{3}",
			l.broker.title, n.words.namesBesideSequences(e.records), seq, n.words.in(l.partition))
		stored := l.recordsIn(j.BaseOffset, j.LastOf+1)
		if len(stored) == len(e.records) && n.words.names(stored) != n.words.names(e.records) {
			e.weight = harm
			e.text = n.words.say(
				"Both have {3}, so {0} mistakes {1} for a retry of {2}, and writes nothing.",
				"{0} เห็น {3} ซ้ำ จึงเข้าใจผิดว่า {1} คือ {2} ที่ส่งมาอีกรอบ และไม่เขียน",
				l.broker.title, n.words.names(e.records), n.words.names(stored), seq)
		}
		return
	case producer.Fenced.String():
		why = n.words.say(
			"it has epoch {0}, and the producer has reached epoch {1}",
			"ยังใช้ epoch {0} ขณะที่ producer ขึ้น epoch {1} ไปแล้ว",
			int64(j.Got), int64(j.Expected))
	default:
		why = n.words.say(
			"seq {0} leaves a gap, since the next must be {1}",
			"seq {0} ทำให้ลำดับขาดช่วง ตัวถัดไปต้องเป็น {1}",
			int64(j.Got), int64(j.Expected))
		if j.Got < j.Expected {
			why = n.words.say(
				"it does not remember seq {0}, and expects {1}",
				"จำ seq {0} ไม่ได้ และกำลังรอ seq {1}",
				int64(j.Got), int64(j.Expected))
		}
	}
	n.refuse(l, why)
}

// refused describes a refusal, unless judged has done so already.
func (n *appendNarrator) refused(l *log, r trace.Refused) {
	if n.logs.ongoing("refuse", l) == nil && l.Incoming != nil {
		n.refuse(l, n.words.errorText(kerr.Code(r.Code)))
	}
}

func (n *appendNarrator) refuse(l *log, why string) {
	if l.broker.isReadingEdited() {
		return
	}
	e := n.addRejection("refuse", l, n.words.say("{0} refused it", "{0} ปฏิเสธ", l.broker.title))
	if e.cause != nil {
		e.cause.refusal = why
	}
	e.label = n.words.say("refused", "ปฏิเสธ")
	e.text = n.words.say(
		"{0} refuses {1}{2}: {3}.",
		"{0} ปฏิเสธ {1}{2} เพราะ{3}",
		l.broker.title, n.words.namesBesideSequences(e.records), n.words.in(l.partition),
		n.words.Clause(why))
}

func (n *appendNarrator) synced(l *log, upTo int64, before logSnapshot) {
	if upTo <= before.active.Synced || l.broker.starting != nil {
		return
	}
	e := n.logs.add("fsync", l)
	n.logRows.claim(e, l)
	e.label = "fsync"
	e.text = n.words.say(
		"fsync copies {1}{2} from the page cache to the disk of {0}.",
		"fsync เขียน {1}{2} จาก page cache ลง disk ของ {0} แล้ว",
		l.broker.title, n.words.names(e.records), n.words.in(l.partition))
}

// published describes a move of the high watermark. During a truncation, it is part of that entry.
func (n *appendNarrator) published(l *log, to int64, before logSnapshot) {
	from := before.highWatermark
	if to == from || l.broker.starting != nil {
		return
	}
	if l.cutting != nil {
		n.logRows.claim(l.cutting, l)
		return
	}
	e := n.logs.add("high-watermark", l)
	n.logRows.claim(e, l)
	e.label = "HW " + itoa(to)
	e.records = recordsOf(l.copiesBetween(from, to))
	n.records.review(e, l.partition)
	n.waiting.fillFetches(e, l, from)
	n.sayPublished(e, l, from, to)
}

func (n *appendNarrator) sayPublished(e *entry, l *log, from, to int64) {
	in := n.words.in(l.partition)
	switch {
	case !l.Leads():
		e.text = n.words.say(
			"{0} learns from the leader that the high watermark{1} is now {2}.",
			"{0} เพิ่งรู้จาก leader ว่า high watermark{1} เป็น {2} แล้ว",
			l.broker.title, in, to)
	case to < from || len(e.records) == 0:
		e.text = n.words.say(
			"{0} moves the high watermark{1} to {2}.",
			"{0} เลื่อน high watermark{1} ไปที่ {2}",
			l.broker.title, in, to)
	case l.isAppending() && l.broker.handling.wantsNoAck:
		e.weight = outcome
		name, verb := n.words.subject(e.records)
		e.text = n.words.say(
			"{3} {4} stored{1}, but with acks=0 {0} sends no ack, so {2} cannot know.",
			"{3} ลง log แล้ว{1} แต่ {2} ไม่รู้ผล เพราะเมื่อใช้ acks=0 จะไม่มี ack จาก {0}",
			l.broker.title, in, e.cause.from.title, name, verb)
	case len(l.fetches) == 1 && l.fetches[0].bytes < l.fetches[0].minBytes:
		e.weight = outcome
		e.text = n.words.say(
			"{3} {4} readable{1}, but the waiting fetch has only {0} of its {2} bytes.",
			"{3} ลง log{1} แล้ว แต่ fetch ที่รออยู่เพิ่งได้ {0} จาก {2} byte",
			l.fetches[0].bytes, in, l.fetches[0].minBytes, n.words.names(e.records),
			plural(len(e.records), "is", "are"))
	case len(l.partition.replicas) > 1 && !l.isAppending():
		e.weight = action
		e.text = n.words.sayShared(e, report.HighWatermarkRises, to)
	default:
		e.text = n.words.say(
			"{0} raises the high watermark{1} to {2}, so consumers can read {3}.",
			"{0} เลื่อน high watermark{1} ขึ้นเป็น {2} ทำให้ consumer อ่าน {3} ได้แล้ว",
			l.broker.title, in, to, n.words.names(e.records))
	}
}

func (n *appendNarrator) producerExpired(l *log, id int64) {
	if _, known := l.windows[id]; !known {
		return
	}
	e := n.logs.add("expire", l)
	n.windows.forget(e, l, id)
	e.label = n.words.say("forget id", "ลืม id")
	e.text = n.words.say(
		"{0} forgets producer id {2}{1}, idle for over producer.id.expiration.ms.",
		"{0} ลืม producer id {2}{1} เพราะเงียบไปนานเกิน producer.id.expiration.ms",
		l.broker.title, n.words.in(l.partition), id)
}

func (n *appendNarrator) snapshotWritten(l *log, snapshot trace.SnapshotWritten) {
	if snapshot.Producers == 0 {
		return
	}
	e := n.logs.add("snapshot", l)
	e.label = "snapshot"
	e.text = n.words.say(
		"{0} saves what it knows of {2:producer}{1} in a snapshot.",
		"{0} เก็บ window ของ producer {2} ตัว{1} ลง snapshot",
		l.broker.title, n.words.in(l.partition), snapshot.Producers)
}
