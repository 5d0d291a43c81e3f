package story

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// groupMessageNarrator describes the messages by which members join, stay in and leave a group.
type groupMessageNarrator struct {
	model      *model.Model
	words      wording
	actors     *actorRows
	partitions *partitionRows
}

func newGroupMessageNarrator(c *common) *groupMessageNarrator {
	return &groupMessageNarrator{
		model:      c.model,
		words:      c.words,
		actors:     c.actors,
		partitions: c.partitions,
	}
}

// isUnusable reports whether a response has an error, or its member cannot read it.
func (n *groupMessageNarrator) isUnusable(e *entry, member event.Consumer, err kerr.Code) bool {
	return e.fate == dropped || err != kerr.None || n.model.Run(member).Frozen
}

// sayUnusable describes a response for which isUnusable is true.
func (n *groupMessageNarrator) sayUnusable(e *entry, member event.Consumer, err kerr.Code) {
	to := n.model.Run(member)
	switch {
	case e.fate == dropped:
		e.label = n.words.say("lost", "ไม่มีผู้รับ")
		if err != kerr.None {
			n.words.fail(e, err)
		}
		e.weight = detail
		e.text = n.words.say(
			"The coordinator answers {0}, which no longer waits for that answer.",
			"coordinator ตอบ {0} ซึ่งไม่ได้รอคำตอบนี้แล้ว",
			n.actors.runTitle(to))
	case err != kerr.None:
		n.words.sayError(e, err)
	case to.Frozen:
		e.label = n.words.say("unread", "ยังไม่อ่าน")
		e.text = n.words.say(
			"The coordinator answers {0}, which is frozen and does not read it.",
			"coordinator ตอบ {0} แล้ว แต่ {0} ค้างอยู่จึงยังไม่ได้อ่าน",
			n.words.consumerTitle(to.Name))
	}
}

func (n *groupMessageNarrator) joinGroup(e *entry, j event.JoinGroup) {
	e.kind = "join-group"
	name := n.words.consumerTitle(j.Member.Name)
	generation := int64(j.Generation)
	switch {
	case e.request == nil:
		e.from.member.hasAsked = true
		e.from.member.isJoining = true
		e.label = "join"
		e.text = n.whyJoins(j)
	case n.isUnusable(e, j.Member, j.Err):
		n.sayUnusable(e, j.Member, j.Err)
	case j.SkipAssignment || e.to.member.Group.Leader != n.model.Run(j.Member):
		e.label = n.words.say("joined", "เข้าแล้ว")
		e.text = n.words.say(
			"The coordinator tells {0} that it is in generation {1}.",
			"coordinator บอก {0} ว่าได้อยู่ใน generation {1} แล้ว",
			name, generation)
	default:
		e.label = "leader"
		e.text = n.words.say(
			"The coordinator makes {0} the group's leader, which divides the partitions.",
			"coordinator ให้ {0} เป็น leader ของ group ซึ่งมีหน้าที่แบ่ง partition",
			name)
	}
}

func (n *groupMessageNarrator) whyJoins(j event.JoinGroup) string {
	name := n.words.consumerTitle(j.Member.Name)
	switch j.Reason {
	case event.JoinFirst:
		return n.words.say(
			"{0} asks the coordinator, which manages groups, to let it join the group “{1}”.",
			"{0} ขอ join group {1} กับ coordinator ซึ่งเป็นผู้ดูแล group",
			name, n.model.Run(j.Member).Group.Name)
	case event.JoinRevoked:
		return n.words.say(
			"{0} joins once more, so that what it has given up can be handed out.",
			"{0} join อีกรอบ เพื่อให้ partition ที่เพิ่งคืนได้เจ้าของใหม่",
			name)
	case event.JoinPartitions:
		return n.words.say(
			"{0} joins again, because the topic has new partitions that nobody reads.",
			"{0} join ใหม่ เพราะ topic มี partition ใหม่ที่ยังไม่มีใครอ่าน",
			name)
	case event.JoinOtherTopic:
		return n.words.say(
			"{0} joins again, because its old share is of a topic that it no longer reads.",
			"{0} join ใหม่ เพราะ partition เดิมเป็นของ topic ที่ไม่ได้อ่านแล้ว",
			name)
	case event.JoinDropped:
		return n.words.say(
			"{0} has lost its place in the group, so it asks to join again.",
			"{0} หลุดจาก group ไปแล้ว จึงขอ join ใหม่",
			name)
	case event.JoinReconnected:
		return n.words.say(
			"{0} asks to join again, because the coordinator's restart lost its request.",
			"{0} ขอ join อีกครั้ง เพราะ request เดิมหายไปตอน coordinator restart",
			name)
	}
	if len(j.Owned) > 0 {
		return n.words.say(
			"{0} joins again, and keeps {1} meanwhile, because the rebalance is cooperative.",
			"{0} join ใหม่โดยยังถือ {1} ไว้ เพราะเป็น rebalance แบบ cooperative",
			name, n.words.partitionNames(n.partitions.allNamed(j.Owned)))
	}
	return n.words.say(
		"{0} joins again, as every member must in a rebalance.",
		"{0} join ใหม่ เพราะเมื่อมี rebalance ทุกตัวต้องมารายงานตัว",
		name)
}

// syncGroup describes a request for a member's share, or the response. If the share has new
// partitions, assignmentNarrator.taken rewrites the response.
func (n *groupMessageNarrator) syncGroup(e *entry, sync event.SyncGroup) {
	e.kind = "sync-group"
	e.label = "sync"
	m := sync.Member
	switch {
	case e.request == nil && sync.Plan != nil:
		e.text = n.words.say(
			"{0} sends its plan to the coordinator, which tells each member its share.",
			"{0} ส่งแผนให้ coordinator ไปบอก member แต่ละตัวว่าได้ partition ไหน",
			n.words.consumerTitle(m.Name))
	case e.request == nil:
		e.text = n.words.say(
			"{0} asks the coordinator which partitions it gets.",
			"{0} ถาม coordinator ว่าตัวเองได้ partition ไหน",
			n.words.consumerTitle(m.Name))
	case n.isUnusable(e, m, sync.Err):
		n.sayUnusable(e, m, sync.Err)
	case len(sync.Assigned) > 0:
		e.partitions = n.partitions.allNamed(sync.Assigned)
		e.label = partitionLabel(e.partitions)
		e.text = n.words.say(
			"The coordinator tells {0} that its share is {1}.",
			"coordinator บอก {0} ว่ารอบนี้ได้ {1}",
			n.words.consumerTitle(m.Name), n.words.partitionNames(e.partitions))
	case hasUnassigned(n.model.Run(m)):
		e.label = n.words.say("none yet", "ยังไม่ได้")
		e.text = n.words.say(
			"{0} gets nothing yet: the other members must first give up partitions.",
			"{0} ยังไม่ได้ partition ต้องรอรอบถัดไป หลังจากเจ้าของเดิมคืนแล้ว",
			n.words.consumerTitle(m.Name))
	default:
		e.label = n.words.say("none", "ไม่ได้")
		e.weight = outcome
		e.text = n.words.say(
			"{0} stays idle: every partition already has its one reader in this group.",
			"{0} ว่างงาน เพราะแต่ละ partition มีผู้อ่านใน group ได้ตัวเดียว และแบ่งไปหมดแล้ว",
			n.words.consumerTitle(m.Name))
	}
}

// hasUnassigned reports whether the last assignment left out a partition of a member's topic.
func hasUnassigned(m *model.Run) bool {
	for _, p := range m.Topics[0].Partitions {
		if m.Group.Owners[p.Name] == nil {
			return true
		}
	}
	return false
}

func (n *groupMessageNarrator) heartbeat(e *entry, h event.Heartbeat) {
	e.kind = "heartbeat"
	e.label = "heartbeat"
	if e.request == nil {
		e.text = n.words.say(
			"{0} sends its regular heartbeat, to show that it is alive.",
			"{0} ส่ง heartbeat ตามรอบ เพื่อบอกว่ายังทำงานอยู่",
			n.words.consumerTitle(h.Member.Name))
		return
	}
	n.words.sayError(e, h.Err)
	if h.Err == kerr.RebalanceInProgress {
		e.weight = routine
		e.text = n.words.say(
			"The coordinator answers {1}, which tells {0} to join again at its next poll.",
			"coordinator ตอบด้วย {1} เป็นการบอกให้ {0} join ใหม่ตอน poll ครั้งถัดไป",
			e.to.title, e.err)
	}
}

func (n *groupMessageNarrator) leaveGroup(e *entry, l event.LeaveGroup) {
	e.kind = "leave-group"
	e.label = "leave"
	name := n.words.consumerTitle(l.Member.Name)
	switch {
	case e.request == nil && l.PollTimedOut:
		e.text = n.words.say(
			"{0} leaves the group, so that a member that does poll can take its partitions.",
			"{0} ขอออกจาก group เพื่อให้ตัวที่ยัง poll อยู่รับ partition ไปแทน",
			name)
	case e.request == nil:
		e.weight = action
		e.text = n.words.say(
			"{0} says that it is leaving, so the group need not wait for a timeout.",
			"{0} บอกว่าจะออกจาก group ตัวอื่นจึงไม่ต้องรอจน timeout",
			name)
	case n.isUnusable(e, l.Member, l.Err):
		n.sayUnusable(e, l.Member, l.Err)
	default:
		e.label = "ok"
		e.text = n.words.say(
			"The coordinator confirms that {0} is out of the group.",
			"coordinator ยืนยันว่า {0} ออกจาก group แล้ว",
			name)
	}
}
