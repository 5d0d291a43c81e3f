package program

import (
	"errors"
	"math"
	"math/big"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// operation carries out an operator as Python does, or returns an error.
type operation func(op syntax.Token, x, y starlark.Value) (starlark.Value, error)

// operations has each binary operator that can differ from Starlark's.
var operations = map[syntax.Token]operation{
	syntax.PLUS: add, syntax.STAR: multiply, syntax.LTLT: shiftLeft,
	syntax.SLASH: divide, syntax.SLASHSLASH: floorDivide, syntax.PERCENT: modulo,
	syntax.MINUS: combine, syntax.AMP: combine, syntax.PIPE: combine, syntax.CIRCUMFLEX: combine,
	syntax.EQL: testEquality, syntax.NEQ: testEquality,
	syntax.LT: compare, syntax.LE: compare, syntax.GT: compare, syntax.GE: compare,
	syntax.IN: testMembership, syntax.NOT_IN: testMembership,
}

// assignments has the operator of each augmented assignment that can differ from Starlark's.
var assignments = map[syntax.Token]syntax.Token{
	syntax.PLUS_EQ: syntax.PLUS, syntax.MINUS_EQ: syntax.MINUS, syntax.STAR_EQ: syntax.STAR,
	syntax.SLASH_EQ: syntax.SLASH, syntax.SLASHSLASH_EQ: syntax.SLASHSLASH,
	syntax.PERCENT_EQ: syntax.PERCENT, syntax.LTLT_EQ: syntax.LTLT, syntax.AMP_EQ: syntax.AMP,
	syntax.PIPE_EQ: syntax.PIPE, syntax.CIRCUMFLEX_EQ: syntax.CIRCUMFLEX,
}

// No NaN may arise, because Starlark makes it equal to itself and larger than any number.
var errNaN = errors.New("result is not a number")

func withoutNaN(v starlark.Value, err error) (starlark.Value, error) {
	if x, isFloat := v.(starlark.Float); isFloat && math.IsNaN(float64(x)) {
		return nil, errNaN
	}
	return v, err
}

func arithmetic(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	return withoutNaN(starlark.Binary(op, x, y))
}

// add takes a dict's view for a list. That is the one operation that we allow and Python refuses,
// because saved programs have it, as in "busy.values() + waiting".
func add(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	return arithmetic(op, listIfView(x), listIfView(y))
}

// divide rounds only the quotient of two whole numbers, and not the numbers themselves.
func divide(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	quotient, err := arithmetic(op, x, y)
	if err != nil || !is[starlark.Int](x) || !is[starlark.Int](y) {
		return quotient, err
	}
	a, b := x.(starlark.Int), y.(starlark.Int)
	const exact = 1 << 53
	if a.Sign() == 0 || max(math.Abs(float64(a.Float())), math.Abs(float64(b.Float()))) < exact {
		return quotient, nil
	}
	nearest, _ := new(big.Rat).SetFrac(a.BigInt(), b.BigInt()).Float64()
	return starlark.Float(nearest), nil
}

// floorDivide agrees with the remainder, so 1 // 0.1 is 9 although 1 / 0.1 is rounded to 10.
func floorDivide(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	quotient, err := arithmetic(op, x, y)
	if !is[starlark.Float](quotient) {
		return quotient, err
	}
	a, _ := starlark.AsFloat(x)
	b, _ := starlark.AsFloat(y)
	remainder := math.Mod(a, b)
	nearlyWhole := (a - remainder) / b
	if remainder != 0 && (remainder < 0) != (b < 0) {
		nearlyWhole--
	}
	whole := math.Floor(nearlyWhole)
	if nearlyWhole-whole > 0.5 {
		whole++
	}
	return withoutNaN(starlark.Float(math.Copysign(whole, a/b)), nil)
}

func modulo(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	if template, isString := x.(starlark.String); isString {
		return interpolate(string(template), y)
	}
	remainder, err := arithmetic(op, x, y)
	if remainder == starlark.Float(0) { // it has the divisor's sign
		divisor, _ := starlark.AsFloat(y)
		return starlark.Float(math.Copysign(0, divisor)), nil
	}
	return remainder, err
}

// combine is an operator that also takes two sets, or two dicts.
func combine(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	result, err := arithmetic(op, x, y)
	if is[*starlark.Set](result) || is[*starlark.Dict](result) {
		err = checkKeys(x, y)
	}
	return result, err
}

func testEquality(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	isEqual, err := equal(x, y)
	return starlark.Bool(isEqual == (op == syntax.EQL)), err
}

func compare(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	holds, err := starlark.Compare(op, x, y)
	if err == nil && !holds && is[*starlark.Set](x) {
		err = checkKeys(x, y)
	}
	return starlark.Bool(holds), err
}

func testMembership(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	isFound, err := contains(y, x)
	return starlark.Bool(isFound == (op == syntax.IN)), err
}

func contains(container, wanted starlark.Value) (bool, error) {
	if w, isView := container.(*view); isView && w.part == "keys" {
		container = w.dict
	}
	switch items := container.(type) {
	case *starlark.Dict, *starlark.Set:
		if err := checkKey(items.(starlark.Iterable), wanted); err != nil {
			return false, err
		}
		return hasKey(items, wanted)
	case starlark.Iterable:
		// Starlark's range would cut any other number down to such a one.
		if items.Type() != "range" || !isInt32(wanted) {
			return search(items, wanted)
		}
	}
	isFound, err := starlark.Binary(syntax.IN, wanted, container)
	return isFound == starlark.True, err
}

func isInt32(v starlark.Value) bool {
	_, err := starlark.AsInt32(v)
	return err == nil
}

// search lets a twin pass if the wanted item is there too. An iterator would then be read too far.
func search(items starlark.Iterable, wanted starlark.Value) (bool, error) {
	var twins error
	for item := range starlark.Elements(items) {
		isEqual, err := equal(wanted, item)
		switch {
		case err == errTwins && !is[*iterator](items):
			twins = err
		case isEqual || err != nil:
			return isEqual, err
		}
	}
	return false, twins
}

// inPlace returns the operation of an augmented assignment, which changes a list, a dict or a set
// for everybody who has it.
func inPlace(do operation) operation {
	return func(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
		switch {
		case op == syntax.PLUS && is[*starlark.List](x) && is[starlark.Iterable](y):
			_, err := methodOf(x, "extend").CallInternal(nil, starlark.Tuple{y}, nil)
			return x, err
		case op == syntax.PIPE && is[*starlark.Dict](x) && is[starlark.Iterable](y):
			_, err := addingKeys(invocation{Builtin: methodOf(x, "update"), args: starlark.Tuple{y}})
			return x, err
		}
		result, err := do(op, x, y)
		if err != nil {
			return nil, err
		}
		switch x := x.(type) {
		case *starlark.List:
			return x, refillList(x, result.(*starlark.List))
		case *starlark.Set:
			return x, refillSet(x, result.(*starlark.Set))
		}
		return result, nil
	}
}

func refillList(list, with *starlark.List) error {
	if err := list.Clear(); err != nil {
		return err
	}
	_, err := methodOf(list, "extend").CallInternal(nil, starlark.Tuple{with}, nil)
	return err
}

func refillSet(set, with *starlark.Set) error {
	if err := set.Clear(); err != nil {
		return err
	}
	items := with.Iterate()
	defer items.Done()
	return set.InsertAll(items)
}
