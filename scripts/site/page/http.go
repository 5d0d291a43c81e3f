package page

import (
	"html/template"
	"net/http"
	"net/http/httptest"

	"kaenlog/scripts/site/markdown"
	"kaenlog/scripts/site/messages"
	"kaenlog/wasm/httpapi"
)

// httpExamples are the requests that the form offers. Each has a message "http.example.NAME".
var httpExamples = []struct{ Name, Method, Target, Accept string }{
	{"list", http.MethodGet, "/v1/demos", ""},
	{"golden", http.MethodGet, "/v1/demos/dedup?resend", ""},
	{"json", http.MethodGet, "/v1/demos/produce?acks=0", "application/json"},
	{"head", http.MethodHead, "/v1/demos/recovery", ""},
	{"wrong", http.MethodGet, "/v1/demos/produce?acks=x", ""},
	{"inspect", http.MethodPost, "/v1/inspect", ""},
	{"openapi", http.MethodGet, "/openapi.json", ""},
}

// httpForm renders ":::http": the form, and the API's responses for readers who cannot use it.
func (l *layout) httpForm(n *markdown.Directive) template.HTML {
	l.addID(n, "http-title")
	api := httpapi.New("0")
	var responses []fields
	for _, example := range httpExamples {
		if example.Method == http.MethodPost { // needs a file from the reader
			continue
		}
		r, w := httptest.NewRequest(example.Method, example.Target, nil), httptest.NewRecorder()
		if example.Accept != "" {
			r.Header.Set("Accept", example.Accept)
		}
		api.ServeHTTP(w, r)
		responses = append(responses, fields{"Request": example, "Status": w.Code,
			"Type": w.Header().Get("Content-Type"), "Bytes": messages.FormatValue(w.Body.Len(), false)})
	}
	// The script uploads one byte more than the limit, so that the API can refuse a larger file.
	return l.execute("http", fields{"Hosted": l.assets.Medium == Site, "Examples": httpExamples,
		"Responses": responses, "MB": l.assets.HTTPDownloadMB, "Most": httpapi.MaxSegmentBytes + 1})
}
