package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// consumerNarrator describes consumers as they start, choose a position and process records.
type consumerNarrator struct {
	model       *model.Model
	words       wording
	timeline    *timeline
	tables      *tables
	actors      *actorRows
	records     *recordRows
	groups      *groupRows
	reads       *readRows
	assignments *assignmentNarrator
	members     *memberNarrator
}

func newConsumerNarrator(
	c *common,
	assignments *assignmentNarrator,
	members *memberNarrator,
) *consumerNarrator {
	return &consumerNarrator{
		model:       c.model,
		words:       c.words,
		timeline:    c.timeline,
		tables:      c.tables,
		actors:      c.actors,
		records:     c.records,
		groups:      c.groups,
		reads:       c.reads,
		assignments: assignments,
		members:     members,
	}
}

func (n *consumerNarrator) started(started event.ConsumerStarted) {
	e := n.addStart(started)
	a := e.from
	if started.IsMember {
		n.members.started(a, n.model.Run(started.Consumer))
		n.groups.show(e)
	} else if started.ReadCommitted && e.label != "restart" {
		e.weight = detail
		e.text = n.words.say(
			"{0} starts with read_committed, so it skips aborted records.",
			"{0} เริ่มทำงานแบบ read_committed จึงจะข้าม record ที่ถูก abort",
			a.title)
	}
	n.reads.setIsolation(e, a, started.ReadCommitted)
}

// addStart adds the entry of a consumer that starts or restarts.
func (n *consumerNarrator) addStart(started event.ConsumerStarted) *entry {
	name := started.Name
	again := n.actors.consumer(name) != nil
	e := n.timeline.add("start", nil)
	a := n.actors.ensure(e, event.Actor{Role: event.ConsumerRole, Name: name})
	e.from = a
	e.label = n.words.say("start", "เริ่ม")
	e.text = n.words.sayShared(e, report.ConsumerStarts, started.Topic)
	n.reads.reset(e, a)
	if !again {
		return e
	}
	e.label = "restart"
	e.weight = detail
	e.text = n.words.say(
		"{0} restarts, and forgets its position.",
		"{0} restart จึงลืม position เดิม",
		a.title)
	if len(e.records) > 0 {
		e.weight = action
		e.text = n.words.say(
			"{0} restarts before it has processed {1}, and forgets its position.",
			"{0} restart ทั้งที่ยังไม่ได้ประมวลผล {1} และลืม position เดิม",
			a.title, n.words.names(e.records))
	}
	return e
}

// exited drops what a consumer has polled and not processed.
func (n *consumerNarrator) exited(a *actor) {
	n.reads.forgetPolled(n.timeline.lastKept(), a)
	n.skipped(a)
}

// positioned describes a consumer that sets its position in a partition.
func (n *consumerNarrator) positioned(p *partition, at event.Positioned) {
	a := n.actors.consumer(at.Consumer.Name)
	isStart := at.Origin == event.FromCommit || at.Origin == event.FromReset
	m := a.member
	n.reads.noteSeek(p, at)
	if isStart && m != nil && m.taking != nil && m.taking.entry == n.timeline.last() {
		n.assignments.startsAt(a, p, at)
		n.groups.show(n.timeline.last())
		return
	}
	e := n.timeline.add("seek", a)
	name := a.title
	end := n.words.say("the start of the log", "ต้น log")
	e.partitions = []*partition{p}
	e.label = "position " + itoa(at.Offset)
	n.reads.setPosition(e, a, p, at.Offset)
	if at.Latest {
		end = n.words.say("the end of the log", "ท้าย log")
	}
	end = n.words.Clause(end)
	switch at.Origin {
	case event.FromCommit:
		e.weight = action
		e.text = n.words.sayShared(e, report.Resumes, at.Offset)
		left := p.leader.HighWatermark - at.Offset
		if left > 0 {
			e.text = n.words.say(
				"{0} resumes{1} at its committed offset, {2}, which is {3} behind the end.",
				"{0} อ่านต่อจาก offset {2} ที่ commit ไว้{1} ซึ่งตามหลังท้าย log อยู่ {3}",
				name, n.words.in(p), at.Offset, left)
		}
	case event.FromReset:
		e.weight = action
		e.text = n.words.say(
			"{0} has no saved place{1}, so it begins at {3}, offset {2}.",
			"{0} ยังไม่เคยบันทึกว่าอ่านถึงไหน{1} จึงเริ่มที่{3} คือ offset {2}",
			name, n.words.in(p), at.Offset, end)
	case event.FromOutOfRange:
		a.reader.hasSought = true
		e.weight = surprise
		e.text = n.words.sayShared(e, report.JumpsIntoLog, at.Offset, report.ResetPolicy(at))
	default:
		a.reader.hasSought = true
		e.weight = action
		e.text = n.words.sayShared(e, report.Seeks, at.Offset)
	}
}

// unstable describes a consumer that cannot start, because a transaction has an offset pending.
func (n *consumerNarrator) unstable(p *partition, u event.Unstable) {
	e := n.timeline.add("unstable", n.actors.consumer(u.Consumer.Name))
	e.partitions = []*partition{p}
	e.label = n.words.say("no position", "ไม่มี position")
	e.text = n.words.say(
		"{0} cannot start{1} yet: an open transaction may still move the committed offset.",
		"{0} ยังเริ่มอ่าน record{1} ไม่ได้ เพราะ transaction ที่เปิดอยู่อาจเปลี่ยน offset ที่ commit ไว้",
		e.from.title, n.words.in(p))
}

// skipped describes the records that a consumer has dropped, and its group will never process.
func (n *consumerNarrator) skipped(a *actor) {
	all := n.model.Consumer(a.name).Skipped
	if all == nil {
		return
	}
	e := n.timeline.add("skip", a)
	for _, r := range all {
		n.tables.set(e, a.reader.reads[r].row(), "skipped", true)
		e.concern(n.records.of(r.Record))
	}
	e.label = n.words.brief("skips {0}", "ข้าม {0}", e.records)
	e.text = n.words.sayShared(e, report.Skips)
}

// processed describes a consumer's work, and any SMS that it sends.
func (n *consumerNarrator) processed(what event.Processed) {
	if what.Count == 0 {
		return
	}
	name := what.Consumer.Name
	count := what.Count
	a := n.actors.consumer(name)
	done := n.model.Consumer(name).Done
	e := n.timeline.add("process", a)
	repeated := n.reads.showWork(e, a)
	if what.SMS {
		n.sentSMS(e, done)
	}
	e.label = n.words.brief("process {0}", "ทำ {0}", e.records)
	e.text = n.words.sayShared(e, report.Processes)
	p := e.partitions[0]
	last := done[count-1]
	switch {
	case len(e.partitions) > 1:
		e.text = n.words.say(
			"{0} processes {1} in that order, partition by partition.",
			"{0} ประมวลผล {1} ตามลำดับนี้ เพราะอ่านมาทีละ partition",
			a.title, n.words.names(e.records))
	case n.model.HasTransactions:
	case a.member != nil && a.member.Group.Lag(p.Partition) >= p.leader.HighWatermark-last.Offset:
		e.text = n.words.say(
			"{0} processes {1}, which the group counts only after a commit.",
			"{0} ประมวลผล {1} เสร็จแล้ว แต่ group จะนับก็ต่อเมื่อ commit",
			a.title, n.words.names(e.records))
	case len(a.reader.reads) == 1 && last.Record.HeldBy(p.leader.ID) > model.HeldDamaged:
		e.text = n.words.say(
			"{0} processes {1}, and the record stays in the log.",
			"{0} ประมวลผล {1} เสร็จแล้ว แต่ record ยังอยู่ใน log",
			a.title, n.words.names(e.records))
	}
	if repeated == nil {
		return
	}
	e.weight = harm
	firstRepeat := slices.IndexFunc(done, model.Work.RepeatsRecord)
	if a.reader.isReplay(done[firstRepeat]) {
		e.weight = outcome
	}
	why := n.words.Clause(n.whyRepeated(a, done[firstRepeat]))
	if len(repeated) == count {
		e.label = n.words.brief("redo {0}", "ทำซ้ำ {0}", repeated)
	}
	e.text = n.words.say(
		"{0} processes {1} again: {2}.",
		"{0} ประมวลผล {1} ซ้ำอีกรอบ เพราะ{2}",
		a.title, n.words.names(repeated), why)
}

// whyRepeated returns a clause that explains why a record is processed again.
func (n *consumerNarrator) whyRepeated(a *actor, again model.Work) string {
	first := again.Before
	switch {
	case first.Offset != again.Offset:
		return n.words.say("the retry put it in the log twice", "การส่งซ้ำทำให้ใน log มีสองชุด")
	case a.reader.hasSought || a.reader.isReplay(again):
		return n.words.say("it has gone back to an earlier offset", "ย้อนกลับไปอ่าน offset เดิม")
	case a.member == nil:
		return n.words.say(
			"no commit covered that work before the restart",
			"ก่อน restart ยังไม่ได้ commit งานส่วนนี้")
	case first.By.Name != a.name && a.member.standing(again.Record.Batch.Partition) != owned:
		return n.words.say(
			"it does not know that {0} has taken over",
			"ไม่รู้ว่า {0} รับช่วงไปทำแล้ว",
			n.words.consumerTitle(first.By.Name))
	}
	return n.words.say(
		"{0} did that work, but never committed it",
		"{0} ทำไปแล้วแต่ยังไม่ได้ commit",
		n.words.consumerTitle(first.By.Name))
}

// sentSMS describes an SMS for each record that a consumer has just processed.
func (n *consumerNarrator) sentSMS(work *entry, done []model.Work) {
	e := n.timeline.addUncaused("effect", work.from, "SMS")
	e.partitions = work.partitions
	e.records = work.records
	var repeated []*record
	for i, r := range e.records {
		if done[i].RepeatsSMS {
			repeated = append(repeated, r)
		}
		n.tables.add(e, row{"effects", n.tables.newID("x")},
			"actor", e.from.id,
			"record", r.id,
			"name", "SMS",
			"repeated", done[i].RepeatsSMS)
	}
	e.text = n.words.say(
		"{0} sends an SMS about {1}, outside Kafka.",
		"{0} ส่ง SMS เรื่อง {1} ออกไปนอก Kafka",
		e.from.title, n.words.names(e.records))
	if repeated != nil {
		e.label = n.words.say("SMS again", "SMS ซ้ำ")
		e.weight = harm
		e.text = n.words.say(
			"{0} sends the SMS about {1} again: a transaction covers only what is in Kafka.",
			"{0} ส่ง SMS เรื่อง {1} ซ้ำอีกครั้ง เพราะ transaction ครอบคลุมแค่สิ่งที่อยู่ใน Kafka",
			e.from.title, n.words.names(repeated))
	}
}
