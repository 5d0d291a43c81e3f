package page

import (
	"html/template"
	"net/http"
	"net/http/httptest"
	"strings"

	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/messages"
	"kaenlog/wasm/httpapi"
)

// httpScript is the body of the example that plays a scenario.
const httpScript = "send tea --drop ack\nresend"

// httpExample is a request that the form offers. It has a message "http.example.NAME".
type httpExample struct{ Name, Method, Target, Accept, Body string }

// httpExamples returns requests whose output is in the page's language. By default, a demo prints
// Thai and a scenario prints English.
func httpExamples(lang string) []httpExample {
	ofDemo, ofScenario := "&lang=en", ""
	if lang == "th" {
		ofDemo, ofScenario = "", "?lang=th"
	}
	return []httpExample{
		{"list", http.MethodGet, "/v1/demos", "", ""},
		{"golden", http.MethodGet, "/v1/demos/dedup?resend" + ofDemo, "", ""},
		{"json", http.MethodGet, "/v1/demos/produce?acks=0" + ofDemo, "application/json", ""},
		{"head", http.MethodHead, "/v1/demos/recovery", "", ""},
		{"wrong", http.MethodGet, "/v1/demos/produce?acks=x", "", ""},
		{"play", http.MethodPost, "/v1/play" + ofScenario, "", httpScript},
		{"inspect", http.MethodPost, "/v1/inspect", "", ""},
		{"openapi", http.MethodGet, "/openapi.json", "", ""},
	}
}

// httpForm renders ":::http": the form, and the API's responses for readers who cannot use it.
func (l *layout) httpForm(n *markdown.Directive) template.HTML {
	l.addID(n, "http-title")
	api := httpapi.New("0")
	examples := httpExamples(l.Lang)
	var responses []fields
	for _, example := range examples {
		if example.Method == http.MethodPost && example.Body == "" { // needs a file from the reader
			continue
		}
		r := httptest.NewRequest(example.Method, example.Target, strings.NewReader(example.Body))
		w := httptest.NewRecorder()
		if example.Accept != "" {
			r.Header.Set("Accept", example.Accept)
		}
		api.ServeHTTP(w, r)
		responses = append(responses, fields{"Request": example, "Status": w.Code,
			"Type": w.Header().Get("Content-Type"), "Bytes": messages.FormatValue(w.Body.Len(), false)})
	}
	// The script uploads one byte more than the limit, so that the API can refuse a larger file.
	return l.execute("http", fields{"Hosted": l.assets.Medium == Site, "Examples": examples,
		"Script": httpScript, "Responses": responses, "MB": l.assets.HTTPDownloadMB,
		"Most": httpapi.MaxSegmentBytes + 1})
}
