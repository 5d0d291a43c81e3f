package sim

import (
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/play/assignor"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
)

// call is a JoinGroup or a SyncGroup, which the coordinator may keep waiting.
type call struct {
	sent     *Message
	answered bool
}

// ask sends a request that may wait. send passes it to the coordinator, which calls done when the
// body has its outcome.
func (m *Member) ask(body any, send func(done func())) {
	c := m.coordinator
	call := &call{sent: m.request(nil, body)}
	m.pending, c.waiting = call, append(c.waiting, call.sent)
	c.cluster.operations += writeOperations
	send(func() {
		call.answered, c.waiting = true, without(c.waiting, []*Message{call.sent})
		if m.Ended() {
			c.cluster.respond(call.sent, nil, Unreachable)
		} else {
			c.cluster.respond(call.sent, nil, Delivered)
		}
	})
	if !call.answered {
		c.cluster.emitExtra(nil, nil, Parked{call.sent})
	}
}

// noticeNewPartitions makes a leader join again if its assignment leaves partitions out.
func (m *Member) noticeNewPartitions() {
	for name, count := range m.assignedFor {
		if m.rejoin == "" && len(m.coordinator.cluster.metadata.Topic(name).Partitions()) != count {
			m.rejoin = JoinPartitions
		}
	}
}

// join sends JoinGroup. An eager member first gives up all its partitions.
func (m *Member) join() {
	c, settings, reason := m.coordinator, m.coordinator.settings(), m.rejoin
	joining := MemberEvent{Kind: Joining, Reason: reason}
	if m.Generation >= 0 && assignor.IsCooperative(settings.Assignor) {
		joining.Kept = m.Owned
	}
	if m.emit(joining); !m.prepared {
		if m.autoCommit(); m.Ended() {
			return
		}
		if m.prepared = true; m.Generation < 0 {
			m.giveUp(PartitionsLost, m.Owned)
		} else if !assignor.IsCooperative(settings.Assignor) {
			m.giveUp(Revoked, m.Owned)
		}
	}
	subscription := kafkafmt.Subscription{Topics: []string{m.Topic.Name}, Generation: m.Generation}
	for _, p := range m.Owned {
		if subscription.Owned == nil {
			subscription.Owned = []kafkafmt.TopicPartitions{{Topic: m.Topic.Name}}
		}
		subscription.Owned[0].Partitions = append(subscription.Owned[0].Partitions, p.Index)
	}
	req := &group.Join{Identity: m.identity(), ClientID: m.Name, Reason: string(reason),
		CanSkipAssignment:  true,
		ProtocolType:       kafkafmt.ConsumerProtocol,
		Protocols:          []group.Protocol{{Name: settings.Assignor, Metadata: subscription.Encode()}},
		SessionTimeoutMs:   int32(settings.SessionTimeoutMs),
		RebalanceTimeoutMs: int32(settings.MaxPollIntervalMs)}
	body := &JoinGroup{Member: m, Reason: reason, Owned: m.Owned}
	m.State, m.assignedFor, c.joining = InJoin, nil, m
	m.ask(body, func(done func()) {
		req.Done = func() { body.Result = req.Result; done() }
		c.core.Join(req)
	})
}

// receive handles the response that the member has waited for, and reports whether there was one.
// It has spent that time inside a poll.
func (m *Member) receive() bool {
	if m.pending == nil || !m.pending.answered {
		return false
	}
	body := m.pending.sent.Body
	m.pending, m.lastPollMs = nil, m.coordinator.cluster.nowMs
	switch body := body.(type) {
	case *JoinGroup:
		if body.Result.Err != nil {
			m.handleError(body.Result.Err)
		} else {
			m.sync(body.Result)
		}
	case *SyncGroup:
		if body.Err != nil {
			m.handleError(body.Err)
		} else {
			m.take(body.Assigned)
		}
	}
	return true
}

// sync enters a generation, and asks for the member's share.
func (m *Member) sync(joined group.JoinResult) {
	c := m.coordinator
	m.State, m.ID, m.Generation = InSync, joined.MemberID, joined.Generation
	req := &group.Sync{Identity: m.identity(), Generation: m.Generation}
	body := &SyncGroup{Member: m, Generation: m.Generation}
	if joined.Leader == m.ID {
		req.Assignments, body.Plan = m.assign(joined)
	}
	m.ask(body, func(done func()) {
		req.Done = func() {
			body.Assigned, body.Err = c.partitionsIn(req.Result.Assignment), req.Result.Err
			done()
		}
		c.core.Sync(req)
	})
}

// assign is the leader's work. A static leader that has returned only watches the topics.
func (m *Member) assign(joined group.JoinResult) (encoded map[string][]byte, plan []Share) {
	c := m.coordinator
	var members []assignor.Member
	m.assignedFor = map[string]int{}
	for _, other := range joined.Members {
		subscription, _ := kafkafmt.ParseSubscription(other.Metadata) // join has encoded it
		members = append(members,
			assignor.Member{ID: other.ID, InstanceID: other.InstanceID, Subscription: subscription})
		for _, name := range subscription.Topics {
			m.assignedFor[name] = len(c.cluster.metadata.Topic(name).Partitions())
		}
	}
	if joined.SkipAssignment {
		return nil, nil
	}
	assigned := assignor.Assign(joined.Protocol, members, m.assignedFor)
	encoded = map[string][]byte{}
	var shares []group.Member
	for _, other := range members {
		encoded[other.ID] = kafkafmt.EncodeAssignment(assigned[other.ID])
		shares = append(shares, group.Member{ID: other.ID, Assignment: encoded[other.ID]})
	}
	plan = c.shares(shares)
	m.emit(MemberEvent{Kind: Planned, Plan: plan})
	return encoded, plan
}

// take makes a share the member's own. A cooperative member that has to give something up joins
// again, so that the next generation can hand that on.
func (m *Member) take(share []*meta.Partition) {
	m.State, m.rejoin, m.prepared = Stable, "", false
	m.joinedAs, m.joinedIn = m.identity(), m.Generation
	if slices.ContainsFunc(share, func(p *meta.Partition) bool { return p.Topic != m.Topic }) {
		m.rejoin = JoinOtherTopic // it is static, and has got the share of its last run
		return
	}
	if revoked := without(m.Owned, share); revoked != nil {
		m.rejoin = JoinRevoked
		m.giveUp(Revoked, revoked)
	}
	kept, added := m.Owned, without(share, m.Owned)
	m.Owned, m.nextAutoCommitMs = share, m.coordinator.cluster.nowMs+AutoCommitIntervalMs
	m.emit(MemberEvent{Kind: Taken, Partitions: added, Kept: kept})
	m.Locate(added)
}
