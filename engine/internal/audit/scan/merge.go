package scan

// Statements that change a variable's settings without naming them.

var (
	mergeFunction = Pattern(`^(maps\.Copy|Object\.assign|_\.merge|array_merge|array_replace)$`)
	putMethod     = Pattern(`\.(put|[sS]et|setProperty|SetKey|insert)$`)
	keyVariable   = Pattern(`^\$?[a-z]\w*(\.(getKey|[kK]ey|to_s|toString))?$`)
)

// noteMerge records such a statement, if one starts at a token. A copier needs no case here.
func (n *nesting) noteMerge(i int) {
	if !n.at(i).isWord() {
		return
	}
	name, source := n.mergeAt(i)
	if target := n.variables[name]; target != 0 && !source.is("[") && !source.isString() {
		n.noteCopy(&n.Blocks[target], n.at(i), source)
		if shown := n.variables[source.text]; shown != 0 {
			n.Blocks[target].Uses = append(n.Blocks[target].Uses, shown)
		}
	}
}

// mergeAt returns the variable that changes, or "", and the first token of what it takes in. That
// token is empty if the code computes a setting's name.
func (n *nesting) mergeAt(i int) (variable string, source token) {
	name, next := n.at(i).text, n.at(i+1)
	hasComputedKey := func() bool { return keyVariable().MatchString(n.at(i + 2).text) }
	switch {
	case next.is("!") && n.at(i+2).isWord() && copier().MatchString(name): // a.merge! b
		return withoutLastName(name), n.at(i + 2)
	case next.is("|", "+") && n.at(i+2).is("="): // a |= b
		return name, n.at(i + 3)
	case next.is("(") && n.at(i+3).is(",") && mergeFunction().MatchString(name): // maps.Copy(a, b)
		return n.at(i + 2).text, n.at(i + 4)
	case next.is("[") && n.at(i+3).is("]") && n.at(i+4).is("=") && hasComputedKey(): // a[k] = v
		return name, token{}
	case next.is("(") && putMethod().MatchString(name) && hasComputedKey(), // a.put(k, v)
		next.is(")") && putMethod().MatchString(name): // b.forEach(a::put)
		return withoutLastName(name), token{}
	}
	return "", token{}
}
