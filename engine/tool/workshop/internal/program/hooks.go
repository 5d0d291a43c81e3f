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
	indexedHook  = "<indexed>"
	itemHook     = "<item of a tuple>"
	keysHook     = "<new dict>"
	loopHook     = "<loop>" // each run has its own
	receiverHook = "<receiver>"
)

func operatorHook(op syntax.Token) string { return "<" + op.String() + ">" }

// hooks has all that only a translated or rewritten program names.
var hooks = func() starlark.StringDict {
	all := starlark.StringDict{
		boundHook:    hook{apply: clamp},
		indexedHook:  hook{apply: asIndexed},
		itemHook:     hook{apply: checkTuple},
		keysHook:     hook{apply: checkDict},
		loopHook:     starlark.None,
		receiverHook: hook{apply: asReceiver},

		joinName:      starlark.NewBuiltin(joinName, join),
		formatName:    starlark.NewBuiltin(formatName, format),
		generatorName: starlark.NewBuiltin(generatorName, newGenerator),
	}
	for op, do := range operations {
		all[operatorHook(op)] = &operator{op: op, do: do}
	}
	for assignment, op := range assignments {
		all[operatorHook(assignment)] = &operator{op: op, do: inPlace(operations[op])}
	}
	return all
}()

// operator is a hook for which "x * (hook * y)" is do(op, x, y). That form also works with "*=",
// whose target must be evaluated only once.
type operator struct {
	starlark.NoneType
	op syntax.Token
	do operation
}

func (o *operator) Binary(_ syntax.Token, y starlark.Value,
	_ starlark.Side) (starlark.Value, error) {
	return &operand{o, y}, nil
}

// operand is the value of "hook * y".
type operand struct {
	*operator
	y starlark.Value
}

func (o *operand) Binary(_ syntax.Token, x starlark.Value,
	_ starlark.Side) (starlark.Value, error) {
	return o.do(o.op, x, o.y)
}

// asIndexed takes what stands before square brackets.
func asIndexed(v starlark.Value) (starlark.Value, error) {
	switch v := v.(type) {
	case *starlark.Dict:
		return keyed{v}, nil
	case starlark.Bytes:
		return byteValues{v}, nil
	case starlark.String:
		if !isASCII(string(v)) {
			return characters{v, []rune(string(v))}, nil
		}
	}
	return v, nil
}

func checkDict(dict starlark.Value) (starlark.Value, error) { return dict, checkKeys(dict) }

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
