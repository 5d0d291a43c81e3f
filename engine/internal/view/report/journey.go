package report

import (
	"cmp"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/partition"
)

// What has become of one record, and why.

// Journey tells a record's way from its send to its callback, beginning with the given name.
func (r *Reporter) Journey(of *model.Record, name string) string {
	o, retried := of.Outgoing, ""
	if o != nil && o.Attempts > 1 {
		retried = r.say(", and retried because {0}", " แล้ว retry เพราะ{0}",
			r.words.Clause(r.cause(o.Exception)))
	}
	text := r.say("{0} was sent at {1}{2}.", "{0} ถูกส่งตอน {1}{2}",
		name, r.roughly(of.SentMs-r.startMs), retried)
	switch waited := r.roughly(of.CompletedMs - of.SentMs); {
	case of.Abandoned:
		text += r.say(" Its producer was killed before any callback came.",
			" แต่ producer ถูก kill ก่อนจะได้ callback")
	case of.Callback == nil:
	case of.Failed():
		x := of.Callback.Exception
		text += r.say(" It failed {0} later with {1}: {2}.", " อีก {0} ต่อมาได้ {1} เพราะ{2}",
			waited, x.Name, r.words.Clause(r.cause(x)))
	case o.Acks == partition.AcksNone:
		text += r.say(" With acks=0, that counted as success.", " และถือว่าสำเร็จทันทีเพราะใช้ acks=0")
	default:
		text += r.say(" Broker {0} acknowledged it after {1} (acks={2}).",
			" ได้ ack จาก broker {0} หลังรอ {1} (acks={2})",
			o.To.Name, waited, narration.Acks(o.Acks))
	}
	if of.Batch != nil && of.Batch.IsDuplicated() {
		text += r.say(" The leader stored it again: {0}.", " leader เขียนซ้ำเพราะ{0}",
			r.whyTwice(of.Batch.Producer))
	}
	return text
}

func isStored(r *model.Record) bool {
	return r.Fate() == model.Readable || r.Fate() == model.Uncommitted
}

func (r *Reporter) whyTwice(by batch.Producer) string {
	if by.ID >= 0 {
		return r.say("it does not know the retry's epoch and sequence", "ไม่รู้จัก epoch กับ seq ของ retry นี้")
	}
	return r.say("without idempotence, a retry looks new", "ไม่มี idempotence จึงแยกไม่ออกว่าเป็น retry")
}

// whyWaiting is about a record without a callback.
func (r *Reporter) whyWaiting(record *model.Record) string {
	o, p, from := record.Outgoing, record.Partition, "producer "+record.From.Name
	if r.isAllDown() {
		return r.say("no broker is running", "ไม่มี broker ทำงานอยู่เลย")
	} else if o == nil {
		return r.say("{0} has no metadata from a broker yet", "{0} ยังไม่ได้ metadata จาก broker", from)
	}
	other := o.To
	say := func(en, th string) string {
		return r.say(en, th, from, p.ShortName(), "broker "+p.Leader.Name,
			"broker "+cmp.Or(other, p.Leader.Broker).Name)
	}
	switch isFlying, needsAll := o.State == model.InFlight, o.Acks == partition.AcksAll; {
	case p.Leaderless:
		return r.say("{0}, since {1}", "{0} เพราะ{1}",
			r.haveNoLeader(p), r.words.Clause(r.whyLeaderless(p)))
	case p.LacksLeader():
		return r.lostLeader(p, needsAll)
	case isFlying && o.To != p.Leader.Broker:
		return say("{2} leads {1} now, but {0} still waits for {3} to answer, up to request.timeout.ms",
			"{2} เป็น leader ของ {1} แล้ว แต่ {0} ยังรอคำตอบจาก {3} จนกว่าจะครบ request.timeout.ms")
	case !r.knowsLeader(event.ProducerRole, record.From.Name, p):
		return say("{2} leads {1} now, but {0} has not heard of that yet",
			"{2} เป็น leader ของ {1} แล้ว แต่ {0} ยังไม่รู้")
	case needsAll && isBelowMinISR(p):
		return r.belowMinISR(p)
	case needsAll && p.Leader.Isolated && p.ISR.Len() > 1:
		return say("acks=all needs the followers of {1}, and they cannot reach its leader, {2}",
			"acks=all ต้องรอ follower ของ {1} ซึ่งติดต่อ leader คือ {2} ไม่ได้")
	case needsAll && absentFollower(p) != nil:
		other = absentFollower(p)
		return say("acks=all needs every in-sync replica, and the silent {3} still counts as one",
			"acks=all ต้องรอทุกตัวใน ISR และ {3} ที่เงียบไปยังอยู่ใน ISR")
	case needsAll && slowFollower(p) != nil:
		other = slowFollower(p)
		return say("acks=all needs every in-sync replica, and the slow {3} still counts as one",
			"acks=all ต้องรอทุกตัวใน ISR และ {3} ที่ช้าก็ยังอยู่ใน ISR")
	case o.Exception.Name != "":
		return r.say("{0} is retrying, because {1}", "{0} กำลัง retry เพราะ{1}",
			from, r.words.Clause(r.cause(o.Exception)))
	case isFlying:
		return say("{0} has no answer from {2} yet", "{0} ยังไม่ได้คำตอบจาก {2}")
	}
	return say("the batch for {1} is still in the buffer of {0}",
		"batch ของ {1} ยังอยู่ใน buffer ของ {0}")
}

// lostLeader is about p and the other partitions of its leader, which is gone but not replaced.
func (r *Reporter) lostLeader(p *model.Partition, needsAll bool) string {
	names, count := r.partitionNames(func(other *model.Partition) bool {
		return !other.Leaderless && other.LacksLeader() && other.Leader.Broker == p.Leader.Broker
	})
	say := func(en, th string) string {
		return r.say("{0} {2} leader, broker {1}, and "+en, "{0} เสีย leader คือ broker {1} ไป "+th,
			names, p.Leader.Name, inflect(count, "has lost its", "have lost their"),
			inflect(count, "gets", "get"))
	}
	switch {
	case r.model.ControllerDown:
		return say("there is no controller to elect another", "และไม่มี controller มาเลือกตัวใหม่")
	case needsAll && holdsUpTopic(p):
		return say("the other partitions wait for its copy, until the controller notices",
			"ส่วน partition อื่นก็รอสำเนาจาก broker {1} จนกว่า controller จะรู้")
	}
	return say("{3} a new one only when the controller notices",
		"และจะได้ตัวใหม่ก็ต่อเมื่อ controller รู้")
}

// belowMinISR is about p and the other partitions that refuse acks=all.
func (r *Reporter) belowMinISR(p *model.Partition) string {
	names, count := r.partitionNames(isBelowMinISR)
	if l := catchingUp(p.Replicas); l != nil {
		return r.say("broker {1} is still catching up, so {0} {2} below min.insync.replicas",
			"broker {1} ยังตามไม่ทัน ISR ของ {0} จึงต่ำกว่า min.insync.replicas",
			names, l.Name, inflect(count, "is", "are"))
	}
	return r.say("{0} {1} fewer in-sync replicas than min.insync.replicas, which acks=all needs",
		"ISR ของ {0} ต่ำกว่า min.insync.replicas จึงเขียนด้วย acks=all ไม่ได้",
		names, inflect(count, "has", "have"))
}

// holdsUpTopic reports whether a partition's leader is in the ISR of others, and of them all.
func holdsUpTopic(p *model.Partition) bool {
	return len(p.Topic.Partitions) > 1 && !slices.ContainsFunc(p.Topic.Partitions,
		func(other *model.Partition) bool { return !other.ISR.Has(p.Leader.ID) })
}

// absentFollower returns a broker in the ISR that does not fetch, or nil.
func absentFollower(p *model.Partition) *model.Broker {
	for _, l := range p.Replicas {
		if l != p.Leader && p.ISR.Has(l.ID) && (l.Isolated || l.Role() != model.InSync) {
			return l.Broker
		}
	}
	return nil
}

// slowFollower returns the in-sync follower whose fetches are delayed the most, or nil.
func slowFollower(p *model.Partition) (slowest *model.Broker) {
	var longestMs int64
	for _, l := range p.Replicas {
		if l.Slow.DelayMs > longestMs && l.Role() == model.InSync {
			slowest = l.Broker
			longestMs = l.Slow.DelayMs
		}
	}
	return slowest
}

func (r *Reporter) knowsLeader(role event.Role, client string, p *model.Partition) bool {
	return r.leaders[route{event.Actor{Role: role, Name: client}, p}] == p.Leader.Name
}
