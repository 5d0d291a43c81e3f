package scenario_test

import (
	"os"
	"path/filepath"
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
