package settings

import (
	"cmp"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// librdkafka 2.15, after its CONFIGURATION.md and rdkafka_conf.c. It takes Java's names too.
var librdkafka = &library{
	id: Librdkafka, title: "librdkafka", style: byProperties,
	sign: scan.Pattern(`confluent[-_]kafka|Confluent\.Kafka|[Rr]d_?[Kk]afka|kafka\.ConfigMap|` +
		`new (Producer|Consumer)Config(\(\))?\s*\{`),
	startsFresh: scan.Pattern(
		`["'](bootstrap\.servers|metadata\.broker\.list)["']|BootstrapServers\s*=`),
	constructors: bySide(
		`^(new )?(\w*[Kk]afka\.)?(Serializing|Avro)?Producer\(|^\w*kafka\.NewProducer\(|`+
			`^new ProducerConfig[({]`,
		`^(new )?(\w*[Kk]afka\.(Kafka)?)?(Deserializing|Avro)?Consumer\(|^\w*kafka\.NewConsumer\(|`+
			`^new ConsumerConfig[({]`),
	defaults:        values{Idempotence: "false", InFlight: "1000000", DeliveryTimeout: "300000"},
	lateCommit:      values{OffsetStore: "false"},
	resolveProducer: resolveLibrdkafkaProducer,
	resolveConsumer: resolveLibrdkafkaConsumer,
}

// librdkafkaExcerpt matches code for one of its bindings that was pasted without the imports.
var librdkafkaExcerpt = scan.Pattern(
	`ClientConfig::new|conf->set\(|= (Producer|Consumer)\((\{|conf)`)

var librdkafkaNames = map[string]string{
	"request.required.acks": Acks, "message.send.max.retries": Retries, "max.in.flight": InFlight,
	"queue.buffering.max.ms": Linger, "message.timeout.ms": DeliveryTimeout,
}

var librdkafkaResets = map[string]string{"smallest": "earliest", "beginning": "earliest",
	"largest": "latest", "end": "latest", "error": "none"}

func isOnlyOfLibrdkafka(name string) bool {
	return librdkafkaNames[name] != "" || name == OffsetStore
}

// Those of Confluent.Kafka's classes, which a remedy can change.
var (
	dotNetNames = values{Acks: "Acks", Idempotence: "EnableIdempotence", InFlight: "MaxInFlight",
		Retries: "MessageSendMaxRetries", DeliveryTimeout: "MessageTimeoutMs",
		Reset: "AutoOffsetReset", OffsetStore: "EnableAutoOffsetStore"}
	dotNetEnums = map[string]values{
		Acks:  {"0": "Acks.None", "1": "Acks.Leader", "all": "Acks.All"},
		Reset: {"earliest": "AutoOffsetReset.Earliest", "latest": "AutoOffsetReset.Latest"},
	}
)

func convertAsLibrdkafka(k Key, text string) string {
	if k.Name == RemoteAssignor { // it goes to the broker as it is
		return text
	}
	switch text = strings.ToLower(text); {
	case k.Name == Reset:
		return cmp.Or(librdkafkaResets[text], text)
	case k.choices == booleans && isOneOf(text, "t|1"):
		return "true"
	case k.choices == booleans && isOneOf(text, "f|0"):
		return "false"
	case k.Name == Linger:
		text, _, _ = strings.Cut(text, ".") // it may have decimals
	case k.Name == DeliveryTimeout && text == "0": // no limit
		return itoa(maxInt)
	}
	return text
}

func resolveLibrdkafkaProducer(p *Part) {
	if p.isTransactional {
		p.imply(Idempotence, "true")
	}
	if p.IsOn(Idempotence) {
		p.imply(InFlight, "5")
		p.checkIdempotence()
	}
	if p.isSet(Linger) && p.Number(DeliveryTimeout) <= p.Number(Linger) {
		p.refuse("message.timeout.ms must be above linger.ms", "message.timeout.ms ต้องมากกว่า linger.ms")
	}
}

func resolveLibrdkafkaConsumer(p *Part) {
	p.refuseWith(ConsumerProtocol, Session, heartbeat, assignmentStrategy, protocolType)
	isClassic := p.isKnown(GroupProtocol) && !p.UsesConsumerProtocol()
	if isClassic && p.isKnown(PollInterval, Session) && p.Number(PollInterval) < p.Number(Session) {
		p.refuse("max.poll.interval.ms must be at least session.timeout.ms",
			"max.poll.interval.ms ต้องไม่น้อยกว่า session.timeout.ms")
	}
	if p.isSet(PollRecords) {
		p.warn(PollRecords, "librdkafka uses max.poll.records only for share consumers.",
			"librdkafka ใช้ max.poll.records กับ share consumer เท่านั้น")
	}
	p.Values[PollRecords] = Value{Text: "1", Source: Implied}
	if p.IsOn(OffsetStore) {
		commitInBackground(p)
	}
}
