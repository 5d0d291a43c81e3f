package report

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// The headlines about a record that cannot be processed, a client that dies, and offsets that are
// reset or gone.

func (h *Headlines) followIncidents(e event.Event) {
	switch what := e.What.(type) {
	case event.ProcessingFailed:
		h.noteFailure(what)
	case event.Completed:
		h.noteDeadLetter(h.model.Record(what.Records[0]))
	case event.ProducerKilled:
		if h.model.Producer(what.Name).SendsDeadLetters {
			return // the end of its consumer is the news
		}
		h.begin("")
		if len(what.Records) > 0 {
			h.abandoned = h.recordsOf(what.Records)
			h.lastHarmMs = e.TimeMs
		}
	case event.ConsumerThrew:
		h.lastThrown = what
	case event.ConsumerExited:
		if h.lastThrown.Fatal && h.lastThrown.Consumer == what.Consumer {
			h.noteFatal(h.lastThrown)
		}
	case event.OffsetsReset:
		h.noteReset(what)
	case event.GroupChanged:
		if what.Kind == group.GroupDeleted {
			h.noteExpiry(h.model.Group(what.Group.Name))
		}
	case event.CoordinatorLoaded:
		h.noteLostCommits(e.Broker)
	case event.Positioned:
		if h.model.Run(what.Consumer).Group == h.resetGroup {
			h.incident = Headline{} // the next consumer has come
		}
		h.noteFreshStart(h.model.Partition(e.Partition), what)
	}
}

func (h *Headlines) setIncident(lead, rest string) {
	h.incident = Headline{lead, rest}
	h.resetGroup = nil
	h.lastHarmMs = h.model.NowMs
}

// noteFatal follows the exit of a consumer that has got an exception.
func (h *Headlines) noteFatal(x event.ConsumerThrew) {
	why, _ := h.whyThrown(x)
	other := memberWithOtherAssignors(h.model.Run(x.Consumer))
	if x.Err == kerr.InconsistentGroupProtocol && other != nil && !other.Group.UsesConsumerProtocol {
		why = h.say("the group still had a member that offered only {0} (partition.assignment.strategy)",
			"group ยังมี member ที่รองรับแค่ {0} (partition.assignment.strategy)", other.Settings.Assignor)
	}
	h.setIncident(
		h.say("Consumer {0} exited on {1}:", "consumer {0} หยุดทำงานเพราะ {1}:",
			x.Consumer.Name, x.Exception),
		h.say("{0}.", "{0}", strings.TrimSpace(why)))
}

// memberWithOtherAssignors returns a listed member that shares no assignor with a run, or nil.
func memberWithOtherAssignors(run *model.Run) *model.Run {
	own := strings.Split(run.Settings.Assignor, ",")
	isOwn := func(name string) bool { return slices.Contains(own, name) }
	for _, l := range run.Group.Listed {
		if !slices.ContainsFunc(strings.Split(l.Member.Settings.Assignor, ","), isOwn) {
			return l.Member
		}
	}
	return nil
}

func (h *Headlines) noteFailure(e event.ProcessingFailed) {
	if e.Policy != event.SkipOnError {
		return
	}
	failed := h.model.Consumer(e.Consumer.Name).Released[0].Record
	h.whySkipped = h.say("consumer {0} failed to process {1}, and went on without it.",
		"consumer {0} ประมวลผล {1} ไม่สำเร็จ จึงข้ามไปทำตัวถัดไป", e.Consumer.Name, recordName(failed))
	h.lastHarmMs = h.model.NowMs
}

// noteDeadLetter follows a record's callback, which may be the ack of a dead letter.
func (h *Headlines) noteDeadLetter(r *model.Record) {
	if !r.From.SendsDeadLetters || r.Failed() {
		return
	}
	consumer := strings.TrimSuffix(r.From.Name, event.DeadLetterSuffix)
	h.setIncident(
		h.say("The record {0} is a dead letter:", "record {0} กลายเป็น dead letter:", recordName(r)),
		h.say("consumer {0} failed to process it, sent it to {1}, and went on.",
			"consumer {0} ประมวลผลไม่สำเร็จ จึงส่งเข้า {1} แล้วทำตัวถัดไป", consumer, r.Topic.Name))
}

func (h *Headlines) noteReset(e event.OffsetsReset) {
	say := func(en, th string) string { return h.say(en, th, e.Group) }
	h.begin("")
	h.whySkipped = ""
	if e.Err != kerr.None {
		why := h.say("the answer was {0}.", "ได้คำตอบว่า {0}", fault.CodeName(e.Err))
		if e.Err == kerr.NonEmptyGroup {
			why = say("it still had members, which must leave or time out first.",
				"ตอนนั้นยังมี member อยู่ ต้องให้ทุกตัวออกหรือหมด session ก่อน")
		}
		h.setIncident(say("The offsets of group “{0}” were not reset:",
			"reset offset ของ group {0} ไม่ได้:"), why)
		return
	}
	h.setIncident(say("The offsets of group “{0}” were reset:", "reset offset ของ group {0} แล้ว:"),
		say("its next consumer starts from them.", "consumer ตัวถัดไปจะเริ่มอ่านจากตรงนั้น"))
	h.resetGroup = h.model.Group(e.Group)
	for _, name := range e.Partitions {
		if h.resetGroup.SkippedByLeap(h.model.Partition(name)) != nil {
			h.whySkipped = say("a reset moved the offsets of group “{0}” past unprocessed records.",
				"การ reset เลื่อน offset ของ group {0} ข้าม record ที่ยังไม่ได้ประมวลผล")
		}
	}
}

// commitOf identifies a group's commit in a partition.
type commitOf struct {
	group     *model.Group
	partition *model.Partition
}

func (h *Headlines) noteExpiry(g *model.Group) {
	say := func(en, th string) string { return h.say(en, th, g.Name) }
	lost := g.LostCommits()
	if lost == nil {
		return
	}
	for _, p := range lost {
		h.whyNoCommit[commitOf{g, p}] = say("the offsets of group “{0}” had expired",
			"offset ของ group {0} หมดอายุไปแล้ว")
	}
	h.begin("")
	h.setIncident(say("The offsets of group “{0}” expired:", "offset ของ group {0} หมดอายุ:"),
		say("it was idle for offsets.retention.minutes. Without a commit, auto.offset.reset decides "+
			"where it starts.",
			"ไม่ได้ใช้งานจนครบ offsets.retention.minutes เมื่อไม่มี commit จะเริ่มอ่านตาม auto.offset.reset"))
}

func (h *Headlines) noteLostCommits(coordinator string) {
	for _, g := range h.model.AllGroups() {
		say := func(en, th string) string { return h.say(en, th, g.Name, coordinator) }
		for _, p := range g.LostCommits() {
			h.whyNoCommit[commitOf{g, p}] = say("the brokers had lost the commits of group “{0}”",
				"broker ทำ commit ของ group {0} หาย")
			h.setIncident(say("Commits of group “{0}” were lost:", "commit ของ group {0} หาย:"),
				say("broker {1} became the coordinator, and its copy of __consumer_offsets lacked them.",
					"broker {1} ขึ้นเป็น coordinator โดยที่สำเนา __consumer_offsets ของตัวเองไม่ครบ"))
		}
	}
}

// noteFreshStart follows a consumer that finds no commit where its group has had one.
func (h *Headlines) noteFreshStart(p *model.Partition, at event.Positioned) {
	g := h.model.Run(at.Consumer).Group
	why := h.whyNoCommit[commitOf{g, p}]
	if why == "" || at.Origin != event.FromReset {
		return
	}
	say := func(en, th string) string { return h.say(en, th, at.Consumer.Name, why) }
	if g.Leap(p) > 0 {
		h.whySkipped = say("{1}, so auto.offset.reset moved consumer {0} ahead.",
			"{1} auto.offset.reset จึงพา consumer {0} กระโดดไปข้างหน้า")
	} else if g.Leap(p) < 0 && !at.Latest {
		h.setIncident(say("Consumer {0} started from the beginning:", "consumer {0} เริ่มอ่านใหม่ตั้งแต่ต้น:"),
			say("{1}, and it has auto.offset.reset=earliest.", "{1} และตั้ง auto.offset.reset=earliest ไว้"))
	}
}

func (h *Headlines) killedProducer() (none Headline) {
	if h.abandoned == nil {
		return none
	}
	unwritten := 0
	for _, r := range h.abandoned {
		if r.Fate() == model.NotWritten {
			unwritten++
		}
	}
	rest := h.say("{0:record} reached no log, and no callback reports that.",
		"มี {0} record ที่ไปไม่ถึง log และไม่มี callback มาบอกแอป", unwritten)
	if unwritten == 0 {
		rest = h.say("everything reached a log, but no callback reports that.",
			"ทุกตัวไปถึง log แล้ว แต่ไม่มี callback มาบอกแอป")
	}
	return Headline{
		Lead: h.say("Producer {0} died with {1:record} in its buffer:",
			"producer {0} ตายไปพร้อมกับ {1} record ใน buffer:", h.abandoned[0].From.Name, len(h.abandoned)),
		Rest: rest,
	}
}

func (h *Headlines) stuckConsumer() (none Headline) {
	for _, c := range h.model.Consumers {
		stuck, isStuck := c.Stuck()
		if !isStuck || c.Frozen {
			continue
		}
		p := stuck.Record.Partition
		return Headline{
			Lead: h.say("Consumer {0} is stuck on {1}:", "consumer {0} ติดอยู่ที่ {1}:",
				c.Name, recordName(stuck.Record)),
			Rest: h.say("processing it fails at every attempt, and all later records of {0} must wait.",
				"ลองประมวลผลกี่ครั้งก็ไม่สำเร็จ record ถัดไปทั้งหมดใน {0} จึงต้องรอ", p.ShortName()),
		}
	}
	return none
}
