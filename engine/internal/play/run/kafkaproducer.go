package run

import (
	"kaenlog/engine/internal/play/kafka"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
)

var errProducerKilled = message{"{0} has been killed: start it again with producer {0}",
	"{0} ถูก kill ไปแล้ว ให้เริ่มใหม่ด้วย producer {0}"}

var errOwnedProducer = message{"{0} runs in the process of {1}: write kill {1}",
	"{0} ทำงานอยู่ใน process ของ {1} ให้เขียน kill {1}"}

func (s *kafkaMode) startProducer(c *command) *Error {
	settings, _ := c.ProducerSettings() // the parser has refused a conflict
	s.kafka.NewSender(c.Get("NAME").Text, settings, c.ClientConfig(nil)...)
	return nil
}

// senderOf returns the producer that a command names, or else the current one. If there is none,
// it starts the default one.
func (s *kafkaMode) senderOf(c *command) *kafka.Sender {
	p := s.model.Producer(c.Get("--from").Text)
	if p != nil {
		return s.kafka.Sender(p.Name)
	}
	settings, _ := meta.ResolveProducer(nil)
	return s.kafka.NewSender(defaultProducer, settings)
}

func (s *kafkaMode) canSend(c *command, _ *model.Log) *Error {
	from := c.Get("--from")
	if from.Given() && s.model.Producer(from.Text) == nil {
		return s.unknownName(c, "producer", from.Text, errNoProducer, errMeantProducer)
	}
	p := s.model.Producer(from.Text)
	stopsLoads := c.Name() == "load" && c.Rate() == 0
	if p != nil && !stopsLoads {
		if err := s.needRunningProducer(c, p.Name); err != nil {
			return err
		}
	}
	return s.needRoom(c, int64(len(c.Batch)))
}

func (s *kafkaMode) needRunningProducer(c *command, name string) *Error {
	if s.kafka.Sender(name).Killed() {
		return s.impossible(c, errProducerKilled, name)
	}
	return nil
}

func (s *kafkaMode) canKillProducer(c *command, name string) *Error {
	owner := s.kafka.Sender(name).Owner()
	if owner != "" {
		return s.impossible(c, errOwnedProducer, name, owner)
	}
	return s.needRunningProducer(c, name)
}

func (s *kafkaMode) send(c *command) *Error {
	target := s.partition(s.target().Partition)
	var chosen *meta.Partition // nil leaves the choice to the producer
	if c.Has("--partition") {
		chosen = target
	}
	firstNew := len(s.model.Records())
	s.senderOf(c).Send(c.Batch, target.Topic, chosen, faultsOf(c))
	s.last.handed(s.model.Records()[firstNew:])
	return nil
}

// load starts one load. With a rate of 0 it stops all loads that its options match.
func (s *kafkaMode) load(c *command) *Error {
	loads := s.kafka.Loads()
	topic := s.partition(s.target().Partition).Topic
	switch {
	case c.Rate() > 0:
		loads.Start(s.senderOf(c), topic, c.Rate(), int(c.Get("--keys").N))
	case c.Has("--topic"):
		loads.Stop(c.Get("--from").Text, topic)
	default:
		loads.Stop(c.Get("--from").Text, nil)
	}
	return nil
}

// fault adds a rule or, for "fault off", removes all rules.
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
