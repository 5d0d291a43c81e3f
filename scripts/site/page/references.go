package page

import (
	"fmt"
	"html/template"
	"io/fs"
	"slices"
	"strings"

	"kaenlog/scripts/site/content/markdown"
	"kaenlog/scripts/site/content/source"
)

// referenceDir has JSON files that map a key to a place in Kafka's source and what it shows.
const referenceDir = "site/content/references"

func (c *course) loadReferences() {
	c.references = map[string]*source.Node{}
	files, _ := fs.Glob(c.repo, referenceDir+"/*.json") // fails only for a malformed pattern
	for _, file := range files {
		for key, n := range source.ReadObject(c.repo, file, c.errs).Fields {
			source.CheckID(n.Pos, key, c.errs)
			n.CheckFields(append(Languages(), "file", "where", "version"), nil, nil, c.errs)
			if other := c.references[key]; other != nil {
				c.errs.Add(n.Pos, "reference %q is already defined at %s", key, other.Pos)
			}
			c.references[key] = n
		}
	}
}

// citationNumber returns a reference's number on this page, from 1, or 0 if it is not cited.
func (d *document) citationNumber(key string) int {
	return 1 + slices.IndexFunc(d.citations, func(c mention) bool { return c.text == key })
}

// cite renders "[^key]". The reference list links back to the first citation.
func (d *document) cite(n *markdown.Ref) {
	key, id := n.Name, ""
	if d.references[key] == nil {
		d.errorf(n, "unknown reference %q: it is not in %s", key, referenceDir)
		return
	}
	if d.citationNumber(key) == 0 {
		d.used[d.references[key].Pos] = true
		d.citations = append(d.citations, mention{d.pos(n), key})
		d.addID(n, "use-"+key)
		id = ` id="use-` + key + `"`
	}
	markdown.SetHTML(n, template.HTML(fmt.Sprintf(
		`<sup class="source"><a%s href="#ref-%s">[%d]</a></sup>`, id, key, d.citationNumber(key))))
}

// referenceList renders ":::references".
func (l *layout) referenceList(n *markdown.Directive) template.HTML {
	if len(l.citations) == 0 {
		l.errorf(n, "the page has :::references but no citations")
	}
	var items []fields
	for i, c := range l.citations {
		r := l.references[c.text]
		l.addID(n, "ref-"+c.text)
		tag, _, _ := strings.Cut(r.Get("version"), ",")
		items = append(items, fields{"Key": c.text, "Number": i + 1, "Text": l.inline(r.Fields[l.Lang]),
			"Path": r.Get("file"), "Where": r.Get("where"), "Version": r.Get("version"),
			"Tag": strings.TrimSpace(tag)})
	}
	return l.execute("references", items)
}
