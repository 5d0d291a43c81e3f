package bundle

import (
	"fmt"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// WorkerWasm is the name under which a Cloudflare worker imports its wasm module.
const WorkerWasm = "klog.wasm"

// Worker bundles entry and the files in glue as a Cloudflare module that imports WorkerWasm.
func (b *Bundler) Worker(
	entry string, glue map[string]string, define map[string]any,
) ([]byte, error) {
	o := b.options(entry)
	o.Format, o.Platform, o.Target = api.FormatESModule, api.PlatformNeutral, api.ES2022
	o.Plugins = []api.Plugin{gluePlugin(glue)}
	return b.buildWith(o, define)
}

// PageWorker bundles entry and the files in glue as a classic script for a web worker.
func (b *Bundler) PageWorker(
	entry string, glue map[string]string, define map[string]any,
) ([]byte, error) {
	o := b.options(entry)
	o.Format, o.Platform = api.FormatIIFE, api.PlatformBrowser
	o.Plugins = []api.Plugin{gluePlugin(glue)}
	return b.buildWith(o, define)
}

// gluePlugin answers `import glue from "virtual:workers-glue"` with the library's worker.mjs, and
// what that imports with the files beside it.
func gluePlugin(glue map[string]string) api.Plugin {
	return api.Plugin{Name: "workers", Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: "^virtual:workers-glue$"},
			func(api.OnResolveArgs) (api.OnResolveResult, error) {
				return api.OnResolveResult{Path: "worker.mjs", Namespace: "workers"}, nil
			})
		build.OnResolve(api.OnResolveOptions{Filter: ".", Namespace: "workers"},
			func(a api.OnResolveArgs) (api.OnResolveResult, error) {
				name := strings.TrimPrefix(a.Path, "./")
				switch {
				case name == "app.wasm":
					return api.OnResolveResult{Path: "./" + WorkerWasm, External: true}, nil
				case strings.HasPrefix(name, "cloudflare:"):
					return api.OnResolveResult{Path: name, External: true}, nil
				}
				return api.OnResolveResult{Path: name, Namespace: "workers"}, nil
			})
		build.OnLoad(api.OnLoadOptions{Filter: ".", Namespace: "workers"},
			func(a api.OnLoadArgs) (api.OnLoadResult, error) {
				text, ok := glue[a.Path]
				if !ok {
					return api.OnLoadResult{}, fmt.Errorf(
						"the glue of github.com/syumai/workers has no %s", a.Path)
				}
				return api.OnLoadResult{Contents: &text, Loader: api.LoaderJS}, nil
			})
	}}
}
