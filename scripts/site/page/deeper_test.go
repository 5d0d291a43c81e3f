package page

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/scripts/testtier"
)

const beforeDeeper = "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n" +
	"## A {#a}\n\n:::deeper\n\n"

func TestEachDeeperSectionIsAnOpenFold(t *testing.T) {
	page := beforeDeeper + ":::anchor old\n\n## B {#b}\n\nOne.\n\n### C {#c}\n\n## D {#d}\n\nTwo.\n"
	pages, err := render(bareSite(t, page, page), testAssets, noCode())
	if err != nil {
		t.Fatal(err)
	}
	const fold = `<details class="fold" open><summary>`
	wants(t, string(pages["en/index.html"]), `<h2 id="a">`, `Going deeper</h2>`,
		fold+`<span id="old"></span><h2 id="b">`, `</summary>`, `One.`, `<h3 id="c">`, `</details>`,
		fold+`<h2 id="d">`, `Two.`, `</details>`)
}

func TestAMisplacedDeeperIsReported_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for rest, want := range map[string]string{
		"":                                      "must come right before an h2",
		"Text.\n":                               "must come right before an h2",
		"## B {#b}\n\n:::deeper\n\n## C {#c}\n": "may appear once",
	} {
		_, err := render(bareSite(t, beforeDeeper+rest, beforeDeeper+rest), testAssets, noCode())
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v, want %q", rest, err, want)
		}
	}
}
