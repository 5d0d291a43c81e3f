package group

import "kaenlog/engine/internal/format/kafkafmt"

type consumerRecord = kafkafmt.ConsumerGroupRecord

// change writes a record of a consumer group and applies it, as a restart will.
func (c *Coordinator) change(g *group, r consumerRecord) {
	r.Group = g.id
	key, value := r.Encode()
	c.out.Records = append(c.out.Records, Record{g.id, key, value})
	c.apply(g, &r)
}

// replayConsumerRecord applies a record of the log. After compaction, any record may be the first
// to name its group or member, and a tombstone may have nothing left to delete.
func (c *Coordinator) replayConsumerRecord(r *consumerRecord) {
	g := c.groups[r.Group]
	if r.Deleted && (g == nil || g.consumers == nil) {
		return
	}
	if g == nil {
		g = c.create(r.Group)
	}
	if r.Deleted && r.Type == kafkafmt.GroupEpochRecord {
		c.replayTombstone(g)
		return
	}
	if g.consumers == nil {
		g.useConsumerProtocol()
		g.consumers.unverified = true
	}
	c.apply(g, r)
}

func (c *Coordinator) apply(g *group, r *consumerRecord) {
	cg := g.consumers
	switch {
	case r.Type.IsOfMember():
		c.applyToMember(cg, r)
	case r.Type == kafkafmt.GroupEpochRecord:
		g.generation = r.Epoch
		cg.metadataHash = r.MetadataHash
	case r.Type == kafkafmt.TargetEpochRecord:
		cg.targetEpoch = r.Epoch
	case r.Type == kafkafmt.RegexRecord:
		cg.applyRegex(r)
	}
	g.state = cg.state(g.generation)
	g.stateMs = c.nowMs
	c.countBytes(g)
	c.nextMs = min(c.nextMs, c.idleEndMs(g))
}

func (c *Coordinator) applyToMember(cg *consumerGroup, r *consumerRecord) {
	m := cg.members[r.MemberID]
	switch {
	case m != nil:
		cg.tally(m, -1)
	case r.Deleted:
		return
	default:
		m = &consumer{id: r.MemberID}
		cg.members[m.id] = m
		c.renewSession(m)
	}
	switch r.Type {
	case kafkafmt.MemberMetadataRecord:
		if r.Deleted {
			delete(cg.members, m.id)
			return
		}
		m.MemberMetadata = r.Metadata
	case kafkafmt.MemberTargetRecord:
		m.target = r.Target
		m.hasTarget = !r.Deleted
	case kafkafmt.MemberAssignmentRecord:
		m.MemberAssignment = r.Assignment
	}
	cg.tally(m, 1)

	// In a compacted log, the record with the rebalance timeout may follow the assignment.
	if len(m.Revoking) == 0 {
		m.revokeEndMs = never
	} else if r.Type == kafkafmt.MemberAssignmentRecord || cg.unverified {
		m.revokeEndMs = c.nowMs + int64(m.RebalanceTimeoutMs)
	}
	c.nextMs = min(c.nextMs, m.deadlineMs())
}

func (cg *consumerGroup) applyRegex(r *consumerRecord) {
	if old := cg.regexes[r.Regex]; old != nil {
		count(cg.topics, -1, old.topics...)
		cg.bytes -= namesBytes(old.topics)
		delete(cg.regexes, r.Regex)
	}
	if !r.Deleted {
		count(cg.topics, 1, r.Matches...)
		cg.bytes += namesBytes(r.Matches)
		cg.regexes[r.Regex] = &resolvedRegex{topics: r.Matches, checkedMs: r.Timestamp}
	}
}

func (c *Coordinator) storeMetadata(g *group, id string, m kafkafmt.MemberMetadata) {
	c.change(g, consumerRecord{Type: kafkafmt.MemberMetadataRecord, MemberID: id, Metadata: m})
}

func (c *Coordinator) storeTarget(g *group, id string, target []partitionID) {
	c.change(g, consumerRecord{Type: kafkafmt.MemberTargetRecord, MemberID: id, Target: target})
}

func (c *Coordinator) storeMemberAssignment(g *group, id string, a kafkafmt.MemberAssignment) {
	c.change(g, consumerRecord{Type: kafkafmt.MemberAssignmentRecord, MemberID: id, Assignment: a})
}

// deleteConsumer writes a member's tombstones, in the order that Kafka needs to load them.
func (c *Coordinator) deleteConsumer(g *group, id string) {
	c.change(g, consumerRecord{Type: kafkafmt.MemberAssignmentRecord, MemberID: id, Deleted: true})
	c.change(g, consumerRecord{Type: kafkafmt.MemberTargetRecord, MemberID: id, Deleted: true})
	c.change(g, consumerRecord{Type: kafkafmt.MemberMetadataRecord, MemberID: id, Deleted: true})
}

// deleteConsumerGroup writes the tombstones of a group without members. Its offsets stay.
func (c *Coordinator) deleteConsumerGroup(g *group) {
	c.change(g, consumerRecord{Type: kafkafmt.TargetEpochRecord, Deleted: true})
	c.deleteUnusedRegexes(g)
	c.change(g, consumerRecord{Type: kafkafmt.PartitionMetadataRecord, Deleted: true})
	c.change(g, consumerRecord{Type: kafkafmt.GroupEpochRecord, Deleted: true})
}
