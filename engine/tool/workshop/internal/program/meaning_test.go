package program

import (
	"testing"

	"kaenlog/engine/internal/text/narration"
)

// asInPython has programs that must not be refused, and what they print with their last statement.
// TestExpectedOutputsArePythons confirms each with python3.
var asInPython = map[string]string{
	// In place.
	"def drop(s):\n  s -= set([1])\n  s |= set([3])\ns = set([1, 2])\ndrop(s)\nprint(s)": "{2, 3}",

	"a = set([1, 2])\nb = a\nb &= set([2, 3])\nb ^= set([4])\nprint(a)": "{2, 4}",
	"a = [1]\nb = a\nb *= 2\nb += (3,)\nprint(a)":                       "[1, 1, 3]",
	"a = {1: 0}\nb = a\nb |= {2: 0}\nprint(a)":                          "{1: 0, 2: 0}",
	"a = {1: set([1])}\nb = a[1]\na[1] -= b\nprint(b)":                  "set()",
	"a = (1,)\nb = a\nb *= 2\nprint(a, b)":                              "(1,) (1, 1)",
	"a = set([1])\nb = a\nb = b - a\nprint(a)":                          "{1}",

	// Dicts.
	"d = {1: 0, 2: 0, 3: 0}\nd[1] = 5\nprint(d.popitem(), d)":         "(3, 0) {1: 5, 2: 0}",
	"d = {}\nkeys = d.keys()\nd[1] = 0\nprint(len(keys), 1 in keys)":  "1 True",
	"print({1: 0, 2: 0}.keys() == {2: 0, 1: 0}.keys())":               "True",
	"d = {1: 2}\nprint(d.values() == d.values(), d.keys() == [1])":    "False False",
	"d = {1: 2}\nprint(d.keys() == d.values(), d.keys() == set([1]))": "False True",
	"d = {1: 0, 2: 0}\nfor k in d:\n  d[k] += k\nprint(d)":            "{1: 1, 2: 2}",
	"d = {1: 0, 2: 0}\nfor k in d:\n  d.pop(k)\n  break\nprint(d)":    "{2: 0}",

	// Iterators.
	"print(list(enumerate([7], start=1)), list(enumerate([7], 2)))":          "[(1, 7)] [(2, 7)]",
	"z = zip([1], [2])\nprint(list(z), list(z), bool(z))":                    "[(1, 2)] [] True",
	"a = [1]\ng = (x for x in a)\na.append(2)\nprint(list(g), list(g))":      "[1, 2] []",
	"a = [1, 2]\nr = reversed(a)\na[0] = 3\nprint(list(r))":                  "[2, 3]",
	"g = (x for x in [1, 2])\nprint(set([1]).issubset(g), list(g))":          "True [2]",
	"g = (x for x in [1, 2])\nprint(set([2]).issuperset(g), next(g))":        "False 2",
	"print([any(x == y for y in [2]) for x in [1, 2]], sum(x for x in [1]))": "[False, True] 1",

	"def f(*a, b):\n  return a, b\nx = [1]\nprint(f(b=2, *x))": "((1,), 2)",

	// Each run of a comprehension has its own variables.
	"all_of = [[lambda: x for x in [y]] for y in [1, 2]]\nprint([f() for [f] in all_of])": "[1, 2]",
	"all_of = [lambda: x for x in [1, 2]]\nprint([f() for f in all_of])":                  "[2, 2]",
	"a = []\nfor y in [1, 2]:\n  a += [(x for _ in [0]) for x in [y]]\nprint(max(a[0]))":  "1",

	// Ordinary values need no error, although their neighbours get one.
	`print(len("tea"), "tea"[1:], "tea".upper())`:                       "3 ea TEA",
	"x = 0\nprint(x == 0, x == 1, x != 0.0, x in [0], {0: 5}[x])":       "True False False True 5",
	"ok = True\nprint(ok == True, ok == 0, ok in [2], ok is False)":     "True False False False",
	"print({True: 1, 0: 2}[0], min([set([1]), set()]), 1 is True)":      "2 set() False",
	"print(sorted([1, 2], reverse=1), max([1, 2], key=None))":           "[2, 1] 2",
	"print(type(1) == int, type(True) == int, type(1) == 'int')":        "True False False",
	`print(len("ชาเย็น"), "ชาเย็น"[1], "ชาเย็น".find("เ"))`:             "6 า 2",
	`print(b"\x00"[0] == 0, str(["a"]) == "['a']", "%s" % [1.0, 1e16])`: "True True [1.0, 1e+16]",
	"print(1 // 0.1, -7 % 3, sum([0.1] * 10), 1.5 in range(3))":         "9.0 2 1.0 False",
}

func TestAProgramMeansWhatItDoesInPython(t *testing.T) {
	for source, want := range asInPython {
		if got, _, err := run(source, narration.Language{}); err != nil || got != want {
			t.Errorf("%q: printed %q, want %q; error %v", source, got, want, err)
		}
	}
}

// Python refuses this. Saved programs may do it, and it cannot mean anything else.
func TestAViewCanBeAddedToAList(t *testing.T) {
	const source = "d = {1: 2}\nprint(d.values() + [3], [0] + d.keys(), d.keys() + d.items())"
	got, _, err := run(source, narration.Language{})
	if err != nil || got != "[2, 3] [0, 1] [1, (1, 2)]" {
		t.Errorf("printed %q, error %v", got, err)
	}
}

func TestAProgramStopsWherePythonWouldGiveAnotherResult(t *testing.T) {
	checkMistakes(t, true, []mistake{
		{"ok = False\nok == 0", 2, "int(ok)"},
		{"x != [True]", 1, "int(ok)"},
		{"True in x", 1, "int(ok)"},
		{"x.index(True)", 1, "int(ok)"},
		{"{1: 0}.get(True)", 1, "int(ok)"},
		{"d = {(1, 2): 0}\nd[True, 2] = 0", 2, "int(ok)"},
		{"set([0, False])", 1, "int(ok)"},
		{"max(set([True]), set([0, 1]))", 1, "int(ok)"},
		{"True + 1", 1, "int(ok)"},
		{"x[False]", 1, "int(ok)"},
		{"sorted([set([2]), set([3]), set()])", 1, "cannot be sorted"},
		{"float('inf') * 0", 1, "NaN"},
		{"'ß'.upper()", 1, "U+00DF"},
		{"'a'.find('', 2)", 1, "empty string"},
		{"'aaa'.rsplit('aa')", 1, "rpartition"},
		{"'{!r}'.format('a')", 1, "f-string"},
		{"'{0.id}'.format(x)", 1, "f-string"},
		{"hasattr(x, 'sort')", 1, "sorted("},
		{"list('tea')", 1, "range(len(text))"},
		{"{1: 0, 1: 1}", 1, "twice"},
		{"int(' 7')", 1, "without spaces"},
		{"float('1e999')", 1, `float("inf")`},
		{"bytes(3)", 1, "[0] * n"},
		{"1 >> (1 << 40)", 1, "out of range"},
		{"print(x, end='')", 1, "no parameter end"},
		{"'a'.split('a', maxsplit=1)", 1, "in order"},
		{"int()", 1, "number of arguments"},
		{"'a'.strip(None)", 1, "type string"},
	})
	checkMistakes(t, false, []mistake{
		{"hash('a')", 1, "repeatable"},
		{"dir(x)", 1, "hasattr"},
		{`b"ชา"`, 1, "only ASCII"},
		{"for y in x:\n  max = max(y, 0)", 2, "another name"},
		{"print(sep=str(x), *x.pop())", 1, "in a variable first"},
		{"print(*x, sep='')", 1, "comes before"},
	})
}

func TestAProgramStopsWherePythonDoes(t *testing.T) {
	checkMistakes(t, true, []mistake{
		{"d = {1: 0}\nfor k in d.keys():\n  d.pop(k)", 2, "over a copy"},
		{"d = {1: 0}\nfor k, v in d.items():\n  d[2] = v", 2, "over a copy"},
		{"{1: 0}.keys()[0]", 1, "list(items)"},
		{"len(zip(x, x))", 1, "list(items)"},
		{"reversed(set(x))", 1, "list(items)"},
		{"'a'.elems()", 1, "range(len(text))"},
		{"bytes('a')", 1, `b"tea"`},
		{"'%d %d' % x", 1, "do not match"},
		{"sum(['a'], '')", 1, "in Python"},
		{"[] * (1 << 64)", 1, "too large"},
	})
	checkMistakes(t, false, []mistake{{"True = 0", 1, "keyword"}})
}
