package wire

import (
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// member sends a group's requests. A method that returns a member returns a changed copy, as in
// a.v(0).skewed(-1).heartbeat("in the last generation").
type member struct {
	g        *group
	name     string // its client id, and its instance id if it is static
	id       string // or a symbol; see known.resolve
	instance *string
	version  int16 // of every request, or the nearest that its API has
	skew     int32 // is added to the generation
	outside  bool  // its generation is -1
	skip     bool  // it sends nothing

	protocolType           string
	protocols              []string
	userData               string
	sessionMs, rebalanceMs int32
}

func (g *group) member(name string) member {
	return member{g: g, name: name, id: name + ".last", version: 9, protocolType: "consumer",
		protocols: []string{"range"}, sessionMs: 30 * minuteMs, rebalanceMs: 30 * minuteMs}
}

func (g *group) static(name string) member { return g.member(name).claiming(name) }

// outsider commits without being a member.
func (g *group) outsider() member { return g.member("outsider").as("").withoutGeneration() }

func (m member) v(version int16) member          { m.version = version; return m }
func (m member) as(id string) member             { m.id = id; return m }
func (m member) claiming(instance string) member { m.instance = &instance; return m }
func (m member) skewed(by int32) member          { m.skew = by; return m }
func (m member) withoutGeneration() member       { m.outside = true; return m }
func (m member) unless(skip bool) member         { m.skip = m.skip || skip; return m }
func (m member) ofType(name string) member       { m.protocolType = name; return m }
func (m member) offering(names ...string) member { m.protocols = names; return m }
func (m member) saying(userData string) member   { m.userData = userData; return m }

func (m member) timeouts(sessionMs, rebalanceMs int32) member {
	m.sessionMs, m.rebalanceMs = sessionMs, rebalanceMs
	return m
}

func (m member) generation(k known) int32 {
	if m.outside {
		return -1
	}
	return k.generation + m.skew
}

func (m member) send(remark string, build func(known) kmsg.Request) {
	m.g.send(m.name, remark, m.skip, build)
}

func (m member) join(remark string) {
	m.send(remark, func(k known) kmsg.Request {
		req := &kmsg.JoinGroupRequest{Version: m.version, Group: m.g.id, MemberID: k.resolve(m.id),
			InstanceID: m.instance, ProtocolType: m.protocolType, SessionTimeoutMillis: m.sessionMs,
			RebalanceTimeoutMillis: m.rebalanceMs, Reason: new("a reason")}
		for _, name := range m.protocols {
			subscription := kmsg.ConsumerMemberMetadata{Topics: []string{m.g.topic},
				UserData: []byte(m.name + name + m.userData)}
			req.Protocols = append(req.Protocols,
				kmsg.JoinGroupRequestProtocol{Name: name, Metadata: subscription.AppendTo(nil)})
		}
		return req
	})
}

// enter joins as a new member in one step, which needs an old version unless it is static.
func (m member) enter(remark string) {
	if m.instance == nil {
		m.version = min(m.version, 3)
	}
	m.as("").join(remark)
}

// sync names the member's favourite protocol, and has an assignment for each of names.
func (m member) sync(remark string, names ...string) {
	m.syncNaming(remark, &m.protocolType, &m.protocols[0], names...)
}

func (m member) syncNaming(remark string, protocolType, protocol *string, names ...string) {
	step := m.g.step + 1
	m.send(remark, func(k known) kmsg.Request {
		req := &kmsg.SyncGroupRequest{Version: min(m.version, 5), Group: m.g.id,
			Generation: m.generation(k), MemberID: k.resolve(m.id), InstanceID: m.instance,
			ProtocolType: protocolType, Protocol: protocol}
		for _, name := range names {
			req.GroupAssignment = append(req.GroupAssignment, kmsg.SyncGroupRequestGroupAssignment{
				MemberID: k.resolve(name + ".last"), MemberAssignment: fmt.Append(nil, name, "-", step)})
		}
		return req
	})
}

func (m member) heartbeat(remark string) {
	m.send(remark, func(k known) kmsg.Request {
		return &kmsg.HeartbeatRequest{Version: min(m.version, 4), Group: m.g.id,
			Generation: m.generation(k), MemberID: k.resolve(m.id), InstanceID: m.instance}
	})
}

// leave leaves, and from version 3 takes the others along.
func (m member) leave(remark string, others ...member) {
	m.send(remark, func(k known) kmsg.Request {
		req := &kmsg.LeaveGroupRequest{Version: min(m.version, 5), Group: m.g.id,
			MemberID: k.resolve(m.id)}
		for _, l := range append([]member{m}, others...) {
			req.Members = append(req.Members, kmsg.LeaveGroupRequestMember{MemberID: k.resolve(l.id),
				InstanceID: l.instance, Reason: new("a reason")})
		}
		return req
	})
}

// commit commits offsets, or else the step's number for partition 0 of the case's topic.
func (m member) commit(remark string, topics ...topicCommit) {
	if topics == nil {
		topics = []topicCommit{commitsOf(m.g.topic, committed(0, int64(m.g.step+1)))}
	}
	m.send(remark, func(k known) kmsg.Request {
		return &kmsg.OffsetCommitRequest{Version: max(m.version, 2), Group: m.g.id,
			Generation: m.generation(k), MemberID: k.resolve(m.id), InstanceID: m.instance,
			RetentionTimeMillis: -1, Topics: topics}
	})
}

// probe sends the three requests that carry a generation.
func (m member) probe(remark string) {
	m.heartbeat(remark)
	m.commit(remark)
	m.sync(remark)
}

// form makes an empty group stable. The first member leads.
func form(members ...member) {
	var names []string
	for _, m := range members {
		m.enter("")
		names = append(names, m.name)
	}
	members[0].unless(len(members) == 1).join("")
	members[0].sync("assigns "+strings.Join(names, " and "), names...)
	for _, m := range members[1:] {
		m.v(4).sync("")
	}
}

func (g *group) describeIt(version int16, remark string) {
	g.ask(remark, &kmsg.DescribeGroupsRequest{Version: version, Groups: []string{g.id}})
}

func (g *group) deleteIt(version int16, remark string) {
	g.ask(remark, &kmsg.DeleteGroupsRequest{Version: version, Groups: []string{g.id}})
}
