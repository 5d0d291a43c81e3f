package settings

import (
	"regexp"
	"slices"
	"strings"

	"kaenlog/engine/internal/audit/scan"
)

// Clients that the input has, although it shows none of their settings.

func (r *reading) noteConfigured(lib *library, e scan.Entry) {
	r.document(e.Document).hasClient = true
	if _, ok := r.configured[lib.id]; !ok {
		r.configured[lib.id] = e
	}
}

// firstMatch returns an entry for the first line of a fragment that matches.
func firstMatch(f scan.Fragment, pattern *regexp.Regexp) (scan.Entry, bool) {
	match := pattern.FindStringIndex(f.Text)
	if match == nil {
		return scan.Entry{}, false
	}
	f.Line += strings.Count(f.Text[:match[1]], "\n")
	return scan.Entry{Position: f.Position, Document: f.Document}, true
}

// addImpliedClients adds the sides that some code uses, or that a framework has settings for. If
// nothing tells which side a library has, it has both.
func (r *reading) addImpliedClients() {
	for _, lib := range slices.Concat([]*library{smallRye, cloudStream}, libraries) {
		first, isConfigured := r.configured[lib.id]
		covers := func(other *library) bool {
			return other.id == lib.id || lib == java && (other.isJava || other == otherClient) ||
				lib == spring && other.id == CloudStream
		}
		add := func(side scan.Side, at scan.Entry) {
			if !r.hasDraft(side, covers) {
				r.impliedDraft(lib, side, at).isPartial = !isConfigured
			}
		}
		for _, code := range r.text.Code {
			doc := r.document(code.Document)
			if lib.sign == nil || !doc.hasSigns || !slices.Contains(doc.libraries, lib) {
				continue
			}
			for _, side := range clientSides {
				if at, ok := firstMatch(code, lib.use(side)); ok {
					add(side, at)
				}
			}
			if first.Line == 0 && !doc.createsTopics {
				first, _ = firstMatch(code, lib.sign())
			}
		}
		for _, side := range clientSides {
			if shared := r.sharedDraft(lib, side).candidates; len(shared) > 0 {
				add(side, shared[0].Entry)
			}
		}
		if first.Line > 0 && !r.hasDraft(scan.Producer, covers) && !r.hasDraft(scan.Consumer, covers) {
			add(scan.Producer, first)
			add(scan.Consumer, first)
		}
	}
}

func (r *reading) impliedDraft(lib *library, side scan.Side, at scan.Entry) *draft {
	if lib == spring {
		return r.springDraft(at, side)
	}
	d := r.draft(lib, side, "implied", at)
	d.prefix = map[*library]string{smallRye: "kafka.", connect: string(side) + ".",
		cloudStream: streamPrefix + "kafka.binder." + string(side) + "-properties."}[lib]
	return d
}

var (
	// kafkaInCode tells code from a sentence about Kafka.
	kafkaInCode = scan.Pattern(`(?i)kafka\w*(\(|\s?[{=]|(\.|::)\w|["'/\]])|[:/@_]kafka|:9092\b|` +
		`@type\s+\w*kafka|(import|require|using|use|from) \S*kafka|\bbrod[.:]`)
	kafkaInConfig = scan.Pattern(`(?i)kafka|:9092\b`)

	// Log shippers and the like have Kafka as one of their outputs or inputs.
	shipperSides = bySide(`(?i)^name=kafka$|\b(outputs?|sinks?|exporters?)\..*kafka`,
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
		isData := hasClient && languageOf(code.File) == ".json" // probably that client's own
		if isAboutKafka && !doc.hasClient && !isData && slices.Contains(doc.libraries, otherClient) {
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
			if shipperSides[side]().MatchString(f.Text) && !doc.isInfrastructure {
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
