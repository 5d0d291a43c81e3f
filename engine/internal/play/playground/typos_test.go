package playground

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
	"kaenlog/scripts/check/testtier"
)

const contentDir = "../../../../site/content/"

// typo is a script with one misspelt word.
type typo struct {
	script string
	line   int
	isName bool // the word is a command, a flag or a setting, and not a value
}

var word = regexp.MustCompile(`[^\s=]+`)

// typosOf returns a typo for each word of a script outside its comments. A setting's name and its
// value are two words.
func typosOf(script string) (typos []typo) {
	lines := strings.Split(script, "\n")
	for i, line := range lines {
		code, _, _ := strings.Cut(line, "#")
		hasRecords := strings.HasPrefix(code, "send ") || strings.HasPrefix(code, "delete ")
		for n, span := range word.FindAllStringIndex(code, -1) {
			from, to := span[0], span[1]
			isFlag := strings.HasPrefix(code[from:], "--")
			isListed := from > 0 && code[from-1] == '=' // as the key in log=key=value
			isSetting := strings.HasPrefix(code[to:], "=") && !hasRecords && !isListed
			changed := slices.Clone(lines)
			changed[i] = line[:to-1] + "q" + line[to:]
			typos = append(typos, typo{strings.Join(changed, "\n"), i + 1, n == 0 || isFlag || isSetting})
		}
	}
	return typos
}

// exampleScripts returns the course's scenarios and the scripts of the playground's presets.
func exampleScripts(t *testing.T) map[string]string {
	read := func(path string) []byte {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	scripts := map[string]string{}
	paths, _ := filepath.Glob(contentDir + "scenarios/*.klog")
	for _, path := range paths {
		scripts[filepath.Base(path)] = string(read(path))
	}
	var presets map[string]struct{ Script []string }
	if err := json.Unmarshal(read(contentDir+"presets/playground.json"), &presets); err != nil {
		t.Fatal(err)
	}
	for name, preset := range presets {
		if preset.Script != nil {
			scripts[name] = strings.Join(preset.Script, "\n") + "\n"
		}
	}
	return scripts
}

type typoAnswer struct {
	Errors   []run.Error
	Controls struct{ States []struct{ IsKafka bool } }
}

// tryInPage makes each kind of request that the page makes about a script, and returns the answer
// to the one that plays it.
func tryInPage(t *testing.T, script string) (played typoAnswer) {
	t.Helper()
	engine := New(nil)
	ask := func(r request) []byte {
		defer func() {
			if cause := recover(); cause != nil {
				t.Fatalf("request %v panics on\n%s\n%v\n%s", r, script, cause, debug.Stack())
			}
		}()
		r["evidence"], r["newest"] = "true", "true"
		answer, _ := engine([]byte(script), r)
		return answer
	}
	if err := json.Unmarshal(ask(request{"everyStep": "true"}), &played); err != nil {
		t.Fatal(err)
	}
	for _, r := range []request{
		{"describe": "script"}, {"steps": "3"}, edit("run"), edit("send at=1000"),
		edit("crash steps=3"), edit("acks=1 at=0"), edit("replicas=2 at=0"),
		{"edit": "switch", "name": "idempotent", "on": "true", "steps": "3"},
		{"edit": "undo", "steps": "3", "goal": "expect log-end=1"},
	} {
		ask(r)
	}
	return played
}

func checkTypo(t *testing.T, typo typo) {
	t.Helper()
	errs := tryInPage(t, typo.script).Errors
	isAtLine := func(err run.Error) bool { return err.Line == typo.line && err.Code != run.CodeExpect }
	if typo.isName && !slices.ContainsFunc(errs, isAtLine) {
		t.Errorf("no error at line %d, %q: got %+v", typo.line,
			strings.Split(typo.script, "\n")[typo.line-1], errs)
	}
}

func TestATypoInAConfigLineKeepsTheScriptsMode(t *testing.T) {
	for _, c := range []struct {
		script  string
		line    int
		isKafka bool
	}{
		{"config mode=kafka replica=3\nproducer till\nload 3/s\n", 1, true},
		{"config partition=3 mode=kafka\nconsumer k --rate 4/s\nwait 1s\n", 1, true},
		{"config replicas=3\nconfig mode=kafka partitions=x\nkill A\n", 2, true},
		{"config mode=kafka replica=3\n", 1, true},
		{"config mode=kafka\nconfig mode=step replica=3\nsend tea\nresend\npoll\n", 2, false},
	} {
		got := tryInPage(t, c.script)
		if len(got.Errors) == 0 || got.Errors[0].Line != c.line {
			t.Errorf("%q: got %+v, want an error at line %d", c.script, got.Errors, c.line)
		}
		if states := got.Controls.States; states[len(states)-1].IsKafka != c.isKafka {
			t.Errorf("%q: the controls have the other mode", c.script)
		}
	}
}

func TestMisspeltWordsOfASample(t *testing.T) {
	for _, script := range []string{
		"config mode=kafka replicas=2\nconsumer k --group cooks max.poll.records=5\nload 3/s\nwait 1s\n",
		exampleScripts(t)["lost-ack.klog"],
	} {
		for _, typo := range typosOf(script) {
			checkTypo(t, typo)
		}
	}
}

func TestMisspeltWordsOfEveryExample(t *testing.T) {
	testtier.Require(t, testtier.Full)
	for name, script := range exampleScripts(t) {
		typos := typosOf(script)
		t.Run(fmt.Sprintf("%s, %d words", name, len(typos)), func(t *testing.T) {
			t.Parallel()
			for _, typo := range typos {
				checkTypo(t, typo)
			}
		})
	}
}
