// Package highlight colours the code that lessons show.
package highlight

import (
	"fmt"
	"html/template"
	"path"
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
	lexer := lexers.Get(strings.TrimPrefix(path.Ext(file), "."))
	if lexer == nil {
		return "", fmt.Errorf("cannot highlight %q: unknown language", file)
	}
	tokens, err := chroma.Coalesce(lexer).Tokenise(code)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	for t := range tokens {
		text := template.HTMLEscapeString(t.Value)
		if class := classOf(t.Type); class != "" {
			text = `<span class="` + class + `">` + text + `</span>`
		}
		b.WriteString(text)
	}
	return template.HTML(b.String()), nil
}

func classOf(t chroma.TokenType) string {
	for _, c := range classes {
		if t == c.kind || t.SubCategory() == c.kind || t.Category() == c.kind {
			return c.class
		}
	}
	return ""
}
