package run

import (
	"cmp"
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/kerr"
)

// defaultConsumer names the consumer of a script that starts none.
const defaultConsumer = "reader"

// defaultMaxWaitMs is Kafka's fetch.max.wait.ms.
const defaultMaxWaitMs = 500

// heldOperations is what it counts for to compare one polled record with those of other members.
const heldOperations = 20

// canFetch needs the consumer that a fetch names to be running. It need not own the partition.
func (s *runner) canFetch(c *command, _ *model.Log) *Error {
	switch who := s.consumerOf(c); {
	case !c.Has("--from"):
	case who == nil:
		return s.unknownConsumer(c, c.Get("--from").Text)
	case who.Frozen:
		return s.impossible(c, errFrozen, who.Name, c.Name())
	case who.IsMember && who.Ended():
		return s.impossible(c, errEnded, who.Name, who.Group.Name)
	}
	return nil
}

func (s *runner) fetch(c *command, l *model.Log) *Error {
	f := event.Fetch{Consumer: c.Get("--from").Text, Offset: c.Get("OFFSET").N,
		ReadCommitted: c.Get("--isolation").Text == syntax.ReadCommitted,
		HasMinBytes:   c.Has("--min-bytes"),
		MinBytes:      int(c.Number("--min-bytes", 1)),
		MaxBytes:      int(min(math.MaxInt32, c.Number("--max-bytes", math.MaxInt32)))}
	if c.Has("--from") && !c.Has("--isolation") {
		f.ReadCommitted = s.consumers[f.Consumer].ReadCommitted
	}
	switch c.Get("OFFSET").Text {
	case "earliest":
		f.Offset = l.Bounds().Start
	case "latest":
		f.Offset = s.replica(l).Latest(f.ReadCommitted)
	}
	if c.Has("--min-bytes") || c.Has("--max-wait") {
		f.MaxWaitMs = c.Number("--max-wait", defaultMaxWaitMs)
	}
	sent := s.cluster.Fetch(s.partition(l.Partition), f)
	s.last.fetches = nil
	s.last.fetched(&sent.Fetch, math.MaxInt64)
	s.out.Fetched(sent.Fetch, sent.End())
	return nil
}

// consumerOf returns the consumer that a command names, or else the current one. It may be nil.
func (s *runner) consumerOf(c *command) *model.Consumer {
	return s.model.Consumer(c.Get("--from").Text)
}

func (s *runner) startConsumer(c *command) *Error {
	return s.restartConsumer(c.Get("NAME").Text, c)
}

// restartConsumer drops the consumer's memory without a commit, as a crash does, and starts it with
// the command's options.
func (s *runner) restartConsumer(name string, c *command) *Error {
	if old := s.consumers[name]; old != nil {
		if s.spendOnHeld(name); old.Loop != nil {
			old.Loop.Kill()
		} else if old.IsMember {
			old.Member.Crash()
		}
	}
	how := event.ConsumerStarted{Consumer: event.Consumer{Name: name},
		Group: cmp.Or(c.Get("--group").Text, name), IsMember: c.Has("--group"),
		Topic: s.target().Partition.Topic.Name, InstanceID: c.Get("--instance").Text,
		AutoCommit:    c.Has("--auto-commit"),
		ReadCommitted: c.Get("--isolation").Text == syntax.ReadCommitted}
	if s.config.Settings.KafkaMode {
		how.AutoCommit, how.Settings = c.AutoCommits(), s.loopSettings(c)
	}
	started, err := s.pool.NewConsumer(how)
	s.consumers[name] = started
	return s.failure(c, err)
}

// spendOnHeld counts the model's search for the records that are lost when a consumer ends.
func (s *runner) spendOnHeld(name string) {
	c := s.model.Consumer(name)
	for _, other := range c.Group.Consumers {
		if other != c && len(c.Polled) > 0 {
			s.cluster.Spend(heldOperations * int64(len(other.Polled)))
		}
	}
}

// byConsumer makes a command of a consumer. Without any, it starts the default one.
func byConsumer(run func(*runner, *command, *client.Consumer) *Error, scope scope) action {
	return action{scope: scope, ready: (*runner).canAct, run: func(s *runner, c *command) *Error {
		if len(s.consumers) == 0 {
			if err := s.restartConsumer(defaultConsumer, c); err != nil {
				return err
			}
		}
		return run(s, c, s.consumers[s.consumerOf(c).Name])
	}}
}

// ownTargets returns those of the command's partitions that are the consumer's. One that is not a
// member makes them all its own.
func (s *runner) ownTargets(c *client.Consumer) (own []*meta.Partition) {
	var last *meta.Topic
	for _, l := range s.targets {
		p := s.partition(l.Partition)
		if p.Topic != last {
			c.Subscribe(p.Topic)
			last = p.Topic
		}
		if s.model.Consumer(c.Name).Owns(l.Partition) {
			own = append(own, p)
		}
	}
	return own
}

// poll reads its partitions in turn, until it has as many records as it wants.
func (s *runner) poll(cmd *command, c *client.Consumer) *Error {
	if c.IsMember {
		if err := s.pollGroups(c.Member.Poll); err != nil {
			return s.failure(cmd, err)
		}
	}
	own, left := s.ownTargets(c), cmd.Number("N", math.MaxInt64)
	s.last.fetches = nil
	code := kerr.None
	for _, p := range own {
		if !c.HasPosition(p) {
			code = kerr.UnstableOffsetCommit
		} else if left > 0 && !s.cluster.Exhausted() {
			polled, count := c.Fetch(p, left)
			left -= count
			s.last.fetched(&polled.Fetch, polled.Position)
		}
	}
	if c.IsMember && c.Member.State == event.Fenced {
		code = kerr.FencedInstanceID
	}
	if s.last.polledNone = own == nil || code != kerr.None; s.last.polledNone {
		s.last.clientError = code.String()
	}
	return nil
}

func (s *runner) process(cmd *command, c *client.Consumer) *Error {
	done := c.Process(cmd.Number("N", math.MaxInt64), cmd.Has("--sms"))
	if len(done) == 0 || !cmd.Has("--to") {
		return nil
	}
	send := cmd.Derived("send")
	send.Batch = done
	return s.sendTo(send, s.cluster.Metadata().Topic(cmd.Get("--to").Text).Partitions()[0])
}

func (s *runner) commit(_ *command, c *client.Consumer) *Error {
	if code := c.Commit(s.ownTargets(c)); c.IsMember || code != kerr.None {
		s.last.clientError = syntax.CodeName(code)
	}
	return nil
}

func (s *runner) seek(cmd *command, c *client.Consumer) *Error {
	for _, p := range s.ownTargets(c) {
		if to := cmd.Get("OFFSET"); to.Text == "earliest" || to.Text == "latest" {
			c.SeekToEnd(p, to.Text == "latest", event.FromSeek)
		} else {
			c.SeekTo(p, to.N)
		}
	}
	return nil
}
