package model

// When a log loses its last records, new records reuse their offsets. Kafka mode's consumer detects
// that, and moves back. Step mode's keeps its position, and so overlooks the new records.

// noteReusedOffsets must be called for a batch that is new to its partition's readers.
func (m *Model) noteReusedOffsets(b *Stored) {
	if m.Settings.KafkaMode || b.Marker() != "" {
		return
	}
	for _, g := range m.groups {
		for c := range copiesOf([]*Stored{b}, 0, g.passed(b.Log.Partition)) {
			if !g.HasHandled(c.Record) {
				g.behind[c.Record] = c.Offset()
			}
		}
	}
}

// noteNewLeader finds the batches that an election brings, because the old leader lacked them.
func (m *Model) noteNewLeader(old, elected *Log) {
	for _, b := range elected.Live() {
		if len(b.Records) > 0 && b.Records[0].HeldBy(old.ID) == NotHeld {
			m.noteReusedOffsets(b)
		}
	}
}

// overlooked counts the records that were stored behind the group in some partitions, and that it
// will not read unless it goes back.
func (g *Group) overlooked(includes func(*Partition) bool) (count int64) {
	held := g.held()
	for r, offset := range g.behind {
		p := r.Batch.Partition
		next := g.Committed(p)
		if c := g.reader(p); c != nil {
			next = c.Position(p)
		}
		isPassed := offset < next && next <= p.Leader.End // beyond the end, its position is reset
		isDue := r.Fate() == Readable && r.Hidden() != InAborted || r.Fate() == WasDeleted
		if includes(p) && isPassed && isDue && !held[r] {
			count++
		}
	}
	return count
}

// Lost counts the records that the group has committed and then dropped, or has overlooked.
func (g *Group) Lost() int64 {
	return g.lostCount + g.overlooked(func(*Partition) bool { return true })
}

// Lost is the consumer's share of Group.Lost.
func (c *Consumer) Lost() int64 { return c.lostCount + c.Group.overlooked(c.Owns) }
