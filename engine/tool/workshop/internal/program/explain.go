package program

import (
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"kaenlog/engine/internal/text/option"
)

// advice replaces one kind of Starlark's error messages. Its patterns are compiled when they are
// needed, so that no other command pays for them at its start.
type advice struct {
	reported string // a pattern for the interpreter's message; its groups fill {0}, {1} and so on
	code     string // a pattern for the line, without comments and the contents of strings
	en, th   string
	example  string // code that follows the sentence
}

// advise returns the first advice whose patterns both match, or else quotes the interpreter.
func (p *Program) advise(table []advice, reported, code string) string {
	for _, a := range table {
		groups := regexp.MustCompile(a.reported).FindStringSubmatch(reported)
		if groups == nil || !regexp.MustCompile(a.code).MatchString(code) {
			continue
		}
		var args []any
		for _, group := range groups[1:] {
			args = append(args, Printable(group))
		}
		return strings.TrimSpace(p.Say(a.en, a.th, args...) + " " + a.example)
	}
	return p.Say("Our Python reports: {0}", "Python ของเราแจ้งว่า: {0}", Printable(reported))
}

func (p *Program) explainCompileError(err error, scope Scope) *Error {
	if own, ok := errors.AsType[*Error](err); ok {
		return own
	}
	if unresolved, ok := errors.AsType[resolve.ErrorList](err); ok {
		first := unresolved[0]
		line := int(first.Pos.Line)
		if rest, ok := strings.CutPrefix(first.Msg, "undefined: "); ok {
			name, _, _ := strings.Cut(rest, " ")
			return &Error{Line: line, Message: p.explainUndefined(name, scope)}
		}
		return &Error{Line: line, Message: p.advise(resolveAdvice, first.Msg, "")}
	}
	unparsed, ok := errors.AsType[syntax.Error](err)
	if !ok {
		return &Error{Message: p.advise(nil, err.Error(), "")}
	}
	code := p.bareLines()
	if line, bracket := unclosedBracket(code); line > 0 && line < int(unparsed.Pos.Line) {
		return &Error{Line: line, Message: p.Say("The {0} on this line is never closed.",
			"วงเล็บ {0} ในบรรทัดนี้ยังไม่ได้ปิด", bracket)}
	}
	line := p.lineOf(unparsed)
	reported := unparsed.Msg
	if p.blamesTranslation(reported, line) {
		reported = "got newline"
	}
	return &Error{Line: line, Message: p.advise(syntaxAdvice, reported, code[line-1])}
}

// blamesTranslation reports whether the parser has stopped at a closing bracket that translate has
// added, because the learner's expression before it is incomplete.
func (p *Program) blamesTranslation(reported string, line int) bool {
	for _, bracket := range []string{")", "]"} {
		isAdded := strings.Count(p.lines[line-1], bracket) > strings.Count(p.written[line-1], bracket)
		if isAdded && strings.HasPrefix(reported, "got '"+bracket+"'") {
			return true
		}
	}
	return false
}

// lineOf returns the line of a syntax error. The parser reports the position after the wrong token,
// which may be on a later line.
func (p *Program) lineOf(e syntax.Error) int {
	line := int(e.Pos.Line)
	if strings.HasPrefix(e.Msg, "got newline") && e.Pos.Col == 1 {
		line--
	}
	line = min(max(line, 1), len(p.lines))
	for line > 1 && !hasCode(p.lines[line-1]) {
		line--
	}
	return line
}

// bareLines returns the lines without comments, and with each string emptied.
func (p *Program) bareLines() []string {
	prose := regexp.MustCompile(`(?s:""".*?"""|'''.*?''')|"(\\.|[^"\n])*"|'(\\.|[^'\n])*'|#.*`)
	bare := prose.ReplaceAllStringFunc(strings.Join(p.lines, "\n"), func(found string) string {
		if found[0] == '#' {
			return ""
		}
		return `""` + strings.Repeat("\n", strings.Count(found, "\n"))
	})
	return strings.Split(bare, "\n")
}

// unclosedBracket returns the first bracket that stays open, or line 0. The parser notices such a
// bracket only on a later line, where nothing is wrong.
func unclosedBracket(code []string) (line int, bracket string) {
	depth := 0
	for i, text := range code {
		for _, r := range text {
			switch r {
			case '(', '[', '{':
				if depth == 0 {
					line, bracket = i+1, string(r)
				}
				depth++
			case ')', ']', '}':
				depth--
			}
		}
	}
	if depth <= 0 {
		return 0, ""
	}
	return line, bracket
}

// replacements has what to write for the names that other languages have.
var replacements = map[string]string{
	"null":        "None",
	"nil":         "None",
	"quit":        "exit()",
	"sys":         "exit()",
	"isinstance":  "type(x) == int",
	"map":         "[f(x) for x in items]",
	"filter":      "[x for x in items if f(x)]",
	"iter":        "(x for x in items)",
	"dir":         `hasattr(x, "offset")`,
	"assert":      `if not ok: fail("why")`,
	"pow":         "1 << n  # pow(2, n)",
	"divmod":      "a // b, a % b",
	"format":      `f"{x:.2f}"`,
	"hex":         `f"{x:#x}"`,
	"json":        "str(x)",
	"logging":     "print(x)",
	"logger":      "print(x)",
	"Counter":     "counts = {}; counts[key] = counts.get(key, 0) + 1",
	"OrderedDict": "items = {}",
	"deque":       "items = []; items.append(x); items.pop(0)",
	"defaultdict": "items = {}; items.get(key, 0)",
}

func (p *Program) explainUndefined(name string, scope Scope) string {
	variables := p.variables()
	switch {
	case slices.Contains(variables, name):
		return p.Say("{0} has no value here. Give it one before this line.",
			"ตรงนี้ {0} ยังไม่มีค่า ให้กำหนดค่าก่อนถึงบรรทัดนี้", name)
	case slices.Contains(scope.Withheld, name):
		return p.Say("This level has no {0}. It has: {1}.", "ด่านนี้ไม่มี {0} ที่ใช้ได้คือ {1}",
			name, strings.Join(scope.Available, ", "))
	case slices.Contains([]string{"uuid", "uuid4", "random", "secrets", "hash"}, name):
		return p.Say(
			"Our Python has no {0}, because every run must be repeatable. Make the value from your data.",
			"Python ของเราไม่มี {0} เพราะการรันทุกครั้งต้องได้ผลเหมือนเดิม ให้สร้างค่าจากข้อมูลที่มีแทน", name)
	case name == "time" || name == "sleep" || name == "datetime":
		return p.Say("There is no clock here, and no need to sleep. Remove this call.",
			"ที่นี่ไม่มีนาฬิกาและไม่ต้อง sleep ให้ลบคำสั่งนี้ออก")
	case name == "round":
		return p.Say("Our Python has no round. Write {0}, or for two decimal places: {1}",
			"Python ของเราไม่มี round ให้เขียนว่า {0} หรือถ้าต้องการทศนิยมสองตำแหน่ง: {1}",
			`int(f"{x:.0f}")`, `float(f"{x:.2f}")`)
	case name == "__name__":
		return p.Say("Our Python has no __name__. Call your main function without this test.",
			"Python ของเราไม่มี __name__ ให้เรียก function หลักได้เลยโดยไม่ต้องตรวจ")
	case replacements[name] != "":
		return p.Say("Our Python has no {0}. Write: {1}", "Python ของเราไม่มี {0} ให้เขียนว่า {1}",
			name, replacements[name])
	}
	known := slices.Concat(variables, scope.Available, builtinsLike(name))
	known = slices.DeleteFunc(known, func(name string) bool { return name == itemName })
	if near := option.Near(name, known); len(near) > 0 && len(name) > 1 {
		return p.Say("{0} is not defined. Did you mean {1}?", "ไม่รู้จักชื่อ {0} หมายถึง {1} หรือเปล่า",
			name, near[0])
	}
	return p.Say("{0} is not defined. Give it a value before this line.",
		"ไม่รู้จักชื่อ {0} ให้กำหนดค่าก่อนถึงบรรทัดนี้", name)
}

// builtinsLike returns the built-in names with the same first letter and nearly the same length.
// There are so many that most short words are near one, as "order" is near "ord".
func builtinsLike(name string) []string {
	all := append(builtins.Keys(), "None", "True", "False")
	return slices.DeleteFunc(all, func(builtin string) bool {
		extra := len(name) - len(builtin)
		return extra < -1 || extra > 1 || !strings.EqualFold(name[:1], builtin[:1])
	})
}

// variables returns the names that the program defines anywhere.
func (p *Program) variables() (names []string) {
	syntax.Walk(p.tree, func(node syntax.Node) bool {
		if id, ok := node.(*syntax.Ident); ok {
			binding, _ := id.Binding.(*resolve.Binding)
			if binding != nil && binding.First == id {
				names = append(names, id.Name)
			}
		}
		return true
	})
	return names
}

func (p *Program) explainRunError(err error) string {
	if own, ok := errors.AsType[*Error](err); ok {
		return own.Message
	}
	if missing, ok := errors.AsType[*FieldError](err); ok {
		return p.explainField(missing)
	}
	return p.advise(slices.Concat(runAdvice, argumentAdvice), err.Error(), "")
}

// FieldError is what a value of the caller returns for a field or a method that it does not have.
type FieldError struct {
	Value starlark.HasAttrs
	Name  string
}

func (e *FieldError) Error() string { return e.Value.Type() + " has no ." + e.Name + " field" }

func (p *Program) explainField(e *FieldError) string {
	names := e.Value.AttrNames()
	if near := option.Near(e.Name, names); len(near) > 0 {
		return p.Say("This {0} has no .{1}. Did you mean .{2}?", "{0} ไม่มี .{1} หมายถึง .{2} หรือเปล่า",
			e.Value.Type(), Printable(e.Name), near[0])
	}
	return p.Say("This {0} has no .{1}. It has: .{2}", "{0} นี้ไม่มี .{1} ที่มีคือ .{2}",
		e.Value.Type(), Printable(e.Name), strings.Join(names, ", ."))
}

// Printable returns a text from a program as one short line, which cannot control a terminal.
func Printable(text string) string {
	const maxRunes = 200
	var line strings.Builder
	count := 0
	for _, r := range text {
		switch {
		case count == maxRunes:
			return line.String() + "…"
		case unicode.IsPrint(r):
			line.WriteRune(r)
		default:
			line.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		}
		count++
	}
	return line.String()
}
