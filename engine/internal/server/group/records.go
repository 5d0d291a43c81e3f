package group

import (
	"cmp"

	"kaenlog/engine/internal/format/kafkafmt"
)

// OffsetsTopic holds the groups and their committed offsets.
const OffsetsTopic = "__consumer_offsets"

// Record is a record for OffsetsTopic. A nil Value deletes its key.
type Record struct {
	Group      string
	Key, Value []byte
}

// store writes a group with its members. As in Kafka, that happens when it is created by a join,
// gets an assignment, replaces a static member or becomes empty. A restart forgets the rest.
func (c *Coordinator) store(g *group) { c.write(g.record()) }

// storeAssignment writes a group as it will be once its members have a new assignment.
func (c *Coordinator) storeAssignment(g *group, assignments map[string][]byte) {
	stored := g.record()
	stored.Timestamp = c.nowMs
	for i, m := range stored.Members {
		stored.Members[i].Assignment = own(assignments[m.ID])
	}
	c.write(stored)
}

func (g *group) record() kafkafmt.GroupMetadata {
	stored := kafkafmt.GroupMetadata{Group: g.id,
		ProtocolType: g.protocolType, Protocol: g.protocol, Leader: g.summary().Leader,
		Generation: g.generation, Timestamp: g.stateMs}
	for _, m := range g.members {
		stored.Members = append(stored.Members, kafkafmt.GroupMember{ID: m.ID,
			InstanceID: m.InstanceID, ClientID: m.ClientID, ClientHost: m.ClientHost,
			RebalanceTimeoutMs: m.rebalanceTimeoutMs, SessionTimeoutMs: m.sessionTimeoutMs,
			Subscription: m.metadata(g.protocol), Assignment: m.Assignment})
	}
	return stored
}

func (c *Coordinator) write(stored kafkafmt.GroupMetadata) {
	key, value := stored.Encode()
	c.out.Records = append(c.out.Records, Record{stored.Group, key, value})
}

// storeOffset turns a commit into a record for __consumer_offsets, and makes it
// the latest offset of its partition.
func (c *Coordinator) storeOffset(g *group, o Offset) {
	key, value := kafkafmt.OffsetCommit{
		// The key:
		Group: g.id, Topic: o.Topic, Partition: int64(o.Index),
		// The value:
		Offset: o.Offset, LeaderEpoch: int64(o.LeaderEpoch),
		Metadata: o.Metadata, Timestamp: o.TimeMs,
	}.Encode()
	c.out.Records = append(c.out.Records, Record{g.id, key, value})
	overtake(g.uncommitted[o.Partition]) // older offsets of open transactions
	c.setOffset(g, o)
}

func (c *Coordinator) deleteOffset(g *group, p Partition) {
	if c.unsetOffset(g, p) {
		key, _ := kafkafmt.OffsetCommit{Group: g.id, Topic: p.Topic, Partition: int64(p.Index),
			Deleted: true}.Encode()
		c.out.Records = append(c.out.Records, Record{Group: g.id, Key: key})
	}
}

// setOffset puts an offset in the group's table in memory. It is called for
// each new commit, and after a restart for each record of the log.
func (c *Coordinator) setOffset(g *group, o Offset) {
	c.addOffsetBytes(g, g.growth(o))
	g.lastCommitMs = max(g.lastCommitMs, o.TimeMs)
	g.offsets[o.Partition] = o // a later record replaces it
}

// unsetOffset removes a partition's offsets, the pending ones too, and reports whether it had any.
func (c *Coordinator) unsetOffset(g *group, p Partition) bool {
	old, ok := g.offsets[p]
	if ok {
		c.addOffsetBytes(g, -old.bytes())
		delete(g.offsets, p)
	}
	for _, o := range g.uncommitted[p] {
		c.addOffsetBytes(g, -o.bytes())
		ok = true
	}
	delete(g.uncommitted, p)
	return ok
}

// addOffsetBytes counts an offset at once, so that the limit holds within one large request.
func (c *Coordinator) addOffsetBytes(g *group, n int) {
	g.offsetBytes += n
	g.accounted += int64(n)
	c.bytes += int64(n)
}

// Replay applies a record of the log, which must come before any request. It skips a record of
// another kind, and one of a group that belongs is false for. Stored members begin a new session.
func (c *Coordinator) Replay(key, value []byte, belongs func(groupID string) bool, nowMs int64) {
	c.nowMs = nowMs
	if o, ok := kafkafmt.ParseOffsetCommit(key, value); ok && belongs(o.Group) {
		c.replayOffset(o)
	} else if g, ok := kafkafmt.ParseGroupMetadata(key, value); ok && belongs(g.Group) {
		c.replayGroup(g)
	} else if r, ok := kafkafmt.ParseConsumerGroupRecord(key, value); ok && belongs(r.Group) {
		c.replayConsumerRecord(&r)
	}
}

// replayedGroup returns the group of a stored offset, which may be the first record to name it.
func (c *Coordinator) replayedGroup(o kafkafmt.OffsetCommit) *group {
	g := c.groups[o.Group]
	if g == nil {
		g = c.create(o.Group)
		g.stateMs = o.Timestamp
	}
	return g
}

func offsetOf(o kafkafmt.OffsetCommit) Offset {
	return Offset{Partition: Partition{o.Topic, int32(o.Partition)}, Offset: o.Offset,
		LeaderEpoch: int32(o.LeaderEpoch), Metadata: o.Metadata, TimeMs: o.Timestamp}
}

func (c *Coordinator) replayOffset(stored kafkafmt.OffsetCommit) {
	if stored.Deleted && c.groups[stored.Group] == nil {
		return
	}
	g, o := c.replayedGroup(stored), offsetOf(stored)
	if stored.Deleted {
		c.unsetOffset(g, o.Partition)
	} else {
		overtake(g.uncommitted[o.Partition])
		c.setOffset(g, o)
	}
	if g.state == Empty { // the deadline of any other does not depend on its offsets
		c.account(g)
	}
}

func (c *Coordinator) replayGroup(stored kafkafmt.GroupMetadata) {
	g := c.groups[stored.Group]
	if g == nil {
		g = c.create(stored.Group)
	}
	if stored.Deleted {
		c.replayTombstone(g)
		return
	}
	g.clearMembership()
	g.stateMs, g.generation = stored.Timestamp, stored.Generation
	g.protocolType, g.protocol = stored.ProtocolType, stored.Protocol
	for _, s := range stored.Members {
		m := &member{ID: s.ID, InstanceID: s.InstanceID, ClientID: s.ClientID,
			ClientHost: s.ClientHost, Assignment: own(s.Assignment),
			protocols:        []Protocol{{g.protocol, own(s.Subscription)}},
			sessionTimeoutMs: s.SessionTimeoutMs, rebalanceTimeoutMs: s.RebalanceTimeoutMs}
		if m.rebalanceTimeoutMs < 0 { // version 0 has none
			m.rebalanceTimeoutMs = m.sessionTimeoutMs
		}
		c.keepAlive(m)
		g.state, g.members = Stable, append(g.members, m)
	}
	if g.state == Stable {
		g.leader = cmp.Or(g.member(stored.Leader), g.members[0])
	}
	c.account(g)
}

// replayTombstone ends a group's protocol. If the group was deleted, its offsets have gone before.
// Otherwise they stay for the other protocol.
func (c *Coordinator) replayTombstone(g *group) {
	g.clearMembership()
	if len(g.offsets)+len(g.uncommitted) == 0 {
		delete(c.groups, g.id)
	}
	c.account(g)
}
