package group

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
)

// ConsumerHeartbeat handles a ConsumerGroupHeartbeat request. Three epochs follow each other:
//
//  1. The group epoch rises when the members, their subscriptions or the topics change.
//  2. The assignor computes each member's target for that epoch.
//  3. The sender moves one step towards its target, and in the end its epoch is the group's.
//
// Errors: nothing has changed then.
// Source: GroupMetadataManager.consumerGroupHeartbeat, 4.1.0.
func (c *Coordinator) ConsumerHeartbeat(h *ConsumerHeartbeat,
	nowMs int64) (ConsumerHeartbeatResult, error) {
	c.advance(nowMs)
	if err := h.check(); err != nil {
		return ConsumerHeartbeatResult{}, err
	}
	g, err := c.groupOfHeartbeat(h)
	if err != nil {
		return ConsumerHeartbeatResult{}, err
	}
	if h.Epoch < 0 {
		return c.leaveByHeartbeat(g, h)
	}
	u, err := c.prepareUpdate(g, h)
	if err != nil {
		return ConsumerHeartbeatResult{}, err
	}
	if c.groups[g.id] != g {
		g = c.startConsumerGroup(g.id)
	}
	m, cause := c.updateConsumer(g, u)
	c.updateGroupEpoch(g, Event{Cause: cause, Member: m.id})
	c.updateTarget(g, u)
	before := m.Assigned
	c.reconcile(g, m, h)
	c.renewSession(m)

	result := ConsumerHeartbeatResult{MemberID: m.id, Epoch: m.Epoch,
		IntervalMs: int32(c.cfg.ConsumerHeartbeatIntervalMs)}
	if h.isFull() || !slices.Equal(before, m.Assigned) {
		result.Assignment = c.byTopic(m.Assigned)
	}
	return result, nil
}

func (c *Coordinator) renewSession(m *consumer) {
	m.sessionEndMs = c.nowMs + c.cfg.ConsumerSessionTimeoutMs
}

// isFull reports whether a heartbeat has all the fields of a join. A client also sends them after
// an error, when it may have missed a response.
func (h *ConsumerHeartbeat) isFull() bool {
	return h.RebalanceTimeoutMs != -1 && (h.Topics != nil || h.Regex != nil) && h.Owned != nil
}

// check returns an error if a request is invalid by itself.
func (h *ConsumerHeartbeat) check() error {
	isBlank := func(s string) bool { return strings.TrimSpace(s) == "" }
	switch {
	case isBlank(h.MemberID) && (h.Epoch > 0 || h.Epoch == LeaveEpoch):
		return ErrHeartbeat.WithMsg("the member id is empty")
	case isBlank(h.Group):
		return ErrHeartbeat.WithMsg("the group id is empty")
	case h.RackID != nil && isBlank(*h.RackID):
		return ErrHeartbeat.WithMsg("the rack id is empty")
	case h.Epoch == JoinEpoch && (!h.isFull() || len(h.Owned) > 0):
		return ErrHeartbeat.WithMsg("a join needs a rebalance timeout, a subscription, and an " +
			"empty list of owned partitions")
	case h.Epoch == StaticLeaveEpoch && h.InstanceID == "":
		return ErrHeartbeat.WithMsg("member epoch -2 needs an instance id")
	case h.Epoch < StaticLeaveEpoch:
		return ErrHeartbeat.WithMsg("the member epoch is below -2")
	case h.Assignor != nil && *h.Assignor != UniformAssignor && *h.Assignor != RangeAssignor:
		return ErrAssignor
	}
	longest := max(len(h.Group), len(h.MemberID), len(h.InstanceID), len(h.ClientID),
		len(valueOr(h.RackID, "")), len(valueOr(h.Regex, "")))
	for _, topic := range h.Topics {
		longest = max(longest, len(topic))
	}
	if longest > maxNameBytes {
		return ErrLongName
	}
	return nil
}

func valueOr(s *string, otherwise string) string {
	if s == nil {
		return otherwise
	}
	return *s
}

// groupOfHeartbeat returns the sender's group. For a first member it returns an empty stand-in, so
// that a join that is refused later neither creates a group nor changes one's protocol.
func (c *Coordinator) groupOfHeartbeat(h *ConsumerHeartbeat) (*group, error) {
	g := c.groups[h.Group]
	switch {
	case g != nil && g.consumers != nil:
		return g, nil
	case g != nil && g.state != Empty:
		return nil, ErrClassicGroup
	case h.Epoch != JoinEpoch:
		return nil, ErrNotFound
	case g == nil:
		if err := c.checkNewGroup(h.Group); err != nil {
			return nil, err
		}
	}
	return &group{id: h.Group, consumers: newConsumerGroup()}, nil
}

// startConsumerGroup creates a group, or converts an empty classic one, which keeps its offsets.
func (c *Coordinator) startConsumerGroup(id string) *group {
	g := c.groups[id]
	if g == nil {
		g = c.create(id)
	} else {
		c.write(kafkafmt.GroupMetadata{Group: id, Deleted: true})
	}
	g.useConsumerProtocol()
	return g
}

// CheckOffsetFetch returns an error if a member of the consumer protocol asks for its offsets with
// a wrong id or epoch. A client outside the group gives no id, and a negative epoch.
func (c *Coordinator) CheckOffsetFetch(groupID string, memberID *string, epoch int32,
	nowMs int64) error {
	c.advance(nowMs)
	g := c.groups[groupID]
	if g == nil || g.consumers == nil || memberID == nil && epoch < 0 {
		return nil
	}
	return g.consumers.checkEpoch(valueOr(memberID, ""), epoch)
}

// checkCommit does the same for a commit. Unlike a classic one, it does not renew the session.
func (cg *consumerGroup) checkCommit(req *Commit, inTransaction bool) error {
	err := cg.checkEpoch(req.MemberID, req.Generation)
	switch {
	case inTransaction && err == ErrStaleEpoch:
		return ErrGeneration // a producer knows only this error
	case !inTransaction && err != ErrUnknownMember && !req.ReportsMissingGroup:
		return ErrCommitVersion
	}
	return err
}

func (cg *consumerGroup) checkEpoch(memberID string, epoch int32) error {
	m := cg.members[memberID]
	if m == nil {
		return ErrUnknownMember
	}
	if epoch != m.Epoch {
		return ErrStaleEpoch
	}
	return nil
}
