package settings

import (
	"maps"
	"slices"

	"kaenlog/engine/tool/audit/internal/scan"
)

// producerMarker sets nothing that is modelled, but shows that there is a producer.
const producerMarker = "value.serializer"

// draft collects the candidates of one producer, consumer or topic.
type draft struct {
	library      *library
	side         scan.Side
	at           scan.Position
	document     int
	owner        string
	name, prefix string
	first        scan.Entry
	candidates   []candidate

	isConstructed bool // it is a constructor's call, and not only some settings
	isPartial     bool // it also gets settings from elsewhere
	isInCode      bool // or some code gets its settings from it
	isInVariables bool
	isDotNet      bool // it is an object of Confluent.Kafka
	isDropped     bool
}

type draftKey struct {
	client Client
	side   scan.Side
	owner  string
}

// draft returns that of an owner, which is whatever tells it from others. A new one starts at e.
func (r *reading) draft(lib *library, side scan.Side, owner string, e scan.Entry) *draft {
	key := draftKey{lib.id, side, owner}
	if r.byOwner[key] == nil {
		r.byOwner[key] = &draft{library: lib, side: side, at: e.Position, document: e.Document,
			owner: owner, first: e, isInVariables: e.Form == scan.Variable,
			isInCode: r.document(e.Document).isSource}
		r.drafts = append(r.drafts, r.byOwner[key])
	}
	if side == scan.Topic {
		r.document(e.Document).hasTopic = true
	} else if lib != otherClient {
		r.document(e.Document).hasClient = true
	}
	return r.byOwner[key]
}

func (r *reading) hasDraft(side scan.Side, isWanted func(*library) bool) bool {
	return slices.ContainsFunc(r.drafts,
		func(d *draft) bool { return d.side == side && isWanted(d.library) })
}

func (r *reading) sharedDraft(lib *library, side scan.Side) *draft {
	key := draftKey{client: lib.id, side: side}
	if r.shared[key] == nil {
		r.shared[key] = &draft{library: lib, side: side}
	}
	return r.shared[key]
}

func (r *reading) take(d *draft, c candidate) {
	r.noteRead(c.Entry, c.name)
	d.candidates = append(d.candidates, c)
}

// share takes a property for all clients of a framework.
func (r *reading) share(lib *library, c candidate) {
	if side := r.clientSetting(lib, &c); side != "" {
		r.noteConfigured(lib, c.Entry)
		r.take(r.sharedDraft(lib, side), c)
	}
}

// dropFalseProducers keeps a consumer's timeouts, and a program's own retries, from making one.
func (r *reading) dropFalseProducers() {
	isAmbiguous := func(d *draft) bool {
		return d.side == scan.Producer && !d.isConstructed && d.prefix == "" && len(d.candidates) > 0 &&
			!slices.ContainsFunc(d.candidates, func(c candidate) bool { return !c.isAmbiguous() })
	}
	hasConstructor := slices.ContainsFunc(r.drafts, func(d *draft) bool { return d.isConstructed })
	for _, d := range r.drafts {
		if isAmbiguous(d) {
			hasConsumer := r.byOwner[draftKey{d.library.id, scan.Consumer, d.owner}] != nil
			d.isDropped = hasConsumer || hasConstructor && d.candidates[0].Form.IsCode()
		}
	}
	r.drafts = slices.DeleteFunc(r.drafts, func(d *draft) bool { return d.isDropped })
}

// isAmbiguous reports whether others than a producer have a setting of this name.
func (c candidate) isAmbiguous() bool {
	return c.Side == "" && (isShared(c.name) || c.name == Retries && c.Form.IsCode())
}

// buildClients turns the drafts of producers and consumers into parts.
func (r *reading) buildClients() {
	oldClient := r.findOldJavaClient()
	for _, side := range clientSides {
		before := len(r.Parts)
		sources := r.sourcesOf(side)
		for _, d := range r.drafts {
			if source := sources.find(d); d.side == side && d.isInCode && source != nil {
				source.isInCode = true
			}
		}
		inherited := map[*draft]alternatives{}
		for _, d := range r.drafts {
			if d.side != side || d.isDropped {
				continue
			}
			base := r.sharedDraft(d.library, side)
			if source := sources.find(d); source != nil {
				base, d.isPartial = source, false
				r.warnOfSource(d, source)
				if len(d.candidates) == 0 && d.library == source.library {
					continue // the source's own part stands for it
				}
			}
			if inherited[base] == nil {
				inherited[base] = r.alternativesOf(base)
			}
			r.addParts(d, inherited[base])
			r.Recognised = r.Recognised || d.library != otherClient || len(d.candidates) > 0
		}
		if len(r.Parts) == before {
			r.addParts(&draft{library: r.main, side: side}, nil)
			// A client that the user has named, and whose acks are weaker, is worth checking by itself.
			r.Parts[before].IsAbsent = side == scan.Consumer ||
				r.main.defaults[Acks] == "" && r.main.unknown == nil
		}
	}
	for _, p := range r.Parts {
		if oldClient.Line > 0 && (p.library == java || p.library == spring) {
			p.doubtDefaults(oldClient)
		}
	}
}

func (r *reading) warnOfSource(d, source *draft) {
	if d.at.File != source.at.File && d.library != spring {
		r.addWarning(Warning{Position: d.at, Message: r.Language.Say(
			"We assume that this client gets its other settings from {0}.",
			"เราสมมติว่า client นี้รับ setting ที่เหลือจาก {0}", source.at.File)})
	}
}

// sources are the drafts from which a partial one may get the rest of its settings: a file, or a
// map that no constructor is seen to use. They are listed by document, and all of them under 0.
type sources map[int][]*draft

func (r *reading) sourcesOf(side scan.Side) sources {
	all := sources{}
	for _, d := range r.drafts {
		if d.side != side || d.isPartial || d.isConstructed || d.isDropped {
			continue
		}
		for _, key := range []int{d.document, 0} {
			if !slices.ContainsFunc(all[key],
				func(other *draft) bool { return other.library == d.library }) {
				all[key] = append(all[key], d)
			}
		}
	}
	return all
}

func (s sources) find(d *draft) *draft {
	for _, source := range slices.Concat(s[d.document], s[0]) {
		isPlain := source.library == java || source.library == spring || source.library == d.library
		if d.isPartial && isPlain && d.library.constructors != nil && source.library.isKinOf(d.library) {
			return source
		}
	}
	return nil
}

// addParts adds one for a draft, or several if it has different values for a setting.
func (r *reading) addParts(d *draft, inherited alternatives) {
	all, count := alternatives{}, 1
	maps.Copy(all, inherited)
	own := r.alternativesOf(d)
	maps.Copy(all, own)
	for _, list := range all {
		count = max(count, len(list))
	}
	withEnvFiles := r.containersWithEnvFile(d, all)
	for i := range count {
		p := &Part{Side: d.side, Name: d.name, Position: d.at, library: d.library, language: r.Language,
			prefix: d.prefix, isDotNet: d.isDotNet, isInVariables: d.isInVariables,
			takesProperties: r.takesProperties(d), isPartial: d.isPartial, isInCode: d.isInCode,
			showsSettings: len(d.candidates) > 0, given: map[string]Value{}}
		for name, list := range all {
			v := list[min(i, len(list)-1)]
			v.isOfTopic = d.side == scan.Topic && own[name] != nil
			p.given[name] = v
		}
		p.isTransactional = p.given[transactionalID].Source == FromFile
		needsAll := p.isTransactional || p.given[Idempotence].Text == "true"
		if needsAll && len(all[Acks]) > 1 && p.given[Acks].Text != "all" {
			// These are different producers, and the idempotent one is another.
			p.given[Idempotence] = Value{Text: "false", Source: Implied}
			p.isTransactional = false
		}
		for _, c := range withEnvFiles {
			p.exposeTo(c, r.sharedDraft(d.library, d.side))
		}
		r.Parts = append(r.Parts, p)
	}
}
