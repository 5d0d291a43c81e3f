package httpapi

import (
	"fmt"
	"net/http"

	"kaenlog/engine/demo"
	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
)

const scriptField = "script"

// statusClientLeft is what nginx logs for a client that has closed its connection.
const statusClientLeft = 499

var playSpec = demo.Spec{Flags: cli.PlayFlags()}

// play answers POST /v1/play.
func (h *Handler) play(w http.ResponseWriter, r *http.Request, _ string) answer {
	flags, wrong := ParseQuery(playSpec, r.URL.RawQuery)
	if wrong != nil {
		return problem(*wrong)
	}
	kind, ok := Negotiate(r.Header.Values("Accept"), runKinds)
	if !ok {
		return notAcceptable(runKinds)
	}
	script, wrong := readBody(w, r, scriptField, "; a script may be at most 1 MiB")
	if wrong != nil {
		return problem(*wrong)
	}
	options := cli.PlayOptions(flags.values, kind == kindJSON)
	options.MaxBytes, options.MaxOperations = MaxPlayBytes, h.MaxOperations
	if options.Goal != "" { // which plays the script a second time
		options.MaxOperations = (h.MaxOperations + 1) / 2
	}
	options.Done = r.Context().Done()
	s := scenario.Play(script, options)
	for _, e := range s.Errors() {
		p := Problem{Status: http.StatusBadRequest, Reason: ReasonScript, Field: scriptField,
			Line: e.Line, Column: e.Column,
			Detail: fmt.Sprintf("line %d, column %d: %s", e.Line, e.Column, e.Message)}
		switch {
		case e.Code == scenario.CodeLimit && r.Context().Err() != nil:
			return answer{statusClientLeft, http.Header{}, nil}
		case e.Code == scenario.CodeLimit:
			p.Status, p.Reason = http.StatusRequestEntityTooLarge, ReasonTooLong
			return problem(p)
		case e.Code == scenario.CodeSyntax:
			return problem(p)
		}
	}
	a := answer{http.StatusOK, http.Header{}, nil}
	if kind == kindJSON {
		a.body = append(s.JSON(), '\n')
	} else {
		a.body = []byte(s.Text())
	}
	a.header.Set("Content-Type", kind)
	a.header.Set("Cache-Control", "no-store")
	return a
}
