//go:build !js

package partition_test

import (
	"os"
	"strings"
	"testing"

	"kaenlog/scripts/check/doctable"
)

// The manual shows the example as a program, so that a reader can save it and run it.
func TestManualTablesShowTheExample(t *testing.T) {
	source, err := os.ReadFile("example_test.go")
	if err != nil {
		t.Fatal(err)
	}
	asProgram := strings.NewReplacer("package partition_test", "package main",
		"func Example()", "func main()")
	doctable.Check(t, "install.md", "example", "```go\n"+asProgram.Replace(string(source))+"```")
}
