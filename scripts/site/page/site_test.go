package page

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	"kaenlog/engine/demo"
	"kaenlog/engine/demo/golden"
)

// siteDir is the real site, and repoDir the repository, seen from this package.
const (
	siteDir = "../../../site"
	repoDir = "../../.."
)

// testAssets are names as a build gives them.
var testAssets = Assets{CSS: "assets/page.0a1b2c3d.css",
	JS:       "assets/page.4e5f6071.js",
	Embed:    Embed{Version: "1.2.3"},
	Messages: map[string]string{"th": "assets/messages.th.1.js", "en": "assets/messages.en.2.js"},
	Data:     map[string]string{"wasm": "assets/klog.c6d7e8f9.wasm", "wasm-size": "2990000"}}

type lang struct{ code, dir string }

var langs = []lang{{"th", ""}, {"en", "en/"}}

// Files of the test site, below site/.
const (
	pageList = "content/pages.json"
	termList = "content/glossary.json"
)

func goldenText(l lang, spec demo.Spec) string {
	if l.code == "en" {
		return golden.English(spec.GoldenName)
	}
	return golden.Text(spec.GoldenName)
}

// sampleFile is the file of the test site's lesson code.
const sampleFile = "engine/sample/sample.go"

const sampleCode = `package sample

// cut is commented on.
func cut(size int64) (int64, error) {
	if size < 61 { // a header's
		return 0, errors.New("<short>")
	}
	return size, nil
}

func bare() {}
`

// copySite gives a small site of the same templates and short texts as the real one, with pages
// of its own that hold one of everything; a test may change it.
func copySite(t *testing.T) fstest.MapFS {
	t.Helper()
	out := fstest.MapFS{}
	read := func(from, dir string, isWanted func(name string) bool) {
		root := os.DirFS(from)
		err := fs.WalkDir(root, dir, func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || !isWanted(name) {
				return err
			}
			data, err := fs.ReadFile(root, name)
			out[name] = &fstest.MapFile{Data: data}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	all := func(string) bool { return true }
	read(siteDir, "pages/templates", all)
	read(siteDir, "content", func(name string) bool { return path.Base(path.Dir(name)) == "messages" })
	read("testdata/site", "content", all)
	return out
}

// bareSite is copySite with one page, which names no sources and no terms.
func bareSite(t *testing.T, th, en string) fstest.MapFS {
	t.Helper()
	site := copySite(t)
	for name := range site {
		if path.Ext(name) == ".md" || strings.HasPrefix(name, "content/references") {
			delete(site, name)
		}
	}
	site[termList].Data = []byte("{}")
	site[pageList].Data = []byte(`["index"]`)
	site["content/th/index.md"] = &fstest.MapFile{Data: []byte(th)}
	site["content/en/index.md"] = &fstest.MapFile{Data: []byte(en)}
	return site
}

// edit replaces old by new, once, in a file of the copy.
func edit(t *testing.T, site fstest.MapFS, name, old, new string) {
	t.Helper()
	f := site[name]
	if f == nil || !strings.Contains(string(f.Data), old) {
		t.Fatalf("%s has no %q to change", name, old)
	}
	f.Data = []byte(strings.Replace(string(f.Data), old, new, 1))
}

// noCode is a repository without lesson code.
func noCode() fstest.MapFS {
	return fstest.MapFS{"engine/doc.go": {Data: []byte("package engine\n")}}
}

// sampleRepo is the repository of the test site's lesson code.
func sampleRepo() fstest.MapFS {
	repo := noCode()
	repo[sampleFile] = &fstest.MapFile{Data: []byte(sampleCode)}
	return repo
}

// load loads a repository made of a site folder and some Go code.
func load(site, repo fstest.MapFS) (*Sources, error) {
	for name, f := range site {
		repo["site/"+name] = f
	}
	return Load(repo)
}

// render checks and renders such a repository.
func render(site fstest.MapFS, assets Assets, repo fstest.MapFS) (map[string][]byte, error) {
	sources, err := load(site, repo)
	if err != nil {
		return nil, err
	}
	if err := sources.Check(); err != nil {
		return nil, err
	}
	return sources.Render(assets)
}

// renderTestSite renders the test site.
func renderTestSite(t *testing.T) map[string][]byte {
	t.Helper()
	return renderTestSiteWith(t, testAssets)
}

func renderTestSiteWith(t *testing.T, assets Assets) map[string][]byte {
	t.Helper()
	pages, err := render(copySite(t), assets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

var loadRepoOnce = sync.OnceValues(func() (*Sources, error) { return Load(os.DirFS(repoDir)) })

// repoSources returns the real site's sources, which all tests share.
func repoSources(t *testing.T) *Sources {
	t.Helper()
	sources, err := loadRepoOnce()
	if err != nil {
		t.Fatal(err)
	}
	return sources
}

// renderFrom renders sources that must have no errors.
func renderFrom(t *testing.T, sources *Sources, assets Assets) map[string][]byte {
	t.Helper()
	pages, err := sources.Render(assets)
	if err != nil {
		t.Fatal(err)
	}
	return pages
}

var renderRepoOnce = sync.OnceValues(func() (map[string][]byte, error) {
	sources, err := loadRepoOnce()
	if err != nil {
		return nil, err
	}
	return sources.Render(testAssets)
})

// renderSite returns the real site, which all tests share.
func renderSite(t *testing.T) map[string][]byte {
	t.Helper()
	pages, err := renderRepoOnce()
	if err != nil {
		t.Fatal(err)
	}
	return pages
}
