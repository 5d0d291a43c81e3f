package group

import (
	"bytes"
	"slices"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
)

// entryBytes is about what a group, member, protocol or offset takes beside its strings.
const entryBytes = 64

type group struct {
	id                     string
	state                  State
	stateMs                int64 // when it entered that state
	generation             int32
	protocolType, protocol string
	leader                 *member
	members                []*member   // the oldest first
	pending                []pendingID // handed out by MEMBER_ID_REQUIRED, and not used yet

	// phaseEndMs is when the group stops waiting for joins, or else for syncs.
	phaseEndMs int64
	first      *firstRebalance // while a group that was Empty waits for joins

	consumers *consumerGroup // nil in the classic protocol; if set, there is no classic member

	offsets      map[Partition]Offset
	uncommitted  map[Partition][]pendingOffset // in the order of the log
	offsetBytes  int
	lastCommitMs int64

	accounted int64 // its share of Coordinator.bytes
}

type member struct {
	Member    // without Metadata, which is in protocols
	protocols []Protocol

	sessionTimeoutMs, rebalanceTimeoutMs int32
	sessionEndMs                         int64 // does not apply while a request waits
	isNew                                bool  // but it does then: see NewMemberTimeoutMs

	join     *Join // that waits
	sync     *Sync // that waits
	owesSync bool  // for this generation
}

type pendingID struct {
	id        string
	expiresMs int64
}

// clearMembership leaves an empty classic group with the same offsets.
func (g *group) clearMembership() {
	*g = group{id: g.id, state: Empty, stateMs: g.stateMs, phaseEndMs: never,
		offsets: g.offsets, uncommitted: g.uncommitted, offsetBytes: g.offsetBytes,
		lastCommitMs: g.lastCommitMs, accounted: g.accounted}
}

func (g *group) useConsumerProtocol() {
	g.clearMembership()
	g.protocolType = kafkafmt.ConsumerProtocol
	g.consumers = newConsumerGroup()
}

func (g *group) member(id string) *member {
	return g.find(func(m *member) bool { return m.ID == id })
}

// static returns the member with an instance id, or nil.
func (g *group) static(instanceID string) *member {
	return g.find(func(m *member) bool { return instanceID != "" && m.InstanceID == instanceID })
}

func (g *group) find(match func(*member) bool) *member {
	if i := slices.IndexFunc(g.members, match); i >= 0 {
		return g.members[i]
	}
	return nil
}

func (g *group) isPending(id string) bool {
	return slices.ContainsFunc(g.pending, func(p pendingID) bool { return p.id == id })
}

func (g *group) dropPending(id string) {
	g.pending = slices.DeleteFunc(g.pending, func(p pendingID) bool { return p.id == id })
}

// identify returns the member that has sent a request.
func (g *group) identify(id Identity) (*member, error) {
	m := g.member(id.MemberID)
	if id.InstanceID != "" {
		if m = g.static(id.InstanceID); m != nil && m.ID != id.MemberID {
			return nil, ErrFenced
		}
	}
	if m == nil {
		return nil, ErrUnknownMember
	}
	return m, nil
}

// current returns the member that has sent a request, such as a commit, that is
// valid only in the group's current generation.
func (g *group) current(id Identity, generation int32) (*member, error) {
	m, err := g.identify(id)
	if err != nil {
		return nil, err // UNKNOWN_MEMBER_ID: the group has dropped it
	}
	if generation != g.generation {
		return nil, ErrGeneration // it has missed a rebalance
	}
	return m, nil
}

// offers returns how many members offer each protocol.
func (g *group) offers() map[string]int {
	counts := map[string]int{}
	for _, m := range g.members {
		for _, p := range m.protocols {
			counts[p.Name]++
		}
	}
	return counts
}

// accepts reports whether all members offer one of a newcomer's protocols.
func (g *group) accepts(protocolType string, protocols []Protocol) bool {
	offers := g.offers()
	return (protocolType == g.protocolType || g.state == Empty) && protocolType != "" &&
		slices.ContainsFunc(protocols, func(p Protocol) bool { return offers[p.Name] == len(g.members) })
}

// vote returns the common protocol that most members rank first.
//
// Differs from Kafka: a tie goes to the one that first had that many votes, not by hash order.
func (g *group) vote() (winner string) {
	offers, votes, most := g.offers(), map[string]int{}, 0
	for _, m := range g.members {
		i := slices.IndexFunc(m.protocols, func(p Protocol) bool {
			return offers[p.Name] == len(g.members)
		})
		name := m.protocols[i].Name // accepts has made sure that there is one
		if votes[name]++; votes[name] > most {
			winner, most = name, votes[name]
		}
	}
	return winner
}

func (g *group) rebalanceTimeoutMs() (ms int64) {
	for _, m := range g.members {
		ms = max(ms, int64(m.rebalanceTimeoutMs))
	}
	return ms
}

func (g *group) memberBytes() int {
	n := entryBytes + len(g.id) + len(g.protocolType)
	if g.consumers != nil {
		n += g.consumers.bytes
	}
	for _, p := range g.pending {
		n += entryBytes + len(p.id)
	}
	for _, m := range g.members {
		n += m.nameBytes() + protocolBytes(m.protocols) + len(m.Assignment)
	}
	return n
}

func (m *Member) nameBytes() int {
	return entryBytes + len(m.ID) + len(m.InstanceID) + len(m.ClientID) + len(m.ClientHost)
}

func protocolBytes(protocols []Protocol) (n int) {
	for _, p := range protocols {
		n += entryBytes + len(p.Name) + len(p.Metadata)
	}
	return n
}

// metadata returns the member's subscription for a protocol, or nil if it does not offer that.
func (m *member) metadata(protocol string) []byte {
	for _, p := range m.protocols {
		if p.Name == protocol {
			return p.Metadata
		}
	}
	return nil
}

func (m *member) hasProtocols(protocols []Protocol) bool {
	return slices.EqualFunc(m.protocols, protocols, func(a, b Protocol) bool {
		return a.Name == b.Name && bytes.Equal(a.Metadata, b.Metadata)
	})
}

// summary describes the group without its members.
func (g *group) summary() Description {
	d := Description{ID: g.id, State: g.state, Generation: g.generation,
		ProtocolType: g.protocolType}
	if g.leader != nil {
		d.Leader = g.leader.ID
	}
	if g.consumers != nil {
		d.UsesConsumerProtocol = true
		d.Protocol = g.consumers.assignor()
		d.TargetEpoch = g.consumers.targetEpoch
	} else if g.state == Stable {
		d.Protocol = g.protocol
	}
	return d
}

// describeMembers returns the members by id.
func (g *group) describeMembers(withMetadata, withAssignment bool) (all []Member) {
	for _, m := range g.members {
		d := m.Member
		if withMetadata {
			d.Metadata = m.metadata(g.protocol)
		}
		if !withAssignment {
			d.Assignment = nil
		}
		all = append(all, d)
	}
	slices.SortFunc(all, func(a, b Member) int { return strings.Compare(a.ID, b.ID) })
	return all
}

// own copies bytes out of a request. The copy is not nil, which a response would send as null.
func own(b []byte) []byte { return append([]byte{}, b...) }
