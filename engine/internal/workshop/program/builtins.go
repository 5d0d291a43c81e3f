package program

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// builtins are added to Starlark's own, or replace them.
var builtins = starlark.StringDict{
	"sum":  starlark.NewBuiltin("sum", sum),
	"next": starlark.NewBuiltin("next", next),
	"any":  quantifier("any", true),
	"all":  quantifier("all", false),

	"range":     starlark.NewBuiltin("range", boundedRange),
	"getattr":   starlark.NewBuiltin("getattr", boundedGetattr),
	"print":     printing(universal("print")),
	"fail":      printing(universal("fail")),
	"str":       printing(universal("str")),
	"repr":      printing(universal("repr")),
	"tuple":     makingTuples(universal("tuple")),
	"zip":       makingTuples(universal("zip")),
	"enumerate": makingTuples(universal("enumerate")),

	joinName:      starlark.NewBuiltin(joinName, join),
	formatName:    starlark.NewBuiltin(formatName, format),
	generatorName: starlark.NewBuiltin(generatorName, newGenerator),
}

// universal returns one of Starlark's own functions.
func universal(name string) *starlark.Builtin { return starlark.Universe[name].(*starlark.Builtin) }

func sum(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var items starlark.Iterable
	var total starlark.Value = starlark.MakeInt(0)
	err := starlark.UnpackArgs("sum", args, kwargs, "iterable", &items, "start?", &total)
	if err != nil {
		return nil, err
	}
	for item := range starlark.Elements(items) {
		total, err = starlark.Binary(syntax.PLUS, total, asNumber(item))
		if err != nil {
			return nil, err
		}
	}
	return total, nil
}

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
