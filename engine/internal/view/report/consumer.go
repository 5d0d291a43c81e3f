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
			r.tellShared(nil, "start", MemberStarts, what.Group, what.Topic)
		} else {
			r.tellShared(nil, "start", ConsumerStarts, what.Topic)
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
		r.tellShared(nil, "stop", ConsumerCloses)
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
	case event.ProcessingFailed:
		r.processingFailed(r.consumer(what.Consumer), what)
	case event.Committed:
		if r.consumer(what.Consumer); what.Auto && what.Err != kerr.None { // or else it throws
			r.autoCommitFailed(fault.CodeName(what.Err))
		}
	case event.MemberEvent:
		r.consumer(what.Member)
		r.memberEvent(r.model.Run(what.Member), what)
	case event.GroupChanged:
		r.about(event.CoordinatorRole, "")
		r.groupChanged(r.model.Run(what.Subject.Member), what)
	}
}

func (r *Reporter) autoCommitFailed(code string) {
	if code == "NETWORK_EXCEPTION" {
		r.tell("refuse", "The auto-commit of {0} gets no answer before its connection is closed.",
			"auto-commit ของ {0} ไม่ได้คำตอบก่อนที่ connection จะถูกปิด").Recurs = true
		return
	}
	it := r.tell("refuse", "The auto-commit of {0} fails with {3}.",
		"auto-commit ของ {0} ไม่ผ่าน เพราะได้ {3}", code)
	it.Recurs = true
	it.Error = code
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
		r.tellShared(all, "skip", Skips)
	}
}

func (r *Reporter) threw(x event.ConsumerThrew) {
	why, java := r.whyThrown(x)
	it := r.tell("fail", "{0} gets {3}: {4}.", "{0} ได้ {3} เพราะ{4}", x.Exception, why)
	it.Error = x.Exception
	it.Java = java
}

// whyThrown returns the cause of an exception, and any words of Java's message.
func (r *Reporter) whyThrown(x event.ConsumerThrew) (why, java string) {
	why, java = r.whyProtocolThrew(x)
	if why != "" {
		return why, java
	}
	why = r.say("the answer was {0}", "ได้คำตอบว่า {0}", fault.CodeName(x.Err))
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
	return why, java
}

func (r *Reporter) positioned(p *model.Partition, at event.Positioned) {
	policy := ResetPolicy(at)
	switch at.Origin {
	case event.FromCommit:
		r.tellShared(nil, "seek", Resumes, at.Offset)
	case event.FromReset:
		where := ""
		if at.Latest && at.Offset > p.Leader.Start {
			where = r.say(", past the older records", " โดยข้าม record ก่อนหน้านั้น")
		}
		r.tell("seek", "{0} finds no commit for {1}, so it starts at offset {3}{5} ({4}).",
			"{0} ไม่พบ commit ของ {1} จึงเริ่มที่ offset {3}{5} ({4})", at.Offset, policy, where)
	case event.FromOutOfRange:
		r.tellShared(nil, "reset", JumpsIntoLog, at.Offset, policy)
	case event.FromTruncation:
		r.tell("reset", "The new leader of {1} lacks records that {0} has read, so {0} goes back from "+
			"offset {4} to {3}.",
			"leader ใหม่ของ {1} ไม่มี record ที่ {0} อ่านไปแล้ว {0} จึงถอยจาก offset {4} ไปที่ {3}",
			at.Offset, at.From).Java = "Truncation detected"
	default:
		r.tellShared(nil, "seek", Seeks, at.Offset)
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
		r.tellShared(fresh, "process", Processes)
	}
}

func (r *Reporter) processingFailed(c *model.Consumer, e event.ProcessingFailed) {
	failed := c.Released[0].Record
	records := []*model.Record{failed}
	var it *Item
	switch e.Policy {
	case event.RetryOnError:
		if e.Position != e.Offset {
			r.tellOf(records, "fail", "{0} fails to process {2}, and goes on from where its seek has led.",
				"{0} ประมวลผล {2} ไม่สำเร็จ แล้วอ่านต่อจากตำแหน่งที่ seek ไว้")
			return
		}
		// The offset is a string, so that the retries of different records stay apart: see Item.Key.
		it = r.tellOf(records, "poison",
			"{0} fails to process {2}, and goes back to offset {3} to try again. The rest of {4} waits.",
			"{0} ประมวลผล {2} ไม่สำเร็จ จึงถอยไปที่ offset {3} เพื่อลองใหม่ record ถัดไปใน {4} ต้องรอ",
			itoa(e.Offset), failed.Partition.Name)
	case event.SkipOnError:
		it = r.tellOf(records, "skip", "SKIPPED: {0} fails to process {2}, and goes on.",
			"SKIPPED: {0} ประมวลผล {2} ไม่สำเร็จ จึงข้ามไป")
	default:
		it = r.tellOf(records, "dead-letter",
			"{0} fails to process {2}, and sends a copy to the dead-letter topic {3}.",
			"{0} ประมวลผล {2} ไม่สำเร็จ จึงส่งสำเนาเข้า dead-letter topic {3}",
			failed.Topic.Name+event.DeadLetterSuffix)
	}
	it.Recurs = true
}

// aboutPartitions adds to the partitions of the items that follow.
func (r *Reporter) aboutPartitions(names []string) {
	for _, name := range names {
		r.partitions = append(r.partitions, r.model.Partition(name))
	}
}

func (r *Reporter) memberEvent(m *model.Run, e event.MemberEvent) {
	r.aboutPartitions(e.Partitions)
	switch hasAny := len(e.Partitions) > 0; {
	case e.Kind == event.MemberFrozen:
		r.tellShared(nil, "freeze", Freezes)
	case e.Kind == event.MemberThawed:
		r.tellShared(nil, "thaw", Thaws)
	case e.Kind == event.PollTimedOut:
		it := r.tell("poll-timeout",
			"{0} is too slow: it has not polled for {3} (max.poll.interval.ms).",
			"{0} ช้าเกินไป ไม่ได้ poll มา {3} แล้ว (max.poll.interval.ms)",
			duration(m.Settings.MaxPollIntervalMs))
		it.Java = "consumer poll timeout has expired"
		if m.Settings.UsesConsumerProtocol {
			it.Java = "Consumer poll timeout has expired"
		}
	case e.Kind == event.Dismissed && m.Settings.UsesConsumerProtocol:
		r.heartbeatRefused(e.Err)
	case e.Kind == event.Taken && hasAny:
		r.tellShared(nil, "take", Takes)
	case e.Kind == event.Taken && len(e.Kept) == 0 && m.Settings.UsesConsumerProtocol:
		r.tookNothing(m)
	case e.Kind == event.Taken && len(e.Kept) == 0:
		r.tell("take", "{0} gets no partition in this round.", "{0} ไม่ได้ partition ในรอบนี้")
	case e.Kind == event.Revoked && hasAny:
		r.tellShared(nil, "revoke", GivesUp)
	case e.Kind == event.PartitionsLost && hasAny:
		r.tellShared(nil, "revoke", HasLostPartitions)
	}
}

func (r *Reporter) groupChanged(m *model.Run, e event.GroupChanged) {
	switch {
	case e.Kind == group.GroupDeleted:
		r.offsetsExpired(r.model.Group(e.Group.Name))
	case e.Group.UsesConsumerProtocol:
		r.consumerGroupChanged(m, e)
	case m != nil:
		r.memberChanged(m, e)
	}
}

// memberName tells a run from a later one of the same name.
func (r *Reporter) memberName(m *model.Run) string {
	if r.model.Consumer(m.Name).Run != m {
		return r.say("the old {0}", "{0} (ตัวเก่า)", m.Name)
	}
	return m.Name
}

func (r *Reporter) memberChanged(m *model.Run, e event.GroupChanged) {
	name, g := r.memberName(m), e.Group.Name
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
		r.tellShared(nil, "evict", SessionExpires, name, g, duration(m.Settings.SessionTimeoutMs))
	case isRemoved:
		r.tellShared(nil, "evict", HoldsUpRebalance, name, g)
	case e.Kind == group.RebalanceStarted && e.Cause == group.NotReplicated:
		it := r.tell("group", "The assignment of {3} is not replicated in time, so it rebalances again.",
			"assignment ของ group {3} replicate ไม่ทันเวลา จึงต้อง rebalance ใหม่", g)
		it.Recurs = true
	case e.Kind == group.RebalanceStarted && e.Cause != group.Joined && len(m.Group.Listed) > 0:
		r.tellShared(nil, "group", RebalanceBegins, g)
	}
}
