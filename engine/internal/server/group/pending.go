package group

import (
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
)

// pendingOffset is an offset in an open transaction. The marker decides whether it counts.
type pendingOffset struct {
	Offset
	producerID int64
	overtaken  bool // a later record of the log counts already, and compaction would keep that one
}

// CommitInTransaction handles a TxnOffsetCommit request whose producer has been checked. Its
// records are in Output.Pending.
func (c *Coordinator) CommitInTransaction(req *Commit, producerID int64, nowMs int64) {
	c.commit(req, true, nowMs, func(g *group, o Offset) {
		key, value := kafkafmt.OffsetCommit{Group: g.id, Topic: o.Topic, Partition: int64(o.Index),
			Offset: o.Offset, LeaderEpoch: int64(o.LeaderEpoch), Metadata: o.Metadata,
			Timestamp: o.TimeMs}.Encode()
		c.out.Pending = append(c.out.Pending, Record{g.id, key, value})
		c.setPending(g, o, producerID)
	})
}

func (c *Coordinator) setPending(g *group, o Offset, producerID int64) {
	c.dropPending(g, o.Partition, producerID)
	if g.uncommitted == nil {
		g.uncommitted = map[Partition][]pendingOffset{}
	}
	g.uncommitted[o.Partition] = append(g.uncommitted[o.Partition],
		pendingOffset{Offset: o, producerID: producerID})
	c.addOffsetBytes(g, o.bytes())
	if !slices.Contains(c.inTransaction[producerID], g) {
		c.inTransaction[producerID] = append(c.inTransaction[producerID], g)
	}
}

// dropPending removes a producer's pending offset, and returns it with those that came before it.
func (c *Coordinator) dropPending(g *group, p Partition,
	producerID int64) (o pendingOffset, earlier []pendingOffset, ok bool) {
	all := g.uncommitted[p]
	i := slices.IndexFunc(all, func(o pendingOffset) bool { return o.producerID == producerID })
	if i < 0 {
		return o, nil, false
	}
	o = all[i]
	c.addOffsetBytes(g, -o.bytes())
	if g.uncommitted[p] = slices.Delete(all, i, i+1); len(all) == 1 {
		delete(g.uncommitted, p)
	}
	return o, all[:i], true
}

func overtake(offsets []pendingOffset) {
	for i := range offsets {
		offsets[i].overtaken = true
	}
}

// EndTransaction applies a marker of the log, at a start as well as later. It covers the groups
// that belongs is true for.
//
// Source: OffsetMetadataManager.replayEndTransactionMarker, 4.1.0.
func (c *Coordinator) EndTransaction(producerID int64, commit bool,
	belongs func(groupID string) bool) {
	var others []*group
	for _, g := range c.inTransaction[producerID] {
		if !belongs(g.id) {
			others = append(others, g)
			continue
		}
		for p := range g.uncommitted {
			if o, earlier, ok := c.dropPending(g, p, producerID); ok && commit && !o.overtaken {
				overtake(earlier)
				c.setOffset(g, o.Offset)
			}
		}
		c.account(g)
	}
	if c.inTransaction[producerID] = others; others == nil {
		delete(c.inTransaction, producerID)
	}
}

// ReplayPending is Replay for a record of a transactional batch.
func (c *Coordinator) ReplayPending(key, value []byte, producerID int64,
	belongs func(groupID string) bool, nowMs int64) {
	c.nowMs = nowMs
	if o, ok := kafkafmt.ParseOffsetCommit(key, value); ok && !o.Deleted && belongs(o.Group) {
		g := c.replayedGroup(o)
		c.setPending(g, offsetOf(o), producerID)
		c.account(g)
	}
}
