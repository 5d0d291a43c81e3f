package run

import (
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
)

func (s *runner) startSender(c *command) *Error {
	settings, _ := c.ProducerSettings() // the parser has refused a conflict
	s.pool.NewSender(c.Get("NAME").Text, settings)
	return nil
}

// senderOf returns the producer that a command names, or else the current one. Without any, it
// starts the default one.
func (s *runner) senderOf(c *command) *client.Sender {
	if p := s.model.Producer(c.Get("--from").Text); p != nil {
		return s.pool.Sender(p.Name)
	}
	settings, _ := meta.ResolveProducer(nil)
	return s.pool.NewSender(defaultProducer, settings)
}

func (s *runner) canHandOver(c *command, _ *model.Log) *Error {
	if from := c.Get("--from"); from.Given() && s.model.Producer(from.Text) == nil {
		return s.unknownName(c, "producer", from.Text, errNoProducer, errMeantProducer)
	}
	return s.needRoom(c, int64(len(c.Batch)))
}

func (s *runner) handOver(c *command) *Error {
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
func (s *runner) load(c *command) *Error {
	switch topic := s.partition(s.target().Partition).Topic; {
	case c.Rate() > 0:
		s.senderOf(c).Load(topic, c.Rate(), int(c.Get("--keys").N))
	case c.Has("--topic"):
		s.pool.StopLoads(c.Get("--from").Text, topic)
	default:
		s.pool.StopLoads(c.Get("--from").Text, nil)
	}
	return nil
}

func (s *runner) fault(c *command) *Error {
	if rule, ok := c.FaultRule(); ok {
		s.faults++
		s.cluster.AddFault(rule)
	} else {
		s.faults = 0
		s.cluster.LiftFaults()
	}
	return nil
}
