package scenario

import (
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/syntax"
)

// command is one parsed line.
type command = syntax.Command

// runner is what a command of the language does.
type runner struct {
	run func(*Session, *command) *Error

	// ready returns why the command cannot run on one of its targets, and changes nothing. Since all
	// targets are checked first, a command that fails has done nothing. It may be nil.
	ready replicaFunc

	scope scope
}

type replicaFunc func(*Session, *command, *sim.Replica) *Error

// runners has a row for each command in the table of package syntax.
var runners = map[string]runner{
	"config":    {run: (*Session).configure},
	"topic":     {run: (*Session).topic, ready: (*Session).canChangeTopic},
	"producer":  {run: (*Session).startProducer, ready: (*Session).canStartProducer},
	"send":      {run: (*Session).send, ready: (*Session).canSend},
	"delete":    {run: (*Session).send, ready: (*Session).canSend},
	"resend":    {run: (*Session).resend, ready: (*Session).canResend},
	"txn":       {run: (*Session).txn, ready: (*Session).canTxn},
	"deliver":   {run: (*Session).deliver, ready: (*Session).canDeliver},
	"fetch":     {run: onEach((*Session).fetch)},
	"lookup":    {run: onEach((*Session).lookup), ready: (*Session).needUp},
	"consumer":  {run: (*Session).startConsumer, ready: (*Session).canStartConsumer},
	"poll":      byConsumer((*Session).poll, consumersPartitions),
	"process":   byConsumer((*Session).process, onePartition),
	"commit":    byConsumer((*Session).commit, consumersPartitions),
	"seek":      byConsumer((*Session).seek, consumersPartitions),
	"rebalance": {run: (*Session).rebalance, ready: (*Session).canRebalance},
	"leave":     {run: (*Session).leave, ready: (*Session).canControlMember},
	"freeze":    {run: (*Session).freeze, ready: (*Session).canControlMember},
	"thaw":      {run: (*Session).freeze, ready: (*Session).canControlMember},
	"fsync":     {run: (*Session).fsync, ready: (*Session).needUp, scope: allPartitions},
	"roll":      {run: onEach((*Session).roll), ready: (*Session).needIntact},
	"retain":    {run: onEach((*Session).retain), ready: (*Session).needIntact, scope: allPartitions},
	"compact":   {run: (*Session).compact, ready: (*Session).canCompact, scope: allPartitions},
	"wait":      {run: (*Session).wait},
	"crash":     {run: (*Session).crash, ready: (*Session).needUp},
	"tear":      {run: onEach((*Session).tear), ready: (*Session).canTear},
	"flip":      {run: onEach((*Session).flip), ready: (*Session).canFlip},
	"restart":   {run: (*Session).restart},
	"replicate": {run: (*Session).replicate, ready: (*Session).canReplicate, scope: allPartitions},
	"isolate":   {run: (*Session).isolate, ready: (*Session).needBrokers},
	"heal":      {run: (*Session).heal, ready: (*Session).needBrokers},
	"elect":     {run: onEach((*Session).elect), ready: (*Session).canElect, scope: allPartitions},
	"show":      {run: (*Session).show, ready: (*Session).canShow},
	"expect":    {run: (*Session).expect, ready: (*Session).canExpect},
}

// onEach makes a command that runs on its targets in turn.
func onEach(run replicaFunc) func(*Session, *command) *Error {
	return func(s *Session, c *command) *Error {
		for _, r := range s.step.targets {
			if err := run(s, c, r); err != nil {
				return err
			}
		}
		return nil
	}
}

// execute runs a command, and lets the cluster react.
func (s *Session) execute(c *command) *Error {
	run := runners[c.Name()].run
	if c.Name() == "config" {
		return run(s, c)
	}
	if s.cluster == nil {
		if err := s.start(); err != nil {
			return s.failure(c, err)
		}
	}
	if err := s.whyNot(c); err != nil {
		s.noteRefusedElection(c)
		return err
	}
	s.step.explained = len(s.step.events)
	printed := s.step.text.Len()
	if err := run(s, c); err != nil {
		return err
	}
	err := s.cluster.Settle()
	s.printEffects()
	if s.reportGroups(); s.step.text.Len() == printed && s.step.otherwise != nil {
		s.step.otherwise()
	}
	s.addKafkaNotes(c)
	return s.failure(c, err)
}

// whyNot returns why a command cannot run in the started cluster, or nil. It sets the step's
// targets, and changes nothing else.
func (s *Session) whyNot(c *command) (err *Error) {
	row := runners[c.Name()]
	if s.step.targets, err = s.targets(c, row.scope); err != nil || row.ready == nil {
		return err
	}
	for _, r := range s.step.targets {
		if err := row.ready(s, c, r); err != nil {
			return err
		}
	}
	return nil
}

func (s *Session) needUp(c *command, r *sim.Replica) *Error {
	if !r.Up() {
		return s.impossible(c, errDown, c.Name(), s.brokerWord(r.Node))
	}
	return nil
}

func (s *Session) needDown(c *command, r *sim.Replica) *Error {
	if r.Up() {
		return s.impossible(c, errUp, c.Name(), s.brokerWord(r.Node))
	}
	return nil
}

// needIntact refuses a log that is closed, or ends in damaged bytes.
func (s *Session) needIntact(c *command, r *sim.Replica) *Error {
	if r.Up() && r.Log().TornBytes() > 0 {
		return s.impossibleAt(c, r, errTorn, c.Name())
	}
	return s.needUp(c, r)
}

func (s *Session) needBrokers(c *command, _ *sim.Replica) *Error {
	if !s.isReplicated() {
		return s.impossible(c, errOneBroker, c.Name())
	}
	return nil
}

// brokerWord returns what names a broker after a command: nothing if there is only one.
func (s *Session) brokerWord(n *sim.Node) string {
	if s.isReplicated() {
		return " " + n.Name
	}
	return ""
}
