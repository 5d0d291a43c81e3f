package program

import (
	"errors"
	"fmt"
	"slices"

	"go.starlark.net/starlark"
)

// iterator is what a generator, enumerate, zip and reversed return. As in Python, it computes each
// item only when that is needed, and yields it only once.
type iterator struct {
	kind   string
	thread *starlark.Thread
	step   *starlark.Builtin
}

// source returns the next item, or nil after the last.
type source func() (starlark.Value, error)

// interruption is the panic with which an error leaves an iterator, because the interpreter's
// loops expect none. Program.execute recovers it.
type interruption struct{ error }

func newIterator(thread *starlark.Thread, kind string, next source) *iterator {
	it := &iterator{kind: kind, thread: thread}
	count := 0
	end := starlark.Value(iteratorEnd{})

	// A step is a call, so that the interpreter gives its errors a line, and counts its depth.
	it.step = starlark.NewBuiltin(kind, func(*starlark.Thread, *starlark.Builtin, starlark.Tuple,
		[]starlark.Tuple) (starlark.Value, error) {
		count++
		switch {
		case next == nil:
			return end, nil
		case thread.CallStackDepth() > maxCallDepth:
			return nil, errTooNested
		case count > maxLength+1:
			return nil, errTooLarge
		}
		item, err := next()
		if item == nil && err == nil {
			next = nil
			return end, nil
		}
		return item, err
	})
	return it
}

// iteratorEnd is what a step returns after the last item.
type iteratorEnd struct{ starlark.NoneType }

func (it *iterator) String() string             { return "<" + it.kind + " object>" }
func (it *iterator) Type() string               { return it.kind }
func (*iterator) Freeze()                       {}
func (*iterator) Truth() starlark.Bool          { return true }
func (it *iterator) Hash() (uint32, error)      { return 0, errors.New("unhashable: " + it.kind) }
func (it *iterator) Iterate() starlark.Iterator { return it }
func (*iterator) Done()                         {}

func (it *iterator) Next(p *starlark.Value) bool {
	item, err := it.next()
	if err != nil {
		panic(interruption{err})
	}
	if item != nil {
		*p = item
	}
	return item != nil
}

func (it *iterator) next() (starlark.Value, error) {
	item, err := starlark.Call(it.thread, it.step, nil, nil)
	if err != nil || is[iteratorEnd](item) {
		return nil, err
	}
	return item, nil
}

// sourceOf reads a collection as Python does. It sees later changes, and prevents none.
func sourceOf(items starlark.Value) (source, error) {
	switch items := items.(type) {
	case *iterator:
		return items.next, nil
	case *view:
		return items.source(false), nil
	case *starlark.Dict, *starlark.Set:
		return keySource(items.(starlark.Sequence), false), nil
	case indexedItems:
		i := -1
		return func() (starlark.Value, error) {
			i++
			return itemAt(items, i), nil
		}, nil
	}
	return nil, fmt.Errorf("%s value is not iterable", items.Type()) // as Starlark words it
}

// indexedItems is a list, a tuple or a range.
type indexedItems interface {
	starlark.Indexable
	starlark.Iterable
}

// itemAt returns nil for an index outside the items.
func itemAt(items indexedItems, i int) starlark.Value {
	if i < 0 || i >= items.Len() {
		return nil
	}
	return items.Index(i)
}

var errKeysChanged = errors.New("keys changed during iteration")

// keySource reads a dict or a set, and fails if it is asked again after their keys have changed.
func keySource(table starlark.Sequence, isBackward bool) source {
	keys := slices.Collect(starlark.Elements(table))
	count := 0
	return func() (starlark.Value, error) {
		if table.Len() != len(keys) {
			return nil, errKeysChanged
		}
		if count == len(keys) {
			return nil, checkStillHas(table, keys...)
		}
		key := keys[count]
		if isBackward {
			key = keys[len(keys)-1-count]
		}
		count++
		return key, checkStillHas(table, key)
	}
}

func checkStillHas(table starlark.Value, keys ...starlark.Value) error {
	for _, key := range keys {
		if isFound, _ := hasKey(table, key); !isFound {
			return errKeysChanged
		}
	}
	return nil
}

// looping returns the hook for what a loop runs over. Starlark would refuse any change to a dict or
// a set in the loop, even one before a "break".
func looping(thread *starlark.Thread) hook {
	return hook{apply: func(items starlark.Value) (starlark.Value, error) {
		if is[*starlark.Dict](items) || is[*starlark.Set](items) {
			return newIterator(thread, "loop", keySource(items.(starlark.Sequence), false)), nil
		}
		return items, nil
	}}
}

func enumerate(thread *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var items starlark.Value
	number := starlark.MakeInt(0)
	err := starlark.UnpackArgs(b.Name(), args, kwargs, "iterable", &items, "start?", &number)
	if err != nil {
		return nil, err
	}
	next, err := sourceOf(items)
	if err != nil {
		return nil, err
	}
	return newIterator(thread, b.Name(), func() (starlark.Value, error) {
		item, err := next()
		if item == nil || err != nil {
			return nil, err
		}
		pair := starlark.Tuple{number, item}
		number = number.Add(starlark.MakeInt(1))
		return checkTuple(pair)
	}), nil
}

func zip(thread *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	if err := starlark.UnpackArgs(b.Name(), nil, kwargs); err != nil {
		return nil, err
	}
	var columns []source
	for _, items := range args {
		next, err := sourceOf(items)
		if err != nil {
			return nil, err
		}
		columns = append(columns, next)
	}
	return newIterator(thread, b.Name(), func() (starlark.Value, error) {
		var row starlark.Tuple
		for _, next := range columns {
			item, err := next()
			if item == nil || err != nil {
				return nil, err
			}
			row = append(row, item)
		}
		if len(row) == 0 {
			return nil, nil
		}
		return checkTuple(row)
	}), nil
}

func reversed(thread *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var items starlark.Value
	if err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 1, &items); err != nil {
		return nil, err
	}
	switch items := items.(type) {
	case *view:
		return newIterator(thread, b.Name(), items.source(true)), nil
	case *starlark.Dict:
		return newIterator(thread, b.Name(), keySource(items, true)), nil
	case indexedItems:
		i := items.Len()
		return newIterator(thread, b.Name(), func() (starlark.Value, error) {
			i--
			return itemAt(items, i), nil
		}), nil
	case starlark.Iterable:
		return nil, errors.New("reversed: " + items.Type() + " is not a list")
	}
	_, err := sourceOf(items)
	return nil, err
}

func next(_ *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var items, otherwise starlark.Value
	err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 1, &items, &otherwise)
	if err != nil {
		return nil, err
	}
	it, isIterator := items.(*iterator)
	if !isIterator {
		return nil, errors.New("next: not a generator")
	}
	item, err := it.next()
	switch {
	case item != nil || err != nil:
		return item, err
	case otherwise == nil:
		return nil, errors.New("next: no item")
	}
	return otherwise, nil
}
