package program

import (
	"errors"
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// methods has a guard for each method that can differ from Python's, by its name and then its type.
// A nil guard hides a method that Python does not have.
var methods = map[string]map[string]guard{
	"index":  {"list": findingItem, "string": findingText},
	"remove": {"list": findingItem, "set": usingKey},

	"get":        {"dict": usingKey},
	"items":      {"dict": makingView},
	"keys":       {"dict": makingView},
	"pop":        {"dict": usingKey},
	"popitem":    {"dict": poppingNewest},
	"setdefault": {"dict": usingKey},
	"update":     {"dict": addingKeys, "set": fillingSet(addingKeys)},
	"values":     {"dict": makingView},

	"add":                  {"set": fillingSet(usingKey)},
	"difference":           {"set": usingOtherSet},
	"discard":              {"set": usingKey},
	"intersection":         {"set": fillingSet(usingOtherSet)},
	"issubset":             {"set": usingOtherSet},
	"issuperset":           {"set": usingOtherSet},
	"symmetric_difference": {"set": fillingSet(usingOtherSet)},
	"union":                {"set": fillingSet(makingKeys)},

	"capitalize": {"string": refusing(hasUnusualCase)},
	"count":      {"string": searchingText},
	"endswith":   {"string": searchingText},
	"find":       {"string": findingText},
	"format":     {"string": formatting},
	"isalnum":    {"string": refusing(isUnusualNumber)},
	"isdigit":    {"string": refusing(isUnusualNumber)},
	"islower":    {"string": refusing(hasUnusualCase)},
	"isspace":    {"string": refusing(isUnusualSpace)},
	"istitle":    {"string": refusing(isUnusualInTitle)},
	"isupper":    {"string": refusing(hasUnusualCase)},
	"lower":      {"string": refusing(hasUnusualCase)},
	"lstrip":     {"string": stripping},
	"rfind":      {"string": findingText},
	"rindex":     {"string": findingText},
	"rsplit":     {"string": splitting},
	"rstrip":     {"string": stripping},
	"split":      {"string": splitting},
	"splitlines": {"string": refusing(isUnusualLineEnd)},
	"startswith": {"string": searchingText},
	"strip":      {"string": stripping},
	"title":      {"string": refusing(hasUnusualCase)},
	"upper":      {"string": refusing(hasUnusualCase)},

	"codepoint_ords": {"string": nil},
	"codepoints":     {"string": nil},
	"elem_ords":      {"string": nil},
	"elems":          {"string": nil, "bytes": nil},
}

// methodOf returns one of Starlark's own methods, which the value must have.
func methodOf(v starlark.Value, name string) *starlark.Builtin {
	method, _ := v.(starlark.HasAttrs).Attr(name)
	return method.(*starlark.Builtin)
}

// receiver stands for a value, only until one of its methods has been looked up.
type receiver struct{ starlark.HasAttrs }

func asReceiver(v starlark.Value) (starlark.Value, error) {
	switch v.(type) {
	case starlark.String, starlark.Bytes, *starlark.List, *starlark.Dict, *starlark.Set:
		return receiver{v.(starlark.HasAttrs)}, nil
	}
	return v, nil
}

func (r receiver) Attr(name string) (starlark.Value, error) {
	g, isListed := methods[name][r.Type()]
	switch {
	case !isListed:
		return r.HasAttrs.Attr(name)
	case g == nil:
		return nil, nil
	}
	return around(methodOf(r.HasAttrs, name), g), nil
}

func (r receiver) AttrNames() []string {
	return slices.DeleteFunc(r.HasAttrs.AttrNames(), func(name string) bool {
		g, isListed := methods[name][r.Type()]
		return isListed && g == nil
	})
}

// onlyInPython has the attributes that a type lacks here.
var onlyInPython = map[string]string{
	"bool":  numberAttributes,
	"int":   numberAttributes,
	"float": "as_integer_ratio conjugate from_number fromhex hex imag is_integer real",
	"string": "casefold center encode expandtabs format_map isascii isdecimal isidentifier " +
		"isnumeric isprintable ljust maketrans rjust swapcase translate zfill",
	"list":  "copy count reverse sort",
	"tuple": "count index",
	"range": "count index start step stop",
	"dict":  "copy fromkeys",
	"set":   "copy difference_update intersection_update isdisjoint symmetric_difference_update",
}

const numberAttributes = "as_integer_ratio bit_count bit_length conjugate denominator from_bytes " +
	"imag is_integer numerator real to_bytes"

// mayHaveInPython is about an attribute that a value lacks here.
func mayHaveInPython(v starlark.Value, name string) bool {
	switch v.(type) {
	case starlark.Bytes, *iterator, *view, *starlark.Builtin:
		return true
	}
	return strings.HasPrefix(name, "__") ||
		slices.Contains(strings.Fields(onlyInPython[v.Type()]), name)
}

// lookingUpAttribute guards getattr and hasattr, which must not deny what Python has.
func lookingUpAttribute(c invocation) (starlark.Value, error) {
	name, isString := starlark.AsString(c.arg(1))
	if !isString {
		return c.proceed()
	}
	v := c.args[0]
	c.args = slices.Clone(c.args)
	c.args[0], _ = asReceiver(v)
	owner, hasAny := c.args[0].(starlark.HasAttrs)
	if !(hasAny && slices.Contains(owner.AttrNames(), name)) && mayHaveInPython(v, name) {
		return nil, errors.New(v.Type() + " has no ." + name + " field or method")
	}
	return c.proceed()
}

// findingItem guards a method that looks for the first equal item of a list.
func findingItem(c invocation) (starlark.Value, error) {
	if len(c.args) == 0 {
		return c.proceed()
	}
	if slices.Contains(c.args[1:], starlark.Value(starlark.None)) {
		return nil, errArguments(c.Name())
	}
	if mayHaveTwin(c.args[0]) {
		for item := range c.Receiver().(*starlark.List).Elements() {
			isEqual, err := equal(c.args[0], item)
			if err != nil {
				return nil, err
			}
			if isEqual && len(c.args) == 1 { // or else the search may begin after this item
				break
			}
		}
	}
	return c.proceed()
}

// usingKey guards a method whose first argument is a key.
func usingKey(c invocation) (starlark.Value, error) {
	if err := checkKey(c.Receiver().(starlark.Iterable), c.arg(0)); err != nil {
		return nil, err
	}
	return c.proceed()
}

func addingKeys(c invocation) (starlark.Value, error) {
	result, err := c.proceed()
	if err != nil {
		return nil, err
	}
	return result, checkKeys(c.Receiver())
}

// usingOtherSet makes a set of the argument, since Starlark would count a repeated item twice. Like
// Python, it reads an iterator only until the result is known.
func usingOtherSet(c invocation) (starlark.Value, error) {
	var items starlark.Iterable
	if err := starlark.UnpackPositionalArgs(c.Name(), c.args, c.kwargs, 1, &items); err != nil {
		return nil, err
	}
	own := c.Receiver().(*starlark.Set)
	var other, common starlark.Set
	for item := range starlark.Elements(items) {
		if err := other.Insert(item); err != nil {
			return nil, err
		}
		isCommon, _ := own.Has(item) // it can be hashed
		if isCommon {
			_ = common.Insert(item)
		}
		hasAll := isCommon && common.Len() == own.Len()
		if (c.Name() == "issuperset" && !isCommon) ||
			((c.Name() == "issubset" || c.Name() == "intersection") && hasAll) {
			break
		}
	}
	if err := checkKeys(own, &other); err != nil {
		return nil, err
	}
	c.args = starlark.Tuple{&other}
	return c.proceed()
}

func poppingNewest(c invocation) (starlark.Value, error) {
	dict := c.Receiver().(*starlark.Dict)
	if dict.Len() == 0 || len(c.args)+len(c.kwargs) > 0 {
		return c.proceed() // for its error
	}
	var newest starlark.Value
	for key := range dict.Entries() {
		newest = key
	}
	value, _, err := dict.Delete(newest)
	if err != nil {
		return nil, err
	}
	return checkTuple(starlark.Tuple{newest, value})
}
