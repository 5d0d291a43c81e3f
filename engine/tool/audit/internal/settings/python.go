package settings

import (
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

var pythonBooleans = []string{"True", "true", "False", "false"}

// pythonOptions are those that both clients have.
var pythonOptions = []clientOption{
	{name: "acks", setting: Acks, spellings: []string{`"all"`, "all"}},
	{name: "enable_idempotence", setting: Idempotence, spellings: pythonBooleans},
	{name: "linger_ms", setting: Linger},
	{name: "retry_backoff_ms", setting: RetryBackoff},
	{name: "transactional_id", setting: transactionalID},
	{name: "enable_auto_commit", setting: AutoCommit, spellings: pythonBooleans},
	{name: "auto_commit_interval_ms", setting: CommitInterval},
	{name: "auto_offset_reset", setting: Reset, spellings: []string{`"earliest"`, "earliest",
		`"latest"`, "latest", `"smallest"`, "earliest", `"largest"`, "latest"}},
	{name: "max_poll_records", setting: PollRecords},
	{name: "max_poll_interval_ms", setting: PollInterval},
	{name: "session_timeout_ms", setting: Session},
}

// Source: dpkp/kafka-python 2.3.3 and 3.0.13, kafka/producer/kafka.py and kafka/consumer/group.py.
var kafkaPython = &library{
	id: KafkaPython, title: "kafka-python", style: byArguments,
	sign: scan.Pattern(`(?m)from kafka(\.\w+)* import|import kafka\s*$|` +
		`\bKafka(Producer|Consumer)\([^()]*bootstrap_servers`),
	constructors: bySide(`\bKafkaProducer\(`, `\bKafkaConsumer\(`),
	uses:         bySide(`\bKafkaProducer as`, `\bKafkaConsumer as`),
	options: slices.Concat(pythonOptions, []clientOption{
		{name: "retries", setting: Retries},
		{name: "max_in_flight_requests_per_connection", setting: InFlight},
		{name: "request_timeout_ms", setting: RequestTimeout},
		{name: "delivery_timeout_ms", setting: DeliveryTimeout},
	}),
	defaults: values{Linger: "0"},
	unknown:  []string{Acks, Idempotence}, // 1 and false before 3.0, and since then all and true
	resolveProducer: func(p *Part) {
		// The two versions agree on these.
		asksForIdempotence := p.isTransactional || p.isSet(Idempotence) && p.IsOn(Idempotence)
		if asksForIdempotence {
			p.implyUnshown(Idempotence, "true")
			p.implyUnshown(Acks, "all")
		} else if len(p.idempotenceNeeds()) > 0 && p.isSet(Acks) {
			p.implyUnshown(Idempotence, "false")
		}
		p.checkIdempotence()
	},
}

// implyUnshown settles a value that is unknown only because its default is.
func (p *Part) implyUnshown(name, text string) {
	if p.given[name].Source == "" {
		p.Values[name] = Value{Text: text, Source: Implied}
	}
}

// Source: aio-libs/aiokafka 0.15.0, producer/producer.py and consumer/group_coordinator.py.
var aiokafka = &library{
	id: Aiokafka, title: "aiokafka", style: byArguments,
	sign:         scan.Pattern(`aiokafka|AIOKafka`),
	constructors: bySide(`AIOKafkaProducer\(`, `AIOKafkaConsumer\(`),
	uses:         bySide(`AIOKafkaProducer`, `AIOKafkaConsumer`),
	options: slices.Concat(pythonOptions, []clientOption{
		{name: "request_timeout_ms", setting: DeliveryTimeout}, // a batch expires after it
	}),
	defaults: values{Acks: "1", Idempotence: "false", InFlight: "1", Linger: "0",
		DeliveryTimeout: "40000", Session: "10000"},
	lateCommit: values{AutoCommit: "false"},
	resolveProducer: func(p *Part) {
		if p.isTransactional {
			p.Values[Idempotence] = Value{Text: "true", Source: Implied}
		}
		if p.IsOn(Idempotence) {
			p.imply(Acks, "all")
			p.Values[DeliveryTimeout] = Value{Text: noLimit, Source: Implied}
		}
		p.checkIdempotence()
	},
	resolveConsumer: commitInBackground,
}
