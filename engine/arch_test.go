//go:build !js

package engine_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// layers lists the engine's packages from the top down. A package may import those in the lines
// below its own. A package that is not here has no place yet.
var layers = []string{
	"tool/audit tool/workshop",
	"tool/cli tool/democli",
	"tool/internal/cliargs tool/internal/demojson",
	"tool/workshop/internal/judge",
	"tool/workshop/internal/level tool/workshop/internal/picture",
	"tool/workshop/internal/world",
	"tool/workshop/internal/program",
	"tool/audit/internal/judge",
	"tool/audit/internal/search",
	"tool/audit/internal/settings",
	"tool/audit/internal/scan",
	"tool/internal/experiment",
	"tool/internal/experiment/cut tool/internal/experiment/resend",
	"scenario demo/golden kafkaapi",
	"internal/play/playground",
	"internal/play/incident",
	"internal/play/run",
	"internal/view/transcript internal/view/kafkanote internal/play/control",
	"internal/syntax",
	"demo",
	"internal/play/takeover",
	"internal/play/step internal/play/kafka",
	"internal/play/client",
	"internal/play/sim",
	"tool/inspect/repair",
	"tool/inspect",
	"internal/server/broker",
	"internal/view/story internal/view/storytest",
	"internal/view/report internal/view/evidence internal/view/refusal",
	"internal/view/model",
	"internal/event internal/consumer/assignor internal/consumer/isolation",
	"internal/server/member",
	"internal/server/controller",
	"internal/server/meta",
	"internal/server/txn",
	"internal/server/replica internal/server/delay internal/server/group",
	"partition batch/codec",
	"internal/storage/txnindex internal/storage/dataroot",
	"segment internal/storage/cleaner",
	"internal/storage/resync internal/storage/atomicfile",
	"internal/format/request internal/text/narration internal/fault",
	"wire producer internal/format/kafkafmt wire/layout internal/storage/logtest",
	"batch vfs/vfstest internal/text/jsonenc internal/text/literal internal/format/frameedit",
	"vfs internal/text/option internal/text/repairhint",
	"kerr trace vfs/crashfs internal/storage/oserr internal/text/textfmt internal/text/textfile",
}

func layerOf(pkg string) int {
	return slices.IndexFunc(layers, func(layer string) bool {
		return slices.Contains(strings.Fields(layer), pkg)
	})
}

// mayImport says who may import what is not for everybody. A key is an import path; with "/"
// at the end, all below it. A value is a folder of the repository, with "/" all below it.
var mayImport = map[string]struct {
	who []string
	fix string
}{
	"os": {[]string{"scripts/", "site/content/programs/", "wasm/lesson", "wasm/edge",
		"engine/vfs"}, // vfs: file locks
		"the engine takes its file system and its words as parameters; use vfs.FS"},
	"os/": {[]string{"scripts/", "site/content/programs/", "wasm/lesson", "wasm/edge"},
		"the engine takes its file system and its words as parameters; use vfs.FS"},
	"net": {[]string{"scripts/", "wasm/httpapi", "wasm/edge"},
		"the engine is given bytes and gives bytes back"},
	"net/": {[]string{"scripts/", "wasm/httpapi", "wasm/edge"},
		"the engine is given bytes and gives bytes back"},
	"syscall": {[]string{"scripts/", "site/content/programs/", "engine/vfs",
		"engine/internal/storage/oserr"},
		"the engine runs on any file system; use vfs.FS"},
	"syscall/js": {[]string{"wasm/internal/bridge", "wasm/internal/lesson", "wasm/edge",
		"wasm/inspector", "wasm/internal/demos", "wasm/internal/host", "wasm/internal/hostfs",
		"scripts/site/pack/toolchain/probe"},
		"let wasm/internal/bridge talk to JavaScript"},
	"math/rand": {[]string{"scripts/"},
		"a run is the same every time: no random source"},
	"math/rand/": {[]string{"scripts/"},
		"a run is the same every time: no random source"},
	"crypto/rand": {[]string{"scripts/"},
		"a run is the same every time: no random source"},
	"log":                            {[]string{"scripts/"}, "return the error, or trace the event"},
	"github.com/hack-pad/hackpadfs":  {hackpadEdges, hackpadFix},
	"github.com/hack-pad/hackpadfs/": {hackpadEdges, hackpadFix},
	"kaenlog/engine/demo/golden": {[]string{"scripts/site/", "scripts/site"},
		"a program that prints golden text must not hold it: read it in a test or in the " +
			"site generator"},
	"kaenlog/wasm/":    {[]string{"wasm/", "scripts/"}, "the engine knows nothing of wasm/"},
	"kaenlog/scripts/": {[]string{"scripts/"}, "nothing that is shipped leans on scripts/"},
}

var hackpadEdges = []string{"engine/vfs", "engine/vfs/crashfs", "scripts/klog",
	"wasm/lesson", "wasm/edge", "wasm/internal/hostfs"}

const hackpadFix = "its pitfalls are known in engine/vfs alone: use vfs.FS"

// tooBig are packages that a wasm program may not link, and what to do instead.
var tooBig = map[string]map[string]string{
	"./wasm/lesson": {
		"kaenlog/engine/batch/codec": "pass a decoder in from a program that needs one",

		"kaenlog/engine/tool/audit/internal/scan": "a chapter reads no settings files",

		"go.starlark.net/starlark": "the workshop's judge is in wasm/audit",

		"github.com/twmb/franz-go/pkg/kmsg": "keep it in engine/kafkaapi",

		"net/http":      "keep HTTP in wasm/httpapi",
		"encoding/json": "use engine/internal/text/jsonenc",
		"crypto":        "compare bytes; the page has crypto.subtle for a digest",
		"crypto/sha256": "compare bytes; the page has crypto.subtle for a digest",
		"log/slog":      "return the error",
	},
	"./wasm/demos": {
		"kaenlog/engine/tool/cli": "its tables are initialised even if unused: use engine/tool/democli",
		"kaenlog/engine/scenario": "a quote runs only demos",

		"kaenlog/engine/internal/syntax": "its tables are initialised even if unused: " +
			"move what a view needs to text/literal or event",

		"golang.org/x/text/encoding/unicode": "a demo reads no user's file",
	},
	"./wasm/audit":     {"net/http": "a paste is never sent"},
	"./wasm/inspector": {"net/http": "the files are never uploaded"},
	"./wasm/edge": {
		"go.starlark.net/starlark": "the HTTP API runs no programs",

		"encoding/json": "use engine/internal/text/jsonenc",
		"log/slog":      "return the error",
	},
}

// goFile is one parsed Go file of the repository.
type goFile struct {
	name   string // from the repository's folder, with slashes
	dir    string
	isTest bool
	text   []byte
	tree   *ast.File
	set    *token.FileSet
}

// position of a node, as file:line.
func (f goFile) position(n ast.Node) string {
	return fmt.Sprintf("%s:%d", f.name, f.set.Position(n.Pos()).Line)
}

// imports gives each import path and where it stands.
func (f goFile) imports() map[string]string {
	all := map[string]string{}
	for _, spec := range f.tree.Imports {
		all[strings.Trim(spec.Path.Value, `"`)] = f.position(spec)
	}
	return all
}

// skipped folders hold nothing that people wrote.
var skipped = []string{".git", ".build", "dist", "data", "node_modules", "testdata",
	"test-results", "playwright-report"}

// sources reads every file of the repository that ends in one of the endings.
func sources(t *testing.T, endings ...string) map[string][]byte {
	t.Helper()
	files := map[string][]byte{}
	err := filepath.WalkDir("..", func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && slices.Contains(skipped, d.Name()) {
			return fs.SkipDir
		}
		if d.IsDir() || !slices.Contains(endings, path.Ext(file)) {
			return nil
		}
		data, err := os.ReadFile(file)
		files[strings.TrimPrefix(filepath.ToSlash(file), "../")] = data
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// parsedFiles caches the result of goFiles. No test of this package runs in parallel.
var parsedFiles []goFile

func goFiles(t *testing.T) []goFile {
	t.Helper()
	if parsedFiles != nil {
		return parsedFiles
	}
	var all []goFile
	for name, text := range sources(t, ".go") {
		set := token.NewFileSet()
		tree, err := parser.ParseFile(set, name, text, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, goFile{name: name, dir: path.Dir(name), text: text, tree: tree,
			isTest: strings.HasSuffix(name, "_test.go"), set: set})
	}
	slices.SortFunc(all, func(a, b goFile) int { return strings.Compare(a.name, b.name) })
	if len(all) < 10 {
		t.Fatalf("only %d Go files: this test looks in the wrong folder", len(all))
	}
	parsedFiles = all
	return all
}

func TestEnginePackagesImportOnlyWhatIsBelowThem(t *testing.T) {
	for _, f := range goFiles(t) {
		pkg, ok := strings.CutPrefix(f.dir, "engine/")
		if !ok || f.isTest {
			continue
		}
		if layerOf(pkg) < 0 {
			t.Errorf("%s: package engine/%s has no place in the design: draw it there, "+
				"then add it to the layers in engine/arch_test.go", f.name, pkg)
			continue
		}
		for imported, where := range f.imports() {
			other, ok := strings.CutPrefix(imported, "kaenlog/engine/")
			if ok && layerOf(other) <= layerOf(pkg) {
				t.Errorf("%s: engine/%s may not import engine/%s, which is not below it: pass what "+
					"it needs as a parameter, or move the code to the package that has it",
					where, pkg, other)
			}
		}
	}
}

// simulation lists the packages that simulate a cluster and its clients.
const simulation = "internal/play/sim internal/play/client internal/play/step internal/play/kafka"

// ruledOut lists imports that the design forbids, whatever the order of the layers. All are folders
// of engine/, with "/" at the end all below them.
var ruledOut = []struct{ from, to, why string }{
	{"internal/play/step internal/play/kafka", "internal/play/step internal/play/kafka",
		"the modes are separate: move what both need to play/client or play/sim"},
	{"internal/play/sim internal/play/client internal/play/step",
		"internal/server/controller internal/server/member",
		"only Kafka mode has a controller: put this in play/kafka"},
	{"internal/server/member", "internal/server/broker internal/event partition vfs",
		"it is a state machine: take an input, and return an Action for the driver"},
	{"internal/view/ internal/event", simulation + " internal/play/run internal/server/broker",
		"a view knows only events: put what it needs in one"},
	{simulation + " internal/server/", "internal/view/ internal/syntax",
		"what acts knows no view and no script: emit an event"},
	{simulation + " internal/event internal/view/model", "internal/text/",
		"it builds no text: leave that to the transcript or the story"},
	{"internal/server/", "tool/", "the broker needs no tool: pass a function in its Config"},
}

func TestNoImportThatTheDesignRulesOut(t *testing.T) {
	for _, f := range goFiles(t) {
		for imported, where := range f.imports() {
			for _, rule := range ruledOut {
				if !f.isTest && matchesAny(strings.Fields(rule.from), strings.TrimPrefix(f.dir, "engine/")) &&
					matchesAny(strings.Fields(rule.to), strings.TrimPrefix(imported, "kaenlog/engine/")) {
					t.Errorf("%s may not import %s: %s", where, imported, rule.why)
				}
			}
		}
	}
}

func TestOnlyThoseWhoMayImportThePlatform(t *testing.T) {
	for _, f := range goFiles(t) {
		if f.isTest {
			continue
		}
		for imported, where := range f.imports() {
			for pattern, rule := range mayImport {
				if matches(pattern, imported) && !matchesAny(rule.who, f.dir) {
					t.Errorf("%s: %s may not import %q: %s", where, f.dir, imported, rule.fix)
				}
			}
		}
	}
}

// matches says whether name is pattern or, where pattern ends in a slash, below it.
func matches(pattern, name string) bool {
	if strings.HasSuffix(pattern, "/") {
		return strings.HasPrefix(name, pattern)
	}
	return name == pattern
}

func matchesAny(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool { return matches(p, name) })
}

func TestEngineAsksNoClock(t *testing.T) {
	clocks := []string{"Now", "Since", "Until", "Sleep", "After", "AfterFunc", "Tick",
		"NewTimer", "NewTicker"}
	for _, f := range goFiles(t) {
		if f.isTest || !strings.HasPrefix(f.dir, "engine") {
			continue
		}
		if _, ok := f.imports()["time"]; !ok {
			continue
		}
		ast.Inspect(f.tree, func(n ast.Node) bool {
			call, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			from, ok := call.X.(*ast.Ident)
			if ok && from.Name == "time" && slices.Contains(clocks, call.Sel.Name) {
				t.Errorf("%s: the engine calls time.%s: take the clock as a parameter "+
					"(nowMs), so that a run is the same every time", f.position(call),
					call.Sel.Name)
			}
			return true
		})
	}
}

// linked is what go list says of one package of a program.
type linked struct {
	ImportPath string
	Imports    []string
}

func TestWasmProgramsLinkNothingThatIsTooBig(t *testing.T) {
	for program, forbidden := range tooBig {
		cmd := exec.Command("go", "list", "-deps", "-json=ImportPath,Imports", program)
		cmd.Dir = ".."
		cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
		var bad bytes.Buffer
		cmd.Stderr = &bad
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("go list -deps %s: %v\n%s", program, err, bad.Bytes())
		}
		importers := map[string][]string{}
		for dec := json.NewDecoder(bytes.NewReader(out)); ; {
			var p linked
			if err := dec.Decode(&p); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
			for _, imported := range p.Imports {
				importers[imported] = append(importers[imported], p.ImportPath)
			}
		}
		for pkg, fix := range forbidden {
			if by := importers[pkg]; len(by) > 0 {
				t.Errorf("%s links %s, imported by %v: too big for a page; %s", program, pkg,
					by, fix)
			}
		}
	}
}
