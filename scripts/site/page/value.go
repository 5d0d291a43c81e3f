package page

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/content/messages"
)

// valuePath locates a value in a run: demo:section.line[index].name,id.
type valuePath struct {
	demo                string // "" for the run of the enclosing predict
	Section, Line, Name string
	Index               int // among the lines with that id
	hasIndex, isID      bool
}

var valuePattern = regexp.MustCompile(
	`^(?:([a-z]+):)?([a-z0-9-]+)\.([a-z0-9-]+)(?:\[([0-9]{1,3})\])?\.([a-z][A-Za-z0-9]*)(,id)?$`)

func parseValuePath(text string) (valuePath, error) {
	m := valuePattern.FindStringSubmatch(text)
	if m == nil {
		return valuePath{}, fmt.Errorf("want {{demo:section.line.value}}, found %q", text)
	}
	index, _ := strconv.Atoi(m[4])
	return valuePath{demo: m[1], Section: m[2], Line: m[3], Index: index, hasIndex: m[4] != "",
		Name: m[5], isID: m[6] != ""}, nil
}

// filterByID returns the items with an id. If there are none, the error lists the ids that exist.
func filterByID[T any](items []T, kind, id string, idOf func(T) string) (found []T, err error) {
	var ids []string
	for _, item := range items {
		if ids = append(ids, idOf(item)); idOf(item) == id {
			found = append(found, item)
		}
	}
	if found == nil {
		err = fmt.Errorf("unknown %s %q: use %s", kind, id, strings.Join(slices.Compact(ids), ", "))
	}
	return found, err
}

// find returns the value and the text of its line.
func (p valuePath) find(run *demo.Run) (value any, line string, err error) {
	sections, err := filterByID(run.Sections, "section", p.Section,
		func(s demo.Section) string { return s.ID })
	if err != nil {
		return nil, "", err
	}
	lines, err := filterByID(sections[0].Lines, "line", p.Line,
		func(l demo.Line) string { return l.ID })
	if err != nil {
		return nil, "", err
	}
	if !p.hasIndex && len(lines) > 1 || p.Index >= len(lines) {
		return nil, "", fmt.Errorf("choose a line from %s[0] to [%d]", p.Line, len(lines)-1)
	}
	values, err := filterByID(lines[p.Index].Values, "value", p.Name,
		func(v demo.Value) string { return v.Name })
	if err != nil {
		return nil, "", err
	}
	return values[0].V, lines[p.Index].Text, nil
}

// value returns the text of {{path}}. Inside a predict directive, run is that directive's run.
func (d *document) value(n ast.Node, path string, run *demo.Run) string {
	text, err := d.lookUp(path, run)
	if err != nil {
		d.errorf(n, "%v", err)
	}
	return text
}

func (d *document) lookUp(path string, run *demo.Run) (string, error) {
	if query, ok := strings.CutPrefix(path, "embed:"); ok {
		return d.assets.Embed.value(query, d.assets.Site)
	}
	p, err := parseValuePath(path)
	switch {
	case err != nil:
		return "", err
	case d.demos[p.demo] != nil:
		run = d.demos[p.demo].run
	case p.demo != "":
		return "", fmt.Errorf("unknown demo %q", p.demo)
	case run == nil:
		return "", fmt.Errorf("name the demo, as in {{produce:%s}}", path)
	}
	value, _, err := p.find(run)
	return messages.FormatValue(value, p.isID), err
}
