package audit

import (
	"bytes"
	"errors"
	"maps"
	"strings"

	"kaenlog/engine/internal/audit/scan"
	"kaenlog/engine/internal/audit/search"
	"kaenlog/engine/internal/audit/settings"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
)

// historiesPerCall keeps a call short, since an edit and the player wait for it.
const historiesPerCall = 6

// Page returns the function that answers the site's page, one call at a time. A call with new input
// reads it, and each further call continues the search. The request has "lang", "client",
// "remedies" (problems, separated by spaces), and whatever --set takes. The JSON of the answer is
// private to the site (site/js/audit/answer.d.ts), and may change.
func Page() func(text []byte, request map[string]string) []byte {
	var p page
	return func(text []byte, request map[string]string) []byte {
		answer, err := p.answer(text, request)
		if mistake, ok := errors.AsType[settings.UsageError](err); ok {
			answer = object{"invalid", string(mistake)}
		} else if err != nil {
			answer = object{"error", err.Error()}
		}
		return jsonenc.Append(nil, answer)
	}
}

// page is the last valid input, and its report so far.
type page struct {
	text    []byte
	options map[string]string
	report  *report
}

func (p *page) answer(text []byte, request map[string]string) (object, error) {
	var wanted []search.Problem
	for id := range strings.FieldsSeq(request["remedies"]) {
		wanted = append(wanted, search.Problem(id))
	}
	options := maps.Clone(request)
	delete(options, "remedies")
	if p.report != nil && bytes.Equal(text, p.text) && maps.Equal(options, p.options) {
		for range historiesPerCall {
			p.report.step(wanted)
		}
		return p.report.pageJSON(wanted), p.report.err
	}
	s, err := readPaste(text, options)
	if err != nil {
		return nil, err
	}
	next := newReport(s, defaultFaults)
	if p.report != nil && s.SameAs(p.report.Settings) {
		next.job = p.report.job
	} else if p.report != nil {
		p.report.close()
	}
	*p = page{text, options, next}
	return next.pageJSON(wanted), next.err
}

func readPaste(text []byte, options map[string]string) (*settings.Settings, error) {
	o := settings.Options{Client: settings.Client(options["client"]), Set: maps.Clone(options),
		Language: narration.Language{Thai: options["lang"] == "th"}, DropsStaleChoices: true}
	delete(o.Set, "client")
	delete(o.Set, "lang")
	return settings.Read([]scan.File{{Data: text}}, o)
}
