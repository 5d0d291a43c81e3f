package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// memberNarrator describes the members of a group as they start, freeze, time out and stop.
type memberNarrator struct {
	model       *model.Model
	words       wording
	timeline    *timeline
	tables      *tables
	actors      *actorRows
	partitions  *partitionRows
	groups      *groupRows
	assignments *assignmentNarrator
}

func newMemberNarrator(c *common, assignments *assignmentNarrator) *memberNarrator {
	return &memberNarrator{
		model:       c.model,
		words:       c.words,
		timeline:    c.timeline,
		tables:      c.tables,
		actors:      c.actors,
		partitions:  c.partitions,
		groups:      c.groups,
		assignments: assignments,
	}
}

// changed describes a change in a member of a group.
func (n *memberNarrator) changed(what event.MemberEvent) {
	a := n.actors.consumer(what.Member.Name)
	switch what.Kind {
	case event.MemberClosed, event.MemberFenced:
		n.ended(a, what.Kind == event.MemberFenced)
	case event.MemberFrozen:
		e := n.timeline.addUncaused("freeze", a, n.words.say("frozen", "ค้าง"))
		e.text = n.words.sayShared(e, report.Freezes)
	case event.MemberThawed:
		n.thawed(a)
	case event.PollTimedOut:
		n.pollTimedOut(a)
	case event.Dismissed:
		a.member.isJoining = false
	case event.Joining:
		a.member.hasAsked = true
		a.member.isJoining = true
		return // the member's next entry shows the change
	case event.Planned:
		n.assignments.planned(a, what.Plan)
	case event.Taken:
		n.assignments.taken(a, n.partitions.allNamed(what.Partitions))
	case event.Revoked, event.PartitionsLost:
		n.assignments.revoked(a, what)
	default: // consumerNarrator describes a start or a crash
		return
	}
	n.groups.show(n.timeline.lastKept())
}

// started completes the entry of a consumer's start.
func (n *memberNarrator) started(a *actor, run *model.Run) {
	e := n.timeline.last()
	g := n.groups.enrol(a, run)
	i := slices.IndexFunc(g.listed(), func(old *model.Run) bool { return old.Name == a.name })
	switch {
	case i < 0 && len(e.records) > 0: // the sentence about its unprocessed records stays
	case i < 0:
		e.text = n.words.sayShared(e, report.MemberStarts, g.Name, run.Topic)
	case run.InstanceID != "" && run.InstanceID == g.Listed[i].Member.InstanceID:
		e.weight = action
		e.text = n.words.say(
			"{0} restarts, and the group keeps its place, because it has an instance id.",
			"{0} restart โดย group ยังเก็บที่ไว้ให้ เพราะมี instance id",
			a.title)
	default:
		e.weight = fault
		e.text = n.words.say(
			"{0} crashes and restarts; its old run stays a member until the session ends.",
			"{0} crash แล้วเริ่มใหม่ แต่ group ยังนับ {0} ตัวเก่าอยู่จนกว่า session จะหมดอายุ",
			a.title)
	}
}

func (n *memberNarrator) ended(a *actor, isFenced bool) {
	e := n.timeline.add("stop", a)
	n.tables.set(e, a.row(), "up", false)
	e.label = n.words.say("stop", "ปิด")
	switch {
	case isFenced:
		e.weight = surprise
		e.text = n.words.say(
			"{0} stops, because another consumer has taken over its instance id.",
			"{0} หยุดทำงาน เพราะมี consumer ตัวอื่นมาใช้ instance id เดียวกันแล้ว",
			a.title)
	case a.member.isListed() && a.member.InstanceID != "":
		e.weight = outcome
		e.text = n.words.say(
			"{0} stops without leaving: it has an instance id, so the group keeps its place.",
			"{0} ปิดไปโดยไม่ออกจาก group เพราะมี instance id ทำให้ group ยังเก็บที่ไว้ให้",
			a.title)
	default:
		e.text = n.words.sayShared(e, report.ConsumerCloses)
	}
}

func (n *memberNarrator) thawed(a *actor) {
	e := n.timeline.addUncaused("thaw", a, n.words.say("thawed", "หายค้าง"))
	m := a.member
	e.partitions = n.partitions.allNamed(m.Owned)
	switch {
	case m.isListed() || !m.hasAsked || m.State == event.Unjoined:
		e.text = n.words.sayShared(e, report.Thaws)
	case len(m.Owned) > 0:
		e.weight = outcome
		e.text = n.words.say(
			"{0} thaws, and still believes that it owns {1}, but the group has dropped it.",
			"{0} หายค้างและยังเชื่อว่าตัวเองเป็นเจ้าของ {1} ทั้งที่หลุดจาก group ไปแล้ว",
			a.title, n.words.partitionNames(e.partitions))
	default:
		e.text = n.words.say(
			"{0} thaws, and does not know that the group has dropped it.",
			"{0} หายค้าง แต่ยังไม่รู้ว่าตัวเองหลุดจาก group ไปแล้ว",
			a.title)
	}
}

func (n *memberNarrator) pollTimedOut(a *actor) {
	e := n.timeline.addUncaused("poll-timeout", a, n.words.say("no poll", "ไม่ได้ poll"))
	a.member.isJoining = false
	then := n.words.say("leaves the group", "ต้องออกจาก group เอง")
	if a.member.InstanceID != "" {
		then = n.words.say("stops them", "หยุดส่ง heartbeat")
	}
	e.text = n.words.say(
		"{0} sends heartbeats, but has not polled for {1}, so it {2}.",
		"{0} ยังส่ง heartbeat อยู่ แต่ไม่ได้ poll นาน {1} จึง{2}",
		a.title, n.words.duration(n.model.Settings.Consumers.MaxPollIntervalMs), then)
}
