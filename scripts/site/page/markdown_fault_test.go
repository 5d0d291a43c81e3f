package page

import (
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

const (
	kafkaSources = "content/references/kafka.json"
	enGlossary   = "content/en/glossary.md"
)

// beforeIt puts text before the first directive of a line in the lesson of both languages.
func beforeIt(line, text string) func(*testing.T, fstest.MapFS) {
	return both("lesson", line, text+"\n\n"+line)
}

func TestMarkdownOfAnotherKindIsRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"a directive nobody knows", both("index", ":::golden recovery", ":::goldne recovery"),
			thIndex, ":::goldne", `unknown directive ":::goldne"`},
		{"an end of nothing", both("index", ":::golden recovery", ":::golden recovery\n:::"),
			thIndex, ":::\n", "::: has nothing to close"},
		{"a directive without an end", both("lesson", ":::\n\n:::references", "\n\n:::references"),
			thLesson, ":::predict", ":::predict has no closing"},
		{"a directive in a list", both("index", ":::golden recovery", "- item\n\n  :::golden recovery"),
			thIndex, "  :::golden", "inside a list, quote"},
		{"a directive in a note", both("lesson", "\n:::\n\n| ", "\n:::http\n:::\n\n| "),
			thLesson, ":::http", "inside a list, quote or other directive"},
		{"HTML in Markdown", beforeIt(playground, "<b>x</b>"), thLesson, "<b>", "HTML is not allowed"},
		{"HTML in a sentence", beforeIt(playground, "a <b>x</b>"), thLesson, "<b>", "HTML is not"},
		{"an image", beforeIt(playground, "![x](x)"), thLesson, "![x]", "images are not allowed"},
		{"code by indentation", beforeIt(playground, "    x := 1"), thLesson, "    x := 1",
			"indented code"},
		{"code in a language of its own", both("lesson", "```console", "```bash"), thLesson, "```bash",
			"want ```text, ```console, or :::excerpt"},
		{"Go code typed into the page", both("lesson", "```console", "```go"), thLesson, "```go\n$",
			"want ```text, ```console, or :::excerpt"},
		{"an excerpt with more than a title", both("lesson", " `cut`\n", " `cut`\n\nMore.\n"),
			thLesson, ":::excerpt", "want the excerpt's title"},
		{"a declaration that is not there", both("lesson", "sample.cut", "sample.cat"),
			thLesson, ":::excerpt", "engine/sample does not declare cat"},
		{"a declaration without a doc comment", both("lesson", "sample.cut", "sample.bare"),
			thLesson, ":::excerpt", "engine/sample/sample.go:11 has no doc comment"},
		{"a link to a declaration that is not there", beforeIt(playground, "[x](source:sample.cat)"),
			thLesson, "[x]", "does not declare cat"},
		{"a link to a Go file that is not there", beforeIt(playground, "[x](source:sample/a.go)"),
			thLesson, "[x]", "link to source:sample/a.go"},
		{"a picture without a name", both("lesson", ":::trace produce#batch", ":::trace produce"),
			thLesson, ":::trace", "want :::trace DEMO#NAME"},
		{"a picture that is not there", both("lesson", ":::trace produce#batch",
			":::trace produce#x"),
			thLesson, ":::trace", "unknown picture produce#x"},
		{"an exhibit before the h1", both("lesson", "# ", ":::playground free\n\n# "), thLesson,
			":::playground", "must come after the h1"},
		{"a note of another kind", both("lesson", ":::note kafka", ":::note pulsar"),
			thLesson, ":::note pulsar", "want :::note kafka"},
		{"a second note in one section", beforeIt("| ", ":::note kafka\nMore.\n:::"),
			thLesson, ":::note kafka\nMore", "a second :::note kafka"},
		{"an empty note", beforeIt(playground, ":::note kafka\n:::"), thLesson, ":::note kafka\n:::",
			"empty note"},
		{"boxes outside of a quiz", beforeIt(playground, "- [ ] milk"), thLesson, "- [ ] milk",
			"only in :::quiz"},
		{"no front matter", in(thIndex, "---\n", ""), thIndex, "", "want front matter"},
		{"front matter of another kind", in(thIndex, "title:", "author: x\ntitle:"),
			thIndex, "author", "unknown front matter"},
		{"no description", in(thIndex, "description:", "title:"), thIndex, "", "needs both"},
	})
}

func TestHeadingsOutOfOrderAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"a heading without an id", both("index", " {#dedup}", ""), enIndex, "## The ack is lost",
			"heading has no id"},
		{"two headings with one id", both("index", "{#dedup}", "{#produce}"),
			enIndex, "## The ack is lost", "duplicate id"},
		{"a heading with a section's id", both("lesson", "{#tail}", "{#recovery-restart}"),
			thLesson, ":::golden recovery#restart", "duplicate id"},
		{"no heading at all", in(enGlossary, "# Words {#top}", "Words"), enGlossary, "",
			"must begin with an h1"},
		{"a page that begins with a lower heading", both("glossary", "# ", "## "),
			enGlossary, "## Words", "must begin with an h1"},
		{"two first headings", both("lesson", "## ", "# "), enLesson, "# What survives",
			"only one h1"},
		{"a level left out", both("lesson", "## ", "### "), enLesson, "### What survives",
			"unexpected h"},
		{"a level too deep", both("lesson", "### ", "#### "), enLesson, "#### A closer",
			"unexpected h"},
		{"a heading in a quote", beforeIt(playground, "> ## In here {#here}"), enLesson, "> ##",
			"a heading cannot be inside"},
	})
}

func TestLinksThatLeadNowhereAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"to no id of the page", beforeIt(playground, "[x](#nowhere)"), thLesson, "[x]",
			"link to #nowhere: site/content/th/lesson.md has no such id"},
		{"to no id of another page", beforeIt(playground, "[x](index#nowhere)"), thLesson, "[x]",
			"link to #nowhere: site/content/th/index.md has no such id"},
		{"to no page", beforeIt(playground, "[x](nowhere)"), thLesson, "[x]",
			`link to unknown page "nowhere"`},
		{"to no term", beforeIt(playground, "[x](term:nothing)"), thLesson, "[x]",
			`unknown term "nothing"`},
		{"to a file", beforeIt(playground, "[x](index.html)"), thLesson, "[x]", "want a link to #id"},
		{"to nothing", beforeIt(playground, "[x]()"), thLesson, "[x]", "want a link to #id"},
		{"out of the site", beforeIt(playground, "[x](https://kafka.apache.org/)"), thLesson, "[x]",
			"want a link to #id"},
		{"out of the site by itself", beforeIt(playground, "<https://kafka.apache.org/>"), thLesson,
			"<https", "external links are not allowed"},
		{"with a title", beforeIt(playground, `[x](index "y")`), thLesson, "[x]", "link titles"},
		{"from a term", in(termList, "lesson#tail", "lesson#head"), termList, "lesson#head",
			"link to #head"},
		{"from a term to a term", in(termList, "see [offset](term:offset)", "see [x](term:x)"),
			termList, "term:x", `unknown term "x"`},
	})
}

func TestTranslationsOfAnotherShapeAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	gone := func(name string) func(*testing.T, fstest.MapFS) {
		return func(_ *testing.T, s fstest.MapFS) { delete(s, name) }
	}
	checkFaults(t, []faultCase{
		{"a page in one language only", gone(enIndex), enIndex, "", "file does not exist"},
		{"a page that nothing lists", in(pageList, `"lesson", `, ""), thLesson, "",
			"does not list this page"},
		{"a page listed twice", in(pageList, `"lesson"`, `"lesson", "lesson"`), pageList, "",
			`duplicate page "lesson"`},
		{"a page with an odd name", in(pageList, `"lesson"`, `"a lesson"`), pageList, "",
			"invalid name"},
		{"a list without a first page", in(pageList, `"index", "lesson"`, `"lesson", "index"`),
			pageList, "", `begins with "index"`},
		{"no list of pages", gone(pageList), pageList, "", "file does not exist"},
		{"another heading", in(enIndex, "{#dedup}", "{#idempotence}"), enIndex, "## The ack",
			"found heading #idempotence where site/content/th/index.md"},
		{"output left out", in(enIndex, ":::golden recovery\n", ""), enIndex,
			"### Where Kafka differs {#recovery",
			"where site/content/th/index.md"},
		{"output in another order", func(t *testing.T, s fstest.MapFS) {
			edit(t, s, enIndex, ":::golden recovery\n", ":::golden 07-idem\n")
			edit(t, s, enIndex, ":::golden 07-idem\n", ":::golden recovery\n")
		}, enIndex, ":::golden recovery", "found :::golden recovery"},
		{"a picture left out", in(enLesson, ":::trace produce#batch\n", ""), enLesson, ":::excerpt",
			"found :::excerpt sample.cut"},
		{"code left out", in(enLesson, ":::excerpt sample.cut\nHow to `cut`\n:::\n", ""), enLesson,
			":::note", "found :::note kafka"},
		{"a note left out", in(enLesson, ":::note kafka\nKafka does it like this[^cut].\n:::\n", ""),
			enLesson, "| topic", "found a table"},
		{"another quiz", in(enLesson, ":::quiz survives", ":::quiz remains"), enLesson, ":::quiz",
			"found :::quiz remains"},
		{"another predict", in(enLesson, "--batches 4", "--batches 5"), enLesson, ":::predict",
			"--batches 5"},
		{"the end left out", in(enIndex, "\n### Where Kafka differs {#recovery-notes}", ""), thIndex,
			"{#recovery-notes}", "heading #recovery-notes is missing from site/content/en/index.md"},
		{"something at the end", in(thIndex, "\n### Kafka ต่างจากนี้ตรงไหน {#recovery-notes}", ""),
			enIndex,
			"### Where Kafka differs {#recovery", "is missing from site/content/th/index.md"},
		{"a source in one language only", func(t *testing.T, s fstest.MapFS) {
			edit(t, s, enLesson, "bytes[^cut]", "bytes")
			edit(t, s, enLesson, "this[^cut]", "this")
		}, thLesson, "[^cut]", "[^cut] is missing from site/content/en/lesson.md"},
		{"a chapter in one language only", in(enLesson, "golden: recovery\n", ""), enLesson, "",
			`golden is "" here but "recovery" in site/content/th/lesson.md`},
	})
}
