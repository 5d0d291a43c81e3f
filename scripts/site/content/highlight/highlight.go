// Package highlight colours the code that lessons show.
package highlight

import (
	"fmt"
	"html/template"
	"iter"
	"path"
	"slices"
	"strings"

	"github.com/alecthomas/chroma/v3"
	"github.com/alecthomas/chroma/v3/lexers"
)

// classes maps the few token types that are styled to chroma's usual CSS class names.
var classes = []struct {
	kind  chroma.TokenType
	class string
}{
	{chroma.KeywordType, "kt"},
	{chroma.Keyword, "k"},
	{chroma.NameFunction, "nf"},
	{chroma.NameBuiltin, "nb"},
	{chroma.LiteralString, "s"},
	{chroma.LiteralNumber, "m"},
	{chroma.Comment, "c"},
}

// HTML returns code as HTML, with its tokens in spans. The file's extension is its language.
func HTML(file, code string) (template.HTML, error) {
	tokens, err := tokenise(file, code)
	if err != nil {
		return "", err
	}
	return render(slices.Collect(tokens)), nil
}

// Lines is HTML for each line of the code, with its line break. No span crosses a line.
func Lines(file, code string) (lines []template.HTML, err error) {
	tokens, err := tokenise(file, code)
	if err != nil {
		return nil, err
	}
	for line := range chroma.SplitTokensIntoLines(tokens) {
		lines = append(lines, render(line))
	}
	return lines, nil
}

func tokenise(file, code string) (iter.Seq[chroma.Token], error) {
	lexer := lexers.Get(strings.TrimPrefix(path.Ext(file), "."))
	if lexer == nil {
		return nil, fmt.Errorf("cannot highlight %q: unknown language", file)
	}
	return chroma.Coalesce(lexer).Tokenise(code)
}

func render(tokens []chroma.Token) template.HTML {
	var b strings.Builder
	for _, t := range tokens {
		text := template.HTMLEscapeString(t.Value)
		if class := classOf(t.Type); class != "" && text != "" {
			text = `<span class="` + class + `">` + text + `</span>`
		}
		b.WriteString(text)
	}
	return template.HTML(b.String())
}

func classOf(t chroma.TokenType) string {
	for _, c := range classes {
		if t == c.kind || t.SubCategory() == c.kind || t.Category() == c.kind {
			return c.class
		}
	}
	return ""
}
