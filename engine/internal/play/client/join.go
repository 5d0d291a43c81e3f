package client

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/consumer/assignor"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has a member's steps in a rebalance. Once it MustJoin, its caller takes them in order:
//
//  1. AnnounceJoin.
//  2. Unless it IsPrepared: an auto-commit, and then PrepareJoin.
//  3. SendJoin, and Receive until the response is there.
//  4. SendSync, and Receive again.
//  5. TakeAssignment.

// Response is the outcome of a JoinGroup or a SyncGroup.
type Response struct {
	Err      kerr.Code
	Joined   *group.JoinResult // nil for a SyncGroup
	Assigned []*meta.Partition // of a SyncGroup
}

// PartitionCounter returns how many partitions a member believes a topic to have.
type PartitionCounter func(topic string) int

// NoticeNewPartitions makes the group's leader join again if its assignment leaves partitions out.
func (m *Member) NoticeNewPartitions(count PartitionCounter) {
	for topic, assigned := range m.assignedCounts {
		if m.JoinReason == "" && count(topic) > assigned {
			m.JoinReason = event.JoinPartitions
		}
	}
}

// MustJoin reports whether the member's next poll has to begin a join.
func (m *Member) MustJoin() bool { return m.JoinReason != "" && !m.isWaiting && !m.Ended() }

// AnnounceJoin reports that the member is about to join, and why.
func (m *Member) AnnounceJoin() {
	e := event.MemberEvent{Kind: event.Joining, Reason: m.JoinReason}
	if m.Generation >= 0 && assignor.IsCooperative(m.Settings.Assignor) {
		e.Kept = sim.PartitionNames(m.Owned)
	}
	m.emit(e)
}

// IsPrepared reports whether PrepareJoin has run for this rebalance, in an earlier attempt to join.
func (m *Member) IsPrepared() bool { return m.isPrepared }

// PrepareJoin gives up all partitions, unless the member is cooperative and still in its group.
func (m *Member) PrepareJoin() {
	m.isPrepared = true
	if m.Generation < 0 {
		m.giveUp(event.PartitionsLost, m.Owned)
	} else if !assignor.IsCooperative(m.Settings.Assignor) {
		m.giveUp(event.Revoked, m.Owned)
	}
}

// SendJoin sends JoinGroup. reason is the JoinReason from before the auto-commit, whose failure may
// have changed it.
//
// Differs from Kafka: a dynamic member learns its id at once, and not by MEMBER_ID_REQUIRED.
func (m *Member) SendJoin(reason event.JoinReason) {
	subscription := m.encodeSubscription()
	var protocols []group.Protocol
	for name := range strings.SplitSeq(m.Settings.Assignor, ",") {
		protocols = append(protocols, group.Protocol{Name: name, Metadata: subscription})
	}
	req := &group.Join{
		Identity:           m.Identity(),
		ClientID:           m.Name,
		Reason:             string(reason),
		CanSkipAssignment:  true,
		ProtocolType:       kafkafmt.ConsumerProtocol,
		Protocols:          protocols,
		SessionTimeoutMs:   int32(m.Settings.SessionTimeoutMs),
		RebalanceTimeoutMs: int32(m.Settings.MaxPollIntervalMs),
	}
	body := event.JoinGroup{Member: m.Self(), Reason: reason, Owned: sim.PartitionNames(m.Owned)}
	m.State = event.InJoin
	m.assignedCounts = nil
	m.mustJoinAgain = false

	m.sendAndWait(JoinGroupAPI, body, func(at *sim.Coordinator, refusal error, respond responder) {
		req.Done = func() {
			body.Generation = req.Result.Generation
			body.SkipAssignment = req.Result.SkipAssignment
			body.Err = kerr.CodeOf(req.Result.Err)
			respond(body, Response{Err: body.Err, Joined: &req.Result})
		}
		if refusal != nil {
			req.Deliver(refusal)
			return
		}
		newID := at.Join(m.Self(), req)
		if newID != "" && m.InstanceID == "" {
			m.ID = newID
		}
	})
}

func (m *Member) encodeSubscription() []byte {
	subscription := kafkafmt.Subscription{Topics: []string{m.Topic}, Generation: m.Generation}
	if len(m.Owned) > 0 {
		owned := kafkafmt.TopicPartitions{Topic: m.Topic}
		for _, p := range m.Owned {
			owned.Partitions = append(owned.Partitions, p.Index)
		}
		subscription.Owned = []kafkafmt.TopicPartitions{owned}
	}
	return subscription.Encode()
}

// SendSync enters a generation, and asks for the member's assignment. The group's leader also sends
// the assignments of all members.
func (m *Member) SendSync(joined *group.JoinResult, count PartitionCounter) {
	m.State = event.InSync
	m.ID = joined.MemberID
	m.Generation = joined.Generation
	req := &group.Sync{Identity: m.Identity(), Generation: m.Generation}
	body := event.SyncGroup{Member: m.Self(), Generation: m.Generation}
	if joined.Leader == m.ID {
		req.Assignments, body.Plan = m.assign(joined, count)
	}

	m.sendAndWait(SyncGroupAPI, body, func(at *sim.Coordinator, refusal error, respond responder) {
		req.Done = func() {
			assigned := m.cluster.PartitionsIn(req.Result.Assignment)
			body.Assigned = sim.PartitionNames(assigned)
			body.Err = kerr.CodeOf(req.Result.Err)
			respond(body, Response{Err: body.Err, Assigned: assigned})
		}
		if refusal != nil {
			req.Deliver(refusal)
			return
		}
		at.Groups().Sync(req)
	})
}

// assign runs the assignor, as the group's leader. A static leader that has returned skips that,
// and only notes the number of partitions.
func (m *Member) assign(joined *group.JoinResult,
	count PartitionCounter) (encoded map[string][]byte, plan []event.Share) {
	var members []assignor.Member
	m.assignedCounts = map[string]int{}
	for _, other := range joined.Members {
		subscription, _ := kafkafmt.ParseSubscription(other.Metadata) // SendJoin has encoded it
		members = append(members,
			assignor.Member{ID: other.ID, InstanceID: other.InstanceID, Subscription: subscription})
		for _, topic := range subscription.Topics {
			m.assignedCounts[topic] = count(topic)
		}
	}
	if joined.SkipAssignment {
		return nil, nil
	}

	assigned := assignor.Assign(joined.Protocol, members, m.assignedCounts)
	encoded = map[string][]byte{}
	var shares []group.Member
	for _, other := range members {
		encoded[other.ID] = kafkafmt.EncodeAssignment(assigned[other.ID])
		shares = append(shares, group.Member{ID: other.ID, Assignment: encoded[other.ID]})
	}
	plan = m.cluster.Shares(shares)
	m.emit(event.MemberEvent{Kind: event.Planned, Plan: plan})
	return encoded, plan
}

// TakeAssignment ends a rebalance, and returns the partitions that are new to the member. If a
// cooperative member has to give some up, it joins again, so that the next generation can assign
// them to others.
func (m *Member) TakeAssignment(assigned []*meta.Partition) (added []*meta.Partition) {
	m.State = event.Stable
	m.JoinReason = ""
	m.isPrepared = false
	if m.mustJoinAgain {
		m.JoinReason = event.JoinRebalance
	}

	isOfOtherTopic := func(p *meta.Partition) bool { return p.Topic.Name != m.Topic }
	if slices.ContainsFunc(assigned, isOfOtherTopic) {
		// A static member has changed its topic, and has received the assignment of its last run.
		m.JoinReason = event.JoinOtherTopic
		m.reportState()
		return nil
	}
	revoked := Without(m.Owned, assigned)
	if revoked != nil {
		m.JoinReason = event.JoinRevoked
		m.giveUp(event.Revoked, revoked)
	}
	return m.take(assigned)
}

// take makes the member own an assignment that includes all its partitions, and returns the others.
func (m *Member) take(assigned []*meta.Partition) (added []*meta.Partition) {
	kept := m.Owned
	added = Without(assigned, kept)
	m.Owned = assigned
	m.PostponeAutoCommit()
	m.emit(event.MemberEvent{
		Kind:       event.Taken,
		Partitions: sim.PartitionNames(added),
		Kept:       sim.PartitionNames(kept),
	})
	return added
}

// responder takes a response: the body of its message, and what the member will Receive.
type responder func(body any, r Response)

// sendAndWait sends a request that the coordinator may keep waiting. handle passes it to the
// coordinator, unless it gets a refusal to answer it with.
func (m *Member) sendAndWait(api string, body any,
	handle func(at *sim.Coordinator, refusal error, respond responder)) {
	m.reportState()
	m.isWaiting = true
	var response Response
	x := m.newExchange(api)
	respond := func(body any, r Response) {
		response = r
		x.respond(body, r.Err)
	}
	x.serve = func(at *sim.Coordinator) {
		x.reportRequest(body)
		if x.delivery.Refusal != kerr.None {
			handle(at, fault.Injected(x.delivery.Refusal), respond)
			return
		}
		at.Await(x.sent, func(answered func()) {
			handle(at, nil, func(body any, r Response) {
				answered()
				respond(body, r)
			})
		})
	}
	x.done = func(outcome kerr.Code) {
		m.response = &Response{Err: outcome, Joined: response.Joined, Assigned: response.Assigned}
	}
	m.mode.Send(x)
}

// IsWaiting reports whether the member has sent a request whose response it has yet to Receive.
func (m *Member) IsWaiting() bool { return m.isWaiting }

// HasSynced reports whether the member's assignment has arrived, and waits for Receive.
func (m *Member) HasSynced() bool {
	return m.State == event.InSync && m.response != nil && m.response.Err == kerr.None
}

// Receive returns the response that the member has waited for, or nil. The wait counts as time
// inside a poll.
func (m *Member) Receive() *Response {
	r := m.response
	if r != nil {
		m.response = nil
		m.isWaiting = false
		m.LastPollMs = m.cluster.NowMs()
	}
	return r
}

// Reconnect is called after a restart of the coordinator. If that has lost the member's request,
// the member joins again at its next poll.
func (m *Member) Reconnect() {
	if m.isWaiting && m.response == nil && !m.Ended() {
		m.isWaiting = false
		m.JoinReason = event.JoinReconnected
		m.LastPollMs = m.cluster.NowMs()
	}
}
