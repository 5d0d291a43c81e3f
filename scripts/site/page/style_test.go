package page

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/source"
)

// paperColours returns the page background of each colour scheme. The contrast of all tokens is
// checked in site/tests/unit/tokens.test.js.
func paperColours(t *testing.T) (light, dark string) {
	t.Helper()
	css, err := os.ReadFile(filepath.Join(siteDir, "ui", "css", "tokens.css"))
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(`--paper: .*light-dark\((#\w+), (#\w+)\)`).FindSubmatch(css)
	if m == nil {
		t.Fatal("tokens.css has no light-dark() pair for --paper")
	}
	return string(m[1]), string(m[2])
}

// styleSheets returns every style sheet under site/pages and site/ui/css.
func styleSheets(t *testing.T) (files []string) {
	t.Helper()
	for _, dir := range []string{"pages", "ui/css"} {
		before := len(files)
		err := filepath.WalkDir(filepath.Join(siteDir, dir),
			func(file string, _ fs.DirEntry, err error) error {
				if filepath.Ext(file) == ".css" {
					files = append(files, file)
				}
				return err
			})
		if err != nil || len(files) == before {
			t.Fatalf("found %d style sheets in site/%s: %v", len(files)-before, dir, err)
		}
	}
	return files
}

func TestStylesUseTokensOnly(t *testing.T) {
	colour := regexp.MustCompile(`#[0-9A-Fa-f]{3,8}\b|\brgba?\(|\bhsl|url\(`)
	for _, f := range styleSheets(t) {
		if strings.HasSuffix(f, "tokens.css") {
			continue
		}
		css, err := os.ReadFile(f)
		if err != nil {
			t.Fatal(err)
		}
		css = tokenDefault.ReplaceAll(css, nil)
		for _, m := range colour.FindAllIndex(css, -1) {
			t.Errorf("%s:%d: %s: name a colour in tokens.css, whose contrast is computed",
				f, source.At(f, css, m[0]).Line, css[m[0]:m[1]])
		}
		if strings.Contains(string(css), "break-all") {
			t.Errorf("%s: break-all breaks a word even if it would fit the next line", f)
		}
		for _, m := range wide.FindAllIndex(css, -1) {
			t.Errorf("%s:%d: %s: a browser works that out anew for all of the page, whenever "+
				"anything on it changes; ask for a class (layout.go, Classes)",
				f, source.At(f, css, m[0]).Line, css[m[0]:m[1]])
		}
	}
}

var (
	wide = regexp.MustCompile(`(?:^|[\s,(>+~])(?:html|body|main|\.part|\.words)\b` +
		`[^\s,{>+~]*:has\(`)
	// tokenDefault is used where the tokens are out of scope. tokens.test.js checks its value.
	tokenDefault = regexp.MustCompile(`var\(--klog-[a-z]+, #[0-9A-F]{6}\)`)
)

func TestTheBrowserBarHasThePapersColour(t *testing.T) {
	testtier.Require(t, testtier.CI)
	light, dark := paperColours(t)
	page := string(renderSite(t)["index.html"])
	for scheme, colour := range map[string]string{"light": light, "dark": dark} {
		want := `media="(prefers-color-scheme: ` + scheme + `)" content="` + colour + `"`
		if !strings.Contains(page, want) {
			t.Errorf("no theme-color with %s", want)
		}
	}
}
