package scenario

import (
	"slices"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/producer"
)

func (s *Session) canResend(c *command, _ *sim.Replica) *Error {
	switch n := c.Get("N").N; {
	case len(s.sends) == 0:
		return s.impossible(c, errNothingSent)
	case n > int64(len(s.sends)):
		return s.impossible(c, errNoSuchSend, n, len(s.sends))
	}
	return nil
}

func (s *Session) resend(c *command) *Error {
	return s.transmit(c, s.sends[c.Number("N", int64(len(s.sends)))-1], resends)
}

// transmit makes a request for each leader of a send's batches, and prints the outcomes.
func (s *Session) transmit(c *command, one *sent, verb message) *Error {
	faults := sim.Faults{DropRequest: c.Get("--drop").Text == "request",
		DropAck: c.Get("--drop").Text == "ack", Keep: c.Get("--keep").N, Delay: c.Has("--delay")}
	if c.Has("--crash-after") {
		faults.CrashAfter = sim.Receive + sim.Stage(c.Get("--crash-after").N)
	}
	var outgoing []sim.Outgoing
	for _, b := range one.batches {
		outgoing = append(outgoing,
			sim.Outgoing{Partition: b.partition, Records: b.bytes, Transactor: one.transactor})
	}
	s.last.send, s.last.batches, s.last.fetchIsLast = one, nil, false
	s.last.memberError, s.last.call = "", nil
	for _, batches := range sim.ByLeader(outgoing) {
		for _, b := range batches {
			s.printSending(one.batchFor(b.Partition), verb)
		}
		fate := sim.Delivered
		switch {
		case faults.DropRequest:
			fate = sim.Dropped
		case faults.Delay:
			fate = sim.Delayed
		case !s.cluster.LeaderOf(batches[0].Partition).Up():
			fate = sim.Unreachable
		}
		r, err := one.from.SendRequest(batches, one.acks, faults)
		if err != nil {
			return s.failure(c, err)
		}
		s.printResult(r, one, fate)
		s.track(c, r, one)
	}
	slices.SortFunc(s.last.batches, func(a, b *sim.Batch) int {
		return int(a.Partition.Index - b.Partition.Index)
	})
	return nil
}

// printResult reports what has become of a request, from the events that are not explained yet.
func (s *Session) printResult(r *sim.Request, one *sent, fate sim.Fate) {
	s.step.request, s.step.explained = s.step.explained, len(s.step.events)
	for _, e := range s.step.events[s.step.request:] {
		s.printTxnEvent(e)
	}
	switch fate {
	case sim.Dropped:
		s.print("network", verbatim, s.words.RequestDropped())
	case sim.Delayed:
		s.print("network", verbatim, s.narrator().Held())
	case sim.Unreachable:
		s.printOn(r.Node, "broker", brokerDown)
	default:
		for _, b := range r.Batches {
			s.printDecision(b, one.batchFor(b.Partition))
			s.printWrite(b)
		}
	}
	s.printAcks(r)
}

func (s *Session) printSending(one *sentBatch, verb message) {
	b, from, seq := one.bytes, one.from, ""
	if b.HasProducerID() {
		seq = ", seq " + producer.Range(b.BaseSequence(), b.LastSequence())
		if epoch := b.ProducerEpoch(); max(epoch, from.Epoch) > 0 {
			seq = ", epoch " + itoa(int64(epoch)) + seq
		}
	}
	if b.HasProducerID() && b.ProducerID() != from.ID {
		seq = s.say(oldID, b.ProducerID()) + seq
	}
	s.printAt(s.cluster.LeaderOf(one.partition), "producer", verb, from.name, one.label(),
		int64(b.Count()), seq, len(b), narration.Acks(one.acks))
}

// printAcks says what the producer has heard of a request, and reports a crash in its place.
func (s *Session) printAcks(r *sim.Request) {
	if r.Batches[0].Reached == sim.NoStage && !r.Delayed {
		s.emit(r.Node, nil, event{"request-lost", "correlationId", int64(r.CorrelationID)})
	}
	if r.Crashed && r.State != sim.Done {
		s.printCrash(r.Node, r.Unsynced, r.Kept)
	}
	for _, b := range r.Batches {
		s.printAt(replicaOf(b), "ack", verbatim, s.ack(b))
	}
	if r.Crashed && r.State == sim.Done {
		s.printCrash(r.Node, r.Unsynced, r.Kept)
	}
}

// track remembers a request for expect, for the JSON, and for the end of its wait.
func (s *Session) track(c *command, r *sim.Request, one *sent) {
	if r.State == sim.Pending || r.Delayed {
		s.waiting[r] = one
	}
	for _, b := range r.Batches {
		part := one.batchFor(b.Partition)
		if part.noteAck(b); b.Written.Size > 0 {
			part.stored = true
			s.writes[b.Partition] = append(s.writes[b.Partition],
				write{part, b.Partition.Epoch, b.Assigned.Base, b.Assigned.Last})
			if b.Partition == s.cluster.Leader().Partition { // the step's brokers describe only that
				s.origins[origin{b.Partition.Epoch, b.Assigned.Base}] = one.number
			}
		}
		s.last.batches = append(s.last.batches, b)
		s.describeEach(b.Partition, "request", "requests",
			func() jsonenc.Object { return s.sendJSON(c, part, b) })
	}
}

// replicaOf returns the replica that a batch was sent to.
func replicaOf(b *sim.Batch) *sim.Replica { return b.Node.Replica(b.Partition) }
