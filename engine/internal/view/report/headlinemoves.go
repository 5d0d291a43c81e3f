package report

import (
	"slices"

	"kaenlog/engine/internal/view/model"
)

// The headlines about partitions that change hands in the consumer protocol. Only those partitions
// wait, so these say nothing about the rest of the group.

// movingPartitions reports the move that is likely to take longest.
func (h *Headlines) movingPartitions() (none Headline) {
	for _, g := range h.model.Groups {
		moves := g.Moves()
		i := slices.IndexFunc(moves, func(m model.Move) bool { return h.isHeldUp(m.Owner) })
		if i < 0 {
			i = slices.IndexFunc(moves, func(m model.Move) bool { return m.Owner != m.To })
		}
		if i < 0 {
			continue
		}
		return Headline{
			Lead: h.say("The group “{0}” is moving {1:partition}:",
				"group {0} กำลังย้าย {1} partition:", g.Name, len(moves)),
			Rest: h.say("{0}.", "{0}", h.whyNotMoved(moves[i])),
		}
	}
	return none
}

func isSilent(r *model.Run) bool { return r.Ended() || r.Frozen }

// isHeldUp reports whether a member, which may be nil, is silent or has records to process.
func (h *Headlines) isHeldUp(r *model.Run) bool {
	return r != nil && (isSilent(r) || len(h.model.Consumer(r.Name).Polled) > 0)
}

// whyNotMoved says whom a partition waits for.
func (h *Headlines) whyNotMoved(m model.Move) string {
	awaited := m.Owner
	if awaited == nil {
		awaited = m.To
	}
	work := len(h.model.Consumer(awaited.Name).Polled)
	say := func(en, th string) string {
		return h.say(en, th, h.model.Partition(m.Partition).ShortName(), m.To.Name, awaited.Name, work)
	}
	switch {
	case isSilent(awaited):
		return h.silentMember(awaited)
	case awaited.Generation < 0 && awaited == m.To:
		return say("consumer {1} waits for {0}, and has to join the group first",
			"consumer {1} รอรับ {0} แต่ต้อง join group ให้สำเร็จก่อน")
	case awaited.Generation < 0:
		return say("consumer {1} waits for {0} until consumer {2} has joined, or its session expires",
			"consumer {1} ต้องรอ {0} จนกว่า consumer {2} จะ join สำเร็จหรือหมด session")
	case m.Owner == nil:
		return say("consumer {1} waits for {0}, which is free, but comes only with a heartbeat",
			"{0} ว่างแล้ว แต่ consumer {1} ต้องรอรับผ่าน heartbeat")
	case m.Owner == m.To:
		return say("consumer {1} waits for {0}, which it has been granted, but has not taken yet",
			"consumer {1} ได้สิทธิ์อ่าน {0} แล้ว แต่ยังไม่ได้รับไป")
	case work > 0:
		return say("consumer {1} waits for {0} from consumer {2}, which has {3:record} to process "+
			"before its next poll",
			"consumer {1} รอรับ {0} จาก consumer {2} ซึ่งยังต้องประมวลผลอีก {3} record ก่อนจะ poll ครั้งถัดไป")
	}
	return say("consumer {1} waits for {0} from consumer {2}, which has yet to release it through "+
		"a heartbeat",
		"consumer {1} รอรับ {0} จาก consumer {2} ซึ่งต้องยืนยันการคืนผ่าน heartbeat ก่อน")
}
