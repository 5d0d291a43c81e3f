package scan

// The functions of a file that return a map literal. A call of one tells a merge from a sum of
// strings.

// findMapFunctions returns their names. It runs before the rest, since a call may come first.
func (n *nesting) findMapFunctions() map[string]bool {
	found, locals, function := map[string]bool{}, map[string]bool{}, ""
	for i, t := range n.tokens {
		switch next := n.at(i + 1); {
		case t.is("def", "fun") && next.isWord():
			function, locals = LastName(next.text), map[string]bool{}
			found[function] = found[function] || n.isDefinedAsMap(i+1)
		case t.is("=") && n.startsMapLiteral(i+1):
			locals[n.assignedAt(i).text] = true
		case t.is("return") && function != "":
			isLocal := locals[next.text] && n.operandAt(i+1).end == i+2
			isMap := (isLocal || n.startsMapLiteral(i+1)) && len(n.sumAt(i+1)) == 1
			found[function] = found[function] || isMap
		}
	}
	return found
}

// isDefinedAsMap reports whether a function's header goes on with "=" and one map literal. A brace
// after the "=" starts a body.
func (n *nesting) isDefinedAsMap(name int) bool {
	start := name + 1
	if n.at(start).is("(") {
		start = n.closers[start] + 1
	}
	for i := start; i < start+maxValueTokens && !n.at(i).startsLine && !n.at(i).is("{"); i++ {
		if n.at(i).is("=") {
			return !n.at(i+1).is("{") && n.startsMapLiteral(i+1) && len(n.sumAt(i+1)) == 1
		}
	}
	return false
}

// callsMapFunction reports whether a token starts a call of a map function, and what follows takes
// no single value out of its result. In Scala, a call needs no brackets.
func (n *nesting) callsMapFunction(callee int) bool {
	name, end := n.at(callee).text, callee+1
	if !n.mapFunctions[LastName(name)] {
		return false
	}
	if n.at(end).is("(") {
		end = n.closers[end] + 1
	} else if n.variables[name] != 0 {
		return false
	}
	method := n.at(end + 1).text
	isMerged := mergeMethod().MatchString(method) || mapMethod().MatchString(method)
	takesValue := n.at(end).is("[") || n.at(end).is(".") && !isMerged
	return !takesValue
}

func (n *nesting) allCallMapFunctions(operands []operand) bool {
	for _, o := range operands {
		if !n.callsMapFunction(o.start) {
			return false
		}
	}
	return true
}
