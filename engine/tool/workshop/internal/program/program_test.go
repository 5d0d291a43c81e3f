package program

import (
	"regexp"
	"strings"
	"testing"

	"go.starlark.net/starlark"

	"kaenlog/engine/internal/text/narration"
)

func run(source string, l narration.Language) (printed string, compiles bool, _ *Error) {
	scope := Scope{Available: []string{"consumer"}, Withheld: []string{"db"}}
	p, err := Compile([]byte(source), scope, l)
	if err != nil {
		return "", false, err
	}
	thread := &starlark.Thread{Print: func(_ *starlark.Thread, text string) { printed += text }}
	err = p.Run(thread, nil)
	return printed, true, err
}

type mistake struct {
	source string
	line   int
	advice string
}

// checkMistakes runs each source after a line that defines x.
func checkMistakes(t *testing.T, shouldCompile bool, mistakes []mistake) {
	hasThai := regexp.MustCompile(`\p{Thai}`)
	for _, m := range mistakes {
		source := "x = [1]\n" + m.source
		_, compiles, err := run(source, narration.Language{})
		if err == nil || compiles != shouldCompile || err.Line != m.line+1 ||
			!strings.Contains(err.Message, m.advice) {
			t.Errorf("%q: got %#v, want %q on line %d", source, err, m.advice, m.line+1)
			continue
		}
		if _, _, err := run(source, narration.Language{Thai: true}); !hasThai.MatchString(err.Message) {
			t.Errorf("%q in Thai: %s", source, err)
		}
		if strings.Contains(err.Message, "Starlark") { // the page has not named it yet
			t.Errorf("%q: %s", source, err)
		}
	}
}

func TestACompileErrorSaysWhatToWrite(t *testing.T) {
	checkMistakes(t, false, []mistake{
		{"x = x is x", 1, "a == b"},
		{"if x is not 0:\n  pass", 1, "a != b"},
		{"if x is None\n  pass", 1, "colon"},
		{"try:\n  pass\nexcept:\n  pass", 1, "returns False"},
		{"del x[0]", 1, ".pop(key)"},
		{"def f():\n  global x", 2, "in a dict"},
		{"import time", 1, "nothing to import"},
		{"from a import b", 1, "nothing to import"},
		{"load('a', 'b')", 1, "nothing to import"},
		{"class A:\n  pass", 1, "functions and a dict"},
		{"print(f'it is {x')", 1, "each pair of braces"},
		{"print(f'{}')", 1, "each pair of braces"},
		{"print(f'x}')", 1, "each pair of braces"},
		{"print(f'{x!z}')", 1, "each pair of braces"},
		{"print(f'{x}", 1, "closing quote"},
		{"print(f'{x +}')", 1, "incomplete"},
		{"print(f'''{x}\n{y}\n''')", 2, "y is not defined"},
		{"sum(y for y in)", 1, "incomplete"},
		{"any(for y in x)", 1, "brackets of its own"},
		{"x = {**x}", 1, "row | {"},
		{"x = {'sent': True, **x}", 1, "row | {"},
		{"x = [*x, 1]", 1, "+ and slices"},
		{"first, *rest = x", 1, "+ and slices"},
		{"uuid.uuid4()", 1, "repeatable"},
		{"random.random()", 1, "repeatable"},
		{"logging.info(x)", 1, "print(x)"},
		{"logger.info(x)", 1, "print(x)"},
		{"round(1.5)", 1, `int(f"{x:.0f}")`},
		{"assert(x)", 1, "fail("},
		{"del x[:1]", 1, "items[n:]"},
		{"print('a' 'b')", 1, "write +"},
		{"print(f'{x} '\n  f'b')", 2, "write +"},
		{"next(iter(x))", 1, "x for x in items"},
		{"ชื่อ = 1", 1, "mark above or below"},
		{"x = 'ชื่อ' + ลูกค้า", 1, "mark above or below"},
		{"def ส่ง():\n  pass", 1, "mark above or below"},
		{"x = 'ชื่อ' 1  # ชื่อ", 1, "missing"},
		{"x = 1 < x < 3  # try this", 1, "1 < x and x < 3"},
		{"x = {1, 2}", 1, "set([1, 2])"},
		{"x = {1}", 1, "set([1, 2])"},
		{"x = {y for y in x}", 1, "set([1, 2])"},
		{"raise x", 1, "exit()"},
		{"assert x", 1, "fail("},
		{"with x:\n  pass", 1, "db.begin()"},
		{"await x", 1, "Leave the word out"},
		{"yield x", 1, "Return a list"},
		{"if y := x:\n  pass", 1, "line of its own"},
		{"x = y = 0", 1, "each assignment"},
		{"x = 2 ** 3", 1, "1 << n"},
		{"x = 1_000", 1, "underscores"},
		{"x: int = 1", 1, "annotations"},
		{"def f(a: int):\n  pass", 1, "annotations"},
		{"def f() -> int:\n  pass", 1, "annotations"},
		{"for y in x:\n  pass\nelse:\n  pass", 3, "a loop cannot"},
		{"if x:\n  pass\nelse if x:\n  pass", 3, "elif"},
		{"if x\n  pass", 1, "colon"},
		{"if x = 1:\n  pass", 1, "=="},
		{"if x:\npass", 2, "indented block"},
		{"if x:\n\n# later", 1, "indented block"},
		{"  pass", 1, "too far"},
		{"if x:\n    pass\n  pass", 3, "matches no block"},
		{"print(len(')')\nx = 1", 1, "never closed"},
		{"x = 'a", 1, "closing quote"},
		{"x = “a”", 1, "straight"},
		{"load = 1", 1, "another name"},
		{"def f(load): pass", 1, "another name"},
		{"for load in [1]: pass", 1, "another name"},
		{"// note", 1, "with #"},
		{"x = x && x", 1, "instead of &&"},
		{"x++", 1, "x += 1"},
		{"x =\npass", 1, "incomplete"},
		{"print x", 1, "missing"},
		{"x = $", 1, "does not expect"},
		{"break", 1, "inside a loop"},
		{"return", 1, "inside a function"},
		{"x[1:] = x", 1, "left side"},
		{"consumr.poll()", 1, "mean consumer?"},
		{"offset = 1\nprint(ofset)", 2, "mean offset?"},
		{"x = true", 1, "mean True?"},
		{"x = null", 1, "None"},
		{"db.get()", 1, "It has: consumer"},
		{"time.sleep(1)", 1, "no clock"},
		{"print(later)\nlater = 1", 1, "no value here"},
		{"While x:\n  pass", 1, "lower case"},
		{"print(__name__)", 1, "without this test"},
		{"prnt(x)", 1, "mean print?"},
		{"order", 1, "Give it a value"},
		{"done", 1, "Give it a value"},
	})
}

func TestARunTimeErrorSaysWhatToWrite(t *testing.T) {
	checkMistakes(t, true, []mistake{
		{"None.id", 1, "is None"},
		{"x.sort()", 1, "sorted("},
		{"x.reverse()", 1, "[::-1]"},
		{"x.count(1)", 1, "len(["},
		{"x.copy()", 1, "list(items)"},
		{"x.apend(1)", 1, "mean .append?"},
		{"int.from_bytes(x)", 1, "uint32"},
		{"dict.fromkeys([1], 0)", 1, "for key in"},
		{"x.pop.id", 1, "() missing"},
		{"x.zzz", 1, "has no .zzz"},
		{"x.y = 1", 1, "cannot set .y"},
		{"{}[(1, 2)]", 1, "no key (1, 2)"},
		{"{}.pop(1)", 1, "cannot find"},
		{"x.remove(5)", 1, "cannot find"},
		{"[][0]", 1, "is empty"},
		{"x[3]", 1, "last index is 0"},
		{"min([])", 1, "no items"},
		{"min(x, default=0)", 1, "else default"},
		{"for y in x:\n  x.remove(y)", 2, "over a copy"},
		{"def f():\n  x += [1]\nf()", 2, "in a dict"},
		{"if not x:\n  y = 1\nx = y", 3, "since the program started"},
		{"def f():\n  len(x)\n  f()\nf()", 3, "calls itself"},
		{"def f():\n  pass\nf(1)", 3, "do not match"},
		{"'a' + 1", 1, "str(x)"},
		{"None + 1", 1, "None as a number"},
		{"1 > None", 1, "None as a number"},
		{"x - 1", 1, "list and int"},
		{"sorted([{}, {}])", 1, "cannot be sorted"},
		{"None[0]", 1, "no items"},
		{"[y for y in len]", 1, "Add ()"},
		{"[y for y in 1]", 1, "type int"},
		{"x()", 1, "not a function"},
		{"{x: 1}", 1, "cannot be a key"},
		{"a, b = x", 1, "each name"},
		{"1 // 0", 1, "zero"},
		{"max(range(1 << 24))", 1, "at most 1000000"},
		{"range(-1 << 63, (1 << 63) - 1)", 1, "at most 1000000"},
		{"x * (1 << 40)", 1, "too large"},
		{"fail('why')", 1, "fail(): why"},
		{"ord('ab')", 1, "Our Python reports: ord"},
		{"'%5d' % 1", 1, "only an f-string"},
		{"'{:>5}'.format(1)", 1, "only an f-string"},
		{"next(x)", 1, "takes a generator"},
		{"next(y for y in [])", 1, "a default"},
		{"any(1 // 0\n  for y in x)", 1, "zero"},
		{"f'{x:d}'", 1, `type list in the format ":d"`},
		{"f'{1:?}'", 1, `format ":?"`},
		{"{} * 2", 1, `"*" does not work between the types dict and int`},
		{"x <<= 2", 1, `"<<" does not work between the types list and int`},
		{"1 % 0", 1, "zero"},
		{"'a'.items()", 1, "This string has no .items"},
		{"1 << 2048", 1, "too large"},
		{"0.1 * (1 << 1024)", 1, "Cap it first"},
	})
}

func TestProgramsThatPrintSix(t *testing.T) {
	for name, source := range map[string]string{
		"sum":                "print(sum(set([2, 3, 3]), 1))",
		"a loop at the top":  "x = 0\nwhile x < 6:\n  x += 1\nprint(x)",
		"a BOM and CRLF":     "\uFEFFif True:\r\n  print(6)\r\n",
		"tabs beside spaces": "if True:\n    x = 6\n\tprint(x)",
		"an indented paste":  "# task\n\n    if True:\n      x = 6\n \n    print(x)\n  ",
		"no-break spaces":    "if True:\n\u00A0\u00A0print(6)",
		"huge slice bounds":  "print('6'[-1 << 40:1 << 32] + '7'[1 << 70:None])",
		"a no-break space":   "print(2\u00A0+\u202F\u30004)",
		"zero-width spaces":  "\u200Bif Tr\u200Bue:\u2060\n\uFEFF  print(6 \u200D)",
		"a Thai name":        "ราคา = 6\nprint(ราคา)",
		"UTF-16":             "\xff\xfep\x00r\x00i\x00n\x00t\x00(\x006\x00)\x00\r\x00\n\x00",
		"big-endian UTF-16":  "\xfe\xff\x00p\x00r\x00i\x00n\x00t\x00(\x006\x00)\x00#\x0e\x01",
		"a long shift":       "x = [3]\nx[0] <<= 2047\nprint(min(x[0] >> 2046, 1 << 2047))",
		"a target, once":     "y = [5]\nx = [y, y]\nx.pop()[0] *= 2\nprint(y[0] % 4 + 4 * len(x))",
		"tuples as targets":  "(a, [b, (c, d)]) = 1, (2, (3, 4))\nprint([e + f for e, f in [(b, d)]][0])",
		"variable arguments": "def f(*a, b=0):\n  return len(a)\nprint(f(1, 2) + (lambda *a: a[0])(4))",
		"the largest size":   "print(6)" + strings.Repeat("#", MaxBytes-8),
	} {
		if printed, _, err := run(source, narration.Language{}); err != nil || printed != "6" {
			t.Errorf("%s: printed %q, error %v", name, printed, err)
		}
	}
}

func TestASourceMustBeShortText(t *testing.T) {
	for source, want := range map[string]string{
		strings.Repeat("lambda: 1\n", 101):               "100 functions",
		strings.Repeat("1 or 1\n", 1001):                 "1000 conditions",
		strings.Repeat("#", MaxBytes+1):                  "16 KiB",
		"\xff\xfe" + strings.Repeat("#\x00", MaxBytes+1): "16 KiB",
		"\xff\xfep":            "UTF-8",
		"p\x00a\x00s\x00s\x00": "UTF-8",
		"pass\n\x00pass":       "UTF-8",
	} {
		_, compiles, err := run(source, narration.Language{})
		if compiles || !strings.Contains(err.Message, want) {
			t.Errorf("%.20q: %v", source, err)
		}
	}
}
