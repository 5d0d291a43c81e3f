package bundle

import (
	"os/exec"
	"strings"
	"testing"
)

func TestAHostIsOneFunctionWhoseTextRunsAlone(t *testing.T) {
	b := siteWith(t, map[string]string{
		"runtime/host-inline.js": `
			import {makeGo} from "virtual:wasm-exec";
			import {twice} from "./shared.js";
			const made = () => new (makeGo({console}))().hello();
			export const createHost = () => twice(made());
			export const serve = (scope) => scope(createHost() + 1);`,
		"runtime/shared.js": `
			class Twice { static factor = 2; }
			export const twice = (n) => n * Twice.factor;`,
		"embed/page.js": `
			import {hostModule} from "virtual:host";
			import {twice} from "../runtime/shared.js";
			console.log(twice(4), hostModule().createHost());
			process.stdout.write("(" + hostModule + ")()" +
				".serve((n) => console.log(n, typeof twice));");`,
	})
	node := nodeOrSkip(t)
	for _, bundled := range []func(string) ([]byte, error){b.Classic,
		func(entry string) ([]byte, error) { return b.Module(entry, nil) }} {
		script, err := bundled("embed/page.js")
		if err != nil {
			t.Fatal(err)
		}
		first, text, _ := strings.Cut(runScript(t, node, string(script)), "\n")
		if first != "8 14" {
			t.Fatalf("in the page: %s", first)
		}
		if alone := runScript(t, node, `"use strict";`+text); alone != "15 undefined\n" {
			t.Fatalf("alone: %s", alone)
		}
	}
	if !b.Inputs["runtime/shared.js"] || !b.Inputs["runtime/host-inline.js"] {
		t.Errorf("a part of the host is not among %v", b.Inputs)
	}
}

func TestAHostThatCannotBeBundledSaysWhy(t *testing.T) {
	b := siteWith(t, map[string]string{
		"runtime/host-inline.js": "import './missing.js';",
		"embed/page.js": `import {hostModule} from "virtual:host";
			console.log(hostModule);`,
	})
	_, err := b.Classic("embed/page.js")
	if err == nil || !strings.Contains(err.Error(), "missing.js") {
		t.Fatalf("error %v", err)
	}
	for _, module := range []string{"let a=1;", "export{a};export{b};", "export{a};let b;", ""} {
		if text, err := asFunction("f", module); err == nil {
			t.Errorf("%q became %q", module, text)
		}
	}
}

func nodeOrSkip(t *testing.T) string {
	t.Helper()
	node, err := exec.LookPath("node")
	if err != nil {
		t.Skip("node is not installed")
	}
	return node
}

// runScript gives what a script prints.
func runScript(t *testing.T, node, script string) string {
	t.Helper()
	cmd := exec.Command(node, "--input-type=commonjs", "-")
	cmd.Stdin = strings.NewReader(script)
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s\n%s", err, out, script)
	}
	return string(out)
}
