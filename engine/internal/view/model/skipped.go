package model

import (
	"math"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
)

// The records that a group has moved past without processing them.

// begin must be called when a consumer takes a position in a topic. The first call is the group's
// start there. A partition that the group has not discovered by then is due from its present end.
func (g *Group) begin(t *Topic, by *Run) {
	if g.starts[t] != nil {
		return
	}
	for _, p := range t.Partitions {
		start := p.HighWatermark()
		if by.Owns(p) || g.Owners[p.Name] != nil {
			start = math.MaxInt64 // its first position decides
		}
		g.starts[t] = append(g.starts[t], start)
	}
}

// dueFrom returns the offset from which the group is expected to process a partition, given its
// lowest position there. All of a partition is due if it was added after the group began.
func (g *Group) dueFrom(p *Partition, lowestPosition int64) int64 {
	starts := g.starts[p.Topic]
	if int(p.Index) >= len(starts) {
		return 0
	}
	return min(starts[p.Index], lowestPosition)
}

// IsNew reports whether a partition has come to the group after it began to read the topic.
func (g *Group) IsNew(p *Partition) bool {
	return g.starts[p.Topic] != nil && g.dueFrom(p, math.MaxInt64) < math.MaxInt64
}

// reader returns the running consumer that has the group's position in a partition, or nil.
func (g *Group) reader(p *Partition) *Consumer {
	return find(g.Consumers, func(c *Consumer) bool {
		return !c.Ended() && c.Position(p) >= 0 && (!c.IsMember || g.Owners[p.Name] == c.Run)
	})
}

// passed returns the offset below which the group will read nothing more, unless it goes back.
func (g *Group) passed(p *Partition) int64 {
	if c := g.reader(p); c != nil {
		return c.Position(p)
	}
	return max(g.Committed(p), g.progress[p].reached)
}

// Skipped returns the stored records that the group has passed since it began, and that
// none of its consumers has handled or still holds. Those that retention deleted before the group
// came to them count, but not those that compaction removed.
func (g *Group) Skipped(p *Partition) []*Record {
	start, hasStarted := g.progress[p]
	if !hasStarted {
		return nil
	}
	return g.skippedFrom(p, g.dueFrom(p, start.first))
}

// SkippedByLeap returns those of the skipped records that the last Leap has passed.
func (g *Group) SkippedByLeap(p *Partition) []*Record {
	if g.Leap(p) <= 0 {
		return nil
	}
	return g.skippedFrom(p, g.progress[p].before)
}

func (g *Group) skippedFrom(p *Partition, first int64) (skipped []*Record) {
	end, settled := g.passed(p), g.held()
	for _, l := range p.Candidates() {
		for c := range copiesOf(l.history(), first, end) {
			if r := c.Record; !settled[r] && !g.HasHandled(r) && r.cleaned != Compacted {
				settled[r], skipped = true, append(skipped, r)
			}
		}
	}
	return skipped
}

// held returns the records that the group's consumers have polled, and not handled yet.
func (g *Group) held() map[*Record]bool {
	held := map[*Record]bool{}
	for _, c := range g.Consumers {
		for _, read := range c.Polled {
			held[read.Record] = true
		}
	}
	for _, read := range g.forwarding {
		held[read.Record] = true
	}
	return held
}

// advanceFinished moves Group.finished past the batches whose records are all handled.
func (g *Group) advanceFinished(p *Partition) {
	for _, b := range p.written[g.finished[p]:] {
		for _, r := range slices.Backward(b.Batch.Records) { // the last is the likeliest to be left
			if !g.HasHandled(r) {
				return
			}
		}
		g.finished[p]++
	}
}

// mayHaveSkipped returns false only if Group.Skipped would find nothing, in Kafka mode. It reads
// just the batches that the group has not finished, so a long run does not make it slower.
func (g *Group) mayHaveSkipped(p *Partition) bool {
	end, held := g.passed(p), g.held()
	for _, b := range p.written[g.finished[p]:] {
		for _, r := range b.Batch.Records {
			isPassed := Copy{b, r}.Offset() < end
			if isPassed && !held[r] && !g.HasHandled(r) {
				return true
			}
		}
	}
	return false
}

// skippedCount caches the result of Model.Skipped, which may have to read whole logs.
type skippedCount struct {
	Harm
	isCurrent bool
}

// observe forgets the count after an event that can change it. Routine traffic cannot: a consumer
// that moves ahead by polling holds or has processed every record that it passes.
func (c *skippedCount) observe(what any) {
	switch what.(type) {
	case event.ConsumerStarted, event.ConsumerKilled, event.ConsumerExited, event.Positioned,
		event.Membership, event.GroupChanged, event.CoordinatorRestarted, event.CoordinatorLoaded,
		event.OffsetsReset, event.ProcessingFailed:
		c.isCurrent = false // a group may read from elsewhere now
	case event.PartitionChanged, event.BrokerChanged, event.Killed, event.Stopped, event.PowerCut,
		event.Wiped, event.Damaged, event.Recovered, event.Retained, event.Rewritten,
		replica.Truncated:
		c.isCurrent = false // a log may have other records now
	}
}

// Skipped counts what Group.Skipped returns for all groups and partitions, in Kafka mode.
func (m *Model) Skipped() Harm {
	if m.skipped.isCurrent {
		return m.skipped.Harm
	}
	count := skippedCount{isCurrent: true}
	for _, g := range m.groups {
		for p := range g.progress {
			if g.mayHaveSkipped(p) {
				for _, r := range g.Skipped(p) {
					count.include(1, r)
				}
			}
			if g.passed(p) > p.Leader.End {
				count.isCurrent = false // the group will also miss the next records of the log
			}
		}
	}
	m.skipped = count
	return count.Harm
}
