package run

import (
	"go/ast"
	goparser "go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/syntax"
	"kaenlog/engine/internal/text/narration"
)

func TestEachModeRunsExactlyTheCommandsThatItParses(t *testing.T) {
	configs := map[string]string{"stepmode.go": "", "kafkamode.go": "config mode=kafka\n"}
	for file, config := range configs {
		s := Play([]byte(config+"wait 0"), Options{Unwatched: true})
		unparsed := maps.Clone(s.table)
		for _, name := range syntax.CommandNames() {
			_, err := s.Parser.Fork().Line(name)
			if err != nil && err.OtherMode {
				continue
			}
			delete(unparsed, name)
			if s.table[name].run == nil {
				t.Errorf("add %s to the actions in %s, or to sharedActions", name, file)
			}
		}
		for name := range unparsed {
			t.Errorf("%s runs %s, which package syntax does not accept in that mode", file, name)
		}
		for name := range s.mode.actions() {
			if _, isShared := s.sharedActions()[name]; isShared {
				t.Errorf("%s is in both %s and sharedActions: remove one of them", name, file)
			}
		}
	}
}

// engineFiles returns the path of every Go file of the engine.
func engineFiles(t *testing.T) (names []string) {
	t.Helper()
	err := filepath.WalkDir("../../..", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Name() == "testdata" {
			return fs.SkipDir
		}
		if filepath.Ext(name) == ".go" {
			names = append(names, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestBothLanguagesOfAMessageHaveTheSamePlaceholders(t *testing.T) {
	placeholders := func(e ast.Expr) (found []string) {
		ast.Inspect(e, func(n ast.Node) bool {
			if literal, ok := n.(*ast.BasicLit); ok {
				found = append(found, regexp.MustCompile(`\{.`).FindAllString(literal.Value, -1)...)
			}
			return true
		})
		slices.Sort(found)
		return found
	}
	checked := 0
	isMessage := regexp.MustCompile(`^(message|narration\.Message)$`).MatchString
	for _, name := range engineFiles(t) {
		files := token.NewFileSet()
		file, err := goparser.ParseFile(files, name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if m, ok := n.(*ast.CompositeLit); ok && len(m.Elts) >= 2 &&
				isMessage(types.ExprString(m.Type)) {
				texts := m.Elts[len(m.Elts)-2:] // a note on Kafka begins with its id
				english := placeholders(texts[0])
				thai := placeholders(texts[1])
				// In some of these sentences, Thai repeats a name where English has a pronoun.
				if strings.HasSuffix(filepath.ToSlash(name), "/view/report/shared.go") {
					english = slices.Compact(english)
					thai = slices.Compact(thai)
				}
				checked++
				if !slices.Equal(english, thai) {
					t.Errorf("%s: the placeholders differ", files.Position(m.Pos()))
				}
			}
			return true
		})
	}
	if checked < 350 {
		t.Errorf("found only %d messages", checked)
	}
}

func TestEveryCommandHasAnOrdinaryUseThatRuns(t *testing.T) {
	unused := map[string]bool{}
	for _, name := range syntax.CommandNames() {
		unused[name] = true
	}
	for _, start := range []string{"", "config replicas=2\nsend k=a\nsend b --delay\ncrash B\n",
		"send a\ncrash\n", "producer p --transactional\nconsumer a --group g\nconsumer b --group g\n" +
			"rebalance\nfreeze b\n", "config replicas=2\n", "config mode=kafka replicas=2\nconsumer a\n"} {
		c := checker{Rules: NewRules(narration.Language{}, "", "")}
		for _, use := range c.uses(start, start) {
			name := syntax.Lines(use)[0].Name
			if _, ok := unused[name]; ok && c.play(start+use).Exit() == 0 {
				delete(unused, name)
			}
		}
	}
	if !unused["demo"] || !unused["request"] { // an unedited request would solve most exercises
		t.Error("Check tries demo or request, which nobody uses without thinking")
	}
	delete(unused, "demo")
	delete(unused, "request")
	for name := range unused {
		t.Errorf("Check tries no use of %s: give its arguments values in syntax/uses.go", name)
	}
}

func TestEveryExpectationHasFeedback(t *testing.T) {
	if got, want := len(wordings), len(syntax.ExpectationNames()); got != want {
		t.Errorf("feedback.go words %d expectations, but there are %d", got, want)
	}
	for _, name := range syntax.ExpectationNames() {
		if w := wordings[name]; !strings.Contains(w.en, "{0") || !strings.Contains(w.en, "{1}") ||
			w.thSubject == "" {
			t.Errorf("%s needs a row in feedback.go, with what is and what is wanted", name)
		}
	}
}
