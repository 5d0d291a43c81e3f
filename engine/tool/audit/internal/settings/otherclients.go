package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// otherClient stands for any that has no table. Its sign lists only those that could be taken for
// one of the others, or be overlooked beside one: see findOtherClients for the rest.
var otherClient = &library{
	id: OtherClient, style: byArguments,
	sign: scan.Pattern(`org\.apache\.(flink|spark|camel|storm|beam|kafka\.streams)|kafka\.javaapi|` +
		`io\.micronaut|@confluentinc/kafka-javascript|kafka-node|pykafka|[Kk]arafka|watermill|` +
		`lovoo/goka|KafkaFlow|MassTransit|faststream|output\s*\{\s*kafka\b`),
	unknown: []string{Acks, Idempotence, Retries, InFlight, AutoCommit, Reset, Commits},
	resolveProducer: func(p *Part) {
		if p.IsOn(Idempotence) && p.Text(Acks) != "all" { // which of the two wins is not known
			p.Values[Idempotence] = Value{Text: "false", Source: Unknown}
		}
	},
}

var (
	// kafkaInCode tells code from a sentence about Kafka.
	kafkaInCode = scan.Pattern(`(?i)kafka\w*(\(|\s?[{=]|(\.|::)\w|["'/\]])|[:/@_]kafka|:9092\b|` +
		`@type\s+\w*kafka|(import|require|using|use|from) \S*kafka|\bbrod[.:]|producer(\(|\s=|` +
		`\.(send|produce))`)
	kafkaInConfig = scan.Pattern(`(?i)kafka|:9092\b`)

	// Log shippers and the like have Kafka as one of their outputs or inputs.
	shipperSides = bySide(
		`(?i)^name=kafka$|(name|@type)\s+kafka|\b(outputs?|sinks?|exporters?)\..*kafka`,
		`(?i)\b(inputs?|sources?|receivers?)\..*kafka`)
)

// findOtherClients adds a client without a table for each document that talks to Kafka, and in
// which nothing else has found a client.
func (r *reading) findOtherClients() {
	if r.chosen != nil {
		return
	}
	isAny := func(*library) bool { return true }
	hasClient := r.hasDraft(scan.Producer, isAny) || r.hasDraft(scan.Consumer, isAny)
	for _, code := range r.text.Code {
		doc := r.document(code.Document)
		at, isAboutKafka := firstMatch(code, kafkaInCode())
		isOwnData := hasClient && languageOf(code.File) == ".json" // probably that client's own
		if doc.isTerraform {
			continue
		}
		if isAboutKafka && !doc.hasClient && !isOwnData && slices.Contains(doc.libraries, otherClient) {
			r.addOtherClient(at, code.Text, !hasClient && !doc.hasTopic)
		}
	}
	texts, first := map[int][]string{}, []scan.Entry{}
	for _, f := range r.text.Fragments {
		doc, at := r.document(f.Document), scan.Entry{Position: f.Position, Document: f.Document}
		if doc.libraries != nil || doc.hasClient || !kafkaInConfig().MatchString(f.Text) {
			continue
		}
		for _, side := range clientSides {
			if shipperSides[side]().MatchString(f.Text) && doc.mayBeOfShipper() {
				r.otherDraft(side, at)
			}
		}
		if !hasClient && !doc.hasTopic && !doc.isOfBroker && !doc.isInfrastructure {
			if texts[f.Document] == nil {
				first = append(first, at)
			}
			texts[f.Document] = append(texts[f.Document], f.Text)
		}
	}
	for _, at := range first {
		r.addOtherClient(at, strings.Join(texts[at.Document], "\n"), true)
	}
}

func (doc *document) mayBeOfShipper() bool {
	return !doc.isInfrastructure || doc.values["kind"] == "ConfigMap"
}

// readShipper reads a setting in a log shipper's YAML, such as output.kafka.required_acks.
func (r *reading) readShipper(c candidate) bool {
	c.written = scan.LastName(c.Key)
	c.name = canonical(bySquashed[squash(c.written)])
	side := sideOf(c.name)
	if c.Form != scan.YAML || side == "" || !shipperSides[side]().MatchString(c.Key) {
		return false
	}
	r.take(r.otherDraft(side, c.Entry), c)
	return true
}

// prefixedKey matches a squashed key such as shop.kafka.producer.acks.
var prefixedKey = scan.Pattern(`(?:kafka|producer).*(acks|enableidempotence)$`)

// readPrefixed reads a producer's risky values under an application's own prefix. A careful value
// stays unread, because nothing shows that it reaches every producer.
func (r *reading) readPrefixed(entries []scan.Entry) {
	for _, e := range entries {
		if e.Form > scan.Variable || r.document(e.Document).hasClient || r.isReferenced[squash(e.Key)] {
			continue
		}
		match := prefixedKey().FindStringSubmatch(squash(e.Key))
		if match == nil {
			continue
		}
		name := bySquashed[match[1]]
		isUnread := !r.isRead[mention{e.FirstFragment, name}] &&
			slices.Contains(mentionedSettings(e.Key), name)
		if isUnread && isValid(name, e.Value) && !isCareful(name, e.Value) {
			r.take(r.otherDraft(scan.Producer, e), candidate{Entry: e, name: name, hasOwnPrefix: true})
		}
	}
}

// addOtherClient adds the sides that a text speaks of. If it speaks of none, it may have either.
func (r *reading) addOtherClient(at scan.Entry, text string, mayHaveEither bool) {
	sides := slices.DeleteFunc(slices.Clone(clientSides),
		func(side scan.Side) bool { return !otherClient.use(side).MatchString(text) })
	if len(sides) == 0 && mayHaveEither {
		sides = clientSides
	}
	for _, side := range sides {
		r.otherDraft(side, at)
	}
}

func (r *reading) otherDraft(side scan.Side, at scan.Entry) *draft {
	return r.draft(otherClient, side, scope{document: at.Document}.String(), at)
}
