package scan

import (
	"slices"
	"strings"
)

// Block keeps the entries of one object together. In code it is a pair of brackets or a variable.
// Elsewhere it is a YAML mapping, a command, or one client's log. Block 0 stands for none.
type Block struct {
	Position
	Document int
	Outer    int // the brackets or the mapping around it

	// The rest is only for code.
	Head         string // what opens it, such as "kafka.Writer{" or "new KafkaProducer("
	LastArgument string // the last name directly within it
	IsVariable   bool
	IsMerge      bool   // it makes one object of its operands or arguments
	IsScope      bool   // it is the body of Kotlin's apply or the like, and adds to its owner
	Name         string // of a variable
	Value        int    // the block that a variable starts as
	Owner        int    // the variable or the expression that it is part of
	Uses         []int  // the variables that it names
	Includes     []int  // the variables that are copied into it, with 0 for a source not shown
}

func (s *scanner) newBlock(b Block, line int) int {
	b.Position, b.Document = Position{s.file, line}, s.document
	s.Blocks = append(s.Blocks, b)
	return len(s.Blocks) - 1
}

var (
	setter = Pattern(`(?i)(^|\.)(put|set|add|with|update|load|insert|append|push)\w*$`)
	logger = Pattern(`(?i)(^|\.)_?(log|logger|logging|slog|console)\.|print(f|ln)?$|errorf$`)
	branch = Pattern(`^[\s}]*(if|else|elif|elsif|unless|switch|case|default|when|match)\b|` +
		`\?\.(let|also) ?\{`)
)

// frame is an open bracket.
type frame struct {
	block       int
	isBody      bool      // it holds statements, and not the parts of a value
	isBranch    bool      // the body of an if or the like
	isScope     bool      // a body in which put(…) needs no receiver
	isCondition bool      // within that of an if, where C and C++ set a value and test the result
	isOptional  bool      // within a conditional operand of a merge
	isMessage   bool      // within a call that logs or prints
	target      int       // the variable that the current statement assigns to
	locals      []string  // the variables that end with it
	hidden      []binding // the variables that its own names hide
}

// nesting follows brackets and variables through the tokens. It works out which object a setting
// belongs to, and never what value a variable has.
type nesting struct {
	*scanner
	tokens    []token
	frames    []frame
	variables map[string]int
	closers   map[int]int  // for the token of each opening bracket, that of the closing one
	merges    map[int]int  // for the first token of each operand of a sum, the sum's block
	optional  map[int]bool // the opening brackets in the conditional operands of merges
	closed    int          // the block that ended last
	branches  map[int]int  // for each line in a branch, the line on which that starts
}

// at returns an empty token beyond either end.
func (n *nesting) at(i int) token {
	if i < 0 || i >= len(n.tokens) {
		return token{}
	}
	return n.tokens[i]
}

func (n *nesting) top() *frame { return &n.frames[len(n.frames)-1] }

// advance takes in one token.
func (n *nesting) advance(i int) {
	t, top := n.at(i), n.top()
	if t.is(";") || t.startsLine && !t.is(".", "{") && !n.at(i-1).is("=", ":=", ".") {
		top.target = 0
	}
	n.noteMerge(i)
	switch {
	case t.is("(", "[", "{"):
		if !t.is("{") || !n.openScope(i) {
			n.open(i)
		}
	case t.is(")", "]", "}") && len(n.frames) > 1:
		n.close()
	case t.is("=", ":=") && top.isBody:
		n.assign(i)
	case t.isWord() && !top.isBody && !n.at(i+1).is("=", ":"):
		n.use(i)
	}
}

// callee returns the index of the name before a bracket, which type arguments may follow.
func (n *nesting) callee(bracket int) int {
	closer := n.at(bracket - 1).text
	if closer == "!" && mergeMethod().MatchString(n.at(bracket-2).text) { // Ruby's merge!(…)
		return bracket - 2
	}
	if closer != ">" && (closer != "]" || !n.at(bracket).is("(")) {
		return bracket - 1
	}
	depth := 0
	for i := bracket - 1; i > bracket-maxValueTokens; i-- {
		if n.at(i).is(">", "]") {
			depth++
		} else if n.at(i).is("<", "[") {
			depth--
		}
		if depth == 0 {
			return i - 1
		}
	}
	return bracket - 1
}

func (n *nesting) open(i int) {
	bracket, outer, callee := n.at(i), n.top(), n.callee(i)
	name, before := n.at(callee), n.at(callee-1)
	f := frame{isBranch: n.startsBranch(name)}
	if bracket.is("{") && name.is(")") && before.is("(") && n.at(i-4).is("new") {
		n.frames = append(n.frames, frame{block: n.closed}) // C#'s new X() { … }
		return
	}
	if bracket.is("{") {
		isTyped := name.isWord() && (!bracket.hasSpace || before.is("new", "&", "=", ":="))
		f.isBody = !isTyped && !name.is("", "=", ":=", ":", ",", "(", "[", "}", "?", "return")
		declares := n.at(i+1).is("val", "var") && n.at(i+2).isWord() // as in Scala's def f = { … }
		f.isBody = declares || f.isBody && n.merges[i] == 0
	}
	b := Block{Outer: outer.block, Head: bracket.text}
	isDeclaration := !name.startsLine &&
		before.is("def", "class", "func", "function", "fn", "fun", "*", ")")
	if name.isWord() && !f.isBody && !isDeclaration {
		b.Head = name.text + bracket.text
		if before.is("new") {
			b.Head = "new " + b.Head
		} else if before.is(".") {
			b.Head = "." + b.Head
		}
	}
	if !f.isBody || before.is(".") { // such as Kotlin's .apply { … }
		b.Owner = n.ownerOf(callee, i)
	}
	f.isCondition = !f.isBody && (name.is("if") || outer.isCondition)
	f.isOptional = outer.isOptional || n.optional[i]
	f.isMessage = !f.isBody && (outer.isMessage || name.isWord() && logger().MatchString(name.text))
	f.block = n.newPart(b, bracket.line)
	if bracket.is("(") && name.isWord() && !isDeclaration {
		n.noteCall(f.block, callee, i)
	}
	n.frames = append(n.frames, f)
}

// newPart adds the block of an expression, which may be the value of a new variable.
func (n *nesting) newPart(b Block, line int) int {
	id := n.newBlock(b, line)
	if owner := &n.Blocks[b.Owner]; b.Owner != 0 && b.Owner == n.top().target && owner.Value == 0 {
		owner.Value = id
	}
	return id
}

func (n *nesting) addUse(block, variable int) {
	if block != 0 && block != variable {
		n.Blocks[block].Uses = append(n.Blocks[block].Uses, variable)
	}
}

func (n *nesting) startsBranch(t token) bool { return n.branches[t.line] == t.line }

func (n *nesting) ownerOf(callee, bracket int) int {
	name, outer := n.at(callee), n.top()
	isSetter := name.isWord() && setter().MatchString(name.text)
	switch merge := max(n.merges[callee], n.merges[bracket]); {
	case merge != 0:
		return merge
	case n.at(callee - 1).is("."):
		return n.closed
	case !outer.isBody && n.Blocks[outer.block].Head != "if(":
		return outer.block
	case outer.target != 0:
		return outer.target
	case name.isWord() && n.at(bracket).is("[") && !name.is("return", "this"):
		return n.variable(name.text)
	case isSetter && strings.Contains(name.text, "."):
		return n.receiver(name.text)
	case strings.HasSuffix(name.text, "conf_set"): // C's rd_kafka_conf_set(conf, …)
		return n.variable(n.at(bracket + 1).text)
	case isSetter, name.is("this"):
		return n.implicitReceiver()
	}
	return n.variables[withoutLastName(name.text)]
}

// implicitReceiver returns the block that a call such as put(…) adds to. A branch is never one.
func (n *nesting) implicitReceiver() int {
	frames := n.frames[max(len(n.frames)-MaxDepth, 0):]
	for _, f := range slices.Backward(frames) {
		if f.isScope {
			return f.block
		}
	}
	for _, f := range slices.Backward(frames) {
		if !f.isBranch {
			return f.block
		}
	}
	return n.top().block
}

func (n *nesting) close() {
	f := *n.top()
	n.frames = n.frames[:len(n.frames)-1]
	n.closed = f.block
	for _, b := range f.hidden {
		n.variables[b.name] = b.variable
	}
	if f.isBranch && len(n.frames) < MaxDepth {
		n.top().locals = append(n.top().locals, f.locals...)
		return
	}
	for _, name := range f.locals {
		delete(n.variables, name)
	}
}

// assignedAt returns the name on the left of an assignment's operator.
func (n *nesting) assignedAt(operator int) token {
	i := operator - 1
	if n.at(i-1).is(",", ":") && !n.at(i).startsLine { // "x, err :=" or "x: Type ="
		i -= 2
	}
	return n.at(i)
}

// assign starts a new object, unless the statement extends the old one, as in x = append(x, y).
func (n *nesting) assign(operator int) {
	name, top := n.assignedAt(operator), n.top()
	if !name.isWord() {
		return
	}
	if n.extends(name.text, operator+1) {
		top.target = n.variable(name.text)
		return
	}
	top.target = n.newBlock(Block{Outer: top.block, IsVariable: true, Name: name.text}, name.line)
	n.variables[name.text] = top.target
	if value := n.sumAt(operator + 1); len(value) == 1 && n.variableOf(value[0]) != 0 {
		source := n.variableOf(value[0])
		n.Blocks[top.target].Uses, n.Blocks[top.target].Value = []int{source}, n.Blocks[source].Value
	}
	if n.at(operator).is(":=") || !name.startsLine {
		top.locals = append(top.locals, name.text)
	}
}

// extends reports whether the value at a token is built from a variable.
func (n *nesting) extends(name string, value int) bool {
	if n.at(value+2).is(name) || withoutLastName(n.at(value).text) == name {
		return true
	}
	for i := n.endOfValue(value, true) - 1; i >= value && n.variables[name] != 0; i-- {
		if n.at(i).is(name) && !n.at(i+1).is("=", ":") {
			return true
		}
	}
	return false
}

func (n *nesting) use(i int) {
	block := n.top().block
	n.Blocks[block].LastArgument = n.at(i).text
	if !n.at(i-1).is("(", "[", "{", ",", "&", "*", "**", "...") {
		return
	}
	o := n.operandAt(i)
	if variable := n.variableOf(o); variable != 0 && n.at(o.end).is(")", "]", "}", ",", "...") {
		n.addUse(block, variable)
	}
}

// variable returns a variable's block. One that was not declared here, such as a parameter, gets a
// block without a line.
func (n *nesting) variable(name string) int {
	if n.variables[name] == 0 {
		top := n.top()
		n.variables[name] = n.newBlock(Block{Outer: top.block, IsVariable: true, Name: name}, 0)
		top.locals = append(top.locals, name)
	}
	return n.variables[name]
}

// receiver returns the variable at the start of a name such as config.Producer.Retry.Max.
func (n *nesting) receiver(name string) int {
	name = withoutLastName(name)
	for n.variables[name] == 0 && endsInField(name) {
		name = withoutLastName(name)
	}
	return n.variable(name)
}

func endsInField(name string) bool {
	dot := strings.LastIndexByte(name, '.')
	return dot > 0 && len(name) < MaxKeyLength && 'A' <= name[dot+1] && name[dot+1] <= 'Z'
}

// LastName returns what follows the last dot.
func LastName(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }

func withoutLastName(name string) string { return name[:max(strings.LastIndexByte(name, '.'), 0)] }

// isConditional reports whether a line may not run although its object exists.
func (n *nesting) isConditional(line, block int) bool {
	for range MaxDepth {
		if n.Blocks[block].Owner == 0 {
			break
		}
		block = n.Blocks[block].Owner
	}
	return !n.top().isCondition && n.branches[line] > n.Blocks[block].Line
}

// findBranches goes by indentation, which works with and without braces.
func findBranches(text string, first int) map[int]int {
	type header struct{ line, indent int }
	var open []header
	branches := map[int]int{}
	for i, line := range strings.Split(text, "\n") {
		if trimmed := strings.TrimSpace(line); trimmed == "" || trimmed == "{" {
			continue
		}
		for len(open) > 0 && open[len(open)-1].indent >= indentOf(line) {
			open = open[:len(open)-1]
		}
		if branch().MatchString(line) && !strings.Contains(line, "default.") {
			open = append(open, header{first + i, indentOf(line)})
		}
		if len(open) > 0 {
			branches[first+i] = open[len(open)-1].line
		}
	}
	return branches
}
