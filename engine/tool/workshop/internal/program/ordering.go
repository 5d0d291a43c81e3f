package program

import (
	"errors"

	"go.starlark.net/starlark"
)

// This file guards sorted, min and max. They agree with Python, unless they compare sets.

// keyWatcher stands for the argument "key", and remembers the keys that are sets.
type keyWatcher struct {
	key  starlark.Callable // or nil
	sets []starlark.Value
}

func (w *keyWatcher) asArgument() starlark.Tuple {
	return starlark.Tuple{starlark.String("key"), starlark.NewBuiltin("key", w.keyOf)}
}

func (w *keyWatcher) keyOf(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	_ []starlark.Tuple) (value starlark.Value, err error) {
	value = args[0]
	if w.key != nil {
		value, err = starlark.Call(thread, w.key, args, nil)
	}
	if is[*starlark.Set](value) {
		w.sets = append(w.sets, value)
	}
	return value, err
}

// findingExtreme guards min and max.
func findingExtreme(c invocation) (starlark.Value, error) {
	var watcher keyWatcher
	if err := starlark.UnpackArgs(c.Name(), nil, c.kwargs, "key??", &watcher.key); err != nil {
		return nil, err
	}
	c.kwargs = []starlark.Tuple{watcher.asArgument()}
	extreme, err := c.proceed()
	if err != nil {
		return nil, err
	}
	return extreme, checkKeys(watcher.sets...)
}

func sorting(c invocation) (starlark.Value, error) {
	if len(c.args) != 1 {
		return nil, errArguments("sorted")
	}
	var watcher keyWatcher
	var reverse starlark.Value = starlark.False
	err := starlark.UnpackArgs("sorted", nil, c.kwargs, "key??", &watcher.key, "reverse?", &reverse)
	if err != nil {
		return nil, err
	}
	c.kwargs = []starlark.Tuple{watcher.asArgument(), {starlark.String("reverse"), reverse.Truth()}}
	sorted, err := c.proceed()
	if err != nil {
		return nil, err
	}
	// Sets have only a partial order, so the result would depend on the sorting algorithm.
	if len(watcher.sets) > 2 {
		return nil, errors.New("set < set not implemented") // as Starlark words it
	}
	return sorted, checkKeys(watcher.sets...)
}
