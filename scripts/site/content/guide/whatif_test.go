package guide

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"kaenlog/scripts/check/testtier"
	"kaenlog/scripts/site/content/preset"
	"kaenlog/scripts/site/content/source"
)

func TestEveryScriptBesidesTheScenarioIsAWhatIf(t *testing.T) {
	const slider = `, "slider": {"values": "1 3", "run": ["send tea%i%"]}`
	for fields, want := range map[string][]string{
		ofRetry(drop, resend):                                      nil,
		ofRetry(drop, resend, `{"switch": "idempotent"}`):          {"-- step 3 --"},
		ofRetry(drop, resend, `{"run": ["fetch 0"]}`):              {"-- step 3 --"},
		ofRetry(drop, resend, `{"script": [], "run": ["send a"]}`): {"-- step 3 --"},
		ofRetry(drop, resend) + slider:                             {"-- slider 1 --", "-- slider 3 --"},
	} {
		g, err := load(fields)
		if err != nil {
			t.Fatal(err)
		}
		got := regexp.MustCompile(`(?m)^-- .* --$`).FindAllString(g.PlayWhatIfs(false), -1)
		if !slices.Equal(got, want) || g.HasWhatIfs() != (want != nil) {
			t.Errorf("%s\nhas the what-ifs %q, want %q", fields, got, want)
		}
	}
}

func TestWhatIfsPrintTheirGoldenOutput(t *testing.T) {
	testtier.Require(t, testtier.CI)
	const root = "../../../.."
	update := os.Getenv("UPDATE_GOLDEN") == "1" && os.Getenv("CI") == ""
	repo, errs := os.DirFS(root), &source.Errors{}
	presets, scenarios := preset.Load(repo, errs)
	guides := Load(repo, presets, scenarios, errs)
	if err := errs.Err(); err != nil {
		t.Fatal(err)
	}
	unused, _ := filepath.Glob(filepath.Join(root, WhatIfDir, "*")) // the pattern is well formed
	for name, g := range guides {
		if !g.HasWhatIfs() {
			continue
		}
		for _, isThai := range []bool{false, true} {
			file := filepath.Join(root, WhatIfFile(name, isThai))
			unused = slices.DeleteFunc(unused, func(other string) bool { return other == file })
			got := g.PlayWhatIfs(isThai)
			want, err := os.ReadFile(file)
			switch {
			case got == string(want):
			case update:
				err := os.WriteFile(file, []byte(got), 0o644)
				t.Errorf("updated %s (error: %v): review it, then run again", file, err)
			default:
				t.Errorf("%s differs (%v); UPDATE_GOLDEN=1 rewrites it", file, err)
			}
		}
	}
	for _, file := range unused {
		t.Errorf("%s belongs to no guide with a what-if: delete it", file)
	}
}
