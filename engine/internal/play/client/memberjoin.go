package client

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/play/assignor"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// answer takes the body and the error of a response, and what the member does if it has no error.
type answer func(body any, err kerr.Code, then func())

// ask sends a JoinGroup or a SyncGroup, which the coordinator may keep waiting. send passes it on,
// unless it gets the error of a fault rule.
func (m *Member) ask(api string, body any, send func(refusal error, done answer)) {
	m.publish()
	m.waits = true
	x := m.newExchange(api)
	var refusal error
	if x.refusal != kerr.None {
		refusal = fault.Injected(x.refusal)
	}
	await := func(respond func(event.Fate, any)) {
		send(refusal, func(body any, err kerr.Code, then func()) {
			if m.response, err = then, x.respond(respond, body, err); err != kerr.None {
				m.response = func() { m.handleJoinError(err) }
			}
			m.Loop.interrupt()
		})
	}
	if sent := x.request(body); refusal != nil {
		await(sent.Respond)
	} else {
		m.coordinator.Await(sent, await)
	}
}

func (m *Member) handleJoinError(err kerr.Code) {
	if !m.handleError(err) && m.Loop != nil && !fault.Retriable(err) && err != kerr.MemberIDRequired {
		m.Loop.throwFor(nil, err)
	}
}

// partitionCount returns how many partitions the member believes a topic to have.
//
// Differs from Kafka: it does not wait for metadata that it lacks.
func (m *Member) partitionCount(topic string) int {
	if m.Loop != nil && topic == m.Topic && m.Loop.net.partitions(topic) != nil {
		return len(m.Loop.net.partitions(topic))
	}
	return len(m.cluster.Metadata().Topic(topic).Partitions())
}

// noticeNewPartitions makes a leader join again if its assignment leaves partitions out.
func (m *Member) noticeNewPartitions() {
	for name, count := range m.assignedFor {
		if m.rejoin == "" && m.partitionCount(name) > count {
			m.rejoin = event.JoinPartitions
		}
	}
}

// join sends JoinGroup. An eager member first gives up all its partitions.
//
// Differs from Kafka: a dynamic member learns its id at once, and not by MEMBER_ID_REQUIRED.
func (m *Member) join() {
	c, settings, reason := m.coordinator, &m.Settings, m.rejoin
	joining := event.MemberEvent{Kind: event.Joining, Reason: reason}
	if m.Generation >= 0 && assignor.IsCooperative(settings.Assignor) {
		joining.Kept = sim.PartitionNames(m.Owned)
	}
	if m.Loop == nil || m.Loop.giveUpMs == 0 { // or it has said so before the commit that it retries
		m.emit(joining)
	}
	if !m.prepared {
		err := m.autoCommit()
		if m.Ended() || m.Loop != nil && m.Loop.retriesCommit(err, settings.MaxPollIntervalMs) {
			return
		}
		if m.prepared = true; m.Generation < 0 {
			m.giveUp(event.PartitionsLost, m.Owned)
		} else if !assignor.IsCooperative(settings.Assignor) {
			m.giveUp(event.Revoked, m.Owned)
		}
	}
	subscription := kafkafmt.Subscription{Topics: []string{m.Topic}, Generation: m.Generation}
	for _, p := range m.Owned {
		if subscription.Owned == nil {
			subscription.Owned = []kafkafmt.TopicPartitions{{Topic: m.Topic}}
		}
		subscription.Owned[0].Partitions = append(subscription.Owned[0].Partitions, p.Index)
	}
	req := &group.Join{Identity: m.identity(), ClientID: m.Name, Reason: string(reason),
		CanSkipAssignment:  true,
		ProtocolType:       kafkafmt.ConsumerProtocol,
		Protocols:          []group.Protocol{{Name: settings.Assignor, Metadata: subscription.Encode()}},
		SessionTimeoutMs:   int32(settings.SessionTimeoutMs),
		RebalanceTimeoutMs: int32(settings.MaxPollIntervalMs)}
	body := event.JoinGroup{Member: m.id(), Reason: reason, Owned: sim.PartitionNames(m.Owned)}
	m.State, m.assignedFor = event.InJoin, nil
	m.ask("JoinGroup", body, func(refusal error, done answer) {
		req.Done = func() {
			body.Generation, body.SkipAssignment = req.Result.Generation, req.Result.SkipAssignment
			body.Err = kerr.CodeOf(req.Result.Err)
			done(body, body.Err, func() { m.sync(req.Result) })
		}
		if refusal != nil {
			req.Deliver(refusal)
		} else if id := c.Join(m.id(), req); id != "" && m.InstanceID == "" {
			m.ID = id
		}
	})
}

// receive handles the response that the member has waited for, and reports whether there was one.
// It has spent that time inside a poll.
func (m *Member) receive() bool {
	handle := m.response
	if handle == nil {
		return false
	}
	m.waits, m.response, m.lastPollMs = false, nil, m.cluster.NowMs()
	handle()
	return true
}

// sync enters a generation, and asks for the member's share.
func (m *Member) sync(joined group.JoinResult) {
	c := m.coordinator
	m.State, m.ID, m.Generation = event.InSync, joined.MemberID, joined.Generation
	m.nextHeartbeatMs = m.cluster.NowMs() + m.Settings.HeartbeatIntervalMs
	req := &group.Sync{Identity: m.identity(), Generation: m.Generation}
	body := event.SyncGroup{Member: m.id(), Generation: m.Generation}
	if joined.Leader == m.ID {
		req.Assignments, body.Plan = m.assign(joined)
	}
	m.ask("SyncGroup", body, func(refusal error, done answer) {
		req.Done = func() {
			share := c.PartitionsIn(req.Result.Assignment)
			body.Assigned, body.Err = sim.PartitionNames(share), kerr.CodeOf(req.Result.Err)
			done(body, body.Err, func() { m.take(share) })
		}
		if refusal != nil {
			req.Deliver(refusal)
		} else {
			c.Groups().Sync(req)
		}
	})
}

// assign is the leader's work. A static leader that has returned only watches the topics.
func (m *Member) assign(joined group.JoinResult) (encoded map[string][]byte, plan []event.Share) {
	c := m.coordinator
	var members []assignor.Member
	m.assignedFor = map[string]int{}
	for _, other := range joined.Members {
		subscription, _ := kafkafmt.ParseSubscription(other.Metadata) // join has encoded it
		members = append(members,
			assignor.Member{ID: other.ID, InstanceID: other.InstanceID, Subscription: subscription})
		for _, name := range subscription.Topics {
			m.assignedFor[name] = m.partitionCount(name)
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
	plan = c.Shares(shares)
	m.emit(event.MemberEvent{Kind: event.Planned, Plan: plan})
	return encoded, plan
}

// take makes a share the member's own. A cooperative member that has to give something up joins
// again, so that the next generation can hand that on.
func (m *Member) take(share []*meta.Partition) {
	if m.Loop != nil && m.State != event.InSync { // it has dropped out while it was working
		return
	}
	m.State, m.rejoin, m.prepared = event.Stable, "", false
	m.joinedAs, m.joinedIn = m.identity(), m.Generation
	if slices.ContainsFunc(share, func(p *meta.Partition) bool { return p.Topic.Name != m.Topic }) {
		m.rejoin = event.JoinOtherTopic // it is static, and has got the share of its last run
		m.publish()
		return
	}
	if revoked := without(m.Owned, share); revoked != nil {
		m.rejoin = event.JoinRevoked
		m.giveUp(event.Revoked, revoked)
	}
	kept, added := m.Owned, without(share, m.Owned)
	m.Owned = share
	m.postponeAutoCommit()
	m.emit(event.MemberEvent{Kind: event.Taken, Partitions: sim.PartitionNames(added),
		Kept: sim.PartitionNames(kept)})
	if m.Loop == nil { // a loop does so later in its poll
		m.locate(added)
	}
}
