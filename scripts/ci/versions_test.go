package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAToolThatIsTooOldIsNamedWithTheFix(t *testing.T) {
	for _, c := range []struct {
		tool         versionedTool
		script, want string
	}{
		{node, "echo v26.0.0", ""},
		{node, "echo v100.1.0", ""},
		{node, "echo v24.30.1", `put Node 26 or later on the PATH (found version "24.30.1")`},
		{node, "echo nonsense", `put Node 26 or later on the PATH (found version "")`},
		{node, "exit 1", "put Node 26 or later on the PATH (node --version: exit status 1"},
		{python3, "echo Python 3.15.0rc1", ""},
		{python3, "echo Python 3.9.25", "put Python 3.15 or later on the PATH"},
		{java, "echo openjdk 25 2025-09-16", ""},
		{javac, "echo javac 17.0.20", "put JDK 25 or later on the PATH"},
		{maven, "echo Apache Maven 4.0.0", ""},
		{maven, "echo Apache Maven 3.8.7; echo Java version: 25", "put Maven 3.10 or later"},
	} {
		bin := t.TempDir()
		t.Setenv("PATH", bin)
		script := []byte("#!/bin/sh\n" + c.script + "\n")
		if err := os.WriteFile(filepath.Join(bin, c.tool.command[0]), script, 0o755); err != nil {
			t.Fatal(err)
		}
		got := ""
		if err := (&session{ctx: t.Context()}).checkVersions(c.tool); err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", c.script, got, c.want)
		}
	}
}
