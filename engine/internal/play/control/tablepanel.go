package control

import (
	"strconv"

	"kaenlog/engine/internal/syntax"
)

const offsetsReplicas = "offsets.topic.replication.factor"

// Panel lists the settings that a learner can change without typing.
var Panel = []Setting{
	{
		Scope:   OfProducer,
		Name:    "acks",
		choices: "0 1 all",
		value:   func(e InEffect) string { return Acks(e.Producer) },
	},
	{
		Scope:   OfProducer,
		Name:    "enable.idempotence",
		choices: "true false",
		value:   func(e InEffect) string { return strconv.FormatBool(e.Producer.Idempotent) },
	},
	{
		Scope:   OfProducer,
		Name:    "linger.ms",
		choices: "0 5 100 1000 5000",
		value:   func(e InEffect) string { return itoa(e.Producer.LingerMs) },
	},
	{
		Scope:   OfProducer,
		Name:    "batch.size",
		choices: "0 200 1024 16384",
		value:   func(e InEffect) string { return itoa(e.Producer.BatchSize) },
	},
	{
		Scope:   OfProducer,
		Name:    "retries",
		choices: "0 3 2147483647",
		value:   func(e InEffect) string { return itoa(e.Producer.Retries) },
	},
	{
		Scope:   OfProducer,
		Name:    "request.timeout.ms",
		choices: "1000 3000 10000 30000",
		value:   func(e InEffect) string { return itoa(e.Producer.RequestTimeoutMs) },
	},
	{
		Scope:   OfProducer,
		Name:    "delivery.timeout.ms",
		choices: "5000 15000 45000 120000",
		value:   func(e InEffect) string { return itoa(e.Producer.DeliveryTimeoutMs) },
	},

	{
		Scope:   OfConsumer,
		Name:    "--on-error",
		choices: "retry skip dead-letter",
		value:   func(e InEffect) string { return e.OnError },
	},
	{
		Scope:   OfConsumer,
		Name:    "enable.auto.commit",
		choices: "true false",
		value:   func(e InEffect) string { return strconv.FormatBool(e.Consumer.AutoCommit) },
	},
	{
		Scope:   OfConsumer,
		Name:    "auto.commit.interval.ms",
		choices: "1000 5000 30000",
		value:   func(e InEffect) string { return itoa(e.Consumer.Settings.AutoCommitIntervalMs) },
	},
	{
		Scope:   OfConsumer,
		Name:    "auto.offset.reset",
		choices: "earliest latest none",
		value:   func(e InEffect) string { return offsetReset(e.Consumer.Settings) },
	},
	{
		Scope:   OfConsumer,
		Name:    "max.poll.records",
		choices: "1 10 100 500",
		value:   func(e InEffect) string { return itoa(e.Consumer.Settings.MaxPollRecords) },
	},
	{
		Scope:      OfConsumer,
		Name:       "max.poll.interval.ms",
		choices:    "5000 30000 300000",
		value:      func(e InEffect) string { return itoa(e.Consumer.Settings.MaxPollIntervalMs) },
		needsGroup: true,
	},
	{
		Scope:      OfConsumer,
		Name:       syntax.GroupProtocol,
		choices:    "classic consumer",
		value:      protocolName,
		needsGroup: true,
	},
	{
		Scope:      OfConsumer,
		Name:       "session.timeout.ms",
		choices:    "6000 10000 45000",
		value:      func(e InEffect) string { return itoa(e.Consumer.Settings.SessionTimeoutMs) },
		needsGroup: true,
	},
	{
		Scope:      OfConsumer,
		Name:       "partition.assignment.strategy",
		choices:    "range roundrobin cooperative-sticky range,cooperative-sticky",
		value:      func(e InEffect) string { return e.Consumer.Settings.Assignor },
		needsGroup: true,
	},

	{
		Scope:   OfTopic,
		Name:    "min.insync.replicas",
		choices: "1 2 3 4 5",
		value:   func(e InEffect) string { return itoa(e.Topic.MinISR) },
	},
	{
		Scope:   OfTopic,
		Name:    "unclean.leader.election.enable",
		choices: "true false",
		value:   func(e InEffect) string { return strconv.FormatBool(e.Topic.UncleanElection) },
	},

	{
		Scope:   OfCluster,
		Name:    "replicas",
		choices: "1 2 3 4 5",
		value:   func(e InEffect) string { return itoa(e.Cluster.Replicas) },
	},
	{
		Scope:   OfCluster,
		Name:    "partitions",
		choices: "1 2 3 4 6 8 12",
		value:   func(e InEffect) string { return itoa(e.Cluster.Partitions) },
	},
	{
		Scope:   OfCluster,
		Name:    "min.insync.replicas",
		choices: "1 2 3 4 5",
		value:   func(e InEffect) string { return itoa(e.Cluster.MinISR) },
	},
	{
		Scope:   OfCluster,
		Name:    "unclean.leader.election.enable",
		choices: "true false",
		value:   func(e InEffect) string { return strconv.FormatBool(e.Cluster.UncleanElection) },
	},
	{
		Scope:   OfCluster,
		Name:    "eligible.leader.replicas.version",
		choices: "0 1",
		value:   func(e InEffect) string { return itoa(e.Cluster.ELRVersion) },
	},
	{
		Scope:   OfCluster,
		Name:    offsetsReplicas,
		choices: "1 2 3 4 5",
		value:   func(e InEffect) string { return itoa(e.Cluster.OffsetsReplicas) },
	},
}
