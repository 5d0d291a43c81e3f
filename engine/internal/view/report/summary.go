package report

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
)

// Traffic counts the records of some span of time.
type Traffic struct {
	Sent, Acknowledged, Failed, Processed int
	SlowestAckMs                          int64
}

// Add counts an event that the model has had.
func (t *Traffic) Add(m *model.Model, what any) {
	switch what := what.(type) {
	case event.RecordsQueued:
		t.Sent += len(what.Records)
	case event.Processed:
		t.Processed += what.Count
	case event.Completed:
		if what.Exception.Name != "" {
			t.Failed += len(what.Records)
			return
		}
		t.Acknowledged += len(what.Records)
		t.SlowestAckMs = max(t.SlowestAckMs, m.NowMs-m.Record(what.Records[0]).SentMs)
	}
}

var counted = [...]narration.Message{{"{0} sent", "ส่ง {0}"}, {"{0} acknowledged", "ได้ ack {0}"},
	{"{0} failed", "ไม่สำเร็จ {0}"}, {"{0} still waiting", "ยังรออยู่ {0}"},
	{"{0} processed", "ประมวลผล {0}"}}

// Sum returns the sentence about some traffic and the records that wait, or "" without any.
func (r *Reporter) Sum(t Traffic, waiting int) string {
	var parts []string
	for i, n := range [...]int{t.Sent, t.Acknowledged, t.Failed, waiting, t.Processed} {
		if n > 0 {
			parts = append(parts, r.words.Format(counted[i], n))
		}
	}
	if parts == nil {
		return ""
	}
	text := r.say("Records: {0}.", "record: {0}", strings.Join(parts, ", "))
	if t.Acknowledged > 1 {
		text += r.say(" The slowest ack took {0}.", " · ack ที่ช้าที่สุดใช้เวลา {0}", duration(t.SlowestAckMs))
	}
	return text
}

// Pending returns what is still wrong or unfinished, for the end of a wait.
func (r *Reporter) Pending() []*Line {
	if r.items, r.partitions = nil, nil; r.model.ControllerDown {
		r.tell("cluster", "The controller is still down.", "controller ยังดับอยู่")
	}
	for _, b := range r.model.Brokers {
		if r.about(event.BrokerRole, b.Name); (!b.Up || b.CutOff) && !b.Fenced {
			r.tell("cluster", "The controller has not noticed yet that {0} is gone.",
				"controller ยังไม่รู้ว่า {0} หายไป")
		}
	}
	for _, p := range r.model.Partitions {
		r.actor, r.partitions = event.Actor{}, []*model.Partition{p}
		if p.Leaderless {
			r.tell("cluster", "There is still no leader for {1}.", "{1} ยังไม่มี leader")
		} else if p.ISR.Len() < p.MinISR() {
			r.tell("cluster", "The ISR of {1} is still below min.insync.replicas.",
				"ISR ของ {1} ยังต่ำกว่า min.insync.replicas")
		}
		for _, l := range p.Replicas {
			r.pendingReplica(l)
		}
	}
	r.actor, r.partitions = event.Actor{}, nil
	r.pendingCoordinator()
	for _, c := range r.model.Consumers {
		if stuck, ok := c.Stuck(); ok {
			r.tell("consumer", "{3} is still stuck on {4}, at offset {5} of {6}.",
				"{3} ยังติดอยู่ที่ {4} ตรง offset {5} ของ {6}",
				c.Name, recordName(stuck.Record), stuck.Offset, stuck.Record.Partition.Name)
		}
	}
	for _, c := range r.model.Consumers {
		if c.Group.Consumers[0] == c {
			r.pendingGroup(c.Group)
		}
	}
	var d Digest
	for _, it := range r.items {
		d.Add(it)
	}
	return d.Lines
}

func (r *Reporter) pendingReplica(l *model.Log) {
	r.about(event.BrokerRole, l.Name)
	switch p := l.Partition; {
	case l.IsZombie():
		r.tell("cluster", "{0} still believes that it leads {1}.", "{0} ยังเชื่อว่าตัวเองเป็น leader ของ {1}")
	case p.Leader.Up && p.ISR.Has(l.ID) && l.End < p.Leader.End &&
		(!l.Reachable() || p.Leader.Isolated):
		r.tell("cluster", "{0} cannot fetch {1} but is still in the ISR, so acks=all and readers wait "+
			"for it.", "{0} fetch {1} ไม่ได้แต่ยังอยู่ใน ISR ทั้ง acks=all และ consumer จึงต้องรอ")
	case l.Broker == slowFollower(p) && p.Leader.HighWatermark < p.Leader.End:
		r.tell("cluster", "{0} is slow but still in the ISR of {1}, so acks=all and readers wait for it.",
			"{0} ช้าแต่ยังอยู่ใน ISR ของ {1} ทั้ง acks=all และ consumer จึงต้องรอ")
	}
}

func (r *Reporter) pendingGroup(g *model.Group) {
	i := slices.IndexFunc(g.Listed, func(l model.Listing) bool { return isSilent(l.Member) })
	if i >= 0 && g.Listed[i].Member.IsAway() {
		r.tell("group", "The group {3} keeps a place for the static member {4} until {5} is over.",
			"group {3} เก็บที่ไว้ให้ static member {4} จนกว่าจะครบ {5}",
			g.Name, g.Listed[i].Member.Name, sessionSetting(g))
	} else if i >= 0 {
		r.tell("group",
			"The group {3} keeps a place for the silent {4} until {5} is over.",
			"group {3} ยังนับ {4} ตัวที่เงียบไปเป็น member จนกว่าจะครบ {5}",
			g.Name, g.Listed[i].Member.Name, sessionSetting(g))
	} else if g.State == group.PreparingRebalance || g.State == group.CompletingRebalance {
		r.tell("group", "The rebalance of {3} is not over yet.", "group {3} ยัง rebalance ไม่เสร็จ", g.Name)
	}
	for _, move := range g.Moves() {
		it := r.tell("group", "{3} still waits for {1}.", "{3} ยังรอรับ {1}", move.To.Name)
		it.Partitions = []*model.Partition{r.model.Partition(move.Partition)}
	}
	lag, hasCommit := int64(0), false
	for _, p := range model.PartitionsOf(g.Topics) {
		lag, hasCommit = lag+g.Lag(p), hasCommit || g.Committed(p) >= 0
	}
	if lag > 0 && !hasCommit && g.LostCommits() != nil {
		r.tell("lag", "{3} has no commit left, so the whole log counts as lag: {4:record}.",
			"{3} ไม่เหลือ commit จึงนับทั้ง log เป็น lag คือ {4} record", g.Name, lag)
	} else if lag > 0 && !hasCommit {
		r.tell("lag", "{3} has no commit yet, so the whole log counts as lag: {4:record}.",
			"{3} ยังไม่เคย commit จึงนับทั้ง log เป็น lag คือ {4} record", g.Name, lag)
	} else if lag > 0 {
		r.tell("lag", "The commits of {3} are {4:record} behind.", "commit ของ {3} ตามหลังอยู่ {4} record",
			g.Name, lag)
	}
}
