package page

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/engine/demo"
	"kaenlog/scripts/check/testtier"
)

const demoJSON = "embed/element.json"

// withElement puts text before the first demo of the test site's first page.
func withElement(text string) func(*testing.T, fstest.MapFS) {
	return both("index", ":::golden 03-produce", text+"\n\n:::golden 03-produce")
}

// withFiles are the assets of a build that has the element's files.
func withFiles() Assets {
	a := testAssets
	a.Site = "https://lessons.example/"
	a.Embed = Embed{Version: "1.2.3", Dir: "embed/", Files: []EmbedFile{
		{"klog-demo.js", "sha384-abc+/", 11_600}, {"klog-views.0a1b2c3d4e.js", "", 20_000},
		{"klog-cluster.0a1b2c3d4e.js", "", 30_000},
		{"klog.lzma.aaaa000011.wasm", "", 890_000}, {"klog-worker.bbbb222233.js", "", 7_000},
		{"klog-packed.cccc444455.js", "", 1_190_000}, {"klog-demo.all.js", "", 1_230_000},
		{"klog-quote.dddd666677.js", "", 15_000}, {"klog-demos.lzma.eeee888899.wasm", "", 450_000},
		{"klog-demos-packed.ffff000011.js", "", 600_000},
		{"klog-demo.mjs", "", 11_700}, {"klog.mjs", "", 9_000},
	}}
	return a
}

func renderWith(t *testing.T, text string, assets Assets) (th, en string) {
	t.Helper()
	site := copySite(t)
	withElement(text)(t, site)
	pages, err := render(site, assets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	return string(pages["index.html"]), string(pages["en/index.html"])
}

func TestFilesAreToldByTheNamesThatTheBuildGaveThem(t *testing.T) {
	testtier.Require(t, testtier.CI)
	text := ":::element files\n\nIt is {{embed:size klog-demo.js}}, then " +
		"{{embed:size klog.lzma.wasm klog-worker.js}}, or `{{embed:size klog-demo.all.js}}`; " +
		"{{embed:version}}.\n\n" +
		"```text\n<script src=\"{{embed:site}}{{embed:name klog-packed.js}}\" " +
		"integrity=\"{{embed:integrity klog-demo.js}}\">{{< theirs >}}\n```"
	th, en := renderWith(t, text, withFiles())
	wants(t, th, `<a href="embed/klog.lzma.aaaa000011.wasm" download>`)
	wants(t, en, `>klog-demo.js</code></a></td><td data-label="size (gzip)">12 kB</td>`,
		`<a href="../embed/klog.lzma.aaaa000011.wasm" download>`,
		"It is 12 kB, then 897 kB, or", ">1.2 MB</code>; 1.2.3.",
		`src=&quot;https://lessons.example/klog-packed.cccc444455.js&quot;`,
		`integrity=&quot;sha384-abc+/&quot;&gt;{{&lt; theirs &gt;}}`)
	onDisk := withFiles()
	onDisk.Medium = Zip
	if th, _ := renderWith(t, text, onDisk); strings.Contains(th, `href="embed/`) {
		t.Error("a page of a disk leads to files that are not there")
	}
}

func TestWhatElementsDoNotHaveIsRefused(t *testing.T) {
	testtier.Require(t, testtier.CI)
	checkFaults(t, []faultCase{
		{"a table of nothing", withElement(":::element colours"), thIndex, ":::element",
			`unknown list "colours": use files or others`},
		{"a table in one language", in(enIndex, ":::golden 03-produce",
			":::element files\n\n:::golden 03-produce"), enIndex, ":::element",
			"found :::element files"},
		{"a value of no kind", withElement("{{embed:weight klog.mjs}}"), thIndex, "{{embed",
			"want {{embed:version}}"},
		{"a value of a file in code", withElement("```text\n{{embed:size klog.exe}}\n```"), thIndex,
			"```text", `unknown file "klog.exe": use klog-demo.js`},
	})
}

func TestAFileThatTheBuildDidNotMakeIsRefused(t *testing.T) {
	site := copySite(t)
	withElement("{{embed:size klog.mjs}}")(t, site)
	assets := withFiles()
	assets.Embed.Files = assets.Embed.Files[:10]
	_, err := render(site, assets, sampleRepo())
	if err == nil || !strings.Contains(err.Error(), "the build did not produce klog.mjs") {
		t.Errorf("rendered: %v", err)
	}
}

// The element's reference names each flag of each demo, as an attribute.
func TestTheElementHasTheDemosFlagsAsAttributes(t *testing.T) {
	src, err := os.ReadFile(filepath.Join(siteDir, demoJSON))
	if err != nil {
		t.Fatal(err)
	}
	var element struct {
		Attributes []struct{ Name, Default, En string }
	}
	if err := json.Unmarshal(src, &element); err != nil {
		t.Fatal(err)
	}
	for _, spec := range demo.Specs() {
		for _, f := range goldenFlags(spec) {
			i := slices.IndexFunc(element.Attributes, func(a struct{ Name, Default, En string }) bool {
				return a.Name == f.Name
			})
			if i < 0 {
				t.Errorf("no attribute for --%s of %s", f.Name, spec.Name)
			} else if got := element.Attributes[i].Default; got != f.Golden {
				t.Errorf("%s is %q by default, in the golden output %q", f.Name, got, f.Golden)
			}
		}
	}
}

// What the page for authors tells of policies is what the tests of the element serve it under.
func TestTheAuthorsPolicyIsTheSameInBothLanguages(t *testing.T) {
	policy := regexp.MustCompile("(?s)```text\n(Content-Security-Policy: .*?)\n```")
	var seen []string
	for _, l := range langs {
		src, err := os.ReadFile(filepath.Join(siteDir, "content", l.code, "authors.md"))
		if err != nil {
			t.Fatal(err)
		}
		m := policy.FindSubmatch(src)
		if m == nil {
			t.Fatalf("%s: no policy", l.code)
		}
		seen = append(seen, string(m[1]))
	}
	if seen[0] != seen[1] {
		t.Errorf("%s\nis not\n%s", seen[0], seen[1])
	}
}
