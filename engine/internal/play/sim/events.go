package sim

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/producer"
	"kaenlog/engine/trace"
)

// Emit reports an event of a client or the controller. p is nil unless it concerns one partition.
func (c *Cluster) Emit(p *meta.Partition, what any) { c.emit(nil, p, what) }

// Pause brings the observer up to date. A driver calls it before it reads a view.
func (c *Cluster) Pause() { c.Emit(nil, event.Paused{}) }

// Emit reports an event of the broker that concerns no single partition.
func (n *Node) Emit(what any) { n.cluster.emit(n, nil, what) }

// Emit reports an event of the replica.
func (r *Replica) Emit(what any) { r.cluster.emit(r.Node, r.Partition, what) }

// CountFetch reports that a follower has got a response, if the observer has asked for that.
func (r *Replica) CountFetch() {
	if r.cluster.cfg.CountsFetches {
		r.cluster.publish(r.Node, r.Partition, event.FollowerFetched{}, nil)
	}
}

// emit reports an event with the state of the logs that have changed. No log may be locked.
func (c *Cluster) emit(n *Node, p *meta.Partition, what any) {
	if c.isHidden(p) {
		return
	}
	logs := make([]event.LogState, len(c.changed))
	for i, r := range c.changed {
		if r.Up() {
			logs[i] = r.state()
		} else { // its files have to be read
			c.Unmetered(func() { logs[i] = r.state() })
		}
		r.unreported = unreported{producers: r.unreported.producers[:0]}
	}
	c.changed = c.changed[:0]
	c.publish(n, p, what, logs)
}

func (c *Cluster) publish(n *Node, p *meta.Partition, what any, logs []event.LogState) {
	if c.isHidden(p) {
		return
	}
	if c.cfg.Trace != nil {
		if e, ok := what.(trace.Event); ok {
			c.cfg.Trace.Emit(e)
		}
	}
	if c.cfg.Observe == nil {
		return
	}
	e := event.Event{TimeMs: c.nowMs, What: what, Logs: logs}
	if n != nil {
		e.Broker = n.Name
	}
	if p != nil {
		e.Partition = p.Name()
	}
	c.cfg.Observe(e)
}

// unreported is what the next event.LogState of a replica must include.
type unreported struct {
	changed      bool
	segments     []event.Segment
	producers    []int64
	allProducers bool
}

// markChanged has the next event list the replica's log, with the windows of some producers.
func (r *Replica) markChanged(producers ...int64) {
	c, u := r.cluster, &r.unreported
	if c.cfg.Observe == nil || c.isHidden(r.Partition) {
		return
	}
	if !u.changed {
		u.changed, c.changed = true, append(c.changed, r)
	}
	u.producers = append(u.producers, producers...)
}

// follow notes what an event of the broker has changed in the replica.
func (r *Replica) follow(e trace.Event) {
	switch e := e.(type) {
	case trace.Written:
		r.scheduleWriteback()
	case trace.Synced:
		r.writeback.Stop()
	case trace.Judged:
		r.markChanged(e.Producer)
	case trace.MarkerWritten:
		r.markChanged(e.Producer)
	case trace.ProducerExpired:
		r.markChanged(e.Producer)
	case trace.SwapStep:
		r.midSwap = e.Step != "done"
	case trace.Opened:
		r.midSwap = false
	case trace.SegmentSwapped:
		r.swapped, r.mustList = append(r.swapped, e.Base), true
	case trace.SegmentDeleted, replica.Truncated:
		r.mustList = true
	case trace.SnapshotWritten:
		r.cluster.work += snapshotWork * int64(e.Producers)
	}
	r.markChanged()
}

func (r *Replica) state() event.LogState {
	offsets, err := r.Offsets()
	s := event.LogState{Broker: r.Name, Partition: r.Partition.Name(), Offsets: offsets,
		LastStable: offsets.HighWatermark, Unreadable: event.FailureOf(err).Reason,
		Segments: r.unreported.segments, AllWindows: r.unreported.allProducers}
	if r.cluster.HasTransactions() {
		s.LastStable = r.LastStable()
	}
	if s.MidSwap = r.midSwap; s.MidSwap {
		batches, _ := r.Batches() // Offsets has reported its error
		for _, b := range batches {
			s.AfterSwap = append(s.AfterSwap, describe(b, 0, true))
		}
	}
	log, ids := r.Log(), slices.Compact(r.unreported.producers)
	if log == nil {
		return s
	}
	if s.AllWindows {
		ids = log.ProducerIDs()
	}
	for _, id := range ids {
		w, ok := log.Window(id)
		batches := make([]producer.Appended, w.Len())
		for i := range batches {
			batches[i] = w.At(i)
		}
		s.Windows = append(s.Windows,
			event.Window{ProducerID: id, Forgotten: !ok, Epoch: w.Epoch(), Batches: batches})
	}
	return s
}

// PartitionNames returns the names of partitions, or nil for none.
func PartitionNames(partitions []*meta.Partition) (names []string) {
	for _, p := range partitions {
		names = append(names, p.Name())
	}
	return names
}
