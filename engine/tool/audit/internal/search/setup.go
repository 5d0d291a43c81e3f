package search

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
	"kaenlog/engine/tool/audit/internal/settings"
)

const (
	consumerName = "kitchen"
	groupName    = "cooks"
)

// setup is the start that all histories share.
type setup struct {
	Config // as it is simulated
	scope  scope

	config, producer string

	// consumers has the ways in which the application may commit. An auto-commit that does not wait
	// for the work can come before it or long after it, so it counts as both.
	consumers []string
}

func newSetup(of subject) *setup {
	s := &setup{Config: decodeConfig(of.config).playable(), scope: of.scope}
	s.config = "config mode=kafka replicas=" + s.Values[settings.Replicas] +
		s.words(scan.Topic, settings.Replicas) + s.words(scan.Broker)
	s.producer = "producer till" + s.words(scan.Producer)
	consumer := "consumer " + consumerName + " --group " + groupName
	isEarly := s.Values[settings.Commits] == settings.BeforeWork
	if !isEarly || s.Values[settings.AutoCommit] == "true" {
		s.consumers = append(s.consumers, consumer+s.words(scan.Consumer, settings.Commits))
	}
	if isEarly {
		s.consumers = append(s.consumers, consumer+" --commit before"+
			s.words(scan.Consumer, settings.Commits, settings.AutoCommit, settings.CommitInterval))
	}
	return s
}

// words returns a side's settings that differ from a script's defaults.
func (s *setup) words(side scan.Side, except ...string) (text string) {
	for _, k := range settings.Keys {
		if k.Side == side && s.Values[k.Name] != k.Default && !slices.Contains(except, k.Name) {
			text += " " + k.Name + "=" + s.Values[k.Name]
		}
	}
	return text
}
