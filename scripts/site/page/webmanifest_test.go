package page

import (
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// TestTheManifestHasTheColoursOfThePages: a program's window begins in the colour of its pages.
func TestTheManifestHasTheColoursOfThePages(t *testing.T) {
	if light, _ := paperColours(t); light != paper {
		t.Errorf("the manifest's colour is %s, but --paper in tokens.css is %s", paper, light)
	}
}

// TestOnlyASiteThatCanBeSavedSaysSo: pages of a disk have no manifest and no button.
func TestOnlyASiteThatCanBeSavedSaysSo(t *testing.T) {
	testtier.Require(t, testtier.CI)
	saved := testAssets
	saved.Installable = true
	for _, assets := range []Assets{testAssets, saved} {
		files, err := render(copySite(t), assets, sampleRepo())
		if err != nil {
			t.Fatal(err)
		}
		want := assets.Installable
		for _, l := range langs {
			if got := files[l.dir+webManifestName] != nil; got != want {
				t.Errorf("%s has a manifest: %v", l.code, got)
			}
			html := string(files[l.dir+"index.html"])
			root := map[string]string{"en": "../"}[l.code]
			for _, part := range []string{NoCourseSize, `rel="manifest" href="` + webManifestName + `"`,
				`href="` + root + `apple-touch-icon.png"`} {
				if strings.Contains(html, part) != want {
					t.Errorf("%s: %s stands there: %v", l.code, part, !want)
				}
			}
		}
	}
}
