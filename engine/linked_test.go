//go:build !js

package engine_test

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// The demos import these packages, but the linker drops their code as long as nothing can call it.
// A stored function value is enough to keep it, even if no demo ever calls that function.
var notInDemos = []string{
	"kaenlog/engine/internal/server/group.(*Coordinator).",
	"kaenlog/engine/internal/server/txn.(*Coordinator).",
	"kaenlog/engine/internal/storage/cleaner.(*Pass).",
	"kaenlog/engine/internal/view/story.(*Story).",
}

func TestTheDemosModuleLinksNoCoordinatorCleanerOrStory(t *testing.T) {
	testtier.Require(t, testtier.CI)
	cmd := exec.Command("go", "build", "-ldflags=-dumpdep", "-o", os.DevNull, "./wasm/demos")
	cmd.Dir = ".."
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm", "CGO_ENABLED=0")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}

	// The linker prints "USER -> SYMBOL" for each symbol that it keeps.
	userOf := map[string]string{}
	var symbols []string
	for line := range strings.Lines(strings.ReplaceAll(string(out), " <UsedInIface>", "")) {
		user, symbol, ok := strings.Cut(strings.TrimSpace(line), " -> ")
		if ok && userOf[symbol] == "" {
			userOf[symbol] = user
			symbols = append(symbols, symbol)
		}
	}
	if userOf["kaenlog/engine/demo.dedupDemo"] == "" {
		t.Fatal("the linker's list lacks a demo: has its format changed?")
	}
	for _, prefix := range notInDemos {
		i := slices.IndexFunc(symbols, func(s string) bool { return strings.HasPrefix(s, prefix) })
		if i < 0 {
			continue
		}
		var chain []string
		for s := symbols[i]; s != "" && !slices.Contains(chain, s); s = userOf[s] {
			chain = append(chain, s)
		}
		t.Errorf("a quote would download code that no demo runs; cut a link of this chain:\n%s",
			strings.Join(chain, "\n"))
	}
}
