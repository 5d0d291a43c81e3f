package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// Source: tulios/kafkajs 2.2.4, src/index.js, src/producer and src/consumer. NestJS passes its
// options on to it.
var kafkaJS = &library{
	id: KafkaJS, title: "KafkaJS", style: byCalls,
	sign:         scan.Pattern(`kafkajs|new Kafka\(\{|Transport\.KAFKA|ClientKafka`),
	startsFresh:  scan.Pattern(`Transport\.KAFKA,\s*options:\s*\{`),
	constructors: bySide(`\.producer\(`, `\.consumer\(`),
	uses: bySide(`(?i)producer|ClientKafka|ClientsModule`,
		`(?i)consumer|@(Message|Event)Pattern`),
	options: []clientOption{
		{name: "acks", setting: Acks, within: "send()",
			spellings: []string{"-1", "all"}},
		{name: "idempotent", setting: Idempotence, within: "producer()"},
		{name: "retries", setting: Retries, within: "producer({ retry })"},
		{name: "maxInFlightRequests", setting: InFlight},
		{name: "fromBeginning", setting: Reset, within: "subscribe()",
			spellings: []string{"true", "earliest", "false", "latest"}},
		{name: "autoCommit", setting: AutoCommit},
		{name: "sessionTimeout", setting: Session},
	},
	defaults: values{Idempotence: "false", Retries: "5", RetryBackoff: "300", InFlight: noLimit,
		Linger: "0", DeliveryTimeout: noLimit, Session: "30000"},
	maxInFlight:     maxInt,
	manyRetries:     "100",
	maxBackoffMs:    30_000,
	resolveProducer: (*Part).checkIdempotence,
}

// methodOf returns the name of the call that gets an object, or "".
func (r codeReader) methodOf(object int) string {
	return strings.TrimSuffix(scan.LastName(r.blocks[r.blocks[object].Owner].Head), "(")
}

// translateKafkaJS also looks at the call that gets an option, since each call has its own.
func (r codeReader) translateKafkaJS(c *candidate) bool {
	if c.Form == scan.Call && scan.LastName(c.Key) == "subscribe" &&
		onlyTopics().MatchString(c.Value) {
		c.name, c.Value, c.written = Reset, "latest", ""
		c.IsComputed, c.isImplied = false, true
		return true
	}
	if !kafkaJS.translate(c) {
		return false
	}
	method := r.methodOf(c.Block)
	isIgnored := isOneOf(method, "send|sendBatch") != (c.name == Acks) &&
		isOneOf(method, "send|sendBatch|producer") || method == "consumer" && c.name == Reset
	if isIgnored {
		r.noteIneffective(*c)
		r.warn(*c, "KafkaJS does not take {0} in {1}(), so it has no effect here.",
			"KafkaJS ไม่รับ {0} ใน {1}() ใส่ตรงนี้จึงไม่มีผล", c.written, method)
	}
	return !isIgnored
}

// onlyTopics matches the argument of a subscription that has no other option.
var onlyTopics = scan.Pattern(`^\{topics?(:(\[[^\]]*\]|[^,]*))?,?\}$`)

// findHiddenSubscriptions keeps the risky default from counting in subscribe({ ...options }).
func (r codeReader) findHiddenSubscriptions() {
	for id, b := range r.blocks {
		if r.methodOf(id) == "subscribe" && slices.ContainsFunc(b.Includes, r.isLoaded) &&
			slices.Contains(r.document(b.Document).libraries, kafkaJS) {
			r.noteUnread(b.Position, Reset, message{
				"This call gets options that we cannot see, so {0} is unknown.",
				"call นี้รับ option ที่ตัวตรวจมองไม่เห็น จึงไม่รู้ค่าของ {0}"})
		}
	}
}
