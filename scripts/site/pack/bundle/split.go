package bundle

import (
	"encoding/json"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// Part is a piece of a split script.
type Part struct {
	Name  string // of its main source file, without the extension
	Needs []int  // the parts that must have run before it
	Code  string // a function that takes a linker (site/pages/parts.js), and returns the exports
}

// linker is the name of a part's parameter.
const linker = "__KLOG_LINKER__"

// Split bundles entry in parts, which share no code. The first has all that entry imports
// statically, and the others have what import() reaches.
//
// esbuild splits only into ES modules, which need CORS and the right MIME type, and do not load
// from file://. So each of its chunks is rewritten as a function, for a classic script to deliver.
// A part gets a copy of what it imports, so it does not see a later assignment to an `export let`.
func (b *Bundler) Split(entry string, define map[string]any) ([]Part, error) {
	o := b.options(entry)
	o.Format = api.FormatESModule
	o.Platform = api.PlatformBrowser
	o.Splitting = true
	o.Plugins = append(o.Plugins, b.partPlugin(entry))
	if err := setDefines(&o, define); err != nil {
		return nil, err
	}
	result := api.Build(o)
	if err := b.accept(entry, &result); err != nil {
		return nil, err
	}
	chunks, err := chunksOf(entry, &result)
	if err != nil {
		return nil, err
	}

	indexes := map[string]int{}
	for i, c := range chunks {
		indexes[c.file] = i
	}
	parts := make([]Part, len(chunks))
	for i, c := range chunks {
		parts[i], err = c.asPart(indexes)
		if err != nil {
			return nil, fmt.Errorf("bundle site/%s: %w", entry, err)
		}
	}
	return parts, nil
}

const partNamespace = "part"

// partPlugin makes each target of an import() import the entry too. esbuild groups files by the
// set of targets that reach them, and would otherwise cut the entry's files into dozens of chunks.
func (b *Bundler) partPlugin(entry string) api.Plugin {
	resolve := func(args api.OnResolveArgs) (api.OnResolveResult, error) {
		if args.Kind != api.ResolveJSDynamicImport {
			return api.OnResolveResult{}, nil
		}
		site, err := filepath.EvalSymlinks(b.Site) // as esbuild has done for ResolveDir
		if err != nil {
			return api.OnResolveResult{}, err
		}
		target, err := filepath.Rel(site, filepath.Join(args.ResolveDir, args.Path))
		return api.OnResolveResult{Path: filepath.ToSlash(target), Namespace: partNamespace}, err
	}
	load := func(args api.OnLoadArgs) (api.OnLoadResult, error) {
		text := fmt.Sprintf("import %q; export * from %q;", "./"+entry, "./"+args.Path)
		return api.OnLoadResult{Contents: &text, ResolveDir: b.Site}, nil
	}
	return api.Plugin{Name: partNamespace, Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: `^\.`}, resolve)
		build.OnLoad(api.OnLoadOptions{Filter: ".", Namespace: partNamespace}, load)
	}}
}

// chunk is an ES module that esbuild has written.
type chunk struct {
	file   string
	source string // the input that it is named after
	code   string
}

// metafile is the part of esbuild's report that says what went into each chunk.
type metafile struct {
	Inputs  map[string]struct{}
	Outputs map[string]struct {
		EntryPoint string
		Inputs     map[string]struct{ BytesInOutput int }
	}
}

// chunksOf returns the chunks of a build, starting with the one that has the entry's code.
func chunksOf(entry string, result *api.BuildResult) ([]chunk, error) {
	var meta metafile
	if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
		return nil, err
	}
	code := map[string]string{}
	for _, file := range result.OutputFiles {
		code[filepath.Base(file.Path)] = strings.TrimSpace(string(file.Contents))
	}
	var first, others []chunk
	for _, name := range slices.Sorted(maps.Keys(meta.Outputs)) {
		file := path.Base(name)
		output := meta.Outputs[name]
		_, hasEntry := output.Inputs[entry]
		switch {
		case hasEntry:
			first = append(first, chunk{file, entry, code[file]})
		case output.EntryPoint != entry: // that one only imports the first
			others = append(others, chunk{file, meta.mainInput(name), code[file]})
		}
	}
	return append(first, others...), nil
}

// mainInput returns the input of a chunk that an import() names, or else its largest.
func (m metafile) mainInput(output string) string {
	inputs := m.Outputs[output].Inputs
	largest := ""
	for _, name := range slices.Sorted(maps.Keys(inputs)) {
		if _, isTarget := m.Inputs[partNamespace+":"+name]; isTarget {
			return name
		}
		if inputs[name].BytesInOutput >= inputs[largest].BytesInOutput {
			largest = name
		}
	}
	return largest
}

// A minified chunk starts with its imports, and ends with its exports.
var (
	firstImport   = regexp.MustCompile(`^import(?:\{([^}]*)\}from)?"\./([^"]+)";`)
	dynamicImport = regexp.MustCompile(`\bimport\("\./([^"]+)"\)`)
	lastExport    = regexp.MustCompile(`\bexport\{([^}]*)\};$`)
)

// asPart rewrites the chunk as a function. indexes has the number of each chunk's part.
func (c chunk) asPart(indexes map[string]int) (Part, error) {
	name := path.Base(strings.TrimSuffix(c.source, "/index.js"))
	part := Part{Name: strings.TrimSuffix(name, path.Ext(name)), Needs: []int{}}

	var imports strings.Builder
	body := c.code
	for firstImport.MatchString(body) {
		match := firstImport.FindStringSubmatch(body)
		body = body[len(match[0]):]
		index := indexes[match[2]]
		part.Needs = append(part.Needs, index)
		names := strings.ReplaceAll(match[1], " as ", ":")
		fmt.Fprintf(&imports, "const{%s}=%s.exports[%d];", names, linker, index)
	}
	body = dynamicImport.ReplaceAllStringFunc(body, func(call string) string {
		file := dynamicImport.FindStringSubmatch(call)[1]
		return fmt.Sprintf("%s.load(%d)", linker, indexes[file])
	})
	exports := "{}"
	if match := lastExport.FindStringSubmatch(body); match != nil {
		body = strings.TrimSuffix(body, match[0])
		exports = exportsObject(match[1])
	}
	part.Code = fmt.Sprintf(`function(%s){"use strict";%s%sreturn%s}`,
		linker, imports.String(), body, exports)

	// An import or export in any other form is now a syntax error.
	parsed := api.Transform("("+part.Code+")", api.TransformOptions{})
	if len(parsed.Errors) > 0 {
		return Part{}, fmt.Errorf("cannot make a part of %s: %s", c.source, parsed.Errors[0].Text)
	}
	return part, nil
}
