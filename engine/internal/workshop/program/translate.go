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
//	f"order {x:02}"        __join__(["order ", __format__((x), "", __join__(["02"])), ""])
//	sum(x for x in all)    sum([x for x in all])
//	any(x for x in all)    any(__generator__(lambda __yield__: [__yield__((x )) for x in all]))
func translate(source string, l narration.Language) (string, *Error) {
	tokens, err := scan(source, l)
	if err != nil {
		return "", err
	}
	return render(tokens, call{}), nil
}

// call describes the brackets around some tokens. It is zero unless they hold a call's arguments.
type call struct {
	isCall   bool
	function string // "" unless it is a plain name
}

// stopsEarly reports whether the function may leave some of its items alone. Python then never
// computes those, which matters if computing one sends something.
func (c call) stopsEarly() bool {
	return c.function == "any" || c.function == "all" || c.function == "next"
}

// render translates the tokens of a program or of a group.
func render(tokens []token, around call) string {
	var out strings.Builder
	for i, t := range tokens {
		switch {
		case t.kind == group:
			out.WriteString(renderGroup(tokens, i, around))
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

func renderGroup(tokens []token, i int, around call) string {
	t, own := tokens[i], callAt(tokens, i)
	switch {
	case isGenerator(t) && own.isCall:
		return "(" + renderGenerator(t.inner, own.stopsEarly()) + ")"
	case isGenerator(t) && around.isCall && isWholeArgument(tokens, i):
		return renderGenerator(t.inner, around.stopsEarly() && before(tokens, i) < 0)
	}
	return t.text + render(t.inner, own) + t.closer
}

// callAt describes a group.
func callAt(tokens []token, i int) call {
	at := before(tokens, i)
	function := tokenAt(tokens, at)
	isKeyword := function.isOneOf("and", "elif", "else", "for", "if", "in", "is", "lambda", "not",
		"or", "return", "while")
	switch {
	case tokens[i].text != "(" || isKeyword || (function.kind != word && function.kind != group):
		return call{}
	case function.kind == group || tokenAt(tokens, before(tokens, at)).text == ".":
		return call{isCall: true}
	}
	return call{isCall: true, function: function.text}
}

func isWholeArgument(tokens []token, i int) bool {
	return tokenAt(tokens, before(tokens, i)).isOneOf("", ",", "=", "*") &&
		tokenAt(tokens, after(tokens, i)).isOneOf("", ",")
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

func renderGenerator(tokens []token, isLazy bool) string {
	if !isLazy {
		return "[" + render(tokens, call{}) + "]"
	}
	clauses := indexOfFor(tokens)
	return generatorName + "(lambda __yield__: [__yield__((" + render(tokens[:clauses], call{}) +
		")) " + render(tokens[clauses:], call{}) + "])"
}
