package page

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

const enOutboxPage = "content/en/workshop-outbox.md"

const clientCalls = "---\ntitle: Calls\ndescription: Real clients\n---\n\n# Calls {#top}\n"

// addWorkshop gives the test site the course's levels, which then all follow its one lesson.
func addWorkshop(t *testing.T, site fstest.MapFS) {
	t.Helper()
	const course = "../../../site/"
	for _, pattern := range []string{"content/workshop/*.star", "content/??/workshop*.md"} {
		files, err := filepath.Glob(course + pattern)
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			data, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			data = regexp.MustCompile(`:::level .*`).ReplaceAll(data, []byte(":::level lesson"))
			data = regexp.MustCompile(`(?s)\n:::\n.*`).ReplaceAll(data, []byte("\n:::\n")) // its program
			site[strings.TrimPrefix(filepath.ToSlash(file), course)] = &fstest.MapFile{Data: data}
		}
	}
	for _, lang := range Languages() {
		site["content/"+lang+"/client-calls.md"] = &fstest.MapFile{Data: []byte(clientCalls)}
	}
	edit(t, site, pageList, `"lesson"`, `"workshop", "client-calls", "lesson"`)
	addPart(t, site, `"levels": ["produce", "dedup", "recovery", "rebuild", "commit", "dead-letter",
		"parallel", "points", "payment", "outbox"]`)
}

func TestALevelsPageHasTheEnginesTaskAndFailure(t *testing.T) {
	testtier.Require(t, testtier.CI)
	site := copySite(t)
	addWorkshop(t, site)
	files, err := render(site, testAssets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	wants(t, string(files["en/workshop.html"]), "✕ power cut", `href="workshop-outbox.html"`)
	wants(t, string(files["en/workshop-produce.html"]), "network.ack(batch, offset)",
		`href="lesson.html"`, "was acked, but is gone from the log", `href="workshop-dedup.html"`)
}

func TestAnApplicationsDebriefLeadsToRealCode(t *testing.T) {
	testtier.Require(t, testtier.CI)
	site := copySite(t)
	addWorkshop(t, site)
	addProgram(t, site)
	both("workshop-outbox", "\n:::\n", "\n:::\n\n"+programLesson)(t, site)
	files, err := render(site, testAssets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	_, debrief, _ := strings.Cut(string(files["en/workshop-outbox.html"]), `data-slot="debrief"`)
	wants(t, debrief, `href="client-calls.html"`, `id="code-tea"`)
	if strings.Contains(string(files["en/workshop-produce.html"]), "See each call") {
		t.Error("a broker's level links to the clients' calls")
	}
}

func TestAMistakeInALevelIsReported(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, tc := range []struct{ file, old, new, want string }{
		{"content/workshop/produce.star", "log.sync()", "pass", "the solution does not hold"},
		{enOutboxPage, "# Save it", "# Keep it", "want the engine's title"},
		{enOutboxPage, ":::level", "Prose.\n\n:::level", "want an h1, and then :::level LESSON"},
		{enOutboxPage, "\n:::\n", "\n:::\n\n- A list.\n", "want only :::code, :::excerpt or"},
		{enOutboxPage, ":::level lesson", ":::level lost", `link to unknown page "lost"`},
	} {
		t.Run(tc.want, func(t *testing.T) {
			site := copySite(t)
			addWorkshop(t, site)
			edit(t, site, tc.file, tc.old, tc.new)
			_, err := render(site, testAssets, sampleRepo())
			wants(t, fmt.Sprint(err), "site/"+tc.file+":", tc.want)
		})
	}
}
