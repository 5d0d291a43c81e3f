package transcript

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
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
	rejoinsFor  = map[event.JoinReason]message{
		event.JoinRevoked:    {", to hand on what it gave up", " เพื่อส่งต่อ partition ที่คืนมา"},
		event.JoinOtherTopic: {", because it reads another topic", " เพราะเปลี่ยนไปอ่าน topic อื่น"},
		event.JoinPartitions: {", because it has found new partitions", " เพราะพบ partition ใหม่"},
	}
	newGeneration = message{"{0} starts generation {1} with {2}; group leader {3} assigns by {4}",
		"{0} ขึ้น generation {1} มี {2} · {3} เป็น group leader และแบ่ง partition แบบ {4}"}
	emptyGeneration = message{"{0} is empty in generation {1}, and keeps its committed offsets",
		"{0} ขึ้น generation {1} โดยไม่เหลือ member แต่ offset ที่ commit ไว้ยังอยู่"}
	groupState         = message{"{0} is {1} in generation {2}", "{0} อยู่ในสถานะ {1} ที่ generation {2}"}
	consumerGroupState = message{"{0} is {1} in epoch {2} (consumer protocol, {3} assignor)",
		"{0} อยู่ในสถานะ {1} ที่ epoch {2} (consumer protocol ใช้ assignor {3})"}
	groupUnknown = message{"nobody has joined {0} yet", "ยังไม่มีใครเข้า group {0}"}
	awaitsJoins  = message{"{0} waits for {1} to join again", "{0} รอให้ {1} join อีกรอบ"}
	awaitsLeader = message{"{0} waits for its leader, {1}, to assign the partitions",
		"{0} รอให้ group leader คือ {1} แบ่ง partition"}
	awaitsHandOver = message{"{0} can hand on what {1} gave up only after another poll by {1}",
		"{0} จะส่งต่อ partition ที่ {1} คืนมาได้ ก็ต่อเมื่อ {1} poll อีกครั้ง"}

	coordinatorRestarts = message{"the coordinator loses power, starts again and reads " +
		event.OffsetsDir, "coordinator ไฟดับ แล้วเปิดใหม่และอ่าน " + event.OffsetsDir}
	losesRequests = message{"{0:waiting request} lost; the members ask again at their next poll",
		"request ที่รออยู่หายไป {0} อัน member จะขอใหม่ตอน poll ครั้งถัดไป"}

	memberLines = map[event.MemberEventKind]message{
		event.MemberStarted: {"{0} starts, and will join {1} at its first poll or the next rebalance",
			"{0} เริ่มทำงาน และจะเข้า group {1} ตอน poll ครั้งแรกหรือ rebalance ครั้งถัดไป"},
		event.MemberCrashed: {"{0} crashes, without a word to {1}", "{0} crash ไปโดยไม่ได้บอก group {1}"},
		event.MemberFrozen: {"{0} freezes, and sends {1} no more heartbeats",
			"{0} ค้าง จึงหยุดส่ง heartbeat ให้ group {1}"},
		event.MemberThawed: {"{0} continues, and has heard nothing from {1} meanwhile",
			"{0} ทำงานต่อ โดยไม่รู้ว่าระหว่างนั้น group {1} เปลี่ยนไปหรือไม่"},
		event.MemberFenced: {
			"{0} stops with FENCED_INSTANCE_ID: another member of {1} has its instance id",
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
func (w *Writer) concern(g *model.Group) {
	if !slices.Contains(w.step.groups, g) {
		w.step.groups = append(w.step.groups, g)
	}
}

// printGroupEvent tells a rebalance on the line of its cause. later are the events that follow.
func (w *Writer) printGroupEvent(e event.GroupChanged, later []event.Event) {
	name, generation, settings := e.Group.Name, int64(e.Group.Generation), w.model.Settings.Consumers
	subject := w.model.Run(e.Subject.Member)
	w.concern(w.model.Group(name))
	var text, end string
	if len(later) > 0 {
		next, ok := later[0].What.(event.GroupChanged)
		if ok && next.Kind == group.RebalanceStarted && next.Group.Name == name {
			end = w.say(soRebalance)
		}
	}
	switch {
	case e.Kind == group.MemberAdded:
		text = w.say(joinsGroup, subject.Name, name) + end
	case e.Kind == group.MemberReplaced:
		if e.Group.State == group.Stable && end == "" {
			end = w.say(needsNoRebalance)
		}
		text = w.say(returnsAs, subject.Name, name, subject.InstanceID,
			w.memberName(w.model.Run(e.Replaced.Member))) + end
	case e.Kind == group.MemberRemoved && e.Cause == group.Left:
		text = w.say(leavesGroup, subject.Name, name) + end
	case e.Kind == group.MemberRemoved && e.Cause == group.SessionExpired:
		text = w.say(sessionEnds, w.memberName(subject), name,
			narration.Duration(settings.SessionTimeoutMs)) + end
	case e.Kind == group.MemberRemoved:
		text = w.say(missesRound, w.memberName(subject), name,
			narration.Duration(settings.MaxPollIntervalMs)) + end
	case e.Kind == group.RebalanceStarted && e.Reason != event.JoinFirst &&
		(e.Cause == group.Rejoined || e.Cause == group.SubscriptionChanged):
		text = w.say(rejoins, subject.Name, name) + w.say(rejoinsFor[e.Reason]) +
			w.say(soRebalance)
	case e.Kind == group.GenerationStarted && e.Group.Members == nil:
		text = w.say(emptyGeneration, name, generation)
	case e.Kind == group.GenerationStarted:
		var members []*model.Run
		for _, share := range e.Group.Members {
			members = append(members, w.model.Run(share.Member))
		}
		text = w.say(newGeneration, name, generation, w.memberNames(members),
			w.memberName(w.model.Run(e.Group.Leader)), settings.Assignor)
	default:
		return
	}
	w.print("group", verbatim, text)
}

// memberName tells a member that has ended from the one that may run under its name.
func (w *Writer) memberName(m *model.Run) string {
	switch m.State {
	case event.Crashed:
		return w.say(message{"{0} (crashed)", "{0} (ตัวที่ crash)"}, m.Name)
	case event.Closed:
		return w.say(message{"{0} (closed)", "{0} (ตัวที่ปิดไป)"}, m.Name)
	}
	return m.Name
}

func (w *Writer) memberNames(members []*model.Run) string {
	var names []string
	for _, m := range members {
		names = append(names, w.memberName(m))
	}
	return strings.Join(names, ", ")
}

// printMemberEvent leaves out the states that a member passes within one command.
func (w *Writer) printMemberEvent(e event.MemberEvent, later []event.Event) {
	m := w.model.Run(e.Member)
	w.concern(m.Group)
	willDo := func(kind event.MemberEventKind) bool {
		return slices.ContainsFunc(later, func(other event.Event) bool {
			next, ok := other.What.(event.MemberEvent)
			return ok && next.Member == e.Member && next.Kind == kind
		})
	}
	var static string
	if m.InstanceID != "" {
		static = w.say(keepsPlace)
	}
	switch line, isPlain := memberLines[e.Kind]; {
	case isPlain:
		w.print("consumer", line, m.Name, m.Group.Name)
	case e.Kind == event.MemberClosed:
		w.print("consumer", verbatim, w.say(closes, m.Name)+static)
	case e.Kind == event.PollTimedOut:
		w.print("consumer", verbatim, w.say(pollTimesOut, m.Name,
			narration.Duration(w.model.Settings.Consumers.MaxPollIntervalMs))+static)
	case e.Kind == event.Dismissed:
		w.print("consumer", isDismissed, m.Name, m.Group.Name, syntax.CodeName(e.Err))
	case e.Kind == event.PartitionsLost:
		w.print("consumer", hasLost, m.Name, join(e.Partitions))
	case e.Kind == event.Revoked && e.Kept == nil:
		w.print("consumer", givesUpAll, m.Name, join(e.Partitions))
	case e.Kind == event.Revoked:
		w.print("consumer", givesUp, m.Name, join(e.Partitions))
	case e.Kind == event.Joining && e.Kept != nil && !willDo(event.Taken):
		w.print("consumer", joinsKeeping, m.Name, join(e.Kept))
	case e.Kind == event.Taken && (e.Partitions != nil || !willDo(event.Joining)):
		w.printTaken(e, later)
	}
}

// printTaken adds the positions, which are the next events.
func (w *Writer) printTaken(e event.MemberEvent, later []event.Event) {
	var added []string
	for _, next := range later {
		if len(added) == len(e.Partitions) {
			break
		}
		switch found := next.What.(type) {
		case event.Positioned:
			added = append(added, w.say(fromOffset, next.Partition, found.Offset))
		case event.Unstable:
			added = append(added, next.Partition)
		}
	}
	switch name, kept := e.Member.Name, join(e.Kept); {
	case added == nil && kept == "" && !isSettled(w.model.Run(e.Member).Group):
		w.print("consumer", getsNoneYet, name)
	case added == nil && kept == "":
		w.print("consumer", isIdle, name)
	case added == nil:
		w.print("consumer", keepsOnly, name, kept)
	case kept == "":
		w.print("consumer", takes, name, strings.Join(added, ", "))
	default:
		w.print("consumer", keepsTakes, name, kept, strings.Join(added, ", "))
	}
}

func (w *Writer) printCommitted(e event.Committed) {
	c, line, code := w.model.Run(e.Consumer), memberCommits, e.Err
	if w.concern(c.Group); !e.Sent {
		w.print("consumer", cannotCommit, c.Name, code.String(), w.say(commitRefusals[code], c.Name))
		return
	}
	var offsets []string
	for i, p := range e.Partitions {
		offsets = append(offsets, w.say(offsetIn, e.Offsets[i], p))
	}
	if e.Auto {
		line = autoCommits
	}
	w.print("consumer", line, c.Name, strings.Join(offsets, ", "), int64(e.Generation))
	if e.Err != kerr.None {
		w.print("group", refusesCommit, c.Group.Name, code.String(), w.say(commitRefusals[code], c.Name))
	}
}

func (w *Writer) printCoordinatorRestarted(e event.CoordinatorRestarted) {
	w.print("power", coordinatorRestarts)
	for _, g := range w.model.Groups {
		w.concern(g)
		w.printGroupState(g)
	}
	if e.Lost > 0 {
		w.print("group", losesRequests, e.Lost)
	}
}

func (w *Writer) printGroupState(g *model.Group) {
	if g.State == group.Dead {
		w.print("group", groupUnknown, g.Name)
	} else if g.UsesConsumerProtocol {
		w.print("group", consumerGroupState, g.Name, string(g.State), int64(g.Generation), g.Assignor)
	} else {
		w.print("group", groupState, g.Name, string(g.State), int64(g.Generation))
	}
}

// reportGroups ends a command that has concerned groups with what they are waiting for.
func (w *Writer) reportGroups() {
	for _, g := range w.step.groups {
		w.describeGroup(g)
		switch name, awaited := g.Name, g.Awaited(); {
		case awaited != nil && g.State == group.PreparingRebalance:
			w.print("group", awaitsJoins, name, w.memberNames(awaited))
		case awaited != nil:
			w.print("group", awaitsLeader, name, w.memberNames(awaited))
		case g.HandsOver() != nil:
			w.print("group", awaitsHandOver, name, g.HandsOver().Name)
		}
	}
}

func isSettled(g *model.Group) bool { return g.State == group.Stable && g.HandsOver() == nil }
