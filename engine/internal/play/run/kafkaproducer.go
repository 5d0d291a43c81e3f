package run

import (
	"kaenlog/engine/internal/play/kafka"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
)

func (s *kafkaMode) startProducer(c *command) *Error {
	settings, _ := c.ProducerSettings() // the parser has refused a conflict
	s.kafka.NewSender(c.Get("NAME").Text, settings)
	return nil
}

// senderOf returns the producer that a command names, or else the current one. Without any, it
// starts the default one.
func (s *kafkaMode) senderOf(c *command) *kafka.Sender {
	if p := s.model.Producer(c.Get("--from").Text); p != nil {
		return s.kafka.Sender(p.Name)
	}
	settings, _ := meta.ResolveProducer(nil)
	return s.kafka.NewSender(defaultProducer, settings)
}

func (s *kafkaMode) canSend(c *command, _ *model.Log) *Error {
	if from := c.Get("--from"); from.Given() && s.model.Producer(from.Text) == nil {
		return s.unknownName(c, "producer", from.Text, errNoProducer, errMeantProducer)
	}
	return s.needRoom(c, int64(len(c.Batch)))
}

func (s *kafkaMode) send(c *command) *Error {
	only, before := s.partition(s.target().Partition), len(s.model.Records())
	topic := only.Topic
	if !c.Has("--partition") {
		only = nil
	}
	s.senderOf(c).Send(c.Batch, topic, only, faultsOf(c))
	s.last.handed(s.model.Records()[before:])
	return nil
}

// load starts one load. With a rate of 0 it stops all that its options match.
func (s *kafkaMode) load(c *command) *Error {
	switch topic := s.partition(s.target().Partition).Topic; {
	case c.Rate() > 0:
		s.senderOf(c).Load(topic, c.Rate(), int(c.Get("--keys").N))
	case c.Has("--topic"):
		s.kafka.StopLoads(c.Get("--from").Text, topic)
	default:
		s.kafka.StopLoads(c.Get("--from").Text, nil)
	}
	return nil
}

func (s *kafkaMode) fault(c *command) *Error {
	if rule, ok := c.FaultRule(); ok {
		s.faults++
		s.kafka.AddFault(rule)
	} else {
		s.faults = 0
		s.kafka.LiftFaults()
	}
	return nil
}
