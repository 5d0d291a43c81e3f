package run

import (
	"kaenlog/engine/internal/play/syntax"
	"kaenlog/engine/internal/view/model"
)

// command is one parsed line.
type command = syntax.Command

// action is what a command of the language does.
type action struct {
	run func(*runner, *command) *Error

	// ready returns why the command cannot run on one of its targets, and changes nothing. Since all
	// targets are checked first, a command that fails has done nothing. It may be nil.
	ready replicaFunc

	scope scope
}

type replicaFunc func(*runner, *command, *model.Log) *Error

// actions has a row for each command of step mode in the table of package syntax.
var actions = map[string]action{
	"config":    {run: (*runner).configure},
	"topic":     {run: (*runner).topic, ready: (*runner).canChangeTopic},
	"producer":  {run: (*runner).startProducer, ready: (*runner).canStartProducer},
	"send":      {run: (*runner).send, ready: (*runner).canSend},
	"delete":    {run: (*runner).send, ready: (*runner).canSend},
	"resend":    {run: (*runner).resend, ready: (*runner).canResend},
	"txn":       {run: (*runner).txn, ready: (*runner).canTxn},
	"deliver":   {run: (*runner).deliver, ready: (*runner).canDeliver},
	"fetch":     {run: onEach((*runner).fetch), ready: (*runner).canFetch},
	"lookup":    {run: onEach((*runner).lookup), ready: (*runner).needUp},
	"consumer":  {run: (*runner).startConsumer, ready: (*runner).canStartConsumer},
	"poll":      byConsumer((*runner).poll, consumersPartitions),
	"process":   byConsumer((*runner).process, onePartition),
	"commit":    byConsumer((*runner).commit, consumersPartitions),
	"seek":      byConsumer((*runner).seek, consumersPartitions),
	"rebalance": {run: (*runner).rebalance, ready: (*runner).canRebalance},
	"leave":     {run: (*runner).leave, ready: (*runner).canControlMember},
	"freeze":    {run: (*runner).freeze, ready: (*runner).canControlMember},
	"thaw":      {run: (*runner).freeze, ready: (*runner).canControlMember},
	"fsync":     {run: onEach((*runner).fsync), ready: (*runner).needUp, scope: allPartitions},
	"roll":      {run: onEach((*runner).roll), ready: (*runner).needIntact},
	"retain":    {run: onEach((*runner).retain), ready: (*runner).needIntact, scope: allPartitions},
	"compact":   {run: (*runner).compact, ready: (*runner).canCompact, scope: allPartitions},
	"wait":      {run: (*runner).wait},
	"crash":     {run: (*runner).crash, ready: (*runner).needUp},
	"tear":      {run: onEach((*runner).tear), ready: (*runner).canTear},
	"flip":      {run: onEach((*runner).flip), ready: (*runner).canFlip},
	"restart":   {run: (*runner).restart},
	"replicate": {run: (*runner).replicate, ready: (*runner).canReplicate, scope: allPartitions},
	"isolate":   {run: (*runner).isolate, ready: (*runner).needBrokers},
	"heal":      {run: (*runner).heal, ready: (*runner).needBrokers},
	"elect":     {run: onEach((*runner).elect), ready: (*runner).canElect, scope: allPartitions},
	"show":      {run: (*runner).show, ready: (*runner).canShow},
	"expect":    {run: (*runner).expect, ready: (*runner).canExpect},
}

// onEach makes a command that runs on its targets in turn.
func onEach(run replicaFunc) func(*runner, *command) *Error {
	return func(s *runner, c *command) *Error {
		for _, r := range s.targets {
			if err := run(s, c, r); err != nil {
				return err
			}
		}
		return nil
	}
}

// whyNot returns why a command cannot run in the started cluster, or nil. It sets the targets, and
// changes nothing else.
func (s *runner) whyNot(c *command) (err *Error) {
	row := s.action(c)
	if s.targets, err = s.targetsOf(c, row.scope); err != nil || row.ready == nil {
		return err
	}
	for _, r := range s.targets {
		if err := row.ready(s, c, r); err != nil {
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
