package report

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// The headlines about a coordinator that lives on the brokers.

// followCoordinator measures how long consumers are without their coordinator. That begins when its
// broker dies, although they may not notice for a long time.
func (h *Headlines) followCoordinator(e event.Event) {
	switch what := e.What.(type) {
	case event.Killed, event.PowerCut:
		for _, c := range h.model.Consumers {
			if c.Coordinator == h.model.Broker(e.Broker) {
				h.noteStranded(c.Run)
			}
		}
	case event.CoordinatorLost:
		h.noteStranded(h.model.Run(what.Consumer))
	case event.CoordinatorFound:
		run := h.model.Run(what.Consumer)
		if sinceMs, ok := h.strandedMs[run]; ok {
			h.coordinatorGapMs = max(h.coordinatorGapMs, e.TimeMs-sinceMs)
			delete(h.strandedMs, run)
		}
	}
}

func (h *Headlines) noteStranded(run *model.Run) {
	if _, ok := h.strandedMs[run]; !ok {
		h.strandedMs[run] = h.model.NowMs
	}
}

// withCoordinatorGap adds how consumers came through the episode to the outcome for the writes,
// which may be empty.
func (h *Headlines) withCoordinatorGap(writes Headline) Headline {
	if h.coordinatorGapMs < stallMs || h.model.OffsetsLog.Leader == nil {
		return writes
	}
	gap := h.say("Consumers had no coordinator for up to {0}", "consumer ขาด coordinator ไปนานสุด {0}",
		h.roughly(h.coordinatorGapMs))
	if writes != (Headline{}) {
		writes.Rest += h.say(" {0}.", " · {0}", gap)
		return writes
	}
	return Headline{
		Lead: h.say("{0};", "{0}", gap),
		Rest: h.say("now broker {0} is the coordinator.", "ตอนนี้ coordinator คือ broker {0}",
			h.model.CoordinatorName()),
	}
}

// coordinatorDown reports the time between a coordinator's death and the election of the next.
func (h *Headlines) coordinatorDown() (none Headline) {
	leader := h.model.OffsetsLog.Leader
	isWorse := h.isAllDown() || h.model.ControllerDown
	if h.whyNoCommits() == "" || leader == nil || !leader.IsDefunct() || isWorse {
		return none
	}
	rest := h.say("commits and rebalances wait until the controller notices and can elect another.",
		"commit และ rebalance ต้องรอจนกว่า controller จะรู้และเลือกตัวใหม่ได้")
	if h.model.OffsetsLog.Replicas.Len() == 1 {
		rest = h.say("no other broker has __consumer_offsets, so commits and rebalances wait for it.",
			"ไม่มี broker อื่นที่มี __consumer_offsets ทั้ง commit และ rebalance จึงต้องรอให้กลับมา")
	}
	return Headline{
		Lead: h.say("The coordinator, broker {0}, has gone down:", "broker {0} ซึ่งเป็น coordinator ดับไป:",
			leader.Name),
		Rest: rest,
	}
}

// heldUpCommits reports why consumers can neither commit nor complete a rebalance.
func (h *Headlines) heldUpCommits() (none Headline) {
	why := h.whyNoCommits()
	if why == "" {
		return h.coordinatorSearch()
	}
	lead := h.say("Commits are held up:", "commit ติดอยู่:")
	if h.model.OffsetsLog.Leader == nil {
		lead = h.say("Consumers have no coordinator:", "consumer ไม่มี coordinator:")
	}
	return Headline{lead, h.say("{0}.", "{0}", why)}
}

// coordinatorSearch reports a consumer that has yet to find a coordinator which is working.
func (h *Headlines) coordinatorSearch() (none Headline) {
	c := h.strayConsumer()
	if c == nil {
		return none
	}
	why := h.say("consumer {0} is still looking for it, and cannot commit yet.",
		"consumer {0} ยังหาไม่เจอ จึงยัง commit ไม่ได้", c.Name)
	if c.Coordinator != nil {
		why = h.say("consumer {0} still relies on broker {1}, until a request there fails or times out.",
			"consumer {0} ยังใช้ broker {1} อยู่ จนกว่า request จะได้ error หรือหมดเวลา",
			c.Name, c.Coordinator.Name)
	}
	return Headline{
		Lead: h.say("Broker {0} is the coordinator,", "coordinator คือ broker {0}",
			h.model.CoordinatorName()),
		Rest: h.say("but {0}", "แต่ {0}", why),
	}
}

// withCommits adds to a headline about writes that commits suffer too, if they do.
func (h *Headlines) withCommits(writes Headline) Headline {
	if writes == (Headline{}) || h.whyNoCommits() == "" || h.isAllDown() {
		return writes
	}
	leader := h.model.OffsetsLog.Leader
	if leader == nil || leader.IsDefunct() {
		writes.Rest += h.say(" No coordinator is running.", " · ไม่มี coordinator ทำงานอยู่")
	} else {
		writes.Rest += h.say(" Commits are held up too.", " · commit ก็ติดอยู่เช่นกัน")
	}
	return writes
}
