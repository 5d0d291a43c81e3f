package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// observeLog follows an event of one replica.
func (s *Story) observeLog(l *log, e any) {
	switch e := e.(type) {
	case replica.Truncated:
		s.truncated(l, e)
	case event.Damaged:
		s.damaged(l)
	}
	if s.before.segments == 0 { // it is being created
		return
	}
	switch e := e.(type) {
	case trace.Judged:
		s.judged(l, e)
	case trace.Refused:
		s.refused(l, e)
	case trace.Written:
		s.written(l)
	case trace.Synced:
		s.synced(l, e.UpTo)
	case trace.Published:
		s.published(l, e.HighWatermark)
	case trace.Rolled:
		s.rolled(l)
	case trace.SegmentDeleted:
		s.segmentDeleted(l, e)
	case trace.Truncated:
		s.cutFile(l)
	case trace.SwapStep:
		if l.swapStep = e.Step; e.Step == "done" {
			l.swapStep = ""
		}
	case trace.SegmentSwapped:
		if l.compaction == nil {
			l.compaction = s.tellAt("compact", l)
			l.resumed = l.broker.starting != nil
		}
	case trace.SwapDiscarded:
		discarded := s.tellAt("compact", l)
		discarded.label = s.say("discard", "ทิ้งสำเนา")
		discarded.text = s.say(
			"{0} deletes the unfinished .cleaned copy{1}, and keeps the old segments.",
			"{0} ทิ้งสำเนา .cleaned ที่ยังไม่เสร็จ{1} และใช้ segment เดิมต่อ", l.broker.title, s.in(l.partition))
	case trace.SnapshotWritten:
		saved := s.tellAt("snapshot", l)
		saved.label = "snapshot"
		saved.text = s.say("{0} saves what it knows of {2:producer}{1} in a snapshot.",
			"{0} เก็บ window ของ producer {2} ตัว{1} ลง snapshot",
			l.broker.title, s.in(l.partition), e.Producers)
	case trace.ProducerExpired:
		s.expired(l, e.Producer)
	case event.Rewritten:
		s.compacted(l)
	case event.Compacted:
		if e.Skipped && l.Up {
			s.kept(l, l.WhyNotCompacted())
		}
	case event.Retained:
		if !e.Deleted {
			s.kept(l, l.WhyRetained())
		}
	case event.LookedUp:
		if e.Err == kerr.None {
			s.lookedUp(l, e)
		}
	case event.Replicated:
		s.fetched(l, e)
		s.settle()
	}
}

// tellAt adds a local event of a replica.
func (s *Story) tellAt(kind string, l *log) *entry {
	e := s.tell(kind, l.broker)
	e.partitions = []*partition{l.partition}
	s.touch(e, l)
	return e
}

// ongoing returns the last event if it is of this kind and replica, and else nil.
func (s *Story) ongoing(kind string, l *log) *entry {
	if e := s.last(); e != nil && e == l.latest && e.kind == kind {
		return e
	}
	return nil
}

// extend continues the last event if it is of this kind and replica, and else adds one.
func (s *Story) extend(kind string, l *log) *entry {
	if e := s.ongoing(kind, l); e != nil {
		return e
	}
	return s.tellAt(kind, l)
}

func (s *Story) written(l *log) {
	e := s.extend("append", l)
	l.cutting = nil
	s.claim(e, l)
	b := l.Batches[len(l.Batches)-1]
	duplicate := l.Leads() && b.HasDuplicates()
	if duplicate && e.cause != nil {
		e.cause.isDoubled = true
	}
	if change := (windowChange{e, b.Batch.Producer.ID}); b.Batch.Producer.ID >= 0 &&
		(len(l.appends) == 0 || l.appends[len(l.appends)-1] != change) {
		l.appends = append(l.appends, change)
	}
	s.review(e, l.partition)
	s.sayAppend(e, l, b, duplicate)
}

func (s *Story) sayAppend(e *entry, l *log, b *model.Stored, duplicate bool) {
	names, at := s.names(e.records), s.offsets(b.Base, b.Last)+s.in(l.partition)
	sender := b.Batch.Producer
	window, isKnown := l.windows[sender.ID]
	switch e.label = s.brief("+ {0}", "+ {0}", e.records); {
	case !l.Leads():
		e.weight = detail
		e.text = s.say("{0} copies {1} from the leader into its own log{2}.",
			"{0} คัดลอก {1} จาก leader ลง log ของตัวเอง{2}", l.broker.title, names, s.in(l.partition))
	case duplicate && sender.ID < 0:
		e.weight = harm
		e.text = s.say("{0} cannot tell a retry from new data, so it appends {1} again, at {2}.",
			"{0} แยกไม่ออกว่าเป็นการส่งซ้ำ จึงเขียน {1} อีกครั้งที่ {2}", l.broker.title, names, at)
	case duplicate:
		e.weight = harm
		e.text = s.say("{0} no longer remembers this batch, so it appends {1} again, at {2}.",
			"{0} จำ batch นี้ไม่ได้แล้ว จึงเขียน {1} อีกครั้งที่ {2}", l.broker.title, names, at)
	case b.Batch.Transactional:
		s.sayTransactional(e, l, b)
	case e.cause != nil && e.cause.landing != "" && len(e.cause.partitions) == 1:
		if e.cause.weight == surprise {
			e.weight = surprise
		}
		e.text, e.cause.weight = e.cause.landing, detail
	case sender.ID >= 0 && !isKnown && sender.BaseSequence > 0:
		e.weight = surprise
		e.text = s.say("{0} knows nothing of this producer, so it accepts seq {3}, and appends {1}{2}.",
			"{0} ยังไม่รู้จัก producer นี้ จึงยอมรับ seq {3} และเขียน {1}{2}",
			l.broker.title, names, s.in(l.partition), int64(sender.BaseSequence))
	case isKnown && sender.Epoch > window.epoch:
		e.weight = outcome
		e.text = s.say("Epoch {3} starts a new window, so {0} appends {1} as new, at {2}.",
			"epoch {3} เริ่ม window ใหม่ {0} จึงเขียน {1} เป็นของใหม่ที่ {2}",
			l.broker.title, names, at, int64(sender.Epoch))
	case e.cause != nil && e.cause.isRetry:
		e.weight = outcome
		e.text = s.say("{0} did not have {1}, so the retry writes the only copy, at {2}.",
			"{0} ยังไม่มี {1} การส่งซ้ำครั้งนี้จึงลง log เป็นชุดเดียวที่ {2}", l.broker.title, names, at)
	case sender.ID >= 0 && !isKnown && len(l.windows) > 0:
		e.weight = outcome
		e.text = s.say("{0} does not know producer id {3}, so it appends {1} as new, at {2}.",
			"{0} ยังไม่รู้จัก producer id {3} จึงถือว่า {1} เป็นของใหม่ และเขียนที่ {2}",
			l.broker.title, names, at, sender.ID)
	case sender.ID >= 0 && sender.Epoch > 0:
		e.text = s.say("In epoch {4}, {3} is new to {0}, so it appends {1} at {2}.",
			"ใน epoch {4} นี้ {0} ยังไม่เคยเห็น {3} จึงเขียน {1} ที่ {2}",
			l.broker.title, names, at, sequences(sender.BaseSequence, b.Batch.LastSequence()),
			int64(sender.Epoch))
	case sender.ID >= 0:
		e.text = s.say("{0} appends {1} at {2}, and remembers the producer's number: {3}.",
			"{0} เขียน {1} ต่อท้ายที่ {2} และจำเลข {3} ของ producer ไว้",
			l.broker.title, names, at, sequences(sender.BaseSequence, b.Batch.LastSequence()))
	case s.model.IsReplicated() || s.model.HasTransactions || len(s.groups) > 0:
		e.text = s.say("{0} appends {1} at {2}.", "{0} เขียน {1} ต่อท้ายที่ {2}", l.broker.title, names, at)
	default:
		e.text = s.say("{0} appends {1} at {2}, and the log grows by {3} bytes.",
			"{0} เขียน {1} ต่อท้ายที่ {2} ทำให้ log โตขึ้น {3} byte", l.broker.title, names, at, b.Size)
	}
}

// rejects adds the event of a leader writing nothing.
func (s *Story) rejects(kind string, l *log, why string) *entry {
	e := s.tellAt(kind, l)
	e.records = s.sent[l.Incoming]
	s.leaveUnwritten(e, e.records, why)
	return e
}

func (s *Story) judged(l *log, j trace.Judged) {
	var why string
	switch j.Verdict {
	case producer.Append.String():
		return
	case producer.Duplicate.String():
		seq := sequences(j.FirstSeq, j.LastSeq)
		e := s.rejects("duplicate", l, s.say("its sequence was that of an earlier batch",
			"seq ไปซ้ำกับ batch ก่อนหน้า"))
		e.label = s.say("seen before", "เคยรับแล้ว")
		e.text = s.say("{0} recognises the retry of {1} by its number, {2}, and writes nothing{3}.",
			"{0} จำ {1} ได้จากเลข {2} จึงไม่เขียนซ้ำ{3}",
			l.broker.title, s.names(e.records), seq, s.in(l.partition))
		stored := s.recordsIn(l, j.BaseOffset, j.LastOf+1)
		if len(stored) == len(e.records) && s.names(stored) != s.names(e.records) {
			e.weight = harm
			e.text = s.say("Both have {3}, so {0} mistakes {1} for a retry of {2}, and writes nothing.",
				"{0} เห็น {3} ซ้ำ จึงเข้าใจผิดว่า {1} คือ {2} ที่ส่งมาอีกรอบ และไม่เขียน",
				l.broker.title, s.names(e.records), s.names(stored), seq)
		}
		return
	case producer.Fenced.String():
		why = s.say("it has epoch {0}, and the producer has reached epoch {1}",
			"ยังใช้ epoch {0} ขณะที่ producer ขึ้น epoch {1} ไปแล้ว", int64(j.Got), int64(j.Expected))
	default:
		why = s.say("seq {0} leaves a gap, since the next must be {1}",
			"seq {0} ทำให้ลำดับขาดช่วง ตัวถัดไปต้องเป็น {1}", int64(j.Got), int64(j.Expected))
		if j.Got < j.Expected {
			why = s.say("it does not remember seq {0}, and expects {1}",
				"จำ seq {0} ไม่ได้ และกำลังรอ seq {1}", int64(j.Got), int64(j.Expected))
		}
	}
	s.refuse(l, why)
}

func (s *Story) refused(l *log, r trace.Refused) {
	if s.ongoing("refuse", l) == nil && l.Incoming != nil {
		s.refuse(l, s.errorText(kerr.Code(r.Code)))
	}
}

func (s *Story) refuse(l *log, why string) {
	e := s.rejects("refuse", l, s.say("{0} refused it", "{0} ปฏิเสธ", l.broker.title))
	if e.cause != nil {
		e.cause.refusal = why
	}
	e.label = s.say("refused", "ปฏิเสธ")
	e.text = s.say("{0} refuses {1}{2}: {3}.", "{0} ปฏิเสธ {1}{2} เพราะ{3}",
		l.broker.title, s.names(e.records), s.in(l.partition), s.words.Clause(why))
}

func (s *Story) synced(l *log, upTo int64) {
	if upTo <= s.before.active.Synced || l.broker.starting != nil {
		return
	}
	e := s.tellAt("fsync", l)
	s.claim(e, l)
	e.label = "fsync"
	e.text = s.say("fsync copies {1}{2} from the page cache to the disk of {0}.",
		"fsync เขียน {1}{2} จาก page cache ลง disk ของ {0} แล้ว",
		l.broker.title, s.names(e.records), s.in(l.partition))
}

func (s *Story) published(l *log, to int64) {
	from := s.before.highWatermark
	if to == from || l.broker.starting != nil {
		return
	}
	if e := l.cutting; e != nil {
		s.claim(e, l)
		return
	}
	e := s.tellAt("high-watermark", l)
	s.claim(e, l)
	e.label, e.records = "HW "+itoa(to), recordsOf(s.copiesBetween(l, from, to))
	s.review(e, l.partition)
	s.fillFetches(e, l, from)
	switch in := s.in(l.partition); {
	case !l.Leads():
		e.text = s.say("{0} learns from the leader that the high watermark{1} is now {2}.",
			"{0} เพิ่งรู้จาก leader ว่า high watermark{1} เป็น {2} แล้ว", l.broker.title, in, to)
	case to < from || len(e.records) == 0:
		e.text = s.say("{0} moves the high watermark{1} to {2}.", "{0} เลื่อน high watermark{1} ไปที่ {2}",
			l.broker.title, in, to)
	case l.isAppending() && l.broker.handling.wantsNoAck:
		e.weight = outcome
		e.text = s.say("{3} {4} stored{1}, but with acks=0 {0} sends no ack, so {2} cannot know.",
			"{3} ลง log แล้ว{1} แต่ {2} ไม่รู้ผล เพราะเมื่อใช้ acks=0 จะไม่มี ack จาก {0}",
			l.broker.title, in, e.cause.from.title, s.names(e.records), plural(len(e.records), "is",
				"are"))
	case len(l.fetches) == 1 && l.fetches[0].bytes < l.fetches[0].minBytes:
		e.weight = outcome
		e.text = s.say("{3} {4} readable{1}, but the waiting fetch has only {0} of its {2} bytes.",
			"{3} ลง log{1} แล้ว แต่ fetch ที่รออยู่เพิ่งได้ {0} จาก {2} byte", l.fetches[0].bytes, in,
			l.fetches[0].minBytes, s.names(e.records), plural(len(e.records), "is", "are"))
	case len(l.partition.replicas) > 1 && !l.isAppending():
		e.weight = action
		e.text = s.say("Every in-sync replica has {3}, so {0} raises the high watermark{1} to {2}.",
			"ทุกตัวใน ISR มี {3} แล้ว {0} จึงเลื่อน high watermark{1} ขึ้นเป็น {2}",
			l.broker.title, in, to, s.names(e.records))
	default:
		e.text = s.say("{0} raises the high watermark{1} to {2}, so consumers can read {3}.",
			"{0} เลื่อน high watermark{1} ขึ้นเป็น {2} ทำให้ consumer อ่าน {3} ได้แล้ว",
			l.broker.title, in, to, s.names(e.records))
	}
}

func (s *Story) expired(l *log, id int64) {
	if _, known := l.windows[id]; !known {
		return
	}
	e := s.tellAt("expire", l)
	s.forgetWindow(e, l, id)
	e.label = s.say("forget id", "ลืม id")
	e.text = s.say("{0} forgets producer id {2}{1}, idle for over producer.id.expiration.ms.",
		"{0} ลืม producer id {2}{1} เพราะเงียบไปนานเกิน producer.id.expiration.ms",
		l.broker.title, s.in(l.partition), id)
}

func (s *Story) rolled(l *log) {
	e := s.tellAt("roll", l)
	e.label = s.say("roll", "segment ใหม่")
	var why string
	if l.rolling = e; l.isAppending() {
		l.rolling, e.weight = nil, outcome
		e.label, why = s.whyFull(l)
	}
	s.claim(e, l)
	s.sayRoll(e, l, why)
}

// isAppending reports whether the broker is handling a message that brings this log a batch.
func (l *log) isAppending() bool {
	m := l.broker.handling
	return m != nil && ((m.kind == "produce" || m.kind == "write-marker") && l.Leads() ||
		m.kind == "replica-fetch" && !l.Leads())
}

func (s *Story) sayRoll(e *entry, l *log, why string) {
	e.text = s.say("{0} starts a new segment{1} at offset {2}: {3}.",
		"{0} เริ่ม segment ใหม่ที่ offset {2}{1} เพราะ{3}",
		l.broker.title, s.in(l.partition), l.Active().Base, s.words.Clause(why))
	if why == "" {
		e.text = s.say("{0} closes its segment{1}, and starts a new one at offset {2}.",
			"{0} ปิด segment เดิม{1} แล้วเริ่มอันใหม่ที่ offset {2}",
			l.broker.title, s.in(l.partition), l.Active().Base)
	}
}

// whyFull says which limit keeps the incoming batch out of the active segment. The released trace
// event has no reason, so this follows segment.Log.shouldRoll.
func (s *Story) whyFull(l *log) (label, why string) {
	old := s.before.active
	size, limits, batches := l.NextSize(), l.Partition.Topic.Settings, l.From(old.Base)
	switch {
	case old.Size+size > limits.SegmentBytes:
		return s.say("roll: full", "roll: เต็ม"), s.say(
			"{0} + {1} bytes would exceed segment.bytes, {2}",
			"{0} + {1} byte จะเกิน segment.bytes ที่ตั้งไว้ {2}", old.Size, size, limits.SegmentBytes)
	case len(batches) > 0 && s.nowMs-slices.Max(batches[0].Batch.TimesMs) > limits.SegmentMs:
		return s.say("roll: too old",
				"roll: เก่าเกิน"), s.say("the previous segment is older than segment.ms, {0}",
				"อันเดิมมีอายุเกิน segment.ms ที่ตั้งไว้ {0}", s.duration(limits.SegmentMs))
	}
	return "roll: index",
		s.say("the index of the previous segment is full", "index ของอันเดิมเต็มแล้ว")
}
