package build

import (
	"bytes"
	"io"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/pack/output"
	"kaenlog/scripts/site/page"
)

// builtSite returns a folder with the real site and its downloads. The test runner has built one
// for the browser tests, and names it in KLOG_TEST_DIST.
func builtSite(t *testing.T, root string) string {
	if built := os.Getenv("KLOG_TEST_DIST"); built != "" {
		return built
	}
	out := filepath.Join(t.TempDir(), "dist")
	if err := ForTests(t.Context(), root, out, false, io.Discard); err != nil {
		t.Fatal(err)
	}
	return out
}

func TestTheWholeSite(t *testing.T) {
	testtier.Require(t, testtier.CI)
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	out := builtSite(t, root)
	files, err := output.List(out)
	if err != nil {
		t.Fatal(err)
	}
	site := map[string][]byte{}
	for _, name := range files {
		data, err := os.ReadFile(filepath.Join(out, name))
		if err != nil {
			t.Fatal(err)
		}
		site[filepath.ToSlash(name)] = data
	}
	t.Run("has the element and its package", func(t *testing.T) { checkEmbed(t, site) })
	t.Run("has its downloads", func(t *testing.T) { checkDownloads(t, site) })
	t.Run("refers to nothing that is not there", func(t *testing.T) { checkLinks(t, site) })
	for name := range site {
		if strings.HasPrefix(name, downloadsDir) {
			delete(site, name) // no part of the site
		}
	}
	t.Run("has its pages and files", func(t *testing.T) { checkComplete(t, root, site) })
	t.Run("can be saved and installed", func(t *testing.T) { checkOffline(t, site) })
	t.Run("works under the strict policy", func(t *testing.T) { checkStrict(t, site) })
}

func checkComplete(t *testing.T, root string, site map[string][]byte) {
	for _, name := range []string{"index.html", "en/index.html", "klog.mjs", "klog.d.mts",
		"licenses.txt", output.ManifestName} {
		if len(site[name]) == 0 {
			t.Errorf("no %s", name)
		}
	}
	if readme := site[embedDir+readmeFile]; bytes.Contains(readme, []byte("{{")) {
		t.Errorf("the package's readme has a place that nothing was put into:\n%s", readme)
	}
	golden, err := filepath.Glob(filepath.Join(root, goldenFiles))
	if err != nil || len(golden) != 3 {
		t.Fatalf("%d golden files, %v", len(golden), err)
	}
	for _, file := range golden {
		want, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		name := "golden/" + filepath.Base(file)
		if !bytes.Equal(site[name], want) {
			t.Errorf("%s is not the golden file", name)
		}
	}
	for name := range site {
		if strings.HasPrefix(name, "assets/") && !hashed.MatchString(name) {
			t.Errorf("%s carries no hash, and assets/ may be cached for ever", name)
		}
	}
}

// tag is one of a page, and not a text that shows how to write one.
var tag = regexp.MustCompile(`<[a-z][^>]*>`)

// reference is an attribute of a tag that names a file of the site.
var reference = regexp.MustCompile(`\s(href|src|data-[a-z-]*(?:worker|wasm))="([^"]*)"`)

func checkLinks(t *testing.T, site map[string][]byte) {
	for name, data := range site {
		isOne := name == downloadsDir+singleName // which has its pages in it
		if path.Ext(name) != ".html" || isOne || name == page.MissingName {
			continue // the last of them is shown at any address
		}
		found := 0
		tags := bytes.Join(tag.FindAll(data, -1), nil)
		for _, m := range reference.FindAllSubmatch(tags, -1) {
			target := string(m[2])
			if strings.HasPrefix(target, "https://") || strings.HasPrefix(target, "#") ||
				strings.HasPrefix(target, "data:") { // an empty icon, or a program to download
				continue
			}
			found++
			target, _, _ = strings.Cut(target, "#")
			if strings.HasPrefix(target, "/") || strings.Contains(target, ":") {
				t.Errorf("%s: %q is not relative: the site may live below any path", name, target)
				continue
			}
			full := path.Join(path.Dir(name), target)
			if bytes.HasPrefix(m[1], []byte("data-")) {
				full = target // scripts resolve these against the site's root
			}
			if strings.HasSuffix(target, "/") || target == "" || full == "." || full == ".." {
				full = path.Join(full, "index.html")
			}
			if site[full] == nil {
				t.Errorf("%s: %q names %s, which is not there", name, target, full)
			}
		}
		if found < 4 && name != page.EmbedName { // which is no page of the course
			t.Errorf("%s: %d references found: a page has its style, script, worker and program",
				name, found)
		}
	}
}

// inline finds what the policy drops: scripts and styles inside the page.
var inline = regexp.MustCompile(
	`(?i)<style|\sstyle=|\son[a-z]+=|="\s*javascript:|<script(?:[^>]*)>`)

func checkStrict(t *testing.T, site map[string][]byte) {
	for name, data := range site {
		if path.Ext(name) != ".html" {
			continue
		}
		for _, m := range inline.FindAll(data, -1) {
			text := string(m)
			if strings.HasPrefix(text, "<script") &&
				(strings.Contains(text, " src=") || strings.Contains(text, "application/json")) {
				continue
			}
			t.Errorf("%s: %s: the policy of the site drops it", name, text)
		}
	}
}

func TestTheOutputFolderIsCheckedBeforeCompiling(t *testing.T) {
	dir := t.TempDir()
	leftover := filepath.Join(dir, ".dist-111")
	if err := os.Mkdir(leftover, 0o755); err != nil {
		t.Fatal(err)
	}
	var stdout strings.Builder
	err := Site(t.Context(), t.TempDir(), dir, "", &stdout)
	if err == nil || !strings.Contains(err.Error(), "refusing to replace "+dir) || stdout.Len() > 0 {
		t.Errorf("a folder that no build wrote: error %v, output %q", err, &stdout)
	}
	err = Site(t.Context(), t.TempDir(), filepath.Join(dir, "dist"), "", &stdout)
	if err == nil || !strings.Contains(stdout.String(), leftover+"\ncompiling") {
		t.Errorf("no sources, beside a leftover: error %v, output %q", err, &stdout)
	}
}
