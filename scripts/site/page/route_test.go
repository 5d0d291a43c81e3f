package page

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

// addPart ends the test site with a part, which has one lesson and the given further fields.
func addPart(t *testing.T, site fstest.MapFS, practice string) {
	t.Helper()
	for _, lang := range Languages() {
		site["content/"+lang+"/intro.md"] = &fstest.MapFile{
			Data: []byte("---\ntitle: T\ndescription: D\n---\n\n# Intro {#top}\n")}
	}
	edit(t, site, pageList, `]`, `, {"part": "basics", "lessons": ["intro"], `+practice+`}]`)
	// With a route, the front page must link each term before it uses it.
	both("index", "{#top}\n", "{#top}\n\n[batch](term:batch), [offset](term:offset)\n")(t, site)
}

func TestTheCardsTheMenuAndNextFollowTheRoute(t *testing.T) {
	testtier.Require(t, testtier.CI)
	route := strings.Fields(`primer 09-partitions 05-offsets 10-groups 04-fetch
		workshop-commit workshop-dead-letter workshop-parallel
		on-call-one-busy-kitchen on-call-uncooked-orders on-call-stalled-kitchens
		on-call-charged-twice on-call-old-orders on-call-dessert-first
		03-produce 07-idem 12-producer 08-replication 13-failures 11-transactions
		workshop-produce workshop-dedup workshop-points workshop-payment workshop-outbox
		on-call-refused-orders on-call-slow-orders on-call-idle-kitchens on-call-missing-orders
		01-batch 02-segments 06-compaction recovery workshop-recovery workshop-rebuild`)
	isPractice := regexp.MustCompile(`^(workshop|on-call)-`).MatchString
	lessons := slices.DeleteFunc(slices.Clone(route), isPractice)
	pages := renderSite(t)
	stop := regexp.MustCompile(`data-(?:lesson|pip)="([^"]+)"`)
	for _, l := range langs {
		var stops []string
		for _, m := range stop.FindAllSubmatch(pages[l.dir+"index.html"], -1) {
			stops = append(stops, string(m[1]))
		}
		if !slices.Equal(stops, slices.Concat(lessons, route)) {
			t.Errorf("%s: the menu and the cards have %v", l.code, stops)
		}
		previous := homePage
		for _, name := range route {
			page := string(pages[l.dir+previous+".html"])
			wants(t, page, `rel="next" href="`+name+`.html"`)
			if previous != homePage {
				wants(t, page, `<a class="onward" href="`+name+`.html"`)
			}
			previous = name
		}
	}
	wants(t, string(pages["en/index.html"]), `class="start" href="primer.html"`, `>Start<`,
		`>15 lessons, 10 levels and 10 incidents<`,
		`aria-current="step"`, `>1<`, `The log<`, `>start here<`,
		`>Partitions and keys</span></a>`, `repair 3 programs`, `solve 6 incidents`,
		`>Next · Basics, lesson 1 of 5<`)
	wants(t, string(pages["en/09-partitions.html"]), `>Basics, lesson 2 of 5`,
		`<i data-pip="09-partitions" class="is-current">`, `<h1`, ` goal="`,
		`<a class="onward" href="05-offsets.html"`, `Going deeper</h2>`)
	wants(t, string(pages["en/07-idem.html"]), `Guarantees, lesson 2 of 6 · chapter 7`)
}

func TestAPartEndsWithItsLevelsItsIncidentsAndTheNextPart(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderSite(t)
	wants(t, string(pages["en/04-fetch.html"]), ` goal="`, `You have finished Basics`,
		`href="workshop-commit.html">Write it: Commit only what is done<`,
		`href="on-call-one-busy-kitchen.html">Go on call<`,
		`href="03-produce.html">Skip to Guarantees<`, `Going deeper</h2>`)
	wants(t, string(pages["en/workshop-commit.html"]), `Basics, level 1 of 3`,
		`href="on-call-one-busy-kitchen.html">Go on call<`, `>Next: Set the bad order aside<`)
	wants(t, string(pages["en/workshop-rebuild.html"]), `href="index.html#next">Back to your route<`)
	if page := string(pages["en/recovery.html"]); strings.Contains(page, "Go on call") ||
		strings.Contains(page, "is-skip") {
		t.Error("the last part, which has no incidents, leads to one or to another part")
	}
}

func TestEachPartsEasiestIncidentComesFirst(t *testing.T) {
	testtier.Require(t, testtier.CI)
	rank := map[string]int{"Easy": 1, "Medium": 2, "Hard": 3}
	label := regexp.MustCompile(`</svg> (Easy|Medium|Hard)<`)
	parts := strings.Split(string(renderSite(t)["en/on-call.html"]), "<h2")[1:]
	if len(parts) < 2 {
		t.Fatalf("found %d parts", len(parts))
	}
	for _, part := range parts {
		var ranks []int
		for _, m := range label.FindAllStringSubmatch(part, -1) {
			ranks = append(ranks, rank[m[1]])
		}
		if len(ranks) == 0 || !slices.IsSorted(ranks) {
			t.Errorf("a part's incidents have the difficulties %v", ranks)
		}
	}
}

// The header lists few pages, so the others need a link where a reader would want them.
func TestEveryPageIsLinkedBesidesPreviousAndNext(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderSite(t)
	turn := regexp.MustCompile(`(?s)<nav class="turn".*?</nav>`)
	link := regexp.MustCompile(`href="([\w-]+\.html)`)
	var names []string
	isLinked := map[string]bool{}
	for file, page := range pages {
		name, isEnglish := strings.CutPrefix(file, "en/")
		if !isEnglish || !strings.HasSuffix(name, ".html") {
			continue
		}
		names = append(names, name)
		for _, m := range link.FindAllSubmatch(turn.ReplaceAll(page, nil), -1) {
			if target := string(m[1]); target != name {
				isLinked[target] = true
			}
		}
	}
	for _, name := range names {
		if !isLinked[name] {
			t.Errorf("no page links to %s", name)
		}
	}
}

func TestAMistakeInTheRouteIsReported(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"a part without lessons", in(pageList, `"lesson"`, `"lesson", {"part": "basics"}`), pageList,
			`{"part"`, `a part of the route needs "lessons": a list of pages`},
		{"a lesson that is listed twice",
			in(pageList, `"lesson"`, `"lesson", {"part": "basics", "lessons": ["lesson"]}`), pageList,
			`{"part"`, `duplicate page "lesson"`},
		{"an unknown level",
			in(pageList, `"lesson"`, `{"part": "basics", "lessons": ["lesson"], "levels": ["x"]}`),
			pageList, `{"part"`, `unknown level or incident "x"`},
		{"cards without a route", both("index", ":::golden recovery", ":::route\n\n:::golden recovery"),
			enIndex, ":::route", ":::route takes no argument, comes after an h2, and needs parts"},
	})
}

func TestATermOfTheFirstPartIsLinkedWhereItIsFirstUsed(t *testing.T) {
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
