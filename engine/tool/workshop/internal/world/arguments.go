package world

import (
	"strings"

	"go.starlark.net/starlark"
)

// param is a parameter of a call. If its name ends in "?", it is optional and defaults to None.
type param struct {
	name string
	kind paramKind
}

type paramKind struct {
	accepts func(starlark.Value) bool
	noun    message
}

var (
	anything  = paramKind{accepts: is[starlark.Value]}
	aString   = paramKind{is[starlark.String], message{"a string", "string"}}
	aList     = paramKind{is[*starlark.List], message{"a list of bytes", "list ของ byte"}}
	aNumber   = paramKind{isNumber, message{"a number", "ตัวเลข"}}
	anInteger = paramKind{isInt64, message{"a whole number", "จำนวนเต็ม"}}
	aPosition = paramKind{isPosition, message{"a whole number from 0 up", "จำนวนเต็มตั้งแต่ 0 ขึ้นไป"}}
	anOrder   = paramKind{is[Order], message{"an order", "order"}}
	aRecord   = paramKind{is[Record], message{"a record from a poll", "record ที่ได้จาก poll"}}
	aBatch    = paramKind{is[anyBatch], message{"a batch", "batch"}}
)

func is[T any](v starlark.Value) bool {
	_, ok := v.(T)
	return ok
}

func isNumber(v starlark.Value) bool { return is[starlark.Int](v) || is[starlark.Float](v) }

func isInt64(v starlark.Value) bool {
	n, ok := v.(starlark.Int)
	if ok {
		_, ok = n.Int64()
	}
	return ok
}

func isPosition(v starlark.Value) bool { return isInt64(v) && v.(starlark.Int).Sign() >= 0 }

// arguments has a value for each parameter of a call, of the parameter's kind.
type arguments []starlark.Value

func (a arguments) text(i int) string { return string(a[i].(starlark.String)) }
func (a arguments) order(i int) Order { return a[i].(Order) }
func (a arguments) batch(i int) Batch { return a[i].(anyBatch).asSent() }

func (a arguments) integer(i int) int64 {
	n, _ := a[i].(starlark.Int).Int64()
	return n
}

// Signature returns the call with its parameters, such as "bank.charge(order, key=None)".
func (c *Call) Signature() string {
	var names []string
	for _, p := range c.params {
		names = append(names, strings.Replace(p.name, "?", "=None", 1))
	}
	return c.Name + "(" + strings.Join(names, ", ") + ")"
}

// bind matches a program's arguments to a call's parameters, and checks them.
func (r *Run) bind(c *Call, positional starlark.Tuple, named []starlark.Tuple) (arguments, error) {
	if len(c.params) == 0 && len(positional)+len(named) > 0 {
		return nil, r.mistake("{0} takes no arguments.", "{0} ไม่รับ argument", c.Signature())
	}
	args := make(arguments, len(c.params))
	targets := make([]any, 0, 2*len(c.params))
	for i, p := range c.params {
		args[i] = starlark.None
		targets = append(targets, p.name, &args[i])
	}
	if err := starlark.UnpackArgs(c.Name, positional, named, targets...); err != nil {
		return nil, r.mistake("The arguments do not match {0}.", "argument ไม่ตรงกับ {0}", c.Signature())
	}
	for i, p := range c.params {
		name, isOptional := strings.CutSuffix(p.name, "?")
		isLeftOut := isOptional && is[starlark.NoneType](args[i])
		if !isLeftOut && !p.kind.accepts(args[i]) {
			return nil, r.wrongArgument(c, name, p.kind, args[i])
		}
	}
	return args, nil
}

func (r *Run) wrongArgument(c *Call, name string, kind paramKind, got starlark.Value) error {
	switch {
	case is[Record](got) && name == "order":
		return r.mistake("{0} takes an order, not a record. Use record.order.",
			"{0} รับ order ไม่ใช่ record ให้ใช้ record.order", c.Name)
	case name == "order":
		return r.mistake("{0} takes the order itself, but got {1}.",
			"{0} ต้องรับตัว order แต่ได้รับ {1}", c.Name, got)
	case is[Record](got) && name == "offset":
		return r.mistake("{0} takes the next offset to read, which is a number, not a record.",
			"{0} รับ offset ถัดไปที่จะอ่าน ซึ่งเป็นตัวเลข ไม่ใช่ record", c.Name)
	case is[starlark.Int](got) && !isInt64(got):
		return r.mistake("{0} cannot take a number with more than 64 bits.",
			"{0} รับตัวเลขที่ยาวเกิน 64 bit ไม่ได้", c.Name)
	}
	return r.mistake(`{0} takes {1} for "{2}", but got {3}.`, `"{2}" ของ {0} ต้องเป็น {1} แต่ได้รับ {3}`,
		c.Name, r.Format(kind.noun), name, got)
}
