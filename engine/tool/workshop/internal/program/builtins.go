package program

import (
	"errors"
	"math"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// builtins has every function that a program may use. Each is Starlark's own only if that behaves
// as Python's does.
var builtins = starlark.StringDict{
	"abs":       universal("abs"),
	"all":       universal("all"),
	"any":       universal("any"),
	"bool":      types["bool"],
	"bytes":     types["bytes"],
	"chr":       around(universal("chr"), character),
	"dict":      types["dict"],
	"enumerate": types["enumerate"],
	"fail":      around(universal("fail"), printing),
	"float":     types["float"],
	"getattr":   around(universal("getattr"), lookingUpAttribute),
	"hasattr":   around(universal("hasattr"), lookingUpAttribute),
	"int":       types["int"],
	"len":       around(universal("len"), length),
	"list":      types["list"],
	"max":       around(universal("max"), findingExtreme),
	"min":       around(universal("min"), findingExtreme),
	"next":      starlark.NewBuiltin("next", next),
	"ord":       universal("ord"),
	"print":     around(universal("print"), printing),
	"range":     types["range"],
	"repr":      around(universal("repr"), writing(reprOf)),
	"reversed":  types["reversed"],
	"set":       types["set"],
	"sorted":    around(universal("sorted"), sorting),
	"str":       types["string"],
	"sum":       starlark.NewBuiltin("sum", sum),
	"tuple":     types["tuple"],
	"type":      starlark.NewBuiltin("type", typeOf),
	"zip":       types["zip"],
}

// types has the functions that are also types in Python, under the type's name in Starlark.
var types = starlark.StringDict{
	"bool":      universal("bool"),
	"bytes":     around(universal("bytes"), makingBytes),
	"dict":      around(universal("dict"), makingKeys),
	"enumerate": starlark.NewBuiltin("enumerate", enumerate),
	"float":     around(universal("float"), makingFloat),
	"int":       around(universal("int"), makingInt),
	"list":      universal("list"),
	"range":     around(universal("range"), boundedRange),
	"reversed":  starlark.NewBuiltin("reversed", reversed),
	"set":       around(universal("set"), fillingSet(makingKeys)),
	"string":    around(universal("str"), writing(strOf)),
	"tuple":     around(universal("tuple"), makingTuple),
	"zip":       starlark.NewBuiltin("zip", zip),
}

// universal returns one of Starlark's own functions.
func universal(name string) *starlark.Builtin { return starlark.Universe[name].(*starlark.Builtin) }

// invocation is a call of one of Starlark's functions or methods, which has not been made yet.
type invocation struct {
	*starlark.Builtin
	thread *starlark.Thread
	args   starlark.Tuple
	kwargs []starlark.Tuple
}

func (c invocation) proceed() (starlark.Value, error) {
	return c.CallInternal(c.thread, c.args, c.kwargs)
}

// arg returns nil for a positional argument that was left out.
func (c invocation) arg(i int) starlark.Value {
	if i >= len(c.args) {
		return nil
	}
	return c.args[i]
}

// A guard takes over a call, and returns Python's result or an error.
type guard func(invocation) (starlark.Value, error)

// around returns a function whose calls go through a guard.
func around(b *starlark.Builtin, g guard) *starlark.Builtin {
	guarded := starlark.NewBuiltin(b.Name(), func(thread *starlark.Thread, _ *starlark.Builtin,
		args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
		return g(invocation{b, thread, args, kwargs})
	})
	return guarded.BindReceiver(b.Receiver())
}

func is[T any](v starlark.Value) bool {
	_, ok := v.(T)
	return ok
}

// errArguments is for a call that Starlark would accept, and Python would not.
func errArguments(function string) error {
	return errors.New(function + ": Python refuses these arguments")
}

func length(c invocation) (starlark.Value, error) {
	size, err := c.proceed()
	if text, isString := c.arg(0).(starlark.String); isString && err == nil {
		return starlark.MakeInt(utf8.RuneCountInString(string(text))), nil
	}
	return size, err
}

func character(c invocation) (starlark.Value, error) {
	if code, isInt := c.arg(0).(starlark.Int); isInt {
		if n, err := starlark.AsInt32(code); err == nil && utf16.IsSurrogate(rune(n)) {
			return nil, errUnusualCharacter("chr", rune(n))
		}
	}
	return c.proceed()
}

func makingBytes(c invocation) (starlark.Value, error) {
	if is[starlark.String](c.arg(0)) {
		return nil, errors.New("bytes: got a string")
	}
	return c.proceed()
}

func makingInt(c invocation) (starlark.Value, error) {
	if len(c.args) == 0 && len(c.kwargs) > 0 {
		return nil, errArguments("int")
	}
	return c.proceed()
}

func makingFloat(c invocation) (starlark.Value, error) {
	if text, _ := starlark.AsString(c.arg(0)); strings.ContainsAny(text, "xX") { // hexadecimal
		return nil, errArguments("float")
	}
	return withoutNaN(c.proceed())
}

func sum(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var items starlark.Iterable
	var total starlark.Value = starlark.MakeInt(0)
	err := starlark.UnpackArgs("sum", args, kwargs, "iterable", &items, "start?", &total)
	if err != nil {
		return nil, err
	}
	if len(args) == 0 || is[starlark.String](total) || is[starlark.Bytes](total) {
		return nil, errArguments("sum")
	}
	var lost float64 // to rounding, which Python adds back at the end
	for item := range starlark.Elements(items) {
		before := total
		total, err = withoutNaN(starlark.Binary(syntax.PLUS, before, asNumber(item)))
		if err != nil {
			return nil, err
		}
		if x, isFloat := before.(starlark.Float); isFloat {
			y, _ := starlark.AsFloat(asNumber(item))
			lost += roundingError(float64(x), y)
		}
	}
	if x, isFloat := total.(starlark.Float); isFloat && lost != 0 && !math.IsInf(float64(x), 0) {
		return x + starlark.Float(lost), nil
	}
	return total, nil
}

// roundingError returns what x + y lacks of the exact sum.
func roundingError(x, y float64) float64 {
	if math.Abs(x) < math.Abs(y) {
		x, y = y, x
	}
	return (x - (x + y)) + y
}

// otherType is a type for which a program has no name, such as that of None or of an order.
type otherType struct {
	starlark.NoneType
	name string
}

func (t otherType) String() string     { return "<class '" + t.name + "'>" }
func (otherType) Type() string         { return "type" }
func (otherType) Truth() starlark.Bool { return true }

func typeOf(_ *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var v starlark.Value
	if err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 1, &v); err != nil {
		return nil, err
	}
	switch {
	case isType(v):
		return b, nil
	case types.Has(v.Type()):
		return types[v.Type()], nil
	}
	return otherType{name: v.Type()}, nil
}

func isType(v starlark.Value) bool {
	b, isBuiltin := v.(*starlark.Builtin)
	if !isBuiltin {
		return is[otherType](v)
	}
	return slices.Contains(typeNames, b.Name())
}

// typeNames are the names of types, and "type".
var typeNames = strings.Fields(
	"bool bytes dict enumerate float int list range reversed set str tuple type zip")
