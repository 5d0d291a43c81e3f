package run

import (
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

func (s *stepMode) startConsumer(c *command) *Error {
	return s.restartConsumer(c.Get("NAME").Text, c)
}

// restartConsumer starts a consumer with the command's options. An earlier run of that name loses
// its memory without a commit, as in a crash.
func (s *stepMode) restartConsumer(name string, c *command) *Error {
	if old, ok := s.consumers[name]; ok {
		s.spendOnHeld(name)
		if old.IsMember {
			old.Member.Crash()
		}
	}
	description := s.describeConsumer(name, c)
	description.AutoCommit = c.Has("--auto-commit")
	consumer, err := s.step.NewConsumer(description)
	if err != nil {
		return s.failure(c, err)
	}
	s.consumers[name] = consumer
	return nil
}

// byConsumer makes a command of a consumer. If the script has none, it starts the default one.
func (s *stepMode) byConsumer(run func(*command, *step.Consumer) *Error) commandFunc {
	return func(c *command) *Error {
		if len(s.consumers) == 0 {
			if err := s.restartConsumer(defaultConsumer, c); err != nil {
				return err
			}
		}
		return run(c, s.consumers[s.consumerOf(c).Name])
	}
}

// poll reads its partitions in turn, until it has as many records as it wants.
func (s *stepMode) poll(c *command, consumer *step.Consumer) *Error {
	if consumer.IsMember {
		if err := s.pollGroups(consumer.PollGroup); err != nil {
			return s.failure(c, err)
		}
	}
	own := s.ownTargets(consumer)
	wanted := c.Number("N", math.MaxInt64)
	s.last.fetches = nil
	code := kerr.None
	for _, p := range own {
		if !consumer.HasPosition(p) {
			code = kerr.UnstableOffsetCommit
		} else if wanted > 0 && !s.cluster.Exhausted() {
			polled, count := consumer.Fetch(p, wanted)
			wanted -= count
			s.last.fetched(&polled.Fetch, polled.Position)
		}
	}
	if consumer.IsMember && consumer.Member.State == event.Fenced {
		code = kerr.FencedInstanceID
	}
	s.last.polledNone = own == nil || code != kerr.None
	if s.last.polledNone {
		s.last.clientError = code.String()
	}
	return nil
}

// canProcess also checks the send that --to asks for.
func (s *stepMode) canProcess(c *command, l *model.Log) *Error {
	to := c.Get("--to")
	if to.Given() {
		if s.model.Topic(to.Text) == nil {
			return s.unknownName(c, "topic", to.Text, errNoTopic, errMeantTopic)
		}
		if err := s.canSend(c.Derived("send"), l); err != nil {
			return err
		}
	}
	return s.canAct(c, l)
}

func (s *stepMode) process(c *command, consumer *step.Consumer) *Error {
	done := consumer.Process(c.Number("N", math.MaxInt64), c.Has("--sms"))
	if len(done) == 0 || !c.Has("--to") {
		return nil
	}
	send := c.Derived("send")
	send.Batch = done
	topic := s.cluster.Metadata().Topic(c.Get("--to").Text)
	return s.sendTo(send, topic.Partitions()[0])
}

func (s *stepMode) commit(_ *command, consumer *step.Consumer) *Error {
	code := consumer.Commit(s.ownTargets(consumer))
	if consumer.IsMember || code != kerr.None {
		s.last.clientError = syntax.CodeName(code)
	}
	return nil
}

func (s *stepMode) seek(c *command, consumer *step.Consumer) *Error {
	s.seekInTargets(c, consumer)
	return nil
}

func (s *stepMode) canRebalance(c *command, _ *model.Log) *Error {
	if s.names("group") == nil {
		return s.impossible(c, errNoGroups)
	}
	return nil
}

func (s *stepMode) rebalance(c *command) *Error {
	return s.failure(c, s.pollGroups(s.step.Rebalance))
}

// pollGroups lets members do their part of a rebalance, and keeps what they give up for expect.
func (s *stepMode) pollGroups(poll func() error) error {
	s.revoked = nil
	err := poll()
	s.last.revoked = s.revoked
	s.out.Effects()
	return err
}

func (s *stepMode) leave(c *command) *Error {
	name := c.Get("NAME").Text
	s.spendOnHeld(name)
	return s.failure(c, s.consumers[name].Leave())
}

func (s *stepMode) freezeOrThaw(c *command) *Error {
	s.consumers[c.Get("NAME").Text].Member.SetFrozen(c.Name() == "freeze")
	return nil
}
