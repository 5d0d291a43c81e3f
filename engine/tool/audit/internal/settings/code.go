package settings

import (
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
)

// codeReader finds the producers and consumers in code. Each call of a constructor is one, with the
// settings that reach it. Settings that are not seen to reach any are dealt with afterwards.
type codeReader struct {
	*reading
	*objects
	isClaimed   map[scan.Entry]bool
	constructed map[draftKey][]*draft // by document, and all of them under ""
	sides       map[draftKey]bool     // whether a document uses a side

	readsWithoutGroup bool // so kafka-go never commits
}

var topicCreation = scan.Pattern(`(?i)\.create_?topics?(async)?$`)

func (r *reading) readCode(entries []scan.Entry) {
	cr := codeReader{reading: r, objects: newObjects(r.text.Blocks, entries),
		isClaimed: map[scan.Entry]bool{}, constructed: map[draftKey][]*draft{},
		sides: map[draftKey]bool{}}
	for _, code := range r.text.Code {
		for _, lib := range r.document(code.Document).libraries {
			for _, side := range clientSides {
				cr.sides[inDocument(lib, side, code.Document)] = lib.use(side).MatchString(code.Text)
			}
		}
	}
	has := func(field string) bool {
		return slices.ContainsFunc(entries,
			func(e scan.Entry) bool { return scan.LastName(e.Key) == field })
	}
	cr.readsWithoutGroup = has("Partition") && has("NewReader") && !has("GroupID")
	for _, c := range cr.findConstructors() {
		cr.readConstructor(c)
	}
	cr.findHiddenSubscriptions()
	var ofTopics []scan.Entry // they come last, since they depend on what is beside them
	for _, e := range entries {
		switch {
		case cr.isClaimed[e]:
		case e.Form == scan.Literal && isOfCluster(e.Key):
			ofTopics = append(ofTopics, e)
		case e.Form == scan.Call && topicCreation().MatchString(e.Key) && len(r.topicBlocks) == 0:
			r.noteUnread(e.Position, Replicas, message{
				"This line creates a topic, but we could not read its replicas.",
				"บรรทัดนี้สร้าง topic แต่ตัวตรวจอ่านจำนวน replica ไม่ออก"})
		default:
			cr.readLoose(e)
		}
	}
	for _, e := range ofTopics {
		cr.readLooseOfTopic(newCandidate(e))
	}
}

func inDocument(lib *library, side scan.Side, document int) draftKey {
	return draftKey{lib.id, side, scope{document: document}.String()}
}

type constructor struct {
	library *library
	side    scan.Side
	block   int
}

func (r codeReader) findConstructors() (all []constructor) {
	for id, b := range r.blocks {
		doc := r.document(b.Document)
		for _, lib := range doc.libraries {
			// Without an import, a name such as KafkaProducer is probably the program's own.
			isPlausible := doc.hasSigns || lib == r.chosen || lib == kafkaJS
			if len(b.Head) < 2 || lib.constructors == nil || !isPlausible || r.isConstructor[id] {
				continue
			}
			for _, side := range r.sidesOf(lib, b) {
				all = append(all, constructor{lib, side, id})
				r.isConstructor[id] = true
			}
		}
	}
	return all
}

// sidesOf returns those that a block constructs. If it can do both, the rest of the file decides.
func (r codeReader) sidesOf(lib *library, b scan.Block) []scan.Side {
	var possible, used []scan.Side
	for _, side := range clientSides {
		if lib.constructors[side]().MatchString(b.Head) {
			possible = append(possible, side)
			if r.sides[inDocument(lib, side, b.Document)] {
				used = append(used, side)
			}
		}
	}
	if used != nil {
		return used
	}
	return possible
}

func (r codeReader) readConstructor(call constructor) {
	lib, b := call.library, r.blocks[call.block]
	at := scan.Entry{Position: b.Position, Document: b.Document, Block: call.block}
	d := r.draft(lib, call.side, "constructor "+scopeOf(at).String(), at)
	d.isConstructed = true
	d.isDotNet = lib == librdkafka && strings.Contains(b.Head, "Config")
	if lib == kafkaGo && strings.HasSuffix(b.Head, "WriterConfig{") {
		d.library = kafkaGoByConfig
	}
	for _, key := range []draftKey{inDocument(lib, d.side, b.Document),
		{client: lib.id, side: d.side}} {
		r.constructed[key] = append(r.constructed[key], d)
	}
	isOwn := func(block int) bool { return block == call.block || !r.isConstructor[block] }
	start := call.block
	if d.isDotNet { // it is filled in afterwards
		start = r.holderOf(call.block)
	}
	found := r.contentsOf(start, isOwn)
	d.isPartial = found.isPartial && lib != kafkaGo || r.hidesSettings(call, found.entries)
	if lib.style == byCalls {
		found = r.contentsOf(r.holderOf(call.block), isOwn)
	}
	for _, e := range found.entries {
		r.readArgument(call, d, e)
	}
}

// readArgument reads an entry that reaches a constructor, or the client that it returns.
func (r codeReader) readArgument(call constructor, d *draft, e scan.Entry) {
	lib := call.library
	if e.Block == call.block {
		lib = d.library // its variant, if it has one
	}
	c, side := r.candidateOf(lib, e)
	isMisplaced := lib.style == byProperties && keyOf(c.name).part() == scan.Topic
	if side == d.side || isMisplaced || side != "" && c.isAmbiguous() {
		r.isClaimed[e] = true
	}
	if side != d.side {
		return
	}
	d.isPartial = d.isPartial || lib.style.hasOwnObject() && r.isInScopeOfLoaded(e)
	if object := r.objectOf(e.Block); r.blocks[object].IsVariable && object != r.holderOf(call.block) {
		d.isPartial = d.isPartial || lib.style.hasOwnObject() && r.isOfLoaded(e)
	}
	r.take(d, c)
}

// hidesSettings reports whether a constructor gets its settings in an object that is not shown.
func (r codeReader) hidesSettings(call constructor, entries []scan.Entry) bool {
	argument := r.blocks[call.block].LastArgument
	if !call.library.style.hasOwnObject() && call.library != kafkaJS || isOneOf(argument, "|nil") {
		return false
	}
	isSetting := func(e scan.Entry) bool { return e.Form != scan.Call }
	isShown := func(variable int) bool {
		return r.blocks[variable].Name == argument && !r.isLoaded(variable)
	}
	return !slices.ContainsFunc(entries, isSetting) && argument != "sarama.NewConfig" &&
		!slices.ContainsFunc(r.blocks[call.block].Uses, isShown)
}

var pascalCase = scan.Pattern(`^([A-Z][a-z]+)+$`)

// candidateOf returns an entry as one of a library's settings, and its side, or "" if it is none.
func (r codeReader) candidateOf(lib *library, e scan.Entry) (candidate, scan.Side) {
	c := newCandidate(e)
	isDotNet := pascalCase().MatchString(scan.LastName(e.Key))
	switch {
	case lib == kafkaJS:
		if !r.translateKafkaJS(&c) {
			return c, ""
		}
	case lib.options != nil:
		isOfWebSocket := scan.LastName(e.Key) == "ReadMessage" && e.Value == ""
		if isOfWebSocket || !lib.translate(&c) {
			return c, ""
		}
		if lib == kafkaGo && c.name == Commits {
			c.IsConditional = false // a poll loop is full of branches
			if r.readsWithoutGroup {
				c.Value = AfterWork
			}
		}
	case e.Form == scan.Call, e.Side == scan.Other, e.Form == scan.Literal && isDotNet:
		return c, ""
	case e.Form == scan.Literal && lib != otherClient:
		c.cutSidePrefix()
		if strings.Contains(c.name, "_") { // another client's name, or an environment variable's
			return c, ""
		}
		side := r.clientSetting(lib, &c)
		return c, side
	case e.Form == scan.Literal:
		c.name = canonical(bySquashed[squash(e.Key)])
	case lib == otherClient, lib == librdkafka && (isDotNet || e.Key == Acks && !e.IsComputed):
		c.written = scan.LastName(e.Key)
		c.name = canonical(bySquashed[squash(c.written)])
	default:
		return c, ""
	}
	return c, sideOf(c.name)
}

// readLoose reads an entry that is not seen to reach a constructor.
func (r codeReader) readLoose(e scan.Entry) {
	doc := r.document(e.Document)
	for _, lib := range doc.libraries {
		c, side := r.candidateOf(lib, e)
		if side == "" {
			continue
		}
		key := inDocument(lib, side, e.Document)
		clients := r.constructed[key]
		if clients == nil {
			clients = r.constructed[draftKey{client: lib.id, side: side}]
		}
		switch {
		case lib.style.hasOwnObject():
			r.addToObject(lib, side, c)
		case clients == nil && c.isAmbiguous() && r.byOwner[key] == nil:
		case clients == nil:
			r.take(r.draft(lib, side, key.owner, e), c)
		case lib.style == byCalls:
			r.addToClients(clients, c)
		}
		return
	}
}

// addToObject takes an object with a client's settings for a client of its own.
func (r codeReader) addToObject(lib *library, side scan.Side, c candidate) {
	object := r.objectOf(c.Block)
	d := r.draft(lib, side, scope{c.Document, object}.String(), c.Entry)
	if len(d.candidates) == 0 {
		isOfListener := strings.HasPrefix(r.blocks[r.blocks[object].Owner].Head, "KafkaListener") ||
			strings.HasPrefix(r.blocks[object].Head, "KafkaListener")
		d.isPartial = r.isLoosePartial(object) || isOfListener || r.isOfLoaded(c.Entry) ||
			r.isInScopeOfLoaded(c.Entry)
	}
	r.take(d, c)
}

// addToClients handles a setting that may be for any of some clients. It is only taken as certain
// if there is one client. A call that commits counts for all of them.
func (r codeReader) addToClients(clients []*draft, c candidate) {
	if c.name != Commits && len(clients) > 1 {
		c.IsConditional = true
	}
	for _, d := range clients[:min(len(clients), maxListed)] {
		r.take(d, c)
	}
}

// readLooseOfTopic reads a topic's or a broker's setting that is in no topic's block.
func (r codeReader) readLooseOfTopic(c candidate) {
	doc := r.document(c.Document)
	owner := scope{c.Document, r.objectOf(c.Block)}.String()
	isBesideProducer := r.byOwner[draftKey{doc.libraries[0].id, scan.Producer, owner}] != nil
	isMapOfClient := isBesideProducer && r.blocks[c.Block].Owner != 0 // and not a bare list
	switch {
	case c.Side == scan.Other:
	case isMapOfClient, (doc.hasSigns || doc.isOfClient) && !doc.createsTopics && !doc.isOfBroker:
		r.clientSetting(java, &c)
	case len(doc.topics) == 0 || doc.isOfBroker:
		r.takeAsDefault(c)
	case len(doc.topics) == 1:
		r.takeOfTopic(doc.topics[0], c)
	}
}
