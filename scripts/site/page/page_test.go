package page

import (
	"bytes"
	"html"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/linebreak"
)

func TestDemosContainTheGoldenTextOfThePagesLanguage(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderSite(t)
	for _, l := range langs {
		page := string(pages[l.dir+"demos.html"])
		for _, spec := range demo.Specs() {
			section := regexp.MustCompile(`<span id="` + spec.Name + `-[^>]*></span><pre[^>]*>([^<]*)<`)
			var shown []string
			for _, m := range section.FindAllStringSubmatch(page, -1) {
				shown = append(shown, html.UnescapeString(m[1]))
			}
			if got := strings.Join(shown, "\n\n") + "\n"; got != goldenText(l, spec) {
				t.Errorf("%s: the text of %s is not the golden text:\n%s", l.code, spec.Name, got)
			}
		}
		flag := map[string]string{"en": " --lang en"}[l.code]
		command := linebreak.Command("--pid 1000 --seq 7..9 --resend --now-ms 1700000000000" + flag)
		wants(t, page, `<klog-demo demo="dedup" preview>`, string(command)+"</code>", "</klog-demo>")
	}
}

func TestPagesObeyAStrictPolicy(t *testing.T) {
	testtier.Require(t, testtier.CI)
	forbidden := map[string]*regexp.Regexp{
		"a style element":      regexp.MustCompile(`(?i)<style`),
		"a style attribute":    regexp.MustCompile(`(?i)\sstyle=`),
		"an event attribute":   regexp.MustCompile(`(?i)\son[a-z]+=`),
		"a javascript: URL":    regexp.MustCompile(`(?i)="\s*javascript:`),
		"an address outside":   regexp.MustCompile(`(?i)(?:href|src|action)="(?:[a-z]+:|/)`),
		"a script in the page": regexp.MustCompile(`<script(?: type="(?:module|text/javascript)")?>`),
	}
	for name, page := range renderSite(t) {
		if path.Ext(name) != ".html" {
			continue
		}
		page = bytes.ReplaceAll(page, []byte(`<a href="https://github.com/apache/kafka/blob/`), nil)
		if strings.HasPrefix(name, ManualDir) { // it may link to other sites
			page = bytes.ReplaceAll(page, []byte(`<a href="https://`), nil)
		}
		page = bytes.ReplaceAll(page, []byte(`href="data:application/octet-stream,`), nil) // a download
		for what, re := range forbidden {
			if m := re.Find(page); m != nil {
				t.Errorf("%s has %s: %s", name, what, m)
			}
		}
	}
}

func TestIDsAreUniqueAndEveryReferenceLeadsToOne(t *testing.T) {
	testtier.Require(t, testtier.CI)
	id := regexp.MustCompile(`\sid="([^"]+)"`)
	ref := regexp.MustCompile(`\s(?:href="#|for="|aria-labelledby="|aria-describedby="|` +
		`aria-controls="|fill="url\(#)([^")]+)`)
	for name, page := range renderSite(t) {
		seen := map[string]bool{}
		for _, m := range id.FindAllSubmatch(page, -1) {
			if seen[string(m[1])] {
				t.Errorf("%s: id %q stands twice", name, m[1])
			}
			seen[string(m[1])] = true
		}
		for _, m := range ref.FindAllSubmatch(page, -1) {
			for to := range strings.FieldsSeq(string(m[1])) {
				if !seen[to] {
					t.Errorf("%s: %s refers to no id", name, m[0])
				}
			}
		}
	}
}

func TestBothLanguagesHaveTheSamePlaces(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderSite(t)
	id := regexp.MustCompile(`\sid="([^"]+)"`)
	ids := func(name string) string {
		found := id.FindAllString(string(pages[name]), -1)
		slices.Sort(found) // sentences name their sources in an order of their own
		return strings.Join(found, "")
	}
	for name := range pages {
		if path.Ext(name) != ".html" || pages["en/"+name] == nil {
			continue
		}
		if th, en := ids(name), ids("en/"+name); th != en {
			t.Errorf("%s: ids differ:\n%v\n%v", name, th, en)
		}
	}
}

func TestAssetsAreRelativeToThePage(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderSite(t)
	for name, root := range map[string]string{"index.html": "", "en/index.html": "../",
		"03-produce.html": "", "en/03-produce.html": "../"} {
		lang := map[string]string{"": "th", "../": "en"}[root]
		for _, want := range []string{
			`href="` + root + testAssets.CSS + `"`, `src="` + root + testAssets.JS + `"`,
			`src="` + root + testAssets.Messages[lang] + `"`,
			` data-root="` + root + `" data-page="` + strings.TrimSuffix(path.Base(name), ".html") +
				`" data-wasm="assets/klog.c6d7e8f9.wasm" data-wasm-size="2990000">`,
			`href="` + root + `favicon.svg"`,
		} {
			if !strings.Contains(string(pages[name]), want) {
				t.Errorf("%s has no %s", name, want)
			}
		}
	}
	if !strings.Contains(string(pages["index.html"]), `href="en/index.html"`) ||
		!strings.Contains(string(pages["en/index.html"]), `href="../index.html"`) {
		t.Error("the pages do not link to each other")
	}
}

func TestRenderingTwiceGivesTheSameBytes(t *testing.T) {
	testtier.Require(t, testtier.CI)
	a := renderSite(t)
	b := renderFrom(t, repoSources(t), testAssets)
	for name := range a {
		if string(a[name]) != string(b[name]) {
			t.Errorf("%s differs between two renderings", name)
		}
	}
}
