package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// coordinatorNarrator describes what the group coordinator decides, and its restart.
type coordinatorNarrator struct {
	model        *model.Model
	words        wording
	timeline     *timeline
	actors       *actorRows
	waiting      *waitingRows
	brokers      *brokerRows
	groups       *groupRows
	transactions *transactionNarrator
}

func newCoordinatorNarrator(c *common, transactions *transactionNarrator) *coordinatorNarrator {
	return &coordinatorNarrator{
		model:        c.model,
		words:        c.words,
		timeline:     c.timeline,
		actors:       c.actors,
		waiting:      c.waiting,
		brokers:      c.brokers,
		groups:       c.groups,
		transactions: transactions,
	}
}

// groupChanged describes a change that the coordinator has made. was is the group's state before
// it. A change that only carries out the last request, such as adding a member, has no entry of its
// own.
func (n *coordinatorNarrator) groupChanged(what event.GroupChanged, was group.State) {
	g := n.groups.named(what.Group.Name)
	switch what.Kind {
	case group.MemberReplaced:
		n.unlisted(g, n.model.Run(what.Replaced.Member))
	case group.MemberRemoved:
		n.unlisted(g, n.model.Run(what.Subject.Member))
		n.evicted(what)
	case group.RebalanceStarted:
		n.rebalanceStarted(g, was)
	case group.GenerationStarted:
		n.generationStarted(g)
	}
	n.groups.show(n.timeline.lastKept())
}

// withoutOne removes one occurrence of a run. A restarted coordinator may list it under two ids.
func withoutOne(runs []*model.Run, run *model.Run) []*model.Run {
	i := slices.Index(runs, run)
	if i >= 0 {
		return slices.Delete(runs, i, i+1)
	}
	return runs
}

// unlisted ends the join of a run, unless the coordinator still lists it under another id.
func (n *coordinatorNarrator) unlisted(g *consumerGroup, run *model.Run) {
	if g.Lists(run) {
		return
	}
	g.joins = withoutOne(g.joins, run)
	m := n.actors.consumer(run.Name).member
	if m != nil && m.Run == run {
		m.isJoining = false
		m.incoming = nil
	}
}

func (n *coordinatorNarrator) evicted(what event.GroupChanged) {
	if what.Cause == group.Left {
		return
	}
	label := n.words.say("drops {0}", "ตัด {0}", what.Subject.Member.Name)
	e := n.actors.addCoordinatorEntry("evict", clip(label, maxLabel))
	e.cause = nil
	name := n.actors.runTitle(n.model.Run(what.Subject.Member))
	if what.Cause == group.SessionExpired {
		timeout := n.words.duration(n.model.Settings.Consumers.SessionTimeoutMs)
		e.text = n.words.sayShared(e, report.SessionExpires, name, what.Group.Name, timeout)
	} else {
		e.text = n.words.sayShared(e, report.HoldsUpRebalance, name, what.Group.Name)
	}
}

func (n *coordinatorNarrator) rebalanceStarted(g *consumerGroup, was group.State) {
	for _, a := range g.members {
		a.member.incoming = nil
	}
	if len(g.Listed) == 0 || was == group.Empty { // there is nobody else to tell
		return
	}
	e := n.actors.addCoordinatorEntry("group", "rebalance")
	e.text = n.words.sayShared(e, report.RebalanceBegins, g.Name)
}

func (n *coordinatorNarrator) generationStarted(g *consumerGroup) {
	e := n.actors.addCoordinatorEntry("group", "gen "+itoa(int64(g.Generation)))
	g.joins = nil
	if g.State == group.Empty {
		e.label = n.words.say("empty", "group ว่าง")
		e.text = n.words.say(
			"The group “{0}” has no members left, but its committed offsets stay.",
			"group {0} ไม่เหลือ member แล้ว แต่ offset ที่ commit ไว้ยังอยู่",
			g.Name)
		return
	}
	names := n.actors.runNames(g.listed())
	if len(g.Listed) > maxShares {
		names = n.words.say("{0} members", "member {0} ตัว", len(g.Listed))
	}
	e.weight = routine
	e.text = n.words.say(
		"The coordinator begins generation {0} of the group, with {1}.",
		"coordinator ได้ member ครบแล้วคือ {1} จึงเริ่ม generation {0}",
		int64(g.Generation), names)
}

// restarted adds two entries: the coordinator's power cut, and its start.
func (n *coordinatorNarrator) restarted(what event.CoordinatorRestarted) {
	n.timeline.clearCauses()
	e := n.actors.addCoordinatorEntry("crash", n.words.say("power off", "ไฟดับ"))
	e.text = n.words.say(
		"The coordinator loses power, and with it all that was only in its memory.",
		"coordinator ไฟดับ สิ่งที่อยู่แค่ใน memory จึงหายหมด")
	n.brokers.setUp(e, e.from, false)
	e = n.actors.addCoordinatorEntry("start", n.words.say("start", "เปิดเครื่อง"))
	e.weight = fault
	e.text = n.words.say(
		"The coordinator restarts, and reads the groups and commits back from its disk.",
		"coordinator restart แล้วอ่าน group กับ offset ที่ commit ไว้กลับมาจาก disk")
	n.brokers.setUp(e, e.from, true)
	for _, g := range n.groups.all {
		g.joins = nil
		for _, a := range g.members {
			a.member.incoming = nil
		}
	}
	n.transactions.reloaded(e, what.Transactions)
	n.groups.show(e)
}

// parked describes a JoinGroup or a SyncGroup that waits. Only the first JoinGroup of a rebalance
// gets an entry for that.
func (n *coordinatorNarrator) parked(m event.Message, request *entry) {
	e := n.timeline.lastKept()
	if join, ok := m.Body.(event.JoinGroup); ok {
		g := request.from.member.group
		g.joins = append(g.joins, n.model.Run(join.Member))
		absent := g.listed()
		for _, run := range g.joins {
			absent = withoutOne(absent, run)
		}
		switch {
		case len(g.joins) > 1:
		case len(absent) > 0:
			e = n.actors.addCoordinatorEntry("park", n.words.say("waits", "รอ"))
			e.text = n.words.say(
				"The coordinator keeps {0} waiting until {1} {2} joined again.",
				"coordinator ให้ {0} รอจนกว่า {1} จะ join ใหม่",
				request.from.title, n.actors.runNames(absent), plural(len(absent), "has", "have"))
		default:
			e = n.actors.addCoordinatorEntry("park", n.words.say("waits", "รอ"))
			e.text = n.words.say(
				"The coordinator keeps {0} waiting a moment, in case others are starting too.",
				"coordinator ให้ {0} รอสักครู่ เผื่อมีตัวอื่นกำลังเริ่มพร้อมกัน",
				request.from.title)
		}
	}
	n.waiting.add(e, request, nil, nil)
}
