package program

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file bounds what one step of a program can do. The interpreter would allocate gigabytes for
// one "*", and recurses without a limit to print a value or to hash a tuple. A browser's stack
// overflows far earlier than a native one, so both must stop before that to give one verdict.

const (
	maxLength  = 1_000_000 // of a range or a repetition, of what is printed, and of a product in bits
	maxNesting = 100       // of a value that is printed, and of tuples

	// maxShift is beyond the tries of a long outage, so that min(1 << tries, 30) works.
	maxShift = 2048
)

var (
	errTooLarge  = errors.New("value is too large")
	errTooNested = errors.New("value is nested too deeply")
)

// measure walks through a value as far as the limits allow.
type measure struct {
	onlyTuples bool
	size       int
}

func (m *measure) add(v starlark.Value, depth int) error {
	m.size++
	switch {
	case depth > maxNesting:
		return errTooNested
	case m.size > maxLength:
		return errTooLarge
	}
	if _, isTuple := v.(starlark.Tuple); m.onlyTuples && !isTuple {
		return nil
	}
	switch v := v.(type) {
	case starlark.String, starlark.Bytes:
		m.size += starlark.Len(v)
	case starlark.Tuple, *starlark.List, *starlark.Set, *view:
		for item := range starlark.Elements(v.(starlark.Iterable)) {
			if err := m.add(item, depth+1); err != nil {
				return err
			}
		}
	case *starlark.Dict:
		for _, pair := range v.Items() {
			if err := m.add(pair, depth); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkPrintable must precede anything that writes a value as text.
func checkPrintable(v starlark.Value) error { return new(measure).add(v, 0) }

// checkTuple must follow anything that makes a tuple. Every tuple can then be hashed, which is
// simpler than to check each place that might. It returns the value, which may be of any type.
func checkTuple(v starlark.Value) (starlark.Value, error) {
	if is[starlark.Tuple](v) {
		return v, (&measure{onlyTuples: true}).add(v, 0)
	}
	return v, nil
}

func makingTuple(c invocation) (starlark.Value, error) {
	tuple, err := c.proceed()
	if err != nil {
		return nil, err
	}
	return checkTuple(tuple)
}

// Show is Printable for a value that may be of any size.
func Show(v starlark.Value) string {
	if checkPrintable(v) != nil {
		return v.Type() + " …"
	}
	return Printable(v.String())
}

// boundedRange is needed because a built-in function can walk through a whole range in one step.
func boundedRange(c invocation) (starlark.Value, error) {
	numbers, err := c.proceed()
	if err != nil {
		return nil, err
	}
	length := starlark.Len(numbers)
	if length > maxLength || slices.ContainsFunc(c.args, canOverflowRange) {
		return nil, fmt.Errorf("range is longer than %d", maxLength)
	}
	return numbers, nil
}

func canOverflowRange(bound starlark.Value) bool {
	n, _ := starlark.AsFloat(bound)
	return math.Abs(n) > 1<<61
}

func multiply(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	if isTooManyCopies(x, y) || isTooManyCopies(y, x) || bitsOf(x)+bitsOf(y) > maxLength {
		return nil, errTooLarge
	}
	return arithmetic(op, x, y)
}

func isTooManyCopies(items, copies starlark.Value) bool {
	count, _ := starlark.AsFloat(copies) // 0 if it is no number
	length := starlark.Len(items)        // -1 if it has none
	return length >= 0 && (float64(length)*count > maxLength || math.Abs(count) > math.MaxInt64)
}

// bitsOf returns the length of a number beyond 64 bits, and otherwise 0.
func bitsOf(v starlark.Value) int {
	if n, isInt := v.(starlark.Int); isInt {
		if _, isSmall := n.Int64(); !isSmall {
			return n.BigInt().BitLen()
		}
	}
	return 0
}

// shiftLeft allows more than the interpreter's 511 bits.
func shiftLeft(op syntax.Token, x, y starlark.Value) (starlark.Value, error) {
	n, isInt := x.(starlark.Int)
	if count, err := starlark.AsInt32(y); isInt && err == nil && 0 <= count && count < maxShift {
		return n.Lsh(uint(count)), nil
	}
	return starlark.Binary(op, x, y)
}
