package settings

import (
	"errors"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// candidate is an entry that sets a known setting, unless another outranks it.
type candidate struct {
	scan.Entry
	name          string
	written       string // its name in the text, for a remedy
	rank          int
	isConverted   bool // by Spring, which takes more spellings than the client
	isImplied     bool // by a call that leaves it out
	hasOwnPrefix  bool // of the application, which may have one for each producer
	isUnknownName bool // to librdkafka, which refuses it
}

func newCandidate(e scan.Entry) candidate {
	return candidate{Entry: e, name: dotted(e), written: e.Key}
}

// reading is the way from entries to parts.
type reading struct {
	*Settings
	text              scan.Result
	dropsStaleChoices bool

	// What is known before the entries are read.
	chosen               *library // by the user, or nil
	main                 *library // for properties that do not say whose they are
	documents            map[int]*document
	hasCode              map[string]bool       // by file
	variables            map[string]scan.Entry // for placeholders, by squashed key
	isReferenced         map[string]bool       // by a placeholder
	connectors           map[scope]*draft
	topicBlocks          map[int]*draft
	hasApplications      bool // several of Spring
	hasBroker            bool
	hasSmallRye          bool
	containers           []*container
	isProfileProvisional bool // a placeholder's default has chosen it

	// What the entries give.
	drafts     []*draft
	byOwner    map[draftKey]*draft
	shared     map[draftKey]*draft   // what all clients of a framework, or all topics, inherit
	configured map[Client]scan.Entry // the first entry of each framework
	isRead     map[mention]bool
	unread     []unreadLine
}

var yamlFile = scan.Pattern(`(?i)\.ya?ml$`)

func interpret(text scan.Result, o Options) (*Settings, error) {
	r := &reading{Settings: &Settings{Language: o.Language, lines: text.Lines, untested: values{}},
		text: text, dropsStaleChoices: o.DropsStaleChoices, chosen: findLibrary(o.Client),
		documents: map[int]*document{}, connectors: map[scope]*draft{}, topicBlocks: map[int]*draft{},
		byOwner: map[draftKey]*draft{}, shared: map[draftKey]*draft{},
		configured: map[Client]scan.Entry{}, isRead: map[mention]bool{}}
	if err := r.checkYAML(); err != nil {
		return nil, err
	}
	entries := slices.DeleteFunc(text.Entries,
		func(e scan.Entry) bool { return e.Key == "" || len(e.Key) > scan.MaxKeyLength })
	r.indexDocuments(entries)
	r.detectClients(entries)
	entriesWithProfiles := slices.Clone(entries)
	entries, err := r.chooseProfiles(entries, o.Set[ProfileChoice])
	if err != nil {
		return nil, err
	}
	r.indexVariables(entries)
	r.findContainers(entries)
	r.readEntries(entries)
	r.dropFalseProducers()
	r.addImpliedClients()
	r.findOtherClients()
	r.readPrefixed(entries)
	r.mergeBootIntoBinder()
	r.warnOfOwnFactories()

	r.buildClients()
	if err := r.buildTopics(entries, o.Set[TopicChoice]); err != nil {
		return nil, err
	}
	r.findUnread(entries)
	r.applyUnread(entriesWithProfiles)
	r.findRiskyOffsets(entries)
	r.warnOfUnusedFiles(entriesWithProfiles)
	slices.SortStableFunc(r.Parts, func(a, b *Part) int {
		return slices.Index(Sides, a.Side) - slices.Index(Sides, b.Side)
	})
	for _, p := range r.Parts {
		p.resolve()
	}
	return r.Settings, nil
}

func (r *reading) checkYAML() error {
	for _, at := range r.text.Unreadable {
		if yamlFile().MatchString(at.File) {
			return errors.New(r.Language.Say("{0}: invalid YAML near line {1}",
				"{0}: YAML ผิดรูปแบบแถวบรรทัด {1}", at.File, at.Line))
		}
		r.addWarning(Warning{Position: at, Message: r.Language.Say(
			"The YAML near this line is invalid, so its whole document was not read.",
			"YAML แถวบรรทัดนี้ผิดรูปแบบ จึงไม่ได้อ่านทั้ง document")})
	}
	return nil
}

// readEntries offers each entry to the readers in turn, until one says that it is in its format.
func (r *reading) readEntries(entries []scan.Entry) {
	r.hasApplications = hasSeveralApplications(entries)
	r.hasSmallRye = slices.ContainsFunc(entries, isOfSmallRye)
	r.findConnectors(entries)
	r.findTopicBlocks(entries)
	readers := []func(candidate) bool{r.readLink, r.readStrimzi, r.readInvalidTerraform,
		r.readTopicBlock, r.readSpring, r.readCloudStream, r.readSmallRye, r.readConnect,
		r.readBrokerVariable, r.readShipper, r.readGroupConfig, r.readProperty}
	var code []scan.Entry
	for _, e := range entries {
		c := newCandidate(e)
		if !slices.ContainsFunc(readers, func(read func(candidate) bool) bool { return read(c) }) {
			code = append(code, e)
		}
	}
	r.readCode(code)
}

var sidePrefix = scan.Pattern(`^(producer|consumer)\.(?:override\.|properties\.)?`)

// cutSidePrefix reads a name such as producer.acks.
func (c *candidate) cutSidePrefix() {
	if match := sidePrefix().FindStringSubmatch(c.name); match != nil && c.name != Commits {
		c.name, c.Side = c.name[len(match[0]):], scan.Side(match[1])
	}
}

// readProperty reads Kafka's own names, in a file, a log or the arguments of a tool.
func (r *reading) readProperty(c candidate) bool {
	if c.Form.IsCode() {
		return false
	}
	doc := r.document(c.Document)
	c.cutSidePrefix()
	isOfClient := c.Side == scan.Producer || c.Side == scan.Consumer ||
		c.Side == "" && doc.isOfClient && !doc.isOfBroker && !doc.isOfStreams
	switch {
	case c.Side == scan.Other:
		r.noteInactive(c.Entry, false)
	case doc.isProgram && c.Form == scan.Property &&
		(c.name == Retries || !isValid(c.name, c.Value)): // a variable of its own
	case c.Side == "" && isShared(c.name) && doc.isOfBroker && !doc.isOfClient:
	case c.Side == scan.Topic && c.Form == scan.Tool:
		r.takeOfTopic(r.topic(c.Topic, c.Entry), c)
	case c.Side == scan.Broker, !isOfClient && isOfCluster(c.name):
		r.takeAsDefault(c)
	default:
		lib, owner := r.main, scopeOf(c.Entry)
		if c.Form == scan.YAML && !doc.isList {
			owner.block = 0 // nested keys are still one file
		}
		if c.IsOfLibrdkafka {
			lib = librdkafka
		} else if doc.isOfStreams && r.chosen == nil {
			lib = otherClient
		} else if c.Form == scan.Logged && !lib.isJava {
			lib = java
		}
		if side := r.clientSetting(lib, &c); side != "" {
			r.take(r.draft(lib, side, owner.String(), c.Entry), c)
		}
	}
	return true
}

func (r *reading) warn(c candidate, en, th string, args ...any) {
	r.addWarning(Warning{r.Language.Say(en, th, args...), c.name, c.Position})
}
