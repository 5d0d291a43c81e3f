package story

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/transcript"
	"kaenlog/engine/trace"
)

// updateRows brings the tables up to date in Kafka mode, after the model has had an event.
func (s *Story) updateRows(e *entry, ev event.Event) {
	p, b := s.partitions[ev.Partition], s.model.Broker(ev.Broker)
	switch what := ev.What.(type) {
	case event.Started, event.Stopped, event.Killed, event.PowerCut, event.Wiped:
		e.loss = s.say("{0} lost it from its disk", "หายไปจาก disk ของ {0}", s.brokerTitle(b.Name))
		if _, isCut := what.(event.PowerCut); isCut {
			e.loss = s.say("{0} lost power before it was on disk", "{0} ไฟดับก่อนจะเขียนลง disk",
				s.brokerTitle(b.Name))
		}
		s.setUp(e, s.broker(b.ID), b.Up)
		for _, l := range s.broker(b.ID).logs {
			if b.Up || b.Wiped {
				l.swapStep = ""
			}
			s.set(e, l.row(), "swap", orNull(l.swapStep))
			for _, c := range s.copiesBetween(l, l.Start, l.End) {
				logRows{s}.update(c)
			}
			s.review(e, l.partition)
		}
		s.showCluster(e)
	case event.PartitionChanged:
		p.leader = p.replicas[p.Leader.ID]
		e.loss = s.say("{0} became the leader without it", "{0} ขึ้นเป็น leader โดยไม่มีสำเนา",
			s.brokerTitle(p.Leader.Name))
		s.set(e, p.row(), "unreadable", s.whyClosed(p))
		s.showCluster(e)
		s.showGroups(e)
	case event.PartitionCreated, event.Learned, event.Isolation, event.Stopping, event.BrokerChanged,
		event.ControllerPower:
		s.showCluster(e)
		s.showGroups(e)
	case event.LeaderLearned:
		a, leader := s.actor(e, what.Client), s.actors[event.Actor{Role: event.BrokerRole,
			Name: what.Leader}]
		s.show(e, row{"routes", a.id + "/" + p.id},
			"actor", a.id, "partition", p.id, "leader", leader.ref())
	case trace.Written:
		if l := p.replicas[b.ID]; !l.IsCopying() && !l.Leads() {
			e.loss = s.say("{0} wrote it when it was no longer the leader",
				"{0} เขียนไว้ตอนที่ไม่ได้เป็น leader แล้ว", s.brokerTitle(b.Name))
		}
	case trace.Truncated, trace.SegmentDeleted, replica.Truncated:
		e.loss = s.say("{0} cut it off its log", "{0} ตัดออกจาก log", s.brokerTitle(b.Name))
	default:
		s.updateProducer(e, p, ev.What)
		s.updateConsumer(e, p, ev.What)
	}
	if p != nil {
		s.review(e, p)
	}
	for _, state := range ev.Logs {
		l := s.logOf(s.model.Log(state.Broker, state.Partition))
		if s.review(e, l.partition); state.AllWindows {
			s.showWindows(e, l)
		}
		for _, w := range state.Windows {
			s.showWindow(e, l, w.ProducerID)
		}
	}
}

// showCluster reports what the controller has decided, and what the brokers believe.
func (s *Story) showCluster(e *entry) {
	s.show(e, row{"controllers", "controller"}, "up", !s.model.ControllerDown)
	for _, b := range s.model.Brokers {
		s.show(e, s.broker(b.ID).row(), "isolated", b.Isolated, "cutOff", b.CutOff, "fenced", b.Fenced,
			"stopping", b.Stopping, "stopped", b.Stopped, "killed", b.Killed)
	}
	for _, each := range s.model.Partitions {
		p := s.partitions[each.Name]
		s.show(e, p.row(), "leader", p.leader.broker.id, "leaderless", p.Leaderless,
			"epoch", int64(p.Epoch), "isr", s.brokerIDs(p.ISR), "elr", s.brokerIDs(p.ELR))
		s.showRoles(e, p)
	}
}

func (s *Story) updateProducer(e *entry, p *partition, what any) {
	named := func(name string) *actor {
		return s.actor(e, event.Actor{Role: event.ProducerRole, Name: name})
	}
	if o := s.model.Outgoing(what); o != nil {
		s.showOutgoing(e, o)
	}
	switch what := what.(type) {
	case event.ProducerStarted:
		s.setProducerID(e, named(what.Name), batch.NoProducerID)
	case event.ProducerState:
		s.setProducerID(e, named(what.Name), what.ID)
	case event.RecordsQueued:
		for _, queued := range what.Records {
			r := s.newRecord(s.model.Record(queued.ID), nil)
			s.name(r, r.Key, r.Value)
			s.kafka.handed = append(s.kafka.handed, r)
			s.add(e, r.row(), append(transcript.AppendRecord(nil, r.Key, r.Value), "name", r.short,
				"producer", named(what.From).id, "partition", "", "timeMs", r.SentMs, "sequence", nil,
				"acknowledged", false, "unreadable", s.explain(r))...)
		}
	case event.RecordBuffered:
		r := s.record(s.model.Record(what.Record))
		r.partition = p
		s.set(e, r.row(), "partition", p.id)
	case event.BatchCreated:
		s.showSequences(e, s.model.Batch(what.ID))
	case event.BatchRenumbered:
		s.showSequences(e, s.model.Batch(what.Batch))
	case event.Completed:
		for _, id := range what.Records {
			r := s.record(s.model.Record(id))
			if s.set(e, r.row(), "completedMs", s.nowMs); r.Failed() {
				s.set(e, r.row(), "exception", what.Exception.Name)
			} else {
				s.acknowledge(e, []*record{r})
			}
			s.showJourney(e, r)
		}
	}
}

// showJourney tells the way of a record that has not simply arrived. Its events may all be traffic.
func (s *Story) showJourney(e *entry, r *record) {
	if s.kafka == nil {
		return
	}
	isAbsent := isMissing(r.why) || r.why == model.Damaged || r.why == model.NotWritten
	if !r.Failed() && !isAbsent && r.Outgoing.Attempts == 1 && s.shown[r.row()] == nil {
		return
	}
	text := s.kafka.reporter.Journey(r.Record, r.short)
	switch why := s.words.Clause(r.loss); r.why {
	case model.WasLost:
		text += s.say(" It is lost: {0}.", " แต่หายเพราะ{0}", why)
	case model.NotOnLeader:
		text += s.say(" The leader lacks it: {0}.", " แต่ leader ไม่มีสำเนา เพราะ{0}", why)
	}
	s.show(e, r.row(), "journey", text)
}

func (s *Story) showSequences(e *entry, b *model.Batch) {
	for i := 0; b.Producer.ID != batch.NoProducerID && i < len(b.Records); i++ {
		s.set(e, s.record(b.Records[i]).row(),
			"sequence", int64(batch.IncrementSequence(b.Producer.BaseSequence, int32(i))))
	}
}

func (s *Story) updateConsumer(e *entry, p *partition, what any) {
	switch what := what.(type) {
	case event.ConsumerStarted:
		s.actor(e, event.Actor{Role: event.CoordinatorRole})
		a := s.actor(e, event.Actor{Role: event.ConsumerRole, Name: what.Name})
		s.resetConsumer(e, a)
		if s.set(e, a.row(), "up", true); what.IsMember {
			s.enrol(a, s.model.Run(what.Consumer))
		}
	case event.ConsumerKilled:
		s.consumerEnded(e, s.consumer(what.Consumer.Name))
	case event.ConsumerExited:
		s.consumerEnded(e, s.consumer(what.Consumer.Name))
	case event.Positioned:
		s.setPosition(e, s.consumer(what.Consumer.Name), p, what.Offset)
	case event.Polled:
		a := s.consumer(what.Consumer.Name)
		for c := range s.model.Delivered(what.Fetch, what.Position) {
			s.readOf(e, a, &recordCopy{Copy: c, record: s.record(c.Record)}, true)
		}
		s.setPosition(e, a, s.partitions[what.Fetch.Partition], what.Position)
		return
	case event.Processed:
		s.showWork(e, s.consumer(what.Consumer.Name))
		return
	case event.Message:
		c, ok := what.Body.(event.Commit)
		if !ok {
			return
		}
		for _, at := range s.partitionsOf(c.Partitions) {
			if g := s.model.Run(c.Consumer).Group; g.Committed(at.Partition) >= 0 {
				s.showCommit(e, position{g.Name, at}, g.Committed(at.Partition))
			}
		}
	case event.Membership:
		if m := s.consumer(what.Member.Name).member; m != nil {
			m.isJoining = m.State == event.InJoin || m.State == event.InSync
			m.hasAsked = m.hasAsked || m.isJoining
		}
	case event.GroupChanged, event.CoordinatorRestarted, event.RateChanged:
	default:
		return
	}
	s.showGroups(e)
}

func (s *Story) consumerEnded(e *entry, a *actor) {
	s.set(e, a.row(), "up", false)
	s.forgetPolled(e, a)
	s.forgetPositions(e, a)
	for _, r := range s.model.Consumer(a.name).Skipped {
		s.set(e, a.reader.reads[r].row(), "skipped", true)
	}
}
