package story

import (
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
)

// Observe applies an event to a model, and tells of it if that is the model of Begin. It has to do
// both, because a sentence may need the state before the event, and its changes that after it.
func (s *Story) Observe(m *model.Model, e event.Event) {
	if s.isOff() || m != s.model {
		m.SetObserver(nil)
		m.Apply(e)
		return
	}
	if s.kafka != nil {
		s.observeKafka(e)
		return
	}
	if _, isEnd := e.What.(event.Paused); !isEnd { // EndStep tells the rest of the time
		s.tick(e.TimeMs)
	}
	s.observe(e)
}

func (s *Story) observe(e event.Event) {
	s.unapplied = e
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
	if s.apply(nil); len(s.unapplied.Logs) > 0 {
		s.settle()
	}
}

// apply has the model take the event, unless it has already. The changes to logs go to an entry.
func (s *Story) apply(target *entry) {
	if e := s.unapplied; e.What != nil {
		s.target, s.unapplied.What, e.Logs = target, nil, nil
		s.model.Apply(e)
	}
}

// observeCluster tells an event that is not one broker's.
func (s *Story) observeCluster(p *partition, what any) {
	if changed, ok := what.(event.GroupChanged); ok {
		s.groupChanged(changed)
		return
	}
	switch s.apply(nil); what := what.(type) {
	case event.Message:
		s.message(what)
	case event.Parked:
		s.park(what.Request)
	case event.TimedOut:
		s.timedOut(what.MessageID)
	case event.PartitionCreated:
		s.created(s.model.Partition(s.unapplied.Partition))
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
	switch s.apply(nil); what := what.(type) {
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

// settle applies the states of logs that the event brings, each to the entry that touched it last.
func (s *Story) settle() {
	states := slices.Clone(s.unapplied.Logs)
	s.unapplied.Logs = nil
	for _, l := range s.touched {
		e, wasStable := l.latest, l.LastStable
		if l.latest = nil; e == nil {
			continue
		}
		i := slices.IndexFunc(states, func(state event.LogState) bool {
			return state.Broker == l.Name && state.Partition == l.partition.id
		})
		if s.target = e; i >= 0 {
			s.model.ApplyLog(states[i])
			states = slices.Delete(states, i, i+1)
		}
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
	s.touched, s.target = s.touched[:0], nil
	for _, state := range states {
		s.model.ApplyLog(state)
	}
}
