package program

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.starlark.net/starlark"
)

// This file writes a value as Python does, because a program may compare the text or use it as a
// key.

func strOf(v starlark.Value) (string, error) {
	if text, isString := v.(starlark.String); isString {
		return string(text), nil
	}
	return reprOf(v)
}

func reprOf(v starlark.Value) (string, error) {
	if err := checkPrintable(v); err != nil {
		return "", err
	}
	return repr(v), nil
}

// writing returns the guard of str or repr.
func writing(textOf func(starlark.Value) (string, error)) guard {
	return func(c invocation) (starlark.Value, error) {
		var v starlark.Value
		if err := starlark.UnpackPositionalArgs(c.Name(), c.args, c.kwargs, 1, &v); err != nil {
			return nil, err
		}
		text, err := textOf(v)
		return starlark.String(text), err
	}
}

// printing guards a function that writes each of its arguments.
func printing(c invocation) (starlark.Value, error) {
	if err := checkPrintable(c.args); err != nil {
		return nil, err
	}
	c.args = slices.Clone(c.args)
	for i, v := range c.args {
		if !is[starlark.String](v) {
			c.args[i] = starlark.String(repr(v))
		}
	}
	return c.proceed()
}

// repr takes a value that has passed checkPrintable.
func repr(v starlark.Value) string {
	switch v := v.(type) {
	case starlark.String:
		return quote([]rune(string(v)), unicode.IsPrint)
	case starlark.Bytes:
		codes := make([]rune, len(v))
		for i := range codes {
			codes[i] = rune(v[i])
		}
		return "b" + quote(codes, func(r rune) bool { return ' ' <= r && r <= '~' })
	case starlark.Float:
		return floatRepr(float64(v))
	case *starlark.List:
		return "[" + itemsRepr(v) + "]"
	case starlark.Tuple:
		if len(v) == 1 {
			return "(" + repr(v[0]) + ",)"
		}
		return "(" + itemsRepr(v) + ")"
	case *starlark.Set:
		if v.Len() == 0 {
			return "set()"
		}
		return "{" + itemsRepr(v) + "}"
	case *starlark.Dict:
		var entries []string
		for key, value := range v.Entries() {
			entries = append(entries, repr(key)+": "+repr(value))
		}
		return "{" + strings.Join(entries, ", ") + "}"
	case *view:
		return v.Type() + "([" + itemsRepr(v) + "])"
	case *starlark.Builtin:
		if isType(v) {
			return otherType{name: v.Name()}.String()
		}
	}
	text := v.String()
	if v.Type() == "range" && !strings.Contains(text, ",") {
		return strings.Replace(text, "(", "(0, ", 1)
	}
	return text
}

func itemsRepr(items starlark.Iterable) string {
	var texts []string
	for item := range starlark.Elements(items) {
		texts = append(texts, repr(item))
	}
	return strings.Join(texts, ", ")
}

func floatRepr(x float64) string {
	size := math.Abs(x)
	switch {
	case math.IsInf(x, 1):
		return "inf"
	case math.IsInf(x, -1):
		return "-inf"
	case size >= 1e16 || (size < 1e-4 && size != 0):
		return strconv.FormatFloat(x, 'e', -1, 64)
	case x == math.Trunc(x):
		return strconv.FormatFloat(x, 'f', 1, 64)
	}
	return strconv.FormatFloat(x, 'f', -1, 64)
}

func quote(text []rune, isPrintable func(rune) bool) string {
	mark := '\''
	if slices.Contains(text, '\'') && !slices.Contains(text, '"') {
		mark = '"'
	}
	var out strings.Builder
	for _, r := range text {
		switch {
		case r == mark || r == '\\':
			out.WriteString(`\` + string(r))
		case r == '\t' || r == '\n' || r == '\r':
			out.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		case isPrintable(r):
			out.WriteRune(r)
		case r <= 0xff:
			fmt.Fprintf(&out, `\x%02x`, r)
		case r <= 0xffff:
			fmt.Fprintf(&out, `\u%04x`, r)
		default:
			fmt.Fprintf(&out, `\U%08x`, r)
		}
	}
	return string(mark) + out.String() + string(mark)
}
