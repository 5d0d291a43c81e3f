package settings

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// document is what is known about a file's properties, one YAML document, or a file's code.
type document struct {
	values map[string]string // by key

	isOfBroker, isOfClient, isOfStreams bool
	listsConsumer                       bool // by Kafka's own names
	isList                              bool // of YAML mappings, each with its own settings
	isProgram                           bool // its "properties" are the variables of some code
	isSource                            bool // a program's code, and no settings file
	isInfrastructure                    bool // such as a Compose file or a manifest
	hasClient, hasTopic                 bool // that were read

	// The rest is only for code.
	libraries        []*library
	hasSigns         bool // of its libraries, which otherwise are those of similar files
	readsSpringFiles bool
	createsTopics    bool
	isTerraform      bool
	topics           []*draft
}

func (r *reading) document(id int) *document {
	if r.documents[id] == nil {
		r.documents[id] = &document{values: map[string]string{}}
	}
	return r.documents[id]
}

var (
	hasImports   = scan.Pattern(`(?m)^\s*(from \S+ )?import `)
	importsKafka = scan.Pattern(
		`(?im)^\s*(from|import|using|use|#include) +([^=\s].*)?kafka|require\b.*kafka`)
	readsSpringFiles = scan.Pattern(
		`build(Producer|Consumer)Properties|\$\{spring\.kafka\.\w+\.(acks|auto)`)
	createsTopics = scan.Pattern(
		`(?i)(new|create_?)topic|topic(builder|spec|detail)|alter_?configs`)
)

func (r *reading) indexDocuments(entries []scan.Entry) {
	isProgram := map[string]bool{}
	r.hasCode = map[string]bool{}
	for _, code := range r.text.Code {
		r.hasCode[code.File] = true
		isProgram[code.File] = isProgram[code.File] || hasImports().MatchString(code.Text)
	}
	for _, e := range entries {
		doc := r.document(e.Document)
		if len(doc.values) == 0 {
			doc.isProgram = isProgram[e.File] && e.Form == scan.Property
			doc.isSource = sourceFile().MatchString(languageOf(e.File))
		}
		if earlier := doc.values[e.Key]; earlier != "" && slices.Contains(profileKeys, e.Key) {
			e.Value += "," + earlier[:min(len(earlier), scan.MaxKeyLength)] // the items of a list
		}
		doc.values[e.Key] = e.Value
		if e.Form != scan.Logged {
			doc.classify(e)
		}
		r.hasBroker = r.hasBroker || doc.isOfBroker
	}
}

func (doc *document) classify(e scan.Entry) {
	switch e.Key {
	case "node.id", "broker.id", "process.roles", "log.dirs", "default.replication.factor":
		doc.isOfBroker = true
	case "listeners", "advertised.listeners": // Connect and Schema Registry listen for HTTP
		doc.isOfBroker = doc.isOfBroker || !strings.HasPrefix(strings.ToLower(e.Value), "http")
	case "bootstrap.servers", "key.serializer", "value.serializer", "key.deserializer",
		"value.deserializer":
		doc.isOfClient = true
	case "application.id":
		doc.isOfStreams = true
	}
	if e.Form == scan.Variable && brokerVariable().MatchString(e.Key) {
		doc.isOfBroker = true
	}
	if e.Key != ackMode && sideOf(e.Key) == scan.Consumer {
		doc.listsConsumer = true
	}
	if e.Service != "" || e.Key == "kind" || e.Form == scan.Tool {
		doc.isInfrastructure = true
	}
	if e.Form == scan.YAML && e.Block != 0 && e.Key == Acks {
		doc.isList = true
	}
	if strings.Contains(e.Key, ".") && slices.Contains(knownNames, e.Key) {
		doc.isProgram = false
	}
}

// languageOf returns a file's extension, also that of a copy which ends in .txt.
func languageOf(file string) string { return path.Ext(strings.TrimSuffix(file, ".txt")) }

// detectClients finds the libraries of each file's code, and the one that plain properties are for.
func (r *reading) detectClients(entries []scan.Entry) {
	byLanguage := map[string][]*library{}
	isUsed := map[*library]bool{spring: slices.ContainsFunc(entries, isOfSpring)}
	for _, code := range r.text.Code {
		doc, language := r.document(code.Document), languageOf(code.File)
		doc.libraries = r.librariesIn(code.Text)
		doc.hasSigns = len(doc.libraries) > 0
		doc.readsSpringFiles = readsSpringFiles().MatchString(code.Text)
		doc.isTerraform = isTerraform(code)
		doc.isSource = doc.isSource || !doc.isTerraform && !isData(code)
		doc.createsTopics = createsTopics().MatchString(code.Text)
		for _, lib := range doc.libraries {
			isUsed[lib] = true
			if !slices.Contains(byLanguage[language], lib) {
				byLanguage[language] = append(byLanguage[language], lib)
			}
		}
	}
	hasOwnNames := slices.ContainsFunc(entries,
		func(e scan.Entry) bool { return isOnlyOfLibrdkafka(e.Key) && !e.IsOfLibrdkafka })
	switch {
	case isUsed[spring]:
		r.main = spring
	case !isUsed[java] && (isUsed[librdkafka] || hasOwnNames):
		r.main = librdkafka
	}
	r.main = cmp.Or(r.chosen, r.main, java)
	for _, code := range r.text.Code {
		doc := r.document(code.Document)
		switch similar := byLanguage[languageOf(code.File)]; {
		case doc.hasSigns:
		case similar != nil:
			doc.libraries = similar
		case r.chosen != nil:
			doc.libraries = []*library{r.chosen}
		case importsKafka().MatchString(code.Text):
			doc.libraries = []*library{otherClient}
		default:
			doc.libraries = []*library{r.main, otherClient}
		}
	}
}

// librariesIn lets the user's choice replace those that take Kafka's own names.
func (r *reading) librariesIn(code string) (found []*library) {
	for _, lib := range libraries {
		if lib.sign == nil || !lib.sign().MatchString(code) ||
			lib == sarama && onlyResemblesSarama(code) {
			continue
		}
		if r.chosen != nil && (lib == java || lib == spring || lib == librdkafka || lib == otherClient) {
			lib = r.chosen
		}
		if !slices.Contains(found, lib) {
			found = append(found, lib)
		}
	}
	if found == nil && r.chosen == nil && librdkafkaExcerpt().MatchString(code) &&
		!importsKafka().MatchString(code) {
		return []*library{librdkafka}
	}
	return found
}
