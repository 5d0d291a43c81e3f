package licences

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/site/pack/toolchain"
)

func TestLicencesCoverWhatAProgramLinks(t *testing.T) {
	tools := newTools(t)
	all, err := ForSite(tools, nil, "./wasm/lesson")
	if err != nil {
		t.Fatal(err)
	}
	text := string(Text(all))
	for _, want := range []string{
		"kaen-log: pages, scripts, wasm modules",
		"github.com/hack-pad/hackpadfs v0.2.4: wasm modules",
		"golang.org/x/text v",
		"github.com/evanw/esbuild",
		"Go 1.",
		"Apache License",
		"The Go Authors",
		"Additional IP Rights Grant",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in the licences", want)
		}
	}
	for _, never := range []string{tools.Root, tools.GOROOT, "kmsg", "goldmark"} {
		if strings.Contains(text, never) {
			t.Errorf("%q in the licences", never)
		}
	}
}

func TestLicencesOfBundledPackagesAreFound(t *testing.T) {
	files := fstest.MapFS{}
	for name, text := range map[string]string{
		"node_modules/one/package.json":       `{"name":"one","version":"1.2.3"}`,
		"node_modules/one/LICENSE-MIT":        "terms of one",
		"node_modules/@scope/b/package.json":  `{"name":"@scope/b","version":"2.0.0"}`,
		"node_modules/@scope/b/licence.md":    "terms of b",
		"node_modules/@scope/b/license.go":    "no terms",
		"node_modules/without/package.json":   `{"name":"without","version":"1.0.0"}`,
		"node_modules/without/dist/LICENSE":   "deeper, and of another work",
		"node_modules/not-bundled/index.html": "",
	} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	site := t.TempDir()
	if err := os.CopyFS(site, files); err != nil {
		t.Fatal(err)
	}
	all, err := npmLicences(site, map[string]bool{
		"pages/page.js": true, "node_modules/one/lib/a.js": true, "node_modules/one/b.js": true,
		"node_modules/@scope/b/index.js": true,
	})
	if err != nil || len(all) != 2 {
		t.Fatalf("%d licences, %v; want 2", len(all), err)
	}
	text := string(Text(all))
	for _, want := range []string{"one 1.2.3", "terms of one", "@scope/b 2.0.0", "terms of b"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
	_, err = npmLicences(site, map[string]bool{"node_modules/without/index.js": true})
	if err == nil || !strings.Contains(err.Error(), "no licence") {
		t.Fatalf("error %v, want one that says there is no licence", err)
	}
}

func TestGoLicenceIsFoundWhenGOROOTLacksIt(t *testing.T) {
	tools := newTools(t)
	tools.GOROOT = t.TempDir()
	got, err := stdLicence(tools)
	if err != nil || !strings.Contains(got.files[0].text, "The Go Authors") {
		t.Errorf("%+v, %v", got, err)
	}
}

func newTools(t *testing.T) toolchain.Go {
	t.Helper()
	root, err := filepath.Abs("../../../..")
	if err != nil {
		t.Fatal(err)
	}
	tools, err := toolchain.New(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}
	return tools
}
