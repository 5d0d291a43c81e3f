package run

import (
	"cmp"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

func (s *stepMode) startProducer(c *command) *Error {
	name := c.Get("NAME").Text
	if old := s.producers[name]; old != nil && old.Txn != nil {
		old.Txn.Crash()
	}
	if c.Has("--transactional") {
		t, err := s.step.NewTransactor(name, transactionalID(c))
		if err == nil {
			s.producers[name] = t.Producer
			err = s.last.called(t.Init())
		}
		return s.failure(c, err)
	}
	acks := partition.AcksLeader
	if c.Has("--acks") {
		acks = int16(c.Get("--acks").N)
	} else if c.Has("--idempotent") {
		acks = partition.AcksAll // as Kafka's clients require
	}
	s.producers[name] = s.step.NewProducer(name, acks, c.Has("--idempotent"))
	return nil
}

// sender returns the producer that a command names, or else the current one. It may be nil.
func (s *stepMode) sender(c *command) *step.Producer {
	if p := s.model.Producer(c.Get("--from").Text); p != nil {
		return s.producers[p.Name]
	}
	return nil
}

func (s *stepMode) canSend(c *command, _ *model.Log) *Error {
	p := s.sender(c)
	if p == nil && c.Has("--from") {
		return s.unknownName(c, "producer", c.Get("--from").Text, errNoProducer, errMeantProducer)
	}
	if p != nil && p.Txn != nil {
		return s.canSendInTransaction(c, p)
	}
	for _, name := range []string{"--seq", "--epoch"} {
		if c.Has(name) && (p == nil || !p.Idempotent()) {
			return s.impossible(c, errNeedsID, name)
		}
	}
	return nil
}

func (s *stepMode) send(c *command) *Error { return s.sendTo(c, s.partition(s.target().Partition)) }

// sendTo sends a command's records to a partition's topic or, with --partition, to that partition.
func (s *stepMode) sendTo(c *command, to *meta.Partition) *Error {
	p, topic := s.sender(c), to.Topic
	if p == nil {
		p = s.step.NewProducer(defaultProducer, partition.AcksLeader, false)
		s.producers[p.Name] = p
	}
	if !c.Has("--partition") {
		to = nil
	}
	one := p.Queue(c.Batch, topic, to)
	one.Acks = int16(c.Number("--acks", int64(p.Acks)))
	if p.Txn != nil {
		return s.sendInTransaction(c, one)
	}
	return s.transmit(c, one)
}

func (s *stepMode) canResend(c *command, _ *model.Log) *Error {
	switch n := c.Get("N").N; {
	case len(s.step.Sends()) == 0:
		return s.impossible(c, errNothingSent)
	case n > int64(len(s.step.Sends())):
		return s.impossible(c, errNoSuchSend, n, len(s.step.Sends()))
	}
	return nil
}

func (s *stepMode) resend(c *command) *Error {
	sends := s.step.Sends()
	return s.transmit(c, sends[c.Number("N", int64(len(sends)))-1])
}

// transmit sends a send's batches with a command's faults, and makes them if it is the first time.
func (s *stepMode) transmit(c *command, one *step.Send) *Error {
	faults := faultsOf(c)
	var batches []*sim.Batch
	var err error
	p := s.producers[one.From]
	if one.Number > 0 {
		batches, err = p.Transmit(one, faults)
	} else {
		batches, err = p.Dispatch(one, batchingOf(c), faults)
		if err == nil {
			s.out.Dispatched(c)
		}
	}
	s.last.sent(one, batches)
	return s.failure(c, err)
}

func batchingOf(c *command) step.Batching {
	how := step.Batching{SpacingMs: c.Get("--spacing").N}
	if c.Has("--epoch") {
		epoch := int16(c.Get("--epoch").N)
		how.Epoch = &epoch
	}
	if c.Has("--seq") {
		sequence := int32(c.Get("--seq").N)
		how.Sequence = &sequence
	}
	return how
}

func (s *stepMode) canDeliver(c *command, _ *model.Log) *Error {
	if s.step.Delayed() == 0 {
		return s.impossible(c, errNothingDelayed)
	}
	return nil
}

// deliver leaves for expect the batches that it has brought, or else an error of the coordinator.
func (s *stepMode) deliver(c *command) *Error {
	var batches []*sim.Batch
	refusal := kerr.None
	for s.step.Delayed() > 0 && !s.out.Overflowed() {
		d, err := s.step.Deliver()
		refusal = cmp.Or(refusal, d.Err)
		if d.Request != nil {
			batches = append(batches, d.Request.Batches...)
		}
		if err == nil {
			err = s.step.Settle()
		}
		s.out.Effects()
		if err != nil {
			return s.failure(c, err)
		}
	}
	if batches != nil {
		s.last.sent(s.step.SendOf(batches[len(batches)-1].Outgoing), batches)
	}
	if batches == nil || refusal != kerr.None {
		s.last.call = nil
		s.last.clientError = syntax.CodeName(refusal)
	}
	return nil
}
