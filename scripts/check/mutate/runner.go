package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/internal/procgroup"
)

// mutation is one wrong change and the tests that must notice it.
type mutation struct {
	name     string
	edits    []edit
	packages []string // the smallest set whose tests must fail, as go test takes them
	run      string   // a -run pattern, where slow tests would come before the one that fails
}

// edit replaces one place of a file. before must stand in it exactly once.
type edit struct{ file, before, after string }

// verdict says how a mutation ended.
type verdict string

const (
	noticedBy     verdict = "noticed"     // a test failed, as it must
	survived      verdict = "SURVIVED"    // all tests passed
	doesNotBuild  verdict = "NO BUILD"    // the change proves nothing: it does not compile
	timedOut      verdict = "TIMED OUT"   // neither does a test that hangs
	failedUnnamed verdict = "UNEXPLAINED" // tests ended badly, and no test said why
)

type result struct {
	mutation mutation
	verdict  verdict
	detail   string // the test that noticed, or what happened instead
}

// runner runs mutations of the repository at root.
type runner struct {
	root     string
	jobs     int
	timeout  time.Duration // for the tests of one package
	progress io.Writer     // a line as each one ends
}

// all runs the mutations and gives their results in the same order.
//
// Errors: an edit whose place is not found exactly once; a test that notices a mutation and
// also fails without it.
func (r runner) all(ctx context.Context, mutations []mutation) ([]result, error) {
	if err := checkEdits(r.root, mutations); err != nil {
		return nil, err
	}
	temp, err := os.MkdirTemp("", "kaenlog-mutate-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(temp)
	builds, err := prepare(ctx, r.root, temp, mutations, r.progress)
	if err != nil {
		return nil, err
	}
	results := make([]result, len(mutations))
	var printing sync.Mutex
	err = r.each(len(mutations), func(n int) (err error) {
		if results[n], err = r.test(ctx, builds.each[n], mutations[n]); err != nil {
			return err
		}
		printing.Lock()
		defer printing.Unlock()
		fmt.Fprintf(r.progress, "%s: %s\n", mutations[n].name, results[n].verdict)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return results, r.checkGreen(ctx, builds.shared, results)
}

// each calls do for 0 to n-1, r.jobs at a time. A job ends at its first error.
func (r runner) each(n int, do func(int) error) error {
	next := make(chan int, n)
	for i := range n {
		next <- i
	}
	close(next)
	failures := make([]error, r.jobs)
	var jobs sync.WaitGroup
	for job := range r.jobs {
		jobs.Go(func() {
			for i := range next {
				if failures[job] = do(i); failures[job] != nil {
					return
				}
			}
		})
	}
	jobs.Wait()
	return errors.Join(failures...)
}

// checkEdits looks for every place before anything runs, so that all that moved are told.
func checkEdits(root string, mutations []mutation) error {
	var faults []error
	for _, m := range mutations {
		if len(m.edits) == 0 || len(m.packages) == 0 {
			faults = append(faults, fmt.Errorf("%s: no edit or no package", m.name))
		}
		for _, e := range m.edits {
			data, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(e.file)))
			if err != nil {
				faults = append(faults, fmt.Errorf("%s: %w", m.name, err))
				continue
			}
			if n := bytes.Count(data, []byte(e.before)); n != 1 {
				faults = append(faults, fmt.Errorf("%s: this stands %d times in %s, not once "+
					"(mend scripts/check/mutate/list.go):\n%s", m.name, n, e.file, e.before))
			}
			if e.before == e.after {
				faults = append(faults, fmt.Errorf("%s: the edit changes nothing", m.name))
			}
		}
	}
	return errors.Join(faults...)
}

// checkGreen runs each test that noticed a mutation once more, with all of them off.
func (r runner) checkGreen(ctx context.Context, b build, results []result) error {
	byPackage := map[string][]string{}
	for _, res := range results {
		if res.verdict == noticedBy {
			pkg, test, _ := strings.Cut(res.detail, " ")
			byPackage[pkg] = append(byPackage[pkg],
				"^"+strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^")+"$")
		}
	}
	packages := slices.Sorted(maps.Keys(byPackage))
	return r.each(len(packages), func(n int) error {
		res, err := r.test(ctx, b, mutation{packages: []string{"./" + packages[n]},
			run: strings.Join(byPackage[packages[n]], "|")})
		if err == nil && res.verdict != survived {
			err = fmt.Errorf("without a mutation the tests do not pass: %s: %s", res.verdict,
				res.detail)
		}
		return err
	})
}

// event is one line of `go test -json`.
type event struct {
	Action, Package, Test, Output string
}

// test runs the tests of m's packages on b and ends them at the first that fails.
func (r runner) test(ctx context.Context, b build, m mutation) (result, error) {
	// -timeout applies to each package, and the extra minutes are for the build.
	limit := time.Duration(len(m.packages))*r.timeout + 5*time.Minute
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	args := []string{"test", "-json", "-vet=off", "-count=1", "-failfast",
		"-timeout=" + r.timeout.String(), "-run=" + m.run, "-overlay=" + b.overlay, "-ldflags=-s -w"}
	cmd := exec.CommandContext(ctx, "go", append(args, m.packages...)...)
	cmd.Dir = r.root
	// A property test that fails need not look for a shorter failure, and must not save it.
	cmd.Env = append(os.Environ(), switchVariable+"="+b.on, "RAPID_SHRINKTIME=1ns",
		"RAPID_NOFAILFILE=true", testtier.Full.Env())
	// The go command leaves its test programs running when it is killed: end the whole group.
	procgroup.CancelWith(cmd, syscall.SIGKILL)
	cmd.WaitDelay = 5 * time.Second
	var bad bytes.Buffer
	cmd.Stderr = &bad
	out, err := cmd.StdoutPipe()
	if err != nil {
		return result{mutation: m}, err
	}
	if err := cmd.Start(); err != nil {
		return result{mutation: m}, err
	}
	res := judge(out, m)
	if res.verdict == noticedBy {
		cancel() // the other tests can add nothing
	}
	_, _ = io.Copy(io.Discard, out)
	err = cmd.Wait()
	switch {
	case res.verdict == noticedBy:
		return res, nil
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return result{m, timedOut, limit.String()}, nil
	case ctx.Err() != nil:
		return res, ctx.Err()
	case err != nil && res.verdict == survived:
		return result{m, failedUnnamed, lastLine(bad.Bytes())}, nil
	}
	return res, nil
}

// judge reads the events of a test run up to the first failure of a test.
func judge(events io.Reader, m mutation) result {
	res := result{m, survived, strings.Join(m.packages, " ")}
	lines := bufio.NewScanner(events)
	lines.Buffer(nil, 1<<24)
	lastOutput := ""
	for lines.Scan() {
		var e event
		if json.Unmarshal(lines.Bytes(), &e) != nil {
			continue // go test writes a few lines of its own between the events
		}
		switch {
		case e.Action == "build-fail":
			return result{m, doesNotBuild, lastOutput}
		case strings.HasPrefix(e.Output, "panic: test timed out after"):
			return result{m, timedOut, strings.TrimSpace(e.Output)}
		case e.Action == "fail" && e.Test != "":
			pkg := strings.TrimPrefix(e.Package, "kaenlog/")
			return result{m, noticedBy, pkg + " " + e.Test}
		case e.Action == "fail":
			res = result{m, failedUnnamed, lastOutput}
		}
		if text := strings.TrimSpace(e.Output); text != "" {
			lastOutput = text
		}
	}
	return res
}

func lastLine(text []byte) string {
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	return lines[len(lines)-1]
}
