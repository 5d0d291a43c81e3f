package page

import (
	"fmt"
	"path"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

const (
	latePage = `---
title: Late
description: Orders are late.
---

# Late orders {#top}

:::incident late
The alert.

---

1. First hint.
2. Second hint.

---

Secret cause.

---

Secret evidence.
:::
`
	lateScript = `config mode=kafka auto.offset.reset=earliest
producer till
consumer cook --group cooks --rate 1/s # @cook
load 4/s
wait 12s
`
	lateIncident = `{
	"alert": "10s", "clock": "19:00", "charts": "lag", "difficulty": 2, "minutes": 5,
	"lesson": "lesson",
	"goals": [
		{"expect": "expect acknowledged-count=44..99", "label": "Take orders."},
		{"expect": "expect --group cooks handled-count=44..99", "label": "Cook them."},
		{"expect": "expect --group cooks max-latency=0s..5s", "label": "Be quick."}
	],
	"changes": [{"name": "speed", "current": "slow"}],
	"kafka": {"fixes": ["speed=fast"]}
}`
	lateChanges = `{"speed": {"about": "How fast it cooks.",
	"cost": "Secret cost.", "choices": [
	{"name": "slow"},
	{"name": "fast", "aside": "20/s", "set": ["@cook --rate 20/s"]}
]}}`

	lateFile   = "content/incidents/late.json"
	enLatePage = "content/en/on-call-late.md"
)

// addIncident gives the test site the list of incidents, with one incident.
func addIncident(t *testing.T, site fstest.MapFS) {
	t.Helper()
	list := "---\ntitle: T\ndescription: D\n---\n\n# On call {#top}\n\n:::incidents\n"
	for name, text := range map[string]string{
		"incidents/changes.json": lateChanges,
		"incidents/late.json":    lateIncident,
		"incidents/late.klog":    lateScript,
		"en/on-call.md":          list,
		"th/on-call.md":          list,
		"en/on-call-late.md":     latePage,
		"th/on-call-late.md":     latePage,
	} {
		site["content/"+name] = &fstest.MapFile{Data: []byte(text)}
	}
	edit(t, site, pageList, `"lesson"`, `"on-call", "lesson"`)
	addPart(t, site, `"incidents": ["late"]`)
}

func renderWithIncident(t *testing.T, assets Assets) map[string][]byte {
	t.Helper()
	site := copySite(t)
	addIncident(t, site)
	files, err := render(site, assets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestAnIncidentBecomesAnElementWithARecordedRun(t *testing.T) {
	files := renderWithIncident(t, Assets{RunsDir: "runs/"})
	page := string(files["en/on-call-late.html"])
	wants(t, page, `href="on-call.html" aria-current="true"`, "incident 1 of 1", "Medium · 5 min",
		`<div slot="alert" data-at="10s" data-clock="19:00" data-charts="lag" data-max-changes="2">`,
		`<p>The alert.`,
		`<pre slot="goal">expect acknowledged-count=44..99 # Take orders.`,
		`<span slot="about">How fast it cooks.</span>`, `<span slot="choice">slow</span>`,
		`<span slot="choice" data-set="@cook --rate 20/s">fast <small>20/s</small></span>`,
		`<span slot="cost">Secret cost.</span>`, `<div slot="onward">`, `href="lesson.html"`,
		"Back to your route", `rel="prev" href="intro.html"`)
	url := runsAttr.FindStringSubmatch(page)
	if url == nil || files[path.Join("en", url[1])] == nil {
		t.Errorf("the recorded run is missing: %q", url)
	}
	if strings.Contains(page, "incident-confirmed") {
		t.Error("the page has Kafka's badge without a recording")
	}
}

func TestWithoutScriptsAnIncidentShowsItsEvidenceAndFoldsItsAnswers(t *testing.T) {
	page := string(renderWithIncident(t, testAssets)["en/on-call-late.html"])
	_, plain, _ := strings.Cut(page, "</klog-playground>")
	open, folded, _ := strings.Cut(plain, `<details class="spoiler">`)
	wants(t, open, "<li>Take orders.</li>", "at most 2", "slow (now) · fast", "How fast it cooks.",
		"Lag (highest: ", "Stable", "CURRENT-OFFSET", "Isr", "The log of cook", "19:00:0")
	wants(t, folded, "First hint.", "Secret cause.", "Secret evidence.", `href="lesson.html"`)
	spoiler := regexp.MustCompile(`Secret|hint|lesson\.html|--rate|19:00:1[12]`).FindString(open)
	if spoiler != "" {
		t.Errorf("%q is outside the folds", spoiler)
	}
}

func TestOnlyTheListAndTheRouteLeadToAnIncident(t *testing.T) {
	testtier.Require(t, testtier.CI)
	files := renderWithIncident(t, testAssets)
	wants(t, string(files["en/on-call.html"]), `href="on-call-late.html"`, "<span>Lag</span>",
		`class="spark-main" d="M0,100 `, "<b>Late orders</b>", `rel="next" href="lesson.html"`)
	trace := regexp.MustCompile(`on-call-late|Late orders|Secret|@cook|on-call\.done`)
	neighbours := regexp.MustCompile(`on-call|intro\.html`)
	for name, data := range files {
		if !neighbours.MatchString(name) && trace.Match(data) {
			t.Errorf("%s has %q", name, trace.Find(data))
		}
	}
}

func TestAnIncidentBelongsToExactlyOnePart(t *testing.T) {
	for list, want := range map[string]string{
		`[]`:               `no part of the route has "on-call-late"`,
		`["late", "late"]`: `duplicate page "on-call-late"`,
	} {
		site := copySite(t)
		addIncident(t, site)
		edit(t, site, pageList, `["late"]`, list)
		if _, err := render(site, testAssets, sampleRepo()); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", list, err, want)
		}
	}
}

func TestTheSearchHasOnlyAnIncidentsTitleAndAlert(t *testing.T) {
	site := copySite(t)
	addIncident(t, site)
	sources, err := load(site, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	c := sources.newCourse(testAssets)
	if err := c.run(c.loadEditions, c.loadProseData, c.parsePages); err != nil {
		t.Fatal(err)
	}
	want := []SearchEntry{
		{Kind: "incident", Href: "on-call-late.html", Title: "Late orders", Text: "The alert. "},
	}
	var got []SearchEntry
	for _, entry := range c.editions[1].searchEntries(c.editions[0]) {
		if strings.HasPrefix(entry.Href, incidentPrefix) {
			got = append(got, entry)
		}
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestAMistakeInAnIncidentIsReported(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, tc := range []struct{ file, old, new, want string }{
		{lateFile, "handled-count=44", "handled-count=90", "no single choice or pair"},
		{lateFile, `"lag"`, `"lags"`, `the run has no chart "lags"`},
		{lateFile, "19:00", "7pm", `invalid clock "7pm"`},
		{lateFile, `: "lesson"`, `: "lost"`, `link to unknown page "lost"`},
		{enLatePage, ":::incident", "Prose.\n\n:::incident", "want only an h1 and :::incident late"},
		{enLatePage, "Secret cause.", "", "an incident needs an alert, hints"},
		{enLatePage, "First hint", "[batch](term:batch)", "cannot have a link"},
		{enLatePage, "2. Second hint.", "", "found 1 hints where"},
		{enLesson, playground, "[Try](on-call-late)\n\n" + playground, "a link to one incident"},
		{enLesson, playground, ":::incident late\n:::", `belongs on the page "on-call-late"`},
	} {
		t.Run(tc.want, func(t *testing.T) {
			site := copySite(t)
			addIncident(t, site)
			edit(t, site, tc.file, tc.old, tc.new)
			_, err := render(site, testAssets, sampleRepo())
			wants(t, fmt.Sprint(err), "site/"+tc.file+":", tc.want)
		})
	}
}
