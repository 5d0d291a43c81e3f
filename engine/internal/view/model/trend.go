package model

import "slices"

// Trend is where a group's unprocessed records are heading. Its lag would mislead, because that
// rises between any two commits.
type Trend string

// The trends.
const (
	Rising  Trend = "rising"
	Falling Trend = "falling"
	Steady  Trend = "steady"
)

// A trend is three moves in one direction, so that one burst is none. A slow one shows only in
// longer strides.
const (
	trendMoves = 3
	maxStride  = 3
)

// PaceSeconds is how far Backlogs look back. It covers a trend, and two auto-commits at Kafka's
// default interval.
const PaceSeconds = 10

// Backlog returns how many readable records the group has yet to process in some partitions.
func (g *Group) Backlog(partitions ...*Partition) (records int64) {
	for _, p := range partitions {
		records += max(p.HighWatermark()-max(g.progress[p].backlogStart, p.Leader.Start), 0)
	}
	return records
}

// Backlogs has those of the last seconds, newest first. The model does not keep them itself, since
// seconds also pass without events.
type Backlogs map[reading][PaceSeconds + 1]backlog

// backlog is how far a group has come in a partition, at the end of a second.
type backlog struct {
	records, lag int64
	committed    int64 // without a commit, the group's first position
	processed    int64 // a count, which includes repeated work

	highWatermark int64 // only in the reading without a group, which begins with the partition
}

type reading struct {
	group     *Group
	partition *Partition
}

// Next returns the backlogs one second later, when they are the model's. A partition begins with
// the group's first position in it.
func (old Backlogs) Next(m *Model) Backlogs {
	next := Backlogs{}
	add := func(at reading, now backlog) {
		var history [PaceSeconds + 1]backlog
		for i := range history {
			history[i] = now
		}
		if before, ok := old[at]; ok {
			copy(history[1:], before[:])
		}
		next[at] = history
	}
	for _, p := range m.Partitions {
		add(reading{nil, p}, backlog{highWatermark: p.HighWatermark()})
	}
	for _, g := range m.groups {
		for p, progress := range g.progress {
			add(reading{g, p}, backlog{records: g.Backlog(p), lag: g.Lag(p),
				committed: max(g.Committed(p), progress.first), processed: g.work[p]})
		}
	}
	return next
}

// Trend returns that of a group in some partitions.
func (all Backlogs) Trend(g *Group, partitions []*Partition) Trend {
	var sums [PaceSeconds + 1]int64
	for _, p := range partitions {
		for i, second := range all[reading{g, p}] {
			sums[i] += second.records
		}
	}
	for stride := 1; stride <= maxStride; stride++ {
		rises, falls := true, sums[0] > 0
		for i := 0; i < trendMoves*stride; i += stride {
			rises, falls = rises && sums[i] > sums[i+stride], falls && sums[i] < sums[i+stride]
		}
		if rises {
			return Rising
		} else if falls {
			return Falling
		}
	}
	return Steady
}

// LagTrend is the Trend to show beside the lag: Steady if that has just moved the other way.
func (all Backlogs) LagTrend(g *Group, partitions []*Partition) Trend {
	var moved int64
	for _, p := range partitions {
		moved += g.Lag(p) - all[reading{g, p}][1].lag
	}
	trend := all.Trend(g, partitions)
	if trend == Rising && moved < 0 || trend == Falling && moved > 0 {
		return Steady
	}
	return trend
}

// Pace is what has happened in a group's partitions during the last whole seconds.
type Pace struct {
	Seconds int

	// Counts of records. They arrive when they become readable.
	Arrived, Processed, Committed int64

	// At the end of those seconds.
	Backlog int64 // see Group.Backlog
	Overdue int64 // the records that had arrived by their start, and are not committed
}

// Pace returns that of a group during at most PaceSeconds.
func (all Backlogs) Pace(g *Group, seconds int) Pace {
	pace := Pace{Seconds: seconds}
	for p := range g.progress {
		history, hasStarted := all[reading{g, p}]
		if !hasStarted {
			continue
		}
		now, before := history[0], history[seconds]
		log := all[reading{nil, p}]
		end, oldEnd := log[0].highWatermark, log[seconds].highWatermark
		pace.Arrived += max(end-oldEnd, 0)
		pace.Processed += now.processed - before.processed
		pace.Committed += now.committed - before.committed
		pace.Backlog += now.records
		pace.Overdue += max(min(oldEnd, end)-now.committed, 0)
	}
	return pace
}

// Arrived returns how many records have become readable in a partition during PaceSeconds.
func (all Backlogs) Arrived(p *Partition) int64 {
	log := all[reading{nil, p}]
	return max(log[0].highWatermark-log[PaceSeconds].highWatermark, 0)
}

// Started returns the partitions in which the group has ever had a position.
func (g *Group) Started() []*Partition {
	return slices.DeleteFunc(PartitionsOf(g.Topics), func(p *Partition) bool {
		_, hasStarted := g.progress[p]
		return !hasStarted
	})
}
