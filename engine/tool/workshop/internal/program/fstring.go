package program

import (
	"strconv"
	"strings"

	"kaenlog/engine/internal/text/narration"
)

// This file has the part of the scanner that translates an f-string. format.go has the functions
// that the translation calls.

var (
	unclosedString = narration.Message{
		"A string on this line has no closing quote.",
		"string ในบรรทัดนี้ยังไม่ได้ปิดเครื่องหมายคำพูด",
	}
	wrongField = narration.Message{
		"In an f-string, each pair of braces must hold one value. " +
			"For a brace itself, write it twice.",
		"ใน f-string วงเล็บปีกกาแต่ละคู่ต้องมีค่าอยู่ข้างในหนึ่งค่า ถ้าต้องการตัวปีกกาเองให้เขียนสองตัวติดกัน",
	}
)

// fString takes an f-string from its opening quote on, and returns an expression.
func (s *scanner) fString(isRaw bool) string {
	f := fStringScanner{scanner: s, start: s.rest, isRaw: isRaw}
	f.quote = s.openingQuote()
	return f.partsUntil(f.quote)
}

type fStringScanner struct {
	*scanner
	start string // the rest of the source, from the opening quote on
	quote string
	isRaw bool
}

// partsUntil takes the whole string, or a field's format specification, which may have fields too.
func (f fStringScanner) partsUntil(end string) string {
	var parts []string
	var text strings.Builder
	for !f.skip(end) {
		switch {
		case f.isStringCutOff(f.quote) && end == f.quote:
			f.fail(f.start, unclosedString)
			return ""
		case f.isStringCutOff(f.quote) || (f.isAt("}") && !strings.HasPrefix(f.rest, "}}")):
			f.fail(f.start, wrongField)
			return ""
		case f.skip("{{"):
			text.WriteByte('{')
		case f.skip("}}"):
			text.WriteByte('}')
		case f.skip("{"):
			parts = append(parts, f.quote+text.String()+f.quote, f.field())
			text.Reset()
		default:
			text.WriteString(f.character())
		}
	}
	parts = append(parts, f.quote+text.String()+f.quote)
	return joinName + "([" + strings.Join(parts, ", ") + "])"
}

// character takes a byte or an escape, and returns it as a string that is not raw writes it.
func (f fStringScanner) character() string {
	switch {
	case f.isAt(`"'`):
		return `\` + f.take(1)
	case !f.skip(`\`):
		return f.take(1)
	case f.isAt("{}"):
		return `\\`
	case !f.isRaw:
		return `\` + f.take(1)
	case f.isAt("\n"): // the line goes on, and the string keeps both characters
		return `\\\n\` + f.take(1)
	case f.isAt(`\"'`):
		return `\\\` + f.take(1)
	}
	return `\\`
}

// field takes what follows a "{".
func (f fStringScanner) field() string {
	defer f.nest()()
	start := f.rest
	var tokens []token
	for !f.isAtEndOfValue() {
		tokens = append(tokens, f.next())
	}
	if after(tokens, -1) == len(tokens) {
		f.fail(f.start, wrongField)
	}

	label, conversion := "", ""
	if f.skip("=") {
		f.takeWhile(isSpace)
		label = strconv.Quote(start[:len(start)-len(f.rest)]) + ", "
		if !f.isAt(":") {
			conversion = "r"
		}
	}
	if f.skip("!r") {
		conversion = "r"
	} else if f.skip("!s") {
		conversion = "s"
	}
	specification := `""`
	if f.skip(":") {
		specification = f.partsUntil("}")
	} else if !f.skip("}") {
		f.fail(f.start, wrongField)
	}
	value := render(tokens)
	return label + formatName + "((" + value + `), "` + conversion + `", ` + specification + ")"
}

func (f fStringScanner) isAtEndOfValue() bool {
	isComparison := strings.HasPrefix(f.rest, "==") || strings.HasPrefix(f.rest, "!=")
	return f.isStringCutOff(f.quote) || (f.isAt(")]}:!=") && !isComparison)
}
