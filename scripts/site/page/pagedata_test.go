package page

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

var dataBlock = regexp.MustCompile(`<script type="application/json" id="page-data">(.*)</script>\n`)

func renderPage(t *testing.T, body string, assets Assets) map[string][]byte {
	t.Helper()
	page := "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n## S {#s}\n\n" + body
	site := bareSite(t, page, page)
	if strings.Contains(body, ":::guide") {
		site["content/guides/tea.json"] = &fstest.MapFile{Data: []byte(testGuide)}
	}
	pages, err := render(site, assets, noCode())
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

func TestAPageCarriesOnlyTheDataOfItsWidgets(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, c := range []struct{ file, body, want string }{
		{"index.html", "Text.\n", ""},
		{"index.html", ":::playground retry\n", "preset:retry"},
		{"index.html", ":::playground lost-ack\n", "example. script:lost-ack"},
		{"index.html", ":::playground retry wide\n",
			"confirmed. example. preset:retry script:lost-ack"},
		{"index.html", ":::golden 03-produce#acks\n", "demo. flag. produce:th"},
		{"en/index.html", ":::golden 03-produce#acks\n", "demo. flag. produce:en produce:th"},
	} {
		var data pageData
		block := dataBlock.FindSubmatch(renderPage(t, c.body, Assets{})[c.file])
		if err := json.Unmarshal(block[1], &data); err != nil {
			t.Fatal(err)
		}
		has := map[string]bool{}
		for key := range data.Messages {
			has[key[:strings.Index(key, ".")+1]] = true
		}
		for name := range data.Content.Presets {
			has["preset:"+name] = true
		}
		for name := range data.Content.Examples {
			has["script:"+name] = true
		}
		for name, d := range data.Content.Demos {
			for lang := range d.Text {
				has[name+":"+lang] = true
			}
		}
		if got := strings.Join(slices.Sorted(maps.Keys(has)), " "); got != c.want {
			t.Errorf("%s with %q has %q, want %q", c.file, c.body, got, c.want)
		}
	}
}

func TestAGuideHasARecordedRunOfEachScriptInEachLanguage(t *testing.T) {
	pages := renderPage(t, testSteps, Assets{RunsDir: "runs/"})
	for _, l := range langs {
		name := regexp.MustCompile(`data-runs="(?:\.\./)?(runs/tea\.` + l.code + `\.\w+\.bin)"`).
			FindSubmatch(pages[l.dir+"index.html"])
		if name == nil {
			t.Fatalf("the %s page names no recording", l.code)
		}
		r, err := gzip.NewReader(bytes.NewReader(pages[string(name[1])]))
		if err != nil {
			t.Fatal(err)
		}
		var runs []recordedRun
		if err := json.NewDecoder(r).Decode(&runs); err != nil {
			t.Fatal(err)
		}
		if len(runs) != 2 || !strings.Contains(runs[1].Script, "--idempotent") {
			t.Fatalf("%s: want the story and the switched story, got %d runs", l.code, len(runs))
		}
		if isThai := bytes.ContainsRune(runs[0].Story, 'า'); isThai != (l.code == "th") {
			t.Errorf("the %s story is in the other language", l.code)
		}
	}
	if page := renderPage(t, testSteps, Assets{})["index.html"]; bytes.Contains(page,
		[]byte("data-runs")) {
		t.Error("a download, which has the engine at hand, names a recording")
	}
}
