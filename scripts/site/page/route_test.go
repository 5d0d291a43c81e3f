package page

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/testtier"
)

func TestTheCardsTheMenuAndNextFollowTheRoute_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	route := strings.Fields(`primer 09-partitions 05-offsets 10-groups 04-fetch
		03-produce 07-idem 12-producer 08-replication 13-failures 11-transactions
		01-batch 02-segments 06-compaction recovery`)
	pages := renderSite(t)
	lesson := regexp.MustCompile(`data-lesson="([^"]+)"`)
	for _, l := range langs {
		var links []string
		for _, m := range lesson.FindAllSubmatch(pages[l.dir+"index.html"], -1) {
			links = append(links, string(m[1]))
		}
		if !slices.Equal(links, slices.Concat(route, route)) {
			t.Errorf("%s: the menu and the cards have %v", l.code, links)
		}
		previous := homePage
		for _, name := range route {
			wants(t, string(pages[l.dir+previous+".html"]), `rel="next" href="`+name+`.html"`)
			previous = name
		}
	}
	wants(t, string(pages["en/index.html"]), `<a class="start" href="primer.html"><b>Start</b>`,
		`<p class="route-count">15 lessons</p>`, `aria-current="step"><small>1</small>`,
		`The log</span> <em class="route-flag">start here</em>`, `>Partitions and keys</span></a>`,
		`<span>Next · Basics, lesson 1 of 5</span>`)
	wants(t, string(pages["en/09-partitions.html"]), `<div class="crumb">Basics, lesson 2 of 5`,
		`<i data-pip="09-partitions" class="is-current">`, `<h1`, ` goal="`,
		`<a class="onward" href="05-offsets.html">`, `Going deeper</h2>`)
}

func TestAMistakeInTheRouteIsReported_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"a part without lessons", in(pageList, `"lesson"`, `"lesson", {"part": "basics"}`), pageList,
			`{"part"`, `a part of the route needs "lessons": a list of pages`},
		{"a lesson that is listed twice",
			in(pageList, `"lesson"`, `"lesson", {"part": "basics", "lessons": ["lesson"]}`), pageList,
			`{"part"`, `duplicate page "lesson"`},
		{"cards without a route", both("index", ":::golden recovery", ":::route\n\n:::golden recovery"),
			enIndex, ":::route", ":::route takes no argument, comes after an h2, and needs parts"},
	})
}

func TestATermOfTheFirstPartIsLinkedWhereItIsFirstUsed_CI(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for text, complaint := range map[string]string{
		"A [batch](term:batch) is sent. Batches are stored.":          "",
		"## Batches {#b}\n\nRun `batch`, or read [on batches](#b).":   "",
		"Batches are stored.\n\nA [batch](term:batch) is sent.":       `md:8: "Batches" is new`,
		"| a | b |\n| - | - |\n| an offset | a [batch](term:batch) |": `(term:offset), or reword`,
	} {
		page := "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n"
		site := bareSite(t, page, page)
		site[pageList].Data = []byte(`["index", {"part": "basics", "lessons": ["glossary"]}]`)
		site[termList].Data = []byte(`{"batch": {"term": "batch", "en": "B", "th": "B"},
			"offset": {"term": "offset (of a record)", "en": "O", "th": "O"}}`)
		for _, l := range langs {
			site["content/"+l.code+"/glossary.md"] = &fstest.MapFile{
				Data: []byte(page + text + "\n\n:::glossary\n")}
		}
		_, err := render(site, testAssets, noCode())
		if (err == nil) != (complaint == "") || !strings.Contains(fmt.Sprint(err), complaint) {
			t.Errorf("%q: got %v, want %q", text, err, complaint)
		}
	}
}
