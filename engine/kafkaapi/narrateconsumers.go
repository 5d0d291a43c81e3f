package kafkaapi

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
)

// The narration of what only the consumer protocol has: epochs, targets and handovers.

// noteConsumer remembers a name for a member of the consumer protocol. Its id is random, so the
// name is made as a classic member's is: from its client id and the end of its id.
func (b *Broker) noteConsumer(groupID, memberID, client string) {
	if b.cfg.Narrate == nil || memberID == "" {
		return
	}
	plain := strings.Map(func(r rune) rune {
		if r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return r
	}, memberID)
	b.consumers.store(consumerKey(groupID, memberID), client+"-"+plain[max(len(plain)-4, 0):])
}

// consumerKey is short, however long the ids are.
func consumerKey(groupID, memberID string) [2]string {
	return [2]string{printable(groupID), printable(memberID)}
}

// nameOf returns what the narration calls a member of either protocol.
func (b *Broker) nameOf(groupID, memberID string) string {
	name, _ := b.consumers.load(consumerKey(groupID, memberID))
	return cmp.Or(name, memberName(memberID))
}

// narrateTarget prints why the group's epoch has risen, and the first members' targets.
func (b *Broker) narrateTarget(e group.Event) {
	g, subject, reason := e.Group, printable(e.Group.ID), ""
	if e.Cause != group.NoCause {
		cause := cmp.Or(rebalanceCauses[e.Cause], memberWasRemoved)
		reason = b.words().Say(", because "+cause[0], " เพราะ "+cause[1], b.nameOf(g.ID, e.Member))
	}
	b.narrate(subject, "the group is in epoch {0}{1}; the broker assigns with {2}",
		"group ขึ้น epoch {0}{1} โดย broker แบ่ง partition ด้วย {2}", int(g.Generation), reason,
		printable(g.Protocol))
	for _, m := range g.Members[:min(len(g.Members), maxListedMembers)] {
		b.noteConsumer(g.ID, m.ID, printable(cmp.Or(m.ClientID, "client"))) // unknown after a restart
		b.narrate(subject, "the target of {0} is {1}", "target ของ {0}: {1}", b.nameOf(g.ID, m.ID),
			cmp.Or(b.assignmentList(m.Consumer.Target), b.words().Say("empty", "ไม่มี partition")))
	}
	b.narrateUnlisted(subject, g)
}

// narrateReconciliation prints a member's step towards its target.
func (b *Broker) narrateReconciliation(e group.Event) {
	g, subject := e.Group, printable(e.Group.ID)
	name, m := b.nameOf(g.ID, e.Member), g.Members[0].Consumer
	if len(e.Released) > 0 {
		b.narrate(subject, "{0} has given up {1}", "{0} คืน {1} แล้ว", name, b.assignmentList(e.Released))
	}
	if len(e.Granted) > 0 {
		b.narrate(subject, "{0} gets {1}", "{0} ได้ {1}", name, b.assignmentList(e.Granted))
	}
	awaited := b.assignmentList(withoutPartitions(m.Target, m.Assigned))
	switch {
	case len(m.Revoking) > 0 && len(m.Assigned) > 0:
		b.narrate(subject, "{0} must give up {1}, and keeps {2}", "{0} ต้องคืน {1} แต่ยังถือ {2} ต่อ",
			name, b.assignmentList(m.Revoking), b.assignmentList(m.Assigned))
	case len(m.Revoking) > 0:
		b.narrate(subject, "{0} must give up {1}", "{0} ต้องคืน {1}", name, b.assignmentList(m.Revoking))
	case awaited != "":
		b.narrate(subject, "{0} waits for {1}, which another member must give up first",
			"{0} รอให้ member อื่นคืน {1} ก่อน", name, awaited)
	case g.State == group.Stable:
		b.narrate(subject, "the group is stable in epoch {0}", "group stable แล้วที่ epoch {0}",
			int(g.Generation))
	}
}

// assignmentList is partitionList for the consumer protocol, which may name a deleted topic.
func (b *Broker) assignmentList(topics []group.TopicPartitions) string {
	var named []kafkafmt.TopicPartitions
	deleted := 0
	for _, t := range topics {
		if t.Topic == "" {
			deleted += len(t.Partitions)
		} else {
			named = append(named, kafkafmt.TopicPartitions{Topic: t.Topic, Partitions: t.Partitions})
		}
	}
	list := b.partitionList(named)
	if deleted > 0 {
		list += b.words().Say(", {0:partition} whose topic is deleted",
			", {0} partition ของ topic ที่ลบไป", deleted)
	}
	return strings.TrimPrefix(list, ", ")
}

func withoutPartitions(all, removed []group.TopicPartitions) (rest []group.TopicPartitions) {
	byID := map[[16]byte][]int32{}
	for _, t := range removed {
		byID[t.TopicID] = t.Partitions
	}
	for _, t := range all {
		t.Partitions = slices.DeleteFunc(slices.Clone(t.Partitions), func(index int32) bool {
			_, found := slices.BinarySearch(byID[t.TopicID], index)
			return found
		})
		rest = append(rest, t)
	}
	return rest
}

func (b *Broker) narrateRefusedHeartbeat(c call, req *kmsg.ConsumerGroupHeartbeatRequest,
	err error) {
	if isInjected(err) {
		return
	}
	what := b.words().Say("sends a heartbeat in epoch {0}", "ส่ง heartbeat ด้วย epoch {0}",
		int(req.MemberEpoch))
	switch req.MemberEpoch {
	case group.JoinEpoch:
		what = b.words().Say("cannot join", "เข้า group ไม่ได้")
	case group.LeaveEpoch, group.StaticLeaveEpoch:
		what = b.words().Say("cannot leave", "ออกจาก group ไม่ได้")
	}
	b.narrateRefusal(c, group.Identity{Group: req.Group, MemberID: req.MemberID}, what, err)
}
