package page

import (
	"fmt"
	"maps"
	"path"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/source"
)

const (
	thIndex    = "content/th/index.md"
	enIndex    = "content/en/index.md"
	thLesson   = "content/th/lesson.md"
	enLesson   = "content/en/lesson.md"
	thMessages = "content/th/messages/page.json"
	enMessages = "content/en/messages/page.json"
	thFolder   = "content/th/messages"
	enFolder   = "content/en/messages"
	thDemo     = thFolder + "/demo.json"
	enDemo     = enFolder + "/demo.json"
	playground = ":::playground retry" // a line of the lesson
)

// lineOf gives where needle stands in a file of the site, as faults write it.
func lineOf(t *testing.T, site fstest.MapFS, name, needle string) int {
	t.Helper()
	i := strings.Index(string(site[name].Data), needle)
	if i < 0 {
		t.Fatalf("%s has no %q", name, needle)
	}
	return source.At(name, site[name].Data, i).Line
}

// faultCase is a story of something wrong, and what is said of it.
type faultCase struct {
	story  string
	change func(*testing.T, fstest.MapFS)
	file   string // where the fault is
	needle string // what stands on the line that the fault names; "" for line 1
	says   string
}

// in changes one file.
func in(name, old, new string) func(*testing.T, fstest.MapFS) {
	return func(t *testing.T, s fstest.MapFS) { edit(t, s, name, old, new) }
}

// both changes a page in both languages.
func both(page, old, new string) func(*testing.T, fstest.MapFS) {
	return func(t *testing.T, s fstest.MapFS) {
		for _, l := range langs {
			edit(t, s, "content/"+l.code+"/"+page+".md", old, new)
		}
	}
}

// checkFaults renders the test site with each change and looks for the fault.
func checkFaults(t *testing.T, cases []faultCase) {
	t.Helper()
	for _, tc := range cases {
		t.Run(tc.story, func(t *testing.T) {
			site := copySite(t)
			tc.change(t, site)
			_, err := render(site, testAssets, sampleRepo())
			if err == nil {
				t.Fatal("rendered without complaint")
			}
			line := 1
			if tc.needle != "" {
				line = lineOf(t, site, tc.file, tc.needle)
			}
			want := fmt.Sprintf("site/%s:%d: ", tc.file, line)
			for said := range strings.SplitSeq(err.Error(), "\n") {
				if strings.HasPrefix(said, want) && strings.Contains(said, tc.says) {
					return
				}
			}
			t.Errorf("no fault %s… %s; there are\n%v", want, tc.says, err)
		})
	}
}

func TestGoldenOutputThatDoesNotHoldIsRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"golden output without a name", both("index", ":::golden recovery", ":::golden"),
			thIndex, ":::golden\n", "want :::golden FILE"},
		{"a golden file that is not there", both("index", ":::golden recovery", ":::golden 04-fetch"),
			thIndex, ":::golden 04-fetch", `unknown golden file "04-fetch"`},
		{"a section that is not there", both("index", ":::golden recovery", ":::golden recovery#acks"),
			thIndex, ":::golden recovery#acks", `recovery has no section "acks"`},
		{"output shown twice", both("index", ":::golden recovery", ":::golden 03-produce#acks"),
			thIndex, ":::golden 03-produce#acks", `duplicate id "produce-acks"`},
		{"golden output before any heading", both("index", "# ", ":::golden 03-produce#acks\n\n# "),
			thIndex, ":::golden 03-produce#acks", "must come after an h2"},
		{"golden output under the page's own heading",
			both("index", "\n## ", "\n:::golden 03-produce#acks\n\n## "),
			thIndex, ":::golden 03-produce#acks", "must come after an h2"},
		{"a chapter of no golden file", both("lesson", "golden: recovery", "golden: 04-fetch"),
			thLesson, "golden:", `unknown golden file "04-fetch"`},
		{"a chapter that leaves a section out", both("lesson", ":::golden recovery#restart\n", ""),
			thLesson, "golden:", `section "restart" of recovery is not on this page`},
		{"a chapter that repeats a section",
			both("lesson", ":::golden recovery#restart", ":::golden recovery#torn-tail"),
			thLesson, ":::golden recovery#torn-tail\n\n:::play", "duplicate id"},
		{"a chapter whose section is only a heading with its id",
			both("lesson", ":::golden recovery#restart", "### Restart {#recovery-restart}"),
			thLesson, "golden:", `section "restart" of recovery is not on this page`},
	})
}

func TestBadMessagesAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	inBoth := func(old, new string) func(*testing.T, fstest.MapFS) {
		return func(t *testing.T, s fstest.MapFS) {
			edit(t, s, thMessages, old, new)
			edit(t, s, enMessages, old, new)
		}
	}
	checkFaults(t, []faultCase{
		{"a duplicate key", in(enMessages, `"page.next"`, `"page.skip"`), enMessages,
			`"page.skip": "Next`, `duplicate key "page.skip"`},
		{"malformed JSON", in(enMessages, `"Previous",`, `"Previous"`), enMessages, `"page.next"`,
			"invalid character"},
		{"a second value", in(enMessages, `{`, `[] {`), enMessages, "", "after top-level value"},
		{"a message that a page needs", inBoth(`"page.table"`, `"page.tables"`), thFolder, "",
			`missing message "page.table"`},
		{"an unknown placeholder", inBoth("{columns}", "{column}"), thMessages, `"page.table"`,
			"unknown placeholder {column}"},
	})
}

func TestARunThatDiffersFromItsGoldenFileIsRefused(t *testing.T) {
	for got, want := range map[string]string{
		"a\nb\n":    "<nil>",
		"a\nx\n":    `g.txt:2: the run prints "x\n", but the file has "b\n"`,
		"a\n":       `g.txt:2: the run prints "", but the file has "b\n"`,
		"a\nb\nc\n": `g.txt:3: the run prints "c\n", but the file has ""`,
	} {
		var errs source.Errors
		if compareGolden("g.txt", "a\nb\n", got, &errs); fmt.Sprint(errs.Err()) != want {
			t.Errorf("%q: got %v, want %s", got, errs.Err(), want)
		}
	}
}

func TestAFileThatIsMissingOrBrokenIsOneFault(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, tc := range []struct {
		story, says string
		change      func(fstest.MapFS)
	}{
		{"no messages", "site/content/en/messages:1: ", func(s fstest.MapFS) {
			maps.DeleteFunc(s, func(name string, _ *fstest.MapFile) bool {
				return path.Dir(name) == enFolder
			})
		}},
		{"a list of pages that is no JSON", "site/content/pages.json:1: ",
			func(s fstest.MapFS) { s[pageList].Data = []byte(`["index", "lesson`) }},
		{"no list of pages", "site/content/pages.json:1: ",
			func(s fstest.MapFS) { delete(s, pageList) }},
	} {
		site := copySite(t)
		tc.change(site)
		_, err := render(site, testAssets, sampleRepo())
		if err == nil || !strings.HasPrefix(err.Error(), tc.says) ||
			strings.Contains(err.Error(), "\n") {
			t.Errorf("%s: %v; want one fault %s", tc.story, err, tc.says)
		}
	}
}
