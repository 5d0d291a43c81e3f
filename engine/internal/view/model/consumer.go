package model

import (
	"iter"
	"maps"
	"slices"

	"kaenlog/engine/internal/event"
)

// Consumer is all the runs of one name.
type Consumer struct {
	*Run // the latest
	Totals

	Polled []Read // not processed yet, oldest first
	Done   []Work // by the last event.Processed

	// Released has what the last event.ProcessingFailed took out of Polled, the failed record first.
	Released []Read

	// At its last restart or exit: what was Polled, and those of them that the group will never
	// process, since it has committed past them and no other member has them. Each
	// event.OffsetsStored sets Skipped anew, because a commit can outlast the run that has sent it.
	Dropped, Skipped    []Read
	SkippedByAutoCommit bool // the run that ended had auto-commit, which the latest run may not
}

// Run is one run of a consumer's process, and what it believes.
type Run struct {
	event.ConsumerStarted
	event.Membership // only Generation is set, unless it is a member
	Group            *Group
	Topics           []*Topic // the one that it started with, then those that it has named
	Positions        map[*Partition]int64

	// In Kafka mode.
	Coordinator      *Broker // that it has found, or nil
	LacksCoordinator bool    // it has lost its coordinator, or searched for one in vain
	BlockedInCommit  bool    // see event.CommitBlocked

	stuck      map[*Partition]Read
	rewound    map[*Partition][]Read // polled, and given up to retry the first of them
	dropped    []Read                // at its end, and not skipped so far
	subscribed []*Partition
	memberID   string // the last that the coordinator has given it
	waits      bool   // for the response to a JoinGroup or a SyncGroup
	exited     bool   // or it was killed
}

// Totals is the work of a consumer or of a group.
type Totals struct {
	Processed []*Record
	Repeated  int64 // by Work.RepeatsOffset

	lostCount int64 // of the records that were ever in Consumer.Skipped
}

// Read is a record at an offset, as a consumer has got it.
type Read struct {
	Record *Record
	Offset int64
}

// Work is one processing of a record. "Repeated" has two meanings, which differ
// where a retry has written the record twice, and the group processes each copy once.
type Work struct {
	Read

	// RepeatsOffset is the answer of expect and the transcript: the group has processed this offset
	// before, with the same key and value.
	RepeatsOffset bool

	Before     History // of the record in the group
	RepeatsSMS bool    // any consumer has sent one about the record before
}

// RepeatsRecord is the story's answer: the group has processed this record before, at any offset.
func (w Work) RepeatsRecord() bool { return w.Before.Times > 0 }

// History is how often a group has processed a record, and who did it first at which offset.
type History struct {
	Times  int
	By     *Consumer
	Offset int64

	IsDeadLettered bool
	handledMs      int64 // when it was first processed or dead-lettered
}

// Consumer returns the one of that name or, for "", the one that has started last. It may be nil.
func (m *Model) Consumer(name string) *Consumer { return m.consumers[name] }

// Run returns a run, or nil for the zero value.
func (m *Model) Run(c event.Consumer) *Run {
	if c.Run == 0 {
		return nil
	}
	return m.runs[c.Run-1]
}

// Ended reports whether the consumer has been fenced or closed, or has crashed.
func (r *Run) Ended() bool { return r.exited || r.State.Ended() }

// Idle reports whether a member has joined, and neither has a partition nor waits for one.
func (r *Run) Idle() bool {
	return r.State == event.Stable && len(r.Owned) == 0 && r.Incoming() == nil
}

// Owns reports whether a partition is the consumer's. It has no position there while the committed
// offset is unstable.
func (r *Run) Owns(p *Partition) bool {
	if r.IsMember {
		return slices.Contains(r.Owned, p.Name)
	}
	return slices.Contains(r.subscribed, p)
}

// Position returns where the consumer reads next in a partition, or -1.
func (r *Run) Position(p *Partition) int64 {
	if offset, ok := r.Positions[p]; ok {
		return offset
	}
	return -1
}

// Placed returns the partitions in which the consumer has a position.
func (r *Run) Placed() []*Partition {
	return slices.DeleteFunc(PartitionsOf(r.Topics),
		func(p *Partition) bool { return r.Position(p) < 0 })
}

func (m *Model) startConsumer(e event.ConsumerStarted) {
	c, g := m.consumers[e.Name], m.ensureGroup(e.Group)
	if c == nil {
		c = &Consumer{}
		m.Consumers = append(m.Consumers, c)
	} else {
		c.dropPolled()
		c.Group.Consumers = slices.DeleteFunc(c.Group.Consumers, func(o *Consumer) bool { return o == c })
	}
	c.Run = &Run{
		ConsumerStarted: e,
		Generation:      -1,
		Group:           g,
		Positions:       map[*Partition]int64{},
		rewound:         map[*Partition][]Read{},
		stuck:           map[*Partition]Read{},
	}
	m.consumers[e.Name], m.consumers[""] = c, c
	m.runs, g.Consumers = append(m.runs, c.Run), append(g.Consumers, c)
	if c.subscribe(m.Topic(e.Topic)); e.IsMember {
		m.Groups = include(m.Groups, g)
	}
}

func (r *Run) subscribe(t *Topic) {
	r.Topics, r.Group.Topics = include(r.Topics, t), include(r.Group.Topics, t)
	for _, p := range t.Partitions {
		r.subscribed = include(r.subscribed, p)
	}
}

func include[T any](all []*T, one *T) []*T {
	if slices.Contains(all, one) {
		return all
	}
	return append(all, one)
}

func (m *Model) setMembership(e event.Membership) {
	r := m.Run(e.Member)
	r.Membership = e
	maps.DeleteFunc(r.Positions, func(p *Partition, _ int64) bool { return !r.Owns(p) })
}

// Delivered yields the records of a response, up to end and without markers, and for each whether
// the consumer drops it as aborted. In step mode, it must just have been sent.
func (m *Model) Delivered(f event.Fetch, end int64) iter.Seq2[Copy, bool] {
	return func(yield func(Copy, bool) bool) {
		i := 0
		for c := range copiesOf(m.Log(f.Broker, f.Partition).served(f, end), f.Offset, end) {
			for f.Dropped != nil && f.Batches[i].LastOffset() < c.Offset() {
				i++
			}
			if c.Stored.Marker() == "" && !yield(c, f.Dropped != nil && f.Dropped[i]) {
				return
			}
		}
	}
}

func (m *Model) polled(e event.Polled) {
	c := m.Consumer(e.Consumer.Name)
	p := m.Partition(e.Fetch.Partition)
	c.Positions[p] = e.Position
	delete(c.rewound, p)
	for got, isDropped := range m.Delivered(e.Fetch, e.Position) {
		delete(c.Group.behind, got.Record)
		if !isDropped {
			c.Polled = append(c.Polled, Read{got.Record, got.Offset()})
		}
		if got.Record.Batch.Appends > 1 {
			m.skipped.isCurrent = false // the group may have skipped the record's other copy
		}
	}
}

func (m *Model) processed(e event.Processed) {
	c := m.Consumer(e.Consumer.Name)
	g := c.Group
	c.Done = make([]Work, e.Count)
	for i, r := range c.Polled[:e.Count] {
		history := g.histories[r.Record]
		c.Done[i] = Work{r, g.seen.has(r), history, r.Record.hasSMS}
		if !history.isHandled() {
			history.handledMs = m.NowMs
		}
		history.Times++
		if history.Times == 1 {
			g.checkOrder(r.Record)
			history.By, history.Offset = c, r.Offset
		} else if history.Times == 2 {
			m.ProcessedTwice = Harm{m.ProcessedTwice.Count + 1, r.Record}
		}
		g.histories[r.Record] = history
		g.seen.add(r)
		delete(c.stuck, r.Record.Batch.Partition)
		g.advanceFinished(r.Record.Batch.Partition)
		g.reachByWork(c.Run, r.Record.Batch.Partition, r.Offset+1)
		g.work[r.Record.Batch.Partition]++
		c.Totals.add(c.Done[i])
		if g.Totals.add(c.Done[i]); e.SMS {
			r.Record.hasSMS, m.SMS = true, append(m.SMS, r.Record)
		}
	}
	c.Polled = c.Polled[e.Count:]
}

func (t *Totals) add(w Work) {
	if t.Processed = append(t.Processed, w.Record); w.RepeatsOffset {
		t.Repeated++
	}
}

func (m *Model) exited(c event.Consumer) {
	m.Run(c).exited = true
	m.Consumer(c.Name).dropPolled()
}

// dropPolled empties the consumer's memory.
func (c *Consumer) dropPolled() {
	c.Dropped = c.Polled
	c.Polled = nil
	c.Skipped = nil
	unprocessed := slices.Clip(c.Dropped)
	for _, p := range PartitionsOf(c.Topics) {
		unprocessed = append(unprocessed, c.rewound[p]...)
	}
	clear(c.rewound)
	if len(unprocessed) > 0 {
		c.dropped = unprocessed
		c.settleDropped(c.Run)
	}
}

// settleDropped finds the records that a run has dropped, and that its group has committed past.
func (c *Consumer) settleDropped(run *Run) {
	dropped := run.dropped
	run.dropped = nil
	c.Skipped = nil
	if len(dropped) == 0 {
		return
	}
	g, held := run.Group, newReadSet()
	for _, other := range g.Consumers {
		for _, r := range other.Polled {
			held.add(r)
		}
	}
	for _, r := range dropped {
		if r.Offset < g.Committed(r.Record.Batch.Partition) && !g.seen.has(r) && !held.has(r) {
			c.Skipped = append(c.Skipped, r)
		} else {
			run.dropped = append(run.dropped, r)
		}
	}
	c.SkippedByAutoCommit = run.AutoCommit
	c.lostCount += int64(len(c.Skipped))
	g.lostCount += int64(len(c.Skipped))
}
