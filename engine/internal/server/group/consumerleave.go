package group

import "slices"

// leaveByHeartbeat handles a heartbeat with a negative epoch.
func (c *Coordinator) leaveByHeartbeat(g *group,
	h *ConsumerHeartbeat) (ConsumerHeartbeatResult, error) {
	m, err := g.consumers.identify(h.Identity)
	if err != nil {
		return ConsumerHeartbeatResult{}, err
	}
	if h.Epoch == StaticLeaveEpoch {
		away := m.MemberAssignment
		released := away.Revoking
		away.Epoch = StaticLeaveEpoch
		away.Revoking = nil
		c.storeMemberAssignment(g, m.id, away)
		c.emit(g, Event{Kind: MemberAway, Member: m.id, Released: c.byTopic(released)})
	} else {
		c.removeConsumers(g, Left, m.id)
	}
	return ConsumerHeartbeatResult{MemberID: m.id, Epoch: h.Epoch}, nil
}

// leaveConsumerGroup handles a LeaveGroup request, with which an operator removes members.
func (c *Coordinator) leaveConsumerGroup(g *group, leavers []Leaver) {
	var ids []string
	for i, l := range leavers {
		id := Identity{g.id, l.MemberID, l.InstanceID}
		if m := g.consumers.static(l.InstanceID); m != nil && l.MemberID == "" {
			id.MemberID = m.id
		}
		m, err := g.consumers.identify(id)
		leavers[i].Err = err
		if err == nil && !slices.Contains(ids, m.id) {
			ids = append(ids, m.id)
		}
	}
	if len(ids) > 0 {
		c.removeConsumers(g, Left, ids...)
	}
}

func (c *Coordinator) timeOutConsumer(g *group, m *consumer) {
	if m.revokeEndMs < m.sessionEndMs {
		c.removeConsumers(g, NotRevoked, m.id)
	} else {
		c.removeConsumers(g, SessionExpired, m.id)
	}
}

// removeConsumers frees the members' partitions. The next heartbeat of another member assigns them.
func (c *Coordinator) removeConsumers(g *group, cause Cause, ids ...string) {
	for _, id := range ids {
		c.deleteConsumer(g, id)
	}
	c.deleteUnusedRegexes(g)
	c.updateGroupEpoch(g, Event{Cause: cause, Member: ids[0]})
	for _, id := range ids {
		c.emit(g, Event{Kind: MemberRemoved, Cause: cause, Member: id})
	}
}
