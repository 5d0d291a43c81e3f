package report

import (
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// This file has the news of groups that use the consumer protocol.

// sessionSetting names the setting after which a group drops a silent member.
func sessionSetting(g *model.Group) string {
	if g.UsesConsumerProtocol {
		return "group.consumer.session.timeout.ms"
	}
	return "session.timeout.ms"
}

// consumerGroupChanged takes the member concerned, which only a new target may lack.
func (r *Reporter) consumerGroupChanged(m *model.Run, e event.GroupChanged) {
	if e.Kind == group.TargetComputed {
		r.targetComputed(e.Group)
		return
	}
	name, g := r.memberName(m), e.Group.Name
	switch {
	case e.Kind == group.MemberAdded:
		r.tell("group", "{3} joins {4}.", "{3} เข้า group {4}", name, g)
	case e.Kind == group.MemberAway:
		r.tell("group", "{3} is a static member, so {4} keeps its place for {5}.",
			"{3} เป็น static member group {4} จึงเก็บที่ไว้ให้ {5}",
			name, g, duration(m.Settings.SessionTimeoutMs))
	case e.Kind == group.MemberReconciled:
		r.aboutPartitions(e.Group.Members[0].Revoking)
		if r.partitions != nil {
			r.tell("group", "The coordinator answers a heartbeat of {3}, and asks it to give up {1}.",
				"coordinator ตอบ heartbeat ของ {3} โดยขอให้คืน {1}", name)
		}
	case e.Cause == group.SessionExpired:
		r.tell("evict", "The group {4} drops {3}: no heartbeat for {5} ({6}).",
			"group {4} ตัด {3} ออก เพราะไม่มี heartbeat มา {5} แล้ว ({6})",
			name, g, duration(m.Settings.SessionTimeoutMs), sessionSetting(m.Group))
	case e.Cause == group.NotRevoked:
		r.tell("evict",
			"The group {4} drops {3}: it has not confirmed a revocation within {5} (max.poll.interval.ms).",
			"group {4} ตัด {3} ออก เพราะไม่ยืนยันการคืน partition ภายใน {5} (max.poll.interval.ms)",
			name, g, duration(m.Settings.MaxPollIntervalMs))
	default:
		r.memberChanged(m, e)
	}
}

func (r *Reporter) targetComputed(g event.Group) {
	var shares []string
	for _, share := range g.Members {
		names := share.Target
		if names == nil {
			names = []string{r.say("nothing", "ไม่ได้ partition")}
		}
		member := r.memberName(r.model.Run(share.Member))
		shares = append(shares, member+" ("+strings.Join(names, ", ")+")")
	}
	r.tell("group", "The coordinator sets the target assignment of {3} for epoch {4}: {5}.",
		"coordinator กำหนด target assignment ของ group {3} ใน epoch {4}: {5}",
		g.Name, itoa(int64(g.Generation)), list(r.words, shares))
}

func (r *Reporter) heartbeatRefused(code kerr.Code) {
	it := r.tell("refuse", "A heartbeat of {0} gets {3}, so it has to join again.",
		"heartbeat ของ {0} ได้ {3} จึงต้อง join ใหม่", code.String())
	it.Recurs = true
	it.Error = code.String()
}

// tookNothing reports a member whose assignment is empty.
func (r *Reporter) tookNothing(m *model.Run) {
	r.aboutPartitions(m.Incoming())
	if r.partitions == nil {
		r.tell("take", "{0} has no partition to read.", "{0} ไม่มี partition ให้อ่าน")
		return
	}
	r.tell("take", "{0} has no partition yet, and waits for {1}.", "{0} ยังไม่มี partition และรอรับ {1}")
}

// whyProtocolThrew is whyThrown for the causes that involve the consumer protocol. It returns ""
// for any other.
func (r *Reporter) whyProtocolThrew(x event.ConsumerThrew) (why, java string) {
	run := r.model.Run(x.Consumer)
	isConsumer := run.Settings.UsesConsumerProtocol
	isMixed := len(run.Group.Listed) > 0 && run.Group.UsesConsumerProtocol != isConsumer
	switch {
	case isMixed && (x.Err == kerr.GroupIDNotFound || x.Err == kerr.InconsistentGroupProtocol):
		return r.say("the group has members with another group.protocol. Kafka can mix the two, but "+
			"here those members must leave first",
			" group มี member ที่ใช้ group.protocol อีกแบบ Kafka จริงใช้ปนกันได้ "+
				"แต่ที่นี่ต้องให้ member เดิมออกให้หมดก่อน"), ""
	case !isConsumer:
	case x.Err == kerr.UnreleasedInstanceID:
		return r.say("a member with its instance id has neither left nor expired",
			" member ที่ใช้ instance id เดียวกันยังไม่ออกจาก group และยังไม่หมด session"), ""
	case x.Exception != event.CommitFailedException:
	case x.Err == kerr.StaleMemberEpoch:
		return r.say("the commit did not have its current member epoch, and commitSync does not retry",
				" commit ไม่ได้ใช้ member epoch ปัจจุบัน และ commitSync ไม่ retry กรณีนี้"),
			"failed with stale member epoch"
	default:
		return r.say("it has lost its place in the group", "หลุดจาก group ไปแล้ว"),
			"failed with unknown member ID"
	}
	return "", ""
}
