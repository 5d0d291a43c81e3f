package run

import "maps"

// mode is the part of a session that differs between step mode and Kafka mode. Its two
// implementations are in the files whose names begin with step and with kafka.
type mode interface {
	// start creates the runner's cluster, and starts its brokers.
	start() error

	// actions returns the commands that are not among sharedActions.
	actions() map[string]action

	// settle lets the cluster react to a command that has just run.
	settle(c *command) error

	// exceededLimit returns an error if the run has used up one of the mode's limits on work.
	exceededLimit(c *command) *Error

	// advance lets simulated time pass.
	advance(ms int64) error

	// loads returns the number of the running loads, and their total rate: see event.RateScale.
	loads() (count int, rate int64)
}

// IsKafkaMode reports whether the config commands that have run select Kafka mode.
func (s *Session) IsKafkaMode() bool { return s.config.Settings.KafkaMode }

// chooseMode is called once, when config can no longer change the settings.
func (s *runner) chooseMode() {
	if s.config.Settings.KafkaMode {
		s.mode = newKafkaMode(s)
	} else {
		s.mode = newStepMode(s)
	}
	s.table = s.mode.actions()
	maps.Copy(s.table, s.sharedActions())
}
