package cluster

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/referee/realkafka"
)

const (
	sessionTimeout = "broker.session.timeout.ms"

	// shortTimers is the line with which scripts that disturb brokers can share a cluster.
	shortTimers = "config " + sessionTimeout + "=3000 broker.heartbeat.interval.ms=300 " +
		"replica.lag.time.max.ms=5000"

	// periodMs is when Kafka's periodic elections and retention would first run. They count from a
	// cluster's start, not a script's.
	periodMs = 300_000
)

// Where the settings of config go.
var (
	defaultTimers = map[string]string{sessionTimeout: "9000",
		"broker.heartbeat.interval.ms": "2000", "replica.lag.time.max.ms": "30000"}
	brokerSettings = strings.Fields("group.initial.rebalance.delay.ms replica.fetch.max.bytes")
	topicSettings  = strings.Fields(`min.insync.replicas unclean.leader.election.enable
		flush.messages max.message.bytes cleanup.policy`)
	consumerSettings = strings.Fields(`session.timeout.ms max.poll.interval.ms auto.offset.reset
		partition.assignment.strategy`)
)

const consumerOptions = `--topic --group --rate --commit --auto-commit --instance --fail-on
	--on-error`

// commands has what the player can play, with the options that it knows.
var commands = map[string]struct {
	play    func(*player, step)
	options string
}{
	"config":   {func(*player, step) {}, ""}, // the plan has it
	"show":     {func(*player, step) {}, "--on --topic --partition"},
	"topic":    {(*player).topic, ""},
	"describe": {(*player).describe, ""},
	"wait":     {(*player).wait, ""},
	"expect":   {(*player).expect, "--on --from --group --topic --partition --any-order"},
	"producer": {(*player).producer, "--acks --idempotent"},
	"send":     {(*player).send, "--from --topic --partition --drop"},
	"delete":   {(*player).send, "--from --topic --partition --drop"},
	"load":     {(*player).load, "--from --topic --keys"},
	"consumer": {(*player).consumer, consumerOptions},
	"rate":     {(*player).rate, ""},
	"leave":    {(*player).leave, ""},
	"freeze":   {(*player).freezeOrThaw, ""},
	"thaw":     {(*player).freezeOrThaw, ""},
	"reset":    {(*player).reset, "--topic --partition"},
	"fault":    {(*player).fault, ""},
	"stop":     {(*player).stop, ""},
	"kill":     {(*player).kill, ""},
	"crash":    {(*player).crash, ""},
	"restart":  {(*player).restart, "--blank"},
	"isolate":  {(*player).isolate, "--controller"},
	"slow":     {(*player).slow, ""},
	"heal":     {(*player).heal, ""},
	"elect":    {(*player).elect, "--preferred --unclean --topic --partition"},
}

// plan is a script that Kafka can play, and what it needs.
type plan struct {
	steps                []step
	cluster              realkafka.ClusterOptions
	topic, consumer      map[string]string // settings for every one
	replicas, partitions int32
	kafkaMode, disturbs  bool // the latter: a broker or the controller
	clearsELR            bool // it changes min.insync.replicas after a fault
	cutsPower            bool
	offsetsReplicas      int32 // 0 if the script has no use for the groups' log
	topics               []string
	onlyAsks             bool // its expect lines are there to read values, and need not hold
	inRealTime           bool // its clock keeps running while the player works
	isWarmUp             bool // it measures nothing, and lasts until its records are processed
	endsAtOnce           bool // its last wait may end in the very millisecond of its outcome
}

// newPlan returns an error for each thing in a script that Kafka cannot play.
func newPlan(steps []step) (*plan, error) {
	p := &plan{steps: steps, topic: map[string]string{}, consumer: map[string]string{}, replicas: 1,
		partitions: 1, topics: []string{defaultTopic}}
	p.cluster.Settings = maps.Clone(defaultTimers)
	p.cluster.Settings["group.initial.rebalance.delay.ms"] = "3000"
	// Kafka fails to create the offsets topic with so many replicas, which leaves it to the player.
	p.cluster.Settings[offsetsReplication] = fmt.Sprint(brokerCount + 1)
	var errs []error
	for _, s := range steps {
		if what := p.add(s); what != "" {
			errs = append(errs, fmt.Errorf("line %d: the cluster cannot play %s", s.Line, what))
		}
	}
	if !p.kafkaMode {
		return nil, errors.New("the cluster cannot play a script without mode=kafka")
	}
	if p.offsetsReplicas == 0 && slices.ContainsFunc(steps, usesGroups) {
		p.offsetsReplicas = p.replicas
	}
	if !p.disturbs && p.offsetsReplicas == 0 { // so no timer of a broker expires
		maps.Copy(p.cluster.Settings, step{args: strings.Fields(shortTimers)}.settings())
	}
	return p, errors.Join(errs...)
}

// hasDefaultSession reports whether the brokers' sessions are long enough for a busy machine.
func (p *plan) hasDefaultSession() bool {
	return p.cluster.Settings[sessionTimeout] == defaultTimers[sessionTimeout]
}

// add notes what a step needs. It returns the part that cannot be played, or "".
func (p *plan) add(s step) string {
	command, ok := commands[s.name]
	if !ok {
		return s.name
	}
	for _, option := range slices.Sorted(maps.Keys(s.options)) {
		if !slices.Contains(strings.Fields(command.options), option) {
			return s.name + " " + option
		}
	}
	for _, e := range s.expectations() {
		if answers[strings.TrimSuffix(e.name, "-count")] == nil {
			return "the expectation " + e.name
		}
	}
	switch s.name {
	case "config":
		for _, arg := range s.args {
			if !p.configure(arg) {
				return "the setting " + arg
			}
		}
	case "topic":
		return p.addTopic(s)
	case "fault":
		if _, err := parseRule(s.subject()); err != nil && s.subject() != "off" {
			return err.Error()
		}
	case "wait":
		if s.NowMs >= periodMs {
			return "five minutes or more"
		}
	case "slow":
		p.disturbs = true
	case "stop", "kill", "crash", "restart", "isolate":
		return p.addFault(s)
	}
	return ""
}

func (p *plan) configure(setting string) bool {
	switch name, value, _ := strings.Cut(setting, "="); {
	case name == "mode":
		p.kafkaMode = value == "kafka"
	case name == "replicas":
		p.replicas = int32(number(value))
		return p.replicas <= brokerCount
	case name == offsetsReplication:
		p.offsetsReplicas = int32(number(value))
	case setting == "offsets.retention.minutes=10080": // Kafka's default needs no other cluster.
	case name == "offsets.retention.minutes":
		p.cluster.Settings[name] = value
		p.cluster.Settings["offsets.retention.check.interval.ms"] = "1000"
	case name == "group.consumer.session.timeout.ms", name == "group.consumer.heartbeat.interval.ms":
		p.setConsumerTimer(name, value)
	case name == "partitions":
		p.partitions = int32(number(value))
	case name == "eligible.leader.replicas.version":
		p.cluster.NoELR = value == "0"
	case name == "auto.leader.rebalance.enable": // see periodMs
	case setting == "fsync=on":
		p.topic["flush.messages"] = "1"
	case setting == "fsync=off":
		delete(p.topic, "flush.messages")
	case defaultTimers[name] != "", slices.Contains(brokerSettings, name):
		p.cluster.Settings[name] = value
	case slices.Contains(topicSettings, name):
		p.topic[name] = value
	case slices.Contains(consumerSettings, name):
		p.consumer[name] = value
	default:
		return false
	}
	return true
}

func (p *plan) addTopic(s step) string {
	addsPartitions := !slices.Contains(p.topics, s.subject()) || s.settings()["partitions"] != ""
	if p.disturbs && addsPartitions {
		return "new partitions after a broker's fault"
	}
	if p.disturbs && s.settings()["min.insync.replicas"] != "" {
		p.clearsELR = true
	}
	p.topics = append(p.topics, s.subject())
	for name := range s.settings() {
		if name != "partitions" && !slices.Contains(topicSettings, name) {
			return "the setting " + name
		}
	}
	return ""
}

// namesNode reports whether a fault is that of a broker or the controller, rather than a client's.
func (p *plan) namesNode(s step) bool {
	id, isNode := nodeIDs[s.subject()]
	return s.subject() == "" || isNode && (id < p.replicas || id == realkafka.Controller)
}

func (p *plan) addFault(s step) string {
	if s.name == "kill" && !p.namesNode(s) {
		return ""
	}
	p.disturbs = true
	p.cutsPower = p.cutsPower || s.name == "crash"
	if _, isNode := nodeIDs[s.subject()]; !isNode && s.subject() != "" {
		return s.Command
	}
	return ""
}

func TestWhatKafkaCannotPlayIsRefused(t *testing.T) {
	for lines, want := range map[string]string{
		"roll":                               "line 2: the cluster cannot play roll",
		"crash A --keep 5":                   "crash --keep",
		"config network.latency.ms=50":       "the setting network.latency.ms=50",
		"config replicas=4":                  "the setting replicas=4",
		"topic t retention.ms=5s":            "the setting retention.ms",
		"config replicas=2\nkill A\ntopic t": "new partitions after",
		"expect segments=1":                  "the expectation segments",
		"fault Fetch,error=CORRUPT_MESSAGE":  "error= for Fetch",
		"wait 4m\nwait 1m":                   "line 3: the cluster cannot play five minutes",
	} {
		steps, _, err := parse("config mode=kafka\n" + lines)
		must(t, err)
		if _, err := newPlan(steps); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", lines, err, want)
		}
	}
}
