package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// tellCoordinator adds a local event of the coordinator.
func (s *Story) tellCoordinator(kind, label string) *entry {
	e := s.tell(kind, nil)
	e.from, e.label = s.actor(e, event.Actor{Role: event.CoordinatorRole}), label
	e.cause = e.from.handling
	return e
}

// groupChanged tells of a change that the coordinator has made. One that only carries out the
// last request, such as adding a member, has no event of its own.
func (s *Story) groupChanged(what event.GroupChanged) {
	g := s.groupNamed(what.Group.Name)
	was := s.before.group
	switch what.Kind {
	case group.MemberReplaced:
		s.unlisted(g, s.model.Run(what.Replaced.Member))
	case group.MemberRemoved:
		s.unlisted(g, s.model.Run(what.Subject.Member))
		s.evicted(what)
	case group.RebalanceStarted:
		s.rebalanceStarted(g, what, was)
	case group.GenerationStarted:
		s.generationStarted(g)
	}
	s.showGroups(s.lastKept())
}

// withoutOne removes one entry of a run. A restarted coordinator may list it under two ids.
func withoutOne(runs []*model.Run, run *model.Run) []*model.Run {
	if i := slices.Index(runs, run); i >= 0 {
		return slices.Delete(runs, i, i+1)
	}
	return runs
}

func (g *consumerGroup) listed() (runs []*model.Run) {
	for _, l := range g.Listed {
		runs = append(runs, l.Member)
	}
	return runs
}

func (s *Story) unlisted(g *consumerGroup, run *model.Run) {
	if g.Lists(run) {
		return
	}
	g.joins = withoutOne(g.joins, run)
	if m := s.consumer(run.Name).member; m != nil && m.Run == run {
		m.isJoining, m.incoming = false, nil
	}
}

func (s *Story) evicted(what event.GroupChanged) {
	if what.Cause == group.Left {
		return
	}
	label := s.say("drops {0}", "ตัด {0}", what.Subject.Member.Name)
	e := s.tellCoordinator("evict", clip(label, maxLabel))
	e.cause = nil
	name, settings := s.runTitle(s.model.Run(what.Subject.Member)), s.consumerSettings()
	switch what.Cause {
	case group.SessionExpired:
		e.text = s.say("After {1} without a heartbeat, the coordinator drops {0} from the group.",
			"{0} ไม่ส่ง heartbeat นาน {1} จึงโดน coordinator ตัดออกจาก group",
			name, s.duration(settings.SessionTimeoutMs))
	case group.NotRejoined:
		e.text = s.say(
			"The rebalance has waited {1} for {0} to join again, so the coordinator drops it.",
			"{0} ไม่มา join ใหม่ภายใน {1} จึงโดน coordinator ตัดออกจาก group",
			name, s.duration(settings.MaxPollIntervalMs))
	default:
		e.text = s.say("For {1}, {0} has not asked for its partitions, so the coordinator drops it.",
			"{0} ไม่มาขอ partition ภายใน {1} coordinator จึงตัดออกจาก group",
			name, s.duration(settings.MaxPollIntervalMs))
	}
}

func (s *Story) rebalanceStarted(g *consumerGroup, what event.GroupChanged, was group.State) {
	for _, a := range g.members {
		a.member.incoming = nil
	}
	if len(g.Listed) == 0 || was == group.Empty { // there is nobody else to tell
		return
	}
	e, name := s.tellCoordinator("group", "rebalance"), s.runTitle(s.model.Run(what.Subject.Member))
	switch what.Cause {
	case group.Joined:
		e.text = s.say("The coordinator starts a rebalance, to share the partitions with {0}.",
			"coordinator เริ่ม rebalance เพื่อแบ่ง partition กันใหม่ให้ {0} ด้วย", name)
	case group.Rejoined, group.SubscriptionChanged:
		e.text = s.say("The coordinator starts a rebalance, because {0} has asked for one.",
			"coordinator เริ่ม rebalance เพราะ {0} ขอให้แบ่ง partition ใหม่", name)
	default:
		e.text = s.say("The coordinator starts a rebalance, to divide the partitions without {0}.",
			"coordinator เริ่ม rebalance เพื่อแบ่ง partition กันใหม่โดยไม่มี {0}", name)
	}
}

func (s *Story) generationStarted(g *consumerGroup) {
	e := s.tellCoordinator("group", "gen "+itoa(int64(g.Generation)))
	if g.joins = nil; g.State == group.Empty {
		e.label = s.say("empty", "group ว่าง")
		e.text = s.say("The group {0} has no members left, but its committed offsets stay.",
			"group {0} ไม่เหลือ member แล้ว แต่ offset ที่ commit ไว้ยังอยู่", g.Name)
		return
	}
	names := s.runNames(g.listed())
	if len(g.Listed) > maxShares {
		names = s.say("{0} members", "member {0} ตัว", len(g.Listed))
	}
	e.weight = routine
	e.text = s.say("The coordinator begins generation {0} of the group, with {1}.",
		"coordinator ได้ member ครบแล้วคือ {1} จึงเริ่ม generation {0}", int64(g.Generation), names)
}

func (s *Story) coordinatorRestarted(what event.CoordinatorRestarted) {
	s.rest()
	e := s.tellCoordinator("crash", s.say("power off", "ไฟดับ"))
	e.text = s.say("The coordinator loses power, and with it all that was only in its memory.",
		"coordinator ไฟดับ สิ่งที่อยู่แค่ใน memory จึงหายหมด")
	s.setUp(e, e.from, false)
	e = s.tellCoordinator("start", s.say("start", "เปิดเครื่อง"))
	e.weight = fault
	e.text = s.say("The coordinator starts, and reads the groups and commits back from its disk.",
		"coordinator เปิดขึ้นมา แล้วอ่าน group กับ offset ที่ commit ไว้กลับมาจาก disk")
	s.setUp(e, e.from, true)
	for _, g := range s.groups {
		g.joins = nil
		for _, a := range g.members {
			a.member.incoming = nil
		}
	}
	s.reloaded(e, what.Transactions)
	s.showGroups(e)
}

// parkAtCoordinator tells of a JoinGroup or a SyncGroup that waits. Only the first JoinGroup of a
// rebalance has an event for that.
func (s *Story) parkAtCoordinator(m event.Message, request *entry) {
	e := s.lastKept()
	if join, ok := m.Body.(event.JoinGroup); ok {
		g := request.from.member.group
		g.joins = append(g.joins, s.model.Run(join.Member))
		absent := g.listed()
		for _, run := range g.joins {
			absent = withoutOne(absent, run)
		}
		switch {
		case len(g.joins) > 1:
		case len(absent) > 0:
			e = s.tellCoordinator("park", s.say("waits", "รอ"))
			e.text = s.say("The coordinator keeps {0} waiting until {1} {2} joined again.",
				"coordinator ให้ {0} รอจนกว่า {1} จะ join ใหม่", request.from.title, s.runNames(absent),
				plural(len(absent), "has", "have"))
		default:
			e = s.tellCoordinator("park", s.say("waits", "รอ"))
			e.text = s.say("The coordinator keeps {0} waiting a moment, in case others are starting too.",
				"coordinator ให้ {0} รอสักครู่ เผื่อมีตัวอื่นกำลังเริ่มพร้อมกัน", request.from.title)
		}
	}
	s.addWaiting(e, request, nil, nil)
}
