package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/internal/tree"
	"kaenlog/scripts/site/pack/toolchain"
)

// staticcheck is run at one version, so that a new release of it turns nothing red.
const staticcheck = "honnef.co/go/tools/cmd/staticcheck@v0.8.2"

// actionlint is pinned for the same reason.
const actionlint = "github.com/rhysd/actionlint/cmd/actionlint@v1.7.12"

// The checks of the fast and the CI tier. With those of `make lint`, they are all of ciChecks.
const (
	fastChecks   = "tools,npm,build,go,compat,node,browser"
	ciTierChecks = "tools,npm,build,go,compat,race,node,browser"
)

// ciChecks are what .ci/run runs. The full tier runs more tests in go, node and browser.
var ciChecks = []step{
	{"tools", "install missing system packages", (*session).installTools},
	{"npm", "install the development tools of site/", (*session).installNpm},
	{"gofmt", "Go formatting", (*session).gofmt},
	{"js", "JavaScript types and lint", (*session).jsCheck},
	{"python", "types and lint of the lessons' Python programs", (*session).pythonLint},
	{"workflows", "lint of the GitHub workflows", (*session).workflowLint},
	{"build", "build the site", (*session).build},
	{"vet", "go vet, native and wasm", (*session).vet},
	{"staticcheck", "staticcheck, native and wasm", (*session).staticcheck},
	{"go", "Go tests", (*session).goTests},
	{"compat", "the data that each release stored", (*session).compatTests},
	{"race", "tests with goroutines, under the race detector", (*session).raceTests},
	{"node", "golden output, JavaScript API and logic in Node", (*session).nodeTests},
	{"browser", "pages, element and offline use in Chromium", (*session).browserTests},
}

// slowChecks are what `make test-all` adds.
var slowChecks = []step{
	{"firefox", "each way to deliver the engine, in Firefox", (*session).firefoxTests},
	{"webkit", "smoke tests in WebKitGTK", (*session).webkitTests},
	{"generators", "the examples for site generators", (*session).generatorTests},
	{"edge", "the Cloudflare worker in workerd", (*session).edgeTests},
	{"nginx", "the manual's configuration in nginx", (*session).nginxTests},
	{"clients", "kcat and the Python and Node clients against klog serve", (*session).clientTests},
	{"producers", "klog audit against what six clients send", (*session).producerTests},
	{"programs", "the lessons' Python and Go programs against klog serve, also with faults",
		(*session).programsWithoutJava},
	{"go-js", "Go tests compiled to wasm, in Node", (*session).jsTests},
	{"bench", "tests of the benchmark module", (*session).benchTests},
	{"install", "make install, make package and the git-URL install", (*session).installTests},
	{"cross", "go vet for macOS and Windows", (*session).crossVet},
	{"repro", "identical builds from two folders", (*session).repro},
	{"mutations", "the tests catch injected bugs", (*session).mutations},
}

// benchmarks judge nothing, and print their rows. Only all also rewrites site/docs/performance.md.
var benchmarks = []step{
	{"beside", "scenarios, growth, and klog serve beside Kafka", (*session).besideBench},
	{"tools", "install what the benchmarks need", (*session).installBenchTools},
	{"npm", "development tools of site/, pinned by its lock file", (*session).installNpm},
	{"go", "the engine's Go benchmarks", (*session).goBench},
	{"build", "build the site and its downloads", (*session).build},
	{"all", "beside, sizes, workshop, site and edge in one run", (*session).allBench},
	{"sizes", "sizes and their targets", (*session).sizesBench},
	{"workshop", "the workshop's verdicts", (*session).workshopBench},
	{"site", "a learner's waits", (*session).siteBench},
	{"edge", "edge latency", (*session).edgeBench},
	{"browser", "another name for site", (*session).siteBench},
}

// goCode is all Go code of the main module.
var goCode = []string{"./engine/...", "./wasm/...", "./scripts/..."}

// onGoCode makes a command of args that is given all the Go code.
func onGoCode(args ...string) command { return program(append(args, goCode...)...) }

// compiling speeds up a command that mostly compiles.
func compiling(c command) command {
	c.env = append([]string{toolchain.LessGC}, c.env...)
	return c
}

// browserEnv compiles for the browser.
var browserEnv = []string{"GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0"}

func (s *session) gofmt() error {
	files, err := tree.Files(s.root)
	if err != nil {
		return err
	}
	files = slices.DeleteFunc(files, func(f string) bool { return filepath.Ext(f) != ".go" })
	changed, err := s.ask(program(append([]string{"gofmt", "-l"}, files...)...))
	if err != nil {
		return err
	}
	if changed != "" {
		return fmt.Errorf("these files are not formatted; run `make fmt`:\n%s", changed)
	}
	fmt.Fprintf(s.out, "%d files\n", len(files))
	return nil
}

func (s *session) vet() error {
	clients := command{dir: clientsDir, args: []string{"go", "vet", "."}}
	programs := command{dir: programsDir, args: []string{"go", "vet", "./..."}}
	wasm := command{env: browserEnv, args: []string{"go", "vet", "./engine/...", "./wasm/..."}}
	return errors.Join(s.show(compiling(onGoCode("go", "vet"))), s.show(compiling(clients)),
		s.show(compiling(programs)), s.show(compiling(wasm)))
}

// crossVet uses the flags of a release build, so that both share the build cache.
func (s *session) crossVet() error {
	var faults []error
	for _, goos := range []string{"darwin", "windows"} {
		vet := onGoCode("go", "vet", "-trimpath")
		vet.env = []string{"GOOS=" + goos, "GOARCH=amd64", "CGO_ENABLED=0"}
		faults = append(faults, s.show(compiling(vet)))
	}
	return errors.Join(faults...)
}

func (s *session) staticcheck() error {
	dir := filepath.Join(s.root, ".build", "tools")
	// Installed and not `go run`: that would compile the tool itself for the browser.
	install := program("go", "install", staticcheck)
	install.env = []string{"GOBIN=" + dir}
	if err := s.show(compiling(install)); err != nil {
		return err
	}
	tool := filepath.Join(dir, "staticcheck")
	return errors.Join(s.show(onGoCode(tool)), s.show(command{dir: clientsDir, args: []string{tool}}),
		s.show(command{dir: programsDir, args: []string{tool, "./..."}}),
		s.show(command{env: browserEnv, args: append([]string{tool, "./wasm/..."}, differInWasm...)}))
}

// workflowLint leaves out the linters that actionlint would use only where they are installed.
func (s *session) workflowLint() error {
	files, err := filepath.Glob(filepath.Join(s.root, ".github", "workflows", "*.yml"))
	if err != nil {
		return err
	}
	args := []string{"go", "run", actionlint, "-shellcheck=", "-pyflakes="}
	return s.show(compiling(program(append(args, files...)...)))
}

// modulePrefix starts the import path of each package in this repository.
const modulePrefix = "kaenlog/"

// goTests runs what `go test ./...` does, apart from compat. It names only the packages that have
// a test to run, because Go would compile and link the others for nothing.
func (s *session) goTests() error {
	packages, err := s.listPackages()
	if err != nil {
		return err
	}
	var paths []string
	for _, p := range packages {
		if p.ImportPath == compat || !p.hasTests() {
			continue
		}
		paths = append(paths, p.ImportPath)
	}
	return s.goTest(s.builtSiteEnv(), paths...)
}

// compat compiles what it tests in subprocesses, so Go's test cache cannot tell when to rerun it.
const compat = "kaenlog/scripts/check/compat"

func (s *session) compatTests() error { return s.goTest(nil, "-count=1", compat) }

// differInWasm lists the packages that meet the host, or whose libraries use assembly elsewhere.
// The rest is portable Go, and the node check compares its output with the golden files.
var differInWasm = []string{"./engine/vfs", "./engine/batch", "./engine/batch/codec",
	"./engine/demo"}

// slowInWasm matches the long sweeps in those packages.
const slowInWasm = "^TestRunThatFails|^TestADemoEndsAtItsLimit"

// jsTests runs Go tests as WebAssembly under Node. wasm/edge is not among them: it starts only
// inside the host that it is made for.
func (s *session) jsTests() error {
	goroot, err := s.ask(program("go", "env", "GOROOT"))
	if err != nil {
		return err
	}
	runner := filepath.Join(goroot, "lib", "wasm", "go_js_wasm_exec")
	tier := testtier.CI
	tests := append([]string{"-skip=" + slowInWasm}, differInWasm...)
	if s.isExhaustive() {
		tier = s.tier
		tests = []string{"-timeout=30m", "./engine/..."} // property tests are slow in wasm
	}
	env := slices.Concat(smallEnv(os.Environ()), browserEnv, []string{tier.Env()})
	return s.show(command{env: env, only: true,
		args: slices.Concat([]string{"go", "test", "-vet=off", "-exec=" + runner}, tests,
			[]string{"./wasm/api/...", "./wasm/internal/bridge/..."})})
}

// smallEnv keeps what Go and Node need of an environment: wasm_exec.js refuses a program whose
// arguments and environment take more than 12 kB, and that of a CI machine may.
func smallEnv(env []string) []string {
	keep := []string{"PATH", "HOME", "TMPDIR", "LANG", "LC_ALL", "XDG_CACHE_HOME",
		"HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY", "http_proxy", "https_proxy", "no_proxy",
		"SSL_CERT_FILE", "SSL_CERT_DIR", "CI"}
	var small []string
	for _, entry := range env {
		name, _, _ := strings.Cut(entry, "=")
		if slices.Contains(keep, name) || strings.HasPrefix(name, "GO") {
			small = append(small, entry)
		}
	}
	return small
}

func (s *session) repro() error {
	return s.runBuilder("repro", fmt.Sprintf("-cached=%t", !s.isExhaustive()))
}

func (s *session) mutations() error {
	return s.show(program("go", "run", "./scripts/check/mutate"))
}

func (s *session) goBench() error {
	return s.show(program("go", "test", "-run=^$", "-bench=.", "-benchmem", "./engine/..."))
}

// benchDir holds the benchmark beside Kafka and the last release, a module of its own.
const benchDir = "scripts/check/bench"

func (s *session) benchTests() error {
	return errors.Join(s.show(command{dir: benchDir, args: []string{"go", "vet", "./..."}}),
		s.show(command{dir: benchDir, args: []string{"go", "test", "./..."}}))
}

func (s *session) besideBench() error {
	if err := s.checkJava(); err != nil {
		return err
	}
	return s.show(command{dir: benchDir, args: []string{"go", "run", "."}})
}

func (s *session) allBench() error {
	if err := s.checkJava(); err != nil {
		return err
	}
	return s.onSite("bench:all", desktopChromium)
}

func (s *session) sizesBench() error {
	return s.show(command{dir: benchDir, args: []string{"go", "run", ".", "-only=sizes"}})
}
