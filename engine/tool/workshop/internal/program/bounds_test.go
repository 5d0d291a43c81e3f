package program

import (
	"fmt"
	"strings"
	"testing"

	"go.starlark.net/starlark"

	"kaenlog/engine/internal/text/narration"
)

func TestAHugeValueIsAnErrorAtItsLine(t *testing.T) {
	const twice = "for i in range(40):\n  x = [x, x]\n"
	checkMistakes(t, true, []mistake{
		{"x * 150000000", 1, "too large"},
		{"1001 * ('a' * 1000)", 1, "too large"},
		{"x = [(0, 0)]\nx[0] *= 500001", 2, "too large"},
		{"x = 3\nwhile True:\n  x = x * x", 3, "too large"},
		{twice + "print(x)", 3, "too large"},
		{"for i in range(40):\n  x = (x, x)", 2, "too large"},
	})
}

func TestEachWayToNestTuplesIsBounded(t *testing.T) {
	var mistakes []mistake
	for _, deeper := range []string{
		"(x,)", "tuple([x])", "next(zip([x]))", "next(enumerate([x]))",
		"list({1: x}.items())[0]", "{1: x}.popitem()",
		"getattr({1: x}, 'popitem')()", "(lambda *all: all)(x)",
	} {
		mistakes = append(mistakes, mistake{"for i in range(200):\n  x = " + deeper, 2, "too deeply"})
	}
	const function = "def f(*all):\n  return all\nfor i in range(200):\n  x = f(x)"
	checkMistakes(t, true, append(mistakes, mistake{function, 1, "too deeply"}))
}

func TestEachWayToNestIteratorsIsBounded(t *testing.T) {
	var mistakes []mistake
	for _, deeper := range []string{
		"(y for y in x)", "(z for y in x for z in [y])", "zip(x)", "enumerate(x)",
	} {
		source := "for i in range(300):\n  x = " + deeper + "\nlist(x)"
		mistakes = append(mistakes, mistake{source, 3, "too deeply"})
	}
	checkMistakes(t, true, mistakes)
}

func TestEachWayToNestCodeIsBounded(t *testing.T) {
	var mistakes []mistake
	for _, line := range []string{
		"x" + strings.Repeat(" + x", 300), "x" + strings.Repeat(" or x", 300),
		"x" + strings.Repeat(".a", 300), "x" + strings.Repeat("[0]", 300),
		"x" + strings.Repeat("[:]", 300), "x" + strings.Repeat("()", 300),
		strings.Repeat("-", 300) + "x", strings.Repeat("not ", 2000) + "x",
		strings.Repeat("lambda: ", 300) + "x", strings.Repeat("x if x else ", 300) + "x",
		"[x" + strings.Repeat(" for x in x", 300) + "]",
		strings.Repeat("(", 60) + "x" + strings.Repeat(")", 60),
		strings.Repeat(`f"{`, 60) + "x" + strings.Repeat(`}"`, 60),
	} {
		mistakes = append(mistakes, mistake{"pass\n" + line, 2, "too deeply"})
	}
	checkMistakes(t, false, mistakes)
}

// tripwire lies deeper in a value than anything may recurse.
type tripwire struct {
	starlark.NoneType
	isTripped *bool
}

func (w tripwire) String() string {
	*w.isTripped = true
	return ""
}

// This tries each function and method of the interpreter, so it also covers those of a new version.
func TestNothingPrintsADeepValue(t *testing.T) {
	var isTripped bool
	var deep starlark.Value = tripwire{isTripped: &isTripped}
	for range 2 * maxNesting {
		deep = starlark.NewList([]starlark.Value{deep})
	}
	sources := []string{`f"{x}"`, `f"{x!r:>3}"`, "'%s' % x", "'%r' % (x,)", "'%(k)s' % {'k': x}",
		"s = '%s'; s %= x", "getattr('{}', 'format')(x)", "sorted([x], key=str)", "{}[x]", "[1][x]",
		"'{k}'.format(k=x)", "x()", "x.y", "a, b = x", "-x", "x < 1", "print(*x)"}
	functions := builtins.Keys()
	for receiver, value := range map[string]starlark.HasAttrs{
		"'{}'": starlark.String(""), "b'a'": starlark.Bytes(""), "[1]": new(starlark.List),
		"{1: 1}": new(starlark.Dict), "set([1])": new(starlark.Set),
	} {
		for _, method := range value.AttrNames() {
			functions = append(functions, receiver+"."+method)
		}
	}
	for _, function := range functions {
		for _, arguments := range []string{"x", "x, x", "'a', x", "1, x", "[1], x", "1, sep=x"} {
			sources = append(sources, fmt.Sprintf("%s(%s)", function, arguments))
		}
	}
	for _, source := range sources {
		p, mistake := Compile([]byte(source), Scope{Available: []string{"x"}}, narration.Language{})
		if mistake != nil {
			t.Fatalf("%s: %v", source, mistake)
		}
		isTripped = false
		thread := &starlark.Thread{Print: func(*starlark.Thread, string) {}}
		if stop := p.Run(thread, starlark.StringDict{"x": deep}); isTripped {
			t.Errorf("%s prints it, and ends with %v", source, stop)
		}
	}
}
