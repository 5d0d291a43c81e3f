package program

import (
	"errors"

	"go.starlark.net/starlark"
)

// This file has Python's functions that may stop before their last item: any, all and next.

// generatorName is the function with which a translated program makes a generator.
const generatorName = "__generator__"

// generator is a function that calls its argument with each item, and ends if that fails.
type generator struct{ *starlark.Function }

func (generator) Type() string { return "generator" }

func newGenerator(_ *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var g generator
	err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 1, &g.Function)
	return g, err
}

var errFound = errors.New("found")

// find returns the first item that is wanted, or nil. It computes no later one.
func (g generator) find(thread *starlark.Thread,
	isWanted func(starlark.Value) bool) (found starlark.Value, _ error) {
	yield := starlark.NewBuiltin("yield", func(_ *starlark.Thread, _ *starlark.Builtin,
		args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
		if len(args) == 1 && isWanted(args[0]) {
			found = args[0]
			return nil, errFound
		}
		return starlark.None, nil
	})
	_, err := starlark.Call(thread, g.Function, starlark.Tuple{yield}, nil)
	if found != nil {
		return found, nil
	}
	return nil, err
}

// quantifier returns any or all, which also takes a generator. An item whose truth is the decisive
// one makes that the result.
func quantifier(name string, decisive starlark.Bool) *starlark.Builtin {
	return starlark.NewBuiltin(name, func(thread *starlark.Thread, _ *starlark.Builtin,
		args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
		var items starlark.Value
		if err := starlark.UnpackPositionalArgs(name, args, kwargs, 1, &items); err != nil {
			return nil, err
		}
		g, isGenerator := items.(generator)
		if !isGenerator {
			return universal(name).CallInternal(thread, args, kwargs)
		}
		found, err := g.find(thread, func(item starlark.Value) bool { return item.Truth() == decisive })
		if found == nil {
			return !decisive, err
		}
		return decisive, nil
	})
}

// next takes only a generator that is written as its argument, so it never sees one twice.
func next(thread *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var items, otherwise starlark.Value
	err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 1, &items, &otherwise)
	if err != nil {
		return nil, err
	}
	g, isGenerator := items.(generator)
	if !isGenerator {
		return nil, errors.New("next: not a generator")
	}
	found, err := g.find(thread, func(starlark.Value) bool { return true })
	switch {
	case found != nil || err != nil:
		return found, err
	case otherwise == nil:
		return nil, errors.New("next: no item")
	}
	return otherwise, nil
}
