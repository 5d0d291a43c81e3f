package story

import (
	"cmp"
	"math"
	"slices"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/txn"
)

type timeUnit struct {
	ms             int64
	symbol, en, th string
}

var timeUnits = []timeUnit{{86_400_000, "d", "{0:day}", "{0} วัน"},
	{3_600_000, "h", "{0:hour}", "{0} ชั่วโมง"}, {60_000, "min", "{0:minute}", "{0} นาที"},
	{1000, "s", "{0:second}", "{0} วินาที"}}

// unitOf returns the largest unit that a time is a multiple of.
func unitOf(ms int64) timeUnit {
	for _, unit := range timeUnits {
		if ms > 0 && ms%unit.ms == 0 {
			return unit
		}
	}
	return timeUnit{1, "ms", "{0} ms", "{0} ms"}
}

// duration writes a time for a sentence.
func (s *Story) duration(ms int64) string {
	unit := unitOf(ms)
	return s.say(unit.en, unit.th, ms/unit.ms)
}

// tick tells of the time that has passed.
func (s *Story) tick(nowMs int64) {
	passed := nowMs - s.nowMs
	if passed == 0 {
		return
	}
	s.rest()
	s.weigh()
	s.nowMs, s.waitedMs = nowMs, s.waitedMs+passed
	e := s.tellClock(passed)
	e.text = s.say("The wait has lasted {0} so far.", "รอมาแล้ว {0}", s.duration(s.waitedMs))
}

func (s *Story) tellClock(passedMs int64) *entry {
	e, unit := s.tell("clock", nil), unitOf(passedMs)
	e.label = "+" + s.say("{0} "+unit.symbol, unit.th, passedMs/unit.ms)
	return e
}

// endWait has a step that ends on the clock say what is still pending, or else why nothing is.
func (s *Story) endWait(step []*entry) {
	waited := s.waitedMs
	if s.waitedMs = 0; s.kafka != nil || len(step) == 0 || step[len(step)-1].kind != "clock" {
		return
	}
	e := step[len(step)-1]
	state := cmp.Or(s.pendingMember(), s.pendingRequest(), s.pendingTransaction(), s.pendingReplica())
	if state == "" {
		state = s.whyQuiet()
	} else if !slices.ContainsFunc(step, func(e *entry) bool { return e.kind != "clock" }) {
		e.weight = action
	}
	e.text = s.say("After {0}, {1}.", "ผ่านไป {0} {1}", s.duration(waited), state)
}

func (s *Story) pendingMember() string {
	for _, g := range s.groups {
		for _, run := range g.listed() {
			switch name := s.runTitle(run); {
			case slices.Contains(g.joins, run):
			case run.Frozen || run.Ended():
				return s.say("{0} is silent but still a member: its session lasts {1}",
					"{0} เงียบไปแต่ยังอยู่ใน group เพราะยังไม่ครบ session timeout {1}",
					name, s.duration(s.consumerSettings().SessionTimeoutMs))
			case g.State == group.PreparingRebalance:
				return s.say("the rebalance still waits for {0} to poll and join again",
					"rebalance ยังรอให้ {0} มา poll และ join ใหม่", name)
			case len(s.model.Consumer(run.Name).Polled) > 0:
				return s.say("{0} is busy but still a member: polls may be {1} apart",
					"{0} ยังทำงานไม่เสร็จแต่ยังอยู่ใน group เพราะเว้นช่วง poll ได้ถึง {1}",
					name, s.duration(s.consumerSettings().MaxPollIntervalMs))
			}
		}
		if len(g.joins) > 0 {
			return s.say("the coordinator still waits for more members", "coordinator ยังรอ member ตัวอื่นอยู่")
		}
	}
	return ""
}

func (s *Story) pendingRequest() string {
	if e := s.unanswered; e != nil {
		return s.say("{0} still has no ack for {1}", "{0} ยังไม่ได้ ack ของ {1}",
			e.from.title, s.names(e.records))
	}
	for _, p := range s.model.Partitions {
		if slices.ContainsFunc(s.partitions[p.Name].leader.fetches,
			func(f *parked) bool { return !f.isOver }) {
			return s.say("the fetch still waits for data: its max wait is not over",
				"fetch ยังรอข้อมูลอยู่ เพราะยังไม่ครบ max wait")
		}
	}
	return ""
}

func (s *Story) pendingTransaction() string {
	for _, each := range s.model.Transactions {
		switch t := s.transactions[each.ID]; {
		case t == nil:
		case t.State == txn.Ongoing:
			return s.say("the transaction of {0} is still open: its timeout is {1}",
				"transaction ของ {0} ยังเปิดอยู่ เพราะยังไม่ครบ timeout {1}",
				t.author.title, s.duration(int64(t.TimeoutMs)))
		case len(t.marked) < len(t.partitions):
			return s.say("the transaction of {0} still waits for a marker",
				"transaction ของ {0} ยังเขียน marker ไม่ครบ", t.author.title)
		}
	}
	return ""
}

func (s *Story) pendingReplica() string {
	for _, p := range s.model.Partitions {
		if !p.Leader.Up {
			return s.say("{0} is still down, and no broker has taken over",
				"{0} ยังดับอยู่ และยังไม่มี broker มารับช่วง", s.brokerTitle(p.Leader.Name))
		}
		for _, l := range p.Replicas {
			if !l.Leads() && !l.Reachable() && p.ISR.Has(l.ID) {
				return s.say("{0} cannot fetch, but still counts as in sync",
					"{0} มา fetch ไม่ได้ แต่ยังนับว่าอยู่ใน ISR", s.brokerTitle(l.Name))
			}
		}
	}
	return ""
}

func (s *Story) whyQuiet() string {
	if slices.ContainsFunc(s.groups, func(g *consumerGroup) bool { return len(g.Listed) > 0 }) {
		return s.say("heartbeats still keep each member in its group",
			"member ยังอยู่ใน group ต่อ เพราะยังส่ง heartbeat อยู่")
	}
	for _, p := range s.model.Partitions {
		if first := s.copiesIn(s.partitions[p.Name].leader, 0, math.MaxInt64, 1); len(first) > 0 {
			r := first[0].record
			return s.say("{0} is {1} old, and still in the log", "{0} มีอายุ {1} และยังอยู่ใน log",
				r.name, s.duration(s.nowMs-r.Batch.TimesMs[r.Index]))
		}
	}
	return s.say("the log is empty, and no timeout is due", "log ยังว่าง และไม่มีอะไรถึงกำหนด timeout")
}
