//go:build !js

package program

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"

	"kaenlog/engine/internal/text/narration"
	"kaenlog/scripts/check/testtier"
)

// outcomesInPython returns what each program prints, or nil if it raises an exception.
func outcomesInPython(t *testing.T, programs []string) (outcomes []*string) {
	input, err := json.Marshal(programs)
	if err != nil {
		t.Fatal(err)
	}
	python := exec.CommandContext(t.Context(), "python3", "-I", "testdata/outcomes.py")
	python.Stdin = bytes.NewReader(input)
	python.Stderr = os.Stderr
	output, err := python.Output()
	if err != nil {
		t.Fatalf("this test needs python3 on the PATH: %v", err)
	}
	if err := json.Unmarshal(output, &outcomes); err != nil {
		t.Fatal(err)
	}
	return outcomes
}

// outcomeHere returns what a program prints, or else what the interpreter reports. Explaining an
// error takes long, so that is left to stop, which is nil for a program that reaches its end.
func outcomeHere(source string) (printed, reported string, stop func() *Error) {
	p, mistake := Compile([]byte(source), Scope{Available: []string{"show"}}, narration.Language{})
	if mistake != nil {
		return "", mistake.Message, func() *Error { return mistake }
	}
	show := func(_ *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple,
		_ []starlark.Tuple) (starlark.Value, error) {
		printed += describe(args) + "\n"
		return starlark.None, nil
	}
	objects := starlark.StringDict{"show": starlark.NewBuiltin("show", show)}
	thread := new(starlark.Thread)
	thread.Print = func(_ *starlark.Thread, text string) { printed += text + "\n" }
	if err := p.execute(thread, objects); err != nil {
		return "", err.Error(), func() *Error { return p.Run(thread, objects) }
	}
	return printed, "", nil
}

func TestExpectedOutputsArePythons(t *testing.T) {
	testtier.Require(t, testtier.CI)
	expected := maps.Clone(asInPython)
	for arguments, want := range everydayPython {
		expected[everydayNames+"print("+arguments+")"] = want
	}
	programs := slices.Sorted(maps.Keys(expected))
	for i, printed := range outcomesInPython(t, programs) {
		switch want := expected[programs[i]]; {
		case printed == nil:
			t.Errorf("%q raises an exception in Python", programs[i])
		case *printed != want+"\n":
			t.Errorf("%q prints %q in Python, but we expect %q", programs[i], *printed, want)
		}
	}
}

func TestSnippetsAgreeWithPython3(t *testing.T) {
	testtier.Require(t, testtier.CI)
	values := valuesByPlaceholder()
	var all []string
	var programs [][]string
	snippets := linesOf(snippetsFile)
	for _, snippet := range snippets {
		own := sample(programsOf(snippet, values))
		programs = append(programs, own)
		all = append(all, own...)
	}
	outcomes := outcomesInPython(t, all)
	for i, snippet := range snippets {
		count := len(programs[i])
		compareOutcomes(t, snippet, programs[i], outcomes[:count])
		outcomes = outcomes[count:]
	}
	t.Logf("compared %d programs of %d snippets", len(all), len(snippets))
}

// sample leaves out most of a long list below the full tier. Its stride is a prime, so that each
// value still meets several others.
func sample(programs []string) (kept []string) {
	if len(programs) < 1000 || testtier.Includes(testtier.Full) {
		return programs
	}
	for i := 0; i < len(programs); i += 11 {
		kept = append(kept, programs[i])
	}
	return kept
}

// addsAView is true for the one exception to the rule, which TestAViewCanBeAddedToAList has.
func addsAView(snippet, source string) bool {
	return strings.Contains(snippet, " +") && viewOfDict.MatchString(source)
}

var viewOfDict = regexp.MustCompile(`\.(keys|values|items)\(\)`)

// compareOutcomes lets a program stop where Python goes on, but only at a line and with advice.
func compareOutcomes(t *testing.T, snippet string, programs []string, inPython []*string) {
	const maxReports = 6
	reports, agreed := 0, 0
	report := func(source, format string, args ...any) {
		reports++
		if reports <= maxReports {
			t.Errorf("%s\n\t"+format, append([]any{strings.ReplaceAll(source, "\n", "; ")}, args...)...)
		}
	}
	isExplained := map[string]bool{}
	for i, source := range programs {
		got, reported, stop := outcomeHere(source)
		want := inPython[i]
		switch {
		case stop == nil && want == nil:
			if !addsAView(snippet, source) {
				report(source, "prints %q, but Python raises an exception", got)
			}
		case stop == nil && got != *want:
			report(source, "prints %q, but Python prints %q", got, *want)
		case stop == nil:
			agreed++
		case want != nil && !isExplained[reported]:
			isExplained[reported] = true
			if e := stop(); e.Line == 0 || strings.HasPrefix(e.Message, "Our Python reports") {
				report(source, "works in Python, and has no advice or no line here: %s", reported)
			}
		}
	}
	if (agreed == 0) != strings.HasPrefix(snippet, refusedMark) {
		t.Errorf("%s gives a result in %d programs", snippet, agreed)
	}
}
