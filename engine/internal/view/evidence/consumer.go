package evidence

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// consumerLog is the log of one run of a consumer and its application.
type consumerLog struct {
	*logger
	consumer *model.Consumer
	run      *model.Run

	resumed []string // the committed offsets of the current burst

	// See work.go.
	poll          poll
	nextBigPollMs int64 // until then, a big poll gets no line of its own
	processed     readRanges
	lastCommit    event.Commit
	hasNewCommit  bool

	// See membership.go.
	isJoining   bool
	joinStartMs int64
	hasFailed   bool // with a fatal exception
}

var (
	memberStarted = message{
		"Consumer started in group {0}, subscribed to {1}. {2}",
		"consumer เริ่มทำงานใน group {0} และ subscribe {1} · {2}"}
	consumerStarted = message{
		"Consumer started, with all partitions of {1}. {2}",
		"consumer เริ่มทำงาน โดยอ่านทุก partition ของ {1} · {2}"}
	consumerClosed = message{"Closed the consumer.", "ปิด consumer เรียบร้อย"}
)

func (l *Logs) observeConsumer(e event.Event) {
	switch what := e.What.(type) {
	case event.ConsumerStarted:
		l.startConsumer(what)
	case event.ConsumerKilled:
		l.consumers[what.Consumer.Name].isSilent = true
	case event.ConsumerExited:
		l.consumers[what.Consumer.Name].exited()
	case event.Positioned:
		l.consumers[what.Consumer.Name].positioned(e.Partition, what)
	case event.Polled:
		l.consumers[what.Consumer.Name].polled()
	case event.Processed:
		l.consumers[what.Consumer.Name].countProcessed()
	case event.ProcessingFailed:
		l.consumers[what.Consumer.Name].processingFailed(e.Partition, what)
	case event.Committed:
		l.consumers[what.Consumer.Name].committed(what)
	case event.ConsumerThrew:
		l.consumers[what.Consumer.Name].threw(e.Partition, what)
	case event.MemberEvent:
		l.consumers[what.Member.Name].memberChanged(what)
	case event.CoordinatorFound:
		l.consumers[what.Consumer.Name].coordinatorFound(what)
	case event.CoordinatorLost:
		l.consumers[what.Consumer.Name].coordinatorLost(what)
	case event.CoordinatorMissing:
		l.consumers[what.Consumer.Name].coordinatorMissing(what)
	case event.CoordinatorStillMissing:
		l.consumers[what.Consumer.Name].coordinatorMissing(what.CoordinatorMissing)
	case event.Message:
		if what.From.Role == event.CoordinatorRole && what.Fate == event.Delivered {
			l.consumers[what.To.Name].coordinatorAnswered(what.Body)
		}
	}
}

func (l *Logs) startConsumer(e event.ConsumerStarted) {
	c := &consumerLog{consumer: l.model.Consumer(e.Name), run: l.model.Run(e.Consumer)}
	c.logger = newLogger(l, consumerActor(e.Consumer), c.writeWork)
	l.consumers[e.Name] = c
	template := consumerStarted
	if e.IsMember {
		template = memberStarted
	}
	c.info(template, e.Group, e.Topic, c.settingsText(e.Given))
}

func (c *consumerLog) exited() {
	c.flush()
	c.info(consumerClosed)
	c.isSilent = true
}

var (
	resuming = message{
		"Resuming from the committed offsets: {0}.",
		"อ่านต่อจาก committed offset: {0}"}
	noCommit = message{
		"The group has no committed offset for {0}. Reset to the {3} offset, {1}.",
		"group ไม่มี committed offset ของ {0} จึง reset ไปที่ {3} คือ offset {1}"}
	outOfRange = message{
		"Offset {2} is outside the log of {0}. Reset to the {3} offset, {1}.",
		"offset {2} อยู่นอก log ของ {0} จึง reset ไปที่ {3} คือ offset {1}"}
	truncated = message{
		"The leader's log of {0} diverges from what was read. Moved back from offset {2} to {1}.",
		"log ของ {0} บน leader ไม่ตรงกับที่อ่านไปแล้ว จึงถอยจาก offset {2} ไปที่ {1}"}
	sought = message{"Moved to offset {1} of {0} with seek().", "seek() ไปที่ offset {1} ของ {0}"}
)

func (c *consumerLog) positioned(partition string, e event.Positioned) {
	policy := "earliest"
	if e.Latest {
		policy = "latest"
	}
	args := []any{partition, e.Offset, e.From, policy}
	switch e.Origin {
	case event.FromCommit:
		c.resumed = append(c.resumed, c.say(atOffset, partition, e.Offset))
		c.logs.onBurstEnd = c.writeResumed
	case event.FromReset:
		c.info(noCommit, args...)
	case event.FromOutOfRange:
		kind := lineKind{
			level:     Info,
			errorName: codeName(kerr.OffsetOutOfRange),
			template:  outOfRange,
			subject:   partition,
		}
		c.fold(kind, args...)
	case event.FromTruncation:
		c.flush()
		c.info(truncated, args...)
	case event.FromSeek:
		c.flush()
		c.info(sought, args...)
	}
}

func (c *consumerLog) writeResumed() {
	c.info(resuming, list(c.resumed))
	c.resumed = nil
}

var (
	notAMember = message{
		"The commit failed: the group no longer counts this consumer as a member.",
		"commit ไม่สำเร็จ: group ไม่นับ consumer นี้เป็น member แล้ว"}
	staleEpoch = message{
		"The commit failed: its member epoch was stale.",
		"commit ไม่สำเร็จ: member epoch ที่ส่งไปเก่าแล้ว"}
	commitInRebalance = message{
		"The commit failed: the group is in a rebalance.",
		"commit ไม่สำเร็จ: group กำลัง rebalance"}
	commitTimedOut = message{
		"The commit did not succeed within default.api.timeout.ms.",
		"commit ไม่สำเร็จภายใน default.api.timeout.ms"}

	fatalNoOffset = message{
		"The group has no committed offset for {0}, and auto.offset.reset is none. Exiting.",
		"group ไม่มี committed offset ของ {0} และ auto.offset.reset เป็น none แอปจึงหยุดทำงาน"}
	fatalBadOffset = message{
		"Cannot continue from offset {1} of {0}, and auto.offset.reset is none. Exiting.",
		"อ่าน {0} ต่อจาก offset {1} ไม่ได้ และ auto.offset.reset เป็น none แอปจึงหยุดทำงาน"}
	fatalFenced = message{
		"Another consumer has joined with this group.instance.id. Exiting.",
		"มี consumer อื่น join ด้วย group.instance.id เดียวกัน แอปจึงหยุดทำงาน"}
	fatalError = message{
		"A request failed with {2}, which the consumer does not retry. Exiting.",
		"request ได้ {2} ซึ่ง consumer ไม่ retry แอปจึงหยุดทำงาน"}
)

func (c *consumerLog) threw(partition string, e event.ConsumerThrew) {
	kind := lineKind{level: Error, errorName: e.Exception, template: fatalError, isApplication: true}
	switch e.Exception {
	case event.CommitFailedException:
		kind.template = notAMember
		if e.Err == kerr.StaleMemberEpoch {
			kind.template = staleEpoch
		}
	case event.RebalanceInProgressException:
		kind.template = commitInRebalance
	case event.CommitTimeoutException:
		kind.template = commitTimedOut
	case event.NoOffsetForPartitionException:
		kind.template = fatalNoOffset
	case event.OffsetOutOfRangeException, event.LogTruncationException:
		kind.template = fatalBadOffset
	case event.FencedInstanceIDException:
		kind.template = fatalFenced
	}
	if e.Fatal {
		c.hasFailed = true
		c.flush()
	}
	c.fold(kind, partition, e.Offset, codeName(e.Err))
}
