package group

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

// Overshoot is a group's offset that lay beyond the end of its partition's log.
type Overshoot struct {
	Group     string
	Partition Partition
	Offset    int64
	Pending   bool // it was in an open transaction, and the committed offset was not beyond the end
}

// LowerOffsets commits these log ends in place of the offsets beyond them, and returns those. A
// pending one must not count before its marker, so it is withdrawn instead.
func (c *Coordinator) LowerOffsets(logEnds map[Partition]int64) (lowered []Overshoot) {
	for _, g := range c.sorted() {
		for _, p := range g.partitions(true) {
			end, isShortened := logEnds[p]
			over, found := g.overshoot(p, end)
			if !isShortened || !found {
				continue
			}
			if o, ok := g.offsets[p]; ok {
				o.Offset = min(o.Offset, end)
				c.storeOffset(g, o) // which overtakes the pending ones
			} else {
				c.deleteOffset(g, p)
			}
			lowered = append(lowered, over)
		}
		c.account(g)
	}
	return lowered
}

func (g *group) overshoot(p Partition, logEnd int64) (_ Overshoot, found bool) {
	if o, ok := g.offsets[p]; ok && o.Offset > logEnd {
		return Overshoot{g.id, p, o.Offset, false}, true
	}
	for _, o := range g.uncommitted[p] {
		if !o.overtaken && o.Offset.Offset > logEnd {
			return Overshoot{g.id, p, o.Offset.Offset, true}, true
		}
	}
	return Overshoot{}, false
}
