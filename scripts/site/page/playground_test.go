package page

import (
	"encoding/json"
	"html"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

func TestANewChapterNeedsOnlyContentFiles(t *testing.T) {
	const script = "send mango --drop ack\nresend\nexpect log-end=2\n"
	const chapter = "---\ntitle: Mango\ndescription: Mango\n---\n\n# Mango {#top}\n\n" +
		":::playground mango\n\n## Exercise {#exercise}\n\n:::exercise two-mangoes\n" +
		"Task.\n\n---\n\n- Feedback.\n\n---\n\n1. Hint.\n\n---\n\nWhy.\n:::\n"
	site := copySite(t)
	write := func(name, text string) { site["content/"+name] = &fstest.MapFile{Data: []byte(text)} }
	write("th/mango.md", chapter)
	write("en/mango.md", chapter)
	write("scenarios/mango.klog", script)
	edit(t, site, pageList, `"index"`, `"index", "mango"`)
	edit(t, site, "content/examples.json", `"lost-ack"`, `"lost-ack", "mango"`)
	for _, l := range langs {
		write(l.code+"/messages/mango.json", `{"example.mango": "M", "example.mango.caption": "M"}`)
	}
	write("presets/mango.json", `{"two-mangoes": {"script": ["send mango"], "views": "script",
		"goal": ["expect duplicated=mango"], "solution": ["send mango", "resend"]}}`)

	sources, err := load(site, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	pages := renderFrom(t, sources, testAssets)
	for _, l := range langs {
		transcript := scenario.Play([]byte(script), scenario.Options{Thai: l.code == "th"}).Text()
		wants(t, html.UnescapeString(string(pages[l.dir+"mango.html"])), `data-page="mango"`,
			`<klog-playground id="playground-mango" preset="mango" data-layout="pinned"`, "JavaScript",
			`translate="no">`+transcript+"</pre></klog-playground>",
			`<klog-playground id="playground-two-mangoes" preset="two-mangoes" `,
			">send mango\n</pre></klog-playground>", ">send mango\nresend\n</pre><p>Why.</p>",
			`rel="prev" href="index.html"`)
		wants(t, string(pages[l.dir+"index.html"]), `rel="next" href="mango.html"`)
	}
	client, err := sources.ClientData()
	if err != nil {
		t.Fatal(err)
	}
	content, err := json.Marshal(client.Content)
	if err != nil {
		t.Fatal(err)
	}
	wants(t, string(content), `"presets":{`,
		`"two-mangoes":{"script":"send mango\n","goal":"expect duplicated=mango\n","views":"script"}`,
		`"examples":{`, `"mango":"send mango --drop ack\nresend\nexpect log-end=2\n"`)
}

func TestAPresetShowsTheTranscriptOfItsExample(t *testing.T) {
	wants(t, string(renderTestSite(t)["en/lesson.html"]), `preset="retry"`,
		`aria-label="Example transcript" translate="no">&gt; send tea --drop ack`, "&gt; resend")
}

func TestAGoldenScenarioShowsItsCommittedTranscript(t *testing.T) {
	const page = "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n:::golden lost-ack\n"
	const file = "content/scenarios/lost-ack"
	site := bareSite(t, page, page)
	for suffix, thai := range map[string]bool{".txt": false, ".th.txt": true} {
		text := scenario.Play(site[file+".klog"].Data, scenario.Options{Thai: thai}).Text()
		site[file+suffix] = &fstest.MapFile{Data: []byte(text)}
	}
	pages, err := render(site, testAssets, noCode())
	if err != nil {
		t.Fatal(err)
	}
	for name, suffix := range map[string]string{"en/index.html": ".txt", "index.html": ".th.txt"} {
		wants(t, html.UnescapeString(string(pages[name])), `id="golden-lost-ack" preset="lost-ack"`,
			`<pre slot="expected"`, ">"+string(site[file+suffix].Data)+"</pre>")
	}

	edit(t, site, file+".txt", "> send tea", "> send rice")
	_, err = render(site, testAssets, noCode())
	if err == nil || !strings.Contains(err.Error(), "lost-ack.txt:1: the run prints") {
		t.Errorf("a transcript that differs from the run: %v", err)
	}
}

func TestBadPlaygroundsAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const presets, klog = "content/presets/lesson.json", "content/scenarios/lost-ack.klog"
	arg := func(text string) func(*testing.T, fstest.MapFS) {
		return both("lesson", playground, ":::playground "+text)
	}
	checkFaults(t, []faultCase{
		{"an unknown name", arg("nothing"), enLesson, ":::playground", `unknown playground "nothing"`},
		{"an exercise without its words", arg("exercise"), enLesson, ":::playground",
			"has a goal: use :::exercise"},
		{"no name", arg(""), enLesson, ":::playground", "want :::playground NAME"},
		{"an unknown option", arg("retry tall"), enLesson, ":::playground", "want :::playground NAME"},
		{"a name used twice", arg("retry\n\n:::playground retry wide"), enLesson, "retry wide",
			`duplicate id "playground-retry"`},
		{"an unknown field", in(presets, `"views"`, `"view"`), presets, `"view"`, `unknown field "view"`},
		{"a script that is a string", in(presets, `["send tea"]`, `"send tea"`), presets, `"script":`,
			`"script" must be a list`},
		{"an unknown ending", in(presets, `"example": "lost-ack"`, `"ending": "goal"`), presets,
			`"ending"`, `invalid ending "goal"`},
		{"an unknown example", in(presets, `"lost-ack"`, `"lost"`), presets, `"example"`,
			`unknown example "lost"`},
		{"a preset named like a scenario", in(presets, `"exercise"`, `"lost-ack"`), presets,
			`"lost-ack": {`, "the same name as a scenario"},
		{"a preset in two files", func(_ *testing.T, site fstest.MapFS) {
			site["content/presets/a.json"] = &fstest.MapFile{Data: []byte(`{"retry": {}}`)}
		}, presets, `"retry"`, `preset "retry" is already defined at site/content/presets/a.json:1`},
		{"a script that does not run", in(presets, `["send tea"]`, "[\"send tea\",\n\"sned\"]"), presets,
			"sned", "the script fails"},
		{"a scenario that does not run", in(klog, "log-end=2", "log-end=9"), klog, "expect",
			"the scenario fails"},
		{"an exercise that is already solved", in(presets, `["send tea"]`, `["send a", "send b"]`),
			presets, `"goal"`, "the goal already passes"},
		{"a goal that does not parse", in(presets, "expect", "except"), presets, `"goal"`,
			"the goal does not parse"},
		{"an exercise that another command solves", in(presets, "send roll", "send resend"), presets,
			`"goal"`, "the goal is met by `resend` after the script"},
		{"an unknown command", in(presets, "send roll", "send rol"), presets, `"commands"`, "rol"},
		{"a wrong solution", in(presets, `"send rice"`, `"roll"`), presets, `"goal"`,
			"the solution does not reach the goal"},
	})
}

// renderBody renders a one-page site, and returns the <main> of the English page.
func renderBody(t *testing.T, body string, medium Medium) string {
	t.Helper()
	page := "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n" + body
	pages, err := render(bareSite(t, page, page), Assets{Medium: medium}, noCode())
	if err != nil {
		t.Fatal(err)
	}
	_, main, _ := strings.Cut(string(pages["en/index.html"]), "<main")
	return main
}

func TestEachPlayerStartsAPart(t *testing.T) {
	page := renderBody(t, "One.\n\n:::playground retry wide\n\n:::playground lost-ack\n\n"+
		"## Two {#two}\n\n:::playground free\n", Site)
	wants(t, page, `has-title`, `has-player wide"`, `<p>One`, `"exhibits"`, `data-layout="window"`,
		`asks has-player"`)
	if n := strings.Count(page, `<div class="part `); n != 3 {
		t.Errorf("%d parts, want one for each player", n)
	}
}

func TestOnlyTheHostedSiteHasTheInspectorAndTheHTTPForm(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, medium := range []Medium{Site, Zip, Single} {
		page := renderBody(t, "Text.\n\n## Files {#files}\n\n:::inspector\n\n:::http\n", medium)
		wants(t, page, ` wide"`, `<h2 id="files">`, `<details class="http-all"`)
		for piece, onSite := range map[string]bool{"<klog-inspector><p>": true, "data-most": true,
			`class="http-form"`: true, "klog dump": false} {
			if got := strings.Contains(page, piece); got != (onSite == (medium == Site)) {
				t.Errorf("medium %q has %s: %v", medium, piece, got)
			}
		}
	}
}
