package report

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// The news of a slow follower, of a topic's new settings, and of offsets that are reset.

func (r *Reporter) observeOperator(b *model.Broker, what any) {
	switch what := what.(type) {
	case event.Slowed:
		r.slowed(b)
	case event.TopicAltered:
		r.topicAltered(what)
	case event.OffsetsReset:
		r.about(event.CoordinatorRole, "")
		r.offsetsReset(what)
	}
}

func (r *Reporter) slowed(b *model.Broker) {
	if !b.IsSlow() {
		r.tell("heal", "{0} fetches at its normal speed again.", "{0} กลับมา fetch ได้เร็วตามปกติแล้ว")
		return
	}
	remark := ""
	follows := slices.ContainsFunc(b.Logs, func(l *model.Log) bool { return !l.Leads() })
	if !follows {
		remark = r.say(" The partitions that it leads are not affected.",
			" แต่ไม่มีผลกับ partition ที่ตัวเองเป็น leader")
	} else if b.Slow.TimesOut {
		remark = r.say(" That is so long that each one times out.", " ซึ่งนานจนหมดเวลาทุกครั้ง")
	}
	r.tell("slow", "From now on, each fetch of {0} as a follower takes {3} longer.{4}",
		"จากนี้ fetch แต่ละครั้งของ follower {0} จะช้าลง {3}{4}", duration(b.Slow.DelayMs), remark)
}

func (r *Reporter) topicAltered(e event.TopicAltered) {
	if len(e.Changed) == 0 {
		r.tell("topic-setting", "The topic {3} has these settings already.",
			"topic {3} ใช้ค่านี้อยู่แล้ว", e.Topic)
		return
	}
	var settings []string
	for _, o := range e.Changed {
		settings = append(settings, o.Name+"="+o.Text)
	}
	r.tell("topic-setting", "From now on, the topic {3} has {4}.", "จากนี้ topic {3} ใช้ {4}",
		e.Topic, list(r.words, settings))
	t := r.model.Topic(e.Topic)
	if t == nil { // it is __consumer_offsets
		return
	}
	for _, p := range t.Partitions {
		r.about(event.BrokerRole, p.Leader.Name)
		r.partitions = []*model.Partition{p}
		r.checkMinISR(p, p.ISR.Len() >= t.FormerMinISR)
		if awaitsUncleanElection(p) {
			r.tell("topic-setting", "No leader is elected for {1} yet: {3}.", "{1} ยังไม่ได้ leader เพราะ{3}",
				r.words.Clause(r.whyLeaderless(p)))
		}
	}
}

func (r *Reporter) offsetsReset(e event.OffsetsReset) {
	if e.Err != kerr.None {
		name := fault.CodeName(e.Err)
		it := r.tell("refuse", "The offsets of {3} are not reset: {4} ({5}).",
			"reset offset ของ group {3} ไม่ได้ เพราะ{4} ({5})", e.Group, r.whyNotReset(e), name)
		it.Error = name
		return
	}
	for i, name := range e.Partitions {
		p := r.model.Partition(name)
		r.partitions = []*model.Partition{p}
		r.tell("reset-offsets", "The commit of {3} in {1} is reset to offset {4}.",
			"reset commit ของ group {3} ใน {1} ไปที่ offset {4}", e.Group, e.Offsets[i])
		passed := r.model.Group(e.Group).SkippedByLeap(p)
		if passed != nil {
			r.tellOf(passed, "skip", "SKIPPED: that takes {3} past {2}, without doing the work.",
				"SKIPPED: group {3} จึงข้าม {2} ไปโดยไม่ได้ประมวลผล", e.Group)
		}
	}
}

func (r *Reporter) whyNotReset(e event.OffsetsReset) string {
	switch e.Err {
	case kerr.NonEmptyGroup:
		return r.say("the group is {0}, and all its members must leave or time out first",
			"ยังอยู่ในสถานะ {0} ต้องให้ member ทุกตัวออกหรือหมด session ก่อน", string(e.State))
	case kerr.CoordinatorNotAvailable:
		return r.say("no coordinator can store them", "ไม่มี coordinator ที่บันทึกให้ได้")
	}
	return r.say("a partition has no leader to ask for its offsets",
		"มี partition ที่ไม่มี leader ให้ถาม offset")
}
