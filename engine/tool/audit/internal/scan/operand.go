package scan

// The operands of merges. Only their extent and their kind are worked out, never their values.

// operand is a range of tokens: a name or a literal, with the calls and indexes that follow it.
type operand struct{ start, end int }

var mapConstructor = Pattern(`^(new )?([\w.]*\.)?(Properties|dict|(m|mutableM|hashM|linkedM)apOf|` +
	`(Hash|LinkedHash|ConcurrentHash|Tree|Immutable|empty)?Map(\.of\w*|\.empty)?)\(?$`)

// findClosers returns the index of the closing bracket for each opening one. A bracket that never
// closes reaches to the last token.
func findClosers(tokens []token) map[int]int {
	closers := map[int]int{}
	var open []int
	for i, t := range tokens {
		if t.is("(", "[", "{") {
			open = append(open, i)
			closers[i] = len(tokens) - 1
		} else if t.is(")", "]", "}") && len(open) > 0 {
			closers[open[len(open)-1]] = i
			open = open[:len(open)-1]
		}
	}
	return closers
}

// operandAt returns an empty range if no operand starts at a token.
func (n *nesting) operandAt(start int) operand {
	if n.at(start).is("new", "&", "*") {
		start++
	}
	for i := start; ; i++ {
		switch t := n.at(i); {
		case t.is("(", "[", "{") && (i == start || !t.startsLine):
			i = n.closers[i]
		case i == start && (t.isWord() || t.isString()):
		case i > start && (t.is(".") || t.isWord() && n.at(i-1).is(".")):
		case i == start+1 && t.is("<") && !t.hasSpace:
			i = n.endOfTypeArguments(i)
		default:
			return operand{start, i}
		}
	}
}

// endOfTypeArguments returns the index of the ">" before a call's bracket, or else that of the "<".
func (n *nesting) endOfTypeArguments(start int) int {
	for i := start; i < start+maxValueTokens && !n.at(i).is("("); i++ {
		if n.at(i).is(">") && n.at(i+1).is("(") {
			return i
		}
	}
	return start
}

// sumAt returns the operands of an expression such as a + b, a ++ b or a | b.
func (n *nesting) sumAt(start int) (all []operand) {
	for {
		o := n.operandAt(start)
		if o.end == o.start {
			return all
		}
		all = append(all, o)
		switch {
		case n.at(o.end).is("+") && n.at(o.end+1).is("+"):
			start = o.end + 2
		case n.at(o.end).is("+", "|"):
			start = o.end + 1
		default:
			return all
		}
	}
}

// argumentsAt returns the operand at the start of each argument of a call.
func (n *nesting) argumentsAt(bracket int) (all []operand) {
	for i := bracket; i < n.closers[bracket]; i++ {
		if n.at(i).is("(", "[", "{") && i > bracket {
			i = n.closers[i]
		} else if i == bracket || n.at(i).is(",") {
			if o := n.operandAt(i + 1); o.end > o.start {
				all = append(all, o)
			}
		}
	}
	return all
}

// variableOf returns the variable that an operand names, or 0.
func (n *nesting) variableOf(o operand) int {
	if name := n.at(o.start).text; o.end == o.start+1 || conversion().MatchString(name) {
		return n.variables[conversion().ReplaceAllString(name, "")]
	}
	return 0
}

// conversion matches the end of a name such as settings.asJava, which has the same settings.
var conversion = Pattern(`\.(asJava|copy|toMap|toProperties)$`)

// isMap reports whether an operand is plainly a map, and so no string or number.
func (n *nesting) isMap(o operand) bool {
	return n.startsMapLiteral(o.start) || n.holdsMap(n.Blocks[n.variableOf(o)].Value)
}

func (n *nesting) startsMapLiteral(i int) bool {
	first := n.at(i)
	startsWithPair := first.is("[") && n.at(i+2).is(":") || first.is("(") && n.at(i+2).is("->", "to")
	return first.is("{") || startsWithPair || mapConstructor().MatchString(first.text)
}

func (n *nesting) holdsMap(block int) bool {
	b := n.Blocks[block]
	return b.IsMerge || b.Head == "{" || mapConstructor().MatchString(b.Head)
}

func (n *nesting) isLiteral(o operand) bool {
	first := n.at(o.start)
	return first.is("{", "[", "null", "undefined") || first.isString() ||
		numberToken().MatchString(first.text) || mapConstructor().MatchString(first.text)
}

// isShown reports whether the text of an operand has all the settings that it can give.
func (n *nesting) isShown(o operand) bool {
	isPair := func(o operand) bool { return n.at(o.end).is("->", "to", "=>", "=", ":") }
	if !n.at(o.start).is("(") {
		return n.isLiteral(o) || isPair(o)
	}
	return isPair(n.operandAt(o.start+1)) || n.hasLiteralResults(o.start)
}

// hasLiteralResults reports whether an expression in parentheses, such as (tls ? {…} : {}), can
// only give a literal. Its other operands are conditions.
func (n *nesting) hasLiteralResults(bracket int) bool {
	for i := bracket + 1; i < n.closers[bracket]; {
		o := n.operandAt(i)
		next := n.at(o.end)
		isResult := next.is(")", ":", "if", "else", "or", "|", "+") ||
			next.is("?") && n.at(o.end+1).is("?", ":")
		isCondition := n.at(i-1).is("if") || n.at(i).is("if", "else")
		if o.end > o.start && isResult && !isCondition && !n.isLiteral(o) {
			return false
		}
		i = max(o.end, i+1)
	}
	return true
}

// optionalBrackets returns the outermost brackets of a conditional expression that an operand
// encloses or starts, as in (prod ? {…} : {}) or prod && {…}. Other operands have none.
func (n *nesting) optionalBrackets(o operand) (brackets []int) {
	start, isEnclosed := o.start, n.at(o.start).is("(") && n.closers[o.start] == o.end-1
	if isEnclosed {
		start++
	}
	isConditional := false
	for i := start; i < start+maxValueTokens && !n.at(i).is("", ",", ";", ")", "]", "}"); i++ {
		t := n.at(i)
		if t.startsLine && i > start && !isEnclosed && !t.is("?", ":", "&", "else") {
			break
		}
		isConditional = isConditional || t.is("?", "if") || t.is("&") && n.at(i+1).is("&")
		if t.is("(", "[", "{") {
			brackets = append(brackets, i)
			i = n.closers[i]
		}
	}
	if !isConditional {
		return nil
	}
	return brackets
}
