package program

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"go.starlark.net/starlark"
)

// Starlark counts a string's bytes, where Python counts its characters. Its methods also treat
// some rare characters in another way, and a program stops at those.

// characters stands for a string, only until it has been indexed or sliced.
type characters struct {
	starlark.Value
	runes []rune
}

func (s characters) Len() int                   { return len(s.runes) }
func (s characters) Index(i int) starlark.Value { return starlark.String(s.runes[i]) }

func (s characters) Slice(start, end, step int) starlark.Value {
	var part []rune
	for i := start; (step > 0 && i < end) || (step < 0 && i > end); i += step {
		part = append(part, s.runes[i])
	}
	return starlark.String(part)
}

// byteValues stands for bytes in the same way. An item is a number.
type byteValues struct{ starlark.Bytes }

func (b byteValues) Index(i int) starlark.Value { return starlark.MakeInt(int(b.Bytes[i])) }

func isASCII(text string) bool { return utf8.RuneCountInString(text) == len(text) }

func (c invocation) text() string { return string(c.Receiver().(starlark.String)) }

// searchingText guards a method that takes a text to look for, and then a start and an end.
func searchingText(c invocation) (starlark.Value, error) {
	c, _, err := narrow(c)
	if err != nil {
		return nil, err
	}
	return c.proceed()
}

// findingText is searchingText for a method that returns a position.
func findingText(c invocation) (starlark.Value, error) {
	c, start, err := narrow(c)
	if err != nil {
		return nil, err
	}
	result, err := c.proceed()
	if err != nil {
		return nil, err
	}
	pos, err := starlark.AsInt32(result)
	if pos < 0 {
		return result, err
	}
	return starlark.MakeInt(start + utf8.RuneCountInString(c.text()[:pos])), err
}

// narrow turns a search between a start and an end into a search of that part.
func narrow(c invocation) (_ invocation, start int, err error) {
	if len(c.args) < 2 || len(c.args) > 3 {
		return c, 0, nil
	}
	runes := []rune(c.text())
	start, startErr := positionOf(c.arg(1), 0, len(runes))
	end, endErr := positionOf(c.arg(2), len(runes), len(runes))
	if err := errors.Join(startErr, endErr); err != nil {
		return c, 0, errArguments(c.Name())
	}
	end = min(end, len(runes))
	c.args = c.args[:1]
	if start > end {
		// Python finds nothing there, not even an empty string. Starlark would find that one.
		if isOrHasEmptyString(c.args[0]) {
			return c, 0, errors.New(c.Name() + ": empty string beyond the end")
		}
		start = end
	}
	c.Builtin = methodOf(starlark.String(runes[start:end]), c.Name())
	return c, start, nil
}

func isOrHasEmptyString(v starlark.Value) bool {
	choices, _ := v.(starlark.Tuple)
	return v == starlark.String("") || slices.Contains(choices, starlark.Value(starlark.String("")))
}

// positionOf returns a start or an end, which counts from the end if it is negative.
func positionOf(v starlark.Value, otherwise, length int) (int, error) {
	if v == nil || v == starlark.None {
		return otherwise, nil
	}
	pos, err := starlark.AsInt32(v)
	if pos < 0 {
		pos = max(pos+length, 0)
	}
	return pos, err
}

func stripping(c invocation) (starlark.Value, error) {
	if len(c.args) == 0 {
		return refusing(isUnusualSpace)(c)
	}
	stripped, err := c.proceed()
	if c.args[0] == starlark.String("") { // Starlark takes that for white space
		return c.Receiver(), err
	}
	return stripped, err
}

func splitting(c invocation) (starlark.Value, error) {
	separator, hasSeparator := starlark.AsString(c.arg(0))
	if !hasSeparator {
		return refusing(isUnusualSpace)(c)
	}
	if c.Name() == "rsplit" && overlapsItself(separator, c.text()) { // Starlark starts at the left
		return nil, errors.New("rsplit: separators overlap")
	}
	return c.proceed()
}

func overlapsItself(separator, text string) bool {
	for shift := 1; shift < len(separator); shift++ {
		if strings.HasPrefix(separator, separator[shift:]) &&
			strings.Contains(text, separator[:shift]+separator) {
			return true
		}
	}
	return false
}

func errUnusualCharacter(function string, r rune) error {
	return fmt.Errorf("%s: unusual character U+%04X", function, r)
}

// refusing returns a guard that stops at some characters of the method's string.
func refusing(isUnusual func(rune) bool) guard {
	return func(c invocation) (starlark.Value, error) {
		for _, r := range c.text() {
			if isUnusual(r) {
				return nil, errUnusualCharacter(c.Name(), r)
			}
		}
		return c.proceed()
	}
}

func isUnusualSpace(r rune) bool  { return '\x1c' <= r && r <= '\x1f' }
func isUnusualNumber(r rune) bool { return unicode.IsNumber(r) && !unicode.IsDigit(r) }

func isUnusualLineEnd(r rune) bool {
	return strings.ContainsRune("\r\v\f\x1c\x1d\x1e\u0085\u2028\u2029", r)
}

// hasUnusualCase is true of a letter such as ß, which is not half of a plain pair such as É and é.
func hasUnusualCase(r rune) bool {
	upper, lower := unicode.ToUpper(r), unicode.ToLower(r)
	if upper == lower {
		return unicode.In(r, unicode.Upper, unicode.Lower, unicode.Other_Uppercase,
			unicode.Other_Lowercase)
	}
	isPair := unicode.ToLower(upper) == lower && unicode.ToUpper(lower) == upper &&
		unicode.IsUpper(upper) && unicode.ToTitle(r) == upper
	return !isPair || r == 'Σ' // whose lower case depends on its place in a word
}

// isUnusualInTitle adds the capitals that Starlark's istitle does not know.
func isUnusualInTitle(r rune) bool {
	return hasUnusualCase(r) || (r > unicode.MaxASCII && unicode.IsUpper(r))
}
