package group

// Deliver implements Reply.
func (s *Sync) Deliver(err error) {
	if err != nil {
		s.Result = SyncResult{Err: err}
	}
	s.Done()
}

// Sync handles a SyncGroup request. It is among the replies of this call or of a later one.
func (c *Coordinator) Sync(s *Sync, nowMs int64) {
	c.advance(nowMs)
	g, m, err := c.sender(s.Identity, s.Generation)
	if err == nil {
		err = c.sync(g, m, s)
		c.account(g)
	}
	if err != nil {
		s.Result, c.out.Replies = SyncResult{Err: err}, append(c.out.Replies, s)
	}
}

// Heartbeat keeps a member's session alive. ErrRebalancing tells it to join again.
func (c *Coordinator) Heartbeat(id Identity, generation int32, nowMs int64) error {
	c.advance(nowMs)
	g, m, err := c.sender(id, generation)
	if err != nil {
		return err
	}
	if c.keepAlive(m); g.state == PreparingRebalance {
		return ErrRebalancing
	}
	return nil
}

// sender returns the member of the current generation that has sent a request.
func (c *Coordinator) sender(id Identity, generation int32) (*group, *member, error) {
	g := c.groups[id.Group]
	if id.Group == "" {
		return nil, nil, ErrGroupID
	} else if g == nil {
		return nil, nil, ErrUnknownMember
	}
	m, err := g.current(id, generation)
	return g, m, err
}

// sync returns an error, or else sees to it that the request gets a reply.
func (c *Coordinator) sync(g *group, m *member, s *Sync) error {
	// Before its first generation a group has no protocol to differ from.
	if s.ProtocolType != nil && *s.ProtocolType != g.protocolType ||
		s.Protocol != nil && g.protocol != "" && *s.Protocol != g.protocol {
		return ErrProtocol
	}
	if g.state == PreparingRebalance {
		return ErrRebalancing
	}
	assigns := g.state == CompletingRebalance && m == g.leader
	if assigns {
		more := 0
		for _, m := range g.members {
			more += len(s.Assignments[m.ID]) - len(m.Assignment)
		}
		if err := c.checkMemberBytes(g, more); err != nil {
			return err
		}
	}
	c.answerSync(m, SyncResult{Err: ErrRebalancing}) // an earlier try of the same member
	m.sync, m.owesSync = s, false
	if g.find(func(m *member) bool { return m.owesSync }) == nil {
		g.phaseEndMs = never
	}
	if assigns {
		c.storeAssignment(g, s.Assignments)
		s.AwaitsReplicas = c.cfg.HasFollowers
		if !s.AwaitsReplicas {
			c.assign(g, s.Assignments)
		}
	} else if g.state == Stable {
		s.Result, m.sync = g.syncResult(m), nil // it has not waited, so its session goes on
		c.out.Replies = append(c.out.Replies, s)
	}
	return nil
}

// SettleAssignment takes the outcome of replicating the record of a Sync that AwaitsReplicas. The
// members get their shares, or else the error and another rebalance.
func (c *Coordinator) SettleAssignment(s *Sync, outcome error, nowMs int64) {
	c.advance(nowMs)
	g := c.groups[s.Group]
	if g == nil || g.state != CompletingRebalance || g.generation != s.Generation {
		return
	}
	if outcome == nil {
		c.assign(g, s.Assignments)
	} else {
		for _, m := range g.members {
			c.answerSync(m, SyncResult{Err: outcome})
		}
		c.rebalance(g, Event{Cause: NotReplicated, Member: s.MemberID})
	}
	c.account(g)
}

// assign passes the leader's assignment on to the members that wait for it.
func (c *Coordinator) assign(g *group, assignments map[string][]byte) {
	for _, m := range g.members {
		m.Assignment = own(assignments[m.ID])
		c.answerSync(m, g.syncResult(m))
	}
	g.state, g.stateMs = Stable, c.nowMs
	c.emit(g, Event{Kind: Assigned})
}

// answerSync answers a member's sync, if one waits. Its session begins again then.
func (c *Coordinator) answerSync(m *member, result SyncResult) {
	if m.sync != nil {
		m.sync.Result, c.out.Replies = result, append(c.out.Replies, m.sync)
		m.sync = nil
		c.keepAlive(m)
	}
}

func (g *group) syncResult(m *member) SyncResult {
	return SyncResult{ProtocolType: g.protocolType, Protocol: g.protocol, Assignment: m.Assignment}
}
