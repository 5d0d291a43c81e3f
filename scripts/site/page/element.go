package page

import (
	"html/template"

	"kaenlog/scripts/site/content/linebreak"
	"kaenlog/scripts/site/content/markdown"
)

// fileTable renders ":::element files" or ":::element others". It lists the element's files, as
// links if the medium includes them.
func (l *layout) fileTable(n *markdown.Directive) template.HTML {
	if embedFiles[n.Arg] == nil {
		l.errorf(n, "unknown list %q: use files or others", n.Arg)
		return ""
	}
	t, embed := l.newTable([]string{n.Arg, "size", "loaded"}), l.assets.Embed
	for _, name := range embedFiles[n.Arg] {
		f, err := embed.file(name)
		if err != nil {
			l.errorf(n, "%v", err)
		}
		cell := codeCell(f.Name)
		if l.assets.Medium == Site && embed.Dir != "" {
			cell = `<a href="` + escape(l.Root+embed.Dir+f.Name) + `" download>` + cell + "</a>"
		}
		t.Rows = append(t.Rows, []template.HTML{cell, escape(formatSize(f.Gzip)),
			linebreak.Unbroken(l.T("page.embed." + name))})
	}
	return l.execute("table", t)
}

// newTable returns a table whose columns are named by the messages "page.element.COLUMN".
func (e *edition) newTable(columns []string) (t table) {
	for _, column := range columns {
		name := e.T("page.element." + column)
		t.Columns, t.Head = append(t.Columns, name), append(t.Head, escape(name))
	}
	return t
}

func codeCell(text string) template.HTML {
	return `<code lang="en" translate="no">` + linebreak.Breakable(text) + "</code>"
}
