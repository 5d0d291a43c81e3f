package program

import (
	"slices"
	"strings"

	"kaenlog/engine/internal/text/narration"
)

// translate turns everyday Python into Starlark. Each line keeps its number, and each comment and
// each string but an f-string keeps its text.
//
//	x is None              x == None
//	x is True              x == __is__True
//	f"order {x:02}"        __join__(["order ", __format__((x), "", __join__(["02"])), ""])
//	sum(x for x in all)    sum(__generator__([x for x in all]))
func translate(source string, l narration.Language) (string, *Error) {
	tokens, err := scan(source, l)
	if err != nil {
		return "", err
	}
	return render(tokens), nil
}

// identityMark tells rewrite that a comparison with True or False was written with "is".
const identityMark = "__is__"

// render translates the tokens of a program or of a group.
func render(tokens []token) string {
	var out strings.Builder
	for i, t := range tokens {
		switch {
		case isGenerator(t):
			out.WriteString("(" + generatorMark + "([" + render(t.inner) + "]))")
		case t.kind == group:
			out.WriteString(t.text + render(t.inner) + t.closer)
		case t.isOneOf("True", "False") && isBesideIs(tokens, i):
			out.WriteString(identityMark + t.text)
		case t.text == "is" && comparesWithConstant(tokens, i):
			if tokenAt(tokens, after(tokens, i)).text == "not" {
				out.WriteString("!=")
			} else {
				out.WriteString("==")
			}
		case t.text == "not" && comparesWithConstant(tokens, before(tokens, i)): // it is in the "!="
		default:
			out.WriteString(t.text)
		}
	}
	return out.String()
}

// before returns the index of the nearest earlier token that is not blank, or a negative one.
func before(tokens []token, i int) int {
	for i--; i >= 0 && tokens[i].kind == blank; {
		i--
	}
	return i
}

// after is like before. Its result may be beyond the tokens.
func after(tokens []token, i int) int {
	for i++; i < len(tokens) && tokens[i].kind == blank; {
		i++
	}
	return i
}

// tokenAt returns an empty blank for an index outside the tokens.
func tokenAt(tokens []token, i int) token {
	if i < 0 || i >= len(tokens) {
		return token{}
	}
	return tokens[i]
}

func (t token) isOneOf(texts ...string) bool { return slices.Contains(texts, t.text) }

// comparesWithConstant reports whether a token is an "is" that means the same as Starlark's "==".
func comparesWithConstant(tokens []token, i int) bool {
	if tokenAt(tokens, i).text != "is" {
		return false
	}
	right := after(tokens, i)
	if tokenAt(tokens, right).text == "not" {
		right = after(tokens, right)
	}
	return tokenAt(tokens, right).isOneOf("None", "True", "False") ||
		tokenAt(tokens, before(tokens, i)).isOneOf("None", "True", "False")
}

func isBesideIs(tokens []token, i int) bool {
	left := before(tokens, i)
	if tokenAt(tokens, left).text == "not" {
		left = before(tokens, left)
	}
	return tokenAt(tokens, left).text == "is" || tokenAt(tokens, after(tokens, i)).text == "is"
}

// indexOfFor returns where a generator's clauses begin, or -1.
func indexOfFor(tokens []token) int {
	return slices.IndexFunc(tokens, func(t token) bool { return t.text == "for" })
}

func isGenerator(t token) bool {
	clauses := indexOfFor(t.inner)
	return t.text == "(" && t.closer == ")" && before(t.inner, clauses) >= 0 &&
		!slices.ContainsFunc(t.inner[:clauses], func(t token) bool { return t.text == "," })
}
