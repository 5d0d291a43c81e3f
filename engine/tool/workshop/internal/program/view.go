package program

import (
	"errors"
	"slices"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// view is what a dict's keys(), values() and items() return. It follows the dict, as in Python.
type view struct {
	part   string // the method's name
	dict   *starlark.Dict
	thread *starlark.Thread
}

func makingView(c invocation) (starlark.Value, error) {
	if err := starlark.UnpackPositionalArgs(c.Name(), c.args, c.kwargs, 0); err != nil {
		return nil, err
	}
	return &view{part: c.Name(), dict: c.Receiver().(*starlark.Dict), thread: c.thread}, nil
}

func listIfView(v starlark.Value) starlark.Value {
	if w, isView := v.(*view); isView {
		return starlark.NewList(slices.Collect(starlark.Elements(w)))
	}
	return v
}

func (w *view) String() string        { return w.Type() + "(…)" }
func (w *view) Type() string          { return "dict_" + w.part }
func (*view) Freeze()                 {}
func (w *view) Truth() starlark.Bool  { return w.dict.Truth() }
func (w *view) Hash() (uint32, error) { return 0, errors.New("unhashable: " + w.Type()) }
func (w *view) Len() int              { return w.dict.Len() }

func (w *view) Iterate() starlark.Iterator {
	return newIterator(w.thread, w.Type(), w.source(false))
}

func (w *view) source(isBackward bool) source {
	nextKey := keySource(w.dict, isBackward)
	return func() (starlark.Value, error) {
		key, err := nextKey()
		if key == nil || err != nil || w.part == "keys" {
			return key, err
		}
		value, _, err := w.dict.Get(key)
		if err != nil || w.part == "values" {
			return value, err
		}
		return checkTuple(starlark.Tuple{key, value})
	}
}

func (w *view) CompareSameType(op syntax.Token, other starlark.Value, depth int) (bool, error) {
	if op != syntax.EQL && op != syntax.NEQ {
		return false, errors.New(w.Type() + " is not a list")
	}
	areSetLike := isSetLike(w) && isSetLike(other)
	isEqual := w == other || (areSetLike && isEqualInPython(w, other, depth))
	return isEqual == (op == syntax.EQL), nil
}
