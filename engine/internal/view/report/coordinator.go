package report

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// The news of groups that live on the brokers, and of offsets that expire.

func (r *Reporter) observeCoordinator(what any) {
	switch what := what.(type) {
	case event.OffsetsLogChanged:
		if r.model.UsesOffsetsLog() {
			r.offsetsLogChanged(what.From, what.To)
		}
	case event.CoordinatorLoaded:
		r.coordinatorLoaded(what)
	case event.OffsetsStored:
		if what.Consumer.Run != 0 {
			r.skipped(r.consumer(what.Consumer))
		}
	case event.CoordinatorFound:
		r.consumer(what.Consumer)
		it := r.tell("find-coordinator", "{0} finds its coordinator, broker {3}.",
			"{0} พบว่า coordinator คือ broker {3}", what.Broker)
		it.Recurs = true
	case event.CoordinatorLost:
		r.consumer(what.Consumer)
		r.coordinatorLost(what)
	case event.CoordinatorMissing:
		r.consumer(what.Consumer)
		r.coordinatorMissing(what)
	}
}

func (r *Reporter) offsetsLogChanged(from, to meta.Leadership) {
	log := r.model.OffsetsLog
	isNew := from.Leader != to.Leader
	if log.Leader == nil {
		if isNew {
			r.tell("coordinator", "There is no coordinator now: {3}.", "ไม่มี coordinator แล้ว เพราะ{3}",
				r.words.Clause(r.whyNoCoordinator()))
		}
		return
	}
	r.about(event.BrokerRole, log.Leader.Name)
	if isNew {
		r.tell("coordinator", "{0} now leads __consumer_offsets (ISR {3}), so it is the coordinator.",
			"{0} ขึ้นเป็น leader ของ __consumer_offsets (ISR {3}) จึงเป็น coordinator", to.ISR.String())
	} else if from.ISR != to.ISR {
		r.tell("offsets-isr", "The ISR of __consumer_offsets is now {3}.",
			"ISR ของ __consumer_offsets ตอนนี้คือ {3}", to.ISR.String())
	}
	wasEnough := from.ISR.Len() >= log.MinISR
	isEnough := to.ISR.Len() >= log.MinISR
	if !isEnough && (wasEnough || isNew) {
		r.tell("offsets-isr",
			"__consumer_offsets is below min.insync.replicas={3}, so commits and rebalances time out.",
			"ISR ของ __consumer_offsets ต่ำกว่า min.insync.replicas={3} จึง commit และ rebalance ไม่สำเร็จ",
			log.MinISR)
	} else if isEnough && !wasEnough && !isNew {
		r.tell("offsets-isr", "__consumer_offsets meets min.insync.replicas again.",
			"ISR ของ __consumer_offsets กลับมาครบ min.insync.replicas แล้ว")
	}
}

func (r *Reporter) coordinatorLoaded(e event.CoordinatorLoaded) {
	if len(e.Groups) > 0 {
		r.tell("load-groups", "{0} rebuilds {3:group} from its copy of __consumer_offsets.",
			"{0} โหลด {3} group ขึ้นมาจากสำเนา __consumer_offsets ของตัวเอง", len(e.Groups))
	}
	for _, g := range r.model.AllGroups() {
		r.partitions = g.LostCommits()
		if r.partitions != nil {
			r.tell("missing", "The new coordinator, {0}, lacks the last commit of {3} in {1}.",
				"{0} ซึ่งเป็น coordinator ใหม่ ไม่มี commit ล่าสุดของ group {3} ใน {1}", g.Name)
		}
	}
}

func (r *Reporter) coordinatorLost(e event.CoordinatorLost) {
	var why, code string
	switch {
	case e.Why == event.RequestTimeout:
		why = r.say("no answer came within request.timeout.ms", "ไม่ได้คำตอบภายใน request.timeout.ms")
	case e.Why != event.Unbroken:
		why = r.say("the connection has closed", "connection ขาด")
	case e.Err != kerr.None:
		code = fault.CodeName(e.Err)
		why = r.say("the answer was {0}", "ได้คำตอบว่า {0}", code)
	default:
		why = r.say("no heartbeat was answered within session.timeout.ms",
			"heartbeat ไม่ได้คำตอบจนครบ session.timeout.ms")
	}
	it := r.tell("find-coordinator", "{0} gives up on {3} as its coordinator, and looks again: {4}.",
		"{0} เลิกใช้ {3} เป็น coordinator แล้วเริ่มหาใหม่ เพราะ{4}", e.Broker, r.words.Clause(why))
	it.Recurs = true
	it.Error = code
	it.Java = "is unavailable or invalid"
}

func (r *Reporter) coordinatorMissing(e event.CoordinatorMissing) {
	var code string
	if e.Err != kerr.None {
		code = fault.CodeName(e.Err)
	}
	why := r.say("no broker answers", "ไม่มี broker ตอบ")
	switch {
	case e.Broker != "":
		why = r.say("it is sent to {0}, which it cannot reach",
			"ได้คำตอบว่าเป็น {0} แต่เชื่อมต่อไม่ได้", e.Broker)
	case r.model.OffsetsLog.Leader == nil:
		why = r.whyNoCoordinator()
	case code != "":
		why = r.say("its request fails with {0}", "request ได้ {0}", code)
	}
	it := r.tell("find-coordinator", "{0} finds no coordinator, and keeps looking: {3}.",
		"{0} หา coordinator ไม่เจอและจะหาต่อไป เพราะ{3}", r.words.Clause(why))
	it.Recurs = true
	it.Error = code
}

func (r *Reporter) offsetsExpired(g *model.Group) {
	r.partitions = g.LostCommits()
	if r.partitions == nil {
		return
	}
	r.tell("expire-offsets",
		"The offsets of {3} expire, after {4} without a member or a commit "+
			"(offsets.retention.minutes).",
		"offset ของ group {3} หมดอายุ เพราะไม่มีทั้ง member และ commit มา {4} (offsets.retention.minutes)",
		g.Name, duration(r.model.Settings.Groups.OffsetsRetentionMs))
}

// whyNoCoordinator says why the groups' log has no leader.
func (r *Reporter) whyNoCoordinator() string {
	replicas := r.model.OffsetsLog.Replicas
	switch replicas.Len() {
	case 0:
		return r.say("__consumer_offsets cannot be created with "+
			"offsets.topic.replication.factor={0} and only {1:broker}",
			"สร้าง __consumer_offsets ด้วย offsets.topic.replication.factor={0} ไม่ได้เมื่อมี broker แค่ {1} ตัว",
			r.model.Settings.OffsetsReplicas, len(r.model.Brokers))
	case 1:
		return r.say("__consumer_offsets has its only replica on broker {0}, which is unavailable",
			"__consumer_offsets มี replica เดียวอยู่ที่ broker {0} ซึ่งใช้งานไม่ได้", replicas.String())
	}
	return r.say("no live replica of __consumer_offsets is safe to elect",
		"__consumer_offsets ไม่เหลือ replica ที่เลือกเป็น leader ได้อย่างปลอดภัย")
}

// whyNoCommits says why the brokers cannot store a commit now. It returns "" if they can, or if no
// consumer depends on them for that.
func (r *Reporter) whyNoCommits() string {
	if !slices.ContainsFunc(r.model.Consumers, isRunning) {
		return ""
	}
	log := r.model.OffsetsLog
	absent := r.offsetsFollower(func(b *model.Broker) bool { return b.IsDefunct() || b.Isolated })
	slow := r.offsetsFollower(func(b *model.Broker) bool {
		return b.Slow.DelayMs >= group.CommitTimeoutMs
	})
	switch {
	case log.Leader == nil:
		return r.whyNoCoordinator()
	case log.Leader.IsDefunct():
		return r.say("the coordinator, broker {0}, has gone down, and the controller has not noticed",
			"broker {0} ซึ่งเป็น coordinator ดับไป และ controller ยังไม่รู้", log.Leader.Name)
	case log.ISR.Len() < log.MinISR:
		return r.say("__consumer_offsets has fewer in-sync replicas than min.insync.replicas",
			"ISR ของ __consumer_offsets ต่ำกว่า min.insync.replicas")
	case log.Leader.Isolated && log.ISR.Len() > 1:
		return r.say("the followers of __consumer_offsets cannot reach the coordinator, broker {0}",
			"follower ของ __consumer_offsets ติดต่อ coordinator คือ broker {0} ไม่ได้", log.Leader.Name)
	case absent != nil:
		return r.say("each commit waits for the silent broker {0}, which is still in the ISR of "+
			"__consumer_offsets",
			"ทุก commit ต้องรอ broker {0} ที่เงียบไปแต่ยังอยู่ใน ISR ของ __consumer_offsets", absent.Name)
	case slow != nil:
		return r.say("each commit waits for the slow broker {0}, which is still in the ISR of "+
			"__consumer_offsets",
			"ทุก commit ต้องรอ broker {0} ที่ช้าแต่ยังอยู่ใน ISR ของ __consumer_offsets", slow.Name)
	}
	return ""
}

func isRunning(c *model.Consumer) bool { return !c.Ended() && !c.Frozen }

// offsetsFollower returns the first in-sync follower of the groups' log that matches, or nil.
func (r *Reporter) offsetsFollower(matches func(*model.Broker) bool) *model.Broker {
	log := r.model.OffsetsLog
	for _, b := range r.model.Brokers {
		if b != log.Leader && log.ISR.Has(b.ID) && matches(b) {
			return b
		}
	}
	return nil
}

// strayConsumer returns a running consumer that is not in touch with the coordinator, or nil.
func (r *Reporter) strayConsumer() *model.Consumer {
	for _, c := range r.model.Consumers {
		isMistaken := c.Coordinator != nil && c.Coordinator != r.model.OffsetsLog.Leader
		if isRunning(c) && (isMistaken || c.LacksCoordinator) {
			return c
		}
	}
	return nil
}

// pendingCoordinator reports what keeps consumers from committing at the end of a wait.
func (r *Reporter) pendingCoordinator() {
	why := r.whyNoCommits()
	stray := r.strayConsumer()
	if why != "" {
		r.tell("group", "Commits and rebalances are held up: {3}.",
			"commit และ rebalance ยังติดอยู่ เพราะ{3}",
			r.words.Clause(why))
	} else if stray != nil {
		r.tell("group", "{3} has not found the coordinator, broker {4}, yet.",
			"{3} ยังหา coordinator คือ broker {4} ไม่เจอ", stray.Name, r.model.CoordinatorName())
	}
}
