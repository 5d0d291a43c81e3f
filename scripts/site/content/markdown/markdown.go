// Package markdown is the course's Markdown dialect: CommonMark with tables, task lists, heading
// ids, directives (":::name argument"), values ("{{path}}") and citations ("[^key]"). It knows
// their syntax only; package page gives them meaning.
package markdown

import (
	"html/template"
	"io"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	east "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"
	"github.com/yuin/goldmark/v2/util"
)

// dialect lists CommonMark's parsers itself to leave out setext headings: in a predict directive,
// a line of dashes starts the explanation.
var dialect = parser.New(
	parser.WithDefaultParsers(false),
	parser.WithBlockParsers(
		util.Prioritized[parser.BlockParser](directiveParser{}, 50),
		util.Prioritized(parser.NewThematicBreakParser(), 200),
		util.Prioritized(parser.NewListParser(), 300),
		util.Prioritized(parser.NewListItemParser(), 400),
		util.Prioritized(parser.NewCodeBlockParser(), 500),
		util.Prioritized(parser.NewATXHeadingParser(parser.WithAttribute()), 600),
		util.Prioritized(parser.NewFencedCodeBlockParser(), 700),
		util.Prioritized(parser.NewBlockquoteParser(), 800),
		util.Prioritized(parser.NewHTMLBlockParser(), 900),
		util.Prioritized(parser.NewParagraphParser(), 1000),
	),
	parser.WithInlineParsers(
		util.Prioritized[parser.InlineParser](refParser{"{{", "}}"}, 50),
		util.Prioritized[parser.InlineParser](refParser{"[^", "]"}, 50),
		util.Prioritized(parser.NewCodeSpanParser(), 100),
		util.Prioritized(parser.NewLinkParser(), 200),
		util.Prioritized(parser.NewAutoLinkParser(), 300),
		util.Prioritized(parser.NewRawHTMLParser(), 400),
		util.Prioritized(parser.NewEmphasisParser(), 500),
	),
	parser.WithParagraphTransformers(util.Prioritized(parser.LinkReferenceParagraphTransformer, 100)),
	parser.WithExtensions(extension.NewTableParser(), extension.NewTaskListItemParser()),
)

var htmlRenderer = html.New(html.WithNodeRenderers(map[ast.NodeKind]html.NodeRenderer{
	ast.KindCodeSpan:  html.NodeRendererFunc(writeSetHTML),
	ast.KindCodeBlock: html.NodeRendererFunc(writeSetHTML),
	east.KindTable:    html.NodeRendererFunc(writeSetHTML),
	kindRef:           html.NodeRendererFunc(writeSetHTML),
}))

// Parse returns the syntax tree of src.
func Parse(src []byte) ast.Node { return dialect.Parse(src) }

// Render returns the HTML of some nodes. Code, tables and refs need SetHTML first.
func Render(src []byte, nodes ...ast.Node) template.HTML {
	var b strings.Builder
	for _, n := range nodes {
		_ = htmlRenderer.Render(&b, src, n) // writing to memory cannot fail
	}
	return template.HTML(b.String())
}

// SetHTML sets what Render writes for a code span, code block, table or Ref.
func SetHTML(n ast.Node, html template.HTML) { SetAttribute(n, "html", string(html)) }

func writeSetHTML(w io.Writer, src []byte, n ast.Node, entering bool, _ renderer.Context) (
	ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	_, err := io.WriteString(w, attribute(n, "html", src))
	return ast.WalkSkipChildren, err
}

// Literal returns a value for a node's text or destination, in which nothing is an escape.
func Literal(s string) text.SingleLineValue {
	return text.NewSingleLineValueFromString(s, text.IdentityDecoder)
}

// SetAttribute sets a node's attribute to a literal value.
func SetAttribute(n ast.Node, name, value string) {
	n.SetAttribute(name, text.NewMultiLineValueFromString(value, text.IdentityDecoder))
}

func attribute(n ast.Node, name string, src []byte) string {
	value, _ := n.Attribute(name)
	return value.Value(src)
}

// Offset returns the byte at which a node starts, or else that of its nearest ancestor.
func Offset(n ast.Node) int {
	for ; n != nil; n = n.Parent() {
		if n.Pos() >= 0 {
			return n.Pos()
		}
	}
	return 0
}

// HeadingID returns the id in a heading's "{#id}", or "".
func HeadingID(h *ast.Heading, src []byte) string { return attribute(h, "id", src) }

// PlainText returns the text of a node without markup.
func PlainText(n ast.Node, src []byte) (text string) {
	switch n := n.(type) {
	case *ast.Text:
		text = n.Value.Value(src)
		if n.SoftLineBreak() {
			text += " "
		}
	case *ast.CodeSpan:
		text = n.Value.Value(src)
	case *Ref:
		text = n.Value
	}
	for _, c := range Children(n) {
		text += PlainText(c, src)
	}
	return text
}

// BodyRows returns a table's rows, without its header.
func BodyRows(table ast.Node) []ast.Node {
	if body, ok := table.LastChild().(*east.TableBody); ok {
		return Children(body)
	}
	return nil
}

// IsChecked reports whether a list item begins with "[x]".
func IsChecked(item ast.Node) bool {
	status, _ := extension.TaskStatusOf(item)
	return status == extension.TaskStatusCompleted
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
		parent.InsertBefore(n, each)
	}
	parent.RemoveChild(n)
}
