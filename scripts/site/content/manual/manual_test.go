package manual

import (
	"os"
	"path"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/internal/tree"
	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

const sampleIndex = `# Manual

All of it.

## Tools

- [Test broker](serve.md): drops acks. See also [the log](../../engine/log.go).
- [Guide](../content/en/authors.md)
`

// load reads a manual whose page serve.md ends with some text, which begins on its line 7.
func load(text string) (*Manual, error) {
	repo := fstest.MapFS{}
	for name, content := range map[string]string{
		indexFile:                    sampleIndex,
		Dir + "/serve.md":            "# Broker\n\nIt serves.\n\n## A `klog serve` rule?\n\n" + text,
		"site/content/en/authors.md": "",
		"site/content/th/authors.md": "",
		"engine/log.go":              "",
		"engine/README.md":           "# Engine\n\n## Files\n\n## Files\n",
	} {
		repo[name] = &fstest.MapFile{Data: []byte(content)}
	}
	var errs source.Errors
	m := Load(repo, &errs)
	return m, errs.Err()
}

func TestTheIndexGivesTheSections(t *testing.T) {
	m, err := load("")
	if err != nil {
		t.Fatal(err)
	}
	want := []Section{{"Tools", []Entry{{"Test broker", "serve.html"},
		{"Guide", "../en/authors.html"}}}}
	if !reflect.DeepEqual(m.Sections, want) {
		t.Errorf("got %v, want %v", m.Sections, want)
	}
}

func TestLinksAreRewrittenForTheSite(t *testing.T) {
	for link, want := range map[string]string{
		"[a](README.md#tools)":                   "a → index.html#tools",
		"[a](#a-klog-serve-rule)":                "a → #a-klog-serve-rule",
		"[a](../content/en/authors.md#csp)":      "a → ../en/authors.html#csp",
		"[a](../content/th/authors.md)":          "a → ../authors.html",
		"[a](https://example.org/a.md)":          "a → https://example.org/a.md",
		"[the *log*](../../engine/log.go)":       "the log (engine/log.go)",
		"[`log.go`](../../engine/log.go)":        "engine/log.go",
		"[`engine/`](../../engine/)":             "engine",
		"[go](../../engine/log.go)":              "go (engine/log.go)",
		"[more](../../engine/README.md#files-1)": "more (engine/README.md)",
	} {
		m, err := load(link)
		if err != nil {
			t.Fatal(err)
		}
		p := m.Pages["serve"]
		paragraph := p.Root.LastChild()
		got := p.Text(paragraph)
		for _, n := range markdown.Descendants(paragraph) {
			if link, ok := n.(*ast.Link); ok {
				got += " → " + link.Destination.Value(p.Source)
			}
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", link, got, want)
		}
	}
}

func TestMistakesAreReportedWithTheirLine(t *testing.T) {
	for text, want := range map[string]string{
		"[a](faults.md)":                   "there is no site/docs/faults.md",
		"[a](../../../outside)":            "there is no ../outside",
		"[a](#rules)":                      "site/docs/serve.md has no such heading",
		"[a](README.md#)":                  "site/docs/README.md has no such heading",
		"[a](../../engine/README.md#logs)": "engine/README.md has no such heading",
		"Use <klog-demo> here.":            "HTML is not published",
		"![a](README.md)":                  "images are not published",
		"    klog serve":                   "indented code is not allowed",
	} {
		_, err := load(text)
		if err == nil || !strings.HasPrefix(err.Error(), "site/docs/serve.md:7: ") ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q on line 7", text, err, want)
		}
	}
}

func TestCommentsAndQuoteTagsAreLeftOut(t *testing.T) {
	m, err := load("<!-- generated: flags -->\n\nA table.\n\n<!-- end -->\n\n" +
		"<klog-quote run=\"klog play\" setup=\"crash\n  restart\"></klog-quote>\n")
	if err != nil {
		t.Fatal(err)
	}
	if blocks := m.Pages["serve"].Root.ChildCount(); blocks != 4 {
		t.Errorf("got %d blocks, want two headings and two paragraphs", blocks)
	}
}

func TestAPageMustBeInTheIndex(t *testing.T) {
	var errs source.Errors
	page := &fstest.MapFile{Data: []byte("# Title\n\nText.\n")}
	Load(fstest.MapFS{indexFile: page, Dir + "/extra.md": page}, &errs)
	const want = "site/docs/extra.md:1: site/docs/README.md does not list this page"
	if err := errs.Err(); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestTheLinksOfEveryREADMEWork(t *testing.T) {
	root, err := tree.Root()
	if err != nil {
		t.Fatal(err)
	}
	files, err := tree.Files(root)
	if err != nil {
		t.Fatal(err)
	}
	var errs source.Errors
	checked := 0
	for _, file := range files {
		const template = "site/embed/README.md" // the build fills in its links
		if strings.HasPrefix(path.Base(file), "README.") && file != template {
			CheckLinks(os.DirFS(root), file, &errs)
			checked++
		}
	}
	if err := errs.Err(); err != nil || checked < 2 {
		t.Errorf("in %d READMEs:\n%v", checked, err)
	}
}
