package scan

import (
	"slices"
	"strings"
)

// Code that gives an object settings without naming them. A risky default may then not apply, and
// so must not raise an alarm.

var (
	// These calls merge their arguments: into the receiver, into the result, or into the first one.
	mergeMethod   = Pattern(`(?i)(^|\.)(putAll|update|(deep_?)?merge)$`)
	mapMethod     = Pattern(`(^|\.)(plus|concat|addAll)$`) // which strings and lists have too
	mergeFunction = Pattern(`^(array_merge|array_replace|slices\.Concat|` +
		`([\w.]*\.)?(\w*HashMap|Properties|dict))$`)
	mergeIntoFirst = Pattern(
		`^(maps\.(Copy|Insert)|mergo\.Merge|(Object|_|lodash)\.(assign|extend|merge))$`)

	// These calls read settings from elsewhere: into the receiver, or into the last argument.
	loadMethod   = Pattern(`(?i)(^|\.)(load(FromXML)?|bind|build\w+Properties)$`)
	loadIntoLast = Pattern(`(^|\.)(Bind|Unmarshal\w*|Decode)$`)

	putMethod   = Pattern(`(^|\.)(put|[sS]et|setProperty|SetKey|insert)$`)
	keyVariable = Pattern(`^\$?[a-z]\w*(\.(getKey|[kK]ey|to_s|toString|_1|first|lower|replace))?$`)
)

// include records that an operand is copied into a block. A literal needs no record, because its
// own block has its entries.
func (n *nesting) include(block int, o operand) {
	for _, bracket := range n.optionalBrackets(o) {
		n.optional[bracket] = true
	}
	if o.end > o.start && !n.isShown(o) {
		b := &n.Blocks[block]
		b.Includes = append(b.Includes, n.variableOf(o))
	}
}

// includeHidden records that a block gets settings which the code does not show.
func (n *nesting) includeHidden(block int) {
	if block != 0 {
		b := &n.Blocks[block]
		b.Includes = append(b.Includes, 0)
	}
}

// noteMerge records a merge that starts at a token, unless it is a call.
func (n *nesting) noteMerge(i int) {
	t, before, top := n.at(i), n.at(i-1), n.top()
	isInLiteral := !top.isBody && strings.HasSuffix(n.Blocks[top.block].Head, "{")
	switch {
	case t.is("...", "**") && before.is("(", "{", ","): // { ...a }
		if o := n.operandAt(i + 1); n.at(o.start).is("{") {
			n.addMerge(top.block, []operand{o})
		} else {
			n.include(top.block, o)
		}
	case t.is("...") && before.isWord() && !top.isBody: // f(a...)
		n.include(top.block, operand{i - 1, i})
	case isInLiteral && t.is("for") && !t.startsLine, // { k: v for k, v in a }
		isInLiteral && t.is("[") && n.hasComputedKey(i) && n.at(n.closers[i]+1).is(":"): // { [k]: v }
		n.includeHidden(top.block)
	case t.isWord():
		n.noteUpdate(i)
	}
	startsStatement := t.startsLine && !before.is("+", "|", ".", "*", "&", "new")
	if startsStatement || before.is("=", ":=", "(", ",", "return") {
		n.noteSum(i)
	}
}

// noteUpdate records a statement that merges something into the variable at a token.
func (n *nesting) noteUpdate(i int) {
	name, next := n.at(i).text, n.at(i+1)
	variable, receiver := n.variables[name], n.variables[withoutLastName(name)]
	if !strings.Contains(name, ".") {
		receiver = n.variables["this"]
	}
	isAssignedAt := func(bracket int) bool {
		return n.at(bracket).is("[", "(") && n.hasComputedKey(bracket) &&
			n.at(n.closers[bracket]+1).is("=")
	}
	switch {
	case next.is("!") && n.at(i+2).isWord() && mergeMethod().MatchString(name): // a.merge! b
		n.addMerge(receiver, n.sumAt(i+2))
	case next.is("|", "+") && n.at(i+2).is("="), // a |= b
		next.is("<") && n.at(i+2).is("<") && n.isMap(operand{i, i + 1}): // a << b
		n.addMerge(variable, n.sumAt(i+3))
	case next.is("+") && n.at(i+2).is("+") && n.at(i+3).is("="): // a ++= b
		n.addMerge(variable, n.sumAt(i+4))
	case isAssignedAt(i + 1), n.at(i-1).is("*") && isAssignedAt(i+2): // a[k] = v, (*a)[k] = v
		n.includeHidden(variable)
	case next.is("(") && n.hasComputedKey(i+1) && putMethod().MatchString(name), // a.put(k, v)
		next.is(")") && putMethod().MatchString(name): // b.forEach(a::put)
		n.includeHidden(receiver)
	}
}

func (n *nesting) hasComputedKey(bracket int) bool {
	return keyVariable().MatchString(n.at(bracket + 1).text)
}

// noteSum records a sum of maps that starts at a token. One operand must plainly be a map, because
// the same operators join strings.
func (n *nesting) noteSum(i int) {
	operands := n.sumAt(i)
	if len(operands) < 2 || n.merges[operands[0].start] != 0 ||
		!slices.ContainsFunc(operands, n.isMap) {
		return
	}
	owner := n.top().block
	if n.top().isBody {
		owner = n.top().target
	}
	n.addMerge(owner, operands)
}

// addMerge makes a block for an operator, which owns the literals among its operands.
func (n *nesting) addMerge(owner int, operands []operand) {
	if len(operands) == 0 {
		return
	}
	b := Block{Outer: n.top().block, Owner: owner, IsMerge: true}
	merge := n.newPart(b, n.at(operands[0].start).line)
	for _, o := range operands {
		n.merges[o.start] = merge
		n.include(merge, o)
	}
}

// noteCall records what a call merges or loads, if it is one that does.
func (n *nesting) noteCall(call, callee, bracket int) {
	b, name := &n.Blocks[call], n.at(callee).text
	receiverName := withoutLastName(name)
	receiver := n.variables[receiverName]
	isOnResult := n.at(callee - 1).is(".")
	hasMap := func() bool {
		return n.holdsMap(n.Blocks[receiver].Value) || isOnResult && n.holdsMap(b.Owner) ||
			slices.ContainsFunc(n.argumentsAt(bracket), n.isMap)
	}
	switch {
	case loadIntoLast().MatchString(name):
		if arguments := n.argumentsAt(bracket); len(arguments) > 0 {
			n.includeHidden(n.variableOf(arguments[len(arguments)-1]))
		}
		return
	case loadMethod().MatchString(name):
		n.includeHidden(call)
		return
	case mergeIntoFirst().MatchString(name):
		if first := n.variableOf(n.operandAt(bracket + 1)); first != 0 {
			n.addUse(b.Owner, first)
			b.Owner = first
		}
	case mergeFunction().MatchString(name):
	case mergeMethod().MatchString(name), mapMethod().MatchString(name) && hasMap():
		if receiverName != "" && receiver != b.Owner { // the result is a new object
			b.Includes = []int{receiver}
		} else if isOnResult && !n.holdsMap(b.Owner) { // base().plus(…)
			n.includeHidden(call)
		}
	default:
		return
	}
	b.IsMerge = true
	for _, o := range n.argumentsAt(bracket) {
		n.include(call, o)
	}
}
