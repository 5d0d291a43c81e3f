package run

import (
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/view/model"
)

// command is one parsed line.
type command = syntax.Command

// action is what a command of the language does.
type action struct {
	run commandFunc

	// ready returns why the command cannot run on one of its targets, and changes nothing. Since all
	// targets are checked first, a command that fails has done nothing. It may be nil.
	ready replicaFunc

	scope scope

	// noteRefusal may add notes on Kafka to a command that cannot run. It may be nil.
	noteRefusal func()
}

type (
	commandFunc func(*command) *Error
	replicaFunc func(*command, *model.Log) *Error
)

// sharedActions returns the commands that are the same in both modes.
func (s *runner) sharedActions() map[string]action {
	return map[string]action{
		"config": {run: s.configure},
		"lookup": {run: s.onEach(s.lookup), ready: s.needUp},
		"fsync":  {run: s.onEach(s.fsync), ready: s.needUp, scope: allPartitions},
		"roll":   {run: s.onEach(s.roll), ready: s.needIntact},
		"tear":   {run: s.onEach(s.tear), ready: s.canTear},
		"flip":   {run: s.onEach(s.flip), ready: s.canFlip},

		"describe": {run: s.describe},
	}
}

// onEach makes a command that runs on its targets in turn.
func (s *runner) onEach(run replicaFunc) commandFunc {
	return func(c *command) *Error {
		for _, r := range s.targets {
			if err := run(c, r); err != nil {
				return err
			}
		}
		return nil
	}
}

// whyNot returns why a command cannot run in the started cluster, or nil. It sets the targets, and
// changes nothing else.
func (s *runner) whyNot(c *command) (err *Error) {
	row := s.table[c.Name()]
	s.targets, err = s.targetsOf(c, row.scope)
	if err != nil || row.ready == nil {
		return err
	}
	for _, r := range s.targets {
		if err := row.ready(c, r); err != nil {
			return err
		}
	}
	return nil
}

func (s *runner) needUp(c *command, r *model.Log) *Error {
	if !r.Up {
		return s.impossible(c, errDown, c.Name(), s.brokerWord(r.Broker))
	}
	return nil
}

func (s *runner) needDown(c *command, r *model.Log) *Error {
	if r.Up {
		return s.impossible(c, errUp, c.Name(), s.brokerWord(r.Broker))
	}
	return nil
}

// needIntact refuses a log that is closed, or ends in damaged bytes.
func (s *runner) needIntact(c *command, r *model.Log) *Error {
	if r.Up && s.replica(r).Log().TornBytes() > 0 {
		return s.impossibleAt(c, r, errTorn, c.Name())
	}
	return s.needUp(c, r)
}

func (s *runner) needBrokers(c *command, _ *model.Log) *Error {
	if !s.model.IsReplicated() {
		return s.impossible(c, errOneBroker, c.Name())
	}
	return nil
}

// brokerWord returns what names a broker after a command: nothing if there is only one.
func (s *runner) brokerWord(n *model.Broker) string {
	if s.model.IsReplicated() {
		return " " + n.Name
	}
	return ""
}
