// Package assignor divides partitions among the members of a consumer group, as the group's
// leader does with the Java client's assignors. It knows no racks, and a member subscribes to
// one topic, which may differ from member to member.
//
// Source: RangeAssignor, RoundRobinAssignor and CooperativeStickyAssignor, 4.1.0.
// scripts/check/referee/assignors compares the results with theirs.
package assignor

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/format/kafkafmt"
)

// The assignors, by their protocol names in JoinGroup.
const (
	Range             = "range"
	RoundRobin        = "roundrobin"
	CooperativeSticky = "cooperative-sticky"
)

// Names lists the assignors, the default first.
var Names = []string{Range, RoundRobin, CooperativeSticky}

// IsCooperative reports whether a member keeps its partitions while the group rebalances. That
// needs all of its assignors, which commas separate, to be cooperative, whichever the group
// chooses.
func IsCooperative(names string) bool {
	for name := range strings.SplitSeq(names, ",") {
		if name != CooperativeSticky {
			return false
		}
	}
	return true
}

// Member is a member of a group, as JoinGroup shows it to the leader.
type Member struct {
	ID         string
	InstanceID string // empty unless the member is static
	kafkafmt.Subscription
}

// nobody is the owner of a partition that is not assigned.
const nobody = -1

// topic is a topic that is being assigned. Members are indexes into the sorted members.
type topic struct {
	name    string
	readers []int // the members that subscribe to it, ascending
	owners  []int // by partition
}

// Assign returns each member's partitions in ascending order, by member id. A member that gets
// none has a nil entry. The order of members does not matter. The name must be one of Names.
//
// A cooperative assignment leaves out the partitions that another member must first revoke.
// That member then joins again, and the next round assigns them.
func Assign(name string, members []Member,
	partitionCounts map[string]int) map[string][]kafkafmt.TopicPartitions {
	members = slices.Clone(members)
	slices.SortFunc(members, func(a, b Member) int {
		return strings.Compare(sortKey(name, a), sortKey(name, b))
	})
	assigned := make(map[string][]kafkafmt.TopicPartitions, len(members))
	var names []string
	for _, m := range members {
		assigned[m.ID] = nil
		names = append(names, m.Topics...)
	}
	slices.Sort(names)
	names = slices.Compact(names)
	turn := 0 // of roundrobin, which carries on from one topic to the next
	for _, topicName := range names {
		t := topic{name: topicName, owners: make([]int, partitionCounts[topicName])}
		for i, m := range members {
			if slices.Contains(m.Topics, topicName) {
				t.readers = append(t.readers, i)
			}
		}
		switch name {
		case Range:
			t.assignRanges()
		case RoundRobin:
			turn = t.assignInTurn(turn)
		case CooperativeSticky:
			t.assignSticky(members, len(names) == 1)
		}
		for _, i := range t.readers {
			if own := t.partitionsOf(i); own != nil {
				assigned[members[i].ID] = append(assigned[members[i].ID],
					kafkafmt.TopicPartitions{Topic: topicName, Partitions: own})
			}
		}
	}
	return assigned
}

// sortKey puts static members first, by instance id, so that one that restarts with a new
// member id keeps its place. The sticky assignor looks at member ids only.
func sortKey(assignor string, m Member) string {
	if m.InstanceID != "" && assignor != CooperativeSticky {
		return "0" + m.InstanceID
	}
	return "1" + m.ID
}

func (t *topic) partitionsOf(member int) (partitions []int32) {
	for p, owner := range t.owners {
		if owner == member {
			partitions = append(partitions, int32(p))
		}
	}
	return partitions
}

// assignRanges gives each reader consecutive partitions. The first readers get the remainder.
func (t *topic) assignRanges() {
	p := 0
	for k, member := range t.readers {
		share := len(t.owners) / len(t.readers)
		if k < len(t.owners)%len(t.readers) {
			share++
		}
		for range share {
			t.owners[p] = member
			p++
		}
	}
}

// assignInTurn deals the partitions out, starting at the first reader at or after the member
// turn, and returns whose turn is next.
func (t *topic) assignInTurn(turn int) int {
	for p := range t.owners {
		k, _ := slices.BinarySearch(t.readers, turn)
		t.owners[p] = t.readers[k%len(t.readers)]
		turn = t.owners[p] + 1
	}
	return turn
}
