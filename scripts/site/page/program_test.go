package page

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

const programLesson = `:::code tea
- Java waits.
- Go waits too.

---

It orders tea.
:::
`

const programSetup = `---
title: Set-up
description: How to run a program
---

# Set-up {#top}

## Java {#java}

:::setup java

## Go {#go}

:::setup go

## Help {#other-output}

## Kafka {#own-kafka}

:::on-kafka
`

const klogDownload = `---
title: Downloads
description: Where to get klog
---

# Downloads {#klog}
`

const teaProgram = `// 100% "ชา" #1 + a?
//lesson:begin tea
//lesson:mark
send(a < b);
//lesson:end tea
`

// addProgram gives the test site a program, a lesson that shows it, and the set-up page.
func addProgram(t *testing.T, site fstest.MapFS) {
	for name, text := range map[string]string{
		"programs/languages.json": `[
			{"id": "java", "name": "Java", "files": ["pom.xml"], "setup": ["mvn"], "run": "java FILE"},
			{"id": "go", "name": "Go", "setup": ["go mod init", "go get"], "run": "go run FILE"}]`,
		"programs/pom.xml":           "<project/>",
		"programs/tea/Tea.java":      teaProgram,
		"programs/tea/tea.go":        teaProgram,
		"programs/tea/serve.txt":     "klog serve --drop-ack 2\n",
		"programs/tea/driver.go.txt": "go get teapot\n",
		"programs/tea/output.txt":    "one tea\n",
		"programs/tea/output.go.txt": "two teas\n",
		"en/code.md":                 programSetup,
		"th/code.md":                 programSetup,
		"en/downloads.md":            klogDownload,
		"th/downloads.md":            klogDownload,
	} {
		site["content/"+name] = &fstest.MapFile{Data: []byte(text)}
	}
	edit(t, site, pageList, `"glossary"`, `"code", "downloads", "glossary"`)
	both("lesson", playground, programLesson)(t, site)
}

func renderProgram(t *testing.T, page string) string {
	site := copySite(t)
	addProgram(t, site)
	pages, err := render(site, testAssets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	return string(pages[page])
}

func TestEachTabOfAProgramHasItsCodeCommandsAndOutput(t *testing.T) {
	wants(t, renderProgram(t, "en/lesson.html"),
		`value="java" checked>`, `value="go">`,
		"<mark>send(a &lt; b);\n</mark>", "Java waits.", "Go waits too.",
		`href="downloads.html#klog"`, `href="code.html#java"`,
		">klog serve --drop-ack 2<", ">java Tea.java<", ">one tea\n<",
		`href="code.html#go"`, ">go get teapot<", ">go run tea.go<", ">two teas\n<", "It orders tea.")
}

func TestOnlyAProgramWithoutAFaultIsSaidToRunOnKafka(t *testing.T) {
	for serve, want := range map[string]string{
		"klog serve":                          "It needs a new topic with one partition.",
		"klog serve --partitions 3":           "It needs a new topic with 3 partitions.",
		"klog serve --drop-ack 2":             "it needs the fault that klog injects",
		"klog serve --fault Produce,delay=1m": "it needs the fault that klog injects",
	} {
		site := copySite(t)
		addProgram(t, site)
		site["content/programs/tea/serve.txt"].Data = []byte(serve)
		pages, err := render(site, testAssets, sampleRepo())
		if err != nil {
			t.Fatal(err)
		}
		wants(t, string(pages["en/lesson.html"]), want)
		isListed := strings.Contains(string(pages["en/code.html"]), "lesson.html#code-tea")
		if isListed != strings.Contains(want, "new topic") {
			t.Errorf("%s: the set-up page lists the program: %v", serve, isListed)
		}
	}
}

func TestTheSetupPageHasEachLanguagesFilesAndCommands(t *testing.T) {
	wants(t, renderProgram(t, "en/code.html"), `download="pom.xml"`, ">mvn<", ">go mod init\ngo get<")
}

func TestADownloadLinkHoldsTheProgramWithoutMarkers(t *testing.T) {
	link := regexp.MustCompile(`download="Tea.java" href="data:[^,]*,([^"]*)"`)
	match := link.FindStringSubmatch(renderProgram(t, "en/lesson.html"))
	if match == nil {
		t.Fatal("the lesson has no download link")
	}
	data, _, _ := strings.Cut(html.UnescapeString(match[1]), "#") // as a browser reads it
	got, err := url.PathUnescape(data)
	const want = "// 100% \"ชา\" #1 + a?\nsend(a < b);\n"
	if err != nil || got != want {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
}

func TestBadProgramsAreRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	with := func(old, new string) func(*testing.T, fstest.MapFS) {
		return func(t *testing.T, site fstest.MapFS) {
			addProgram(t, site)
			both("lesson", old, new)(t, site)
		}
	}
	const dir = "content/programs/tea"
	without := func(file string) func(*testing.T, fstest.MapFS) {
		return func(t *testing.T, site fstest.MapFS) {
			addProgram(t, site)
			delete(site, dir+"/"+file)
		}
	}
	checkFaults(t, []faultCase{
		{"an unknown name", with("code tea", "code rice"), enLesson, ":::code", "unknown program"},
		{"too few captions", with("- Go waits too.\n", ""), enLesson, ":::code", "as 2 bullets"},
		{"no description", with("It orders tea.", ""), enLesson, ":::code", "what the program does"},
		{"a program on no page", with(programLesson, ""), dir, "", "no page shows the program"},
		{"a missing language", without("tea.go"), dir + "/tea.go", "", "does not exist"},
		{"no output", without("output.txt"), dir, "", "want what Tea.java prints"},
	})
}
