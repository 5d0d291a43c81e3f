package group

import (
	"encoding/binary"
	"hash/fnv"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
)

// updateGroupEpoch starts a group epoch if why has a cause, or if the target is out of date.
func (c *Coordinator) updateGroupEpoch(g *group, why Event) {
	cg := g.consumers
	hash := c.metadataHash(cg)
	unverified := cg.unverified
	cg.unverified = false
	switch {
	case why.Cause != NoCause:
	case hash != cg.metadataHash:
		why = Event{Cause: TopicsChanged}
	case unverified && g.state != Assigning && c.hasStaleTarget(cg):
		why = Event{}
	default:
		return
	}
	cg.why = why
	c.change(g, consumerRecord{Type: kafkafmt.GroupEpochRecord,
		Epoch: max(g.generation, cg.targetEpoch) + 1, MetadataHash: hash})
}

// hasStaleTarget reports whether the assignor would change a target. A large change takes several
// batches, so a crash can leave a member's records without the group epoch that followed them.
func (c *Coordinator) hasStaleTarget(cg *consumerGroup) bool {
	return slices.ContainsFunc(c.nextTargets(cg), func(s *share) bool {
		return !slices.Equal(s.partitions, s.member.target)
	})
}

// metadataHash changes when a subscribed topic is created, deleted or given more partitions.
//
// Differs from Kafka: it has another hash function. So a group whose log moves from one to the
// other starts one more epoch.
func (c *Coordinator) metadataHash(cg *consumerGroup) (sum int64) {
	for name := range cg.topics {
		if t, ok := c.cfg.Topics.Topic(name); ok {
			hash := fnv.New64a()
			hash.Write(binary.BigEndian.AppendUint32(nil, uint32(t.Partitions)))
			hash.Write(t.ID[:])
			sum += int64(hash.Sum64())
		}
	}
	return sum
}

// updateTarget computes the target assignment of the group epoch, unless that has been done. It
// stores the targets that change. As in Kafka, it also stores the target of a static member that
// the update has just given a new id, although replaceConsumer has copied that target already.
//
// Source: TargetAssignmentBuilder.build, 4.1.0.
func (c *Coordinator) updateTarget(g *group, u consumerUpdate) {
	cg := g.consumers
	if g.state != Assigning {
		return
	}
	var members []*consumer
	for _, s := range c.nextTargets(cg) {
		hasNewID := u.replaces && s.member.id == u.id && u.old.id != u.id
		if !s.member.hasTarget || hasNewID || !slices.Equal(s.partitions, s.member.target) {
			c.storeTarget(g, s.member.id, s.partitions)
		}
		members = append(members, s.member)
	}
	c.change(g, consumerRecord{Type: kafkafmt.TargetEpochRecord, Epoch: g.generation})
	c.emit(g, Event{Kind: TargetComputed, Cause: cg.why.Cause, Member: cg.why.Member}, members...)
}

// reconcile moves a member one step towards its target. It must first give up what it is to lose.
// Only then does it get the target's epoch, and those partitions that nobody owns any more.
//
// Source: CurrentAssignmentBuilder, 4.1.0.
func (c *Coordinator) reconcile(g *group, m *consumer, h *ConsumerHeartbeat) {
	cg := g.consumers
	old := m.MemberAssignment
	isDone := old.State == kafkafmt.MemberStable && old.Epoch == cg.targetEpoch
	wasRevoking := old.State == kafkafmt.UnrevokedPartitions
	if isDone || wasRevoking && h.mayOwnAny(old.Revoking) {
		return
	}
	surplus := without(old.Assigned, m.target)
	next := kafkafmt.MemberAssignment{PreviousEpoch: old.Epoch}
	if len(surplus) > 0 && h.mayOwnAny(surplus) {
		next.State = kafkafmt.UnrevokedPartitions
		next.Assigned = without(old.Assigned, surplus)
		next.Revoking = surplus
		next.Epoch = old.Epoch
		if wasRevoking { // it has completed one epoch, and the target has changed since
			next.Epoch++
		}
	} else {
		next.Epoch = cg.targetEpoch
		for _, p := range m.target {
			if cg.owners[p] == 0 || has(old.Assigned, p) {
				next.Assigned = append(next.Assigned, p)
			} else {
				next.State = kafkafmt.UnreleasedPartitions
			}
		}
	}

	moved := next.Epoch != old.Epoch || next.State != old.State ||
		!slices.Equal(next.Assigned, old.Assigned)
	if moved || next.PreviousEpoch != old.PreviousEpoch {
		c.storeMemberAssignment(g, m.id, next)
	}
	if moved {
		released := slices.Concat(old.Revoking, without(surplus, next.Revoking))
		slices.SortFunc(released, partitionID.Compare)
		c.emit(g, Event{Kind: MemberReconciled, Member: m.id, Released: c.byTopic(released),
			Granted: c.byTopic(without(next.Assigned, old.Assigned))}, m)
	}
}

// mayOwnAny reports whether the sender lists one of the partitions, or does not say what it owns.
func (h *ConsumerHeartbeat) mayOwnAny(partitions []partitionID) bool {
	return h.Owned == nil || h.lists(func(p partitionID) bool { return has(partitions, p) })
}

// ownsOnly reports whether the sender says what it owns, and lists no other partition.
func (h *ConsumerHeartbeat) ownsOnly(partitions []partitionID) bool {
	return h.Owned != nil && !h.lists(func(p partitionID) bool { return !has(partitions, p) })
}

func (h *ConsumerHeartbeat) lists(match func(partitionID) bool) bool {
	for _, t := range h.Owned {
		for _, index := range t.Partitions {
			if match(partitionID{Topic: t.TopicID, Index: index}) {
				return true
			}
		}
	}
	return false
}

func has(sorted []partitionID, p partitionID) bool {
	_, found := slices.BinarySearchFunc(sorted, p, partitionID.Compare)
	return found
}

func without(partitions, sorted []partitionID) (rest []partitionID) {
	for _, p := range partitions {
		if !has(sorted, p) {
			rest = append(rest, p)
		}
	}
	return rest
}
