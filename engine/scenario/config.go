package scenario

import (
	"strings"

	"kaenlog/engine/internal/play/kafkanote"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/server/meta"
)

func (s *Session) configure(c *command) *Error {
	c.AddSettings(s.given)
	settings := meta.Defaults(meta.Scenario).Apply(s.given)
	s.config.Settings = settings
	if c.Has("replicas") && s.isReplicated() {
		line := hasBrokers
		if settings.Partitions > 1 {
			line = hasPeers
		}
		s.print("brokers", line, strings.ReplaceAll(syntax.BrokerNames[:2*settings.Replicas-1], "|", ","))
	}
	if settings.Partitions > 1 && (c.Has("partitions") || c.Has("replicas")) {
		t, err := meta.NewCluster(settings).NewTopic(sim.Topic, settings.Partitions, nil, 0)
		if err != nil {
			return s.failure(c, err)
		}
		s.printTopic(t) // as the cluster will have it
	}
	if c.Has("fsync") && settings.SkipSync {
		s.print("broker", skipsSync)
	}
	return nil
}

// start creates the cluster, once config can no longer change it.
func (s *Session) start() error {
	s.cluster = sim.New(s.config)
	s.watcher = kafkanote.New(s.cluster, s.words)
	s.noteMinISR(s.config.Settings)
	defer s.tellSetup()
	return s.cluster.Start()
}

func (s *Session) noteMinISR(settings meta.Settings) {
	if settings.MinISR > settings.Replicas {
		s.print("note", noteMinISR, settings.Replicas)
	}
}
