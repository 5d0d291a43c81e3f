package syntax

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/text/option"
)

var (
	errJSON = message{"invalid JSON: expected {0}, found {1}",
		"JSON ผิดรูปแบบ ตรงนี้ควรเป็น {0} แต่เจอ {1}"}
	errJSONQuotes = message{`invalid JSON: use straight double quotes ("), and none around the JSON`,
		`JSON ผิดรูปแบบ ให้ใช้เครื่องหมายคำพูดแบบตรง (") และไม่ต้องครอบ JSON ทั้งก้อน`}
	errJSONAlone = message{"--json sends one record: write send --json KEY=JSON, and no other record",
		"--json ส่งได้ทีละ record ให้เขียน send --json KEY=JSON โดยไม่มี record อื่น"}
	errAfterJSON = message{"put options before --json, which takes the rest of the line",
		"ให้ใส่ option ไว้ก่อน --json เพราะส่วนที่เหลือของบรรทัดนับเป็น JSON"}

	aValue    = message{"a value", "value"}
	aName     = message{"a name in double quotes", "ชื่อในเครื่องหมายคำพูด"}
	aDigit    = message{"a digit", "ตัวเลข"}
	anEscape  = message{`an escape such as \n or \u0E01`, `escape เช่น \n หรือ \u0E01`}
	endOfLine = message{"the end of the line", "จุดจบบรรทัด"}
)

// jsonOption takes the rest of its line, which the lexer leaves alone.
var jsonOption = param{name: "--json", kind: kindName, hint: "[KEY=]JSON"}

// skipJSONOption moves past --json and the space or = after it, if that is what comes next.
func (l *lexer) skipJSONOption() bool {
	if !option.IsDash(l.peek()) {
		return false
	}
	name := l.line[l.pos:]
	if end := strings.IndexFunc(name, func(r rune) bool {
		return unicode.IsSpace(r) || strings.ContainsRune("={[", r)
	}); end >= 0 {
		name = name[:end]
	}
	if full, ok := optionName(word{{text: name}}, []param{jsonOption}, true); !ok || full != "--json" {
		return false
	}
	l.moveTo(l.pos + len(name))
	if l.peek() == '=' {
		l.next()
	}
	l.skipSpace()
	return true
}

// jsonRecord reads the rest of the line, [KEY=]JSON, as the command's only record.
func (l *lexer) jsonRecord(c *Command) *Error {
	var r batch.NewRecord
	if ahead := *l; !startsJSON(l.line[l.pos:]) {
		if key, err := ahead.piece("="); err == nil && key.separator == '=' {
			r.Key, *l = word{key}.data(), ahead
			l.skipSpace()
		}
	}
	start := l.pos
	if err := l.jsonValue(); err != nil {
		return err
	}
	r.Value = []byte(l.line[start:l.pos])
	switch l.skipSpace(); {
	case option.IsDash(l.peek()):
		return l.fail(l.column, errAfterJSON)
	case l.pos < len(l.line) && l.peek() != '#':
		return l.expected(l.say(endOfLine))
	}
	c.Batch, c.Echo = append(c.Batch, r), append(c.Echo, jsonEcho(r))
	return nil
}

func startsJSON(text string) bool { return text != "" && (text[0] == '{' || text[0] == '[') }

// jsonEcho writes a record of --json as it was typed or, if a terminal could not show that, quoted.
func jsonEcho(r batch.NewRecord) string {
	text := string(r.Value)
	switch {
	case strings.ContainsFunc(text, func(r rune) bool { return !strconv.IsPrint(r) }):
		return RecordText(r.Key, r.Value)
	case startsJSON(string(r.Key)):
		text = strconv.Quote(string(r.Key)) + "=" + text
	case r.Key != nil:
		text = literal.Quote(r.Key) + "=" + text
	}
	return jsonOption.name + " " + text
}

// jsonValue moves past one JSON value. It does not recurse, so any depth is safe.
//
// Source: RFC 8259.
func (l *lexer) jsonValue() *Error {
	var closers []byte // of the open objects and arrays
	for {
		l.skipAny(" \t")
		if n := len(closers); n > 0 && closers[n-1] == '}' {
			if err := l.jsonName(); err != nil {
				return err
			}
		}
		if opener := l.peek(); l.accept("{[") {
			closers = append(closers, byte(opener)+('}'-'{')) // ] is as far from [
			if l.skipAny(" \t"); l.peek() != rune(closers[len(closers)-1]) {
				continue
			}
		} else if err := l.jsonScalar(); err != nil {
			return err
		}
		for ; len(closers) > 0; closers = closers[:len(closers)-1] {
			if l.skipAny(" \t"); !l.accept(string(closers[len(closers)-1:])) {
				break
			}
		}
		if len(closers) == 0 {
			return nil
		}
		if !l.accept(",") {
			return l.expected(l.or(`","|"` + string(closers[len(closers)-1:]) + `"`))
		}
	}
}

// jsonName moves past the name of an object's member, and its colon.
func (l *lexer) jsonName() *Error {
	if !l.accept(`"`) {
		return l.expected(l.say(aName))
	}
	if err := l.jsonString(); err != nil {
		return err
	}
	if l.skipAny(" \t"); !l.accept(":") {
		return l.expected(`":"`)
	}
	l.skipAny(" \t")
	return nil
}

func (l *lexer) jsonScalar() *Error {
	const digits = "0123456789"
	for _, keyword := range []string{"true", "false", "null"} {
		if strings.HasPrefix(l.line[l.pos:], keyword) {
			l.moveTo(l.pos + len(keyword))
			return nil
		}
	}
	if l.accept(`"`) {
		return l.jsonString()
	}
	negative := l.accept("-")
	ok := l.accept("0") || l.skipAny(digits)
	if !ok && !negative {
		return l.expected(l.say(aValue))
	}
	if ok && l.accept(".") {
		ok = l.skipAny(digits)
	}
	if ok && l.accept("eE") {
		l.accept("+-")
		ok = l.skipAny(digits)
	}
	if !ok {
		return l.expected(l.say(aDigit))
	}
	return nil
}

// jsonString moves past the rest of a string, after its opening quote.
func (l *lexer) jsonString() *Error {
	const hex = "0123456789abcdefABCDEF"
	for opened := l.column - 1; l.pos < len(l.line); {
		if l.peek() < ' ' {
			return l.expected(l.say(anEscape))
		}
		switch r := l.next(); {
		case r == '"':
			return nil
		case r != '\\' || l.accept(`"\/bfnrt`):
		case !l.accept("u") || !l.accept(hex) || !l.accept(hex) || !l.accept(hex) || !l.accept(hex):
			return l.expected(l.say(anEscape))
		}
		if l.pos == len(l.line) {
			return l.fail(opened, errQuote)
		}
	}
	return l.fail(l.column-1, errQuote)
}

// expected reports that JSON has something else at the current position.
func (l *lexer) expected(what string) *Error {
	switch r := l.peek(); {
	case l.pos == len(l.line):
		return l.fail(l.column, errJSON, what, l.say(endOfLine))
	case strings.ContainsRune("'‘’“”„", r):
		return l.fail(l.column, errJSONQuotes)
	default:
		return l.fail(l.column, errJSON, what, strconv.Quote(string(r)))
	}
}

// accept moves past the next character if it is one of these.
func (l *lexer) accept(set string) bool {
	if l.pos == len(l.line) || !strings.ContainsRune(set, l.peek()) {
		return false
	}
	l.next()
	return true
}

// skipAny moves past a run of these characters, and reports whether there was one.
func (l *lexer) skipAny(set string) (found bool) {
	for l.accept(set) {
		found = true
	}
	return found
}

func (l *lexer) moveTo(pos int) {
	l.column += utf8.RuneCountInString(l.line[l.pos:pos])
	l.pos = pos
}
