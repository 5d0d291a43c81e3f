package markdown

import (
	"bytes"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"
)

// Ref is an inline reference: a value "{{name}}" or a citation "[^name]".
type Ref struct {
	ast.BaseInline
	Citation bool
	Name     string
	Value    string // set by the caller, for PlainText
}

var kindRef = ast.NewNodeKind("Ref")

// Kind implements ast.Node.
func (*Ref) Kind() ast.NodeKind { return kindRef }

// Dump implements ast.Node.
func (r *Ref) Dump([]byte) *ast.NodeDump { return ast.NewNodeDump(r, nil) }

// refParser implements parser.InlineParser for one pair of delimiters.
type refParser struct{ open, close string }

func (p refParser) Trigger() []byte { return []byte{p.open[0]} }

func (p refParser) Parse(_ ast.Node, r text.Reader, _ parser.Context) ast.Node {
	line, _ := r.PeekLine()
	rest, opened := bytes.CutPrefix(line, []byte(p.open))
	name, _, closed := bytes.Cut(rest, []byte(p.close))
	if !opened || !closed {
		return nil
	}
	r.Advance(len(p.open) + len(name) + len(p.close))
	ref := &Ref{Citation: p.open == "[^", Name: string(bytes.TrimSpace(name))}
	ref.Init(ref)
	return ref
}
