package markdown

import (
	"bytes"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// Directive is a line ":::name argument". The children of one of the containers are the blocks up
// to a line ":::".
type Directive struct {
	ast.BaseBlock
	Name, Arg string
	Unclosed  bool // a container that lacks its closing line
}

var containers = []string{
	"quiz", "predict", "note", "guide", "answer", "exercise", "incident", "code", "demos", "tools",
	"level", "downloads", "excerpt",
}

var kindDirective = ast.NewNodeKind("Directive")

// Kind implements ast.Node.
func (*Directive) Kind() ast.NodeKind { return kindDirective }

// Dump implements ast.Node.
func (d *Directive) Dump([]byte) *ast.NodeDump { return ast.NewNodeDump(d, nil) }

// directiveParser implements parser.BlockParser. It accepts any name, so that a misspelt directive
// becomes an error and not a paragraph.
type directiveParser struct{}

func (directiveParser) Trigger() []byte                             { return []byte{':'} }
func (directiveParser) Close(ast.Node, text.Reader, parser.Context) {}
func (directiveParser) CanInterruptParagraph() bool                 { return true }
func (directiveParser) CanAcceptIndentedLine() bool                 { return false }

func (directiveParser) Open(_ ast.Node, r text.Reader, _ parser.Context) (ast.Node, parser.State) {
	line, _ := r.PeekLine()
	rest, ok := bytes.CutPrefix(line, []byte(":::"))
	if !ok {
		return nil, parser.NoChildren
	}
	name, arg, _ := strings.Cut(strings.TrimSpace(string(rest)), " ")
	r.AdvanceToEOL()
	d := &Directive{Name: name, Arg: strings.TrimSpace(arg)}
	d.Init(d)
	d.Unclosed = slices.Contains(containers, name)
	if d.Unclosed {
		return d, parser.HasChildren
	}
	return d, parser.NoChildren
}

func (directiveParser) Continue(n ast.Node, r text.Reader, _ parser.Context) parser.State {
	d := n.(*Directive)
	if !d.Unclosed {
		return parser.Close
	}
	if line, _ := r.PeekLine(); string(bytes.TrimSpace(line)) != ":::" {
		return parser.Continue | parser.HasChildren
	}
	r.AdvanceToEOL()
	d.Unclosed = false
	return parser.Close
}
