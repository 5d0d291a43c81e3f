package story

import (
	"cmp"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/view/model"
)

// Before looks at the model before the driver applies an event to it.
func (s *Story) Before(e event.Event) {
	if s == nil {
		return
	}
	s.isFollowing = !s.isOff()
	if !s.isFollowing {
		return
	}
	s.target = nil
	if s.kafka != nil {
		s.waitedMs += e.TimeMs - s.nowMs
		s.passSeconds(e.TimeMs)
		if !s.isAboutFiles(e.What) {
			s.before.changes = len(s.kafka.changed)
			s.target, s.kafka.records = &s.kafka.entry, s.kafka.records[:0]
			return
		}
		s.endTraffic()
	} else if _, isEnd := e.What.(event.Paused); !isEnd { // EndStep tells the rest of the time
		s.tick(e.TimeMs)
	}
	if changed, ok := e.What.(event.GroupChanged); ok {
		s.before.group = s.groupNamed(changed.Group.Name).State
	}
	if p := s.partitions[e.Partition]; p != nil && e.Broker != "" {
		l := p.replicas[s.model.Broker(e.Broker).ID]
		s.before = snapshot{active: l.Active(), segments: len(l.Segments),
			highWatermark: l.HighWatermark, hasTail: len(l.Tail) > 0}
		if _, ok := e.What.(event.Rewritten); ok {
			s.before.emptyBatches = l.emptyBatches()
		}
	}
}

// snapshot is what sentences need to know of the state before an event.
type snapshot struct {
	active                          event.Segment
	segments, emptyBatches, changes int
	highWatermark                   int64
	hasTail                         bool
	group                           group.State
}

// LogObserver returns the observer to pass to Model.Apply between Before and After. It may be nil.
func (s *Story) LogObserver() model.LogObserver {
	if s == nil || !s.isFollowing {
		return nil
	}
	return logRows{s}
}

// After describes an event that the driver has applied to the model.
func (s *Story) After(e event.Event) {
	if s == nil || !s.isFollowing {
		return
	}
	if s.kafka != nil {
		s.observeKafka(e)
	} else {
		s.observe(e)
	}
}

func (s *Story) observe(e event.Event) {
	s.current = e
	switch p := s.partitions[e.Partition]; e.What.(type) {
	case event.Message, event.Parked, event.GroupChanged, event.MemberEvent, event.Elected,
		event.TxnChanged, event.OffsetsMarked, event.Call, event.TxnFailed, event.Unstable:
		s.settle()
		s.observeCluster(p, e.What)
	default:
		if e.Broker == "" {
			s.observeCluster(p, e.What)
		} else if id := s.model.Broker(e.Broker).ID; p == nil {
			s.observeBroker(s.broker(id), e.What)
		} else {
			s.observeLog(p.replicas[id], e.What)
		}
	}
	if len(e.Logs) > 0 {
		s.settle()
	}
	s.flush()
}

// claim moves the changes that the current event has made to a log to an entry.
func (s *Story) claim(e *entry, l *log) {
	for _, c := range l.unclaimed.changed {
		if e.draft != nil {
			e.draft.changed = append(e.draft.changed, c)
		} else {
			s.write(e, c)
		}
	}
	e.records = append(e.records, l.unclaimed.records...)
	l.unclaimed, l.shownStable = draft{}, l.LastStable
}

// flush moves the changes that no entry has claimed to the last entry.
func (s *Story) flush() {
	for _, l := range s.changedLogs {
		if s.kafka != nil {
			s.claim(&s.kafka.entry, l)
		} else {
			s.claim(cmp.Or(s.lastKept(), &entry{}), l)
		}
	}
	s.changedLogs = s.changedLogs[:0]
}

// observeCluster tells an event that is not one broker's.
func (s *Story) observeCluster(p *partition, what any) {
	if changed, ok := what.(event.GroupChanged); ok {
		s.groupChanged(changed)
		return
	}
	switch what := what.(type) {
	case event.Message:
		s.message(what)
	case event.Parked:
		s.park(what.Request)
	case event.TimedOut:
		s.timedOut(what.MessageID)
	case event.PartitionCreated:
		s.created(s.model.Partition(s.current.Partition))
	case event.Elected:
		s.elected(p, what)
	case event.ISRChanged:
		s.isrChanged(p, what)
	case event.ProducerStarted:
		s.producerStarted(what)
	case event.RecordsQueued:
		s.isPartitioning, s.queued = what.Partitioned, what.Records
	case event.ConsumerStarted:
		s.consumerStarted(what)
	case event.Subscribed:
		if what.AtStart {
			s.skipped(s.consumer(what.Consumer.Name))
		}
	case event.ConsumerExited:
		s.forgetPolled(s.lastKept(), s.consumer(what.Consumer.Name))
		s.skipped(s.consumer(what.Consumer.Name))
	case event.Positioned:
		s.positioned(p, what)
	case event.Unstable:
		s.unstable(p, what)
	case event.Polled:
		s.polled(p, what)
	case event.Processed:
		s.processed(what)
	case event.Committed:
		s.committed(what)
	case event.MemberEvent:
		s.memberEvent(what)
	case event.CoordinatorRestarted:
		s.coordinatorRestarted(what)
	case event.Compacted:
		s.compactedOffsets(what.Kept, what.Superseded)
	case event.TxnChanged:
		s.transactionChanged(what.Event)
	case event.OffsetsMarked:
		s.offsetsMarked(what)
	case event.Call:
		s.called(what)
	case event.TxnFailed:
		s.transactionFailed(what)
	}
}

func (s *Story) observeBroker(a *actor, what any) {
	switch what := what.(type) {
	case event.Isolation:
		s.isolated(a, what.Isolated)
	case event.Starting:
		s.starting(a)
	case event.Started:
		s.started(a)
	case event.Stopped:
		s.stopped(a)
	case event.PowerCut:
		s.crashed(a)
	}
}

// touch has the next settle look at a log, and give what it finds to an event.
func (s *Story) touch(e *entry, l *log) {
	if l.latest == nil {
		s.touched = append(s.touched, l)
	}
	l.latest = e
}

// settle shows the states of logs that the event brings, each to the entry that touched it last.
func (s *Story) settle() {
	for _, l := range s.touched {
		e, wasStable := l.latest, l.shownStable
		if l.latest = nil; e == nil {
			continue
		}
		s.claim(e, l)
		if s.model.HasTransactions && e.kind == "high-watermark" && l.Leads() {
			s.sayStable(e, l, wasStable)
		}
		for _, change := range l.appends {
			s.showWindow(change.event, l, change.producerID)
		}
		if l.allWindows != nil {
			s.showWindows(l.allWindows, l)
		}
		l.appends, l.allWindows, l.cutting = l.appends[:0], nil, nil
		s.review(e, l.partition)
	}
	s.touched = s.touched[:0]
	s.flush()
}
