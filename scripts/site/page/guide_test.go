package page

import (
	"html"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

const (
	testGuide = `{"tea": {"preset": "retry", "script": ["send egg"],
		"steps": [{"run": ["send tea --drop ack", "resend"]}, {"switch": "idempotent"}]}}`
	testSteps = ":::guide tea\n1. Send `tea`\n\n   Watch.\n2. Idempotent\n:::\n"
)

// renderGuide renders a one-page site with one guide. The body starts on line 8.
func renderGuide(t *testing.T, guide, body string) (string, error) {
	t.Helper()
	page := "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n" + body
	site := bareSite(t, page, page)
	site["content/guides/tea.json"] = &fstest.MapFile{Data: []byte(guide)}
	pages, err := render(site, Assets{}, noCode())
	return html.UnescapeString(string(pages["en/index.html"])), err
}

func TestAPlayerStaysBesideTheProseAroundIt(t *testing.T) {
	page, err := renderGuide(t, testGuide, "Before.\n\n"+testSteps+"\nAfter.\n\nIntroduction.\n\n"+
		":::playground lost-ack\n\nMore.\n\n## Two {#two}\n\n:::golden 07-idem#resend\n\n"+
		"### Sub {#sub}\n\nOne.\n\nTwo.\n\n:::playground free\n")
	if err != nil {
		t.Fatal(err)
	}
	const nextPart = "goes-on has-player"
	wants(t, page, `has-steps`, "<p>Before.</p>", `"words steps"`, `data-player="playground-retry"`,
		`>Send <code`, "<p>Watch.</p>", `is-switch`, `>Idempotent<`, `"exhibits"`,
		`<klog-playground id="playground-retry" preset="retry" script="send egg`, `data-layout="card"`,
		`data-guide="{"steps":`, `slot="still"`, ">egg<", "</klog-playground>",
		`"words after"`, "<p>After.</p>",
		nextPart, "<p>Introduction.</p>", `data-layout="pinned"`, "<p>More.</p>",
		`<h2 id="two">`, nextPart, `<h3 id="sub">`, `id="playground-free"`)
}

func TestAGuideInASectionFallsBackOnItsTranscript(t *testing.T) {
	page, err := renderGuide(t, testGuide, "## Two {#two}\n\n"+testSteps)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, page, `data-layout="pinned"`, "> resend", "</klog-playground>")
}

func TestAGuideCanKeepTheIDOfItsSavedWork(t *testing.T) {
	guide := strings.Replace(testGuide, `"preset"`, `"id": "guide-old", "preset"`, 1)
	page, err := renderGuide(t, guide, testSteps)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, page, `data-player="guide-old"`, `<klog-playground id="guide-old"`)
}

func TestMistakesInAGuidesMarkdown(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for body, want := range map[string]string{
		"Text.\n":                         `guides/tea.json:1: no page shows the guide "tea"`,
		":::guide rice\n1. A\n:::\n":      `index.md:8: unknown guide "rice"`,
		":::guide tea\n1. A\n2. B\n":      `index.md:8: :::guide has no closing`,
		":::guide tea\n- A\n- B\n:::\n":   `index.md:8: a guide must contain one numbered list`,
		":::guide tea\n1. A\n2.\n:::\n":   `index.md:8: step 2 must begin with its label`,
		":::guide tea\n1. A\n:::\n":       `index.md:8: the list has 1 steps, but site/content/guides`,
		testSteps + ":::playground retry": `index.md:14: duplicate id "playground-retry"`,

		":::guide tea\n1. A\n2. [B](#top)\n:::\n": `index.md:10: a step's label is a button`,
	} {
		_, err := renderGuide(t, testGuide, body)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q:\n got %v\nwant %s", body, err, want)
		}
	}
}

func TestAPageMustAgreeWithItsGuess(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const (
		guide = `{"tea": {"script": ["send tea"], "steps": [{"run": ["resend"],
			"guess": {"id": "teas", "choices": ["expect log=tea", "expect log=tea,tea"]}}]}}`
		body = ":::guide tea\n1. Retry\n\n   How many?\n\n   - [ ] One\n   - [x] Two\n\n   Why.\n" +
			":::\n\n:::answer\nTwice.\n:::\n"
	)
	page, err := renderGuide(t, guide, body)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, page, "How many?", "<li>One</li><li>Two</li>", "Answer: Two", "Why.", `"right":1`,
		`<details class="answer" data-player="guide-tea" open>`, "Twice.")
	for _, c := range [][3]string{
		{"[ ] One", "[x] One", "the engine finds that choice 2 is right"},
		{"   - [ ] One\n", "", "the list has 1 choices"},
		{"   Why.\n", "", "step 1 needs a question"},
		{"One", "[One](#top)", "a choice is a button"},
		{":::answer", "Text.\n\n:::answer", ":::answer must follow a guide"},
	} {
		_, err := renderGuide(t, guide, strings.Replace(body, c[0], c[1], 1))
		if err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q for %q:\n got %v\nwant %s", c[1], c[0], err, c[2])
		}
	}
}
