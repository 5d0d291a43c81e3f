package program

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"unicode/utf8"

	"go.starlark.net/starlark"
)

// The functions that a translated f-string calls.
const (
	joinName   = "__join__"
	formatName = "__format__"
)

func join(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	return methodOf(starlark.String(""), "join").CallInternal(thread, args, kwargs)
}

// format takes a field's value, its conversion and its format specification.
func format(_ *starlark.Thread, b *starlark.Builtin, args starlark.Tuple,
	kwargs []starlark.Tuple) (starlark.Value, error) {
	var value starlark.Value
	var conversion, text string
	err := starlark.UnpackPositionalArgs(b.Name(), args, kwargs, 3, &value, &conversion, &text)
	if err != nil {
		return nil, err
	}
	if err := checkPrintable(value); err != nil {
		return nil, err
	}
	_, isString := value.(starlark.String)
	if conversion == "r" || (!isString && (conversion == "s" || text == "")) {
		value = starlark.String(repr(value))
	}
	if text == "" {
		return value, nil
	}
	spec, isKnown := parseSpecification(text)
	formatted, fits := spec.apply(value)
	if !isKnown || !fits {
		return nil, fmt.Errorf("cannot format %s with %s", value.Type(), text)
	}
	return starlark.String(formatted), nil
}

// specification is the everyday part of Python's format specification.
type specification struct {
	fill, align, sign string
	hasPrefix         bool // such as 0x
	padsWithZeros     bool
	width             int
	hasCommas         bool
	precision         int // or -1
	kind              string
}

var specificationPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(
		`^(?:(.)?([<>^]))?([+ ])?(#)?(0)?(\d{0,3})(,)?(?:\.(\d{1,2}))?([bdoxXefg%s])?$`)
})

func parseSpecification(text string) (specification, bool) {
	m := specificationPattern().FindStringSubmatch(text)
	if m == nil {
		return specification{}, false
	}
	s := specification{fill: m[1], align: m[2], sign: m[3], hasPrefix: m[4] != "",
		padsWithZeros: m[5] != "", hasCommas: m[7] != "", precision: -1, kind: m[9]}
	s.width, _ = strconv.Atoi(m[6]) // 0 if there is none
	if m[8] != "" {
		s.precision, _ = strconv.Atoi(m[8])
	}
	return s, true
}

// apply returns false if the specification is not one for such a value.
func (s specification) apply(value starlark.Value) (string, bool) {
	if text, isString := value.(starlark.String); isString {
		if s.precision >= 0 {
			text = starlark.String(fmt.Sprintf("%.*s", s.precision, string(text)))
		}
		isForText := (s.kind == "" || s.kind == "s") && s.sign == "" && !s.hasPrefix && !s.hasCommas
		return s.pad("", string(text), "<"), isForText
	}
	number, fits := s.number(asNumber(value))
	digits, isNegative := strings.CutPrefix(number, "-")
	sign := s.sign
	if isNegative {
		sign = "-"
	}
	if s.hasPrefix && strings.ContainsAny(s.kind, "boxX") {
		sign += "0" + s.kind
	}
	if s.hasCommas {
		digits = withCommas(digits)
	}
	if s.hasCommas && (s.padsWithZeros || s.fill == "0") { // Python may put commas among the zeros
		fits = fits && len(sign)+len(digits) >= s.width
	}
	return s.pad(sign, digits, ">"), fits
}

func (s specification) number(value starlark.Value) (string, bool) {
	n, isInt := value.(starlark.Int)
	x, isNumber := starlark.AsFloat(value)
	precision := s.precision
	if precision < 0 {
		precision = 6
	}
	if s.kind == "%" {
		x *= 100
	}
	isPlain := isNumber && !math.IsInf(x, 0) && !s.hasPrefix
	switch {
	case s.kind == "" && s.precision >= 0:
		// Python keeps a digit after the point, or else writes an exponent.
		text := strconv.FormatFloat(x, 'g', precision, 64)
		if !strings.ContainsAny(text, ".e") {
			hasRoom := len(strings.TrimPrefix(text, "-")) < precision
			return text + ".0", isPlain && !isInt && hasRoom
		}
		return text, isPlain && !isInt
	case s.kind == "":
		return repr(value), isPlain || isInt
	case s.kind == "e" || s.kind == "f" || s.kind == "g":
		return strconv.FormatFloat(x, s.kind[0], precision, 64), isPlain
	case s.kind == "%":
		return strconv.FormatFloat(x, 'f', precision, 64) + "%", isPlain
	case !isInt || s.kind == "s" || s.precision >= 0 || (s.hasCommas && s.kind != "d"):
		return "", false
	}
	return fmt.Sprintf("%"+s.kind, n.BigInt()), true
}

func withCommas(number string) string {
	wholeDigits := len(number) - len(strings.TrimLeft(number, "0123456789"))
	for i := wholeDigits - 3; i > 0; i -= 3 {
		number = number[:i] + "," + number[i:]
	}
	return number
}

func (s specification) pad(sign, text, usualAlign string) string {
	missing := max(s.width-len(sign)-utf8.RuneCountInString(text), 0)
	fill := s.fill
	switch {
	case fill == "" && s.padsWithZeros:
		fill = "0"
	case fill == "":
		fill = " "
	}
	align := s.align
	if align == "" && s.padsWithZeros && usualAlign == ">" {
		return sign + strings.Repeat(fill, missing) + text
	}
	if align == "" {
		align = usualAlign
	}
	left := map[string]int{"<": 0, "^": missing / 2, ">": missing}[align]
	return strings.Repeat(fill, left) + sign + text + strings.Repeat(fill, missing-left)
}
