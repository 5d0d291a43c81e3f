package run

import (
	"slices"
	"strconv"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/takeover"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/kafkanote"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/story"
	"kaenlog/engine/internal/view/transcript"
)

type message = narration.Message

// language picks one side of a message.
type language struct{ words narration.Language }

func (l language) say(m message, args ...any) string { return l.words.Format(m, args...) }

// runner is what the commands of both modes share. A command acts on the cluster, and takes what it
// needs to know from the model.
type runner struct {
	language
	model   *model.Model
	out     *transcript.Writer // nil if nobody watches, as is watcher
	watcher *kafkanote.Watcher
	story   *story.Story // nil without Options.Story

	given  meta.Given    // by config
	demo   takeover.Plan // of the command demo
	config sim.Config

	// These are nil until the first command after config.
	mode    mode
	table   map[string]action // the commands of that mode, by name
	cluster *sim.Cluster

	maxBytes         int64 // see Options
	callerOperations int64 // Options.MaxOperations
	events           int   // observed so far
	eventLimit       int64 // 0 for none
	ahead            foresight

	worksDuringWaits bool   // so the simulated time says how far a script is
	onLongWait       func() // called now and then during a wait, which may have no events

	targets []*model.Log // what the running command acts on; none for config
	last    results
	revoked []event.MemberEvent // since the last poll or rebalance began
	misses  []miss              // of the running command
}

// limitOperations returns a mode's limit on operations, or the caller's if that is lower.
func (s *runner) limitOperations(limit int64) int64 {
	if s.callerOperations > 0 {
		return min(limit, s.callerOperations)
	}
	return limit
}

func (s *runner) configure(c *command) *Error {
	c.AddSettings(s.given)
	s.config.Settings = meta.ScenarioSettings(s.given)
	s.out.Configured(s.config.Settings)
	return nil
}

// perform runs a command whose targets are set, and lets the cluster react.
func (s *runner) perform(c *command) *Error {
	s.out.Acting(s.targets)
	if err := s.table[c.Name()].run(c); err != nil {
		s.cluster.Pause()
		return err
	}
	s.out.Acted()
	err := s.mode.settle(c)
	s.cluster.Pause()
	s.out.Settled()
	return s.failure(c, err)
}

// partition returns the cluster's partition for the model's.
func (s *runner) partition(p *model.Partition) *meta.Partition {
	return s.cluster.Metadata().Topic(p.Topic.Name).Partitions()[p.Index]
}

// replica returns the cluster's replica for a log of the model.
func (s *runner) replica(l *model.Log) *sim.Replica {
	return s.cluster.Nodes()[l.ID].Replica(s.partition(l.Partition))
}

// names implements syntax.Names.
func (s *runner) names(kind string) []string {
	switch m := s.model; kind {
	case "producer":
		return namesOf(m.Producers, func(p *model.Producer) string { return p.Name })
	case "consumer":
		return namesOf(m.Consumers, func(c *model.Consumer) string { return c.Name })
	case "client":
		return slices.Concat(s.names("consumer"), s.names("producer"))
	case "process":
		brokers := namesOf(m.Brokers, func(b *model.Broker) string { return b.Name })
		return slices.Concat(brokers, s.names("client"))
	case "group":
		return namesOf(m.Groups, func(g *model.Group) string { return g.Name })
	case "transactional id":
		return namesOf(m.Transactions, func(t *model.Transaction) string { return t.ID })
	case "topic":
		if m.Topics == nil {
			return []string{sim.Topic}
		}
		return namesOf(m.Topics, func(t *model.Topic) string { return t.Name })
	}
	return nil
}

func namesOf[T any](all []T, name func(T) string) (names []string) {
	for _, one := range all {
		names = append(names, name(one))
	}
	return names
}

// knows reports whether --from or --topic names something that exists.
func (s *runner) knows(option, name string) bool {
	if option == "--from" {
		return s.model.Producer(name) != nil
	}
	return option == "--topic" && slices.Contains(s.names("topic"), name)
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// loadIn returns how many records the loads send in some time.
func (s *runner) loadIn(ms int64) int64 {
	_, rate := s.mode.loads()
	return (ms/1000*rate + ms%1000*rate/1000) / event.RateScale
}
