package report

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/partition"
)

// The headlines about records that are lost, duplicated or skipped, or whose send has failed.

func (h *Headlines) loss(now moment) (none Headline) {
	if now.lost.Count <= h.lostBefore {
		return none
	}
	return Headline{
		Lead: h.say("{0:acknowledged record} lost:", "record หาย {0} ตัวทั้งที่ได้ ack แล้ว:",
			now.lost.Count),
		Rest: h.say("{0}.", "{0}", h.whyLost(now.lost.Example)),
	}
}

// whyLost says why the leader lacks an acknowledged record.
func (r *Reporter) whyLost(lost *model.Record) string {
	p, receiver := lost.Partition, lost.Partition.Replicas[lost.Outgoing.To.ID]
	say := func(en, th string) string {
		return r.say(en, th, recordName(lost), p.Leader.Name, receiver.Name,
			narration.Acks(lost.Outgoing.Acks), p.ShortName())
	}
	switch end := lost.Batch.EndIn(p.Leader); {
	case lost.Batch.Appends == 0:
		return say("no broker stored {0}, and with acks={3} the producer does not find out",
			"ไม่มี broker เขียน {0} และ producer ก็ไม่รู้เพราะใช้ acks={3}")
	case end == model.LostToTruncation:
		return say("broker {1} cut {0} off its log, to match an earlier leader that had no copy",
			"broker {1} ตัด {0} ออกจาก log เพื่อให้ตรงกับ leader ตัวก่อนที่ไม่มีสำเนา")
	case end != model.NeverStored:
		return r.destroyedCopies(lost)
	case lost.Outgoing.Acks == partition.AcksAll:
		return say("broker {1} became the leader although it was not in sync, and has no copy of {0}",
			"broker {1} ขึ้นเป็น leader ทั้งที่ยังตามไม่ทัน จึงไม่มีสำเนาของ {0}")
	case receiver.Role() == model.Zombie:
		return say("broker {2} does not know that broker {1} leads {4} now. With acks={3}, "+
			"records that only broker {2} has still count as written",
			"broker {2} ไม่รู้ว่า broker {1} เป็น leader ของ {4} แล้ว "+
				"และ acks={3} ก็นับว่าสำเร็จแม้ record จะมีแค่ใน broker {2}")
	}
	return say("broker {2} took {0} with acks={3}, which waits for no copy, and the new leader, "+
		"broker {1}, has none",
		"broker {2} รับ {0} ด้วย acks={3} ซึ่งไม่รอสำเนา และ leader ใหม่คือ broker {1} ไม่มี record นี้")
}

// destructions tells how copies have ended. {0} is the record, and {1} the brokers.
var destructions = []struct {
	end          model.CopyEnd
	one, several narration.Message
}{
	{model.LostToPowerCut,
		narration.Message{"broker {1} had {0} only in its page cache when it lost power",
			"{0} ยังอยู่แค่ใน page cache ตอนที่ broker {1} ไฟดับ"},
		narration.Message{"brokers {1} had {0} only in their page caches when they lost power",
			"{0} ยังอยู่แค่ใน page cache ของ broker {1} ตอนที่แต่ละตัวไฟดับ"}},
	{model.LostWithDisk,
		narration.Message{"broker {1} lost {0} with its disk", "{0} หายไปพร้อม disk ของ broker {1}"},
		narration.Message{"brokers {1} lost {0} with their disks", "{0} หายไปพร้อม disk ของ broker {1}"}},
	{model.LostToDamage,
		narration.Message{"the copy of {0} on broker {1} was damaged",
			"สำเนาของ {0} ใน broker {1} เสียหาย"},
		narration.Message{"the copies of {0} on brokers {1} were damaged",
			"สำเนาของ {0} ใน broker {1} เสียหาย"}},
}

// destroyedCopies accounts for every broker's copy of a record whose leader has lost its own.
func (r *Reporter) destroyedCopies(lost *model.Record) string {
	p, brokers := lost.Partition, map[model.CopyEnd][]string{}
	for _, l := range p.Replicas {
		end := lost.Batch.EndIn(l)
		brokers[end] = append(brokers[end], l.Name)
	}
	var clauses []string
	for _, d := range destructions {
		names, message := brokers[d.end], d.one
		if len(names) > 1 {
			message = d.several
		}
		if names != nil {
			clauses = append(clauses, r.words.Format(message, recordName(lost), list(r.words, names)))
		}
	}
	text := strings.Join(clauses, r.say("; ", " และ "))
	overruled := slices.Concat(brokers[model.StillStored], brokers[model.LostToTruncation])
	slices.Sort(overruled)
	for i, name := range overruled {
		overruled[i] = "broker " + name
	}
	switch {
	case overruled != nil:
		return r.say("{0}. There was a copy on {1}, but followers must match the leader's log",
			"{0} แม้ {1} จะเคยได้สำเนา แต่ follower ต้องยึดตาม log ของ leader", text, list(r.words, overruled))
	case brokers[model.NeverStored] != nil:
		return r.say("{0}, and no other broker had a copy", "{0} และไม่มี broker อื่นที่มีสำเนา", text)
	}
	return text
}

// noteDropped follows the end of a consumer's run, which loses the records that it has polled.
func (h *Headlines) noteDropped(c *model.Consumer) {
	if c.Skipped == nil {
		return
	}
	commit := "commit"
	if c.SkippedByAutoCommit {
		commit = "auto-commit"
	}
	h.lastHarmMs = h.model.NowMs
	h.whySkipped = h.say(
		"consumer {0} stopped, and its {1} covered records that it had polled but not processed.",
		"consumer {0} หยุดไป แต่ {1} เลยผ่าน record ที่ poll มาแล้วและยังไม่ได้ประมวลผล", c.Name, commit)
}

// noteLeap follows a consumer's new position, which may be ahead of its group's work.
func (h *Headlines) noteLeap(p *model.Partition, at event.Positioned) {
	g := h.model.Run(at.Consumer).Group
	if g.Leap(p) <= 0 {
		return
	}
	say := func(en, th string) string { return h.say(en, th, at.Consumer.Name, p.ShortName()) }
	switch at.Origin {
	case event.FromReset:
		h.whySkipped = say("consumer {0} found no commit for {1}, so auto.offset.reset moved it ahead.",
			"consumer {0} ไม่พบ commit ของ {1} auto.offset.reset จึงพากระโดดไปข้างหน้า")
		if g.IsNew(p) && at.Latest {
			h.whySkipped = say(
				"{1} was added later and had no commit, so consumer {0} started at its end "+
					"(auto.offset.reset=latest).",
				"{1} เพิ่มมาทีหลังและยังไม่มี commit consumer {0} จึงเริ่มอ่านที่ท้าย log (auto.offset.reset=latest)")
		}
	case event.FromOutOfRange:
		h.whySkipped = say(
			"the position of {0} was outside the log of {1}, so auto.offset.reset moved it ahead.",
			"position ของ {0} อยู่นอกช่วงของ {1} auto.offset.reset จึงพากระโดดไปข้างหน้า")
	case event.FromSeek:
		h.whySkipped = say("consumer {0} used seek to move ahead in {1}.",
			"consumer {0} ใช้ seek กระโดดไปข้างหน้าใน {1}")
	default:
		return
	}
	h.lastHarmMs = h.model.NowMs
}

func (h *Headlines) skip(now moment) (none Headline) {
	if h.whySkipped == "" || now.skipped.Count == 0 {
		return none
	}
	return Headline{
		Lead: h.say("{0:record} skipped:", "record ถูกข้ามไป {0} ตัว:", now.skipped.Count),
		Rest: h.whySkipped,
	}
}

func (h *Headlines) duplicates() (none Headline) {
	if h.duplicated.Count <= h.duplicatedBefore {
		return none
	}
	r := h.duplicated.Example
	return Headline{
		Lead: h.say("{0:duplicate} in the log:", "log มี record ซ้ำ {0} ตัว:", h.duplicated.Count),
		Rest: h.say("producer {0} retried {1}, and the leader stored it again; {2}.",
			"producer {0} retry {1} แล้ว leader เขียนซ้ำเพราะ{2}",
			r.From.Name, recordName(r), h.whyTwice(r.Batch.Producer)),
	}
}

func (h *Headlines) failure(nowMs int64) (none Headline) {
	count := h.model.Sends.Failed
	if count == h.failedBefore {
		return none
	}
	r := h.model.LastFailed
	x := r.Callback.Exception
	hasRecovered := h.lastAckMs-r.CompletedMs >= stallMs && h.isFlowing(nowMs) &&
		cmp.Or(h.stall(nowMs), h.outage()) == none
	if hasRecovered {
		return Headline{
			Lead: h.say("Writes are flowing now,", "ตอนนี้เขียนได้ตามปกติแล้ว"),
			Rest: h.say("but {0:send} failed earlier ({1}).",
				"แต่ก่อนหน้านี้ส่งไม่สำเร็จ {0} record ({1})", count, x.Name),
		}
	}
	lead := h.say("A send of producer {0} failed with {1}:", "producer {0} ส่งไม่สำเร็จ ได้ {1}",
		r.From.Name, x.Name)
	if count > 1 {
		lead = h.say("{0} sends failed, the last with {1}:", "ส่งไม่สำเร็จ {0} record ตัวล่าสุดได้ {1}",
			count, x.Name)
	}
	rest := h.say("{0}.", "เพราะ{0}", h.words.Clause(h.cause(x)))
	if h.isAllDown() {
		rest += h.say(" No broker is running.", " ตอนนี้ไม่มี broker ทำงานอยู่เลย")
	} else if isStored(r) {
		rest += h.say(" The log has the record anyway.", " แต่ record นั้นอยู่ใน log แล้ว")
	}
	return Headline{lead, rest}
}
