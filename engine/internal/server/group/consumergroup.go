package group

import (
	"cmp"
	"maps"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
)

type partitionID = kafkafmt.PartitionID

// What a partition and a topic's name take in a list, beside the name's characters.
const partitionBytes, stringBytes = 20, 16

// consumerGroup is the membership of a group that uses the consumer protocol. Its group epoch is
// the group's generation. Whatever is stored changes only in Coordinator.apply.
//
// Source: ConsumerGroup, 4.1.0.
type consumerGroup struct {
	members      map[string]*consumer
	targetEpoch  int32
	metadataHash int64 // of the subscribed topics, when the group epoch began
	regexes      map[string]*resolvedRegex

	// These tallies of the members keep a heartbeat's cost independent of their number.
	owners     map[partitionID]int // who is assigned a partition, or still revokes it
	topics     map[string]int      // the members and regexes that name a topic
	regexUsers map[string]int
	assignors  map[string]int
	stableAt   map[int32]int // by member epoch
	bytes      int

	why        Event // the Cause and Member of the group epoch
	unverified bool  // it was loaded from the log, and has had no heartbeat since
}

// consumer is a member of a consumerGroup.
type consumer struct {
	id string
	kafkafmt.MemberMetadata
	kafkafmt.MemberAssignment
	target    []partitionID
	hasTarget bool // even an empty one

	sessionEndMs, revokeEndMs int64
}

type resolvedRegex struct {
	topics    []string
	checkedMs int64
}

func newConsumerGroup() *consumerGroup {
	return &consumerGroup{
		members:    map[string]*consumer{},
		regexes:    map[string]*resolvedRegex{},
		owners:     map[partitionID]int{},
		topics:     map[string]int{},
		regexUsers: map[string]int{},
		assignors:  map[string]int{},
		stableAt:   map[int32]int{},
	}
}

// tally adds a member to the tallies if n is 1, and takes it out of them if n is -1.
func (cg *consumerGroup) tally(m *consumer, n int) {
	count(cg.owners, n, m.Assigned...)
	count(cg.owners, n, m.Revoking...)
	count(cg.topics, n, m.Topics...)
	count(cg.regexUsers, n, m.Regex)
	count(cg.assignors, n, m.Assignor)
	if m.State == kafkafmt.MemberStable {
		count(cg.stableAt, n, m.Epoch)
	}
	partitions := len(m.target) + len(m.Assigned) + len(m.Revoking)
	cg.bytes += n * (metadataBytes(m.id, m.MemberMetadata) + partitions*partitionBytes)
}

func count[K comparable](counts map[K]int, n int, keys ...K) {
	for _, key := range keys {
		counts[key] += n
		if counts[key] == 0 {
			delete(counts, key)
		}
	}
}

func metadataBytes(id string, m kafkafmt.MemberMetadata) int {
	return entryBytes + len(id) + len(m.InstanceID) + len(m.RackID) + len(m.ClientID) +
		len(m.ClientHost) + len(m.Regex) + namesBytes(m.Topics)
}

func namesBytes(names []string) (n int) {
	for _, name := range names {
		n += stringBytes + len(name)
	}
	return n
}

func (cg *consumerGroup) state(groupEpoch int32) State {
	switch {
	case len(cg.members) == 0:
		return Empty
	case groupEpoch > cg.targetEpoch:
		return Assigning
	case cg.stableAt[cg.targetEpoch] < len(cg.members):
		return Reconciling
	}
	return Stable
}

// assignor returns the one that most members ask for.
func (cg *consumerGroup) assignor() string {
	if cg.assignors[RangeAssignor] > cg.assignors[UniformAssignor] {
		return RangeAssignor
	}
	return UniformAssignor
}

// sorted returns the members by id.
func (cg *consumerGroup) sorted() []*consumer {
	members := make([]*consumer, 0, len(cg.members))
	for _, id := range slices.Sorted(maps.Keys(cg.members)) {
		members = append(members, cg.members[id])
	}
	return members
}

// static returns the member with an instance id, or nil.
func (cg *consumerGroup) static(instanceID string) *consumer {
	if instanceID == "" {
		return nil
	}
	for _, m := range cg.members {
		if m.InstanceID == instanceID {
			return m
		}
	}
	return nil
}

// identify returns the member that has sent a request.
func (cg *consumerGroup) identify(id Identity) (*consumer, error) {
	m := cg.members[id.MemberID]
	switch {
	case m != nil && (id.InstanceID == "" || id.InstanceID == m.InstanceID):
		return m, nil
	case cg.static(id.InstanceID) != nil:
		return nil, ErrFenced
	}
	return nil, ErrUnknownMember
}

// nextTimeout returns the member with the earliest deadline. The group must have a member.
func (cg *consumerGroup) nextTimeout() (next *consumer) {
	for _, m := range cg.members {
		if next == nil ||
			cmp.Or(cmp.Compare(m.deadlineMs(), next.deadlineMs()), cmp.Compare(m.id, next.id)) < 0 {
			next = m
		}
	}
	return next
}

func (m *consumer) deadlineMs() int64 { return min(m.sessionEndMs, m.revokeEndMs) }

func (c *Coordinator) describeConsumers(members ...*consumer) (all []Member) {
	for _, m := range members {
		all = append(all, Member{
			ID:         m.id,
			InstanceID: m.InstanceID,
			ClientID:   m.ClientID,
			ClientHost: m.ClientHost,
			Consumer: &ConsumerMember{
				Epoch:    m.Epoch,
				RackID:   m.RackID,
				Topics:   m.Topics,
				Regex:    m.Regex,
				Target:   c.byTopic(m.target),
				Assigned: c.byTopic(m.Assigned),
				Revoking: c.byTopic(m.Revoking),
			},
		})
	}
	return all
}

// byTopic groups partitions, in the order of their topics' names. The result is never nil.
func (c *Coordinator) byTopic(partitions []partitionID) []TopicPartitions {
	topics := []TopicPartitions{}
	for _, t := range kafkafmt.ByTopic(partitions) {
		topics = append(topics, TopicPartitions{t.Topic, c.cfg.Topics.Name(t.Topic), t.Partitions})
	}
	slices.SortFunc(topics, func(a, b TopicPartitions) int { return cmp.Compare(a.Topic, b.Topic) })
	return topics
}
