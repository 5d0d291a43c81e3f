package story

import (
	"slices"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
)

// tellCoordinator adds a local event of the coordinator.
func (s *Story) tellCoordinator(kind, label string) *event {
	e := s.tell(kind, nil)
	e.from, e.label = s.actor(e, sim.Actor{Role: sim.CoordinatorRole}), label
	e.cause = e.from.handling
	return e
}

// groupEvent tells of a change that the coordinator has made. One that only carries out the last
// request, such as adding a member, has no event of its own.
func (s *Story) groupEvent(what sim.GroupEvent) {
	g := s.groupNamed(what.Group.ID)
	if g == nil { // of consumers that only commit
		return
	}
	was := g.state
	g.state, g.generation, g.leader = what.Group.State, what.Group.Generation, what.Leader
	switch what.Kind {
	case group.MemberAdded:
		g.listed = append(g.listed, what.Subject)
	case group.MemberReplaced:
		g.listed = append(g.listed, what.Subject)
		s.unlist(g, what.Replaced)
		for p, owner := range g.owners {
			if owner == what.Replaced {
				g.owners[p] = what.Subject
			}
		}
	case group.MemberRemoved:
		s.unlist(g, what.Subject)
		s.evicted(what)
	case group.RebalanceStarted:
		s.rebalanceStarted(g, what, was)
	case group.GenerationStarted:
		s.generationStarted(g)
	case group.Assigned:
		g.setOwners(what.Plan)
	case group.GroupDeleted:
		s.groupDeleted(g)
	}
	s.showGroups(s.lastKept())
}

// withoutOne removes one entry of a run. A restarted coordinator may list it under two ids.
func withoutOne(runs []*sim.Member, run *sim.Member) []*sim.Member {
	if i := slices.Index(runs, run); i >= 0 {
		return slices.Delete(runs, i, i+1)
	}
	return runs
}

func (s *Story) unlist(g *consumerGroup, run *sim.Member) {
	if g.listed = withoutOne(g.listed, run); slices.Contains(g.listed, run) {
		return
	}
	g.joins = withoutOne(g.joins, run)
	if m := s.consumer(run.Name).member; m != nil && m.Member == run {
		m.isJoining, m.incoming = false, nil
	}
}

func (s *Story) evicted(what sim.GroupEvent) {
	if what.Cause == group.Left {
		return
	}
	label := s.say("drops {0}", "ตัด {0}", what.Subject.Name)
	e := s.tellCoordinator("evict", clip(label, maxLabel))
	e.cause = nil
	name, settings := s.runName(what.Subject), s.consumerSettings()
	switch what.Cause {
	case group.SessionExpired:
		e.text = s.say("No heartbeat has come from {0} for {1}, the session timeout, so the coordinator "+
			"drops it.",
			"ไม่มี heartbeat จาก {0} มา {1} จนครบ session timeout แล้ว coordinator จึงตัดออกจาก group",
			name, duration(settings.SessionTimeoutMs))
	case group.NotRejoined:
		e.text = s.say("The rebalance has waited {1} for {0} to join again, so the coordinator drops it.",
			"rebalance รอให้ {0} join ใหม่มา {1} แล้ว coordinator จึงตัดออกจาก group",
			name, duration(settings.MaxPollIntervalMs))
	default:
		e.text = s.say("For {1}, {0} has not asked for its partitions, so the coordinator drops it.",
			"{0} ไม่มาขอ partition ภายใน {1} coordinator จึงตัดออกจาก group",
			name, duration(settings.MaxPollIntervalMs))
	}
}

func (s *Story) rebalanceStarted(g *consumerGroup, what sim.GroupEvent, was group.State) {
	for _, a := range g.members {
		a.member.incoming = nil
	}
	if len(g.listed) == 0 || was == group.Empty { // there is nobody else to tell
		return
	}
	e, name := s.tellCoordinator("group", "rebalance"), s.runName(what.Subject)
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
	e := s.tellCoordinator("group", "gen "+itoa(int64(g.generation)))
	if g.joins = nil; g.state == group.Empty {
		e.label, g.owners = s.say("empty", "group ว่าง"), nil
		e.text = s.say("The group {0} has no members left, but its committed offsets stay.",
			"group {0} ไม่เหลือ member แล้ว แต่ offset ที่ commit ไว้ยังอยู่", g.name)
		return
	}
	names := s.runNames(g.listed)
	if len(g.listed) > maxShares {
		names = s.say("{0} members", "member {0} ตัว", len(g.listed))
	}
	e.text = s.say("The coordinator has its list of members, {1}, and numbers it generation {0}.",
		"coordinator ได้รายชื่อ member แล้วคือ {1} จึงนับเป็น generation {0}", int64(g.generation), names)
}

func (s *Story) groupDeleted(g *consumerGroup) {
	e := s.tellCoordinator("group", s.say("deleted", "ลบ group"))
	e.text = s.say("The group {0} has been empty for so long that the coordinator forgets it.",
		"group {0} ว่างมานานจน coordinator ลบทิ้ง", g.name)
	g.state, g.generation = group.Empty, 0
	for _, each := range s.cluster.Metadata().Partitions() {
		delete(s.commits, position{g.name, s.partitions[each]})
		s.hide(e, row{"commits", g.name + "/" + each.Name()})
	}
}

func (s *Story) coordinatorRestarted(what sim.CoordinatorRestarted) {
	s.rest()
	e := s.tellCoordinator("crash", s.say("power off", "ไฟดับ"))
	e.text = s.say("The coordinator loses power, and with it all that was only in its memory.",
		"coordinator ไฟดับ สิ่งที่อยู่แค่ใน memory จึงหายหมด")
	s.setUp(e, e.from, false)
	e = s.tellCoordinator("start", s.say("start", "เปิดเครื่อง"))
	e.text = s.say("The coordinator starts, and reads the groups and commits back from its disk.",
		"coordinator เปิดขึ้นมา แล้วอ่าน group กับ offset ที่ commit ไว้กลับมาจาก disk")
	s.setUp(e, e.from, true)
	for _, loaded := range what.Groups {
		g := s.groupNamed(loaded.Name)
		if g == nil {
			continue
		}
		g.state, g.generation, g.leader = loaded.State, loaded.Generation, loaded.Leader
		if g.state == group.Dead { // nobody has joined it yet
			g.state = group.Empty
		}
		g.listed, g.joins = nil, nil
		for _, share := range loaded.Members {
			g.listed = append(g.listed, share.Member)
		}
		for _, a := range g.members {
			a.member.incoming = nil
		}
		g.setOwners(loaded.Members)
	}
	s.reloaded(e, what.Transactions)
	s.showGroups(e)
}

// parkAtCoordinator tells of a JoinGroup or a SyncGroup that waits. Only the first JoinGroup of a
// rebalance has an event for that.
func (s *Story) parkAtCoordinator(m *sim.Message, request *event) {
	e := s.lastKept()
	if join, ok := m.Body.(*sim.JoinGroup); ok {
		g := s.groupNamed(join.Member.Group)
		g.joins = append(g.joins, join.Member)
		absent := slices.Clone(g.listed)
		for _, run := range g.joins {
			absent = withoutOne(absent, run)
		}
		switch {
		case len(g.joins) > 1:
		case len(absent) > 0:
			e = s.tellCoordinator("park", s.say("waits", "รอ"))
			e.text = s.say("The coordinator keeps {0} waiting until {1} {2} joined again.",
				"coordinator ให้ {0} รอจนกว่า {1} จะ join ใหม่", request.from.name, s.runNames(absent),
				plural(len(absent), "has", "have"))
		default:
			e = s.tellCoordinator("park", s.say("waits", "รอ"))
			e.text = s.say("The coordinator keeps {0} waiting a moment, in case others are starting too.",
				"coordinator ให้ {0} รอสักครู่ เผื่อมีตัวอื่นกำลังเริ่มพร้อมกัน", request.from.name)
		}
	}
	s.addWaiting(e, request, nil, nil)
}
