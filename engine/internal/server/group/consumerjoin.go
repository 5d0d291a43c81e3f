package group

import (
	"cmp"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
)

// consumerUpdate is what an accepted heartbeat changes about its sender.
type consumerUpdate struct {
	id       string
	old      *consumer // nil for a new member
	replaces bool      // old is a static member that is away
	metadata kafkafmt.MemberMetadata

	resolved bool     // its regex has just been matched against the topics
	matches  []string // with this result
}

// prepareUpdate checks a heartbeat against its group and the limits, and changes nothing.
func (c *Coordinator) prepareUpdate(g *group, h *ConsumerHeartbeat) (u consumerUpdate, err error) {
	cg := g.consumers
	u.id = h.MemberID
	if u.id == "" {
		u.id = c.cfg.NewMemberID(h.ClientID)
	}
	u.old, u.replaces, err = cg.senderOf(h)
	if err != nil {
		return u, err
	}
	if u.old != nil {
		u.metadata = u.old.MemberMetadata
	} else if err := c.checkGroupSize(len(cg.members)); err != nil {
		return u, err
	}
	h.update(&u.metadata)
	if err := c.resolveRegex(cg, &u); err != nil {
		return u, err
	}
	return u, c.checkMemberBytes(g, c.growth(cg, u))
}

// senderOf returns the member that a heartbeat continues or replaces, or nil for a new one.
func (cg *consumerGroup) senderOf(h *ConsumerHeartbeat) (m *consumer, replaces bool, err error) {
	if h.Epoch != JoinEpoch {
		m, err = cg.identify(h.Identity)
		if err != nil {
			return nil, false, err
		}
		return m, false, m.checkHeartbeatEpoch(h)
	}
	m = cg.members[h.MemberID]
	static := cg.static(h.InstanceID)
	switch {
	case static == nil && m == nil:
		return nil, false, nil
	case static == nil:
		return m, false, m.checkHeartbeatEpoch(h)
	case static.Epoch != StaticLeaveEpoch:
		return nil, false, ErrUnreleasedInstance
	case m != nil && m != static: // it would take over two members
		return nil, false, ErrFencedEpoch
	}
	return static, true, nil
}

// checkHeartbeatEpoch also accepts the previous epoch, since the response with the current one may
// have been lost. The member must then show that it owns nothing that has been taken from it.
func (m *consumer) checkHeartbeatEpoch(h *ConsumerHeartbeat) error {
	missedResponse := h.Epoch < m.Epoch && h.Epoch == m.PreviousEpoch && h.ownsOnly(m.Assigned)
	if h.Epoch == m.Epoch || missedResponse {
		return nil
	}
	return ErrFencedEpoch
}

// update copies the fields that a heartbeat has.
func (h *ConsumerHeartbeat) update(m *kafkafmt.MemberMetadata) {
	m.InstanceID = cmp.Or(h.InstanceID, m.InstanceID)
	m.ClientID = h.ClientID
	m.ClientHost = h.ClientHost
	m.RackID = valueOr(h.RackID, m.RackID)
	m.Regex = valueOr(h.Regex, m.Regex)
	m.Assignor = valueOr(h.Assignor, m.Assignor)
	if h.RebalanceTimeoutMs != -1 {
		m.RebalanceTimeoutMs = h.RebalanceTimeoutMs
	}
	if h.Topics != nil {
		m.Topics = sortedSet(h.Topics)
	}
}

// sortedSet returns a new list, which holds no memory for the duplicates that it leaves out.
func sortedSet(names []string) []string {
	return slices.Clone(slices.Compact(slices.Sorted(slices.Values(names))))
}

// resolveRegex finds the topics of the sender's regex, at most once in a heartbeat interval.
//
// Differs from Kafka: it does so in the background, so the topics come one group epoch later.
func (c *Coordinator) resolveRegex(cg *consumerGroup, u *consumerUpdate) error {
	regex := u.metadata.Regex
	known := cg.regexes[regex]
	if regex == "" || known != nil && c.nowMs-known.checkedMs < c.cfg.ConsumerHeartbeatIntervalMs {
		return nil
	}
	if c.cfg.MatchTopics == nil {
		return ErrRegex
	}
	matches, err := c.cfg.MatchTopics(regex)
	if err != nil {
		return ErrRegex.WithMsg("invalid topic pattern: " + err.Error())
	}
	u.resolved = true
	u.matches = sortedSet(matches)
	return nil
}

// growth returns the bytes that an update adds to its group, once its new topics are assigned.
func (c *Coordinator) growth(cg *consumerGroup, u consumerUpdate) int {
	n := metadataBytes(u.id, u.metadata) + namesBytes(u.matches)
	if u.old != nil {
		n -= metadataBytes(u.old.id, u.old.MemberMetadata)
	}
	if known := cg.regexes[u.metadata.Regex]; known != nil && u.resolved {
		n -= namesBytes(known.topics)
	}
	for _, name := range slices.Concat(u.metadata.Topics, u.matches) {
		if cg.topics[name] == 0 {
			t, _ := c.cfg.Topics.Topic(name)
			n += 2 * partitionBytes * int(t.Partitions) // in a target, and in an assignment
		}
	}
	return n
}

// updateConsumer stores an update. It returns the member, and why the group needs a new epoch, if
// it does.
func (c *Coordinator) updateConsumer(g *group, u consumerUpdate) (_ *consumer, cause Cause) {
	var before kafkafmt.MemberMetadata
	if u.old != nil {
		before = u.old.MemberMetadata
	}
	if u.replaces {
		c.replaceConsumer(g, *u.old, u.id)
	}
	if u.old == nil || !sameMetadata(before, u.metadata) {
		c.storeMetadata(g, u.id, u.metadata)
	}
	if u.old == nil {
		c.emit(g, Event{Kind: MemberAdded, Member: u.id})
	}
	if before.Regex != u.metadata.Regex {
		c.deleteUnusedRegexes(g)
	}
	matchesChanged := u.resolved && c.updateRegex(g, u.metadata.Regex, u.matches)

	resubscribed := !sameSubscription(before, u.metadata)
	switch {
	case g.generation == 0, resubscribed && u.old == nil:
		cause = Joined
	case resubscribed:
		cause = SubscriptionChanged
	case matchesChanged:
		cause = TopicsChanged
	}
	return g.consumers.members[u.id], cause
}

func sameSubscription(a, b kafkafmt.MemberMetadata) bool {
	return slices.Equal(a.Topics, b.Topics) && a.Regex == b.Regex
}

func sameMetadata(a, b kafkafmt.MemberMetadata) bool {
	return sameSubscription(a, b) && a.InstanceID == b.InstanceID && a.RackID == b.RackID &&
		a.ClientID == b.ClientID && a.ClientHost == b.ClientHost &&
		a.RebalanceTimeoutMs == b.RebalanceTimeoutMs && a.Assignor == b.Assignor
}

// replaceConsumer hands the partitions of a static member to the process that has taken its place.
// The group epoch stays, so nobody else notices.
func (c *Coordinator) replaceConsumer(g *group, old consumer, id string) {
	c.deleteConsumer(g, old.id)
	c.storeMetadata(g, id, old.MemberMetadata)
	c.storeTarget(g, id, old.target)
	c.storeMemberAssignment(g, id, kafkafmt.MemberAssignment{State: old.State, Assigned: old.Assigned})
	c.emit(g, Event{Kind: MemberReplaced, Member: id, Detail: old.id})
}

// updateRegex stores the topics of a regex, and reports whether they have changed.
func (c *Coordinator) updateRegex(g *group, regex string, matches []string) bool {
	known := g.consumers.regexes[regex]
	if known != nil && slices.Equal(known.topics, matches) {
		known.checkedMs = c.nowMs
		return false
	}
	c.change(g, consumerRecord{Type: kafkafmt.RegexRecord, Regex: regex, Matches: matches,
		Timestamp: c.nowMs})
	return true
}

func (c *Coordinator) deleteUnusedRegexes(g *group) {
	var unused []string
	for regex := range g.consumers.regexes {
		if g.consumers.regexUsers[regex] == 0 {
			unused = append(unused, regex)
		}
	}
	slices.Sort(unused)
	for _, regex := range unused {
		c.change(g, consumerRecord{Type: kafkafmt.RegexRecord, Regex: regex, Deleted: true})
	}
}
