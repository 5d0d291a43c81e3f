package story

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/consumer/assignor"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

// maxShares is how many members' shares fit in a sentence.
const maxShares = 4

// assignmentNarrator describes how the members of a group divide, give up and take partitions.
type assignmentNarrator struct {
	model      *model.Model
	words      wording
	timeline   *timeline
	actors     *actorRows
	partitions *partitionRows
}

func newAssignmentNarrator(c *common) *assignmentNarrator {
	return &assignmentNarrator{
		model:      c.model,
		words:      c.words,
		timeline:   c.timeline,
		actors:     c.actors,
		partitions: c.partitions,
	}
}

// planned describes a leader that has run the assignor.
func (n *assignmentNarrator) planned(a *actor, plan []event.Share) {
	e := n.timeline.add("assign", a)
	g := a.member.group
	isCurrent := g.State == group.CompletingRebalance && g.Generation == a.member.Generation
	var shares []string
	for _, share := range plan {
		run := n.model.Run(share.Member)
		partitions := n.partitions.allNamed(share.Partitions)
		e.partitions = append(e.partitions, partitions...)
		m := n.actors.consumer(share.Member.Name).member
		if isCurrent && m != nil && m.Run == run {
			m.incoming = share.Partitions
		}
		name := n.actors.runName(run)
		if len(partitions) == 0 {
			shares = append(shares, n.words.say("none for {0}", "{0} ไม่ได้เลย", name))
		} else {
			shares = append(shares, n.words.say(
				"{1} for {0}",
				"{0} ได้ {1}",
				name, n.words.partitionNames(partitions)))
		}
	}
	withheld := n.withheld(plan, e.partitions)
	e.label = n.words.say("assign", "แบ่งงาน")
	assignor := n.model.Settings.Consumers.Assignor
	switch {
	case len(withheld) > 0:
		e.text = n.words.say(
			"{0}, the group leader, gives {1} to nobody yet: a partition must be given up before it moves.",
			"{0} ซึ่งเป็น group leader ยังไม่ยก {1} ให้ใคร เพราะเจ้าของเดิมต้องคืนก่อนจึงจะย้ายได้",
			a.title, n.words.partitionNames(withheld))
	case len(plan) > maxShares:
		e.text = n.words.say(
			"{0}, the group leader, divides {2:partition} among {3} members, by {1}.",
			"{0} ซึ่งเป็น group leader แบ่ง {2} partition ให้ member {3} ตัวแบบ {1}",
			a.title, assignor, len(e.partitions), len(plan))
	default:
		e.text = n.words.say(
			"{0}, the group leader, divides the partitions by {1}: {2}.",
			"{0} ซึ่งเป็น group leader แบ่ง partition แบบ {1} โดย {2}",
			a.title, assignor, strings.Join(shares, n.words.say("; ", ", ")))
	}
}

// withheld returns the partitions of the members' topics that a plan assigns to nobody.
func (n *assignmentNarrator) withheld(
	plan []event.Share,
	assigned []*partition,
) (all []*partition) {
	for _, share := range plan {
		for _, each := range n.model.Run(share.Member).Topics[0].Partitions {
			p := n.partitions.named(each.Name)
			if !slices.Contains(assigned, p) && !slices.Contains(all, p) {
				all = append(all, p)
			}
		}
	}
	return all
}

func (n *assignmentNarrator) revoked(a *actor, what event.MemberEvent) {
	if len(what.Partitions) == 0 {
		return
	}
	e := n.timeline.add("revoke", a)
	e.partitions = n.partitions.allNamed(what.Partitions)
	e.label = n.words.say("give up {0}", "คืน {0}", partitionLabel(e.partitions))
	names := n.words.partitionNames(e.partitions)
	switch {
	case what.Kind == event.PartitionsLost && a.member.Generation < 0:
		e.label = n.words.say("lost {0}", "เสีย {0}", partitionLabel(e.partitions))
		e.text = n.words.sayShared(e, report.HasLostPartitions)
	case what.Kind == event.PartitionsLost || !a.member.isJoining:
		e.text = n.words.sayShared(e, report.GivesUp)
	case len(what.Kept) > 0:
		e.weight = action
		e.text = n.words.say(
			"{0} gives up only {1}, which must move, and goes on reading {2}.",
			"{0} คืนเฉพาะ {1} ที่ต้องย้าย และยังอ่าน {2} ต่อได้",
			a.title, names, n.words.partitionNames(n.partitions.allNamed(what.Kept)))
	case assignor.IsCooperative(n.model.Settings.Consumers.Assignor):
		e.text = n.words.sayShared(e, report.GivesUp)
	default:
		e.text = n.words.say(
			"{0} stops reading {1}: an eager rebalance first takes all partitions back.",
			"{0} หยุดอ่าน {1} เพราะ rebalance แบบ eager ให้ทุกตัวคืน partition ทั้งหมดก่อน",
			a.title, names)
	}
}

// taking is an entry in which a member takes partitions. Its sentence grows as the member finds
// where to start in each.
type taking struct {
	entry      *entry
	partitions []*partition // the sentence is about those that move or, if none does, about all
	isMoved    bool         // another member read them last
	isBack     bool         // this member read them last
	offsets    []string
	committed  int // how many of the offsets were committed
}

// taken describes a member that takes its share. If the share has just arrived, it rewrites the
// entry of that response.
func (n *assignmentNarrator) taken(a *actor, added []*partition) {
	m := a.member
	e := n.deliverLast(a)
	m.isJoining = false
	m.incoming = nil
	if len(added) == 0 {
		return
	}
	if e == nil {
		e = n.timeline.add("take", a)
	}
	for _, each := range n.timeline.pending { // the result of a rebalance says more than its steps
		isPlainRevoke := each.kind == "revoke" && each.weight == usual
		isWaitForGroup := each.kind == "park" && each.partitions == nil
		if isPlainRevoke || isWaitForGroup {
			each.weight = routine
		}
	}
	t := &taking{entry: e, isBack: true}
	for _, p := range added {
		last := m.group.readers[p]
		t.isBack = t.isBack && last == a
		if last != nil && last != a {
			t.partitions = append(t.partitions, p)
		}
		m.group.readers[p] = a
	}
	t.isMoved = t.partitions != nil
	if !t.isMoved {
		t.partitions = added
	}
	m.taking = t
	e.partitions = added
	e.label = n.words.say("take {0}", "รับ {0}", partitionLabel(added))
	e.weight = action
	e.text = n.words.sayShared(e, report.Takes)
}

// deliverLast returns the SyncGroup response that a member is handling, or nil if the member has
// acted on it already. The simulator answers several members before the first one acts, so this
// moves the response behind the entries of the others.
func (n *assignmentNarrator) deliverLast(a *actor) *entry {
	response := a.handling
	if response == nil || response.kind != "sync-group" {
		return nil
	}
	isLast := n.timeline.moveToEnd(response)
	if !isLast {
		return nil
	}
	return response
}

// startsAt adds a member's first position in a partition to the sentence in which it takes it.
func (n *assignmentNarrator) startsAt(a *actor, p *partition, at event.Positioned) {
	t := a.member.taking
	if !slices.Contains(t.partitions, p) {
		return
	}
	t.offsets = append(t.offsets, itoa(at.Offset))
	if at.Origin == event.FromCommit {
		t.committed++
	}
	count := len(t.offsets)
	offsets := n.words.list(t.offsets)
	end := n.words.say("the beginning", "ต้น log")
	if n.model.Settings.Consumers.ResetToLatest {
		end = n.words.say("the end", "ท้าย log")
	}
	var where string
	switch t.committed {
	case count:
		where = n.words.say(
			"the committed {1}, {0}",
			" offset {0} ที่ commit ไว้",
			offsets, plural(count, "offset", "offsets"))
	case 0:
		hasRecords := func(p *partition) bool { return p.leader.End > 0 }
		where = end
		if !slices.ContainsFunc(t.partitions, hasRecords) {
			break
		}
		where = n.words.say("{0}: nothing is committed", "{0} เพราะยังไม่มี commit", end)
	default:
		where = n.words.say(
			"offsets {0}: the commit or, without one, {1}",
			" offset {0} ตามที่ commit ไว้ หรือ{1} ถ้ายังไม่มี commit",
			offsets, end)
	}
	e := t.entry
	names := n.words.partitionNames(t.partitions)
	switch {
	case t.isMoved:
		e.weight = outcome
		e.text = n.words.say(
			"{1} {3} to {0}, which will start at {2}.",
			"{1} ย้ายไปอยู่กับ {0} ซึ่งจะเริ่มอ่านที่{2}",
			a.title, names, where, plural(len(t.partitions), "moves", "move"))
	case t.isBack:
		e.text = n.words.say(
			"{0} gets {1} back, and will start at {2}.",
			"{0} ได้ {1} กลับมา และจะเริ่มอ่านที่{2}",
			a.title, names, where)
	default:
		e.text = n.words.say(
			"{0} takes {1}, and will start at {2}.",
			"{0} รับ {1} และจะเริ่มอ่านที่{2}",
			a.title, names, where)
	}
}
