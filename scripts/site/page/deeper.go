package page

import (
	"slices"

	"github.com/yuin/goldmark/v2/ast"

	"kaenlog/scripts/site/content/markdown"
)

// deeper handles ":::deeper": the lesson ends here, and the sections that follow are optional.
func (l *layout) deeper(n *markdown.Directive) {
	l.addID(n, "going-deeper")
	if h, ok := n.NextSibling().(*ast.Heading); !ok || h.Level != 2 {
		l.errorf(n, ":::deeper must come right before an h2")
	}
}

// MainParts returns the parts before ":::deeper".
func (d *document) MainParts() []*part {
	if i := slices.IndexFunc(d.Parts, func(p *part) bool { return p.Summary != "" }); i >= 0 {
		return d.Parts[:i]
	}
	return d.Parts
}

// Folds returns the parts of each section after ":::deeper".
func (d *document) Folds() (folds [][]*part) {
	for _, p := range d.Parts[len(d.MainParts()):] {
		if p.Summary != "" {
			folds = append(folds, nil)
		}
		folds[len(folds)-1] = append(folds[len(folds)-1], p)
	}
	return folds
}
