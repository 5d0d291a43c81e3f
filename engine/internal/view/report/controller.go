package report

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

func (r *Reporter) observeController(p *model.Partition, what any) {
	switch what := what.(type) {
	case event.ControllerPower:
		if what.Up {
			r.tell("controller-up", "The controller is back, and has forgotten nothing.",
				"controller กลับมาแล้ว โดยข้อมูลยังอยู่ครบ")
		} else {
			r.tell("controller-down", "The controller goes down: leaders carry on, but no leader or ISR "+
				"can change.", "controller ดับ leader เดิมยังทำงานต่อ แต่จะเปลี่ยน leader หรือ ISR ไม่ได้")
		}
	case event.RegistrationRefused:
		r.tell("register", "The controller turns {0} away until its old session has expired.",
			"controller ยังไม่ให้ {0} ลงทะเบียน จนกว่า session เดิมจะหมดอายุ")
	case event.BrokerChanged:
		r.brokerChanged(what.Cause)
	case event.PartitionChanged:
		r.partitionChanged(p, what)
	case event.ElectionRefused:
		if p == nil && !r.model.UsesOffsetsLog() {
			return
		}
		why := r.say("no replica is available", "ไม่มี replica ที่พร้อมเลย")
		switch {
		case r.model.ControllerDown:
			why = r.say("the controller is down", "ติดต่อ controller ไม่ได้")
		case what.Unclean && what.Err == kerr.ElectionNotNeeded:
			why = r.say("there is a leader already", "มี leader อยู่แล้ว")
		case what.Err == kerr.ElectionNotNeeded:
			why = r.say("the preferred replica leads already", " preferred replica เป็น leader อยู่แล้ว")
		case !what.Unclean:
			why = r.say("the preferred replica is down or not in sync",
				" preferred replica ดับอยู่หรืออยู่นอก ISR")
		}
		name := fault.CodeName(what.Err)
		if p == nil {
			r.tell("refuse", "No election for {5}: {3} ({4}).", "ไม่มีการเลือก leader ของ {5} เพราะ{3} ({4})",
				why, name, event.OffsetsDir).Error = name
			return
		}
		r.tell("refuse", "No election for {1}: {3} ({4}).", "ไม่มีการเลือก leader ของ {1} เพราะ{3} ({4})",
			why, name).Error = name
	}
}

func (r *Reporter) brokerChanged(cause controller.Cause) {
	switch cause {
	case controller.Fenced:
		r.tell("fence-broker", "After {3} without a heartbeat, the controller fences {0}: it counts as "+
			"dead.", "controller ไม่ได้ heartbeat จาก {0} นาน {3} จึง fence {0} คือถือว่าตายแล้ว",
			duration(r.model.Settings.BrokerSessionMs))
	case controller.UncleanRegistration:
		r.tell("register", "{0} registers without proof of a clean shutdown, so its logs may lack "+
			"records.", "{0} ลงทะเบียนโดยไม่มีหลักฐานว่าปิดตามปกติ จึงถือว่า log อาจไม่ครบ")
	case controller.Unfenced:
		r.tell("unfence-broker", "The controller unfences {0}: it counts as alive again.",
			"controller ปลด fence ให้ {0} คือถือว่ากลับมาแล้ว")
	}
}

func (r *Reporter) partitionChanged(p *model.Partition, c event.PartitionChanged) {
	r.about(event.BrokerRole, p.Leader.Name)
	left, joined := c.From.ISR&^p.ISR, p.ISR&^c.From.ISR
	names, isNew := list(r.words, (left|joined).Names()), c.From.Leader != c.To.Leader
	switch {
	case isNew && p.Leaderless:
		r.tell("offline", "There is no leader for {1} now: no live replica is safe to elect.",
			"{1} ไม่มี leader แล้ว เพราะไม่เหลือ replica ที่เลือกได้อย่างปลอดภัย")
	case isNew:
		r.tell("elect", "{0} now leads {1} (epoch {3}, ISR {4}): {5}.",
			"{0} ขึ้นเป็น leader ของ {1} (epoch {3}, ISR {4}) เพราะ{5}",
			int64(p.Epoch), p.ISR.String(), r.whyElected(c))
	case joined != 0:
		r.tellShared(nil, "isr", ISRGrows, names, p.ISR.String())
	case left != 0 && c.Cause == controller.LeaderRequest:
		r.tellShared(nil, "isr", ISRDropsLagging,
			names, p.ISR.String(), duration(p.Topic.Settings.ReplicaLagTimeMaxMs))
	case left != 0:
		r.tell("isr", "Without {3}, the ISR of {1} shrinks to {4}.",
			"เมื่อไม่มี {3} แล้ว ISR ของ {1} จึงเหลือ {4}",
			names, p.ISR.String())
	}
	wasEnough := c.From.ISR.Len() >= p.MinISR()
	if wasEnough || !isNew {
		r.checkMinISR(p, wasEnough)
	}
	if added := p.ELR &^ c.From.ELR; added != 0 {
		r.tell("elr", "The ELR of {1}, those outside the ISR but still eligible to lead, is now {3}.",
			"ELR ของ {1} ตอนนี้คือ {3} ซึ่งอยู่นอก ISR แต่ยังมีสิทธิ์เป็น leader", p.ELR.String())
	} else if p.ELR != c.From.ELR && c.Cause == controller.UncleanRegistration {
		r.tell("elr", "{3} leaves the ELR of {1}, since its log can no longer be trusted.",
			"{3} หลุดจาก ELR ของ {1} เพราะเชื่อไม่ได้แล้วว่า log ครบ", c.Subject.String())
	} else if p.ELR != c.From.ELR && c.Cause == controller.MinISRChanged {
		r.elrCleared(p)
	}
	for _, l := range p.Replicas {
		if isNew && l.ID == c.From.Leader {
			r.zombie(l)
		}
	}
}

func (r *Reporter) elrCleared(p *model.Partition) {
	remark := ""
	if p.Leaderless {
		remark = r.say(" Only an unclean election can give it a leader now.",
			" จากนี้จะมี leader ได้ด้วย unclean election เท่านั้น")
	}
	r.tell("elr", "Changing min.insync.replicas empties the ELR of {1}.{3}",
		"การเปลี่ยน min.insync.replicas ล้าง ELR ของ {1} ทิ้ง{3}", remark)
}

func (r *Reporter) whyElected(c event.PartitionChanged) string {
	switch {
	case c.Cause == controller.PreferredElection:
		return r.say("it is the preferred replica", "เป็น preferred replica")
	case c.Source == controller.FromELR:
		return r.say("the ISR was empty, and it was in the ELR", "อยู่ใน ELR และไม่เหลือใครใน ISR")
	case c.Source == controller.FromLastKnown:
		return r.say("with no ISR or ELR left, the last leader gets it back",
			"เป็น leader ตัวล่าสุด และไม่เหลือใครใน ISR หรือ ELR")
	case c.Source == controller.FromAny:
		return r.say("an unclean election takes any live replica",
			" unclean election เลือก replica ตัวไหนก็ได้ที่ยังทำงานอยู่")
	}
	return r.say("it is the first in-sync replica in line", "อยู่ลำดับแรกของ replica ใน ISR")
}

// checkMinISR reports a partition whose ISR has fallen below its minimum, or has regained it.
func (r *Reporter) checkMinISR(p *model.Partition, wasEnough bool) {
	isEnough := p.ISR.Len() >= p.MinISR()
	switch {
	case p.Leaderless || isEnough == wasEnough:
	case isEnough:
		r.tell("min-isr", "The ISR of {1} meets min.insync.replicas again, so acks=all works.",
			"ISR ของ {1} กลับมาครบ min.insync.replicas จึงเขียนด้วย acks=all ได้แล้ว")
	default:
		r.underMinISR(p)
	}
}

func (r *Reporter) underMinISR(p *model.Partition) {
	r.tell("min-isr", "The ISR of {1} is below min.insync.replicas={3}: acks=all is refused, and "+
		"nothing new becomes readable.",
		"ISR ของ {1} ต่ำกว่า min.insync.replicas={3} จึงเขียนด้วย acks=all ไม่ได้ และยังอ่าน record ใหม่ไม่ได้",
		p.MinISR())
}

// zombie tells of a former leader, unless it is about to hear the news.
func (r *Reporter) zombie(l *model.Log) {
	if l.IsZombie() && l.CutOff {
		r.about(event.BrokerRole, l.Name)
		r.stateOf(l).isZombie = true
		r.tell("zombie", "{0} cannot hear the controller, so it still believes that it leads {1}.",
			"{0} ติดต่อ controller ไม่ได้ จึงยังเชื่อว่าตัวเองเป็น leader ของ {1}")
	}
}

// missing tells of the acknowledged records that only others than the new leader have. That is
// certain only once it knows that it leads: until then, a fetch may still bring them.
func (r *Reporter) missing(p *model.Partition) {
	var all []*model.Record
	seen := map[*model.Batch]bool{}
	for _, l := range p.Replicas {
		from := len(l.Batches)
		for from > 0 && slices.ContainsFunc(l.Batches[from-1].Records, isNotOnLeader) {
			from--
		}
		for _, b := range l.Batches[from:] {
			if b.Batch.Acknowledged && !seen[b.Batch] {
				seen[b.Batch], all = true, append(all, b.Records...)
			}
		}
	}
	if all != nil {
		r.tellOf(all, "missing", "Acknowledged, but missing from the new leader, {0}: {2}.",
			"{0} ซึ่งเป็น leader ใหม่ ไม่มีสำเนาของ {2} ทั้งที่ producer ได้ ack ไปแล้ว")
	}
}

func isNotOnLeader(r *model.Record) bool { return r.Fate() == model.NotOnLeader }
