package program

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.starlark.net/starlark"
)

// This file has the two older ways to fill in a text: "%" and a string's format method.

// written stands for a value in Starlark's format method, which then uses Python's text for it.
type written struct {
	starlark.NoneType
	text string
}

func (w written) String() string { return w.text }

func formatting(c invocation) (starlark.Value, error) {
	c.args, c.kwargs = slices.Clone(c.args), slices.Clone(c.kwargs)
	var slots []*starlark.Value
	for i := range c.args {
		slots = append(slots, &c.args[i])
	}
	for i, pair := range c.kwargs {
		c.kwargs[i] = slices.Clone(pair)
		slots = append(slots, &c.kwargs[i][1])
	}
	for _, slot := range slots {
		if is[starlark.String](*slot) && strings.Contains(c.text(), "!r") { // its quotes would differ
			return nil, errors.New("format: !r of a string")
		}
		text, err := strOf(*slot)
		if err != nil {
			return nil, err
		}
		*slot = written{text: text}
	}
	return c.proceed()
}

var errTemplateValues = errors.New("the values do not match the template")

// interpolate is "template % operand".
func interpolate(template string, operand starlark.Value) (starlark.Value, error) {
	if err := checkPrintable(operand); err != nil {
		return nil, err
	}
	values, isTuple := operand.(starlark.Tuple)
	if !isTuple {
		values = starlark.Tuple{operand}
	}
	dict, isDict := operand.(*starlark.Dict)

	var out strings.Builder
	for {
		text, field, hasField := strings.Cut(template, "%")
		out.WriteString(text)
		if !hasField {
			break
		}
		if rest, isPercentSign := strings.CutPrefix(field, "%"); isPercentSign {
			out.WriteByte('%')
			template = rest
			continue
		}
		if named, hasName := strings.CutPrefix(field, "("); hasName && isDict {
			var name string
			name, field, _ = strings.Cut(named, ")")
			value, isFound, _ := dict.Get(starlark.String(name)) // any string is a key
			if !isFound {
				return nil, fmt.Errorf("key %q not in dict", name) // as Starlark words it
			}
			values = starlark.Tuple{value}
		}
		if field == "" || len(values) == 0 {
			return nil, errTemplateValues
		}
		converted, err := convert(field[:1], values[0])
		if err != nil {
			return nil, err
		}
		out.WriteString(converted)
		template, values = field[1:], values[1:]
	}
	if len(values) > 0 && !isDict {
		return nil, errTemplateValues
	}
	return starlark.String(out.String()), nil
}

// convert writes a value as the letter after a "%" says.
func convert(letter string, v starlark.Value) (string, error) {
	switch letter {
	case "s":
		return strOf(v)
	case "r":
		return reprOf(v)
	case "d", "i":
		whole, err := starlark.NumberToInt(asNumber(v))
		if err != nil {
			return "", errTemplateValues
		}
		return whole.String(), nil
	case "o", "x", "X", "e", "f", "g":
		text, fits := specification{precision: -1, kind: letter}.apply(v)
		if !fits {
			return "", errTemplateValues
		}
		return text, nil
	}
	return "", errors.New("unknown conversion")
}
