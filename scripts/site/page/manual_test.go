package page

import (
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

const (
	sampleManualIndex = "# Manual\n\nAll of it.\n\n## Tools\n\n" +
		"- [Test broker](serve.md)\n- [Guide](../content/en/glossary.md)\n"
	sampleManualPage = "# Test broker\n\nSee [the lesson](../content/en/lesson.md#top).\n\n" +
		"## Flags\n\n| flag | meaning |\n| --- | --- |\n| `--lang en\\|th` | a `<language>` |\n"
)

// siteWithManual is the test site with a manual, and a lesson that links to a place in it.
func siteWithManual(t *testing.T, place string) fstest.MapFS {
	site := copySite(t)
	site["docs/README.md"] = &fstest.MapFile{Data: []byte(sampleManualIndex)}
	site["docs/serve.md"] = &fstest.MapFile{Data: []byte(sampleManualPage)}
	both("lesson", playground, "Read [the flags](manual:"+place+").\n")(t, site)
	return site
}

func renderWithManual(t *testing.T, medium Medium) map[string][]byte {
	assets := testAssets
	assets.Medium = medium
	pages, err := render(siteWithManual(t, "serve#flags"), assets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

func TestAManualPageHasTheHeaderItsTextAndTheSidebar(t *testing.T) {
	pages := renderWithManual(t, Site)
	wants(t, string(pages["docs/serve.html"]),
		`href="../en/index.html"`, `aria-label="Search the manual"`, "› Tools",
		`<a href="../en/lesson.html#top">the lesson</a>`, `<h2 id="flags">`, "en|th", "&lt;language&gt;",
		`rel="prev" href="../docs/index.html"`, `rel="next" href="../en/glossary.html"`,
		`<a href="../docs/serve.html" aria-current="page">Test broker</a>`)
	wants(t, string(pages["lesson.html"]), `href="docs/index.html"`,
		`<a href="docs/serve.html#flags">the flags</a>`)
}

func TestOnlyTheCoursePageThatTheManualListsHasItsSidebar(t *testing.T) {
	for name, page := range renderWithManual(t, Site) {
		want := strings.HasPrefix(name, ManualDir) && name != samplePage || name == "en/glossary.html"
		if got := strings.Contains(string(page), `class="sidebar"`); got != want {
			t.Errorf("%s has a sidebar: %v, want %v", name, got, want)
		}
	}
}

func TestTheSingleFileHasNoManualAndNoLinkToIt(t *testing.T) {
	pages := renderWithManual(t, Single)
	wants(t, string(pages["en/lesson.html"]), "Read the flags.")
	for name, page := range pages {
		if strings.Contains(name+string(page), ManualDir) {
			t.Errorf("%s belongs to the manual, or links to it", name)
		}
	}
}

func TestLinksBetweenTheCourseAndTheManualAreChecked(t *testing.T) {
	toCourse := siteWithManual(t, "serve")
	edit(t, toCourse, "docs/serve.md", "#top", "#gone")
	for want, site := range map[string]fstest.MapFS{
		`link to unknown page "faults" of the manual`:            siteWithManual(t, "faults"),
		"link to #rules: site/docs/serve.md has no such heading": siteWithManual(t, "serve#rules"),
		"site/docs/serve.md:3: link to #gone":                    toCourse,
	} {
		_, err := render(site, testAssets, sampleRepo())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestAMissingManualIsReported(t *testing.T) {
	_, err := new(Sources).ManualSearchIndex(testAssets)
	if err == nil || !strings.Contains(err.Error(), "site/docs") {
		t.Errorf("got %v, want an error that names the manual's folder", err)
	}
}

func TestTheManualIsSearchedApartFromTheCourse(t *testing.T) {
	testtier.Require(t, testtier.CI)
	course, err := repoSources(t).SearchIndexes(testAssets)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range course["en"].Entries {
		if strings.Contains(entry.Href, "/") {
			t.Errorf("the course's search has %s", entry.Href)
		}
	}
}
