package run

import (
	"kaenlog/engine/internal/play/kafka"
	"kaenlog/engine/internal/view/model"
)

// kafkaMode implements mode. It runs commands with package kafka.
type kafkaMode struct {
	*runner
	kafka     *kafka.Cluster
	consumers map[string]*kafka.Loop // the latest run of each name
	faults    int                    // the rules in force
}

func newKafkaMode(s *runner) *kafkaMode {
	return &kafkaMode{runner: s, consumers: map[string]*kafka.Loop{}}
}

func (s *kafkaMode) start() error {
	s.config.MaxOperations = s.limitOperations(max(maxOperations, s.scaled(maxKafkaOperations)))
	s.kafka = kafka.New(s.config)
	s.cluster = s.kafka.Cluster
	s.eventLimit = s.scaled(maxEvents)
	s.worksDuringWaits = true
	return s.kafka.Start()
}

func (s *kafkaMode) actions() map[string]action {
	return map[string]action{
		"topic":  {run: s.createOrAlterTopic, ready: s.canCreateOrAlterTopic},
		"wait":   {run: s.waitWithinLimit, ready: s.canWait},
		"expect": {run: s.expectBy(kafkaExpectations), ready: s.canExpect},
		"fault":  {run: s.fault, ready: s.canAddFault},
		"show":   {run: s.show, ready: s.canShow},
		"logs":   {run: s.printLogs, ready: s.canPrintLogs},

		"producer": {run: s.startProducer},
		"send":     {run: s.send, ready: s.canSend},
		"delete":   {run: s.send, ready: s.canSend},
		"load":     {run: s.load, ready: s.canSend},

		"fetch":    {run: s.onEach(s.fetch), ready: s.canFetchFromLeader},
		"consumer": {run: s.startConsumer, ready: s.canStartLoop},
		"rate":     {run: s.setRate, ready: s.canSetRate},
		"seek":     {run: s.seek, ready: s.canSeek, scope: consumersPartitions},
		"reset":    {run: s.reset, ready: s.canReset, scope: consumersPartitions},
		"leave":    {run: s.leave, ready: s.canControlLoop},
		"freeze":   {run: s.freezeOrThaw, ready: s.canControlLoop},
		"thaw":     {run: s.freezeOrThaw, ready: s.canControlLoop},

		"stop":    {run: s.stop, ready: s.needUp},
		"kill":    {run: s.kill, ready: s.canKill},
		"crash":   {run: s.crash, ready: s.canCrash},
		"restart": {run: s.restart, ready: s.canRestart},
		"isolate": {run: s.isolate, ready: s.canIsolate},
		"slow":    {run: s.slow, ready: s.needBrokers},
		"heal":    {run: s.heal},
		"elect":   {run: s.elect, scope: allPartitions},
	}
}

// settle does nothing after a wait, because two waits must have the same effect as their sum.
func (s *kafkaMode) settle(c *command) error {
	if c.Name() == "wait" {
		return nil
	}
	return s.cluster.Poll()
}

func (s *kafkaMode) exceededLimit(c *command) *Error {
	switch {
	case s.hasTooManyEvents():
		return s.impossible(c, errEvents, s.eventLimit)
	case s.cluster.Exhausted():
		return s.impossible(c, errBusy)
	}
	return nil
}

func (s *kafkaMode) advance(ms int64) error { return s.kafka.Wait(ms) }

func (s *kafkaMode) loads() (count int, rate int64) {
	loads := s.kafka.Loads()
	return loads.Count(), loads.Rate()
}

var kafkaExpectations = expectRules{
	eachSent:     (*query).eachRecord,
	hasLongLists: true,
	noPosition: func(c *model.Consumer, _ *model.Partition) unknown {
		return unknown{notOwner: c.Name}
	},
}
