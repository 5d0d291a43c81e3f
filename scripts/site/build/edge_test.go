package build

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"kaenlog/engine/demo"
	"kaenlog/scripts/site/pack/bundle"
	"kaenlog/scripts/site/pack/toolchain"
)

func TestTheScriptOfTheEdgeKnowsTheDemosAndTheProgram(t *testing.T) {
	tools := newTools(t)
	glue, err := tools.Glue(toolchain.EdgeRuntime)
	if err != nil {
		t.Fatal(err)
	}
	bundles := &bundle.Bundler{Site: filepath.Join(tools.Root, "site"), Inputs: map[string]bool{}}
	script, err := bundles.Worker("edge/entry.js", glue, map[string]any{
		"__KLOG_EDGE__": edgeTable("b1")})
	if err != nil {
		t.Fatal(err)
	}
	imported := regexp.MustCompile(`from"([^"]+)"`).FindAllStringSubmatch(string(script), -1)
	var names []string
	for _, each := range imported {
		names = append(names, each[1])
	}
	if got := strings.Join(names, " "); got != "cloudflare:sockets ./klog.wasm" {
		t.Errorf("the worker imports %q", got)
	}
	table, err := json.Marshal(edgeTable("b1"))
	if err != nil {
		t.Fatal(err)
	}
	for _, spec := range demo.Specs() {
		for _, f := range spec.Flags {
			if has := strings.Contains(string(table), `"name":"`+f.Name+`"`); has != (f.Name != "dir") {
				t.Errorf("flag %s is known: %v", f.Name, has)
			}
		}
	}
}

// wranglerSettings is the part of wrangler.jsonc that the tests check.
type wranglerSettings struct {
	Main   string
	Assets struct{ Directory, Binding string }
}

func readEdgeSettings(t *testing.T) wranglerSettings {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../../..", edgeSource, edgeSettings))
	if err != nil {
		t.Fatal(err)
	}
	comments := regexp.MustCompile(`(?m)^\s*//.*$`)
	var settings wranglerSettings
	if err := json.Unmarshal(comments.ReplaceAll(text, nil), &settings); err != nil {
		t.Fatal(err)
	}
	return settings
}

func TestTheEdgesSettingsNameWhatIsBuilt(t *testing.T) {
	settings := readEdgeSettings(t)
	if settings.Main != "worker/worker.js" || settings.Assets.Directory != "site" ||
		settings.Assets.Binding != "ASSETS" {
		t.Errorf("%+v", settings)
	}
}

func TestTheScriptOfAPageFetchesNoProgramOfItsOwn(t *testing.T) {
	tools := newTools(t)
	glue, err := tools.Glue(toolchain.PageRuntime)
	if err != nil {
		t.Fatal(err)
	}
	bundles := &bundle.Bundler{Site: filepath.Join(tools.Root, "site"), Inputs: map[string]bool{}}
	script, err := bundles.PageWorker("edge/in-page.js", glue, map[string]any{
		"__KLOG_EDGE__": edgeTable("b1")})
	if err != nil {
		t.Fatal(err)
	}
	for _, other := range []string{"app.wasm", "cloudflare:", "import("} {
		if strings.Contains(string(script), other) {
			t.Errorf("the script of a page's worker has %q in it", other)
		}
	}
	if !strings.Contains(string(script), "globalThis.klogProgram") {
		t.Error("the glue does not take the program that the worker loads")
	}
}

func newTools(t *testing.T) toolchain.Go {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	tools, err := toolchain.New(t.Context(), root)
	if err != nil {
		t.Fatal(err)
	}
	return tools
}
