package model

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
	trendMoves   = 3
	maxStride    = 3
	TrendSeconds = trendMoves*maxStride + 1 // how far it looks back
)

// Backlog returns how many readable records the group has yet to process in some partitions.
func (g *Group) Backlog(partitions ...*Partition) (records int64) {
	for _, p := range partitions {
		records += max(p.highWatermark()-max(g.progress[p].reached, p.Leader.Start), 0)
	}
	return records
}

// Backlogs has those of the last seconds, newest first. The model does not keep them itself, since
// seconds also pass without events.
type Backlogs map[reading][TrendSeconds]struct{ records, lag int64 }

type reading struct {
	group     *Group
	partition *Partition
}

// Next returns the backlogs one second later, when they are the model's. A partition begins with
// the group's first position in it.
func (old Backlogs) Next(m *Model) Backlogs {
	next := Backlogs{}
	for _, g := range m.groups {
		for p := range g.progress {
			now := next[reading{g, p}]
			for i := range now {
				now[i].records, now[i].lag = g.Backlog(p), g.Lag(p)
			}
			if before, ok := old[reading{g, p}]; ok {
				copy(now[1:], before[:])
			}
			next[reading{g, p}] = now
		}
	}
	return next
}

// Trend returns that of a group in some partitions.
func (all Backlogs) Trend(g *Group, partitions []*Partition) Trend {
	var sums [TrendSeconds]int64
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
