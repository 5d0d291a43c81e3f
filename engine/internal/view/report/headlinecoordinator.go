package report

// The headlines about a coordinator that lives on the brokers.

// coordinatorDown reports the time between a coordinator's death and the election of the next.
func (h *Headlines) coordinatorDown() (none Headline) {
	leader := h.model.OffsetsLog.Leader
	isWorse := h.isAllDown() || h.model.ControllerDown
	if h.whyNoCommits() == "" || leader == nil || !leader.IsDefunct() || isWorse {
		return none
	}
	return Headline{
		Lead: h.say("The coordinator, broker {0}, has gone down:", "broker {0} ซึ่งเป็น coordinator ดับไป:",
			leader.Name),
		Rest: h.say("commits and rebalances wait until the controller notices and can elect another.",
			"commit และ rebalance ต้องรอจนกว่า controller จะรู้และเลือกตัวใหม่ได้"),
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
