package scan

// The scope functions of Kotlin, Groovy, Scala and Ruby, whose body works on their receiver.

var (
	// In the body of these, put(…) needs no receiver.
	scopeWithThis = Pattern(`(^|\.)(apply|run|with|tap|buildMap)$`)
	// These pass the receiver as "it", or under a name.
	scopeWithIt = Pattern(`(^|\.)(also|let|tap)$`)
)

// binding is a name, and the variable that it had before a scope function took it.
type binding struct {
	name     string
	variable int
}

// openScope opens a brace if it starts the body of a scope function, and reports whether it does.
func (n *nesting) openScope(brace int) bool {
	name, outer := n.at(brace-1), n.top()
	isWith := name.is(")") && n.Blocks[n.closed].Head == "with("
	hasThis := isWith || scopeWithThis().MatchString(name.text)
	hasIt := scopeWithIt().MatchString(name.text)
	if !hasThis && !hasIt {
		return false
	}
	holder := outer.block // of the result
	if outer.isBody {
		holder = outer.target
	}
	b := Block{Outer: outer.block, Head: "{", Owner: holder, IsScope: true}
	switch receiver := withoutLastName(name.text); {
	case isWith:
		b.Owner = n.variables[n.Blocks[n.closed].LastArgument]
		if b.Owner == 0 {
			b.Owner = n.closed
		}
	case n.at(brace - 2).is("."):
		b.Owner = n.closed
	case n.variables[receiver] != 0:
		b.Owner = n.variables[receiver]
		n.addUse(holder, b.Owner)
	case receiver != "" && holder != 0: // the result is an object that the code does not show
		b.Owner = n.newBlock(Block{Outer: outer.block, IsVariable: true, Name: receiver}, name.line)
		n.addUse(holder, b.Owner)
	}
	f := frame{block: n.newPart(b, n.at(brace).line), isBody: true, isScope: hasThis,
		isBranch: n.startsBranch(name)}
	if hasThis {
		n.bind(&f, "this")
	}
	if hasIt {
		n.bind(&f, n.parameterAt(brace))
	}
	n.frames = append(n.frames, f)
	return true
}

// parameterAt returns the name in { p -> or { |p|, or else "it".
func (n *nesting) parameterAt(brace int) string {
	switch {
	case n.at(brace + 1).is("|"):
		return n.at(brace + 2).text
	case n.at(brace+2).is("->", "=>"):
		return n.at(brace + 1).text
	}
	return "it"
}

// bind lets a name stand for a frame's block until the frame closes.
func (n *nesting) bind(f *frame, name string) {
	f.hidden = append(f.hidden, binding{name, n.variables[name]})
	n.variables[name] = f.block
}
