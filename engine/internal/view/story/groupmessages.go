package story

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// isAnswered tells a response that has an error, or that its member cannot read. It reports whether
// the response is a plain success instead.
func (s *Story) isAnswered(e *entry, member event.Consumer, err kerr.Code) bool {
	switch to := s.model.Run(member); {
	case e.fate == dropped:
		if e.label = s.say("lost", "ไม่มีผู้รับ"); err != kerr.None {
			e.fail(err)
		}
		e.weight = detail
		e.text = s.say("The coordinator answers {0}, which no longer waits for that answer.",
			"coordinator ตอบ {0} ซึ่งไม่ได้รอคำตอบนี้แล้ว", s.runTitle(to))
	case err != kerr.None:
		s.sayError(e, err)
	case to.Frozen:
		e.label = s.say("unread", "ยังไม่อ่าน")
		e.text = s.say("The coordinator answers {0}, which is frozen and does not read it.",
			"coordinator ตอบ {0} แล้ว แต่ {0} ค้างอยู่จึงยังไม่ได้อ่าน", s.consumerTitle(to.Name))
	default:
		return true
	}
	return false
}

func (s *Story) joinGroup(e *entry, j event.JoinGroup) {
	e.kind = "join-group"
	name, generation := s.consumerTitle(j.Member.Name), int64(j.Generation)
	switch {
	case e.request == nil:
		e.from.member.hasAsked, e.from.member.isJoining = true, true
		e.label, e.text = "join", s.whyJoins(j)
	case !s.isAnswered(e, j.Member, j.Err):
	case j.SkipAssignment || e.to.member.Group.Leader != s.model.Run(j.Member):
		e.label = s.say("joined", "เข้าแล้ว")
		e.text = s.say("The coordinator tells {0} that it is in generation {1}.",
			"coordinator บอก {0} ว่าได้อยู่ใน generation {1} แล้ว", name, generation)
	default:
		e.label = "leader"
		e.text = s.say("The coordinator makes {0} the group's leader, which divides the partitions.",
			"coordinator ให้ {0} เป็น leader ของ group ซึ่งมีหน้าที่แบ่ง partition", name)
	}
}

func (s *Story) whyJoins(j event.JoinGroup) string {
	name := s.consumerTitle(j.Member.Name)
	switch j.Reason {
	case event.JoinFirst:
		return s.say("{0} asks the coordinator, which manages groups, to let it join group {1}.",
			"{0} ขอ join group {1} กับ coordinator ซึ่งเป็นผู้ดูแล group", name, s.model.Run(j.Member).Group.Name)
	case event.JoinRevoked:
		return s.say("{0} joins once more, so that what it has given up can be handed out.",
			"{0} join อีกรอบ เพื่อให้ partition ที่เพิ่งคืนได้เจ้าของใหม่", name)
	case event.JoinPartitions:
		return s.say("{0} joins again, because the topic has new partitions that nobody reads.",
			"{0} join ใหม่ เพราะ topic มี partition ใหม่ที่ยังไม่มีใครอ่าน", name)
	case event.JoinOtherTopic:
		return s.say("{0} joins again, because its old share is of a topic that it no longer reads.",
			"{0} join ใหม่ เพราะ partition เดิมเป็นของ topic ที่ไม่ได้อ่านแล้ว", name)
	case event.JoinDropped:
		return s.say("{0} has lost its place in the group, so it asks to join again.",
			"{0} หลุดจาก group ไปแล้ว จึงขอ join ใหม่", name)
	case event.JoinReconnected:
		return s.say("{0} asks to join again, because the coordinator's restart lost its request.",
			"{0} ขอ join อีกครั้ง เพราะ request เดิมหายไปตอน coordinator restart", name)
	}
	if len(j.Owned) > 0 {
		return s.say("{0} joins again, and keeps {1} meanwhile, because the rebalance is cooperative.",
			"{0} join ใหม่โดยยังถือ {1} ไว้ เพราะเป็น rebalance แบบ cooperative",
			name, s.partitionNames(s.partitionsOf(j.Owned)))
	}
	return s.say("{0} joins again, as every member must in a rebalance.",
		"{0} join ใหม่ เพราะเมื่อมี rebalance ทุกตัวต้องมารายงานตัว", name)
}

// syncGroup tells a request for a member's share. If that has new partitions, taken rewrites the
// response.
func (s *Story) syncGroup(e *entry, sync event.SyncGroup) {
	e.kind, e.label = "sync-group", "sync"
	m := sync.Member
	switch {
	case e.request == nil && sync.Plan != nil:
		e.text = s.say("{0} sends its plan to the coordinator, which tells each member its share.",
			"{0} ส่งแผนให้ coordinator ไปบอก member แต่ละตัวว่าได้ partition ไหน", s.consumerTitle(m.Name))
	case e.request == nil:
		e.text = s.say("{0} asks the coordinator which partitions it gets.",
			"{0} ถาม coordinator ว่าตัวเองได้ partition ไหน", s.consumerTitle(m.Name))
	case !s.isAnswered(e, m, sync.Err):
	case len(sync.Assigned) > 0:
		e.partitions = s.partitionsOf(sync.Assigned)
		e.label = s.partitionLabel(e.partitions)
		e.text = s.say("The coordinator tells {0} that its share is {1}.",
			"coordinator บอก {0} ว่ารอบนี้ได้ {1}", s.consumerTitle(m.Name), s.partitionNames(e.partitions))
	case hasUnassigned(s.model.Run(m)):
		e.label = s.say("none yet", "ยังไม่ได้")
		e.text = s.say("{0} gets nothing yet: the other members must first give up partitions.",
			"{0} ยังไม่ได้ partition ต้องรอรอบถัดไป หลังจากเจ้าของเดิมคืนแล้ว", s.consumerTitle(m.Name))
	default:
		e.label = s.say("none", "ไม่ได้")
		e.weight = outcome
		e.text = s.say("{0} stays idle: every partition already has its one reader in this group.",
			"{0} ว่างงาน เพราะแต่ละ partition มีผู้อ่านใน group ได้ตัวเดียว และแบ่งไปหมดแล้ว",
			s.consumerTitle(m.Name))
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

func (s *Story) heartbeat(e *entry, h event.Heartbeat) {
	if e.kind, e.label = "heartbeat", "heartbeat"; e.request == nil {
		e.text = s.say("{0} sends its regular heartbeat, to show that it is alive.",
			"{0} ส่ง heartbeat ตามรอบ เพื่อบอกว่ายังทำงานอยู่", s.consumerTitle(h.Member.Name))
		return
	}
	if s.sayError(e, h.Err); h.Err == kerr.RebalanceInProgress {
		e.weight = routine
		e.text = s.say("The coordinator answers {1}, which tells {0} to join again at its next poll.",
			"coordinator ตอบด้วย {1} เป็นการบอกให้ {0} join ใหม่ตอน poll ครั้งถัดไป", e.to.title, e.err)
	}
}

func (s *Story) leaveGroup(e *entry, l event.LeaveGroup) {
	e.kind, e.label = "leave-group", "leave"
	switch name := s.consumerTitle(l.Member.Name); {
	case e.request == nil && l.PollTimedOut:
		e.text = s.say("{0} leaves the group, so that a member that does poll can take its partitions.",
			"{0} ขอออกจาก group เพื่อให้ตัวที่ยัง poll อยู่รับ partition ไปแทน", name)
	case e.request == nil:
		e.weight = action
		e.text = s.say("{0} says that it is leaving, so the group need not wait for a timeout.",
			"{0} บอกว่าจะออกจาก group ตัวอื่นจึงไม่ต้องรอจน timeout", name)
	case s.isAnswered(e, l.Member, l.Err):
		e.label = "ok"
		e.text = s.say("The coordinator confirms that {0} is out of the group.",
			"coordinator ยืนยันว่า {0} ออกจาก group แล้ว", name)
	}
}

func (s *Story) commit(e *entry, c event.Commit) {
	e.kind, e.partitions = "offset-commit", s.partitionsOf(c.Partitions)
	if e.request == nil {
		s.askCommit(e, c)
		return
	}
	if code := c.Err; c.Err != kerr.None {
		e.fail(code)
		e.weight = surprise
		e.text = s.say("The commit of {0} fails with {1}: {2}.", "commit ของ {0} ไม่ผ่าน ({1}) เพราะ{2}",
			e.to.title, e.err, s.words.Clause(s.errorText(code)))
		return
	}
	stored := e.request // the offsets change when it arrives, unless other events lie between
	if s.pending[len(s.pending)-2] != stored {
		stored = e
	}
	for i, p := range e.partitions {
		s.showCommit(stored, position{s.model.Run(c.Consumer).Group.Name, p}, c.Offsets[i])
	}
	s.showGroups(stored)
	e.label = "ok"
	e.text = s.say("The coordinator has stored the offset; a restart of {0} would resume there.",
		"coordinator เก็บ offset ไว้แล้ว ถ้า {0} restart ก็จะอ่านต่อจากตรงนั้น", e.to.title)
	if m := e.to.member; m != nil && len(e.partitions) == 1 && !c.Auto {
		e.weight = action
		e.text = s.say("The coordinator has stored {0}, so the lag there is now {1}.",
			"coordinator เก็บ {0} แล้ว lag ตรงนั้นจึงเหลือ {1}",
			s.offsetsIn(e.partitions, c.Offsets), m.Group.Lag(e.partitions[0].Partition))
	} else if m != nil {
		e.text = s.say("The coordinator has stored each partition's offset, for whoever reads it next.",
			"coordinator เก็บ offset ของแต่ละ partition แล้ว ตัวไหนมารับช่วงก็จะเริ่มจากตรงนั้น")
	}
}

func (s *Story) showCommit(e *entry, at position, offset int64) {
	s.show(e, row{"commits", at.group + "/" + at.partition.id}, "group", at.group,
		"partition", at.partition.id, "offset", offset)
}

// offsetsIn names an offset for each partition in a sentence.
func (s *Story) offsetsIn(partitions []*partition, offsets []int64) string {
	if len(offsets) > maxShares {
		return s.say("positions in {0} partitions", "position ของทั้ง {0} partition", len(offsets))
	}
	var places []string
	for i, p := range partitions {
		places = append(places, itoa(offsets[i])+s.in(p))
	}
	return plural(len(places), "offset ", s.say("offsets ", "offset ")) + s.list(places)
}

func (s *Story) askCommit(e *entry, c event.Commit) {
	var offsets []string
	for _, offset := range c.Offsets {
		offsets = append(offsets, itoa(offset))
	}
	what := s.offsetsIn(e.partitions, c.Offsets)
	e.label = "commit " + strings.Join(offsets, " ")
	if len(offsets) > 1 && width(e.label) > maxLabel {
		e.label = "commit ×" + itoa(int64(len(offsets)))
	}
	e.weight = action
	e.text = s.say("{0} commits {1}: everything before {2} counts as done.",
		"{0} commit {1} เพื่อบอกว่าทุกอย่างก่อนหน้านั้นทำเสร็จแล้ว",
		e.from.title, what, plural(len(offsets), "it", "those"))
	if c.Auto {
		e.weight = action
		e.text = s.say("{0} auto-commits {1}: all that it has polled counts as done.",
			"{0} auto-commit {1} ทุก record ที่ poll มาจึงนับว่าทำเสร็จแล้ว", e.from.title, what)
	}
}

// committed tells of a commit that its member has not even sent.
func (s *Story) committed(c event.Committed) {
	if c.Sent || c.Err == kerr.None {
		return
	}
	e := s.tellAlone("refuse", s.consumer(c.Consumer.Name), s.say("no commit", "commit ไม่ได้"))
	e.partitions = s.partitionsOf(c.Partitions)
	e.text = s.say("{0} cannot commit, because it knows that it is out of the group.",
		"{0} commit ไม่ได้ เพราะรู้ตัวว่าไม่ได้อยู่ใน group แล้ว", e.from.title)
	if c.Err == kerr.RebalanceInProgress {
		e.text = s.say("{0} cannot commit in the middle of a rebalance.",
			"{0} commit ไม่ได้ระหว่างที่ rebalance ยังไม่จบ", e.from.title)
	}
}

// isLeftOut reports whether a message teaches nothing. The event in which a member takes partitions
// says what it finds by OffsetFetch.
func (s *Story) isLeftOut(m event.Message) bool {
	_, isFetch := m.Body.(event.OffsetFetch)
	return isFetch && slices.ContainsFunc([]*actor{s.actors[m.From], s.actors[m.To]},
		func(a *actor) bool { return a != nil && a.member != nil })
}
