package main

import (
	"io"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/scripts/check/testtier"
)

// enterSmallCourse changes to a new repository whose course is one page with the given text.
func enterSmallCourse(t *testing.T, text string) {
	page := []byte("---\ntitle: Tea\ndescription: Tea\n---\n\n# Tea {#top}\n\n" + text + "\n")
	root := t.TempDir()
	err := os.CopyFS(root, fstest.MapFS{
		"go.mod":                     {},
		"engine/doc.go":              {Data: []byte("package engine\n")},
		"wasm/doc.go":                {Data: []byte("package wasm\n")},
		"scripts/doc.go":             {Data: []byte("package scripts\n")},
		"site/content/pages.json":    {Data: []byte(`["index"]`)},
		"site/content/glossary.json": {Data: []byte("{}")},
		"site/content/th/index.md":   {Data: page},
		"site/content/en/index.md":   {Data: page},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range []string{"pages/templates", "content/th/messages", "content/en/messages"} {
		if err := os.CopyFS(root+"/site/"+dir, os.DirFS("../../site/"+dir)); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(root)
}

func requireValidPages(t *testing.T) {
	t.Helper()
	var out strings.Builder
	err := run(t.Context(), []string{"check"}, &out, io.Discard)
	if err != nil || !strings.HasPrefix(out.String(), "all pages are valid: ") {
		t.Errorf("%v, %q", err, &out)
	}
}

func TestCheckAcceptsAValidCourse(t *testing.T) {
	enterSmallCourse(t, "Tea.")
	requireValidPages(t)
}

func TestCheckNamesTheLineOfAFault(t *testing.T) {
	enterSmallCourse(t, "[Rice](rice)")
	err := run(t.Context(), []string{"check"}, io.Discard, io.Discard)
	const want = `site/content/en/index.md:8: link to unknown page "rice"`
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

// The CI tier's build runs the same checks on the real course.
func TestCheckAcceptsTheRealCourse(t *testing.T) {
	testtier.Require(t, testtier.Full)
	requireValidPages(t)
}
