package program

import (
	"errors"
	"slices"

	"go.starlark.net/starlark"
)

// In Python, True equals 1 and False equals 0, also inside other values and as keys. In Starlark
// they differ. Values that are equal only in Python are "twins", and a program stops where a pair
// of twins would change a result.

var errTwins = errors.New("a bool is compared with its number")

// asNumber returns 1 for True and 0 for False, as Python takes them, and any other value unchanged.
func asNumber(v starlark.Value) starlark.Value {
	switch v {
	case starlark.True:
		return starlark.MakeInt(1)
	case starlark.False:
		return starlark.MakeInt(0)
	}
	return v
}

// mayHaveTwin is false of most values, which then need no check.
func mayHaveTwin(v starlark.Value) bool {
	switch v := v.(type) {
	case starlark.Int, starlark.Float:
		n, _ := starlark.AsFloat(v)
		return n == 0 || n == 1
	case starlark.Tuple:
		if slices.ContainsFunc(v, mayHaveTwin) {
			return true
		}
	case starlark.Bool, *starlark.List, *starlark.Dict, *starlark.Set, *view, *starlark.Builtin:
		return true
	}
	return false
}

// equal is "==". It returns errTwins for twins.
func equal(x, y starlark.Value) (bool, error) {
	isEqual, err := starlark.Equal(x, y)
	if isEqual || err != nil || !mayHaveTwin(x) || !isEqualInPython(x, y, starlark.CompareLimit) {
		return isEqual, err
	}
	if is[*view](x) || is[*view](y) || is[*starlark.Builtin](x) { // no bool need be the cause
		return true, nil
	}
	return false, errTwins
}

// isEqualInPython assumes that whatever lies beyond the depth is equal.
func isEqualInPython(x, y starlark.Value, depth int) bool {
	if depth == 0 {
		return true
	}
	if isSetLike(x) && isSetLike(y) {
		return haveSameItems(x.(starlark.Sequence), y.(starlark.Sequence), depth-1)
	}
	x, y = asNumber(x), asNumber(y)
	if x.Type() == y.Type() {
		switch x := x.(type) {
		case starlark.Tuple, *starlark.List:
			return haveSameOrder(x.(starlark.Indexable), y.(starlark.Indexable), depth-1)
		case *starlark.Dict:
			return haveSameEntries(x, y.(*starlark.Dict), depth-1)
		case *starlark.Builtin:
			other := y.(*starlark.Builtin)
			return x.Name() == other.Name() && x.Receiver() == other.Receiver()
		}
	}
	isEqual, _ := starlark.EqualDepth(x, y, depth) // what is left has no items
	return isEqual
}

func isSetLike(v starlark.Value) bool {
	w, isView := v.(*view)
	return is[*starlark.Set](v) || (isView && w.part != "values")
}

func haveSameOrder(x, y starlark.Indexable, depth int) bool {
	if x.Len() != y.Len() {
		return false
	}
	for i := range x.Len() {
		if !isEqualInPython(x.Index(i), y.Index(i), depth) {
			return false
		}
	}
	return true
}

func haveSameItems(x, y starlark.Sequence, depth int) bool {
	if x.Len() != y.Len() {
		return false
	}
	for item := range starlark.Elements(x) {
		if findInPython(y, item, depth) == nil {
			return false
		}
	}
	return true
}

func haveSameEntries(x, y *starlark.Dict, depth int) bool {
	if x.Len() != y.Len() {
		return false
	}
	for key, value := range x.Entries() {
		otherKey := findInPython(y, key, depth)
		if otherKey == nil {
			return false
		}
		otherValue, _, _ := y.Get(otherKey) // it is there
		if !isEqualInPython(value, otherValue, depth) {
			return false
		}
	}
	return true
}

// findInPython returns an item or a key that equals the wanted one in Python, or nil.
func findInPython(items starlark.Iterable, wanted starlark.Value, depth int) starlark.Value {
	if isFound, _ := hasKey(items, wanted); isFound {
		return wanted
	}
	for item := range starlark.Elements(items) {
		if isEqualInPython(item, wanted, depth) {
			return item
		}
	}
	return nil
}

// hasKey is false for anything but a dict or a set.
func hasKey(table, key starlark.Value) (isFound bool, err error) {
	switch table := table.(type) {
	case *starlark.Dict:
		_, isFound, err = table.Get(key)
	case *starlark.Set:
		isFound, err = table.Has(key)
	}
	return isFound, err
}

// checkKey must precede each use of a key in a dict or a set.
func checkKey(table starlark.Iterable, key starlark.Value) error {
	if !mayHaveTwin(key) {
		return nil
	}
	if isFound, err := hasKey(table, key); isFound || err != nil {
		return err
	}
	keyHasBool := hasBool(key)
	for other := range starlark.Elements(table) {
		if (keyHasBool || hasBool(other)) && isEqualInPython(other, key, starlark.CompareLimit) {
			return errTwins
		}
	}
	return nil
}

// hasBool is true of at least one of two keys that are twins.
func hasBool(key starlark.Value) bool {
	tuple, _ := key.(starlark.Tuple)
	return is[starlark.Bool](key) || slices.ContainsFunc(tuple, hasBool)
}

// checkKeys returns errTwins if there are twins among all the keys of some dicts or sets.
func checkKeys(tables ...starlark.Value) error {
	var seen starlark.Dict
	for _, table := range tables {
		for key := range starlark.Elements(table.(starlark.Iterable)) {
			if !mayHaveTwin(key) {
				continue
			}
			plain := withoutBools(key)
			earlier, isFound, err := seen.Get(plain)
			if isFound {
				_, err = equal(earlier, key)
			}
			if err = errors.Join(err, seen.SetKey(plain, key)); err != nil {
				return err
			}
		}
	}
	return nil
}

func withoutBools(key starlark.Value) starlark.Value {
	tuple, isTuple := key.(starlark.Tuple)
	if !isTuple {
		return asNumber(key)
	}
	plain := make(starlark.Tuple, len(tuple))
	for i, item := range tuple {
		plain[i] = withoutBools(item)
	}
	return plain
}

// makingKeys guards a function that returns a new dict or set.
func makingKeys(c invocation) (starlark.Value, error) {
	table, err := c.proceed()
	if err != nil {
		return nil, err
	}
	return table, checkKeys(table)
}

// keyed stands for a dict, only until one of its keys has been read or set.
type keyed struct{ *starlark.Dict }

func (d keyed) Get(key starlark.Value) (starlark.Value, bool, error) {
	if err := checkKey(d.Dict, key); err != nil {
		return nil, false, err
	}
	return d.Dict.Get(key)
}

func (d keyed) SetKey(key, value starlark.Value) error {
	if err := checkKey(d.Dict, key); err != nil {
		return err
	}
	return d.Dict.SetKey(key, value)
}
