package page

import (
	"html/template"
	"slices"
	"strings"

	"kaenlog/scripts/site/linebreak"
	"kaenlog/scripts/site/markdown"
	"kaenlog/scripts/site/source"
)

// elementFile describes <klog-demo>.
const elementFile = "site/embed/element.json"

// elementTable renders ":::element LIST", ":::element playground LIST" or ":::element quote LIST".
func (l *layout) elementTable(n *markdown.Directive) template.HTML {
	if embedFiles[n.Arg] != nil {
		return l.fileTable(n)
	}
	file, subject, name := elementFile, "", n.Arg
	if element, list, ok := strings.Cut(n.Arg, " "); ok {
		file, subject, name = "site/embed/"+element+".json", "klog-"+element, list
	}
	root := source.ReadObject(l.repo, file, l.errs)
	list := root.Fields[name]
	if list == nil || len(list.Items) == 0 {
		l.errorf(n, "%s has no list %q: it has %s", file, name, strings.Join(root.Keys, ", "))
		return ""
	}
	// Columns that would be empty are left out.
	optional := slices.DeleteFunc([]string{"type", "default"}, func(field string) bool {
		return !slices.ContainsFunc(list.Items, func(n *source.Node) bool { return n.Get(field) != "" })
	})
	t := l.newTable(slices.Concat([]string{name}, optional, []string{"description"}))
	t.Subject = subject
	for _, item := range list.Items {
		if item.Get("name") == "" || item.Get(l.Lang) == "" {
			l.errs.Add(item.Pos, "want a name, and a description in each language")
			continue
		}
		row := []template.HTML{codeCell(item.Get("name"))}
		for _, field := range optional {
			row = append(row, codeCell(item.Get(field)))
		}
		t.Rows = append(t.Rows, append(row, l.inline(item.Fields[l.Lang])))
	}
	return l.execute("table", t)
}

// fileTable lists the element's files, as links if the medium includes them.
func (l *layout) fileTable(n *markdown.Directive) template.HTML {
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
	if text == "" {
		return "–"
	}
	return `<code lang="en" translate="no">` + linebreak.Breakable(text) + "</code>"
}
