package settings

import "kaenlog/engine/internal/audit/scan"

// Source: tulios/kafkajs 2.2.4, src/index.js, src/producer and src/consumer. NestJS passes its
// options on to it.
var kafkaJS = &library{
	id: KafkaJS, title: "KafkaJS", style: byCalls, format: "NAME: VALUE", isInList: true,
	sign:         scan.Pattern(`kafkajs|new Kafka\(\{|Transport\.KAFKA|ClientKafka`),
	startsFresh:  scan.Pattern(`Transport\.KAFKA,\s*options:\s*\{`),
	constructors: bySide(`\.producer\(`, `\.consumer\(`),
	uses: bySide(`(?i)producer|ClientKafka|ClientsModule`,
		`(?i)consumer|@(Message|Event)Pattern`),
	options: []clientOption{
		{name: "acks", setting: Acks, spellings: []string{"-1", "all"}},
		{name: "idempotent", setting: Idempotence},
		{name: "retries", setting: Retries},
		{name: "maxInFlightRequests", setting: InFlight},
		{name: "fromBeginning", setting: Reset,
			spellings: []string{"true", "earliest", "false", "latest"}},
		{name: "autoCommit", setting: AutoCommit},
		{name: "sessionTimeout", setting: Session},
	},
	defaults: values{Idempotence: "false", Retries: "5", RetryBackoff: "300", InFlight: noLimit,
		Linger: "0", DeliveryTimeout: noLimit, Session: "30000"},
	maxInFlight:     maxInt,
	manyRetries:     "100",
	resolveProducer: (*Part).checkIdempotence,
}
