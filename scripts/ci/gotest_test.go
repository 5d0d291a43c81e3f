package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// moduleWithTests returns a session in a new module, which has one package with the test source.
func moduleWithTests(t *testing.T, source string) (*session, *bytes.Buffer) {
	t.Helper()
	root := t.TempDir()
	for name, text := range map[string]string{
		"go.mod":    "module kaenlog/sample\ngo 1.27\n",
		"a_test.go": "package sample\nimport \"testing\"\n" + source,
	} {
		if err := os.WriteFile(filepath.Join(root, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	out := &bytes.Buffer{}
	return &session{ctx: t.Context(), root: root, out: out, results: &testResults{}}, out
}

func TestGoTestsGetTheTier(t *testing.T) {
	testtier.Require(t, testtier.CI)
	s, out := moduleWithTests(t, `import "os"
		func TestFast(t *testing.T) { t.Log("a log line") }
		func TestSweep(t *testing.T) { if os.Getenv("TEST_TIER") != "ci" { t.Skip() } }`)
	s.tier = testtier.CI
	if err := s.goTest(nil, "."); err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	var ran []string
	for _, one := range s.results.all {
		ran = append(ran, one.Name)
	}
	if want := []string{"sample TestFast", "sample TestSweep"}; !slices.Equal(ran, want) {
		t.Errorf("ran %q, want %q", ran, want)
	}
	if text := out.String(); !strings.Contains(text, "ok  \tkaenlog/sample") ||
		strings.Contains(text, "a log line") {
		t.Errorf("want only the result of a package that passes, got:\n%s", text)
	}
}

func TestTheCauseOfAFailedGoTestIsPrinted(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for source, want := range map[string]string{
		`func TestA(t *testing.T) { t.Error("wrong offset") }`: "wrong offset",
		`func TestA(t *testing.T) { panic("no leader") }`:      "panic: no leader",
		`func TestA(t *testing.T) { select {} }`:               "test timed out",
		`func TestA(t *testing.T) { missing() }`:               "undefined: missing",
	} {
		s, out := moduleWithTests(t, source)
		s.tier = testtier.CI
		err := s.goTest(nil, "-timeout=1s", ".")
		if err == nil || !strings.Contains(out.String(), want) {
			t.Errorf("error %v, want %q in:\n%s", err, want, out)
		}
	}
}

func TestATestsTimeIncludesItsParallelSubtests(t *testing.T) {
	results := &testResults{}
	report := newGoReport(&bytes.Buffer{}, "go", results)
	events := `{"Action":"pass","Package":"kaenlog/p","Test":"TestA/one/deeper","Elapsed":2}
		{"Action":"pass","Package":"kaenlog/p","Test":"TestA/one","Elapsed":2}
		{"Action":"pass","Package":"kaenlog/p","Test":"TestA/two","Elapsed":3}
		{"Action":"pass","Package":"kaenlog/p","Test":"TestA","Elapsed":0}` + "\n"
	for piece := range slices.Chunk([]byte(events), 7) {
		fmt.Fprintf(report, "%s", piece)
	}
	want := []testResult{{Check: "go", Name: "p TestA", Seconds: 5}}
	if !slices.Equal(results.all, want) {
		t.Errorf("got %v, want %v", results.all, want)
	}
}

func TestTheTenSlowestTestsOfAllChecksComeBeforeTheSummary(t *testing.T) {
	reporting := func(name, seconds string) step {
		script := "for s in " + seconds + `; do
			printf '{"name":"test %s","seconds":%s}\n' $s $s >> "$TEST_RESULTS"; done`
		return step{name, "", func(s *session) error { return s.showTests(program("sh", "-c", script)) }}
	}
	var out bytes.Buffer
	err := runSteps(&session{ctx: t.Context(), out: &out},
		[]step{reporting("node", "1 3 5 7 9 11"), reporting("browser", "2 4 6 8 10 12")})
	want := "\n== slowest tests ==\n"
	for seconds := 12; seconds > 2; seconds-- {
		check := []string{"browser", "node"}[seconds%2]
		want += fmt.Sprintf("%5d.0 s  %-8s test %d\n", seconds, check, seconds)
	}
	if err != nil || !strings.Contains(out.String(), want+"\n== summary ==\n") ||
		!strings.HasSuffix(out.String(), "\n2 passed, 0 failed, 0 skipped\n") {
		t.Errorf("error %v, want%sin:\n%s", err, want, &out)
	}
}

func TestFailedTestsComeRightBeforeTheSummary(t *testing.T) {
	goTests := func(s *session) error {
		_, err := fmt.Fprintln(newGoReport(s.out, s.check, s.results),
			`{"Action":"fail","Package":"kaenlog/p","Test":"TestA"}`)
		return err
	}
	browserTests := func(s *session) error {
		return s.showTests(program("sh", "-c", `printf '%s\n' "$@" > "$TEST_RESULTS"; exit 1`, "sh",
			`{"name":"a.spec.js passes"}`,
			`{"name":"a.spec.js saves","failed":true,"reason":"1\n\n2\n3\n4\n5\n6\n7"}`))
	}
	var out bytes.Buffer
	err := runSteps(&session{ctx: t.Context(), out: &out},
		[]step{{"go", "", goTests}, {"browser", "", browserTests}})
	want := "\n== failed tests: 2 ==\ngo       p TestA\nbrowser  a.spec.js saves\n" +
		"    1\n    2\n    3\n    4\n    5\n    6\n\n== summary ==\n"
	if err == nil || !strings.Contains(out.String(), want) {
		t.Errorf("error %v, want%sin:\n%s", err, want, &out)
	}
}
