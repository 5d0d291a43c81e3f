package page

import (
	"html"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// wants looks for pieces of HTML, in this order.
func wants(t *testing.T, page string, pieces ...string) {
	t.Helper()
	at := 0
	for _, piece := range pieces {
		i := strings.Index(page[at:], piece)
		if i < 0 {
			t.Fatalf("no %s\nafter %d bytes of the page", piece, at)
		}
		at += i + len(piece)
	}
}

func TestALessonHasItsPartsInOrder(t *testing.T) {
	page := string(renderTestSite(t)["en/lesson.html"])
	wants(t, page,
		`<main`, `<noscript>`, `words-only`, `<h1 id="top">What is left?</h1>`,
		`href="glossary.html#term-batch" class="term">batch<`, `id="use-crc" href="#ref-crc">[1]<`,
		`href="index.html#produce">first page<`, `href="glossary.html">page two<`,
		`aria-label="On this page"`,
		`data-sections="recovery#torn-tail"`, `href="#tail">What survives a tear?<`,
		`data-sections="recovery#restart"`, `href="#state"`, `href="#questions">Questions<`,
		`<h2 id="tail">`, `The cut keeps 1,278 bytes<`, `id="use-cut" href="#ref-cut">[2]<`,
		`lang="en" translate="no">1278</code>, row 3.`,
		`<klog-demo`, ` demo="recovery" section="torn-tail" preview>`,
		`id="recovery-torn-tail" slot="torn-tail"`, `id="picture-batch"`,
		`<figcaption>`, `How to `, `lang="en" translate="no">engine/sample/sample.go<`,
		`>func<`, `>cut<`, `</figure>`, `More words`,
		`<a href="#ref-crc">[1]<`, // only the first citation has the id
		`<summary>Where Kafka differs<`,
		`role="region" tabindex="0" aria-label="Table of topic, here, Kafka;`,
		`<th scope="col">topic<`, `data-label="topic">tail<`, `data-label="here">cut at 1,278<`,
		`role="group" tabindex="0" aria-label="Code example; scrolls sideways"`,
		"lang=\"en\" translate=\"no\">$ klog recover orders-0\n<",
		`<h3 id="closer">`, `<h2 id="state">`, `section="restart"`, `<klog-playground`,
	)
}

func TestAnEmptyCellHeadsNothing(t *testing.T) {
	site := copySite(t)
	for name, old := range map[string]string{enLesson: "| topic |", thLesson: "| เรื่อง |"} {
		edit(t, site, name, old, "| |")
	}
	pages, err := render(site, testAssets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	wants(t, string(pages["en/lesson.html"]), `aria-label="Table of here, Kafka;`,
		`<thead><tr><td></td><th scope="col">here</th>`, `<tr><td>tail</td><td data-label="here">`)
}

func TestQuestionsCanBeReadWithoutScripts(t *testing.T) {
	page := html.UnescapeString(string(renderTestSite(t)["en/lesson.html"]))
	wants(t, page,
		`id="quiz-survives"`, `data-quiz="survives"`, `aria-label="Question 1"`,
		`<p>What survives a tear?</p>`, `<p>Choose one.</p>`,
		`<summary>Show all answers with explanations<`,
		`data-right="false"`, `>Nothing at all.<`, `>Not right.<`,
		`Then the <a href="#recovery-torn-tail">run</a> would say so.`,
		`data-right="true"`, `>Every whole `, `lang="en" translate="no">batch</code>, by `,
		`class="unbroken">--keep<`, `>Right.<`, `>It does.<`,
		`id="predict-more"`, `data-predict="more"`, `data-demo="produce"`,
		`data-flags="{"acks":"2","batches":"4"}"`, `data-answer-section="offsets"`,
		`data-answer-line="log-end"`, `data-answer-index="0"`, `data-answer-value="logEnd"`,
		`data-answer-kind="int"`, `aria-label="Predict 1"`,
		`What is the log end with <strong>acks 2</strong>?`,
		`lang="en" translate="no">klog produce-demo `, `--acks`, ` 2 `, `--batches`, ` 4<`,
		`<details`, `The engine prints <strong>0</strong>`,
		`lang="en" translate="no">The log end offset is now 0.<`,
		`It is 0, as nothing was written; the second row says 21.`,
		`<li id="ref-crc">What the CRC covers.`, `Default<wbr>Record<wbr>Batch.<wbr>java`,
		`compute<wbr>Checksum`, `Kafka 4.1.0`, `href="#use-crc"`,
		`<li id="ref-cut">A torn tail is cut.`,
		`<a href="https://github.com/apache/kafka/blob/4.1.0/storage/src/`, `Kafka 4.1.0, 4.2.0`,
	)
	if regexp.MustCompile(`<details class="(quiz|predict)[^>]* open`).MatchString(page) {
		t.Error("an answer stands open")
	}
}

func TestTheGlossaryHasEveryTermAndWhereItIsExplained(t *testing.T) {
	pages := renderTestSite(t)
	wants(t, string(pages["en/glossary.html"]),
		`id="term-batch"`, `<dt lang="en" translate="no">batch<`, `Records that travel together, see `,
		`href="#term-offset" class="term">offset<`,
		`href="lesson.html#tail">See: What is left? › What survives a tear?<`,
		`id="term-offset"`, `<dt lang="en" translate="no">offset<`, `A record's number.`)
	wants(t, string(pages["glossary.html"]), `id="term-batch"`, `record ที่เดินทางด้วยกัน`)
}

func TestPagesLeadToEachOtherInTheOrderOfTheList(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderTestSite(t)
	wants(t, string(pages["en/lesson.html"]),
		`<link rel="alternate" hreflang="th" href="../lesson.html">`, `<a href="index.html"`,
		`<nav`, `href="glossary.html">Glossary<`, `class="lang-switch" href="../lesson.html"`,
		`rel="prev" href="index.html"`, `rel="next" href="glossary.html"`, `>Next<`, `>Words<`)
	if page := string(pages["index.html"]); strings.Contains(page, `rel="prev"`) ||
		!strings.Contains(page, `rel="next" href="lesson.html"`) || strings.Contains(page,
		`class="toc"`) {
		t.Error("the first page has one before it, or none after it, or a list of its headings")
	}
	if page := string(pages["glossary.html"]); strings.Contains(page, `rel="next"`) ||
		!strings.Contains(page, `rel="prev" href="lesson.html"`) || strings.Contains(page, "<noscript>") {
		t.Error("the last page has one after it, or none before it, or says what can't be run")
	}
}

func TestEveryPageMessageIsUsed(t *testing.T) {
	goFiles, _ := filepath.Glob("*.go")
	templates, _ := filepath.Glob(siteDir + "/pages/templates/*.html")
	var code string
	for _, file := range append(goFiles, templates...) {
		if src, err := os.ReadFile(file); err == nil && !strings.HasSuffix(file, "_test.go") {
			code += string(src)
		}
	}
	key := regexp.MustCompile(`"(page\.[^"]+?)(?:\.zip|\.single)?":`)
	computed := regexp.MustCompile(`^page\.(element|embed|shortcut)\.`)
	for _, m := range key.FindAllStringSubmatch(string(copySite(t)[enMessages].Data), -1) {
		if !computed.MatchString(m[1]) && !strings.Contains(code, `"`+m[1]+`"`) {
			t.Errorf("nothing uses the message %s", m[1])
		}
	}
}

func TestHeadingsGoDownOneLevelAtATime(t *testing.T) {
	testtier.Require(t, testtier.CI)
	heading := regexp.MustCompile(`<h([1-6])[ >]|role="heading" aria-level="([1-6])"`)
	for name, page := range renderSite(t) {
		if path.Ext(name) != ".html" {
			continue
		}
		level, firsts := "0", 0
		for _, m := range heading.FindAllSubmatch(page, -1) {
			next := string(m[1]) + string(m[2])
			if next[0] > level[0]+1 {
				t.Errorf("%s: a heading of level %s after one of level %s", name, next, level)
			}
			if level = next; next == "1" {
				firsts++
			}
		}
		if firsts != 1 && name != EmbedName { // which is a part of others' pages
			t.Errorf("%s has %d headings of the first level", name, firsts)
		}
	}
}

func TestASubjectBeginsAGroupInTheContents(t *testing.T) {
	testtier.Require(t, testtier.CI)
	wants(t, string(renderSite(t)["en/questions.html"]),
		`<strong class="toc-subject">Consumer groups</strong><a href="#more-consumers">`,
		`<li><a href="#consumer-dies">`)
	checkFaults(t, []faultCase{
		{"no heading follows", both("lesson", playground, ":::subject groups\n\nText.\n"),
			enLesson, ":::subject", "directly before an h2"},
	})
}
