package httpapi

import (
	"net/http"

	"kaenlog/engine/demo"
	"kaenlog/engine/tool/cli"
)

// list answers GET /v1/demos.
func (h *Handler) list(_ http.ResponseWriter, r *http.Request, _ string) answer {
	return h.fixed(r, "demos", demosJSON)
}

// fixed answers with JSON that depends on nothing but the build, and takes no parameters.
func (h *Handler) fixed(r *http.Request, name string, body func() []byte) answer {
	if wrong := noParameters(r.URL.RawQuery); wrong != nil {
		return problem(*wrong)
	}
	kinds := []string{kindJSON}
	if _, ok := Negotiate(r.Header.Values("Accept"), kinds); !ok {
		return notAcceptable(kinds)
	}
	a, _ := conditionalGet(r, kindJSON, Tag(h.build, name, kindJSON, ""),
		func() ([]byte, error) { return body(), nil })
	return a
}

// demosJSON tells what demos there are, with what each flag takes and with the query of the
// golden output:
//
//	{"demos":[{"name":"recovery","summary":"…","href":"/v1/demos/recovery",
//	  "golden":"/v1/demos/recovery?now-ms=1700000000000",
//	  "flags":[{"name":"now-ms","kind":"integer","default":"1700000000000",
//	            "allowed":"a whole number from 0 to …","summary":"…"}]}]}
func demosJSON() []byte {
	var demos [][]byte // each demo and each flag starts a line
	for _, spec := range demo.Specs() {
		spec, _ = SpecOf(spec.Name)
		var flags [][]byte
		for _, f := range spec.Flags {
			flags = append(flags, cli.AppendObject([]byte("\n  "), "name", f.Name,
				"kind", KindName(f.Kind), "default", f.Default, "allowed", f.Allowed(),
				"summary", f.Help))
		}
		href := "/v1/demos/" + spec.Name
		demos = append(demos, cli.AppendObject([]byte("\n"), "name", spec.Name,
			"summary", spec.Summary, "href", href, "golden", href+"?"+goldenQuery(spec),
			"flags", flags))
	}
	demos[len(demos)-1] = append(demos[len(demos)-1], '\n')
	return append(cli.AppendObject(nil, "demos", demos), '\n')
}

// KindName names a kind as the list of the demos does.
func KindName(kind demo.Kind) string {
	switch kind {
	case demo.KindInt:
		return "integer"
	case demo.KindRange:
		return "range"
	case demo.KindChoice:
		return "choice"
	default:
		return "boolean"
	}
}

// goldenQuery is the query of the golden output.
func goldenQuery(spec demo.Spec) string {
	values := demo.Values{}
	for _, f := range spec.Flags {
		if f.Golden != "" {
			values[f.Name] = f.Golden
		}
	}
	return canonical(spec, values)
}
