package story

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/trace"
)

// Observe takes the next event. It ignores those of a cluster that is not the one of Begin.
func (s *Story) Observe(e sim.Event) {
	if s.isOff() || e.Node != nil && e.Node != s.cluster.Nodes()[e.Node.ID] {
		return
	}
	s.tick()
	p := s.partitions[e.Partition]
	switch what := e.Event.(type) {
	case *sim.Message:
		s.settle()
		s.message(what)
	case sim.Parked:
		s.settle()
		s.park(what.Request)
	case sim.GroupEvent:
		s.settle()
		s.groupEvent(what)
	case sim.MemberEvent:
		s.settle()
		s.memberEvent(what)
	case sim.TxnEvent, sim.OffsetsMarked, sim.Call, sim.TxnFailed, sim.Unstable:
		s.settle()
		s.observeTransaction(p, what)
	case sim.Positioned:
		s.positioned(p, what)
	case sim.Committed:
		s.committed(what)
	case sim.CoordinatorRestarted:
		s.coordinatorRestarted(what)
	case sim.TimedOut:
		s.timedOut(what.MessageID)
	case sim.ClientStarted:
		s.producerStarted(what)
	case *sim.Fetched:
		s.fetched(p.replicas[e.Node.ID], what)
		s.settle()
	case sim.PartitionCreated:
		s.created(e.Partition)
	case sim.Elected:
		s.settle()
		s.elected(p, what)
	case sim.ISRChanged:
		s.isrChanged(p, what)
	case sim.Isolation:
		s.isolated(s.broker(e.Node.ID), what.Isolated)
	case sim.Starting:
		s.starting(s.broker(e.Node.ID))
	case sim.Started:
		s.started(s.broker(e.Node.ID))
	case sim.Stopped:
		s.stopped(s.broker(e.Node.ID))
	case sim.PowerCut:
		s.crashed(s.broker(e.Node.ID))
	case sim.Damaged:
		s.damaged(p.replicas[e.Node.ID])
	case sim.LookedUp:
		s.lookedUp(p.replicas[e.Node.ID], what)
	default:
		if e.Node != nil && p != nil {
			s.observeLog(p.replicas[e.Node.ID], e.Event)
		}
	}
}

func (s *Story) observeTransaction(p *partition, e trace.Event) {
	switch what := e.(type) {
	case sim.TxnEvent:
		s.transactionChanged(what.Event)
	case sim.OffsetsMarked:
		s.offsetsMarked(what.WriteMarker)
	case sim.Call:
		s.called(what)
	case sim.TxnFailed:
		s.transactionFailed(what)
	case sim.Unstable:
		s.unstable(p, what)
	}
}

// touch has the next settle look at a log, and give what it finds to an event.
func (s *Story) touch(e *event, l *log) {
	if l.latest == nil {
		s.touched = append(s.touched, l)
	}
	l.latest = e
}

// settle asks the brokers for what their events do not say. It must not be called for an event of a
// log, which comes with the log's lock held.
func (s *Story) settle() {
	for _, l := range s.touched {
		e := l.latest
		if l.latest = nil; e == nil {
			continue
		}
		if l.compaction != nil {
			s.compacted(l)
		}
		s.readSegments(e, l)
		offsets, err := l.Offsets()
		if err != nil { // a log that cannot be opened has no readable record
			offsets = sim.Offsets{Start: l.offsets.Start, End: l.offsets.Start,
				HighWatermark: l.offsets.Start}
		}
		s.setOffsets(e, l, offsets)
		s.settleTransactions(e, l)
		for _, change := range l.appends {
			s.readWindow(change.event, l, change.producerID)
		}
		if l.allWindows != nil {
			s.readWindows(l.allWindows, l)
		}
		l.appends, l.allWindows, l.cutting = l.appends[:0], nil, nil
		s.review(e, l.partition)
	}
	s.touched = s.touched[:0]
}

// readSegments compares the end of the log with the files. A crash or damage changes nothing else.
func (s *Story) readSegments(e *event, l *log) {
	files := l.Segments()
	if len(files) == 0 {
		return
	}
	last := files[len(files)-1]
	for len(l.segments) > 0 && l.active().Base > last.Base {
		s.dropLastSegment(e, l)
	}
	if len(l.segments) == 0 || l.active().Base < last.Base {
		s.addSegment(e, l, last)
	}
	if last.Size < l.active().Size {
		s.cut(e, l, last.Size)
	}
	s.resize(e, l, l.active(), last.Size, l.active().Synced)
	if last.Synced > l.active().Synced {
		s.sync(e, l, last.Synced)
	}
}
