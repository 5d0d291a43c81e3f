package page

import (
	"strings"
	"testing"
)

const samplePage = "docs/engine-sample-sample.html"

func TestAnExcerptLinksToItsLineInThePublishedFile(t *testing.T) {
	pages := renderWithManual(t, Site)
	wants(t, string(pages["lesson.html"]), `<a href="`+samplePage+`#L3"`)
	wants(t, string(pages["en/lesson.html"]),
		`<b>How to <code lang="en" translate="no">cut</code></b>`,
		`<a href="../`+samplePage+`#L3" lang="en" translate="no">`+sampleFile+`</a>`)

	file := string(pages[samplePage])
	wants(t, file, "<title>"+sampleFile, `id="L3"`, `// cut is commented on.`,
		`id="L4"`, `class="k">func<`, "&lt;short&gt;", `id="L11"`)
	if got, want := strings.Count(file, `<span id="L`), strings.Count(sampleCode, "\n"); got != want {
		t.Errorf("the page has %d lines, and the file %d", got, want)
	}
}

func TestASourceLinkPublishesItsFileOrStaysText(t *testing.T) {
	site := siteWithManual(t, "serve")
	const links = "[All](source:doc.go) and [one](source:sample.bare).\n\n:::excerpt"
	both("lesson", ":::excerpt", links)(t, site)
	for medium, want := range map[Medium]string{
		Site: `<a href="docs/engine-doc.html">All</a> and ` +
			`<a href="` + samplePage + `#L11">one</a>.`,
		Single: "<p>All and one.</p>",
	} {
		assets := testAssets
		assets.Medium = medium
		pages, err := render(site, assets, sampleRepo())
		if err != nil {
			t.Fatal(err)
		}
		wants(t, string(pages["lesson.html"]), want)
		if _, isPublished := pages["docs/engine-doc.html"]; isPublished != (medium == Site) {
			t.Errorf("medium %q: the file is published: %v", medium, isPublished)
		}
	}
}
