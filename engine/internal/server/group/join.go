package group

import (
	"cmp"
	"fmt"
	"slices"
)

// Deliver implements Reply.
func (j *Join) Deliver(err error) {
	if err != nil {
		j.Result = refusedJoin(j.MemberID, err)
	}
	j.Done()
}

func refusedJoin(memberID string, err error) JoinResult {
	return JoinResult{Err: err, MemberID: memberID, Generation: -1}
}

// Join handles a JoinGroup request. It is among the replies of this call or of a later one.
func (c *Coordinator) Join(j *Join, nowMs int64) {
	c.advance(nowMs)
	g, err := c.groupToJoin(j)
	if err == nil {
		err = c.join(g, j)
		c.account(g)
	}
	if err != nil {
		c.reply(j, refusedJoin(j.MemberID, err))
	}
}

func (c *Coordinator) reply(j *Join, result JoinResult) {
	j.Result, c.out.Replies = result, append(c.out.Replies, j)
}

// answerJoin answers a member's join, if one waits.
func (c *Coordinator) answerJoin(m *member, result JoinResult) {
	if m.join != nil {
		c.reply(m.join, result)
		m.join = nil
	}
}

// groupToJoin checks a request by itself, and returns its group, which a first join creates.
func (c *Coordinator) groupToJoin(j *Join) (*group, error) {
	longest := max(len(j.InstanceID), len(j.ClientID), len(j.ProtocolType))
	for _, p := range j.Protocols {
		longest = max(longest, len(p.Name))
	}
	g, timeoutMs := c.groups[j.Group], int64(j.SessionTimeoutMs)
	least, most := c.cfg.MinSessionTimeoutMs, cmp.Or(c.cfg.MaxSessionTimeoutMs, never)
	switch {
	case j.Group == "" || len(j.Group) > maxNameBytes:
		return nil, ErrGroupID
	case timeoutMs < least || timeoutMs > most:
		return nil, ErrSessionTimeout.WithMsg(fmt.Sprintf("invalid session.timeout.ms %d: use %d to "+
			"%d, or change group.min.session.timeout.ms or group.max.session.timeout.ms",
			timeoutMs, least, most))
	case longest > maxNameBytes:
		return nil, ErrLongName
	case g != nil && g.consumers == nil:
		return g, nil
	case g != nil && g.state != Empty:
		return nil, ErrConsumerGroup
	case j.MemberID != "":
		return nil, ErrUnknownMember
	case g != nil: // it changes its protocol, and keeps its offsets
		c.deleteConsumerGroup(g)
		g.clearMembership()
		c.store(g)
		return g, nil
	}
	if err := c.checkNewGroup(j.Group); err != nil {
		return nil, err
	}
	g = c.create(j.Group)
	c.store(g)
	return g, nil
}

// join returns an error, or else sees to it that the request gets a reply.
func (c *Coordinator) join(g *group, j *Join) error {
	switch {
	case !g.accepts(j.ProtocolType, j.Protocols):
		return ErrProtocol
	case j.MemberID == "" && g.static(j.InstanceID) != nil:
		return c.replaceStatic(g, g.static(j.InstanceID), j)
	case j.MemberID == "":
		return c.firstJoin(g, j)
	case j.InstanceID == "" && g.isPending(j.MemberID):
		return c.addMember(g, j.MemberID, j)
	}
	m, err := g.identify(j.Identity)
	if err != nil {
		return err
	}
	// A leader joins again unchanged when a topic has more partitions.
	if m.hasProtocols(distinct(j.Protocols)) &&
		(g.state == CompletingRebalance || g.state == Stable && m != g.leader) {
		c.reply(j, g.joinResult(m)) // it has lost the first response
		return nil
	}
	if err := c.checkMemberBytes(g, m.growth(j)); err != nil {
		return err
	}
	why := g.whyRejoined(m, j)
	c.await(m, j)
	c.rebalance(g, why)
	return nil
}

func (c *Coordinator) firstJoin(g *group, j *Join) error {
	if err := c.checkGroupSize(len(g.members) + len(g.pending)); err != nil {
		return err
	}
	id := c.newMemberID(g, j)
	if j.InstanceID != "" || !j.RequireMemberID {
		return c.addMember(g, id, j)
	}
	if err := c.checkMemberBytes(g, entryBytes+len(id)); err != nil {
		return err
	}
	g.pending = append(g.pending, pendingID{id, c.nowMs + int64(j.SessionTimeoutMs)})
	c.reply(j, refusedJoin(id, ErrIDRequired))
	return nil
}

// newMemberID returns an id that the group does not have, even from before a restart.
func (c *Coordinator) newMemberID(g *group, j *Join) string {
	for {
		if id := c.cfg.NewMemberID(cmp.Or(j.InstanceID, j.ClientID)); g.member(id) == nil {
			return id
		}
	}
}

func (c *Coordinator) addMember(g *group, id string, j *Join) error {
	m := &member{ID: id, InstanceID: j.InstanceID, ClientID: j.ClientID,
		ClientHost: j.ClientHost, Assignment: []byte{}}
	g.dropPending(id) // also if it is refused: it would hold up the next rebalance
	if err := c.checkMemberBytes(g, m.nameBytes()+protocolBytes(j.Protocols)); err != nil {
		c.endJoinsIfAllCame(g)
		return err
	}
	g.protocolType, g.leader, g.members = j.ProtocolType, cmp.Or(g.leader, m), append(g.members, m)
	if g.first != nil {
		g.first.grown = true
	}
	m.isNew, m.sessionEndMs = c.cfg.NewMemberTimeoutMs > 0, c.nowMs+c.cfg.NewMemberTimeoutMs
	c.await(m, j)
	c.emit(g, Event{Kind: MemberAdded, Member: id, Detail: j.Reason})
	c.rebalance(g, Event{Cause: Joined, Member: id, Detail: j.Reason})
	return nil
}

// replaceStatic gives a static member that has restarted a new id, which fences the old process.
// In a stable group it keeps its assignment, and nobody else notices.
func (c *Coordinator) replaceStatic(g *group, m *member, j *Join) error {
	if err := c.checkMemberBytes(g, m.growth(j)); err != nil {
		return err
	}
	oldID, oldLeader := m.ID, g.leader.ID
	c.answerJoin(m, refusedJoin(oldID, ErrFenced))
	c.answerSync(m, SyncResult{Err: ErrFenced})
	m.ID, m.owesSync, m.isNew = c.newMemberID(g, j), false, false
	why := g.whyRejoined(m, j)
	c.await(m, j)
	c.keepAlive(m)
	c.emit(g, Event{Kind: MemberReplaced, Member: m.ID, Detail: oldID})
	if g.state != Stable || g.vote() != g.protocol {
		c.rebalance(g, why)
		return nil
	}
	c.store(g)
	result := g.joinResult(m)
	if j.CanSkipAssignment {
		result.SkipAssignment = m == g.leader
	} else { // it must not take itself for the leader, and assign in vain
		result.Leader, result.Members = oldLeader, nil
	}
	c.answerJoin(m, result)
	return nil
}

// growth returns the bytes that a join adds to its member.
func (m *member) growth(j *Join) int {
	return protocolBytes(j.Protocols) - protocolBytes(m.protocols)
}

// await takes over what a member says about itself, and makes its request wait.
func (c *Coordinator) await(m *member, j *Join) {
	c.answerJoin(m, refusedJoin(m.ID, ErrRebalancing)) // an earlier try of the same member
	m.protocols = distinct(j.Protocols)
	for i, p := range m.protocols {
		m.protocols[i].Metadata = own(p.Metadata)
	}
	m.sessionTimeoutMs, m.rebalanceTimeoutMs, m.join = j.SessionTimeoutMs, j.RebalanceTimeoutMs, j
}

// distinct returns a new list with the first protocol of each name.
func distinct(protocols []Protocol) []Protocol {
	seen := map[string]bool{}
	return slices.DeleteFunc(slices.Clone(protocols), func(p Protocol) bool {
		repeated := seen[p.Name]
		seen[p.Name] = true
		return repeated
	})
}

func (g *group) joinResult(m *member) JoinResult {
	r := JoinResult{MemberID: m.ID, Generation: g.generation, ProtocolType: g.protocolType,
		Protocol: g.protocol, Leader: g.leader.ID}
	if m == g.leader {
		r.Members = g.describeMembers(true, false)
	}
	return r
}
