package story

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/report"
	"kaenlog/engine/kerr"
)

// replicationNarrator describes the fetches of followers.
type replicationNarrator struct {
	words wording
	logs  *logEntries

	asked map[*log]int64 // the offset of each follower's last fetch
}

func newReplicationNarrator(c *common) *replicationNarrator {
	return &replicationNarrator{
		words: c.words,
		logs:  c.logs,
		asked: map[*log]int64{},
	}
}

// fetch describes a follower's request or the leader's response.
func (n *replicationNarrator) fetch(e *entry, m event.Message, p *partition, f event.ReplicaFetch) {
	e.kind = "replica-fetch"
	e.partitions = []*partition{p}
	e.idle = func() bool { return false } // fetched replaces this if the fetch changes nothing
	leader := p.leader
	offset := f.Request.Offset
	if m.Request == 0 {
		n.askLeader(e, p, f.Request)
		return
	}
	n.sayWhoLacks(e.request, p, offset)
	switch {
	case f.Diverges:
		e.label = n.words.say("logs differ", "log ไม่ตรงกัน")
		e.weight = detail
		e.text = n.words.say(
			"{0} answers that in its log epoch {1} ends at offset {2}, so their logs differ.",
			"{0} ตอบว่าใน log ของตัวเอง epoch {1} จบที่ offset {2} แปลว่า log ของสองตัวไม่ตรงกัน",
			leader.broker.title, int64(f.Epoch), f.EpochEnd)
	case f.Err != kerr.None:
		n.words.sayError(e, f.Err)
	case f.Batches > 0:
		batches := leader.From(offset)
		e.records = leader.recordsIn(batches[0].Base, batches[f.Batches-1].Last+1)
		e.label = n.words.brief("{0}", "{0}", e.records)
		e.text = n.words.say(
			"{0} answers the fetch of {1} with {2}.",
			"{0} ตอบ fetch ของ {1} ด้วย {2}",
			leader.broker.title, e.to.title, n.words.names(e.records))
	default:
		e.label = "HW " + itoa(f.Leader.HighWatermark)
		e.text = n.words.say(
			"{0} has no new record for {1}, and reports a high watermark of {2}.",
			"{0} ไม่มี record ใหม่ให้ {1} และบอกว่า high watermark เป็น {2}",
			leader.broker.title, e.to.title, f.Leader.HighWatermark)
	}
	if f.Diverges || f.Err != kerr.None {
		e.request.records = nil
		e.request.weight = routine
		e.request.text = n.words.say(
			"{0} asks {1} for offset {2}{3}, and says that its log ends in epoch {4}.",
			"{0} ขอ offset {2}{3} จาก {1} พร้อมบอกว่า log ของตัวเองจบใน epoch {4}",
			e.to.title, leader.broker.title, offset, n.words.in(p), int64(f.Request.LastEpoch))
		if f.Request.LastEpoch == replica.NoEpoch {
			e.request.text = n.words.asksFor(e.request, p, offset)
		}
	}
}

// askLeader describes a follower's request, which is also how it acknowledges what it has.
func (n *replicationNarrator) askLeader(e *entry, p *partition, f replica.Fetch) {
	e.label = "fetch " + itoa(f.Offset)
	e.text = n.words.asksFor(e, p, f.Offset)
	follower := p.replicas[f.From]
	e.records = follower.recordsIn(max(n.asked[follower], p.leader.HighWatermark), f.Offset)
	n.asked[follower] = f.Offset
	if len(e.records) > 0 {
		e.weight = detail
		e.text = n.words.say(
			"{0} asks for offset {2}{3}, which tells {1} that it has {4}.",
			"{0} ขอ offset {2}{3} ทำให้ {1} รู้ว่า {0} มี {4} แล้ว",
			e.from.title, e.to.title, f.Offset, n.words.in(p), n.words.names(e.records))
	}
}

// sayWhoLacks rewrites a follower's acknowledgement that is not enough for the high watermark.
func (n *replicationNarrator) sayWhoLacks(request *entry, p *partition, offset int64) {
	for _, l := range p.replicas {
		if len(request.records) > 0 && p.ISR.Has(l.ID) && l.End < offset {
			request.text = n.words.say(
				"{0} reports that it has {1}, but {2} still waits for {3}.",
				"{0} แจ้งว่ามี {1} แล้ว แต่ {2} ยังต้องรอ {3}",
				request.from.title, n.words.names(request.records), p.leader.broker.title, l.broker.title)
		}
	}
}

// fetched ends a follower's fetch. It leaves out an idle one, and describes a response that the
// follower could not use.
func (n *replicationNarrator) fetched(l *log, f event.Replicated) {
	response := l.broker.handling
	if f.Idle {
		response.idle = func() bool { return true }
		response.request.idle = response.idle
	}
	n.logs.touch(cmp.Or(l.latest, response), l)
	if f.Stuck == "" || f.Cause == event.LeaderRefused {
		return
	}
	e := n.logs.add("refuse", l)
	e.label = n.words.say("cannot copy", "เขียนต่อไม่ได้")
	e.text = n.words.sayShared(e, report.CannotCopy)
}
