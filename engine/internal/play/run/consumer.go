package run

import (
	"cmp"
	"math"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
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
		f.ReadCommitted = s.consumerOf(c).ReadCommitted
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

// spendOnHeld counts the model's search for the records that are lost when a consumer ends.
func (s *runner) spendOnHeld(name string) {
	c := s.model.Consumer(name)
	for _, other := range c.Group.Consumers {
		if other != c && len(c.Polled) > 0 {
			s.cluster.Spend(heldOperations * int64(len(other.Polled)))
		}
	}
}

// describeConsumer returns the options of a consumer command that mean the same in both modes.
func (s *runner) describeConsumer(name string, c *command) event.ConsumerStarted {
	return event.ConsumerStarted{
		Name:          name,
		Group:         cmp.Or(c.Get("--group").Text, name),
		IsMember:      c.Has("--group"),
		Topic:         s.target().Partition.Topic.Name,
		InstanceID:    c.Get("--instance").Text,
		ReadCommitted: c.Get("--isolation").Text == syntax.ReadCommitted,
	}
}

// seeker is a consumer of either mode.
type seeker interface {
	Self() event.Consumer
	Subscribe(*meta.Topic)
	SeekTo(p *meta.Partition, offset int64)
	SeekToEnd(p *meta.Partition, latest bool, why event.Origin)
}

// ownTargets returns those of the command's partitions that are the consumer's. One that is not a
// member makes them all its own.
func (s *runner) ownTargets(consumer seeker) (own []*meta.Partition) {
	var lastTopic *meta.Topic
	for _, l := range s.targets {
		p := s.partition(l.Partition)
		if p.Topic != lastTopic {
			consumer.Subscribe(p.Topic)
			lastTopic = p.Topic
		}
		if s.model.Run(consumer.Self()).Owns(l.Partition) {
			own = append(own, p)
		}
	}
	return own
}

// seekInTargets carries out a seek command.
func (s *runner) seekInTargets(c *command, consumer seeker) {
	to := c.Get("OFFSET")
	for _, p := range s.ownTargets(consumer) {
		if to.Text == "earliest" || to.Text == "latest" {
			consumer.SeekToEnd(p, to.Text == "latest", event.FromSeek)
		} else {
			consumer.SeekTo(p, to.N)
		}
	}
}
