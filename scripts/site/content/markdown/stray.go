package markdown

import (
	"fmt"
	"regexp"

	"github.com/yuin/goldmark/v2/ast"
)

// markup matches an escaped character, or markup that the parser left as text.
var markup = regexp.MustCompile("\\\\[!-/:-@\\[-`{-~]|[{}]+|\\*+|`|[\\[\\]]\\s*[(^]?")

var syntaxHints = map[byte]string{
	'{': "a value is {{demo:section.line.value}}", '}': "a value is {{demo:section.line.value}}",
	'*': "bold text is **text**, with no space inside the asterisks",
	'`': "code is `text`", '[': "a link is [text](page#id), and a citation [^key]",
	']': "a link is [text](page#id), with nothing between ] and (",
}

// CheckStray finds the first malformed markup in a paragraph, heading or table cell, which a reader
// would otherwise see as typed. It returns its offset in src with the error. Code is not checked.
func CheckStray(block ast.Node, src []byte) (int, error) {
	var text []byte
	var offsets []int // of each byte of text
	_ = ast.Walk(block, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		t, isText := n.(*ast.Text)
		if isText && entering {
			for i, c := range t.Value.Bytes(src) {
				text, offsets = append(text, c), append(offsets, t.Pos()+i)
			}
		} else if !isText || t.SoftLineBreak() || t.HardLineBreak() {
			text, offsets = append(text, 0), append(offsets, 0) // no match spans this boundary
		}
		return ast.WalkContinue, nil
	})
	for _, m := range markup.FindAllIndex(text, -1) {
		if mark := text[m[0]:m[1]]; mark[0] != '\\' {
			return offsets[m[0]], fmt.Errorf("stray %q: %s; escape a literal one with a backslash", mark,
				syntaxHints[mark[0]])
		}
	}
	return 0, nil
}
