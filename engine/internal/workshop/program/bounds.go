package program

import (
	"errors"
	"fmt"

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
	case starlark.Tuple, *starlark.List, *starlark.Set:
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

// checkTuples must follow anything that makes a tuple or a list of tuples. Every tuple can then be
// hashed, which is simpler than to check each place that might.
func checkTuples(v starlark.Value) error {
	switch v := v.(type) {
	case starlark.Tuple:
		return (&measure{onlyTuples: true}).add(v, 0)
	case *starlark.List:
		for item := range v.Elements() {
			if err := (&measure{onlyTuples: true}).add(item, 0); err != nil {
				return err
			}
		}
	}
	return nil
}

// Show is Printable for a value that may be of any size.
func Show(v starlark.Value) string {
	if checkPrintable(v) != nil {
		return v.Type() + " …"
	}
	return Printable(v.String())
}

// printing returns a function that first checks its arguments.
func printing(b *starlark.Builtin) *starlark.Builtin {
	return starlark.NewBuiltin(b.Name(), func(thread *starlark.Thread, _ *starlark.Builtin,
		args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
		for _, values := range append([]starlark.Tuple{args}, kwargs...) {
			if err := checkPrintable(values); err != nil {
				return nil, err
			}
		}
		return b.CallInternal(thread, args, kwargs)
	})
}

// makingTuples returns a function that also checks its result.
func makingTuples(b *starlark.Builtin) *starlark.Builtin {
	return starlark.NewBuiltin(b.Name(), func(thread *starlark.Thread, _ *starlark.Builtin,
		args starlark.Tuple, kwargs []starlark.Tuple) (starlark.Value, error) {
		result, err := b.CallInternal(thread, args, kwargs)
		if err != nil {
			return nil, err
		}
		return result, checkTuples(result)
	})
}

// boundedMethods has the methods that need a check, with the function that adds it.
var boundedMethods = map[string]func(*starlark.Builtin) *starlark.Builtin{
	"format":  printing,
	"items":   makingTuples,
	"popitem": makingTuples,
}

// receiver stands for a string or a dict, only until one of its methods has been looked up.
type receiver struct{ starlark.HasAttrs }

func asReceiver(v starlark.Value) (starlark.Value, error) {
	switch v := v.(type) {
	case starlark.String, *starlark.Dict:
		return receiver{v.(starlark.HasAttrs)}, nil
	}
	return v, nil
}

func (r receiver) Attr(name string) (starlark.Value, error) {
	method, err := r.HasAttrs.Attr(name)
	if b, isMethod := method.(*starlark.Builtin); isMethod && boundedMethods[name] != nil {
		return boundedMethods[name](b), nil
	}
	return method, err
}

func boundedGetattr(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	if len(args) > 0 {
		first, _ := asReceiver(args[0])
		args = append(starlark.Tuple{first}, args[1:]...)
	}
	return universal("getattr").CallInternal(thread, args, kwargs)
}

// boundedRange is needed because a built-in function can walk through a whole range in one step.
func boundedRange(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	numbers, err := universal("range").CallInternal(thread, args, kwargs)
	if err != nil {
		return nil, err
	}
	length := starlark.Len(numbers) // negative if it has overflowed
	if length < 0 || length > maxLength {
		return nil, fmt.Errorf("range is longer than %d", maxLength)
	}
	return numbers, nil
}

func multiply(x, y starlark.Value) (starlark.Value, error) {
	if isTooManyCopies(x, y) || isTooManyCopies(y, x) || bitsOf(x)+bitsOf(y) > maxLength {
		return nil, errTooLarge
	}
	return starlark.Binary(syntax.STAR, x, y)
}

func isTooManyCopies(items, copies starlark.Value) bool {
	count, _ := starlark.AsFloat(copies) // 0 if it is no number
	return starlark.Len(items) > 0 && float64(starlark.Len(items))*count > maxLength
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
func shiftLeft(x, y starlark.Value) (starlark.Value, error) {
	n, isInt := x.(starlark.Int)
	if count, err := starlark.AsInt32(y); isInt && err == nil && 0 <= count && count < maxShift {
		return n.Lsh(uint(count)), nil
	}
	return starlark.Binary(syntax.LTLT, x, y)
}

func percent(x, y starlark.Value) (starlark.Value, error) {
	if _, isTemplate := x.(starlark.String); isTemplate {
		if err := checkPrintable(y); err != nil {
			return nil, err
		}
	}
	return starlark.Binary(syntax.PERCENT, x, y)
}
