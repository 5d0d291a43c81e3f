package build

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/site/pack/npm"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/page"
)

// packageNames are all files of the package, without the hashes in their names. What is added here
// is downloaded by everybody who installs it.
var packageNames = []string{
	"LICENSE", "README.md", "custom-elements.json", "element.d.mts", "integrity.json",
	"klog-demo.all.js", "klog-demo.js", "klog-demo.mjs", "klog-packed.js", "klog-views.js",
	"klog-worker.js", "klog.d.mts", "klog.mjs", "klog.wasm", "licenses.txt", "package.json",
	"klog-demo.bundler.mjs", "klog.bundler.mjs", "klog-views.mjs", "klog-packed.mjs",
	"klog.lzma.wasm", "klog-cli.mjs", "klog-cluster.js", "klog-cluster.mjs",
	"klog-quote.js", "klog-quote.mjs", "klog-demos.lzma.wasm", "klog-demos-packed.js",
	"klog-demos-packed.mjs", gitAttributesName,
}

// checkEmbed looks at the element and its package in a whole site.
func checkEmbed(t *testing.T, site map[string][]byte) {
	var names []string
	for name := range site {
		if below, ok := strings.CutPrefix(name, embedDir); ok {
			names = append(names, withoutHash(below))
		}
	}
	slices.Sort(names)
	want := slices.Sorted(slices.Values(append([]string{"page.js"}, packageNames...)))
	if !slices.Equal(names, want) {
		t.Errorf("embed/ has %q, want %q", names, want)
	}
	var p npm.Package
	readJSON(t, site[embedDir+npm.PackageFile], &p)
	var listed []string
	for _, name := range p.Files {
		listed = append(listed, withoutHash(name))
		if site[embedDir+name] == nil {
			t.Errorf("the package lists %s, which is not there", name)
		}
	}
	listed = slices.Sorted(slices.Values(append(listed, npm.PackageFile))) // which npm adds
	if !slices.Equal(listed, slices.Sorted(slices.Values(packageNames))) {
		t.Errorf("the package has %q, want %q", listed, packageNames)
	}
	for _, to := range append(exported(t, p.Exports), p.Main, p.Types, p.CustomElements) {
		name, isRelative := strings.CutPrefix(to, "./")
		if !isRelative || !slices.Contains(append(p.Files, npm.PackageFile), name) {
			t.Errorf("the package leads to %q, which is not in it", to)
		}
	}
	for _, asked := range []string{".", "./element", "./engine", "./wasm", "./custom-elements.json"} {
		if p.Exports[asked] == nil {
			t.Errorf("the package has no %s", asked)
		}
	}
	for _, name := range p.Files {
		nonASCII := regexp.MustCompile(`[^\x00-\x7f]+`)
		if path.Ext(name) == ".js" && nonASCII.Match(site[embedDir+name]) {
			t.Errorf("%s breaks in a page that is not UTF-8: escape %q", name,
				nonASCII.Find(site[embedDir+name]))
		}
	}
	checkIntegrity(t, site)
	checkFrame(t, site)
}

func exported(t *testing.T, exports map[string]json.RawMessage) []string {
	var to []string
	for _, raw := range exports {
		var one any
		readJSON(t, raw, &one)
		switch v := one.(type) {
		case string:
			to = append(to, v)
		case map[string]any:
			to = append(to, v["types"].(string), v["default"].(string))
		}
	}
	return to
}

// checkIntegrity holds what the element and the list say of files against the files.
func checkIntegrity(t *testing.T, site map[string][]byte) {
	var list struct {
		Version string
		Files   map[string]string
	}
	readJSON(t, site[embedDir+integrityFile], &list)
	if len(list.Files) != 21 || list.Version == "" {
		t.Errorf("%d files of version %q in %s", len(list.Files), list.Version, integrityFile)
	}
	for name, said := range list.Files {
		if got := integrityOf(site[embedDir+name]); got != said {
			t.Errorf("%s is %s, and its integrity is %s", name, got, said)
		}
	}
	for _, name := range []string{elementScript, elementModule} {
		script := string(site[embedDir+name])
		for file, said := range list.Files {
			isLate := slices.Contains([]string{"klog-views.js", "klog-cluster.js", "klog-packed.js",
				"klog-quote.js", "klog-demos-packed.js"}, withoutHash(file))
			if isLate && (!strings.Contains(script, file) || !strings.Contains(script, said)) {
				t.Errorf("%s does not know %s as it is", name, file)
			}
			isEngine := strings.HasSuffix(withoutHash(file), ".lzma.wasm")
			if isEngine && !strings.Contains(script, output.SHA256(site[embedDir+file])) {
				t.Errorf("%s does not know %s as it is", name, file)
			}
		}
	}
	const elementAll = "klog-demo.all.js"
	all := string(site[embedDir+elementAll])
	for _, other := range []string{"klog-views.", "klog-cluster.", "klog-packed.", "klog-worker.",
		"klog-quote.", "klog-demos."} {
		if strings.Contains(all, other) {
			t.Errorf("%s names %s…, and may fetch nothing", elementAll, other)
		}
	}
}

// checkFrame looks at the page for frames.
func checkFrame(t *testing.T, site map[string][]byte) {
	html := string(site[page.EmbedName])
	for name := range site {
		if strings.HasPrefix(name, embedDir+"page.") && !strings.Contains(html, name) {
			t.Errorf("%s does not name %s", page.EmbedName, name)
		}
	}
	for _, never := range []string{`type="module"`, "type=module"} {
		if strings.Contains(html, never) {
			t.Errorf("%s has a module, which no sandboxed frame loads", page.EmbedName)
		}
	}
}

func readJSON(t *testing.T, data []byte, to any) {
	t.Helper()
	if err := json.Unmarshal(data, to); err != nil {
		t.Fatal(err)
	}
}

// TestIntegrityIsWhatBrowsersCompute: the example of the specification of Subresource Integrity,
// 3.2, has this text and this hash.
func TestIntegrityIsWhatBrowsersCompute(t *testing.T) {
	const want = "sha384-H8BRh8j48O9oYatfu5AZzq6A9RINhZO5H16dQZngK7T62em8MUt1FLm52t+eX6xO"
	if got := integrityOf([]byte("alert('Hello, world.');")); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// hashed is a file's name that carries a hash.
var hashed = regexp.MustCompile(`^(.+)\.[0-9a-f]{10}((?:\.\w+)+)$`)

func withoutHash(name string) string { return hashed.ReplaceAllString(name, "$1$2") }
