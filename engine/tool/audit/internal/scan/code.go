package scan

import (
	"cmp"
	"slices"
	"strings"
)

var (
	opensBlock = Pattern(`[{(\[,:=]\s*(#.*|//.*)?$`)

	importLine = Pattern(`^\s*(import|from \S+ import|package|using|use)\s[^=(]*$`)

	propertyName = Pattern(`^[a-z]+(\.[a-z]+)+$`)
	newTopic     = Pattern(`(NewTopic(\.new)?|TopicBuilder\.name)$`)
	numberToken  = Pattern(`^-?\d[\d_]*(\.\d+)?[Ll]?$`)
	pairToken    = Pattern(`^"([\w.-]+)=([\w-]+)"$`)
	enumToken    = Pattern(
		`^(?::|(?:Confluent\.Kafka\.)?(?:Acks|AutoOffsetReset|OffsetResetStrategy|GroupProtocol)\.)` +
			`(\w+)(?:\.toString\(\)|\.name\(\)\.toLowerCase\(\))?$`)

	// Java takes a group protocol in either case, so any way to get the constant's name will do.
	protocolToken = Pattern(`^GroupProtocol\.(CLASSIC|CONSUMER)\.(name|toString)\b[\w.()]*$`)

	enumAcks  = map[string]string{"None": "0", "Leader": "1"}
	constants = map[string]string{"true": "true", "True": "true", "Boolean.TRUE": "true",
		"false": "false", "False": "false", "Boolean.FALSE": "false",
		"Integer.MAX_VALUE": "2147483647", "Int.MAX_VALUE": "2147483647",
		"int.MaxValue": "2147483647", "math.MaxInt32": "2147483647",
		"Number.MAX_SAFE_INTEGER": "2147483647"}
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
	for n < len(lines) && (isBlankOrComment(lines[n]) || strings.HasPrefix(lines[n], "//") ||
		indentOf(lines[n]) > indent) {
		n++
	}
	return throughClosingBracket(lines, n)
}

// maxUnindented is how many lines a closing bracket may come after the end of an indented block.
const maxUnindented = 60

// throughClosingBracket extends a block that has lost some of its indentation. One that never
// closes is an excerpt, and keeps its length.
func throughClosingBracket(lines []string, length int) int {
	depth := 0
	for i, line := range lines[:min(len(lines), length+maxUnindented)] {
		depth += strings.Count(line, "{") + strings.Count(line, "(")
		depth -= strings.Count(line, "}") + strings.Count(line, ")")
		if i+1 >= length && depth <= 0 {
			return max(i, length) // the closing line may open the next block
		}
	}
	return length
}

// isHeading tells "My settings:" from a block of Python.
func isHeading(line string) bool {
	return strings.HasSuffix(line, ":") && (line[0] < 'a' || line[0] > 'z') && line[0] != ')'
}

// maxValueTokens is the most that are read as one value.
const maxValueTokens = 24

// readCode finds pairs such as put(NAME, VALUE), NAME: VALUE, map[NAME] = VALUE and NAME(VALUE).
func (s *scanner) readCode(text string, first int) {
	tokens, text := tokenize(text, first)
	if len(tokens) == 0 {
		return
	}
	s.Code = append(s.Code, Fragment{Position: Position{s.file, first}, Document: s.document,
		Text: text})
	n := nesting{scanner: s, tokens: tokens, variables: map[string]int{},
		closers: findClosers(tokens), merges: map[int]int{}, optional: map[int]bool{},
		branches: findBranches(text, first),
		frames:   []frame{{block: s.newBlock(Block{}, 0), isBody: true}}}
	n.addFragments(strings.Split(text, "\n"), first)
	for i, t := range tokens {
		n.advance(i)
		switch {
		case t.isString() && n.top().isMessage:
			s.Fragments[t.fragment].Text = ""
		case t.isString(), t.isWord():
			n.readPair(i)
			n.readNewTopic(i)
		}
	}
}

// addFragments makes one of each string, and of each run of words. Imports get none.
func (n *nesting) addFragments(lines []string, first int) {
	isImport, canExtend := false, false
	for i, t := range n.tokens {
		if t.startsLine {
			isImport, canExtend = importLine().MatchString(lines[t.line-first]), false
		}
		isText := !isImport && (t.isWord() || t.is("-"))
		last := len(n.Fragments) - 1
		switch {
		case isText && canExtend && len(n.Fragments[last].Text) < MaxKeyLength:
			if t.hasSpace {
				n.Fragments[last].Text += " "
			}
			n.Fragments[last].Text += t.text
		case isText, isQuote(t.text[0]):
			n.addFragment(t.text, t.line)
		}
		canExtend = isText
		n.tokens[i].fragment = max(len(n.Fragments)-1, 0)
	}
}

func (n *nesting) readPair(i int) {
	before, name, next := n.at(i-1), n.at(i), n.at(i+1)
	e, isKey := nameOf(name)
	e.Block = n.top().block
	startsItem := name.startsLine || before.is("(", "{", ",", ";")
	switch pair := pairToken().FindStringSubmatch(name.text); {
	case pair != nil:
		e.Key, e.Value = pair[1], pair[2]
		n.addOfCode(e, i, i)
	case before.is("(") && strings.Contains(strings.ToLower(n.at(i-2).text), "get"):
		// What follows is a fallback.
	case isKey && next.is("]") && n.at(i+2).is("="):
		n.addWithValue(e, i, i+3)
	case isKey && next.is(",") && before.is("(", ",", "{"),
		isKey && next.is("to", "->", "=>"),
		next.is(":", "=", "=>") && (name.isString() || startsItem):
		if e.Form == Identifier && next.is("=") && strings.Contains(name.text, ".") {
			e.Block = n.receiver(name.text)
		}
		n.addWithValue(e, i, i+2)
	case name.isWord() && next.is("("):
		e.Form, e.Key = Call, name.text
		if receiver := n.variables[withoutLastName(name.text)]; receiver != 0 {
			e.Block = receiver
		} else if before.is(".") {
			e.Block = n.closed
		}
		n.addWithValue(e, i, i+2)
	}
}

// readNewTopic reads the arguments of NewTopic(NAME, PARTITIONS, REPLICAS), and the name that
// Spring's TopicBuilder gets.
func (n *nesting) readNewTopic(i int) {
	if !n.at(i-1).is("(") || !newTopic().MatchString(n.at(i-2).text) {
		return
	}
	for _, key := range []string{"name", "partitions", "replicationFactor"} {
		if n.at(i+1).is("=", ":") {
			return
		}
		end := n.addWithValue(Entry{Key: key, Form: Identifier, Block: n.top().block}, i, i)
		if !n.at(end).is(",") || n.at(end+1).is(")") {
			return
		}
		i = end + 1
	}
}

// addWithValue returns the index of the token after the value.
func (n *nesting) addWithValue(e Entry, name, value int) int {
	isStatement := n.top().isBody || n.at(value-2).is("]") && n.at(value-1).is("=")
	end := n.endOfValue(value, isStatement)
	for i := value; i < end; i++ {
		if n.at(i).isWord() && n.at(i-1).isWord() && i > value {
			e.Value += " "
		}
		e.Value += n.at(i).text[:min(len(n.at(i).text), MaxKeyLength)]
	}
	if end == value+1 && n.at(value).isString() {
		e.Value = e.Value[1 : len(e.Value)-1]
	} else {
		e.Value, e.IsComputed = evaluate(e.Value)
	}
	n.addOfCode(e, name, end-1)
	return end
}

func (n *nesting) addOfCode(e Entry, first, last int) {
	line := n.at(first).line
	e.Position, e.Document = Position{n.file, line}, n.document
	e.FirstFragment, e.LastFragment = n.at(first).fragment, n.at(last).fragment
	e.IsConditional = n.top().isOptional || n.isConditional(line, e.Block)
	n.Entries = append(n.Entries, e)
}

func (n *nesting) endOfValue(start int, isStatement bool) int {
	depth := 0
	for i := start; ; i++ {
		t := n.at(i)
		endsLine := i > start && t.startsLine && !t.is("+", "-", "*", "/", ".", "?", "|", "&")
		if t.is("if") && !isStatement { // Python's conditional expression
			endsLine = false
		}
		switch {
		case t.is(""), i == start+maxValueTokens:
			return i
		case depth == 0 && (endsLine || t.is(",", ";", ")", "]", "}")):
			return i
		case t.is("(", "[", "{"):
			depth++
		case t.is(")", "]", "}"):
			depth--
		}
	}
}

// nameOf also reports whether the name can be the key of a map: a string, or one of Java's
// constants.
func nameOf(t token) (_ Entry, isKey bool) {
	if t.isString() {
		return Entry{Key: unquote(t.text), Form: Literal}, true
	}
	if t.startsLine && propertyName().MatchString(t.text) { // in a here document
		return Entry{Key: t.text, Form: Literal}, false
	}
	parts := strings.Split("."+t.text, ".")
	class, name := parts[len(parts)-2], parts[len(parts)-1]
	key, isConstant := strings.CutSuffix(name, "_CONFIG")
	if isConstant || strings.HasPrefix(name, "MAX_IN_FLIGHT_") {
		key = strings.ReplaceAll(strings.ToLower(key), "_", ".")
		key = strings.Replace(key, "in.sync", "insync", 1)
		return Entry{Key: key, Form: Literal, Side: classSides[class]}, true
	}
	return Entry{Key: t.text, Form: Identifier}, false
}

// evaluate returns the value of a number or a well-known constant, or else the expression.
func evaluate(expression string) (text string, isComputed bool) {
	bare := strings.TrimSuffix(strings.TrimPrefix(expression, "(short)"), ".toShort()")
	bare = strings.TrimSuffix(bare, ".toString()")
	switch enum := enumToken().FindStringSubmatch(expression); {
	case numberToken().MatchString(bare):
		return strings.TrimRight(strings.ReplaceAll(bare, "_", ""), "Ll"), false
	case constants[bare] != "":
		return constants[bare], false
	case protocolToken().MatchString(expression):
		return strings.ToLower(strings.Split(expression, ".")[1]), false
	case enum != nil:
		return cmp.Or(enumAcks[enum[1]], strings.ToLower(enum[1])), false
	}
	return expression, true
}
