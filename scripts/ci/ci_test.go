package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"kaenlog/scripts/check/testtier"
)

func TestChoosingStepsKeepsTheirOrder(t *testing.T) {
	all := []step{{name: "a"}, {name: "b"}, {name: "c"}}
	got, err := choose(all, "c,a")
	if err != nil || !slices.Equal(names(got), []string{"a", "c"}) {
		t.Fatalf("%q, %v", names(got), err)
	}
	if got, err := choose(all, ""); err != nil || len(got) != 3 {
		t.Fatalf("%q, %v; want all", names(got), err)
	}
	if _, err := choose(all, "a,x,y"); err == nil || !strings.Contains(err.Error(), "x, y") {
		t.Fatalf("error %v, want one that names x and y", err)
	}
}

func TestStepsHaveNamesOfTheirOwn(t *testing.T) {
	for _, list := range append(slices.Collect(maps.Values(otherLists)),
		slices.Concat(ciChecks, slowChecks)) {
		all := names(list)
		slices.Sort(all)
		if unique := slices.Compact(slices.Clone(all)); len(unique) != len(all) {
			t.Errorf("a name is used twice: %q", all)
		}
	}
}

func TestCIRunsEveryCheckOfItsTier(t *testing.T) {
	makefile, err := os.ReadFile("../../Makefile")
	lint := regexp.MustCompile(`\nlint:.*\n.* -only (.+)`).FindSubmatch(makefile)
	if lint == nil {
		t.Fatalf("the Makefile has no checks for lint (%v)", err)
	}
	got, err := choose(ciChecks, fastChecks+","+string(lint[1])+","+ciTierChecks)
	if err != nil || len(got) != len(ciChecks) {
		t.Errorf("CI runs %q (%v), want %q", names(got), err, names(ciChecks))
	}
}

func TestTheFastTierStopsAtTheFirstFailure(t *testing.T) {
	var out bytes.Buffer
	ran := ""
	try := func(name string, err error) step {
		return step{name, "step " + name, func(*session) error { ran += name; return err }}
	}
	red := errors.New("red")
	err := runSteps(&session{ctx: t.Context(), out: &out},
		[]step{try("a", nil), try("b", red), try("c", nil)})
	if !errors.Is(err, red) || ran != "ab" {
		t.Fatalf("%v after %q, want red after ab", err, ran)
	}
	text := out.String()
	for _, want := range []string{"== a: step a (1 of 3) ==", "-- a: passed after",
		"-- b: FAILED after", "passed", "FAILED", "step c (b failed)",
		"\n1 passed, 1 failed, 0 skipped, 1 not run\n"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in\n%s", want, text)
		}
	}
	if strings.Contains(text, "== c") {
		t.Errorf("c is announced, and it did not run:\n%s", text)
	}
}

func TestTheFullTierRunsEveryCheckThatItCan(t *testing.T) {
	for _, c := range []struct{ failing, ran, summary string }{
		{"npm", "npm gofmt build go mutations", "4 passed, 1 failed, 0 skipped, 3 not run"},
		{"build", "npm gofmt js build go edge mutations", "browser      in (build failed)"},
		{"gofmt go browser", "npm gofmt js build go browser edge mutations", "5 passed, 3 failed"},
	} {
		var steps []step
		var ran, want []string
		for name := range strings.FieldsSeq("npm gofmt js build go browser edge mutations") {
			var err error
			if slices.Contains(strings.Fields(c.failing), name) {
				err, want = errors.New("red"), append(want, name+": red")
			}
			steps = append(steps, step{name, "in", func(*session) error {
				ran = append(ran, name)
				return err
			}})
		}
		var out bytes.Buffer
		err := runSteps(&session{ctx: t.Context(), out: &out, tier: testtier.Full}, steps)
		if err == nil || err.Error() != strings.Join(want, "\n") || strings.Join(ran, " ") != c.ran ||
			!strings.Contains(out.String(), c.summary) {
			t.Errorf("if %s fails: ran %q, error %v, want %q in:\n%s", c.failing, ran, err, c.summary, &out)
		}
	}
}

func TestLanesOverlapButWaitForTheBuild(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var built atomic.Bool
	meeting := make(chan bool)
	// meet passes only while its twin in the other lane runs too.
	meet := func(name string) step {
		return step{name, "meets", func(s *session) error {
			if !built.Load() {
				return errors.New("started before the build ended")
			}
			fmt.Fprintln(s.out, name, "before")
			select {
			case meeting <- true:
			case <-meeting:
			case <-ctx.Done():
			}
			fmt.Fprintln(s.out, name, "after")
			return nil
		}}
	}
	build := step{"build", "builds", func(*session) error {
		time.Sleep(20 * time.Millisecond)
		built.Store(true)
		return nil
	}}
	var out bytes.Buffer
	err := runSteps(&session{ctx: ctx, out: &out, tier: testtier.CI, parallel: true},
		[]step{build, meet("go"), meet("browser")})
	if err != nil || !strings.Contains(out.String(), "go before\ngo after\n-- go: passed") ||
		!strings.Contains(out.String(), "browser before\nbrowser after\n-- browser: passed") {
		t.Errorf("error %v, output:\n%s", err, &out)
	}
}

func TestAnInterruptEndsTheFullTier(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	var out bytes.Buffer
	err := runSteps(&session{ctx: ctx, out: &out, tier: testtier.Full}, []step{
		{"a", "first", func(*session) error { interrupt(); return nil }},
		{"b", "second", func(*session) error { return nil }}})
	if !errors.Is(err, context.Canceled) || !strings.Contains(out.String(), "second (interrupted)") {
		t.Errorf("error %v, output:\n%s", err, &out)
	}
}

func TestDependentsAreTheChecksThatAskForAPrerequisite(t *testing.T) {
	t.Setenv("PATH", "") // so that no check starts a program
	t.Setenv("DIST", "")
	checks := slices.Concat(ciChecks, slowChecks)
	for prerequisite, hint := range map[string]string{"npm": "add npm to", "build": "add build to"} {
		later := checks[slices.Index(names(checks), prerequisite)+1:]
		for _, name := range dependents[prerequisite] {
			if !slices.Contains(names(later), name) {
				t.Errorf("%s is not a check after %s", name, prerequisite)
			}
		}
		for _, check := range later {
			err := check.run(&session{ctx: t.Context(), root: t.TempDir(), out: &bytes.Buffer{}})
			if err != nil && strings.Contains(err.Error(), hint) &&
				!slices.Contains(dependents[prerequisite], check.name) {
				t.Errorf("add %s to dependents[%q]", check.name, prerequisite)
			}
		}
	}
}

func TestSmallEnvironmentKeepsWhatGoAndNodeNeed(t *testing.T) {
	got := smallEnv([]string{"PATH=/bin", "HOME=/h", "GOPROXY=x", "GOFLAGS=", "LONG=" +
		strings.Repeat("x", 20_000), "NODE_OPTIONS=--inspect"})
	want := []string{"PATH=/bin", "HOME=/h", "GOPROXY=x", "GOFLAGS="}
	if !slices.Equal(got, want) {
		t.Fatalf("%q, want %q", got, want)
	}
}

func TestBrowserComesFromTheEnvironmentFirst(t *testing.T) {
	for _, b := range browsers {
		mine := filepath.Join(t.TempDir(), "my-browser")
		if err := os.WriteFile(mine, []byte("#!/bin/sh\n"), 0o755); err != nil {
			t.Fatal(err)
		}
		t.Setenv(b.env, mine)
		got, err := b.path()
		if err != nil || got != mine {
			t.Fatalf("%s: %q, %v; want %q", b.name, got, err, mine)
		}
	}
}

func TestAWrongBrowserIsNamedAndNothingIsInstalled(t *testing.T) {
	bin := t.TempDir()
	calls := filepath.Join(bin, "calls")
	for name, text := range map[string]string{"node": "echo v26.0.0", "npm": "echo 11.0.0",
		"apt-get": "echo x >> " + calls, "sudo": "echo x >> " + calls} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"),
			0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	for _, b := range browsers {
		for path, want := range map[string]string{"/nope": "does not exist",
			"no-such-browser": "does not exist", bin: "cannot be run"} {
			t.Setenv(b.env, path)
			err := (&session{ctx: t.Context(), out: &bytes.Buffer{}}).installTools()
			if err == nil || !strings.Contains(err.Error(), b.env+" is ") ||
				!strings.Contains(err.Error(), path) || !strings.Contains(err.Error(), want) {
				t.Errorf("%s=%s: %v, want that it %s", b.env, path, err, want)
			}
		}
		t.Setenv(b.env, "")
	}
	if _, err := os.Stat(calls); err == nil {
		t.Error("something was installed")
	}
}

func TestBrowserStepsSayWhatMustRunFirst(t *testing.T) {
	root := t.TempDir()
	t.Setenv("DIST", "")
	s := &session{ctx: t.Context(), root: root, out: &bytes.Buffer{}}
	for _, run := range []func() error{s.browserTests, s.siteBench} {
		err := run()
		if err == nil || !strings.Contains(err.Error(), "add build to") ||
			!strings.Contains(err.Error(), "npm") {
			t.Errorf("%v, want an error that names the checks build and npm", err)
		}
	}
	if err := s.jsCheck(); err == nil || !strings.Contains(err.Error(), "npm") {
		t.Errorf("%v, want an error that names npm", err)
	}
}

func TestNpmInstallsOnlyWhatIsMissingOrChanged(t *testing.T) {
	root := t.TempDir()
	bin := filepath.Join(root, "bin")
	npm := "#!/bin/sh\nmkdir -p node_modules\necho $2 >> ../calls\n"
	for name, text := range map[string]string{
		"bin/npm": npm, "bin/node": "#!/bin/sh\necho v26.0.0\n",
		"site/package-lock.json": "{}",
	} {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	s := &session{ctx: t.Context(), root: root, out: &bytes.Buffer{}}
	lock := filepath.Join(root, "site", "package-lock.json")
	const some, all = "--omit=dev\n", "--include=dev\n"
	for i, want := range []string{some, some, some + all, some + all, some + all + all} {
		const fast, ci = testtier.Fast, testtier.CI
		s.tier = []testtier.Tier{fast, fast, ci, fast, ci}[i]
		if i == 4 {
			if err := os.WriteFile(lock, []byte(`{"changed":1}`), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if err := s.installNpm(); err != nil {
			t.Fatal(err)
		}
		calls, err := os.ReadFile(filepath.Join(root, "calls"))
		if err != nil || string(calls) != want {
			t.Fatalf("run %d: npm was called %q, %v; want %q", i+1, calls, err, want)
		}
	}
}

func TestMissingPackagesAreInstalledInOneGo(t *testing.T) {
	bin := t.TempDir()
	calls := filepath.Join(bin, "calls")
	for name, text := range map[string]string{
		"apt-get": "echo \"$DEBIAN_FRONTEND $*\" >> " + calls,
		"sudo":    "shift; exec \"$@\"", // it is called as sudo -n
	} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"),
			0o755); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	s := &session{ctx: t.Context(), out: &bytes.Buffer{}}
	never := func(*session) bool { return false }
	always := func(*session) bool { return true }
	missing := missingNeeds(s, []need{
		{what: "one", found: never, packages: []string{"one", "one-more"}},
		{what: "two", found: always, packages: []string{"two"}},
		{what: "three", found: never, packages: []string{"three"}},
	})
	if err := s.aptInstall(missing); err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile(calls)
	want := "noninteractive update -q\n" +
		"noninteractive install -y -q --no-install-recommends one one-more three\n"
	if err != nil || string(got) != want {
		t.Fatalf("%v, apt-get was called:\n%swant:\n%s", err, got, want)
	}
}

func TestWithoutAnInstalledChromium(t *testing.T) {
	installed := chromium
	t.Cleanup(func() { chromium = installed })
	chromium.names = nil
	for _, row := range []struct {
		name, npx, want string
		strict, fails   bool
	}{
		{name: "one is downloaded", npx: "exit 0", want: "testing in downloaded"},
		{name: "offline, the skip is loud", npx: "exit 1",
			want: "!!! NOT TESTED: browser (pages): missing tool: install Chromium, or set CHROME"},
		{name: "offline in CI, the run fails", npx: "exit 1", strict: true, fails: true,
			want: "0 passed, 1 failed, 0 skipped"},
	} {
		t.Run(row.name, func(t *testing.T) {
			root := t.TempDir()
			err := os.MkdirAll(filepath.Join(root, "site", "node_modules"), 0o755)
			for name, script := range map[string]string{"npx": row.npx, "node": "echo downloaded",
				"downloaded": "", "npm": "echo testing in $CHROME"} {
				err = errors.Join(err,
					os.WriteFile(filepath.Join(root, name), []byte("#!/bin/sh\n"+script), 0o755))
			}
			if err != nil {
				t.Fatal(err)
			}
			t.Setenv("PATH", root)
			t.Setenv("DIST", root)
			t.Setenv("CHROME", "")
			var out bytes.Buffer
			err = runSteps(&session{ctx: t.Context(), root: root, out: &out, strict: row.strict},
				[]step{{"browser", "pages", (*session).browserTests}})
			if (err != nil) != row.fails || !strings.Contains(out.String(), row.want) {
				t.Errorf("error %v, want %q in:\n%s", err, row.want, &out)
			}
		})
	}
}
