package scenario_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

const examplesDir = "../../site/content/scenarios/"

// examples returns the scripts by their path without ".klog".
func examples(t testing.TB) map[string][]byte {
	paths, err := filepath.Glob(examplesDir + "*.klog")
	if len(paths) < 12 {
		t.Fatalf("found %d examples (%v)", len(paths), err)
	}
	scripts := map[string][]byte{}
	for _, path := range paths {
		if scripts[strings.TrimSuffix(path, ".klog")], err = os.ReadFile(path); err != nil {
			t.Fatal(err)
		}
	}
	return scripts
}

// NAME.txt is an example's English transcript. NAME.th.txt, the Thai one, is optional.
func TestExamplesPrintTheirGoldenOutput(t *testing.T) {
	update := os.Getenv("UPDATE_GOLDEN") == "1" && os.Getenv("CI") == ""
	for name, script := range examples(t) {
		if script[0] != '#' || !strings.Contains(string(script), "\nexpect ") {
			t.Errorf("%s.klog needs a comment that says its point, and an expect line", name)
		}
		for suffix, thai := range map[string]bool{".txt": false, ".th.txt": true} {
			s := scenario.Play(script, scenario.Options{Thai: thai})
			want, err := os.ReadFile(name + suffix)
			switch {
			case s.Exit() != 0 || s.Notes() != nil:
				t.Errorf("%s.klog: %v %v", name, s.Errors(), s.Notes())
			case s.Text() == string(want):
			case update:
				err := os.WriteFile(name+suffix, []byte(s.Text()), 0o644)
				t.Errorf("updated %s (error: %v): review it, then run again", name+suffix, err)
			case err == nil || !thai:
				t.Errorf("%s differs (%v); UPDATE_GOLDEN=1 rewrites it. Got:\n%s", name+suffix, err,
					s.Text())
			}
		}
	}
}

// Each ```klog block of the manual is played, and compared with a ```text block right after it.
func TestTheManualsScenariosPrintWhatItShows(t *testing.T) {
	blocks := regexp.MustCompile("(?s)```klog\n(.*?)```\n(?:\n```text\n(.*?)```)?")
	played := 0
	for _, page := range []string{"../../README.md", "../../site/docs/scenario-tutorial.md",
		"../../site/docs/scenario-reference.md", "../../site/docs/kafka-mode.md"} {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for _, block := range blocks.FindAllStringSubmatch(string(text), -1) {
			played++
			if got := passes(t, block[1]); !strings.Contains(got, block[2]) {
				t.Errorf("%s shows\n%s\nbut the scenario prints\n%s", page, block[2], got)
			}
		}
	}
	if played < 4 {
		t.Errorf("found only %d scenarios", played)
	}
}
