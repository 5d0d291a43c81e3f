package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/tool/audit/internal/scan"
)

// java is Kafka's own client, 4.1, whose defaults are those of Keys.
var java = &library{
	id: Java, title: "Java", style: byProperties, isJava: true,
	sign: scan.Pattern(`org\.apache\.kafka\.clients|Kafka(Producer|Consumer)[<\[]|` +
		`(Producer|Consumer)Config\.[A-Z]+_`),
	constructors:    bySide(`\bKafkaProducer\(`, `\bKafkaConsumer\(`),
	uses:            bySide(`ProducerRecord|KafkaProducer`, `ConsumerRecord|KafkaConsumer`),
	resolveProducer: resolveJavaProducer,
	resolveConsumer: resolveJavaConsumer,
}

func resolveJavaProducer(p *Part) {
	given := map[string]int64{}
	for _, k := range Keys {
		if k.Side == scan.Producer && (p.isSet(k.Name) || p.Text(k.Name) != k.Default) {
			given[k.Name] = p.Number(k.Name)
		}
	}
	if !p.isKnown(Linger, RequestTimeout) {
		delete(given, DeliveryTimeout) // whether it is long enough cannot be told
	}
	producer, conflict := meta.ResolveProducer(given)
	if conflict != "" && p.refused == "" {
		leastMs := min(p.Number(Linger), maxInt) + p.Number(RequestTimeout)
		p.refused = syntax.ConflictText(p.language, conflict, leastMs)
	}
	if producer.IdempotenceOffBy != "" {
		p.turnOffIdempotence(producer.IdempotenceOffBy)
	}
	if producer.DeliveryTimeoutRaised {
		p.imply(DeliveryTimeout, itoa(producer.DeliveryTimeoutMs))
	}
	if p.Values[Acks].Source == Default && p.Text(Acks) == "all" && p.Client() != Connect {
		p.warn(Acks, "The defaults are those of Java's client since 3.0. Older ones have acks=1.",
			"ค่า default เป็นของ Java client ตั้งแต่ 3.0 รุ่นที่เก่ากว่านั้นใช้ acks=1")
	}
}

// Source: ConsumerConfig.checkUnsupportedConfigsPostProcess, and Heartbeat.
func resolveJavaConsumer(p *Part) {
	p.refuseWith(ConsumerProtocol, Session, heartbeat, assignmentStrategy, shareAckMode)
	p.refuseWith(ClassicProtocol, RemoteAssignor, shareAckMode)
	if p.isKnown(heartbeat, Session) && p.Number(heartbeat) >= p.Number(Session) {
		p.refuse("heartbeat.interval.ms must be below session.timeout.ms",
			"heartbeat.interval.ms ต้องน้อยกว่า session.timeout.ms")
	}
}

// oldJavaClient matches a dependency or a log line that brings a client from before Kafka 3.0.
var oldJavaClient = scan.Pattern(`(kafka-clients|spring-kafka|spring-boot-starter-parent)` +
	`(</artifactId>\s*<version>|["',:%\s]+(version\W+)?)([01]\.\d|2\.[0-5]\.)|` +
	`kafka-clients\W+(artifactId>\s*<version>|version\W+)?2\.\d|Kafka version\s?: [012]\.`)

// findOldJavaClient returns where the input shows one, or no line.
func (r *reading) findOldJavaClient() scan.Position {
	for _, f := range slices.Concat(r.text.Code, r.text.Fragments) {
		if !strings.Contains(f.Text, "afka") {
			continue
		}
		if at, ok := firstMatch(f, oldJavaClient()); ok {
			return at.Position
		}
	}
	return scan.Position{}
}

func (p *Part) doubtDefaults(oldClient scan.Position) {
	for _, name := range []string{Acks, Idempotence} {
		if p.given[name].Source == "" && p.given[Idempotence].Text != "true" {
			p.given[name] = Value{Source: Unknown, Position: oldClient, note: p.language.Say(
				"This looks like a client from before Kafka 3.0, whose default for {0} is weaker.",
				"ดูเหมือนเป็น client รุ่นก่อน Kafka 3.0 ซึ่งค่า default ของ {0} เสี่ยงกว่ารุ่นปัจจุบัน", name)}
		}
	}
}
