package build

import (
	"os"
	"path/filepath"
	"testing"

	"kaenlog/scripts/site/archive"
	"kaenlog/scripts/site/output"
)

func TestAPageCountsOnlyWhatLoadsWithIt(t *testing.T) {
	site := output.Files{
		"en/01-a.html": []byte(`<html data-wasm="../a.wasm"><link rel="stylesheet" href="../a.css">` +
			`<link rel="alternate" href="../b.html"><script defer src="../a.js"></script>`),
		"02-b.html": []byte("short"), "a.css": []byte("p{}"), "a.js": []byte("run()"),
		"a.wasm": []byte("later"),
	}
	want := archive.GzipSize(site["en/01-a.html"]) + archive.GzipSize(site["a.css"]) +
		archive.GzipSize(site["a.js"])
	if name, size := largestChapter(site); name != "en/01-a.html" || size != want {
		t.Errorf("%s has %d bytes, want en/01-a.html with %d", name, size, want)
	}
}

func TestSourceLinesLeaveOutTestsAndProse(t *testing.T) {
	root := t.TempDir()
	for _, name := range []string{"engine/a.go", "site/js/a.js", "scripts/kafkatest/a.go",
		"engine/a_test.go", "engine/testdata/a.html", "engine/internal/play/storytest/a.go",
		"site/tests/support/a.js", "site/docs/a.md", "site/docs/a.png"} {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte("one\ntwo\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if lines, err := sourceLines(root); lines != 6 || err != nil {
		t.Errorf("got %d lines and %v, want the 6 of the first three files", lines, err)
	}
	if words, err := manualWords(root); words != 2 || err != nil {
		t.Errorf("got %d words and %v, want the 2 of a.md", words, err)
	}
}
