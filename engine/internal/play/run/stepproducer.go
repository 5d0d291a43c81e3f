package run

import (
	"cmp"

	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// startProducer replaces any earlier run of that name, which ends as in a crash.
func (s *stepMode) startProducer(c *command) *Error {
	name := c.Get("NAME").Text
	old := s.producers[name]
	if old != nil && old.Txn != nil {
		old.Txn.Crash()
	}
	if c.Has("--transactional") {
		return s.startTransactor(c, name)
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

// producerOf returns the producer that a command names, or else the current one. It returns nil if
// there is no such producer.
func (s *stepMode) producerOf(c *command) *step.Producer {
	p := s.model.Producer(c.Get("--from").Text)
	if p == nil {
		return nil
	}
	return s.producers[p.Name]
}

func (s *stepMode) canSend(c *command, _ *model.Log) *Error {
	p := s.producerOf(c)
	if p == nil && c.Has("--from") {
		return s.unknownName(c, "producer", c.Get("--from").Text, errNoProducer, errMeantProducer)
	}
	if p != nil && p.Txn != nil {
		return s.canSendInTransaction(c, p.Txn)
	}
	isIdempotent := p != nil && p.Idempotent()
	for _, option := range []string{"--seq", "--epoch"} {
		if c.Has(option) && !isIdempotent {
			return s.impossible(c, errNeedsID, option)
		}
	}
	return nil
}

func (s *stepMode) send(c *command) *Error {
	return s.sendTo(c, s.partition(s.target().Partition))
}

// sendTo sends a command's records to the target's topic or, with --partition, to the target alone.
// If the script has no producer, it starts the default one.
func (s *stepMode) sendTo(c *command, target *meta.Partition) *Error {
	p := s.producerOf(c)
	if p == nil {
		p = s.step.NewProducer(defaultProducer, partition.AcksLeader, false)
		s.producers[p.Name] = p
	}
	var only *meta.Partition
	if c.Has("--partition") {
		only = target
	}
	send := p.Queue(c.Batch, target.Topic, only)
	send.Acks = int16(c.Number("--acks", int64(p.Acks)))
	if p.Txn != nil {
		return s.sendInTransaction(c, p.Txn, send)
	}
	return s.transmit(c, send)
}

func (s *stepMode) canResend(c *command, _ *model.Log) *Error {
	count := len(s.step.Sends())
	number := c.Get("N").N
	switch {
	case count == 0:
		return s.impossible(c, errNothingSent)
	case number > int64(count):
		return s.impossible(c, errNoSuchSend, number, count)
	}
	return nil
}

// resend repeats the send with the command's number, or else the last one.
func (s *stepMode) resend(c *command) *Error {
	sends := s.step.Sends()
	number := c.Number("N", int64(len(sends)))
	return s.transmit(c, sends[number-1])
}

// transmit sends the batches of a send with a command's faults, and keeps the results for expect.
// The first time, it also makes the batches.
func (s *stepMode) transmit(c *command, send *step.Send) *Error {
	p := s.producers[send.From]
	if send.Number > 0 {
		batches, err := p.Transmit(send, faultsOf(c))
		s.last.sent(send, batches)
		return s.failure(c, err)
	}
	batches, err := p.Dispatch(send, batchingOf(c), faultsOf(c))
	if err == nil {
		s.out.Dispatched(c)
	}
	s.last.sent(send, batches)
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

// deliver lets all delayed requests arrive, oldest first. For expect, it keeps the results of their
// batches, and the first error with which the coordinator has answered.
func (s *stepMode) deliver(c *command) *Error {
	var batches []*sim.Batch
	refusal := kerr.None
	for s.step.Delayed() > 0 && !s.out.Overflowed() {
		delivery, err := s.step.Deliver()
		refusal = cmp.Or(refusal, delivery.Err)
		if delivery.Request != nil {
			batches = append(batches, delivery.Request.Batches...)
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
		lastBatch := batches[len(batches)-1]
		s.last.sent(s.step.SendOf(lastBatch.Outgoing), batches)
	}
	if batches == nil || refusal != kerr.None {
		s.last.call = nil
		s.last.clientError = syntax.CodeName(refusal)
	}
	return nil
}
