package story

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/assignor"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// maxShares is how many members' shares fit in a sentence.
const maxShares = 4

// memberEvent tells of a change in a member of a group.
func (s *Story) memberEvent(what event.MemberEvent) {
	a := s.consumer(what.Member.Name)
	switch what.Kind {
	case event.MemberClosed, event.MemberFenced:
		s.memberEnded(a, what.Kind == event.MemberFenced)
	case event.MemberFrozen:
		e := s.tellAlone("freeze", a, s.say("frozen", "ค้าง"))
		e.text = s.say("{0} freezes, so its heartbeats stop, but nobody knows that yet.",
			"{0} ค้างจนไม่ส่งแม้แต่ heartbeat แต่ยังไม่มีใครรู้", a.title)
	case event.MemberThawed:
		s.thawed(a)
	case event.PollTimedOut:
		s.pollTimedOut(a)
	case event.Dismissed:
		a.member.isJoining = false
	case event.Joining:
		a.member.hasAsked, a.member.isJoining = true, true
		return // its next event shows it
	case event.Planned:
		s.planned(a, what.Plan)
	case event.Taken:
		s.taken(a, s.partitionsOf(what.Partitions))
	case event.Revoked, event.PartitionsLost:
		s.revoked(a, what)
	default: // a start or a crash, which consumerStarted tells of
		return
	}
	s.showGroups(s.lastKept())
}

// tellAlone adds a local event that no message has caused.
func (s *Story) tellAlone(kind string, at *actor, label string) *entry {
	e := s.tell(kind, at)
	e.cause, e.label = nil, label
	return e
}

// enrol makes a consumer's run a member of its group.
func (s *Story) enrol(a *actor, run *model.Run) *consumerGroup {
	g := s.groupNamed(run.Group.Name)
	if g == nil {
		g = &consumerGroup{Group: run.Group, readers: map[*partition]*actor{}}
		s.groups = append(s.groups, g)
	}
	if !slices.Contains(g.topics, run.Topics[0]) {
		g.topics = append(g.topics, run.Topics[0])
	}
	a.member, g.members = &member{Run: run, group: g}, append(g.members, a)
	return g
}

// memberStarted completes the entry of a consumer's start.
func (s *Story) memberStarted(a *actor, run *model.Run) {
	e, g := s.last(), s.enrol(a, run)
	i := slices.IndexFunc(g.listed(), func(old *model.Run) bool { return old.Name == a.name })
	switch {
	case i < 0 && len(e.records) > 0: // the sentence about its unprocessed records stays
	case i < 0:
		e.text = s.say("{0} starts, and has no partition until it joins the group {1}.",
			"{0} เริ่มทำงาน แต่จะยังไม่ได้ partition จนกว่าจะ join group {1}", a.title, g.Name)
	case run.InstanceID != "" && run.InstanceID == g.Listed[i].Member.InstanceID:
		e.weight = action
		e.text = s.say("{0} restarts, and the group keeps its place, because it has an instance id.",
			"{0} restart โดย group ยังเก็บที่ไว้ให้ เพราะมี instance id", a.title)
	default:
		e.weight = fault
		e.text = s.say("{0} crashes and restarts; its old run stays a member until the session ends.",
			"{0} crash แล้วเริ่มใหม่ แต่ group ยังนับ {0} ตัวเก่าอยู่จนกว่า session จะหมดอายุ", a.title)
	}
}

// endMembership removes the rows of a member whose name is about to start again.
func (s *Story) endMembership(e *entry, a *actor) {
	m := a.member
	if m == nil {
		return
	}
	s.hide(e, row{"members", a.id})
	s.set(e, a.row(), "up", true)
	m.group.members = slices.DeleteFunc(m.group.members, func(each *actor) bool { return each == a })
	a.member = nil
}

func (s *Story) memberEnded(a *actor, isFenced bool) {
	e := s.tell("stop", a)
	s.set(e, a.row(), "up", false)
	e.label = s.say("stop", "ปิด")
	switch {
	case isFenced:
		e.weight = surprise
		e.text = s.say("{0} stops, because another consumer has taken over its instance id.",
			"{0} หยุดทำงาน เพราะมี consumer ตัวอื่นมาใช้ instance id เดียวกันแล้ว", a.title)
	case a.member.isListed() && a.member.InstanceID != "":
		e.weight = outcome
		e.text = s.say("{0} stops without leaving: it has an instance id, so the group keeps its place.",
			"{0} ปิดไปโดยไม่ออกจาก group เพราะมี instance id ทำให้ group ยังเก็บที่ไว้ให้", a.title)
	default:
		e.text = s.say("{0} stops, and reads no more.", "{0} ปิดตัวลงและไม่อ่านต่อแล้ว", a.title)
	}
}

func (s *Story) thawed(a *actor) {
	e, m := s.tellAlone("thaw", a, s.say("thawed", "หายค้าง")), a.member
	switch e.partitions = s.partitionsOf(m.Owned); {
	case m.isListed() || !m.hasAsked || m.State == event.Unjoined:
		e.text = s.say("{0} thaws, and goes on where it stopped.", "{0} หายค้างแล้วทำงานต่อจากจุดเดิม",
			a.title)
	case len(m.Owned) > 0:
		e.weight = outcome
		e.text = s.say("{0} thaws, and still believes that it owns {1}, but the group has dropped it.",
			"{0} หายค้างและยังเชื่อว่าตัวเองเป็นเจ้าของ {1} ทั้งที่หลุดจาก group ไปแล้ว",
			a.title, s.partitionNames(e.partitions))
	default:
		e.text = s.say("{0} thaws, and does not know that the group has dropped it.",
			"{0} หายค้าง แต่ยังไม่รู้ว่าตัวเองหลุดจาก group ไปแล้ว", a.title)
	}
}

func (s *Story) pollTimedOut(a *actor) {
	e := s.tellAlone("poll-timeout", a, s.say("no poll", "ไม่ได้ poll"))
	a.member.isJoining = false
	then := s.say("leaves the group", "ต้องออกจาก group เอง")
	if a.member.InstanceID != "" {
		then = s.say("stops them", "หยุดส่ง heartbeat")
	}
	e.text = s.say("{0} sends heartbeats, but has not polled for {1}, so it {2}.",
		"{0} ยังส่ง heartbeat อยู่ แต่ไม่ได้ poll นาน {1} จึง{2}",
		a.title, s.duration(s.consumerSettings().MaxPollIntervalMs), then)
}

// planned tells of a leader that has run the assignor.
func (s *Story) planned(a *actor, plan []event.Share) {
	e, g := s.tell("assign", a), a.member.group
	isCurrent := g.State == group.CompletingRebalance && g.Generation == a.member.Generation
	var shares []string
	var withheld []*partition
	for _, share := range plan {
		run, partitions := s.model.Run(share.Member), s.partitionsOf(share.Partitions)
		e.partitions = append(e.partitions, partitions...)
		if m := s.consumer(share.Member.Name).member; isCurrent && m != nil && m.Run == run {
			m.incoming = share.Partitions
		}
		if name := s.runName(run); len(partitions) == 0 {
			shares = append(shares, s.say("none for {0}", "{0} ไม่ได้เลย", name))
		} else {
			shares = append(shares, s.say("{1} for {0}", "{0} ได้ {1}", name, s.partitionNames(partitions)))
		}
	}
	for _, share := range plan {
		for _, each := range s.model.Run(share.Member).Topics[0].Partitions {
			p := s.partitions[each.Name]
			if !slices.Contains(e.partitions, p) && !slices.Contains(withheld, p) {
				withheld = append(withheld, p)
			}
		}
	}
	e.label = s.say("assign", "แบ่งงาน")
	switch assignor := s.consumerSettings().Assignor; {
	case len(withheld) > 0:
		e.text = s.say("{0}, the group leader, gives {1} to nobody yet: a partition must be given "+
			"up before it moves.",
			"{0} ซึ่งเป็น group leader ยังไม่ยก {1} ให้ใคร เพราะเจ้าของเดิมต้องคืนก่อนจึงจะย้ายได้",
			a.title, s.partitionNames(withheld))
	case len(plan) > maxShares:
		e.text = s.say("{0}, the group leader, divides {2:partition} among {3} members, by {1}.",
			"{0} ซึ่งเป็น group leader แบ่ง {2} partition ให้ member {3} ตัวแบบ {1}",
			a.title, assignor, len(e.partitions), len(plan))
	default:
		e.text = s.say("{0}, the group leader, divides the partitions by {1}: {2}.",
			"{0} ซึ่งเป็น group leader แบ่ง partition แบบ {1} โดย {2}", a.title, assignor,
			strings.Join(shares, s.say("; ", ", ")))
	}
}

func (s *Story) revoked(a *actor, what event.MemberEvent) {
	if len(what.Partitions) == 0 {
		return
	}
	e := s.tell("revoke", a)
	e.partitions = s.partitionsOf(what.Partitions)
	e.label = s.say("give up {0}", "คืน {0}", s.partitionLabel(e.partitions))
	switch names := s.partitionNames(e.partitions); {
	case what.Kind == event.PartitionsLost && a.member.Generation < 0:
		e.label = s.say("lost {0}", "เสีย {0}", s.partitionLabel(e.partitions))
		e.text = s.say("{0} forgets {1}, because it has lost its place in the group.",
			"{0} ทิ้ง {1} เพราะรู้แล้วว่าตัวเองหลุดจาก group", a.title, names)
	case what.Kind == event.PartitionsLost || !a.member.isJoining:
		e.text = s.say("{0} gives up {1} as it closes.", "{0} คืน {1} ก่อนปิดตัว", a.title, names)
	case len(what.Kept) > 0:
		e.weight = action
		e.text = s.say("{0} gives up only {1}, which must move, and goes on reading {2}.",
			"{0} คืนเฉพาะ {1} ที่ต้องย้าย และยังอ่าน {2} ต่อได้", a.title, names,
			s.partitionNames(s.partitionsOf(what.Kept)))
	case assignor.IsCooperative(s.consumerSettings().Assignor):
		e.text = s.say("{0} gives up {1}, so that another member can take over.",
			"{0} คืน {1} เพื่อให้ member ตัวอื่นรับไปได้", a.title, names)
	default:
		e.text = s.say("{0} stops reading {1}: an eager rebalance first takes all partitions back.",
			"{0} หยุดอ่าน {1} เพราะ rebalance แบบ eager ให้ทุกตัวคืน partition ทั้งหมดก่อน", a.title, names)
	}
}

// taking is an event in which a member takes partitions, while it finds where to start.
type taking struct {
	event           *entry
	partitions      []*partition // that the sentence is about: those that move, or else all
	isMoved, isBack bool         // they had another owner last; they had this one
	offsets         []string
	committed       int // how many of the offsets were committed
}

// taken tells of a member that has its share. If that has just arrived, the response tells it.
func (s *Story) taken(a *actor, added []*partition) {
	m, e := a.member, s.deliverLast(a)
	m.isJoining, m.incoming = false, nil
	if len(added) == 0 {
		return
	}
	if e == nil {
		e = s.tell("take", a)
	}
	for _, each := range s.pending { // the result of a rebalance says more than its steps
		if each.kind == "revoke" && each.weight == usual ||
			each.kind == "park" && each.partitions == nil {
			each.weight = routine
		}
	}
	t := &taking{event: e, isBack: true}
	for _, p := range added {
		last := m.group.readers[p]
		if t.isBack = t.isBack && last == a; last != nil && last != a {
			t.partitions = append(t.partitions, p)
		}
		m.group.readers[p] = a
	}
	if t.isMoved = t.partitions != nil; !t.isMoved {
		t.partitions = added
	}
	m.taking = t
	e.partitions, e.label = added, s.say("take {0}", "รับ {0}", s.partitionLabel(added))
	e.weight = action
	e.text = s.say("{0} takes {1}.", "{0} รับ {1}", a.title, s.partitionNames(added))
}

// deliverLast returns the SyncGroup response that a member is handling, unless it has acted on it
// already. The simulator answers several members before the first one acts, so this moves the
// response behind the events of the others.
func (s *Story) deliverLast(a *actor) *entry {
	e := a.handling
	for i := len(s.pending) - 1; e != nil && e.kind == "sync-group" && s.pending[i].from != a; i-- {
		if s.pending[i] == e {
			s.pending = append(slices.Delete(s.pending, i, i+1), e)
			return e
		}
	}
	return nil
}

// startsAt adds a member's first position in a partition to the sentence in which it takes it.
func (s *Story) startsAt(a *actor, p *partition, at event.Positioned) {
	t := a.member.taking
	if !slices.Contains(t.partitions, p) {
		return
	}
	if t.offsets = append(t.offsets, itoa(at.Offset)); at.Origin == event.FromCommit {
		t.committed++
	}
	count, offsets := len(t.offsets), s.list(t.offsets)
	end := s.say("the beginning", "ต้น log")
	if s.consumerSettings().ResetToLatest {
		end = s.say("the end", "ท้าย log")
	}
	var where string
	switch t.committed {
	case count:
		where = s.say("the committed {1}, {0}", " offset {0} ที่ commit ไว้", offsets,
			plural(count, "offset", "offsets"))
	case 0:
		hasRecords := func(p *partition) bool { return p.leader.End > 0 }
		if where = end; !slices.ContainsFunc(t.partitions, hasRecords) {
			break
		}
		where = s.say("{0}: nothing is committed", "{0} เพราะยังไม่มี commit", end)
	default:
		where = s.say("offsets {0}: the commit or, without one, {1}",
			" offset {0} ตามที่ commit ไว้ หรือ{1} ถ้ายังไม่มี commit", offsets, end)
	}
	switch e, names := t.event, s.partitionNames(t.partitions); {
	case t.isMoved:
		e.weight = outcome
		e.text = s.say("{1} {3} to {0}, which will start at {2}.", "{1} ย้ายไปอยู่กับ {0} ซึ่งจะเริ่มอ่านที่{2}",
			a.title, names, where, plural(len(t.partitions), "moves", "move"))
	case t.isBack:
		e.text = s.say("{0} gets {1} back, and will start at {2}.", "{0} ได้ {1} กลับมา และจะเริ่มอ่านที่{2}",
			a.title, names, where)
	default:
		e.text = s.say("{0} takes {1}, and will start at {2}.", "{0} รับ {1} และจะเริ่มอ่านที่{2}",
			a.title, names, where)
	}
}

// isReplaced reports whether a restart has replaced a run of a member.
func (s *Story) isReplaced(run *model.Run) bool {
	m := s.consumer(run.Name).member
	return m == nil || m.Run != run
}

func (s *Story) runTitle(run *model.Run) title {
	if s.isReplaced(run) {
		return s.oldTitle(s.consumerTitle(run.Name))
	}
	return s.consumerTitle(run.Name)
}

// runName is runTitle without the role, for a list of members.
func (s *Story) runName(run *model.Run) string {
	if s.isReplaced(run) {
		return s.say("the old {0}", "{0} (ตัวเก่า)", run.Name)
	}
	return run.Name
}

func (s *Story) runNames(runs []*model.Run) string {
	var names []string
	for _, run := range runs {
		names = append(names, s.runName(run))
	}
	return s.list(names)
}
