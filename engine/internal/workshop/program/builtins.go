package program

import (
	"fmt"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// maxRange bounds a range, because a built-in function can walk through a whole one in one step.
const maxRange = 1_000_000

// builtins are added to Starlark's own, or replace them.
var builtins = starlark.StringDict{
	"sum":   starlark.NewBuiltin("sum", sum),
	"range": starlark.NewBuiltin("range", boundedRange),

	clampName: starlark.NewBuiltin(clampName, clamp),
}

func sum(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var items starlark.Iterable
	var total starlark.Value = starlark.MakeInt(0)
	err := starlark.UnpackArgs("sum", args, kwargs, "iterable", &items, "start?", &total)
	if err != nil {
		return nil, err
	}
	for item := range starlark.Elements(items) {
		total, err = starlark.Binary(syntax.PLUS, total, item)
		if err != nil {
			return nil, err
		}
	}
	return total, nil
}

func boundedRange(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	numbers, err := starlark.Call(thread, starlark.Universe["range"], args, kwargs)
	if err != nil {
		return nil, err
	}
	length := starlark.Len(numbers) // negative if it has overflowed
	if length < 0 || length > maxRange {
		return nil, fmt.Errorf("range is longer than %d", maxRange)
	}
	return numbers, nil
}
