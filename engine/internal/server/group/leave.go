package group

// Leave handles a LeaveGroup request, and sets each leaver's outcome.
func (c *Coordinator) Leave(groupID string, leavers []Leaver, nowMs int64) error {
	c.advance(nowMs)
	if groupID == "" {
		return ErrGroupID
	}
	g := c.groups[groupID]
	if g != nil && g.consumers != nil {
		c.leaveConsumerGroup(g, leavers)
		return nil
	}
	var why *Event
	for i := range leavers {
		l := &leavers[i]
		if l.Err = ErrUnknownMember; g == nil {
			continue
		}
		id := l.MemberID
		if m := g.static(l.InstanceID); id == "" && m != nil {
			id = m.ID
		}
		if g.isPending(id) {
			g.dropPending(id)
			l.Err = nil
		} else if m, err := g.identify(Identity{groupID, id, l.InstanceID}); err != nil {
			l.Err = err
		} else {
			c.remove(g, m, Left, l.Reason)
			l.Err = nil
		}
		if l.Err == nil && why == nil {
			why = &Event{Cause: Left, Member: id, Detail: l.Reason}
		}
	}
	if why != nil {
		if g.state != Empty { // as in Kafka, also for an id that was only handed out
			c.rebalance(g, *why)
		}
		c.account(g)
	}
	return nil
}
