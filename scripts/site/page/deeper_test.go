package page

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

const beforeDeeper = "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n" +
	"## A {#a}\n\n:::deeper\n\n"

func TestEachDeeperSectionIsAnOpenFold(t *testing.T) {
	page := beforeDeeper + "## B {#b}\n\nOne.\n\n### C {#c}\n\n## D {#d}\n\nTwo.\n"
	pages, err := render(bareSite(t, page, page), testAssets, noCode())
	if err != nil {
		t.Fatal(err)
	}
	const fold = `<details class="fold" open><summary>`
	wants(t, string(pages["en/index.html"]), `<h2 id="a">`, `Going deeper</h2>`,
		fold+`<h2 id="b">`, `</summary>`, `One.`, `<h3 id="c">`, `</details>`,
		fold+`<h2 id="d">`, `Two.`, `</details>`)
}

func TestALessonEndsOnItsExercise(t *testing.T) {
	testtier.Require(t, testtier.CI)
	lessons := 0
	for name, page := range renderSite(t) {
		lesson, _, isLesson := strings.Cut(string(page), `<div class="deeper">`)
		if !isLesson {
			continue
		}
		lessons++
		lesson, _, _ = strings.Cut(lesson, `<section class="card part-end"`)
		if last := lesson[strings.LastIndex(lesson, "<h2"):]; !strings.Contains(last, ` goal="`) {
			t.Errorf("%s: the last section has no exercise: %.60s", name, last)
		}
		if strings.Contains(lesson, `class="toc"`) {
			t.Errorf("%s has a table of contents", name)
		}
	}
	if lessons != 30 {
		t.Errorf("found %d lessons, want 15 in each language", lessons)
	}
}

func TestAFoldSaysWhetherItHasGoldenOutput(t *testing.T) {
	testtier.Require(t, testtier.CI)
	golden := regexp.MustCompile(`<klog-demo |<pre slot="expected"`)
	for name, page := range renderSite(t) {
		for _, fold := range strings.Split(string(page), `<details class="fold"`)[1:] {
			title, body, _ := strings.Cut(fold, "</summary>")
			if has := golden.MatchString(body); has != strings.Contains(title, ">Golden output<") {
				t.Errorf("%s: golden output is %v under %s", name, has, title)
			}
		}
	}
}

func TestAMisplacedDeeperIsReported(t *testing.T) {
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
