package group

import (
	"cmp"
	"maps"
	"slices"
)

// This file has the two server-side assignors.
//
// Differs from Kafka: where its order of members or topics follows their hashes, ours follows
// member ids and topic names.

// share is a member's part of a target assignment that is being computed.
type share struct {
	member     *consumer
	partitions []partitionID
}

// subscribedTopic is a topic that exists, with its subscribers by member id.
type subscribedTopic struct {
	Topic
	subscribers []*share
}

func (t *subscribedTopic) partition(index int) partitionID {
	return partitionID{Topic: t.ID, Index: int32(index)}
}

// nextTargets runs the assignor, and returns the shares by member id. On its own result, it changes
// nothing.
func (c *Coordinator) nextTargets(cg *consumerGroup) (shares []*share) {
	subscribers := map[string][]*share{}
	for _, m := range cg.sorted() {
		s := &share{member: m}
		shares = append(shares, s)
		names := m.Topics
		if regex := cg.regexes[m.Regex]; regex != nil {
			names = sortedSet(slices.Concat(names, regex.topics))
		}
		for _, name := range names {
			subscribers[name] = append(subscribers[name], s)
		}
	}
	var topics []*subscribedTopic
	sameTopics := true
	for _, name := range slices.Sorted(maps.Keys(subscribers)) {
		if t, ok := c.cfg.Topics.Topic(name); ok {
			topics = append(topics, &subscribedTopic{t, subscribers[name]})
			sameTopics = sameTopics && len(subscribers[name]) == len(shares)
		}
	}
	switch {
	case cg.assignor() == RangeAssignor:
		assignRanges(topics)
	case sameTopics:
		assignEqualShares(topics, shares)
	default:
		assignByLoad(topics)
	}
	for _, s := range shares {
		slices.SortFunc(s.partitions, partitionID.Compare)
	}
	return shares
}

// assignRanges cuts each topic into one range for each subscriber. Static members come first, by
// instance id, so that a restart under a new member id moves nothing.
//
// Source: RangeAssignor of the group coordinator, 4.1.0.
func assignRanges(topics []*subscribedTopic) {
	for _, t := range topics {
		slices.SortFunc(t.subscribers, func(a, b *share) int { return rangeOrder(a.member, b.member) })
		next := 0
		for i, s := range t.subscribers {
			membersLeft := len(t.subscribers) - i
			size := (int(t.Partitions) - next + membersLeft - 1) / membersLeft // rounded up
			for range size {
				s.partitions = append(s.partitions, t.partition(next))
				next++
			}
		}
	}
}

func rangeOrder(a, b *consumer) int {
	switch {
	case a.InstanceID != "" && b.InstanceID == "":
		return -1
	case a.InstanceID == "" && b.InstanceID != "":
		return 1
	}
	return cmp.Or(cmp.Compare(a.InstanceID, b.InstanceID), cmp.Compare(a.id, b.id))
}

// previousOwners returns, for each partition, the subscriber whose target has it, or nil.
func (t *subscribedTopic) previousOwners() []*share {
	owners := make([]*share, t.Partitions)
	for _, s := range t.subscribers {
		target := s.member.target
		from, _ := slices.BinarySearchFunc(target, t.partition(0), partitionID.Compare)
		to, _ := slices.BinarySearchFunc(target, t.partition(len(owners)), partitionID.Compare)
		for _, p := range target[from:to] {
			owners[p.Index] = s
		}
	}
	return owners
}

// assignEqualShares is the uniform assignor for members with the same topics. The shares differ by
// one partition at most, and as few partitions as possible move.
//
// Source: UniformHomogeneousAssignmentBuilder, 4.1.0.
func assignEqualShares(topics []*subscribedTopic, shares []*share) {
	var free []partitionID
	total := 0
	for _, t := range topics {
		total += int(t.Partitions)
		for index, owner := range t.previousOwners() {
			if owner == nil {
				free = append(free, t.partition(index))
			} else {
				owner.partitions = append(owner.partitions, t.partition(index))
			}
		}
	}
	least, extra := total/len(shares), total%len(shares)
	quotas := make([]int, len(shares))
	for i, s := range shares {
		quotas[i] = least
		// The extra partitions stay with members that have them, or else go to the last members.
		if extra > 0 && (len(s.partitions) > least || extra == len(shares)-i) {
			quotas[i]++
			extra--
		}
		if len(s.partitions) > quotas[i] {
			free = append(free, s.partitions[quotas[i]:]...)
			s.partitions = slices.Clone(s.partitions[:quotas[i]])
		}
	}
	for i, s := range shares {
		missing := quotas[i] - len(s.partitions)
		s.partitions = append(s.partitions, free[:missing]...)
		free = free[missing:]
	}
}

// assignByLoad is the uniform assignor for members with different topics. Afterwards, no partition
// could move to a subscriber that has at least two fewer than its owner.
//
// Source: UniformHeterogeneousAssignmentBuilder, 4.1.0.
func assignByLoad(topics []*subscribedTopic) {
	// The topic with the most partitions per subscriber leaves the least choice, so it comes first.
	slices.SortStableFunc(topics, func(a, b *subscribedTopic) int {
		inA, inB := len(a.subscribers), len(b.subscribers)
		return cmp.Or(cmp.Compare(int(b.Partitions)*inA, int(a.Partitions)*inB), cmp.Compare(inA, inB))
	})
	load := loads{}
	owners := make([][]*share, len(topics))
	for i, t := range topics {
		owners[i] = t.previousOwners()
		count(load, 1, owners[i]...)
	}
	for i, t := range topics {
		ranked := load.rank(t.subscribers)
		for index, owner := range owners[i] {
			if owner == nil {
				load.move(&owners[i][index], slices.MinFunc(ranked, load.compare))
			}
		}
	}
	for moved := true; moved; {
		moved = false
		for i, t := range topics {
			if load.balance(load.rank(t.subscribers), owners[i]) {
				moved = true
			}
		}
	}
	for i, t := range topics {
		for index, owner := range owners[i] {
			owner.partitions = append(owner.partitions, t.partition(index))
		}
	}
}

// loads counts each member's partitions.
type loads map[*share]int

func (l loads) compare(a, b *share) int { return cmp.Compare(l[a], l[b]) }

func (l loads) move(owner **share, to *share) {
	l[*owner]--
	l[to]++
	*owner = to
}

// rank returns the members with the least busy first. That order breaks ties while partitions move.
func (l loads) rank(members []*share) []*share {
	ranked := slices.Clone(members)
	slices.SortStableFunc(ranked, l.compare)
	return ranked
}

// balance moves the last partition of a topic's busiest owner to its least busy subscriber, for as
// long as that makes them more even.
func (l loads) balance(ranked, owners []*share) (moved bool) {
	owned := map[*share][]int{}
	for index, owner := range owners {
		owned[owner] = append(owned[owner], index)
	}
	for {
		to := slices.MinFunc(ranked, l.compare)
		from := to
		for _, s := range ranked {
			if len(owned[s]) > 0 && l[s] >= l[from] {
				from = s
			}
		}
		if l[from]-l[to] < 2 {
			return moved
		}
		last := len(owned[from]) - 1
		l.move(&owners[owned[from][last]], to)
		owned[from] = owned[from][:last]
		moved = true
	}
}
