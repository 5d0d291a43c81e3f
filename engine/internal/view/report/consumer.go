package report

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

func (r *Reporter) observeConsumer(p *model.Partition, what any) {
	switch what := what.(type) {
	case event.ConsumerStarted:
		if r.consumer(what.Consumer); what.IsMember {
			r.tell("start", "{0} starts, and will join the group {3} to read {4}.",
				"{0} เริ่มทำงาน และจะเข้า group {3} เพื่ออ่าน {4}", what.Group, what.Topic)
		} else {
			r.tell("start", "{0} starts, and will read {3} by itself.", "{0} เริ่มทำงาน และจะอ่าน {3} ตัวเดียว",
				what.Topic)
		}
	case event.RateChanged:
		r.consumer(what.Consumer)
		r.tell("rate", "From now on, {0} processes {3}.",
			"จากนี้ {0} ประมวลผลได้{3}", r.perSecond(what.Rate))
	case event.ConsumerKilled:
		c := r.consumer(what.Consumer)
		r.tell("kill", "{0} dies, without a last commit or a word to anyone.",
			"{0} ตายกะทันหัน โดยไม่ได้ commit ครั้งสุดท้ายและไม่ได้บอกใคร")
		r.skipped(c)
	case event.ConsumerExited:
		c := r.consumer(what.Consumer)
		r.tell("stop", "{0} closes, and reads no more.", "{0} ปิดตัวลงและไม่อ่านต่อแล้ว")
		r.skipped(c)
	case event.ConsumerThrew:
		r.consumer(what.Consumer)
		r.threw(what)
	case event.Positioned:
		c := r.consumer(what.Consumer)
		r.positioned(p, what)
		isReset := what.Origin == event.FromReset || what.Origin == event.FromOutOfRange
		if leap := c.Group.Leap(p); isReset && leap > 0 {
			r.tell("skip", "SKIPPED: that takes {0} past {3:offset} of {4}, without doing the work.",
				"SKIPPED: {0} จึงข้าม {3} offset ของ {4} ไปโดยไม่ได้ประมวลผล", leap, p.Name)
		}
	case event.Message:
		if q, ok := what.Body.(event.OffsetQuery); ok && q.Err == kerr.OffsetNotAvailable {
			r.actor, r.partitions = what.To, []*model.Partition{r.model.Partition(q.Partition)}
			it := r.tell("retry",
				"{0} cannot find the end of {1} yet: the new leader's high watermark is still "+
					"behind ({3}).",
				"{0} ยังหาท้าย log ของ {1} ไม่ได้ เพราะ high watermark ของ leader ใหม่ยังตามไม่ทัน ({3})",
				q.Err.String())
			it.Recurs, it.Error = true, q.Err.String()
		}
	case event.Processed:
		r.processed(r.consumer(what.Consumer))
	case event.Committed:
		if r.consumer(what.Consumer); what.Auto && what.Err != kerr.None { // or else it throws
			name := fault.CodeName(what.Err)
			it := r.tell("refuse", "The auto-commit of {0} fails with {3}.",
				"auto-commit ของ {0} ไม่ผ่าน เพราะได้ {3}", name)
			it.Recurs, it.Error = true, name
		}
	case event.MemberEvent:
		r.consumer(what.Member)
		r.memberEvent(r.model.Run(what.Member), what)
	case event.GroupChanged:
		r.about(event.CoordinatorRole, "")
		r.groupChanged(r.model.Run(what.Subject.Member), what)
	case event.CoordinatorRestarted:
		r.about(event.CoordinatorRole, "")
		r.tell("start", "The coordinator restarts, and reads the groups and commits back from its disk.",
			"coordinator restart แล้วอ่าน group กับ offset ที่ commit ไว้กลับมาจาก disk")
	}
}

// consumer returns a consumer, and makes it the actor.
func (r *Reporter) consumer(c event.Consumer) *model.Consumer {
	r.about(event.ConsumerRole, c.Name)
	return r.model.Consumer(c.Name)
}

func (r *Reporter) skipped(c *model.Consumer) {
	var all []*model.Record
	for _, read := range c.Skipped {
		all = append(all, read.Record)
	}
	if all != nil {
		r.tellOf(all, "skip", "SKIPPED: {0} has committed past {2} without doing the work.",
			"SKIPPED: {0} commit ข้าม {2} ไปแล้ว ทั้งที่ยังไม่ได้ประมวลผล")
	}
}

func (r *Reporter) threw(x event.ConsumerThrew) {
	why, java := r.say("the answer was {0}", "ได้คำตอบว่า {0}", fault.CodeName(x.Err)), ""
	switch x.Exception {
	case event.CommitFailedException:
		why = r.say("it has lost its place in the group", "หลุดจาก group ไปแล้ว")
		java = "not part of an active group"
	case event.RebalanceInProgressException:
		why = r.say("it cannot commit during a rebalance", " commit ระหว่าง rebalance ไม่ได้")
	case event.CommitTimeoutException:
		why = r.say("its commit did not get through in time", " commit ไม่สำเร็จภายในเวลา")
	case event.NoOffsetForPartitionException:
		why = r.say("there is no commit, and auto.offset.reset=none",
			"ยังไม่มี commit และตั้ง auto.offset.reset=none")
	case event.OffsetOutOfRangeException, event.LogTruncationException:
		why = r.say("position {0} is outside the log, and auto.offset.reset=none",
			" position {0} อยู่นอกช่วงของ log และตั้ง auto.offset.reset=none", x.Offset)
	case event.FencedInstanceIDException:
		why = r.say("another consumer has its instance id", "มี consumer ตัวอื่นใช้ instance id นี้แล้ว")
	}
	it := r.tell("fail", "{0} gets {3}: {4}.", "{0} ได้ {3} เพราะ{4}", x.Exception, why)
	it.Error, it.Java = x.Exception, java
}

func (r *Reporter) positioned(p *model.Partition, at event.Positioned) {
	policy := "auto.offset.reset=earliest"
	if at.Latest {
		policy = "auto.offset.reset=latest"
	}
	switch at.Origin {
	case event.FromCommit:
		r.tell("seek", "{0} resumes {1} at the committed offset, {3}.",
			"{0} อ่าน {1} ต่อจาก offset {3} ที่ commit ไว้", at.Offset)
	case event.FromReset:
		where := ""
		if at.Latest && at.Offset > p.Leader.Start {
			where = r.say(", past the older records", " โดยข้าม record ก่อนหน้านั้น")
		}
		r.tell("seek", "{0} finds no commit for {1}, so it starts at offset {3}{5} ({4}).",
			"{0} ไม่พบ commit ของ {1} จึงเริ่มที่ offset {3}{5} ({4})", at.Offset, policy, where)
	case event.FromOutOfRange:
		r.tell("reset", "The position of {0} is outside the log of {1}, so it jumps to offset {3} ({4}).",
			"position ของ {0} อยู่นอกช่วงของ {1} จึงกระโดดไปที่ offset {3} ({4})", at.Offset, policy)
	case event.FromTruncation:
		r.tell("reset", "The new leader of {1} lacks records that {0} has read, so {0} goes back from "+
			"offset {4} to {3}.",
			"leader ใหม่ของ {1} ไม่มี record ที่ {0} อ่านไปแล้ว {0} จึงถอยจาก offset {4} ไปที่ {3}",
			at.Offset, at.From).Java = "Truncation detected"
	default:
		r.tell("seek", "{0} seeks to offset {3} in {1}.",
			"{0} ย้าย position ใน {1} ไปที่ offset {3}", at.Offset)
	}
}

func (r *Reporter) processed(c *model.Consumer) {
	var fresh, repeated []*model.Record
	for _, work := range c.Done {
		if work.RepeatsOffset {
			repeated = append(repeated, work.Record)
		} else if r.followed[work.Record] {
			fresh = append(fresh, work.Record)
		}
	}
	if repeated != nil {
		r.tellOf(repeated, "repeat", "REPEATED: {0} processes {2}, although that work was done before.",
			"REPEATED: {0} ประมวลผล {2} ซ้ำ ทั้งที่งานนี้เคยทำไปแล้ว").Recurs = true
	}
	if fresh != nil {
		r.tellOf(fresh, "process", "{0} processes {2}.", "{0} ประมวลผล {2} เสร็จแล้ว")
	}
}

func (r *Reporter) memberEvent(m *model.Run, e event.MemberEvent) {
	for _, name := range e.Partitions {
		r.partitions = append(r.partitions, r.model.Partition(name))
	}
	switch hasAny := len(e.Partitions) > 0; {
	case e.Kind == event.MemberFrozen:
		r.tell("freeze", "{0} freezes, so its work and its heartbeats stop.",
			"{0} ค้าง จึงหยุดทั้งงานและ heartbeat")
	case e.Kind == event.MemberThawed:
		r.tell("thaw", "{0} thaws, and goes on where it stopped.", "{0} หายค้างแล้วทำงานต่อจากจุดเดิม")
	case e.Kind == event.PollTimedOut:
		r.tell("poll-timeout", "{0} is too slow: it has not polled for {3} (max.poll.interval.ms).",
			"{0} ช้าเกินไป ไม่ได้ poll มา {3} แล้ว (max.poll.interval.ms)",
			duration(m.Settings.MaxPollIntervalMs)).Java = "consumer poll timeout has expired"
	case e.Kind == event.Taken && hasAny:
		r.tell("take", "{0} takes {1}.", "{0} รับ {1}")
	case e.Kind == event.Taken && len(e.Kept) == 0:
		r.tell("take", "{0} gets no partition in this round.", "{0} ไม่ได้ partition ในรอบนี้")
	case e.Kind == event.Revoked && hasAny:
		r.tell("revoke", "{0} gives up {1}.", "{0} คืน {1}")
	case e.Kind == event.PartitionsLost && hasAny:
		r.tell("revoke", "{0} finds that it has lost {1}.", "{0} พบว่าเสีย {1} ไปแล้ว")
	}
}

func (r *Reporter) groupChanged(m *model.Run, e event.GroupChanged) {
	if m == nil {
		return
	}
	name, g := m.Name, e.Group.Name
	if r.model.Consumer(name).Run != m {
		name = r.say("the old {0}", "{0} (ตัวเก่า)", name)
	}
	switch isRemoved := e.Kind == group.MemberRemoved; {
	case e.Kind == group.MemberAdded:
		r.tell("group", "{3} joins {4}, and waits for the rebalance.",
			"{3} เข้า group {4} แล้วรอ rebalance",
			name, g)
	case e.Kind == group.MemberReplaced:
		r.tell("group", "{3} takes the place of instance {5} in {4}.",
			"{3} เข้าแทนที่ instance {5} ใน group {4}", name, g, m.InstanceID)
	case isRemoved && e.Cause == group.Left:
		r.tell("group", "{3} leaves {4}.", "{3} ออกจาก group {4}", name, g)
	case isRemoved && e.Cause == group.SessionExpired:
		r.tell("evict", "The group {4} drops {3}: no heartbeat for {5} (session.timeout.ms).",
			"group {4} ตัด {3} ออก เพราะไม่มี heartbeat มา {5} แล้ว (session.timeout.ms)",
			name, g, duration(m.Settings.SessionTimeoutMs))
	case isRemoved:
		r.tell("evict", "The group {4} drops {3}: it has held up the rebalance (max.poll.interval.ms).",
			"group {4} ตัด {3} ออก เพราะทำให้ rebalance ค้างนานเกินไป (max.poll.interval.ms)", name, g)
	case e.Kind == group.RebalanceStarted && e.Cause != group.Joined && len(m.Group.Listed) > 0:
		r.tell("group", "The group {3} begins a rebalance.", "group {3} เริ่ม rebalance", g)
	}
}
