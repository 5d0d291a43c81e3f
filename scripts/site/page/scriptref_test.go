package page

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

func TestTheReferenceShowsTheEnginesTables(t *testing.T) {
	testtier.Require(t, testtier.CI)
	pages := renderSite(t)
	for file, wants := range map[string][]string{
		"en/reference.html": {`id="command-send"`, `<a href="#option-json">[--json [KEY=]JSON]</a>`,
			`id="expect-log-end"`, `id="error-message-too-large"`, "Code: 10<",
			`id="setting-max-poll-interval-ms"`, ">300000</code>", "Start a new segment."},
		"reference.html": {`id="command-send"`, "ขึ้น segment ใหม่", "จำนวนเต็ม"},
	} {
		for _, want := range wants {
			if !strings.Contains(string(pages[file]), want) {
				t.Errorf("%s lacks %s", file, want)
			}
		}
	}
}

func TestTheReferenceMustMatchTheEngine(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, c := range []struct{ kinds, old, new, want string }{
		{"settings", `"fsync"`, `"sync"`, `the engine has the setting "fsync": describe it here`},
		{"errors", `"NONE"`, `"FINE"`, `"FINE" is not one of the engine's errors`},
		{"expectations", `"th"`, `"thai"`, `missing field "th"`},
		{"commands", "wait 30s", "wait soon", "the example does not parse"},
	} {
		text := "---\ntitle: T\ndescription: D\n---\n\n# T {#top}\n\n:::script " + c.kinds + "\n"
		site, file := bareSite(t, text, text), "content/script/"+c.kinds+".json"
		data, err := os.ReadFile(siteDir + "/" + file)
		if err != nil {
			t.Fatal(err)
		}
		site[file] = &fstest.MapFile{Data: data}
		edit(t, site, file, c.old, c.new)
		_, err = render(site, testAssets, noCode())
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("with %s for %s: got %v, want %s", c.new, c.old, err, c.want)
		}
	}
}
