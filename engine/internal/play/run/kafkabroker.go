package run

import (
	"cmp"
	"slices"
	"strings"

	"kaenlog/engine/internal/play/kafka"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

var (
	errNoLeader = message{"{0} has no leader: restart a broker or elect --unclean, and wait",
		"{0} ไม่มี leader ให้ restart broker หรือ elect --unclean แล้ว wait ก่อน"}
	errControllerDown = message{"the controller is already down: restart controller starts it",
		"controller ดับอยู่แล้ว เปิดใหม่ได้ด้วย restart controller"}
	errRestartWhich = message{"{1} leads now, so name the broker: restart {0} or restart {1}",
		"ตอนนี้ {1} เป็น leader ให้ระบุ broker ด้วย เช่น restart {0} หรือ restart {1}"}
	errKillController = message{
		"kill takes a broker or a client: for controller, write crash controller",
		"kill ใช้ได้กับ broker หรือ client เท่านั้น สำหรับ controller ให้เขียน crash controller"}
	errNoProcess = message{
		"there is no broker or client {0}: name one of {1}, or write kill alone for the leader of {2}",
		"ไม่มี broker หรือ client ชื่อ {0} ให้เลือกจาก {1} หรือเขียนแค่ kill ถ้าหมายถึง leader ของ {2}"}
	errKillCoordinator = message{
		"the coordinator is one of the brokers: name that broker, as in kill {0}",
		"coordinator คือ broker ตัวหนึ่ง ให้ระบุชื่อ broker นั้น เช่น kill {0}"}
	errKillWhich = message{"{0} is both a broker and a consumer: give the consumer another name",
		"{0} เป็นชื่อของทั้ง broker และ consumer ให้ตั้งชื่อ consumer ใหม่"}
)

// broker returns the broker that the running command acts on.
func (s *kafkaMode) broker() *kafka.Broker { return s.kafka.Brokers()[s.target().ID] }

func (s *kafkaMode) canFetchFromLeader(c *command, l *model.Log) *Error {
	if s.partition(l.Partition).Leader != l.ID {
		return s.impossible(c, errNoLeader, l.Partition.Name)
	}
	if c.Has("--from") {
		return cmp.Or(s.needLoop(c, l), s.canFetch(c, l))
	}
	return nil
}

func (s *kafkaMode) stop(c *command) *Error { return s.failure(c, s.broker().Shutdown()) }

// canKill checks a kill of the target broker or, if the command has a NAME, of a client. For the
// name of anything else, the error says which command to use.
func (s *kafkaMode) canKill(c *command, l *model.Log) *Error {
	name := c.Get("NAME").Text
	hasName := func(b *model.Broker) bool { return b.Name == name }
	switch {
	case name == "":
		return s.needUp(c, l)
	case slices.ContainsFunc(s.model.Brokers, hasName):
		return s.impossible(c, errKillWhich, name)
	case s.killsProducer(name):
		return s.canKillProducer(c, name)
	case s.consumers[name] != nil:
		return s.needLoop(c, l)
	case name == syntax.Controller:
		return s.impossible(c, errKillController)
	case name == syntax.Coordinator:
		return s.impossible(c, errKillCoordinator, s.model.CoordinatorsBroker().Name)
	}
	mayMeanConsumer := s.model.Group(name) != nil || option.Near(name, s.names("consumer")) != nil
	if mayMeanConsumer {
		return s.needLoop(c, l)
	}
	choices := strings.Join(s.names("process"), ", ")
	return s.impossible(c, errNoProcess, name, choices, l.Partition.Name)
}

// killsProducer reports whether kill means a producer by a name. A running consumer comes first.
func (s *kafkaMode) killsProducer(name string) bool {
	consumer := s.consumers[name]
	return s.kafka.Sender(name) != nil && (consumer == nil || consumer.Ended())
}

func (s *kafkaMode) kill(c *command) *Error {
	name := c.Get("NAME")
	if s.killsProducer(name.Text) {
		s.kafka.Sender(name.Text).Kill()
		return nil
	}
	if name.Given() {
		s.spendOnHeld(name.Text)
		s.consumers[name.Text].Kill()
		return nil
	}
	return s.failure(c, s.broker().Kill())
}

// canCrash allows a crash after stop or kill, since the machine still runs.
func (s *kafkaMode) canCrash(c *command, l *model.Log) *Error {
	isController := c.Broker().Text == syntax.Controller
	switch {
	case isController && !s.kafka.ControllerUp():
		return s.impossible(c, errControllerDown)
	case !isController && !s.broker().Powered():
		return s.needUp(c, l)
	}
	return nil
}

func (s *kafkaMode) crash(c *command) *Error {
	if c.Broker().Text == syntax.Controller {
		s.kafka.CrashController()
		return nil
	}
	return s.crashBroker(c)
}

// canRestart refuses a restart without a name if the leader is up and another broker is down or
// stopping. It would restart the leader, but the script may mean the broker that led before.
func (s *kafkaMode) canRestart(c *command, l *model.Log) *Error {
	if c.Broker().Given() || !l.Up {
		return nil
	}
	for _, b := range s.model.Brokers {
		isDownOrStopping := !b.Up || b.Stopping
		if isDownOrStopping && b != l.Broker {
			return s.impossible(c, errRestartWhich, b.Name, l.Name)
		}
	}
	return nil
}

func (s *kafkaMode) restart(c *command) *Error {
	if c.Broker().Text == syntax.Controller {
		return s.failure(c, s.kafka.RestartController())
	}
	return s.failure(c, s.broker().Restart(c.Has("--blank")))
}

func (s *kafkaMode) canIsolate(c *command, l *model.Log) *Error {
	if c.Has("--controller") {
		return nil
	}
	return s.needBrokers(c, l)
}

func (s *kafkaMode) isolate(c *command) *Error {
	if c.Has("--controller") {
		s.broker().CutOff()
	} else {
		s.broker().Isolate()
	}
	return nil
}

// heal ends the isolation and the slowness of the named broker, or of all if none is named.
func (s *kafkaMode) heal(c *command) *Error {
	for _, b := range s.kafka.Brokers() {
		if b == s.broker() || !c.Has("BROKER") {
			b.Heal()
		}
	}
	return nil
}

func (s *kafkaMode) slow(c *command) *Error {
	s.broker().Slow(c.Get("DURATION").N)
	return nil
}

// elect holds an election in each target partition, and saves the first failure for expect. As with
// kafka-leader-election, ELECTION_NOT_NEEDED is only a failure if no partition needs an election.
func (s *kafkaMode) elect(c *command) *Error {
	firstFailure := kerr.None
	wasNeeded := false
	for _, p := range s.electionPartitions(c) {
		code := s.kafka.ElectLeader(p, c.Has("--unclean"))
		counts := !p.IsOffsetsLog() || s.model.UsesOffsetsLog() || c.Has("--topic")
		if counts && code != kerr.ElectionNotNeeded {
			wasNeeded = true
			firstFailure = cmp.Or(firstFailure, code)
		}
	}
	if !wasNeeded {
		firstFailure = kerr.ElectionNotNeeded
	}
	s.last.clientError = syntax.CodeName(firstFailure)
	return nil
}
