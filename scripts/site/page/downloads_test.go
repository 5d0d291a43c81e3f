package page

import (
	"strings"
	"testing"
)

func renderDownloads(t *testing.T, downloads ...Download) string {
	site := copySite(t)
	both("lesson", playground, ":::downloads npm\nInstall it.\n:::\n")(t, site)
	assets := testAssets
	assets.Downloads = downloads
	pages, err := render(site, assets, sampleRepo())
	if err != nil {
		t.Fatal(err)
	}
	return string(pages["en/lesson.html"])
}

func TestADownloadIsListedWithItsSizeAndItsInstructions(t *testing.T) {
	tarball := Download{Kind: NPMPackage, ID: "npm", Path: "downloads/a.tgz", Name: "a.tgz",
		Size: 2_340_000}
	wants(t, renderDownloads(t, tarball), `href="../downloads/a.tgz"`, "2.3 MB", "Install it.")
}

func TestABuildWithoutADownloadSaysSoInPlaceOfItsInstructions(t *testing.T) {
	page := renderDownloads(t, Download{Kind: SourceCode, ID: "source", Name: "other.zip"})
	wants(t, page, "does not have the package")
	if strings.Contains(page, "Install it.") || strings.Contains(page, "other.zip") {
		t.Error("the page has the instructions, or a download of another kind")
	}
}

func TestAnOfflineCourseSaysHowToPassItOn(t *testing.T) {
	said := map[Medium]string{Zip: "copy its whole folder", Single: "copy this file"}
	for medium, words := range said {
		site := copySite(t)
		both("lesson", playground, ":::downloads course\nUnpack it.\n:::\n")(t, site)
		pages, err := render(site, Assets{Medium: medium}, sampleRepo())
		if err != nil {
			t.Fatal(err)
		}
		wants(t, string(pages["en/lesson.html"]), words)
		if (pages[ShellName] != nil) != (medium == Single) {
			t.Errorf("%q: %d bytes of %s", medium, len(pages[ShellName]), ShellName)
		}
	}
}
