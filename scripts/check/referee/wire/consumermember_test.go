package wire

import (
	"fmt"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type (
	heartbeatRequest = kmsg.ConsumerGroupHeartbeatRequest
	ownedTopic       = kmsg.ConsumerGroupHeartbeatRequestTopic
)

// belief is what a member of the consumer protocol has learned from its answers.
type belief struct {
	epoch    int32
	assigned []ownedTopic
}

// consumer sends the requests of a member of the consumer protocol. As with member, a method that
// returns a consumer returns a changed copy.
//
// Its id is one letter from a to o. Java's hash maps keep those in alphabetical order, which is the
// order that our assignors use.
type consumer struct {
	*belief
	g                  *group
	id                 string
	instance, assignor *string
	topics             []string
	version            int16
	rebalanceMs        int32
	skew               int32 // is added to the epoch
}

// newConsumerGroup is newGroup, but each step also notes what ConsumerGroupDescribe says.
func (c *client) newConsumerGroup(name string) *group {
	c.id(c.topic)
	g := c.newGroup(name)
	g.hasConsumers = true
	return g
}

func (g *group) consumer(id string) consumer {
	return consumer{belief: &belief{}, g: g, id: id, topics: []string{g.topic}, version: 1,
		rebalanceMs: longMs}
}

func (m consumer) v(version int16) consumer          { m.version = version; return m }
func (m consumer) claiming(instance string) consumer { m.instance = &instance; return m }
func (m consumer) preferring(name string) consumer   { m.assignor = &name; return m }
func (m consumer) skewed(by int32) consumer          { m.skew = by; return m }
func (m consumer) within(ms int32) consumer          { m.rebalanceMs = ms; return m }

func (m consumer) reading(topics ...string) consumer {
	m.topics = append([]string{}, topics...)
	return m
}

// frozen returns a copy with a belief of its own, so the original misses the copy's answers.
func (m consumer) frozen() consumer { m.belief = new(*m.belief); return m }

// send is a step. The recording's input has the request of a member that has learned nothing.
func (m consumer) send(remark string, build func(belief) kmsg.Request) {
	m.g.send(m.id, remark, false, func(k known) kmsg.Request {
		b := *m.belief
		if k.ids == nil {
			b = belief{}
		}
		b.epoch += m.skew
		return build(b)
	})
	r, ok := m.g.lastAnswer.(*kmsg.ConsumerGroupHeartbeatResponse)
	if !ok || r.ErrorCode != 0 {
		return
	}
	m.epoch = r.MemberEpoch
	if r.Assignment != nil {
		m.assigned = nil
		for _, t := range r.Assignment.Topics {
			m.assigned = append(m.assigned, ownedTopic(t))
		}
	}
}

// heartbeat reports that the member owns just what it was last assigned.
func (m consumer) heartbeat(remark string, edits ...func(*heartbeatRequest)) {
	m.send(remark, func(b belief) kmsg.Request {
		req := &heartbeatRequest{Version: m.version, Group: m.g.id, MemberID: m.id,
			InstanceID: m.instance, MemberEpoch: b.epoch, RebalanceTimeoutMillis: -1,
			Topics: append([]ownedTopic{}, b.assigned...)}
		for _, edit := range edits {
			edit(req)
		}
		return req
	})
}

// inFull adds the fields that a member may leave out while they do not change.
func (m consumer) inFull(r *heartbeatRequest) {
	r.RebalanceTimeoutMillis, r.ServerAssignor = m.rebalanceMs, m.assignor
	r.SubscribedTopicNames = m.topics
}

func withoutOwned(r *heartbeatRequest) { r.Topics = nil }

func inEpoch(epoch int32) func(*heartbeatRequest) {
	return func(r *heartbeatRequest) { r.MemberEpoch, r.Topics = epoch, []ownedTopic{} }
}

func (m consumer) join(remark string, edits ...func(*heartbeatRequest)) {
	m.heartbeat("joins "+remark, slices.Insert(edits, 0, m.inFull, inEpoch(0))...)
}

func (m consumer) subscribe(remark string) { m.heartbeat("in full "+remark, m.inFull) }
func (m consumer) leave(remark string)     { m.heartbeat("leaves "+remark, inEpoch(-1)) }
func (m consumer) stepOut(remark string)   { m.heartbeat("steps out "+remark, inEpoch(-2)) }

func (m consumer) commit(version int16, remark string) {
	topics := []topicCommit{commitsOf(m.g.topic, committed(0, int64(m.g.step+1)))}
	m.send(remark, func(b belief) kmsg.Request {
		return &kmsg.OffsetCommitRequest{Version: version, Group: m.g.id, Generation: b.epoch,
			MemberID: m.id, InstanceID: m.instance, RetentionTimeMillis: -1, Topics: topics}
	})
}

func (m consumer) fetchOffsets(remark string) {
	m.send(remark, func(b belief) kmsg.Request {
		req := offsetFetch(9, nil, m.g.id)
		req.Groups[0].MemberID, req.Groups[0].MemberEpoch = &m.id, b.epoch
		return req
	})
}

// probe sends the three requests that carry an epoch.
func (m consumer) probe(remark string) {
	m.commit(9, remark)
	m.fetchOffsets(remark)
	m.heartbeat(remark)
}

// reconcile lets each member learn what to give up, report that it has, and get the rest.
func reconcile(members ...consumer) {
	for range 3 {
		for _, m := range members {
			m.heartbeat("")
		}
	}
}

func gather(members ...consumer) {
	for _, m := range members {
		m.join("")
	}
	reconcile(members...)
}

func (g *group) describeConsumers(version int16, remark string) {
	g.ask(remark, &kmsg.ConsumerGroupDescribeRequest{Version: version, Groups: []string{g.id}})
}

func (g *group) describedConsumers() kmsg.ConsumerGroupDescribeResponseGroup {
	response := g.normalise(g.exchange(&kmsg.ConsumerGroupDescribeRequest{Groups: []string{g.id}}))
	return response.(*kmsg.ConsumerGroupDescribeResponse).Groups[0]
}

// consumerState returns the group's epochs, and each member as ID=EPOCH/ASSIGNED/TARGET. It returns
// false unless the group uses the consumer protocol.
func (g *group) consumerState() (string, bool) {
	if !g.hasConsumers {
		return "", false
	}
	list := func(a kmsg.Assignment) (topics string) {
		for _, t := range a.TopicPartitions {
			topics += fmt.Sprint(strings.TrimPrefix(t.Topic, g.topic), t.Partitions)
		}
		return strings.ReplaceAll(topics, " ", ",")
	}
	d := g.describedConsumers()
	state := fmt.Sprintf("State=%s Epoch=%d TargetEpoch=%d Assignor=%s", d.State, d.Epoch,
		d.AssignmentEpoch, d.AssignorName)
	for _, m := range d.Members {
		state += fmt.Sprintf(" %s=%d/%s/%s", m.MemberID, m.MemberEpoch, list(m.Assignment),
			list(m.TargetAssignment))
	}
	return state, d.ErrorCode == 0
}

func (c *client) sortAssignment(a *kmsg.ConsumerGroupHeartbeatResponseAssignment) {
	if a == nil {
		return
	}
	sortBy(a.Topics, func(t kmsg.ConsumerGroupHeartbeatResponseAssignmentTopic) string {
		return c.idText(t.TopicID)
	})
	for _, t := range a.Topics {
		slices.Sort(t.Partitions)
	}
}

func sortConsumers(members []kmsg.ConsumerGroupDescribeResponseGroupMember) {
	sortBy(members, func(m kmsg.ConsumerGroupDescribeResponseGroupMember) string { return m.MemberID })
	for _, m := range members {
		slices.Sort(m.SubscribedTopics)
		for _, a := range []kmsg.Assignment{m.Assignment, m.TargetAssignment} {
			sortBy(a.TopicPartitions, func(t kmsg.AssignmentTopicPartition) string { return t.Topic })
			for _, t := range a.TopicPartitions {
				slices.Sort(t.Partitions)
			}
		}
	}
}
