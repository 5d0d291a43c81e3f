package program

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"go.starlark.net/syntax"
	"pgregory.net/rapid"

	"kaenlog/engine/internal/text/narration"
)

// Each value is what Python prints, as TestExpectedOutputsArePythons confirms.
var everydayPython = map[string]string{
	"None is None, n is None, n is not None, None is not n":   "True False True True",
	"1 is True, 0 is False, (n > 1) is True, n is not False":  "False False True True",
	"not n is None, n is not None and n > 1":                  "True True",
	"(n is  # is None\n  not\n  None)":                        "True",
	"'is None', \"n is not None\", [this for this in [None]]": "is None n is not None [None]",
	`f"order-{n}", F'{s}{s}', f"", f"{{{n}}}"`:                "order-17 teatea  {17}",
	`f"{n is None} is None {'is None'}"`:                      "False is None is None",
	`f"{row["id"]} {row['id'] != 1} { {1: 2}[1] }"`:           "3 True 2",
	`f"""a "{n}" b""", f'\'{n}\\', rf"\d\{n}\"", f"\x41{n}"`:  `a "17" b '17\ \d\17\" A17`,
	"f'''{n}\n  {n +\n1}'''":                                  "17\n  18",
	`f"{n=} {s = } {n=:>3} {s!r} {n!s:>3}"`:                   "n=17 s = 'tea' n= 17 'tea'  17",
	`f"{n:05d} {-n:05} {n:+} {1234567:,}"`:                    "00017 -0017 +17 1,234,567",
	`f"{n:#x} {n:08b} {n + 10:X}"`:                            "0x11 00010001 1B",
	`f"{n / 3:.2f} {n:.1f} {0.25:.0%} {1234.5:,.1f}"`:         "5.67 17.0 25% 1,234.5",
	`f"{s:>5}|{s:*^6}|{s:4}|{s:.1}|{n:<4}|{n:{2 + 2}}"`:       "  tea|*tea**|tea |t|17  |  17",
	`f"{f'{n}'}".startswith("1"), f"ข้าว {n}"`:                "True ข้าว 17",

	`f"{1.23456:.3} {True:>3} {2.5:g}", int(f"{-2.6:.0f}")`: "1.23   1 2.5 -3",

	"sum(x > 1 for x in all_of), sum([(1,)], ())":                   "2 (1,)",
	"sum(x * x for x in all_of if x > 1)":                           "13",
	"max((x for x in all_of), key=lambda x: -x)":                    "1",
	"','.join(str(x) for x in all_of), dict((x, 0) for x in [1])":   "1,2,3 {1: 0}",
	"sum(sum(y for y in range(x)) for x in all_of)":                 "4",
	"next(a + b for a, b in [(1, 2)]), next((x for x in []), None)": "3 None",
	"any(x is None for x in []), all(x for x in []), any([0, 1])":   "False True True",
	"any(all(y < x for y in [2]) for x in all_of)":                  "True",

	"any(see(x) > 1 for x in all_of), seen":                            "True [1, 2]",
	"all(see(x) > 1 for x in all_of), seen":                            "False [1]",
	"next((see(x) * y for x in all_of for y in [0, 5] if y), 0), seen": "5 [1]",
}

const everydayNames = `n = 17; s = "tea"; row = {"id": 3}; all_of = [1, 2, 3]; seen = []
def see(x):
    seen.append(x)
    return x
`

func TestEverydayPythonMeansWhatItDoesInPython(t *testing.T) {
	for arguments, want := range everydayPython {
		got, _, err := run(everydayNames+"print("+arguments+")", narration.Language{})
		if err != nil || got != want {
			t.Errorf("%s: printed %q, want %q; error %v", arguments, got, want, err)
		}
	}
}

// prose draws a text that looks like everything that translate changes in code.
func prose(t *rapid.T, quote string) string {
	pieces := []string{"x is None", " is not True", `f'{x}'`, `f"{x}"`, "sum(x for x in y)", "#", "(",
		"]", "{", "\u00A0", "\u200B", "\t", `\\`, `\` + quote[:1], "ชื่อ", " "}
	pieces = slices.DeleteFunc(pieces, func(p string) bool {
		return p[0] != '\\' && strings.Contains(p, quote[:1])
	})
	if len(quote) == 3 {
		pieces = append(pieces, "\n", "\n\t\u00A0")
	}
	return strings.Join(rapid.SliceOfN(rapid.SampledFrom(pieces), 0, 6).Draw(t, "prose"), "")
}

// expression draws one in everyday Python, and in Starlark with the same value. It adds its strings
// and comments to kept.
func expression(t *rapid.T, depth int, kept *[]string) (python, starlark string) {
	kind := rapid.IntRange(0, 1+5*min(depth, 1)).Draw(t, "kind")
	switch kind {
	case 0:
		value := rapid.SampledFrom([]string{"None", "True", "False", "0", "1"}).Draw(t, "value")
		return value, value
	case 1:
		quote := rapid.SampledFrom([]string{`"`, `'`, `"""`, `'''`}).Draw(t, "quote")
		text := quote + prose(t, quote) + quote
		*kept = append(*kept, text)
		return text, text
	}
	p, s := expression(t, depth-1, kept)
	switch kind {
	case 2:
		comment := "#" + prose(t, "'") + "\n"
		*kept = append(*kept, comment)
		return "(" + p + " is " + comment + "not\u00A0None)", "(" + s + " != None)"
	case 3:
		return "(" + p + " is True)", "(repr(" + s + ") == 'True')"
	case 4:
		return `f"""<{ ` + p + `}>"""`, `("<" + str(` + s + `) + ">")`
	case 5:
		return "list(" + p + " for _ in [1, 2])", "[" + s + " for _ in [1, 2]]"
	}
	return "next((" + p + " for _ in [1]), 0)", s
}

func TestATranslationKeepsValuesLinesStringsAndComments(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var kept []string
		python, starlark := expression(t, 4, &kept)
		source := "print(repr(" + python + "))\nfail()"
		got, _, stop := run(source, narration.Language{})
		want, _, _ := run("print(repr("+starlark+"))", narration.Language{})
		if got != want || !stop.IsFail || stop.Line != 1+strings.Count(source, "\n") {
			t.Fatalf("%s\nprints %s, want %s; then %#v", source, got, want, stop)
		}
		translated, _ := translate(source, narration.Language{})
		for _, text := range kept {
			if !strings.Contains(translated, text) {
				t.Fatalf("%q is not in %q", text, translated)
			}
		}
	})
}

// literalsAndComments returns nil, false if the source is not Starlark.
func literalsAndComments(source string) (texts []string, isStarlark bool) {
	tree, err := dialect.Parse(fileName, source+"\n", syntax.RetainComments)
	if err != nil {
		return nil, false
	}
	syntax.Walk(tree, func(node syntax.Node) bool {
		if literal, ok := node.(*syntax.Literal); ok {
			texts = append(texts, literal.Raw)
		}
		if node != nil && node.Comments() != nil {
			all := node.Comments()
			for _, comment := range slices.Concat(all.Before, all.Suffix, all.After) {
				texts = append(texts, comment.Text)
			}
		}
		return true
	})
	slices.Sort(texts)
	return texts, true
}

// Invariants:
//  1. A translation has as many lines as its source, and any error is on one of them.
//  2. A source that is Starlark already keeps its literals and comments.
//  3. No message names a function that only a translation has.
func FuzzTranslate(f *testing.F) {
	for arguments := range everydayPython {
		f.Add("print(" + arguments + ")")
	}
	f.Fuzz(func(t *testing.T, source string) {
		text, undecoded := decode([]byte(source), narration.Language{})
		if undecoded != nil {
			return
		}
		lines := 1 + strings.Count(text, "\n")
		_, mistake := Compile([]byte(source), Scope{}, narration.Language{})
		if mistake != nil && (mistake.Line > lines || !utf8.ValidString(mistake.Message) ||
			strings.Contains(mistake.Message, "__") && !strings.Contains(text, "_")) {
			t.Errorf("%#v", mistake)
		}
		translated, mistake := translate(text, narration.Language{})
		if mistake != nil {
			return
		}
		if 1+strings.Count(translated, "\n") != lines {
			t.Errorf("the lines have moved in %q", translated)
		}
		want, wasStarlark := literalsAndComments(text)
		got, isStarlark := literalsAndComments(translated)
		if wasStarlark && isStarlark && !slices.Equal(got, want) {
			t.Errorf("%q has become %q", want, got)
		}
	})
}
