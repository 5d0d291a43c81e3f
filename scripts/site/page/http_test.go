package page

import (
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo/golden"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/messages"
	"kaenlog/wasm/httpapi"
)

// The figures are what the manual's curl prints of the same requests, and a golden file's size.
func TestThePageTellsWhatTheAPIAnswers(t *testing.T) {
	testtier.Require(t, testtier.CI)
	want := map[string][3]string{
		"list":  {"200", "application/json", ""},
		"play":  {"200", "text/plain; charset=utf-8", ""},
		"json":  {"200", "application/json", ""},
		"head":  {"200", "text/plain; charset=utf-8", "0"},
		"wrong": {"400", "application/problem+json", ""},
	}
	pages := renderSite(t)
	for _, l := range langs {
		name := l.dir + "http.html"
		size := len(golden.Text("07-idem"))
		if l.code == "en" {
			size = len(golden.English("07-idem"))
		}
		want["golden"] = [3]string{"200", "text/plain; charset=utf-8", messages.FormatValue(size, false)}
		page := html.UnescapeString(string(pages[name]))
		_, table, _ := strings.Cut(page, `<div class="http-scroll"`)
		for _, e := range httpExamples(l.code) {
			cell := "<code lang=\"en\" translate=\"no\">" + e.Method + " " + e.Target + "</code>"
			at := strings.Index(table, cell)
			if e.Name == "inspect" {
				if at >= 0 {
					t.Errorf("%s: a request with a file of the reader's has an answer", name)
				}
				continue
			}
			if at < 0 {
				t.Errorf("%s: no row of %s %s", name, e.Method, e.Target)
				continue
			}
			row, _, _ := strings.Cut(table[at:], "</tr>")
			for _, text := range want[e.Name] {
				if text != "" && !strings.Contains(row, ">"+text+"<") {
					t.Errorf("%s: the row of %s has no %q: %s", name, e.Name, text, row)
				}
			}
		}
		if !strings.Contains(page, `data-most="1048577"`) || httpapi.MaxSegmentBytes != 1<<20 {
			t.Errorf("%s: how much of a body is read is another than the API's limit and a byte", name)
		}
	}
}

func TestTheHTTPExamplesPrintInThePagesLanguage(t *testing.T) {
	thai := regexp.MustCompile(`\p{Thai}`)
	api := httpapi.New("0")
	for _, lang := range Languages() {
		for _, e := range httpExamples(lang) {
			r := httptest.NewRequest(e.Method, e.Target, strings.NewReader(e.Body))
			r.Header.Set("Accept", e.Accept)
			w := httptest.NewRecorder()
			api.ServeHTTP(w, r)
			isRun := slices.Contains([]string{"golden", "json", "play"}, e.Name)
			if isRun && w.Code != http.StatusOK {
				t.Errorf("%s: %s has the status %d", lang, e.Name, w.Code)
			}
			want := isRun && lang == "th"
			if got := thai.Match(w.Body.Bytes()); got != want {
				t.Errorf("%s: %s prints Thai: %t, want %t", lang, e.Name, got, want)
			}
		}
	}
}
