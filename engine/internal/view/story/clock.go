package story

import (
	"cmp"
	"math"
	"slices"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/internal/view/model"
)

// clockNarrator describes the time that passes in a step.
type clockNarrator struct {
	words    wording
	timeline *timeline

	waitedMs int64 // how long the current step has lasted
}

func newClockNarrator(c *common) *clockNarrator {
	return &clockNarrator{
		words:    c.words,
		timeline: c.timeline,
	}
}

// tick moves the story's clock, and adds an entry if any time has passed.
func (n *clockNarrator) tick(nowMs int64) {
	passed := nowMs - n.timeline.nowMs
	if passed == 0 {
		return
	}
	n.timeline.clearCauses()
	n.timeline.dropIdle()
	n.timeline.nowMs = nowMs
	n.waitedMs += passed
	e := n.add(passed)
	e.text = n.words.say(
		"The wait has lasted {0} so far.",
		"รอมาแล้ว {0}",
		n.words.duration(n.waitedMs))
}

// add adds an entry of the clock. The caller writes its sentence.
func (n *clockNarrator) add(passedMs int64) *entry {
	e := n.timeline.add("clock", nil)
	unit := unitOf(passedMs)
	e.label = "+" + n.words.say("{0} "+unit.symbol, unit.th, passedMs/unit.ms)
	return e
}

// waitNarrator says what is still pending when a wait ends in step mode.
type waitNarrator struct {
	model        *model.Model
	words        wording
	timeline     *timeline
	actors       *actorRows
	partitions   *partitionRows
	groups       *groupRows
	producers    *producerNarrator
	transactions *transactionNarrator
}

func newWaitNarrator(
	c *common,
	producers *producerNarrator,
	transactions *transactionNarrator,
) *waitNarrator {
	return &waitNarrator{
		model:        c.model,
		words:        c.words,
		timeline:     c.timeline,
		actors:       c.actors,
		partitions:   c.partitions,
		groups:       c.groups,
		producers:    producers,
		transactions: transactions,
	}
}

// sumUp rewrites the last entry of a step that ends on the clock. The sentence says what is still
// pending, or why nothing is. Each of the methods below returns such a clause, or "".
func (n *waitNarrator) sumUp(step []*entry, waitedMs int64) {
	if len(step) == 0 || step[len(step)-1].kind != "clock" {
		return
	}
	e := step[len(step)-1]
	state := cmp.Or(n.pendingMember(), n.pendingRequest(), n.pendingTransaction(), n.pendingReplica())
	if state == "" {
		state = n.whyQuiet()
	} else if !slices.ContainsFunc(step, func(e *entry) bool { return e.kind != "clock" }) {
		e.weight = action
	}
	e.text = n.words.say("After {0}, {1}.", "ผ่านไป {0} {1}", n.words.duration(waitedMs), state)
}

func (n *waitNarrator) pendingMember() string {
	for _, g := range n.groups.all {
		for _, run := range g.listed() {
			name := n.actors.runTitle(run)
			switch {
			case slices.Contains(g.joins, run):
			case run.Frozen || run.Ended():
				return n.words.say(
					"{0} is silent but still a member: its session lasts {1}",
					"{0} เงียบไปแต่ยังอยู่ใน group เพราะยังไม่ครบ session timeout {1}",
					name, n.words.duration(n.model.Settings.Consumers.SessionTimeoutMs))
			case g.State == group.PreparingRebalance:
				return n.words.say(
					"the rebalance still waits for {0} to poll and join again",
					"rebalance ยังรอให้ {0} มา poll และ join ใหม่",
					name)
			case len(n.model.Consumer(run.Name).Polled) > 0:
				return n.words.say(
					"{0} is busy but still a member: polls may be {1} apart",
					"{0} ยังทำงานไม่เสร็จแต่ยังอยู่ใน group เพราะเว้นช่วง poll ได้ถึง {1}",
					name, n.words.duration(n.model.Settings.Consumers.MaxPollIntervalMs))
			}
		}
		if len(g.joins) > 0 {
			return n.words.say(
				"the coordinator still waits for more members",
				"coordinator ยังรอ member ตัวอื่นอยู่")
		}
	}
	return ""
}

func (n *waitNarrator) pendingRequest() string {
	e := n.producers.unanswered
	if e != nil {
		return n.words.say(
			"{0} still has no ack for {1}",
			"{0} ยังไม่ได้ ack ของ {1}",
			e.from.title, n.words.names(e.records))
	}
	stillWaits := func(f *parked) bool { return !f.isOver }
	for _, p := range n.model.Partitions {
		if slices.ContainsFunc(n.partitions.named(p.Name).leader.fetches, stillWaits) {
			return n.words.say(
				"the fetch still waits for data: its max wait is not over",
				"fetch ยังรอข้อมูลอยู่ เพราะยังไม่ครบ max wait")
		}
	}
	return ""
}

func (n *waitNarrator) pendingTransaction() string {
	for _, each := range n.model.Transactions {
		t := n.transactions.find(each.ID)
		switch {
		case t == nil:
		case t.State == txn.Ongoing:
			return n.words.say(
				"the transaction of {0} is still open: its timeout is {1}",
				"transaction ของ {0} ยังเปิดอยู่ เพราะยังไม่ครบ timeout {1}",
				t.author.title, n.words.duration(int64(t.TimeoutMs)))
		case len(t.marked) < len(t.partitions):
			return n.words.say(
				"the transaction of {0} still waits for a marker",
				"transaction ของ {0} ยังเขียน marker ไม่ครบ",
				t.author.title)
		}
	}
	return ""
}

func (n *waitNarrator) pendingReplica() string {
	for _, p := range n.model.Partitions {
		if !p.Leader.Up {
			return n.words.say(
				"{0} is still down, and no broker has taken over",
				"{0} ยังดับอยู่ และยังไม่มี broker มารับช่วง",
				n.words.brokerTitle(p.Leader.Name))
		}
		for _, l := range p.Replicas {
			if !l.Leads() && !l.Reachable() && p.ISR.Has(l.ID) {
				return n.words.say(
					"{0} cannot fetch, but still counts as in sync",
					"{0} มา fetch ไม่ได้ แต่ยังนับว่าอยู่ใน ISR",
					n.words.brokerTitle(l.Name))
			}
		}
	}
	return ""
}

func (n *waitNarrator) whyQuiet() string {
	if slices.ContainsFunc(n.groups.all, func(g *consumerGroup) bool { return len(g.Listed) > 0 }) {
		return n.words.say(
			"heartbeats still keep each member in its group",
			"member ยังอยู่ใน group ต่อ เพราะยังส่ง heartbeat อยู่")
	}
	for _, p := range n.model.Partitions {
		first := n.partitions.named(p.Name).leader.copiesIn(0, math.MaxInt64, 1)
		if len(first) > 0 {
			r := first[0].record
			return n.words.say(
				"{0} is {1} old, and still in the log",
				"{0} มีอายุ {1} และยังอยู่ใน log",
				r.name, n.words.duration(n.timeline.nowMs-r.Batch.TimesMs[r.Index]))
		}
	}
	return n.words.say(
		"the log is empty, and no timeout is due",
		"log ยังว่าง และไม่มีอะไรถึงกำหนด timeout")
}
