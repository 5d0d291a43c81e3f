package scenario

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
)

// This file tells a rebalance. A line labelled "group" is the coordinator's.

var (
	joinsGroup = message{"{0} joins {1}", "{0} เข้า group {1}"}
	returnsAs  = message{"{0} joins {1} as instance {2}, in place of {3}",
		"{0} เข้า group {1} ในชื่อ instance {2} แทน {3}"}
	needsNoRebalance = message{", without a rebalance", " โดยไม่ต้อง rebalance"}
	leavesGroup      = message{"{0} leaves {1}", "{0} ออกจาก group {1}"}
	sessionEnds      = message{"{1} drops {0}: no heartbeat for {2} (session.timeout.ms)",
		"{1} ตัด {0} ออก เพราะไม่มี heartbeat มา {2} แล้ว (session.timeout.ms)"}
	missesRound = message{"{1} drops {0}: it has held up the rebalance for {2} (max.poll.interval.ms)",
		"{1} ตัด {0} ออก เพราะทำให้ rebalance ค้างมา {2} แล้ว (max.poll.interval.ms)"}
	soRebalance = message{"; a rebalance begins", " · เริ่ม rebalance"}
	rejoins     = message{"{0} joins {1} again", "{0} join group {1} อีกรอบ"}
	rejoinsFor  = map[sim.JoinReason]message{
		sim.JoinRevoked:    {", to hand on what it gave up", " เพื่อส่งต่อ partition ที่คืนมา"},
		sim.JoinOtherTopic: {", because it reads another topic", " เพราะเปลี่ยนไปอ่าน topic อื่น"},
		sim.JoinPartitions: {", because it has found new partitions", " เพราะพบ partition ใหม่"},
	}
	newGeneration = message{"{0} starts generation {1} with {2}; group leader {3} assigns by {4}",
		"{0} ขึ้น generation {1} มี {2} · {3} เป็น group leader และแบ่ง partition แบบ {4}"}
	emptyGeneration = message{"{0} is empty in generation {1}, and keeps its committed offsets",
		"{0} ขึ้น generation {1} โดยไม่เหลือ member แต่ offset ที่ commit ไว้ยังอยู่"}
	groupState   = message{"{0} is {1} in generation {2}", "{0} อยู่ในสถานะ {1} ที่ generation {2}"}
	groupUnknown = message{"nobody has joined {0} yet", "ยังไม่มีใครเข้า group {0}"}
	awaitsJoins  = message{"{0} waits for {1} to join again", "{0} รอให้ {1} join อีกรอบ"}
	awaitsLeader = message{"{0} waits for its leader, {1}, to assign the partitions",
		"{0} รอให้ group leader คือ {1} แบ่ง partition"}
	awaitsHandOver = message{"{0} can hand on what {1} gave up only after another poll by {1}",
		"{0} จะส่งต่อ partition ที่ {1} คืนมาได้ ก็ต่อเมื่อ {1} poll อีกครั้ง"}

	coordinatorRestarts = message{"the coordinator loses power, starts again and reads " +
		sim.OffsetsDir, "coordinator ไฟดับ แล้วเปิดใหม่และอ่าน " + sim.OffsetsDir}
	losesRequests = message{"{0:waiting request} lost; the members ask again at their next poll",
		"request ที่รออยู่หายไป {0} อัน member จะขอใหม่ตอน poll ครั้งถัดไป"}

	memberLines = map[sim.MemberEventKind]message{
		sim.MemberStarted: {"{0} starts, and will join {1} at its first poll or the next rebalance",
			"{0} เริ่มทำงาน และจะเข้า group {1} ตอน poll ครั้งแรกหรือ rebalance ครั้งถัดไป"},
		sim.MemberCrashed: {"{0} crashes, without a word to {1}", "{0} crash ไปโดยไม่ได้บอก group {1}"},
		sim.MemberFrozen: {"{0} freezes, and sends {1} no more heartbeats",
			"{0} ค้าง จึงหยุดส่ง heartbeat ให้ group {1}"},
		sim.MemberThawed: {"{0} continues, and has heard nothing from {1} meanwhile",
			"{0} ทำงานต่อ โดยไม่รู้ว่าระหว่างนั้น group {1} เปลี่ยนไปหรือไม่"},
		sim.MemberFenced: {"{0} stops with FENCED_INSTANCE_ID: another member of {1} has its instance id",
			"{0} ได้ FENCED_INSTANCE_ID จึงหยุดทำงาน เพราะ member อีกตัวของ {1} ใช้ instance id นี้แล้ว"},
	}
	closes     = message{"{0} closes", "{0} ปิดตัว"}
	keepsPlace = message{"; a static member keeps its place until its session ends",
		" แต่เป็น static member จึงยังมีที่ใน group จนกว่าจะหมด session"}
	pollTimesOut = message{"{0} has not polled for {1} (max.poll.interval.ms), so it withdraws",
		"{0} ไม่ได้ poll มา {1} แล้ว (max.poll.interval.ms) จึงถอนตัว"}
	isDismissed = message{"{0} learns from {2} that it has lost its place in {1}",
		"{0} ได้ {2} จึงรู้ว่าหลุดจาก group {1} ไปแล้ว"}
	givesUpAll   = message{"{0} gives up all it has: {1}", "{0} คืน partition ทั้งหมดที่ถืออยู่: {1}"}
	givesUp      = message{"{0} gives up only {1}", "{0} คืนแค่ {1}"}
	hasLost      = message{"{0} has lost {1}", "{0} เสีย {1} ไปแล้ว"}
	joinsKeeping = message{"{0} joins again, and keeps {1} meanwhile",
		"{0} join อีกรอบ โดยยังถือ {1} ไว้ระหว่างรอ"}
	keepsOnly    = message{"{0} keeps {1}", "{0} ถือ {1} ต่อ"}
	takes        = message{"{0} takes {1}", "{0} รับ {1}"}
	keepsTakes   = message{"{0} keeps {1}, and takes {2}", "{0} ถือ {1} ต่อ และรับเพิ่ม {2}"}
	isIdle       = message{"{0} gets no partition, and is idle", "{0} ไม่ได้ partition จึงว่างงาน"}
	getsNoneYet  = message{"{0} gets no partition yet", "{0} ยังไม่ได้ partition ในรอบนี้"}
	fromOffset   = message{"{0} from offset {1}", "{0} เริ่มที่ offset {1}"}
	offsetIn     = message{"offset {0} in {1}", "offset {0} ใน {1}"}
	readsNothing = message{"{0} has no partition to read", "{0} ไม่มี partition ให้อ่าน"}
	isFenced     = message{"{0} has stopped with FENCED_INSTANCE_ID",
		"{0} หยุดทำงานไปแล้วเพราะ FENCED_INSTANCE_ID"}

	memberCommits = message{"{0} commits {1} (generation {2})", "{0} commit {1} (generation {2})"}
	autoCommits   = message{"{0} auto-commits {1} (generation {2})",
		"{0} auto-commit {1} (generation {2})"}
	commitsNothing = message{"{0} has no partition, and so nothing to commit",
		"{0} ไม่มี partition จึงไม่มีอะไรให้ commit"}
	refusesCommit = message{"{0} refuses the commit with {1}: {2}",
		"{0} ปฏิเสธ commit ด้วย {1} เพราะ {2}"}
	cannotCommit = message{"{0} cannot commit, and sends nothing ({1}): {2}",
		"{0} commit ไม่ได้ จึงไม่ส่งอะไรออกไป ({1}) เพราะ {2}"}
	refusesOutsider = message{"{0}: {1} is also a group with members, and only they may commit",
		"{0}: {1} เป็นชื่อของ group ที่มี member อยู่ ซึ่งให้ commit ได้เฉพาะ member"}
	commitRefusals = map[kerr.Code]message{
		kerr.UnknownMemberID:     {"{0} is not a member any more", "{0} ไม่ได้เป็น member แล้ว"},
		kerr.IllegalGeneration:   {"{0} is in an old generation", "{0} ยังอยู่ใน generation เก่า"},
		kerr.RebalanceInProgress: {"{0} has to finish the rebalance", "{0} ยัง rebalance ไม่เสร็จ"},
		kerr.FencedInstanceID:    {"another member has replaced {0}", "{0} มี member ตัวอื่นมาแทนแล้ว"},
	}
)

// concern has reportGroups report on a group.
func (s *Session) concern(name string) {
	if !slices.Contains(s.step.groups, name) {
		s.step.groups = append(s.step.groups, name)
	}
}

// printGroupEvent tells a rebalance on the line of its cause. later are the events that follow.
func (s *Session) printGroupEvent(e sim.GroupEvent, later []sim.Event) {
	name, generation, settings := e.Group.ID, int64(e.Group.Generation), s.config.Settings.Consumers
	s.concern(name)
	var text, end string
	if len(later) > 0 {
		next, ok := later[0].Event.(sim.GroupEvent)
		if ok && next.Kind == group.RebalanceStarted && next.Group.ID == name {
			end = s.say(soRebalance)
		}
	}
	switch {
	case e.Kind == group.MemberAdded:
		text = s.say(joinsGroup, e.Subject.Name, name) + end
	case e.Kind == group.MemberReplaced:
		if e.Group.State == group.Stable && end == "" {
			end = s.say(needsNoRebalance)
		}
		text = s.say(returnsAs, e.Subject.Name, name, e.Subject.InstanceID,
			s.memberName(e.Replaced)) + end
	case e.Kind == group.MemberRemoved && e.Cause == group.Left:
		text = s.say(leavesGroup, e.Subject.Name, name) + end
	case e.Kind == group.MemberRemoved && e.Cause == group.SessionExpired:
		text = s.say(sessionEnds, s.memberName(e.Subject), name,
			narration.Duration(settings.SessionTimeoutMs)) + end
	case e.Kind == group.MemberRemoved:
		text = s.say(missesRound, s.memberName(e.Subject), name,
			narration.Duration(settings.MaxPollIntervalMs)) + end
	case e.Kind == group.RebalanceStarted && sim.JoinReason(e.Detail) != sim.JoinFirst &&
		(e.Cause == group.Rejoined || e.Cause == group.SubscriptionChanged):
		text = s.say(rejoins, e.Subject.Name, name) + s.say(rejoinsFor[sim.JoinReason(e.Detail)]) +
			s.say(soRebalance)
	case e.Kind == group.GenerationStarted && e.Members == nil:
		text = s.say(emptyGeneration, name, generation)
	case e.Kind == group.GenerationStarted:
		text = s.say(newGeneration, name, generation, s.memberNames(e.Members), s.memberName(e.Leader),
			settings.Assignor)
	default:
		return
	}
	s.print("group", verbatim, text)
}

// memberName tells a member that has ended from the one that may run under its name.
func (s *Session) memberName(m *sim.Member) string {
	switch m.State {
	case sim.Crashed:
		return s.say(message{"{0} (crashed)", "{0} (ตัวที่ crash)"}, m.Name)
	case sim.Closed:
		return s.say(message{"{0} (closed)", "{0} (ตัวที่ปิดไป)"}, m.Name)
	}
	return m.Name
}

func (s *Session) memberNames(members []*sim.Member) string {
	var names []string
	for _, m := range members {
		names = append(names, s.memberName(m))
	}
	return strings.Join(names, ", ")
}

func partitionNames(partitions []*meta.Partition) string {
	return strings.Join(sim.PartitionNames(partitions), ", ")
}

// printMemberEvent leaves out the states that a member passes within one command.
func (s *Session) printMemberEvent(e sim.MemberEvent, later []sim.Event) {
	m := e.Member
	s.concern(m.Group)
	willDo := func(kind sim.MemberEventKind) bool {
		return slices.ContainsFunc(later, func(other sim.Event) bool {
			next, ok := other.Event.(sim.MemberEvent)
			return ok && next.Member == m && next.Kind == kind
		})
	}
	var static string
	if m.InstanceID != "" {
		static = s.say(keepsPlace)
	}
	switch line, isPlain := memberLines[e.Kind]; {
	case isPlain:
		s.print("consumer", line, m.Name, m.Group)
	case e.Kind == sim.MemberClosed:
		s.print("consumer", verbatim, s.say(closes, m.Name)+static)
	case e.Kind == sim.PollTimedOut:
		s.print("consumer", verbatim, s.say(pollTimesOut, m.Name,
			narration.Duration(s.config.Settings.Consumers.MaxPollIntervalMs))+static)
	case e.Kind == sim.Dismissed:
		s.print("consumer", isDismissed, m.Name, m.Group, errorName(e.Err))
	case e.Kind == sim.PartitionsLost:
		s.print("consumer", hasLost, m.Name, partitionNames(e.Partitions))
	case e.Kind == sim.Revoked && e.Kept == nil:
		s.print("consumer", givesUpAll, m.Name, partitionNames(e.Partitions))
	case e.Kind == sim.Revoked:
		s.print("consumer", givesUp, m.Name, partitionNames(e.Partitions))
	case e.Kind == sim.Joining && e.Kept != nil && !willDo(sim.Taken):
		s.print("consumer", joinsKeeping, m.Name, partitionNames(e.Kept))
	case e.Kind == sim.Taken && (e.Partitions != nil || !willDo(sim.Joining)):
		s.printTaken(e, later)
	}
}

// printTaken adds the positions, which are the next events.
func (s *Session) printTaken(e sim.MemberEvent, later []sim.Event) {
	var added []string
	for _, next := range later {
		if len(added) == len(e.Partitions) {
			break
		}
		switch found := next.Event.(type) {
		case sim.Positioned:
			added = append(added, s.say(fromOffset, next.Partition.Name(), found.Offset))
		case sim.Unstable:
			added = append(added, next.Partition.Name())
		}
	}
	switch name, kept := e.Member.Name, partitionNames(e.Kept); {
	case added == nil && kept == "" && !isSettled(s.cluster.Coordinator().Group(e.Member.Group)):
		s.print("consumer", getsNoneYet, name)
	case added == nil && kept == "":
		s.print("consumer", isIdle, name)
	case added == nil:
		s.print("consumer", keepsOnly, name, kept)
	case kept == "":
		s.print("consumer", takes, name, strings.Join(added, ", "))
	default:
		s.print("consumer", keepsTakes, name, kept, strings.Join(added, ", "))
	}
}

func (s *Session) printPositioned(e sim.Positioned) {
	line := startsAtBeginning
	switch {
	case e.Origin == sim.FromCommit:
		line = startsAtCommit
	case e.Latest && e.Consumer.ReadCommitted:
		line = startsAtStable
	case e.Latest:
		line = startsAtEnd
	}
	s.printAt(s.cluster.LeaderOf(e.Partition), "consumer", line, e.Consumer.Name, e.Offset)
}

// printEmptyPoll reports a poll that has not fetched.
func (s *Session) printEmptyPoll(m *sim.Member) {
	if s.concern(m.Group); m.State == sim.Fenced {
		s.last.memberError = kerr.FencedInstanceID.String()
		s.step.otherwise = func() { s.print("consumer", isFenced, m.Name) }
		return
	}
	if s.last.memberError = noError; m.Owned == nil {
		s.print("consumer", readsNothing, m.Name)
	} else {
		s.print("consumer", notOwned, m.Name, s.target().Partition.Name())
	}
}

func (s *Session) printCommitted(e sim.Committed) {
	c, line, code := e.Consumer, memberCommits, kerr.CodeOf(e.Err)
	if s.concern(c.Group); !e.Sent {
		s.print("consumer", cannotCommit, c.Name, code.String(), s.say(commitRefusals[code], c.Name))
		return
	}
	var offsets []string
	for i, p := range e.Partitions {
		offsets = append(offsets, s.say(offsetIn, e.Offsets[i], p.Name()))
	}
	if e.Auto {
		line = autoCommits
	}
	s.print("consumer", line, c.Name, strings.Join(offsets, ", "), int64(e.Generation))
	if e.Err != nil {
		s.print("group", refusesCommit, c.Group, code.String(), s.say(commitRefusals[code], c.Name))
	}
}

func (s *Session) printCoordinatorRestarted(e sim.CoordinatorRestarted) {
	s.print("power", coordinatorRestarts)
	for _, g := range e.Groups {
		s.concern(g.Name)
		s.printGroupState(g)
	}
	if len(e.Lost) > 0 {
		s.print("group", losesRequests, len(e.Lost))
	}
}

func (s *Session) printGroupState(g sim.Group) {
	if g.State == group.Dead {
		s.print("group", groupUnknown, g.Name)
	} else {
		s.print("group", groupState, g.Name, string(g.State), int64(g.Generation))
	}
}

// reportGroups ends a command that has concerned groups with what they are waiting for.
func (s *Session) reportGroups() {
	for _, name := range s.step.groups {
		g := s.cluster.Coordinator().Group(name)
		s.describeGroup(g)
		switch {
		case g.Awaited != nil && g.State == group.PreparingRebalance:
			s.print("group", awaitsJoins, name, s.memberNames(g.Awaited))
		case g.Awaited != nil:
			s.print("group", awaitsLeader, name, s.memberNames(g.Awaited))
		case handsOver(g) != nil:
			s.print("group", awaitsHandOver, name, handsOver(g).Name)
		}
	}
}

// handsOver returns a member that has given up partitions and not joined again yet, or nil.
func handsOver(g sim.Group) *sim.Member {
	for _, share := range g.Members {
		if share.Member.HasRevoked() {
			return share.Member
		}
	}
	return nil
}

func isSettled(g sim.Group) bool { return g.State == group.Stable && handsOver(g) == nil }
