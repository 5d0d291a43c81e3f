package story

// brokerRows updates the rows that depend on whether a broker or the coordinator is running.
type brokerRows struct {
	tables     *tables
	partitions *partitionRows
	windows    *windowRows
	waiting    *waitingRows
}

func newBrokerRows(c *common) *brokerRows {
	return &brokerRows{
		tables:     c.tables,
		partitions: c.partitions,
		windows:    c.windows,
		waiting:    c.waiting,
	}
}

// setUp switches a broker or the coordinator on or off.
func (br *brokerRows) setUp(e *entry, a *actor, up bool) {
	br.tables.set(e, a.row(), "up", up)
	br.showEffects(e, a, up)
}

// showEffects is setUp without the actor's own row. An actor that goes down forgets all that it had
// in memory.
func (br *brokerRows) showEffects(e *entry, a *actor, up bool) {
	for _, l := range a.logs {
		br.partitions.showRoles(e, l.partition)
		if l == l.partition.leader {
			br.tables.set(e, l.partition.row(), "unreadable", br.partitions.whyUnreadable(l.partition))
		}
		if !up {
			l.appends = nil
			br.windows.showAll(e, l)
		}
	}
	for _, each := range a.parked {
		br.waiting.remove(e, each)
	}
	a.parked = nil
}
