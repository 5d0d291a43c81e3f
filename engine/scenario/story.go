package scenario

import "kaenlog/engine/internal/play/sim"

// teller collects what Options.Story and Options.Goal need.
type teller struct {
	commands []*command // that have run, for replay
}

// observe gets every event of the cluster.
func (s *Session) observe(e sim.Event) { s.step.observe(e) }

// tellSetup is called once the cluster has started.
func (s *Session) tellSetup() {}

// tellStep is called after each command, with the error that it ended in.
func (s *Session) tellStep(c *command, _ *Error) {
	if s.options.Story || s.options.Goal != "" {
		s.teller.commands = append(s.teller.commands, c)
	}
}
