// Package jsonenc is the product's JSON writer. It uses no reflection: encoding/json would add
// 75 kB to the wasm module. Packages outside the engine reach it through cli.AppendObject.
package jsonenc

import (
	"strconv"
	"unicode/utf16"
	"unicode/utf8"

	"kaenlog/engine/trace"
)

// maxSafe is JavaScript's Number.MAX_SAFE_INTEGER.
const maxSafe = 1<<53 - 1

// Object is a JSON object: names and values in turn.
type Object []any

// List is a JSON array.
type List []any

// Raw is a value that is already encoded.
type Raw []byte

// Array is a JSON array whose items are encoded as they are added. It suits long ones.
type Array []byte

// Add adds an item.
func (a *Array) Add(value any) { *a = Append(a.next(), value) }

// AddEntry adds a trace event. It is not a case of Append, where calling the event's methods would
// move the values of every caller to the heap.
func (a *Array) AddEntry(e trace.Entry) {
	dst := AppendInt(append(a.next(), `{"step":`...), int64(e.Step))
	dst = AppendString(append(dst, `,"type":`...), e.Event.Type())
	for _, f := range e.Event.Fields() {
		dst = Append(append(AppendString(append(dst, ','), f.Name), ':'), f.Value)
	}
	*a = append(dst, '}')
}

// next returns the bytes that the next item is appended to.
func (a *Array) next() []byte {
	if len(*a) >= cap(*a)*3/4 { // append alone grows a large slice by only a quarter
		*a = append(make(Array, 0, max(2*cap(*a), 192)), *a...)
	}
	return comma(*a, len(*a))
}

// Append appends a value on one line. Integers beyond JavaScript's safe range become decimal
// strings. It panics on a type that it does not know, which no input can cause.
func Append(dst []byte, value any) []byte {
	switch v := value.(type) {
	case nil:
		return append(dst, "null"...)
	case int:
		return AppendInt(dst, int64(v))
	case int64:
		return AppendInt(dst, v)
	case string:
		return AppendString(dst, v)
	case bool:
		return strconv.AppendBool(dst, v)
	case Raw:
		return append(dst, v...)
	case Array:
		return append(append(append(dst, '['), v...), ']')
	case []string:
		dst = append(dst, '[')
		for i, s := range v {
			dst = AppendString(comma(dst, i), s)
		}
		return append(dst, ']')
	case List:
		dst = append(dst, '[')
		for i, item := range v {
			dst = Append(comma(dst, i), item)
		}
		return append(dst, ']')
	case Object:
		dst = append(dst, '{')
		for i := 0; i < len(v); i += 2 {
			dst = Append(append(Append(comma(dst, i), v[i]), ':'), v[i+1])
		}
		return append(dst, '}')
	}
	panic("jsonenc: unsupported type")
}

func comma(dst []byte, i int) []byte {
	if i == 0 {
		return dst
	}
	return append(dst, ',')
}

// AppendInt appends a number or, beyond JavaScript's safe range, a decimal string.
func AppendInt(dst []byte, n int64) []byte {
	if n >= -maxSafe && n <= maxSafe {
		return strconv.AppendInt(dst, n, 10)
	}
	dst = append(dst, '"')
	dst = strconv.AppendInt(dst, n, 10)
	return append(dst, '"')
}

// AppendString replaces each invalid UTF-8 byte with U+FFFD, and escapes unprintable characters,
// because JSON is printed on terminals too.
func AppendString(dst []byte, s string) []byte {
	dst = append(dst, '"')
	plain := 0 // where the ASCII text that needs no escape begins
	for i := 0; i < len(s); {
		if c := s[i]; c >= ' ' && c <= '~' && c != '"' && c != '\\' {
			i++
			continue
		}
		r, size := utf8.DecodeRuneInString(s[i:])
		dst = AppendRune(append(dst, s[plain:i]...), r)
		i += size
		plain = i
	}
	return append(append(dst, s[plain:]...), '"')
}

// AppendRune appends one character of a string, without quotes.
func AppendRune(dst []byte, r rune) []byte {
	switch {
	case r == '"' || r == '\\':
		dst = append(dst, '\\', byte(r))
	case r == '\n':
		dst = append(dst, `\n`...)
	case r == '\t':
		dst = append(dst, `\t`...)
	case r == '\r':
		dst = append(dst, `\r`...)
	case strconv.IsPrint(r):
		dst = utf8.AppendRune(dst, r)
	case r > 0xffff:
		high, low := utf16.EncodeRune(r)
		dst = appendEscape(appendEscape(dst, high), low)
	default:
		dst = appendEscape(dst, r)
	}
	return dst
}

func appendEscape(dst []byte, r rune) []byte {
	const hex = "0123456789abcdef"
	return append(dst, '\\', 'u', hex[r>>12&15], hex[r>>8&15], hex[r>>4&15], hex[r&15])
}

// Extend adds fields to the last item, which must be an object that has some.
func (a *Array) Extend(fields Object) {
	if len(fields) > 0 {
		end := len(*a) - 1
		*a = Append((*a)[:end], fields)
		(*a)[end] = ',' // in place of the braces between the two
	}
}
