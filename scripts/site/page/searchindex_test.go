package page

import (
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

func TestEverySearchResultLeadsToAPlace(t *testing.T) {
	testtier.Require(t, testtier.CI)
	indexes, err := repoSources(t).SearchIndexes(testAssets)
	if err != nil {
		t.Fatal(err)
	}
	pages := renderSite(t)
	for _, l := range langs {
		kinds := map[string]bool{}
		for _, e := range indexes[l.code].Entries {
			kinds[e.Kind] = true
			file, id, hasID := strings.Cut(e.Href, "#")
			html := string(pages[l.dir+file])
			if html == "" || hasID && !strings.Contains(html, ` id="`+id+`"`) || e.Text == "" {
				t.Errorf("%s: %s has no place or no text", l.code, e.Href)
			}
		}
		for kind := range kinds {
			if indexes[l.code].Messages["kind."+kind] == "" {
				t.Errorf("%s: no message names the kind %q", l.code, kind)
			}
		}
	}
}

func TestAPageCarriesTheDefinitionsOfItsTermsOnce(t *testing.T) {
	testtier.Require(t, testtier.CI)
	html := string(renderSite(t)["en/09-partitions.html"])
	prose, _, _ := strings.Cut(html, `<template id="terms">`)
	linked := map[string]bool{}
	for _, m := range regexp.MustCompile(`#term-([^"]+)"`).FindAllStringSubmatch(prose, -1) {
		linked[m[1]] = true
		if n := strings.Count(html, `data-term="`+m[1]+`"`); n != 1 {
			t.Errorf("%d definitions of %s, want 1", n, m[1])
		}
	}
	if n := strings.Count(html, "data-term="); n != len(linked) || n == 0 {
		t.Errorf("%d definitions for %d terms", n, len(linked))
	}
}
