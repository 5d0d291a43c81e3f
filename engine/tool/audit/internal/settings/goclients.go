package settings

import (
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// noLimit is the delivery timeout of a client that has none.
var noLimit = itoa(maxInt)

// Source: IBM/sarama 1.62.0, config.go.
var sarama = &library{
	id: Sarama, title: "Sarama", style: byFields,
	sign:         scan.Pattern(`sarama[."]|\.Producer\.(RequiredAcks|Idempotent|Return\.\w+)\s*=`),
	startsFresh:  scan.Pattern(`\.NewConfig\(\)`),
	constructors: bySide(`sarama\.New(Sync|Async)Producer`, `sarama\.NewConsumerGroup`),
	uses: bySide(`\.Producer\.|ProducerMessage|yncProducer`,
		`\.Consumer\.|sarama\.\w*Consumer`),
	options: []clientOption{
		{name: "Producer.RequiredAcks", setting: Acks, spellings: []string{
			"sarama.NoResponse", "0", "sarama.WaitForLocal", "1", "sarama.WaitForAll", "all"}},
		{name: "Producer.Idempotent", setting: Idempotence},
		{name: "Producer.Retry.Max", setting: Retries},
		{name: "Producer.Retry.Backoff", setting: RetryBackoff},
		{name: "Producer.Transaction.ID", setting: transactionalID},
		{name: "Producer.Return.Successes", setting: producerMarker},
		{name: "Net.MaxOpenRequests", setting: InFlight},
		{name: "Consumer.Offsets.Initial", setting: Reset, spellings: []string{
			"sarama.OffsetOldest", "earliest", "sarama.OffsetNewest", "latest"}},
		{name: "Consumer.Offsets.AutoCommit.Enable", setting: AutoCommit},
		{name: "Consumer.Offsets.AutoCommit.Interval", setting: CommitInterval},
		{name: "Consumer.Group.Session.Timeout", setting: Session},
	},
	defaults: values{Acks: "1", Idempotence: "false", Retries: "3", Linger: "0",
		DeliveryTimeout: noLimit, CommitInterval: "1000", Session: "10000"},
	maxInFlight:     1,
	manyRetries:     "100",
	resolveProducer: (*Part).checkIdempotence,
}

var saramaClient = scan.Pattern(
	`sarama\.(New|Config\b)|\.New(Sync|Async)Producer|\.NewConsumerGroup\(`)

// onlyResemblesSarama reports whether code with a sign of Sarama is another client's. After a
// migration, such code often keeps Sarama's constants, or the names of its fields.
func onlyResemblesSarama(code string) bool {
	hasOther := franzGo.sign().MatchString(code) || kafkaGo.sign().MatchString(code)
	lacksImport := hasImports().MatchString(code) && !strings.Contains(code, "sarama")
	return (hasOther || lacksImport) && !saramaClient().MatchString(code)
}

// Source: segmentio/kafka-go 0.4.51, writer.go and reader.go.
var kafkaGo = &library{
	id: KafkaGo, title: "kafka-go", style: byCalls,
	sign: scan.Pattern(
		`segmentio/kafka-go|kafka\.(Writer\s?\{|(Writer|Reader)Config|Require(None|One|All))`),
	constructors: bySide(`^(\w*k\w*|seg\w*)\.Writer(Config)?\{`, `\.ReaderConfig\{`),
	uses:         bySide(`\.Write(r\b|Messages)|\.Dial(Leader|Partition)`, `\.(Read|Fetch)Message\(`),
	options: []clientOption{
		{name: "RequiredAcks", setting: Acks, spellings: []string{
			"kafka.RequireNone", "0", "kafka.RequireOne", "1", "kafka.RequireAll", "all"}},
		{name: "Async", setting: Async},
		{name: "Completion", setting: completion, means: "true", spellings: []string{"nil", "false"}},
		{name: "MaxAttempts", setting: Retries, offset: 1, spellings: []string{"0", "9"}},
		{name: "WriteBackoffMin", setting: RetryBackoff},
		{name: "StartOffset", setting: Reset, spellings: []string{
			"kafka.FirstOffset", "earliest", "kafka.LastOffset", "latest"}},
		{name: "SessionTimeout", setting: Session},
		{name: "ReadMessage", setting: Commits, isCall: true, means: BeforeWork},
	},
	defaults: values{Acks: "0", Idempotence: "false", Retries: "9", InFlight: "1",
		DeliveryTimeout: noLimit, Reset: "earliest", AutoCommit: "false", PollRecords: "1",
		Session: "30000"},
	unknown:      []string{Commits}, // unless ReadMessage commits for it
	manyRetries:  "99",
	maxBackoffMs: 1000,
	resolveProducer: func(p *Part) {
		if p.discardsErrors() {
			p.Values[Acks] = Value{Text: "0", Source: Implied, Position: p.Values[Async].Position}
		}
		p.checkIdempotence()
	},
}

// kafkaGoByConfig is kafka-go's NewWriter(WriterConfig{…}), in which acks are a plain int whose
// zero value means all.
var kafkaGoByConfig = kafkaGo.variant(values{Acks: "all"},
	clientOption{name: "RequiredAcks", setting: Acks, spellings: []string{"-1", "all", "1", "1",
		"0", "all", "kafka.RequireNone", "all", "kafka.RequireOne", "1", "kafka.RequireAll", "all"}})

// discardsErrors reports whether a write returns at once, and nobody learns how it ends.
func (p *Part) discardsErrors() bool {
	return p.Client() == KafkaGo && p.IsOn(Async) && !p.IsOn(completion)
}

var franzOffsets = []string{"kgo.NewOffset().AtStart()", "earliest",
	"kgo.NewOffset().AtEnd()", "latest", "kgo.NoResetOffset()", "none"}

// Source: twmb/franz-go 1.22.4, pkg/kgo/config.go and sink.go.
var franzGo = &library{
	id: FranzGo, title: "franz-go", style: byCalls,
	sign:         scan.Pattern(`franz-go|\bkgo\.(NewClient|Opt|SeedBrokers|RequiredAcks\(kgo)`),
	constructors: bySide(`kgo\.NewClient\(`, `kgo\.NewClient\(`),
	uses: bySide(`Produce|RequiredAcks|Idempotent|kgo\.Record[A-Z]`,
		`Consume|Poll(Fetches|Records)|AutoCommit`),
	options: []clientOption{
		{name: "RequiredAcks", setting: Acks, isCall: true, spellings: []string{
			"kgo.NoAck()", "0", "kgo.LeaderAck()", "1", "kgo.AllISRAcks()", "all"}},
		{name: "DisableIdempotentWrite", setting: Idempotence, isCall: true, means: "false"},
		{name: "RecordRetries", setting: Retries, isCall: true},
		{name: "MaxProduceRequestsInflightPerBroker", setting: InFlight, isCall: true},
		{name: "RecordDeliveryTimeout", setting: DeliveryTimeout, isCall: true},
		{name: "TransactionalID", setting: transactionalID, isCall: true},
		{name: "ConsumeResetOffset", setting: Reset, isCall: true, spellings: franzOffsets},
		{name: "ConsumeStartOffset", setting: Reset, isCall: true, spellings: franzOffsets},
		{name: "DisableAutoCommit", setting: AutoCommit, isCall: true, means: "false"},
		{name: "GreedyAutoCommit", setting: Commits, isCall: true, means: BeforeWork},
		{name: "AutoCommitMarks", setting: AutoCommit, isCall: true, means: "true"},
		{name: "AutoCommitInterval", setting: CommitInterval, isCall: true},
		{name: "SessionTimeout", setting: Session, isCall: true},
		{name: "ServerSideBalancer", setting: GroupProtocol, isCall: true, means: ConsumerProtocol},
		{name: "Balancers", setting: RemoteAssignor, isCall: true, spellings: []string{
			"kgo.CooperativeStickyBalancer()", "uniform", "kgo.StickyBalancer()", "uniform",
			"kgo.RangeBalancer()", "range"}},
	},
	defaults: values{InFlight: "1", Linger: "10", RetryBackoff: "250", DeliveryTimeout: noLimit,
		Reset: "earliest"},
	maxInFlight: 1, // as an option: an idempotent producer then chooses five by itself
	resolveProducer: func(p *Part) {
		if p.IsOn(Idempotence) && (p.Text(Acks) != "all" || p.Number(InFlight) > 1) {
			p.checkIdempotence()
		} else if p.IsOn(Idempotence) {
			p.Values[InFlight] = Value{Text: "5", Source: Implied}
		}
	},
}
