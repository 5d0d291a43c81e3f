package page

import (
	"github.com/yuin/goldmark/ast"

	"kaenlog/scripts/site/markdown"
)

// deeper handles ":::deeper": the lesson ends here, and the sections that follow are optional.
func (l *layout) deeper(n *markdown.Directive) {
	next := n.NextSibling()
	for isAnchor(next) {
		next = next.NextSibling()
	}
	if h, ok := next.(*ast.Heading); !ok || h.Level != 2 {
		l.errorf(n, ":::deeper must come right before an h2")
	}
}

func isAnchor(n ast.Node) bool {
	d, ok := n.(*markdown.Directive)
	return ok && d.Name == "anchor"
}
