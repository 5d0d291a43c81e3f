package page

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/demo"
)

// A new demo runs everywhere without these, so only this test notices that they are missing.
func TestTheTypesAndDocumentsDescribeEachDemo(t *testing.T) {
	for _, spec := range demo.Specs() {
		wanted := map[string][]string{
			"embed/element.d.mts": {`"` + spec.Name + `"`},
			"embed/element.json":  {"`" + spec.Name + "`"},
			"embed/klog.d.mts":    {spec.Function + "("},
			"docs/elements.md":    {"`" + spec.Function + "("},
			"docs/demos.md":       {"klog " + spec.Commands[0], spec.GoldenName + ".txt"},
		}
		add := func(file, text string) { wanted[file] = append(wanted[file], text) }
		for _, f := range goldenFlags(spec) {
			add("embed/element.d.mts", " "+f.JSON+": ")
			add("embed/klog.d.mts", " "+f.JSON+"?: ")
			add("docs/demos.md", "| `--"+f.Name)
			add("content/en/messages/demo.json", `"flag.`+f.Name+`"`)
			add("content/th/messages/demo.json", `"flag.`+f.Name+`"`)
		}
		for file, texts := range wanted {
			data, err := os.ReadFile(filepath.Join(siteDir, file))
			if err != nil {
				t.Fatal(err)
			}
			for _, text := range texts {
				if !strings.Contains(string(data), text) {
					t.Errorf("site/%s does not describe the demo %s: it lacks %s", file, spec.Name, text)
				}
			}
		}
	}
}

// All demos share one element, whose attributes are their flags.
func TestEachGoldenFlagCanBeAnAttribute(t *testing.T) {
	taken := []string{"demo", "section", "icons", "preview", "loading", "present", "timeout", "theme",
		"base", "worker-url", "poster", "run", "stop", "reset", "next", "back", "seek", "result",
		"state", "id", "title", "style", "hidden"}
	kinds := map[string]demo.Kind{}
	for _, spec := range demo.Specs() {
		for _, f := range goldenFlags(spec) {
			if slices.Contains(taken, f.Name) {
				t.Errorf("--%s of %s: <klog-demo> already uses that name", f.Name, spec.Name)
			}
			if flagKinds[f.Kind] == "" {
				t.Errorf("--%s of %s: <klog-demo> has no field for its kind", f.Name, spec.Name)
			}
			if kind, ok := kinds[f.Name]; ok && kind != f.Kind {
				t.Errorf("--%s of %s has another kind in another demo", f.Name, spec.Name)
			}
			kinds[f.Name] = f.Kind
		}
	}
}
