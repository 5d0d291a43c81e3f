package program

import (
	"math"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// hook lets our Go see a value in the middle of a program's expression. rewrite writes "hook * x",
// which yields what the hook makes of x. A call would do too, but would use up the program's steps.
type hook struct {
	starlark.NoneType
	apply func(starlark.Value) (starlark.Value, error)
}

func (h hook) Binary(_ syntax.Token, x starlark.Value, _ starlark.Side) (starlark.Value, error) {
	return h.apply(x)
}

// The hooks' names are not identifiers, so that a program can neither use nor replace them.
const (
	boundHook    = "<slice bound>"
	itemHook     = "<item of a tuple>"
	receiverHook = "<receiver>"
	multiplyHook = "<*>"
	shiftHook    = "<<<>"
	percentHook  = "<%>"
)

var hooks = starlark.StringDict{
	boundHook:    hook{apply: clamp},
	itemHook:     hook{apply: checkItem},
	receiverHook: hook{apply: asReceiver},
	multiplyHook: operator(multiply),
	shiftHook:    operator(shiftLeft),
	percentHook:  operator(percent),
}

// operator returns a hook for which "x * (hook * y)" is do(x, y). That form also works with "*=",
// whose target must be evaluated only once.
func operator(do func(x, y starlark.Value) (starlark.Value, error)) hook {
	return hook{apply: func(y starlark.Value) (starlark.Value, error) {
		return hook{apply: func(x starlark.Value) (starlark.Value, error) { return do(x, y) }}, nil
	}}
}

// clamp takes a slice's bound. In Python, a slice that reaches past the end stops there. Starlark
// agrees, but refuses a bound beyond 32 bits, such as a batch's damaged length.
func clamp(bound starlark.Value) (starlark.Value, error) {
	if n, ok := bound.(starlark.Int); ok {
		if _, err := starlark.AsInt32(n); err != nil {
			return starlark.MakeInt(n.Sign() * math.MaxInt32), nil
		}
	}
	return bound, nil
}

func checkItem(item starlark.Value) (starlark.Value, error) {
	if _, isTuple := item.(starlark.Tuple); isTuple {
		return item, checkTuples(item)
	}
	return item, nil
}
