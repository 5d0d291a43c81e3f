package settings

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/option"
	"kaenlog/engine/tool/audit/internal/scan"
)

// The settings that an audit models. All but Commits have Kafka's names.
const (
	Acks            = "acks"
	Idempotence     = "enable.idempotence"
	Retries         = "retries"
	InFlight        = "max.in.flight.requests.per.connection"
	Linger          = "linger.ms"
	RequestTimeout  = "request.timeout.ms"
	DeliveryTimeout = "delivery.timeout.ms"
	RetryBackoff    = "retry.backoff.ms"

	Replicas      = "replication.factor"
	MinISR        = "min.insync.replicas"
	Unclean       = "unclean.leader.election.enable"
	FlushMessages = "flush.messages"
	ELR           = "eligible.leader.replicas.version"
	LagTime       = "replica.lag.time.max.ms"
	BrokerSession = "broker.session.timeout.ms"

	AutoCommit     = "enable.auto.commit"
	CommitInterval = "auto.commit.interval.ms"
	Reset          = "auto.offset.reset"
	PollRecords    = "max.poll.records"
	PollInterval   = "max.poll.interval.ms"
	Session        = "session.timeout.ms"
	Commits        = "consumer.commits" // AfterWork or BeforeWork

	GroupProtocol  = "group.protocol" // ClassicProtocol or ConsumerProtocol
	RemoteAssignor = "group.remote.assignor"
	GroupSession   = "group.consumer.session.timeout.ms"
	GroupHeartbeat = "group.consumer.heartbeat.interval.ms"
)

// The values of Commits: whether a record's offset can be committed before its work is done.
const (
	AfterWork  = "after-work"
	BeforeWork = "before-work"
)

// Settings that only bear on others, or on whether the client starts.
const (
	heartbeat       = "heartbeat.interval.ms"
	OffsetStore     = "enable.auto.offset.store"
	Async           = "kafka-go.async"
	completion      = "kafka-go.completion"
	ackMode         = "spring.kafka.listener.ack-mode"
	transactionalID = "transactional.id"
)

// Key describes a setting.
type Key struct {
	Name    string
	Side    scan.Side
	Default string // Kafka 4.1's

	choices  string // or "" for a number
	min, max int64
}

const (
	booleans = "true|false"
	maxInt   = math.MaxInt32
	maxLong  = math.MaxInt64
)

// Keys lists the modelled settings in the order of a report.
var Keys = []Key{
	{Acks, scan.Producer, "all", "0|1|all", 0, 0},
	{Idempotence, scan.Producer, "true", booleans, 0, 0},
	producerKey(Retries),
	producerKey(InFlight),
	producerKey(Linger),
	producerKey(RequestTimeout),
	producerKey(DeliveryTimeout),
	producerKey(RetryBackoff),

	{Replicas, scan.Topic, "1", "", 1, math.MaxInt16},
	{MinISR, scan.Topic, "1", "", 1, maxInt},
	{Unclean, scan.Topic, "false", booleans, 0, 0},
	{FlushMessages, scan.Topic, itoa(maxLong), "", 1, maxLong},
	{ELR, scan.Broker, "1", "0|1", 0, 0},
	{LagTime, scan.Broker, "30000", "", 0, maxLong},
	{BrokerSession, scan.Broker, "9000", "", 0, maxInt},

	{AutoCommit, scan.Consumer, "true", booleans, 0, 0},
	{CommitInterval, scan.Consumer, "5000", "", 0, maxInt},
	{Reset, scan.Consumer, "latest", "earliest|latest|none", 0, 0},
	{PollRecords, scan.Consumer, "500", "", 1, maxInt},
	{PollInterval, scan.Consumer, "300000", "", 1, maxInt},
	{Session, scan.Consumer, "45000", "", 0, maxInt},
	{Commits, scan.Consumer, AfterWork, AfterWork + "|" + BeforeWork, 0, 0},

	{GroupProtocol, scan.Consumer, ClassicProtocol, ClassicProtocol + "|" + ConsumerProtocol, 0, 0},
	{RemoteAssignor, scan.Consumer, "uniform", "uniform|range", 0, 0},
	{GroupSession, scan.Broker, "45000", "", 1, maxInt},
	{GroupHeartbeat, scan.Broker, "5000", "", 1, maxInt},
}

var allKeys = slices.Concat(Keys, []Key{
	{heartbeat, scan.Consumer, "3000", "", 0, maxInt},
	{Async, scan.Producer, "false", booleans, 0, 0},
	{completion, scan.Producer, "false", booleans, 0, 0},
	{OffsetStore, scan.Consumer, "true", booleans, 0, 0},
	{ackMode, scan.Consumer, "batch", "record|batch|time|count|count_time|manual|manual_immediate",
		0, 0},
})

// assumptions are what a client's settings rarely tell.
var assumptions = map[string]string{Replicas: "3", ELR: "1", Commits: AfterWork}

// unmodelled has the settings that matter for these problems and that the search leaves out, with
// the values at which they change nothing.
var unmodelled = map[string]string{
	transactionalID: "", "processing.guarantee": "", "isolation.level": "read_uncommitted",
	"group.instance.id": "", "cleanup.policy": "delete",
	"retention.ms": "-1|604800000", "retention.bytes": "-1", "log.retention.hours": "-1|168",
	"log.retention.minutes": "-1", "flush.ms": itoa(maxLong),
}

// brokerNames are the brokers' defaults for a topic's settings.
var brokerNames = map[string]string{
	"default.replication.factor": Replicas, "log.flush.interval.messages": FlushMessages,
	"log.flush.interval.ms": "flush.ms", "log.cleanup.policy": "cleanup.policy",
	"log.retention.ms": "retention.ms", "log.retention.bytes": "retention.bytes",
}

// producerKey returns a numeric setting with the default and the range of the simulated producer.
func producerKey(name string) Key {
	k := meta.ProducerKeys[slices.IndexFunc(meta.ProducerKeys,
		func(k meta.ProducerKey) bool { return k.Name == name })]
	return Key{name, scan.Producer, itoa(k.Default), "", k.Min, k.Max}
}

func findKey(name string) (Key, bool) {
	i := slices.IndexFunc(allKeys, func(k Key) bool { return k.Name == name })
	if i < 0 {
		return Key{}, false
	}
	return allKeys[i], true
}

// Choices returns a setting's values, or none if it is a number.
func (k Key) Choices() []string { return strings.Fields(strings.ReplaceAll(k.choices, "|", " ")) }

// part returns the side of the parts that have the setting.
func (k Key) part() scan.Side {
	if k.Side == scan.Broker {
		return scan.Topic
	}
	return k.Side
}

func keyOf(name string) Key {
	k, _ := findKey(name)
	return k
}

func (k Key) isOfClient() bool { return k.Side == scan.Producer || k.Side == scan.Consumer }

// parse returns a value's canonical spelling. It is as strict as Java's client.
func (k Key) parse(text string) (string, bool) {
	switch {
	case k.choices == "":
		n, err := strconv.ParseInt(text, 10, 64)
		return itoa(n), err == nil && n >= k.min && n <= k.max
	case k.choices == booleans, k.Name == GroupProtocol:
		text = strings.ToLower(text)
	case k.Name == Acks && text == "-1":
		text = "all"
	}
	return text, isOneOf(text, k.choices)
}

func isValid(name, text string) bool {
	_, ok := keyOf(name).parse(text)
	return ok
}

func (k Key) usage(l language) string {
	if k.choices != "" {
		return option.Or(k.choices, l.Say("or", "หรือ"))
	}
	return l.Say("a whole number from {0} to {1}", "{0} ถึง {1} (จำนวนเต็ม)", k.min, k.max)
}

func isOneOf(text, choices string) bool {
	return slices.Contains(strings.Split(choices, "|"), text)
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
