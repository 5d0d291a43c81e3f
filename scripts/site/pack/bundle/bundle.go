// Package bundle bundles the site's scripts and styles with esbuild.
package bundle

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/evanw/esbuild/pkg/api"
)

// Bundler bundles entry points, which are given as paths relative to Site.
type Bundler struct {
	Site     string          // absolute path of site/
	WasmExec string          // the toolchain's wasm_exec.js, for entries that import it
	Inputs   map[string]bool // every source file that went into a bundle, below site/

	mu sync.Mutex // guards Inputs: plugins start builds of their own, concurrently
}

// options are common to every bundle. Paths are relative to site/ in all that esbuild writes, so
// that two folders give the same bytes.
func (b *Bundler) options(entry string) api.BuildOptions {
	return api.BuildOptions{
		AbsWorkingDir:     b.Site,
		EntryPoints:       []string{entry},
		Bundle:            true,
		Write:             false,
		Metafile:          true,
		Target:            api.ES2022, // an older one would turn private fields into slow WeakMaps
		Engines:           oldestBrowsers,
		Supported:         syntaxOverrides,
		LogOverride:       strictness,
		Charset:           api.CharsetASCII, // a classic script is decoded in its page's encoding
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		LegalComments:     api.LegalCommentsNone, // they all stand in licenses.txt
		Outdir:            b.Site,                // nothing is written; esbuild wants a name
		LogLevel:          api.LogLevelSilent,    // the errors are returned
		MangleProps:       ownOfWasmExec,
		Plugins:           []api.Plugin{b.wasmExecPlugin(), b.hostPlugin(), b.stylePlugin()},
		TsconfigRaw:       "{}", // the one on disk is for checking types
	}
}

// Classic bundles entry as a classic script, which also runs from file://.
func (b *Bundler) Classic(entry string) ([]byte, error) { return b.ClassicWith(entry, nil) }

// ClassicWith is Classic with each name in define replaced by its value as JSON.
func (b *Bundler) ClassicWith(entry string, define map[string]any) ([]byte, error) {
	o := b.options(entry)
	o.Format = api.FormatIIFE
	o.Platform = api.PlatformBrowser
	return b.buildWith(o, define)
}

// Module bundles entry as an ES module for browsers and Node, with define as in ClassicWith.
// Imports of the external paths are left as they are.
func (b *Bundler) Module(entry string, define map[string]any, external ...string) ([]byte, error) {
	o := b.options(entry)
	o.Format = api.FormatESModule
	o.Platform = api.PlatformNeutral
	o.External = append([]string{"node:*"}, external...)
	return b.buildWith(o, define)
}

// Command bundles entry as an ES module that only Node runs, with define as in ClassicWith.
func (b *Bundler) Command(entry string, define map[string]any) ([]byte, error) {
	o := b.options(entry)
	o.Format = api.FormatESModule
	o.Platform = api.PlatformNeutral
	o.External = []string{"node:*"}
	o.Engines, o.Supported = nil, nil
	return b.buildWith(o, define)
}

// Style bundles a style sheet.
func (b *Bundler) Style(entry string) ([]byte, error) {
	o := b.options(entry)
	o.Plugins = nil
	o.Loader = map[string]api.Loader{".svg": api.LoaderDataURL, ".woff2": api.LoaderDataURL}
	return b.build(o)
}

// stylePlugin lets a script import a style sheet as text, bundled and minified.
func (b *Bundler) stylePlugin() api.Plugin {
	return api.Plugin{Name: "style", Setup: func(build api.PluginBuild) {
		build.OnLoad(api.OnLoadOptions{Filter: `\.css$`},
			func(args api.OnLoadArgs) (api.OnLoadResult, error) {
				style, err := b.Style(args.Path)
				text := string(style)
				return api.OnLoadResult{Contents: &text, Loader: api.LoaderText}, err
			})
	}}
}

func (b *Bundler) buildWith(o api.BuildOptions, define map[string]any) ([]byte, error) {
	if err := setDefines(&o, define); err != nil {
		return nil, err
	}
	return b.build(o)
}

func setDefines(o *api.BuildOptions, define map[string]any) error {
	o.Define = map[string]string{}
	for name, value := range define {
		text, err := json.Marshal(value)
		if err != nil {
			return err
		}
		o.Define[name] = string(text)
	}
	return nil
}

// build returns the one file that comes out of a build.
func (b *Bundler) build(o api.BuildOptions) ([]byte, error) {
	entry := o.EntryPoints[0]
	result := api.Build(o)
	if err := b.accept(entry, &result); err != nil {
		return nil, err
	}
	if len(result.OutputFiles) != 1 {
		return nil, fmt.Errorf("bundle site/%s: got %d output files, want 1", entry,
			len(result.OutputFiles))
	}
	return result.OutputFiles[0].Contents, nil
}

// accept returns a build's errors and warnings, or else remembers what went into it.
func (b *Bundler) accept(entry string, result *api.BuildResult) error {
	if len(result.Errors)+len(result.Warnings) > 0 {
		all := slices.Concat(result.Errors, result.Warnings)
		return fmt.Errorf("bundle site/%s:\n%s", entry, strings.Join(messages(all), "\n"))
	}
	var meta struct {
		Inputs map[string]struct{} `json:"inputs"`
	}
	if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
		return fmt.Errorf("bundle site/%s: metafile: %w", entry, err)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for name := range meta.Inputs {
		b.Inputs[filepath.ToSlash(name)] = true
	}
	return nil
}

// messages gives what esbuild found, a line each: place and text.
func messages(all []api.Message) []string {
	var lines []string
	for _, m := range all {
		place := ""
		if m.Location != nil {
			place = fmt.Sprintf("%s:%d:%d: ", m.Location.File, m.Location.Line,
				m.Location.Column+1)
		}
		lines = append(lines, "  "+place+m.Text)
	}
	return lines
}

// wasmExecPlugin answers `import {makeGo} from "virtual:wasm-exec"`. The toolchain's script
// puts its class on globalThis and reads its file system and console from there; as the body of
// a function whose parameter has that name, it gets an object of the caller's instead, and the
// page's own global object stays as it was. What the script reads by its bare name (the file
// system that it writes to, console, timers) is taken from that object too; makeGo's caller must
// put these four there. The script itself is unchanged but for what withoutStandIns leaves out.
func (b *Bundler) wasmExecPlugin() api.Plugin {
	const name = "virtual:wasm-exec"
	return api.Plugin{Name: "wasm-exec", Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: "^" + name + "$"},
			func(api.OnResolveArgs) (api.OnResolveResult, error) {
				return api.OnResolveResult{Path: name, Namespace: "go"}, nil
			})
		build.OnLoad(api.OnLoadOptions{Filter: ".*", Namespace: "go"},
			func(api.OnLoadArgs) (api.OnLoadResult, error) {
				text := "export function makeGo(globalThis) {\n" +
					"const { fs, console, setTimeout, clearTimeout } = globalThis;\n" +
					withoutStandIns(b.WasmExec) + "\nreturn globalThis.Go;\n}\n"
				return api.OnLoadResult{Contents: &text, Loader: api.LoaderJS}, nil
			})
	}}
}

// hostPlugin answers `import {hostModule} from "virtual:host"`: the engine's host with
// wasm_exec.js as the body of one function, which returns the exports of runtime/host-inline.js. It
// is bundled separately, so it refers to nothing outside itself: its source text is a worker's
// script, and calling it creates the same host in the page.
func (b *Bundler) hostPlugin() api.Plugin {
	const name, entry = "virtual:host", "runtime/host-inline.js"
	return api.Plugin{Name: "host", Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: "^" + name + "$"},
			func(api.OnResolveArgs) (api.OnResolveResult, error) {
				return api.OnResolveResult{Path: name, Namespace: "host"}, nil
			})
		build.OnLoad(api.OnLoadOptions{Filter: ".*", Namespace: "host"},
			func(api.OnLoadArgs) (api.OnLoadResult, error) {
				o := b.options(entry)
				o.Format, o.Platform = api.FormatESModule, api.PlatformNeutral
				o.Plugins = []api.Plugin{b.wasmExecPlugin()}
				script, err := b.build(o)
				if err != nil {
					return api.OnLoadResult{}, err
				}
				text, err := asFunction("hostModule", string(script))
				return api.OnLoadResult{Contents: &text, Loader: api.LoaderJS}, err
			})
	}}
}

// asFunction makes a module that exports one function of a module without imports: it gives what
// that one exports.
func asFunction(name, module string) (string, error) {
	body, list, ok := strings.Cut(strings.TrimSpace(module), "export{")
	list, isLast := strings.CutSuffix(list, "};")
	if !ok || !isLast || strings.ContainsAny(list, "{}") {
		return "", fmt.Errorf("the module must end with one export to become a function:\n%s",
			module)
	}
	return "export function " + name + "() {\n" + body + "return " + exportsObject(list) +
		";\n}\n", nil
}

// exportsObject turns the list of an export statement, "a as b,c", into "{b:a,c:c}".
func exportsObject(list string) string {
	var members []string
	for member := range strings.SplitSeq(list, ",") {
		local, exported, renamed := strings.Cut(member, " as ")
		if !renamed {
			exported = local
		}
		members = append(members, exported+":"+local)
	}
	return "{" + strings.Join(members, ",") + "}"
}

// ownOfWasmExec are properties that wasm_exec.js keeps for itself; their names are shortened. Of
// those that begin with a _ the Go program asks by name for _pendingEvent and _makeFuncWrapper.
const ownOfWasmExec = "^_(inst|values|goRefCounts|ids|idPool|exitPromise|resolveExitPromise|" +
	"scheduledTimeouts|nextCallbackTimeoutID|resume)$"

// withoutStandIns leaves out of wasm_exec.js what it puts on a global object that lacks something:
// the one that it gets here lacks nothing (runtime/go-global.js). A script of another shape stays
// as it is.
func withoutStandIns(wasmExec string) string {
	before, rest, ok := strings.Cut(wasmExec, "const enosys = ")
	_, after, isThere := strings.Cut(rest, "const encoder = ")
	if !ok || !isThere || strings.Contains(after, "enosys") {
		return wasmExec
	}
	return before + "const encoder = " + after
}
