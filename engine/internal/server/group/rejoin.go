package group

import (
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
)

// whyRejoined compares a member's join with its last one. A consumer's metadata also changes with
// its generation and the partitions that it owns, so other bytes need not be other topics.
func (g *group) whyRejoined(m *member, j *Join) Event {
	why := Event{Cause: Rejoined, Member: m.ID, Detail: j.Reason}
	i := slices.IndexFunc(j.Protocols, func(p Protocol) bool { return p.Name == g.protocol })
	if i < 0 || g.protocolType != kafkafmt.ConsumerProtocol {
		return why
	}
	before, _ := kafkafmt.ParseSubscription(m.metadata(g.protocol))
	now, _ := kafkafmt.ParseSubscription(j.Protocols[i].Metadata)
	slices.Sort(before.Topics)
	if slices.Sort(now.Topics); !slices.Equal(before.Topics, now.Topics) {
		why.Cause = SubscriptionChanged
		return why
	}
	assigned, owned := m.Assigned(), partitionSet(now.Owned)
	for p := range partitionSet(before.Owned) {
		why.Revoked = why.Revoked || !assigned[p] && !owned[p]
	}
	return why
}

// Assigned returns the partitions that a consumer has been assigned.
func (m Member) Assigned() map[Partition]bool {
	assigned, _ := kafkafmt.ParseAssignment(m.Assignment)
	return partitionSet(assigned)
}

func partitionSet(topics []kafkafmt.TopicPartitions) map[Partition]bool {
	set := map[Partition]bool{}
	for _, t := range topics {
		for _, index := range t.Partitions {
			set[Partition{Topic: t.Topic, Index: index}] = true
		}
	}
	return set
}
