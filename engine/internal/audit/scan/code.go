package scan

import (
	"slices"
	"strings"
)

var (
	opensBlock = Pattern(`[{(\[,:=]\s*(#.*|//.*)?$`)

	// codeToken fits the C family and Python. Its group is empty for a comment or a docstring.
	codeToken = Pattern(`(?s:/\*.*?(?:\*/|$)|""".*?"""|'''.*?''')|//.*|#.*|` +
		`("(?:[^"\\\n]|\\.)*"?|'(?:[^'\\\n]|\\.)*'?|[-=]>|[=!<>:]=|-?\w[\w.]*|\S)`)
	numberToken = Pattern(`^-?\d[\d_]*(\.\d+)?[Ll]?$`)
	pairToken   = Pattern(`^"([\w.-]+)=([\w-]+)"$`)
	enumToken   = Pattern(`^(?:Acks|AutoOffsetReset)\.(\w+)$`)

	constants = map[string]string{"true": "true", "True": "true", "Boolean.TRUE": "true",
		"false": "false", "False": "false", "Boolean.FALSE": "false", "Acks.None": "0",
		"Acks.Leader": "1", "Integer.MAX_VALUE": "2147483647", "Int.MAX_VALUE": "2147483647"}
)

// statementLength counts a line of code and those that belong to it, whatever they look like.
func statementLength(lines []string) int {
	first := strings.TrimSpace(lines[0])
	for _, marks := range [][2]string{{"/*", "*/"}, {`"""`, `"""`}} {
		closes := func(line string) bool { return strings.Contains(line, marks[1]) }
		if rest, ok := strings.CutPrefix(first, marks[0]); ok && !closes(rest) {
			if end := slices.IndexFunc(lines[1:], closes); end >= 0 {
				return end + 2
			}
			return len(lines)
		}
	}
	n, indent := 1, indentOf(lines[0])
	if !opensBlock().MatchString(first) || isHeading(first) {
		return n
	}
	for n < len(lines) && (isBlankOrComment(lines[n]) || indentOf(lines[n]) > indent) {
		n++
	}
	return n
}

// isHeading tells "My settings:" from a block of Python.
func isHeading(line string) bool {
	return strings.HasSuffix(line, ":") && (line[0] < 'a' || line[0] > 'z') && line[0] != ')'
}

type token struct {
	text string
	line int
}

func (t token) is(texts ...string) bool { return slices.Contains(texts, t.text) }

func (t token) isString() bool {
	last := len(t.text) - 1
	return last > 0 && (t.text[0] == '"' || t.text[0] == '\'') && t.text[last] == t.text[0]
}

// lookahead is the most tokens that are read after a name, as in NewTopic("t", 3, (short) 1).
const lookahead = 10

// tokenize pads the tokens with empty ones: two before, and lookahead after.
func tokenize(text string, line int) []token {
	tokens, at := make([]token, 2), 0
	for _, match := range codeToken().FindAllStringSubmatchIndex(text, -1) {
		if start := match[2]; start >= 0 {
			line, at = line+strings.Count(text[at:start], "\n"), start
			tokens = append(tokens, token{text[start:match[3]], line})
		}
	}
	return append(tokens, make([]token, lookahead)...)
}

// readCode finds pairs such as put(NAME, VALUE), NAME: VALUE and map[NAME] = VALUE.
func (s *scanner) readCode(text string, first int) {
	s.code.WriteString(text + "\n")
	tokens := tokenize(text, first)
	for i := 2; i < len(tokens)-lookahead; i++ {
		before, name, rest := tokens[i-1], tokens[i], tokens[i+1:]
		s.readNewTopic(tokens[i:])
		e, isConstant := nameOf(name)
		isKey := e.Form == Literal || isConstant
		switch pair := pairToken().FindStringSubmatch(name.text); {
		case pair != nil:
			s.add(Entry{Key: pair[1], Value: pair[2], Form: Literal}, name.line)
			continue
		case before.is("(") && strings.Contains(strings.ToLower(tokens[i-2].text), "get"):
			continue // what follows is a fallback
		case isKey && rest[0].is("]") && rest[1].is("="):
			rest = rest[2:]
		case isKey && rest[0].is(",") && before.is("(", ",", "{"),
			isKey && rest[0].is("to", "->", "=>"),
			rest[0].is(":", "=") && (e.Form == Literal || before.is("(", "{", ",", "")):
			rest = rest[1:]
		default:
			continue
		}
		e.Value, e.IsComputed = valueOf(rest[0], rest[1])
		s.add(e, name.line)
		if rest[0].is("(", "{") {
			continue
		}
		i = len(tokens) - len(rest) // a value is not the next name
	}
}

// readNewTopic reads the replication factor of Java's NewTopic, or of Spring's TopicBuilder.
func (s *scanner) readNewTopic(t []token) {
	if !t[1].is("(") {
		return
	}
	if t[0].is("NewTopic", "TopicBuilder.name") {
		s.topic = unquote(t[2].text)
	}
	switch {
	case t[0].is("NewTopic") && t[7].is("short"):
		t = t[9:]
	case t[0].is("replicas") && s.topic != "" && !t[2].is(")"):
		t = t[2:]
	default:
		return
	}
	value, isComputed := valueOf(t[0], t[1])
	if isComputed {
		value = unknownValue
	}
	s.addOfTopic("replication.factor", value, t[0].line)
}

// nameOf also reports whether the name is one of Java's constants.
func nameOf(t token) (_ Entry, isConstant bool) {
	if t.isString() {
		return Entry{Key: unquote(t.text), Form: Literal}, false
	}
	parts := strings.Split("."+t.text, ".")
	class, name := parts[len(parts)-2], parts[len(parts)-1]
	e := Entry{Key: strings.TrimSuffix(name, "_CONFIG"), Form: Identifier, Side: classSides[class]}
	return e, e.Key != name || strings.HasPrefix(name, "MAX_IN_FLIGHT_")
}

func valueOf(value, next token) (text string, isComputed bool) {
	isLast := next.is(",", ")", "}", "]", ";") ||
		next.line != value.line && !next.is("+", "-", "*", "/", ".", "?", "|", "if")
	switch enum := enumToken().FindStringSubmatch(value.text); {
	case !isLast:
	case value.isString():
		return value.text[1 : len(value.text)-1], false
	case numberToken().MatchString(value.text):
		return strings.TrimRight(strings.ReplaceAll(value.text, "_", ""), "Ll"), false
	case constants[value.text] != "":
		return constants[value.text], false
	case enum != nil:
		return strings.ToLower(enum[1]), false
	}
	return "", true
}
