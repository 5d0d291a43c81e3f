package story

import "kaenlog/engine/internal/play/sim"

// A cleaner pass that changes no log has no event of its own, so the driver reports it.

// Kept tells of a pass that has removed nothing, with the reason from the transcript.
func (s *Story) Kept(r *sim.Replica, why string) {
	if s.isOff() {
		return
	}
	l := s.partitions[r.Partition].replicas[r.ID]
	s.kept(l).text = s.say("The cleaner of {0} removes nothing{1} ({2}).",
		"cleaner ของ {0} ไม่ได้ลบอะไร{1} ({2})", l.Name, s.in(l.partition), why)
}

// KeptWithinLimits tells of a retention pass that has found no segment over a limit.
func (s *Story) KeptWithinLimits(r *sim.Replica, why string) {
	if s.isOff() {
		return
	}
	l, limit := s.partitions[r.Partition].replicas[r.ID], r.Partition.Topic.Settings().Retention.Ms
	if limit < 0 || len(l.batches) == 0 || l.batches[0].segment != l.segments[0].Base {
		s.Kept(r, why)
		return
	}
	var newest int64
	for i := 0; i < len(l.batches) && l.batches[i].segment == l.segments[0].Base; i++ {
		newest = max(newest, l.batches[i].timeMs)
	}
	s.kept(l).text = s.say("{0} deletes nothing{1}: the oldest segment's newest record is {2} old, "+
		"and retention.ms is {3}.",
		"{0} ไม่ลบอะไร{1} เพราะ record ใหม่สุดของ segment แรกมีอายุ {2} ยังไม่เกิน retention.ms ที่ตั้งไว้ {3}",
		l.Name, s.in(l.partition), duration(s.nowMs-newest), duration(limit))
}

func (s *Story) kept(l *log) *event {
	e := s.tellAt("keep", l)
	e.label = s.say("keeps all", "ไม่ลบ")
	return e
}

// CompactedOffsets tells of a pass over the coordinator's log.
func (s *Story) CompactedOffsets(kept, removed int64) {
	if s.isOff() {
		return
	}
	e := s.tell("compact", nil)
	e.from, e.label = s.actor(e, sim.Actor{Role: sim.CoordinatorRole}), "compact"
	e.text = s.say("The coordinator compacts its log: it keeps {0:commit}, and removes {1:older one}.",
		"coordinator ทำ compaction กับ log ของตัวเอง เก็บ commit ล่าสุดไว้ {0} อัน และลบอันเก่า {1} อัน",
		kept, removed)
}
