package httpapi

import (
	"net/http"

	"kaenlog/engine/tool/cli"
	"kaenlog/wasm/api"
)

// Reason says in one word why there is no answer; programs may rely on it.
type Reason string

// The reasons.
const (
	ReasonUnknown       Reason = "unknown-parameter"
	ReasonInvalid       Reason = api.CodeInvalidOption
	ReasonScript        Reason = "invalid-script"
	ReasonTooLong       Reason = "too-long"
	ReasonBody          Reason = "body" // it did not arrive whole
	ReasonNotFound      Reason = "not-found"
	ReasonMethod        Reason = "method"
	ReasonNotAcceptable Reason = "not-acceptable"
	ReasonFailed        Reason = api.CodeFailed
	ReasonPanic         Reason = api.CodePanic // a fault of the program's own; the next request works
)

// Problem is an error as it is sent, as application/problem+json:
//
//	{"type":"about:blank","title":"Bad Request","status":400,"reason":"invalid-option",
//	 "field":"acks","detail":"invalid acks \"x\": use 0, 1 or all"}
//
// Field is a parameter, a header, "demo", "script" or "bytes"; it is left out if none is at fault.
type Problem struct {
	Status int
	Reason Reason
	Field  string
	Detail string

	Line, Column int // in a script, from 1; 0 for other problems
}

func problem(p Problem) answer {
	members := []any{"type", "about:blank", "title", http.StatusText(p.Status), "status", p.Status,
		"reason", string(p.Reason)}
	if p.Field != "" {
		members = append(members, "field", p.Field)
	}
	if p.Line > 0 {
		members = append(members, "line", p.Line, "column", p.Column)
	}
	body := append(cli.AppendObject(nil, append(members, "detail", p.Detail)...), '\n')
	a := answer{p.Status, http.Header{}, body}
	a.header.Set("Content-Type", "application/problem+json")
	a.header.Set("Cache-Control", "no-store")
	return a
}
