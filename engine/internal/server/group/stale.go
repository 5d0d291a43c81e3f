package group

import "slices"

// DropStaleOffsets deletes all offsets in those partitions of a topic that do not exist.
func (c *Coordinator) DropStaleOffsets(topic string, nowMs int64) {
	c.advance(nowMs)
	for _, g := range c.sorted() {
		for _, p := range g.partitions(true) {
			if p.Topic == topic && !c.cfg.Exists(p) {
				c.deleteOffset(g, p)
			}
		}
		c.account(g)
	}
}

// Overshoot is a group's offset that lies beyond the end of its partition's log.
type Overshoot struct {
	Group     string
	Partition Partition
	Offset    int64
	LogEnd    int64
	Pending   bool // it is in an open transaction, and the committed offset is not beyond the end
}

// Overshoots returns the offsets that are above what logEnd returns for their partitions.
func (c *Coordinator) Overshoots(logEnd func(Partition) int64) (all []Overshoot) {
	for _, g := range c.sorted() {
		for _, p := range g.partitions(true) {
			end := logEnd(p)
			i := slices.IndexFunc(g.uncommitted[p], func(o pendingOffset) bool {
				return !o.overtaken && o.Offset.Offset > end
			})
			if o, ok := g.offsets[p]; ok && o.Offset > end {
				all = append(all, Overshoot{g.id, p, o.Offset, end, false})
			} else if i >= 0 {
				all = append(all, Overshoot{g.id, p, g.uncommitted[p][i].Offset.Offset, end, true})
			}
		}
	}
	return all
}

// Lower commits the log end in place of an overshoot. A pending one must not count before its
// marker, so it is withdrawn instead: the committed offset is stored again, which overtakes it.
func (c *Coordinator) Lower(over Overshoot) {
	g := c.groups[over.Group]
	if o, ok := g.offsets[over.Partition]; ok {
		o.Offset = min(o.Offset, over.LogEnd)
		c.storeOffset(g, o)
	} else {
		c.deleteOffset(g, over.Partition)
	}
	c.account(g)
}
