package page

import (
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/source"
)

func TestQuestionsWithoutTheirAnswerAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"a quiz without an id", both("lesson", ":::quiz survives", ":::quiz"), thLesson, ":::quiz",
			"invalid name"},
		{"two quizzes with one id", both("lesson", ":::predict", ":::quiz survives\n?\n\n- [x] a\n\n"+
			"  b\n\n- [ ] c\n\n  d\n:::\n\n:::predict"), thLesson, ":::quiz survives\n?",
			`duplicate id "quiz-survives"`},
		{"a quiz without answers", both("lesson", ":::quiz survives",
			":::quiz none\n?\n:::\n\n:::quiz survives"),
			thLesson, ":::quiz none", "a quiz needs a question"},
		{"a quiz that goes on", both("lesson", "\n:::\n\n:::predict",
			"\n\nAnd so on.\n:::\n\n:::predict"),
			thLesson, ":::quiz", "must end with a list of answers"},
		{"a quiz without a right answer", both("lesson", "- [x]", "- [ ]"), thLesson, ":::quiz",
			"has 2 answers, 0 of them right"},
		{"a quiz with two", both("lesson", "- [ ]", "- [x]"), thLesson, ":::quiz",
			"has 2 answers, 2 of them right"},
		{"an answer without a box", both("lesson", "- [ ] ", "- "), enLesson, "- Nothing",
			"want - [ ] or - [x] before an answer"},
		{"an answer with nothing in it", both("lesson", "- [x]", "-\n- [x]"), thLesson, "-\n- [x]",
			"empty answer"},
		{"an answer without feedback", in(enLesson, "\n\n  It does.", ""), enLesson, "- [x]",
			"an answer without feedback"},
		{"a predict without a value", both("lesson", " = offsets.log-end.logEnd", ""), thLesson,
			":::predict", "want :::predict ID DEMO FLAGS = section.line.value"},
		{"a predict with an odd id", both("lesson", ":::predict more", ":::predict More"), thLesson,
			":::predict", "invalid name"},
		{"a predict of no demo", both("lesson", "more produce", "more fetch"), thLesson, ":::predict",
			`unknown demo "fetch"`},
		{"a predict with an unknown flag", both("lesson", "--batches 4", "--batchez 4"), thLesson,
			":::predict", "unknown flag --batchez"},
		{"a predict with a flag that has no value", both("lesson", "--batches 4", "--batches"), thLesson,
			":::predict", "invalid --batches"},
		{"a predict with a value out of bounds", both("lesson", "--batches 4", "--batches 400"), thLesson,
			":::predict", "a whole number from 1 to 64"},
		{"a predict of the golden run", both("lesson", "--acks 2 --batches 4",
			"--acks 1 --batches 3 --truncate-tail"), thLesson, ":::predict", "these are the golden flags"},
		{"a predict of a section that is not printed", both("lesson", "= offsets.log-end.logEnd",
			"= torn-tail.kept.keptBytes"), thLesson, ":::predict", `unknown section "torn-tail"`},
		{"a predict of another demo's value", both("lesson", "= offsets.", "= produce:offsets."),
			thLesson,
			":::predict", `leave "produce:" out`},
		{"a predict of what is no path", both("lesson", "= offsets.log-end.logEnd", "= logEnd"), thLesson,
			":::predict", "want {{demo:section.line.value}}"},
		{"a predict without an explanation", in(enLesson, "2**?\n---\n", "2**?\n"), enLesson,
			":::predict",
			"a line ---, and an explanation"},
	})
}

func TestWrongValuesAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	value := func(path string) func(*testing.T, fstest.MapFS) {
		return beforeIt(playground, "Here: {{"+path+"}}.")
	}
	checkFaults(t, []faultCase{
		{"no path", value("keptBytes"), thLesson, "Here:", "want {{demo:section.line.value}}"},
		{"no demo", value("fetch:torn-tail.kept.keptBytes"), thLesson, "Here:",
			`unknown demo "fetch"`},
		{"a demo left out", value("torn-tail.kept.keptBytes"), thLesson, "Here:", "name the demo"},
		{"no section", value("produce:tail.kept.keptBytes"), thLesson, "Here:",
			`unknown section "tail": use frame`},
		{"no line", value("produce:torn-tail.keep.keptBytes"), thLesson, "Here:",
			`unknown line "keep": use title`},
		{"no value", value("produce:torn-tail.kept.bytes"), thLesson, "Here:",
			`unknown value "bytes": use keptBytes`},
		{"one of many lines", value("produce:offsets.row.records"), thLesson, "Here:",
			"choose a line from row[0] to [2]"},
		{"a line past the last", value("produce:offsets.row[3].records"), thLesson, "Here:",
			"from row[0] to [2]"},
		{"in code", both("lesson", "`{{recovery:torn-tail.kept.keptBytes,id}}`", "`{{recovery:a.b.c}}`"),
			thLesson, "`{{recovery", `unknown section "a"`},
		{"of the predict's own run, elsewhere", in(enLesson, "It is {{", "{{offsets.row[9].error}} {{"),
			enLesson, "{{offsets.row[9]", "from row[0] to [3]"},
	})
}

func TestSourcesAndTermsThatDoNotHoldAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"a source that is not there", both("lesson", "[^cut]", "[^cat]"), thLesson, "[^cat]",
			`unknown reference "cat"`},
		{"a source that no page names", in(kafkaSources, `"crc": {`,
			`"idle": {"file": "x", "where": "x", "version": "1", "th": "x", "en": "x"}, `+
				"\n\"crc\": {"),
			kafkaSources, `"idle"`, `no page cites the reference "idle"`},
		{"a source in two files", func(_ *testing.T, s fstest.MapFS) {
			s["content/references/more.json"] = s[kafkaSources]
		}, "content/references/more.json", `"crc"`, `reference "crc" is already defined`},
		{"a source without a version", in(kafkaSources, `"version": "4.1.0",`, ""), kafkaSources, `"crc"`,
			`missing field "version"`},
		{"a source in one language", in(kafkaSources, `"th": "CRC คุมอะไร",`, ""), kafkaSources, `"crc"`,
			`missing field "th"`},
		{"a source with more than is read", in(kafkaSources, `"version"`, "\"url\": \"x\",\n\"version\""),
			kafkaSources, `"url"`, `unknown field "url"`},
		{"a source with an odd key", in(kafkaSources, `"crc": {`, `"CRC": {`), kafkaSources, `"CRC"`,
			"invalid name"},
		{"a source with sources", in(kafkaSources, "What the CRC covers.", "This[^cut]."), kafkaSources,
			"This[^", "want one paragraph without citations"},
		{"sources without a list", both("lesson", "\n:::references", ""), thLesson, "[^crc]",
			"no :::references"},
		{"a list without sources", both("glossary", ":::glossary", ":::glossary\n\n:::references"),
			enGlossary, ":::references", "but no citations"},
		{"two lists", both("lesson", ":::references", ":::references\n\n:::references\n\nx"), thLesson,
			":::references\n\nx", "may appear once"},
		{"a list with words", both("lesson", ":::references", ":::references all"), thLesson,
			":::references all", "takes no argument"},
		{"the glossary elsewhere", both("lesson", ":::references", ":::references\n\n:::glossary"),
			thLesson,
			":::glossary", ":::glossary belongs on the page"},
		{"a term in one language", in(termList, `"th": "เลขของ record",`, ""), termList,
			`"offset": {`,
			`missing field "th"`},
		{"a term without its spelling", in(termList, `"term": "offset",`, ""), termList,
			`"offset": {`, `missing field "term"`},
		{"a term with an odd id", in(termList, `"batch": {`, `"Batch": {`), termList, `"Batch"`,
			"invalid name"},
		{"a wrong spelling that is none", in(termList, `["แบตช์", `, `["", `), termList, `["",`,
			"must be a list of non-empty strings"},
	})
}

func TestSpellingsTheGlossarySpeaksAgainstAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const says = `"batchlet": the glossary says "batch"`
	word := func(name, old string) func(*testing.T, fstest.MapFS) {
		return in(name, old, "batchlet "+old)
	}
	checkFaults(t, []faultCase{
		{"in a sentence", word(enLesson, "More words"), enLesson, "More words", says},
		{"in a title", word(enLesson, "A lesson"), enLesson, "title:", says},
		{"in a heading", word(enLesson, "What survives a tear? {"), enLesson, "## batchlet", says},
		{"in a table", word(enLesson, "cut at"), enLesson, "cut at", says},
		{"in a quiz", word(enLesson, "Nothing at all"), enLesson, "Nothing at all", says},
		{"in Thai", in(thLesson, "เลือกหนึ่ง", "เลือกแบตช์หนึ่ง"), thLesson, "เลือก",
			`"แบตช์": the glossary says "batch"`},
		{"in a message", word(enMessages, "Skip to"), enMessages, `"page.skip"`, says},
		{"in a source's text", word(kafkaSources, "What the CRC"), kafkaSources, `"en": "batchlet`, says},
		{"in the glossary itself", word(termList, "A record's"), termList, `A record's`, says},
	})
}

func TestSpellingsAreFoundAsWords(t *testing.T) {
	for _, tc := range []struct {
		text, spelling string
		want           bool
	}{
		{"a batchlet.", "batchlet", true}, {"two batchlets", "batchlet", false},
		{"two batchlets, one batchlet", "batchlet", true}, {"subbatchlet", "batchlet", false},
		{"รับbatchletแล้ว", "batchlet", true}, {"รับแบตช์แล้ว", "แบตช์", true}, {"", "x", false},
	} {
		if got := containsWord(tc.text, tc.spelling); got != tc.want {
			t.Errorf("%q in %q: %v", tc.spelling, tc.text, got)
		}
	}
}

func TestCodeMayBeSpeltAsItIs(t *testing.T) {
	site := copySite(t)
	edit(t, site, enLesson, "`batch`", "`batchlet`")
	edit(t, site, enLesson, "$ klog", "$ batchlet")
	if _, err := render(site, testAssets, sampleRepo()); err != nil {
		t.Error(err)
	}
}

func TestErrorsAreSortedAndDeduplicated(t *testing.T) {
	var errs source.Errors
	for _, line := range []int{10, 9, 10} {
		errs.Add(source.Pos{File: "b.md", Line: line}, "x")
	}
	errs.Add(source.Pos{File: "a.md", Line: 11}, "y")
	if got := errs.Err().Error(); got != "a.md:11: y\nb.md:9: x\nb.md:10: x" {
		t.Errorf("got\n%s", got)
	}
}
