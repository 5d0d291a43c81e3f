package settings

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"kaenlog/engine/tool/audit/internal/scan"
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
	// A framework comes before the libraries that it runs on.
	for _, lib := range []*library{smallRye, cloudStream, connect} {
		r.addImplied(lib)
	}
	for _, lib := range libraries {
		r.addImplied(lib)
	}
}

func (r *reading) addImplied(lib *library) {
	first, isConfigured := r.configured[lib.id]
	uses := map[scan.Side]scan.Entry{}
	for _, code := range r.text.Code {
		doc := r.document(code.Document)
		if lib.sign == nil || !doc.hasSigns || !slices.Contains(doc.libraries, lib) {
			continue
		}
		isConfigured = isConfigured || lib.startsFresh != nil && lib.startsFresh().MatchString(code.Text)
		for _, side := range clientSides {
			at, _ := firstMatch(code, lib.use(side))
			uses[side] = cmp.Or(uses[side], at)
		}
		if first.Line == 0 && !doc.createsTopics {
			first, _ = firstMatch(code, lib.sign())
		}
	}
	isMissing := func(side scan.Side) bool { return !r.hasDraft(side, lib.isCoveredBy) }
	for _, side := range clientSides {
		if shared := r.sharedDraft(lib, side).candidates; len(shared) > 0 {
			uses[side] = shared[0].Entry
		}
		if uses[side].Line > 0 && isMissing(side) {
			r.impliedDraft(lib, side, uses[side]).isPartial = !isConfigured
		}
	}
	if first.Line > 0 && isMissing(scan.Producer) && isMissing(scan.Consumer) {
		for _, side := range clientSides {
			r.impliedDraft(lib, side, first).isPartial = !isConfigured
		}
	}
}

// isCoveredBy reports whether a client of another library explains the signs of this one.
func (lib *library) isCoveredBy(other *library) bool {
	return other.id == lib.id || lib == java && (other.isJava || other == otherClient) ||
		lib == spring && other.id == CloudStream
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
