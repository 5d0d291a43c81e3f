// Package markdown is the course's Markdown dialect: CommonMark with tables, task lists, heading
// ids, directives (":::name argument"), values ("{{path}}") and citations ("[^key]"). It knows
// their syntax only; package page gives them meaning.
package markdown

import (
	"bytes"
	"html/template"
	"slices"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	east "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

var dialect = newDialect()

func newDialect() goldmark.Markdown {
	// No setext headings: in a predict directive, a line of dashes starts the explanation.
	setext := parser.NewSetextHeadingParser()
	blocks := slices.DeleteFunc(parser.DefaultBlockParsers(), func(v util.PrioritizedValue) bool {
		p, ok := v.Value.(parser.BlockParser)
		return ok && bytes.Equal(p.Trigger(), setext.Trigger())
	})
	return goldmark.New(
		goldmark.WithParser(parser.NewParser(
			parser.WithBlockParsers(append(blocks, util.Prioritized(directiveParser{}, 50))...),
			parser.WithInlineParsers(append(parser.DefaultInlineParsers(),
				util.Prioritized(refParser{"{{", "}}"}, 50), util.Prioritized(refParser{"[^", "]"}, 50))...),
			parser.WithParagraphTransformers(parser.DefaultParagraphTransformers()...),
			parser.WithAttribute(),
		)),
		goldmark.WithExtensions(extension.Table, extension.TaskList),
		goldmark.WithRendererOptions(renderer.WithNodeRenderers(util.Prioritized(htmlRenderer{}, 50))),
	)
}

// Parse returns the syntax tree of src.
func Parse(src []byte) ast.Node { return dialect.Parser().Parse(text.NewReader(src)) }

// Render returns the HTML of some nodes. Code, tables and refs need SetHTML first.
func Render(src []byte, nodes ...ast.Node) template.HTML {
	var b strings.Builder
	for _, n := range nodes {
		_ = dialect.Renderer().Render(&b, src, n) // writing to memory cannot fail
	}
	return template.HTML(b.String())
}

// SetHTML sets what Render writes for a code span, fenced code block, table or Ref.
func SetHTML(n ast.Node, html template.HTML) { n.SetAttributeString("html", html) }

type htmlRenderer struct{}

// RegisterFuncs implements renderer.NodeRenderer.
func (htmlRenderer) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	write := func(w util.BufWriter, _ []byte, n ast.Node, entering bool) (ast.WalkStatus, error) {
		if html, ok := n.AttributeString("html"); ok && entering {
			_, _ = w.WriteString(string(html.(template.HTML)))
		}
		return ast.WalkSkipChildren, nil
	}
	kinds := []ast.NodeKind{ast.KindCodeSpan, ast.KindFencedCodeBlock, east.KindTable, kindRef}
	for _, k := range kinds {
		r.Register(k, write)
	}
}

// Offset returns the byte at which a node starts, or else that of its nearest ancestor.
func Offset(n ast.Node) int {
	for ; n != nil; n = n.Parent() {
		switch n := n.(type) {
		case *ast.Text:
			return n.Segment.Start
		case *Directive:
			return n.offset
		case *Ref:
			return n.offset
		case *ast.FencedCodeBlock:
			if n.Info != nil {
				return n.Info.Segment.Start
			}
		}
		if n.Type() == ast.TypeBlock && n.Lines() != nil && n.Lines().Len() > 0 {
			return n.Lines().At(0).Start
		}
		if c := n.FirstChild(); c != nil && (c.Kind() == ast.KindText || c.Type() == ast.TypeBlock) {
			return Offset(c)
		}
	}
	return 0
}

// HeadingID returns the id in a heading's "{#id}", or "".
func HeadingID(h *ast.Heading) string {
	v, _ := h.AttributeString("id")
	id, _ := v.([]byte)
	return string(id)
}

// PlainText returns the text of a node without markup.
func PlainText(n ast.Node, src []byte) (text string) {
	switch n := n.(type) {
	case *ast.Text:
		if text = string(n.Segment.Value(src)); n.SoftLineBreak() {
			text += " "
		}
	case *ast.String:
		text = string(n.Value)
	case *Ref:
		text = n.Value
	}
	for _, c := range Children(n) {
		text += PlainText(c, src)
	}
	return text
}

// Children returns a node's children.
func Children(n ast.Node) (children []ast.Node) {
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		children = append(children, c)
	}
	return children
}

// Descendants returns all nodes below n, each after its own children.
func Descendants(n ast.Node) (all []ast.Node) {
	for _, child := range Children(n) {
		all = append(all, Descendants(child)...)
		all = append(all, child)
	}
	return all
}

// Replace puts some nodes in the place of n. They may be its children.
func Replace(n ast.Node, with ...ast.Node) {
	parent := n.Parent()
	for _, each := range with {
		parent.InsertBefore(parent, n, each)
	}
	parent.RemoveChild(parent, n)
}
