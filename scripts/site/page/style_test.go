package page

import (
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

func TestStylesUseTokensOnly(t *testing.T) {
	var files []string
	for _, dir := range []string{"pages/css", "pages/audit", "pages/http", "pages/inspector",
		"pages/progress", "pages/search", "pages/workshop", "ui/css"} {
		found, err := filepath.Glob(filepath.Join(siteDir, dir, "*.css"))
		if err != nil || len(found) == 0 {
			t.Fatal(dir, found, err)
		}
		files = append(files, found...)
	}
	colour := regexp.MustCompile(`#[0-9A-Fa-f]{3,8}\b|\brgba?\(|\bhsl|url\(`)
	for _, f := range files {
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
			t.Errorf("%s: has break-all", f)
		}
		for _, m := range wide.FindAllIndex(css, -1) {
			t.Errorf("%s:%d: %s: a browser works that out anew for all of the page, whenever "+
				"anything on it changes; ask for a class (layout.go, Classes)",
				f, source.At(f, css, m[0]).Line, css[m[0]:m[1]])
		}
		for _, m := range gradient.FindAllIndex(css, -1) {
			if why := badGradient(string(css[m[0]:m[1]])); why != "" {
				t.Errorf("%s:%d: %s: %s", f, source.At(f, css, m[0]).Line, css[m[0]:m[1]], why)
			}
		}
	}
}

var (
	wide = regexp.MustCompile(`(?:^|[\s,(>+~])(?:html|body|main|\.part|\.words)\b` +
		`[^\s,{>+~]*:has\(`)
	// tokenDefault is used where the tokens are out of scope. tokens.test.js checks its value.
	tokenDefault = regexp.MustCompile(`var\(--klog-[a-z]+, #[0-9A-F]{6}\)`)

	gradient = regexp.MustCompile(`[a-z-]*gradient\((?:[^()]|\([^()]*\))*\)?`)
	hardStop = regexp.MustCompile(`^(?:var\(--[a-z-]+\)|[A-Za-z]+)(?: [0-9.]+(?:px|%)?){2}$`)
	isAngle  = regexp.MustCompile(`^[0-9]+deg$`)
)

// badGradient says what is wrong with a gradient: colours never blend, and a hatch is for what
// is cut or lost alone. "" for one that only draws.
func badGradient(css string) string {
	name, stops, _ := strings.Cut(strings.TrimSuffix(css, ")"), "(")
	for stop := range strings.SplitSeq(stops, ",") {
		stop = strings.TrimSpace(stop)
		if !hardStop.MatchString(stop) && !isAngle.MatchString(stop) {
			return "colours blend; give each stop both its ends"
		}
	}
	if strings.HasPrefix(name, "repeating-") &&
		!strings.Contains(stops, "var(--cut)") && !strings.Contains(stops, "CanvasText") {
		return "a hatch is for what is cut or lost; use var(--cut)"
	}
	return ""
}

func TestGradientsThatBlendAreTold(t *testing.T) {
	for css, good := range map[string]bool{
		"linear-gradient(var(--sheet) 0 0)":                                           true,
		"repeating-linear-gradient(45deg, var(--cut) 0 2px, transparent 2px 6px)":     true,
		"repeating-linear-gradient(45deg, CanvasText 0 2px, Canvas 2px 6px)":          true,
		"repeating-linear-gradient(45deg, var(--differs) 0 2px, transparent 2px 6px)": false,
		"linear-gradient(90deg, var(--sheet), var(--paper))":                          false,
		"linear-gradient(var(--sheet) 0, var(--paper) 9px)":                           false,
	} {
		if m := gradient.FindString("x: " + css + " 0 0;"); m != css || (badGradient(m) == "") != good {
			t.Errorf("%s: found %q, %s", css, m, badGradient(m))
		}
	}
}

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
