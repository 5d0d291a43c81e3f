package kafkaapi

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/kerr"
)

// The most members that a rebalance lists, and partitions or ranges of them that a line lists.
const maxListedMembers, maxListedRanges = 8, 6

// rebalanceCauses finish "a rebalance begins, because", in English and Thai.
var rebalanceCauses = map[group.Cause][2]string{
	group.Joined:              {"{0} has joined", "{0} เข้ามา"},
	group.Rejoined:            {"{0} has joined again", "{0} ส่ง JoinGroup อีกครั้ง"},
	group.SubscriptionChanged: {"{0} has sent a new subscription", "{0} ส่ง subscription ใหม่"},
	group.Left:                {"a member has left", "มี member ออกไป"},
	group.TopicsChanged: {"its topics or their partitions have changed",
		"topic หรือจำนวน partition เปลี่ยน"},
}

var memberWasRemoved = [2]string{"a member was removed", "มี member หลุดจาก group"}

// removalCauses follow a member's name.
var removalCauses = map[group.Cause][2]string{
	group.Left: {"leaves the group", "ออกจาก group"},
	group.SessionExpired: {"is removed: no heartbeat within its session timeout",
		"หลุดจาก group: ไม่มี heartbeat ภายใน session timeout"},
	group.NotRejoined: {"is removed: it did not join again within the rebalance timeout",
		"หลุดจาก group: ไม่ส่ง JoinGroup ภายใน rebalance timeout"},
	group.NotSynced: {"is removed: no SyncGroup within the rebalance timeout",
		"หลุดจาก group: ไม่ส่ง SyncGroup ภายใน rebalance timeout"},
	group.NotRevoked: {"is removed: it did not give up its partitions within the rebalance timeout",
		"หลุดจาก group: ไม่คืน partition ภายใน rebalance timeout"},
	group.WaitedTooLong: {"is removed: it is new, and the rebalance has not ended within 5 minutes",
		"หลุดจาก group: เพิ่งเข้ามา และรอมา 5 นาทีแล้ว rebalance ยังไม่จบ"},
}

func (b *Broker) words() narration.Language { return narration.Language{Thai: b.cfg.Thai} }

// narrateGroup prints a change in a group.
func (b *Broker) narrateGroup(e group.Event) {
	g, subject, member := e.Group, printable(e.Group.ID), b.nameOf(e.Group.ID, e.Member)
	var reason string
	if e.Detail != "" {
		reason = fmt.Sprintf(" (%.100q)", e.Detail)
	}
	switch e.Kind {
	case group.MemberAdded:
		b.narrate(subject, "{0} joins the group", "{0} เข้า group", member)
	case group.MemberReplaced:
		b.narrate(subject, "the static member {1} returns as {0}",
			"static member {1} กลับมาในชื่อ {0}", member, b.nameOf(g.ID, e.Detail))
	case group.MemberRemoved:
		cause := removalCauses[e.Cause]
		b.narrate(subject, "{0} "+cause[0]+"{1}", "{0} "+cause[1]+"{1}", member, reason)
	case group.RebalanceStarted:
		cause := cmp.Or(rebalanceCauses[e.Cause], memberWasRemoved)
		if e.Revoked {
			cause = [2]string{"{0} has given up partitions, which need a new owner",
				"{0} คืน partition แล้ว จึงต้องหาเจ้าของใหม่"}
		}
		if e.Cause != group.Rejoined && e.Cause != group.SubscriptionChanged {
			reason = "" // it adds nothing to the line before
		}
		b.narrate(subject, "a rebalance begins, because "+cause[0]+"{1}",
			"เริ่ม rebalance เพราะ "+cause[1]+"{1}", member, reason)
	case group.GenerationStarted:
		if len(g.Members) == 0 {
			b.narrate(subject, "generation {0} has no members", "generation {0} ไม่มี member",
				int(g.Generation))
			break
		}
		b.narrate(subject, "generation {0} has {1:member}; the leader {2} assigns with {3}",
			"generation {0} มี {1} member โดย leader {2} แบ่ง partition ด้วย {3}",
			int(g.Generation), len(g.Members), memberName(g.Leader), printable(g.Protocol))
	case group.Assigned:
		b.narrateAssignment(subject, g)
	case group.TargetComputed:
		b.narrateTarget(e)
	case group.MemberReconciled:
		b.narrateReconciliation(e)
	case group.MemberAway:
		b.narrate(subject, "the static member {0} leaves, but keeps its partitions for its session",
			"static member {0} ออกไปชั่วคราว แต่ยังถือ partition ไว้จนหมด session", member)
	case group.GroupDeleted:
		if e.Cause == group.Idle {
			b.narrate(subject, "the group is deleted: it has been empty and unused for too long",
				"ลบ group เพราะว่างและไม่มีใครใช้นานเกินกำหนด")
			break
		}
		b.narrate(subject, "the group is deleted with its offsets", "ลบ group พร้อม offset ที่ commit ไว้")
	}
}

// narrateAssignment prints what the first members get, and counts the rest.
func (b *Broker) narrateAssignment(subject string, g group.Description) {
	listed := min(len(g.Members), maxListedMembers)
	for _, m := range g.Members[:listed] {
		topics, ok := kafkafmt.ParseAssignment(m.Assignment)
		switch list := b.partitionList(topics); {
		case !ok || g.ProtocolType != kafkafmt.ConsumerProtocol:
			b.narrate(subject, "{0} gets an assignment of {1:byte}", "{0} ได้ assignment ขนาด {1} byte",
				memberName(m.ID), len(m.Assignment))
		case list == "":
			b.narrate(subject, "{0} gets no partition", "{0} ไม่ได้ partition", memberName(m.ID))
		default:
			b.narrate(subject, "{0} gets {1}", "{0} ได้ {1}", memberName(m.ID), list)
		}
	}
	b.narrateUnlisted(subject, g)
}

func (b *Broker) narrateUnlisted(subject string, g group.Description) {
	if rest := len(g.Members) - maxListedMembers; rest > 0 {
		b.narrate(subject, "and {0} more: kafka-consumer-groups --describe lists every member",
			"และอีก {0} member ดูทั้งหมดได้ด้วย kafka-consumer-groups --describe", rest)
	}
}

// partitionList returns a list such as "orders-0..2, orders-5, tips-0", and counts the rest.
func (b *Broker) partitionList(topics []kafkafmt.TopicPartitions) string {
	var ranges []string
	rest := 0
	for _, t := range topics {
		indexes := slices.Compact(slices.Sorted(slices.Values(t.Partitions)))
		for len(indexes) > 0 && len(ranges) < maxListedRanges {
			n, text := 1, fmt.Sprintf("%s-%d", printable(t.Topic), indexes[0])
			for n < len(indexes) && indexes[n] == indexes[n-1]+1 {
				n++
			}
			if n > 1 {
				text += fmt.Sprintf("..%d", indexes[n-1])
			}
			ranges, indexes = append(ranges, text), indexes[n:]
		}
		rest += len(indexes)
	}
	if rest > 0 {
		return b.words().Say("{0} and {1} more", "{0} และอีก {1} partition",
			strings.Join(ranges, ", "), rest)
	}
	return strings.Join(ranges, ", ")
}

// offsetList is partitionList for the offsets whose error has a code.
func (b *Broker) offsetList(offsets []group.Offset, code kerr.Code) string {
	var partitions []group.Partition
	for _, o := range offsets {
		if wireCode(o.Err) == code {
			partitions = append(partitions, o.Partition)
		}
	}
	return b.partitionList(byTopic(partitions))
}

// narrateRefusedCommit prints a line for each kind of error, except those of fault rules.
func (b *Broker) narrateRefusedCommit(c call, commit *group.Commit) {
	var narrated []kerr.Code
	for _, o := range commit.Offsets {
		code := wireCode(o.Err)
		if o.Err == nil || isInjected(o.Err) || b.cfg.Narrate == nil || slices.Contains(narrated, code) {
			continue
		}
		narrated = append(narrated, code)
		what := b.offsetList(commit.Offsets, code)
		if commit.Generation >= 0 {
			unit := "generation"
			if _, ok := b.consumers.load(consumerKey(commit.Group, commit.MemberID)); ok {
				unit = "epoch"
			}
			what = b.words().Say("{0} in {1} {2}", "{0} ใน {1} {2}", what, unit, int(commit.Generation))
		}
		b.narrateRefusal(c, commit.Identity,
			b.words().Say("cannot commit {0}", "commit {0} ไม่ได้", what), o.Err)
	}
}

// narrateRefusal prints what a member or another client could not do, and why.
func (b *Broker) narrateRefusal(c call, who group.Identity, what string, err error) {
	c.answer.noteNarrated()
	b.narrate(printable(who.Group), "{0} {1} → {2}: {3}", "{0} {1} → {2}: {3}",
		b.sender(c, who.Group, who.MemberID), what, fault.CodeName(wireCode(err)),
		oneLine(err.Error()))
}

// sender names the member that has sent a request, or else its client.
func (b *Broker) sender(c call, groupID, memberID string) string {
	if memberID == "" {
		return c.client()
	}
	return b.nameOf(groupID, memberID)
}

func (b *Broker) narrateDeletedOffsets(c call, groupID string, offsets []group.Offset) {
	if list := b.offsetList(offsets, kerr.None); list != "" {
		b.narrate(printable(groupID), "{0} deletes the committed offsets of {1}",
			"{0} ลบ offset ที่ commit ไว้ของ {1}", c.client(), list)
	}
}

// memberName shortens a member id, which is a name that the client chose, a hyphen and a UUID, to
// that name and the UUID's last digits.
func memberName(id string) string {
	const uuidLength, digits = 36, 4
	if end := len(id) - uuidLength; end > 0 && id[end-1] == '-' {
		id = id[:min(end-1, 40)] + "-" + id[len(id)-digits:]
	}
	return printable(id)
}
