package run

import (
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/model"
)

// stepMode implements mode. It runs commands with package step.
type stepMode struct {
	*runner
	step *step.Cluster

	// The latest run of each name.
	producers map[string]*step.Producer
	consumers map[string]*step.Consumer
}

func newStepMode(s *runner) *stepMode {
	return &stepMode{
		runner:    s,
		producers: map[string]*step.Producer{},
		consumers: map[string]*step.Consumer{},
	}
}

func (s *stepMode) start() error {
	s.step = step.New(s.config)
	s.cluster = s.step.Cluster
	return s.step.Start()
}

func (s *stepMode) actions() map[string]action {
	return map[string]action{
		"demo":   {run: s.takeOver},
		"topic":  {run: s.topic, ready: s.canChangeTopic},
		"wait":   {run: s.wait},
		"expect": {run: s.expectBy(stepExpectations), ready: s.canExpect},
		"show":   {run: s.show, ready: s.canShow},

		"producer": {run: s.startProducer, ready: s.canStartProducer},
		"send":     {run: s.send, ready: s.canSend},
		"delete":   {run: s.send, ready: s.canSend},
		"resend":   {run: s.resend, ready: s.canResend},
		"request":  {run: s.request, ready: s.canRequest},
		"txn":      {run: s.txn, ready: s.canTxn},
		"deliver":  {run: s.deliver, ready: s.canDeliver},

		"fetch":     {run: s.onEach(s.fetch), ready: s.canFetch},
		"consumer":  {run: s.startConsumer, ready: s.canStartConsumer},
		"poll":      {run: s.byConsumer(s.poll), ready: s.canAct, scope: consumersPartitions},
		"process":   {run: s.byConsumer(s.process), ready: s.canProcess},
		"commit":    {run: s.byConsumer(s.commit), ready: s.canAct, scope: consumersPartitions},
		"seek":      {run: s.byConsumer(s.seek), ready: s.canAct, scope: consumersPartitions},
		"rebalance": {run: s.rebalance, ready: s.canRebalance},
		"leave":     {run: s.leave, ready: s.canControlMember},
		"freeze":    {run: s.freezeOrThaw, ready: s.canControlMember},
		"thaw":      {run: s.freezeOrThaw, ready: s.canControlMember},

		"retain":    {run: s.onEach(s.retain), ready: s.needIntact, scope: allPartitions},
		"compact":   {run: s.compact, ready: s.canCompact, scope: allPartitions},
		"crash":     {run: s.crashBroker, ready: s.needUp},
		"restart":   {run: s.restart},
		"replicate": {run: s.replicate, ready: s.canReplicate, scope: allPartitions},
		"isolate":   {run: s.isolate, ready: s.needBrokers},
		"heal":      {run: s.heal, ready: s.needBrokers},
		"elect": {
			run:         s.onEach(s.elect),
			ready:       s.canElect,
			scope:       allPartitions,
			noteRefusal: s.noteRefusedElection,
		},
	}
}

func (s *stepMode) settle(*command) error { return s.step.Settle() }

func (s *stepMode) exceededLimit(c *command) *Error {
	switch {
	case s.cluster.Work() > s.config.MaxWork:
		return s.impossible(c, errWork, syntax.SizeText(s.config.MaxWork))
	case s.cluster.Operations() > s.config.MaxOperations:
		return s.impossible(c, errOperations, s.config.MaxOperations)
	}
	return nil
}

func (s *stepMode) advance(ms int64) error { return s.step.Wait(ms) }

// loads finds none, because step mode has no load command.
func (*stepMode) loads() (count int, rate int64) { return 0, 0 }

var stepExpectations = expectRules{
	eachSent: (*query).eachBatch,
	noPosition: func(c *model.Consumer, p *model.Partition) unknown {
		if c.IsMember {
			return unknown{notOwner: c.Name}
		}
		return unknown{needs: "poll --topic " + literal.Name(p.Topic.Name)}
	},
}
