package program

import (
	"cmp"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// Starlark's sets keep their items in the order of arrival, and Python's promise no order. This
// file gives them a second order, so that a judge can find a program that relies on the first.
//
// A set is sorted whenever it gains an item. So whatever reads it sees the same order: a loop, pop,
// a built-in function or an unpacking.

const reordersSetsKey = "reorders sets"

// maxReordered bounds the work for each new item. A larger set keeps the order of arrival.
const maxReordered = 200

// UsesSets reports whether the program can make a set.
func (p *Program) UsesSets() bool { return p.own.Has("set") }

// ReorderSets makes a program that runs on a thread keep its sets in descending order.
func ReorderSets(thread *starlark.Thread) { thread.SetLocal(reordersSetsKey, true) }

func reordersSets(thread *starlark.Thread) bool { return thread.Local(reordersSetsKey) != nil }

// fillingSet extends the guard of a call that returns a new set, or adds to its receiver.
func fillingSet(g guard) guard {
	return func(c invocation) (starlark.Value, error) {
		result, err := g(c)
		if err != nil || !reordersSets(c.thread) {
			return result, err
		}
		if result == starlark.None {
			return result, reorder(c.Receiver())
		}
		return result, reorder(result)
	}
}

// reorderingHooks replace those of the operators that can add to a set.
var reorderingHooks = func() starlark.StringDict {
	all := starlark.StringDict{}
	for _, token := range []syntax.Token{syntax.PIPE, syntax.PIPE_EQ, syntax.CIRCUMFLEX,
		syntax.CIRCUMFLEX_EQ} {
		usual := hooks[operatorHook(token)].(*operator)
		do := func(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
			result, err := usual.do(op, x, y)
			if err != nil {
				return nil, err
			}
			return result, reorder(result)
		}
		all[operatorHook(token)] = &operator{op: usual.op, do: do}
	}
	return all
}()

// reorder sorts a set, and leaves any other value alone. It compares the items' texts, because
// items of different types have no order. With the longer text first, larger numbers come first.
func reorder(v starlark.Value) error {
	set, isSet := v.(*starlark.Set)
	if !isSet || set.Len() > maxReordered {
		return nil
	}
	type item struct {
		value starlark.Value
		text  string
	}
	var items []item
	for value := range set.Elements() {
		items = append(items, item{value, value.String()})
	}
	slices.SortStableFunc(items, func(a, b item) int {
		return cmp.Or(len(b.text)-len(a.text), cmp.Compare(b.text, a.text))
	})
	if err := set.Clear(); err != nil {
		return err
	}
	for _, item := range items {
		if err := set.Insert(item.value); err != nil {
			return err
		}
	}
	return nil
}
