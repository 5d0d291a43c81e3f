package main

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

func TestTheManualsWalkthroughEndsInAVerifiedDirectory(t *testing.T) {
	page, err := os.ReadFile("../../site/docs/cli.md")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if out, err := exec.Command("sh", "-c", "klog produce-demo --dir data/orders-0 && "+
		"echo damage | dd bs=1 seek=300 conv=notrunc of=data/orders-0/"+logName).Output(); err != nil {
		t.Fatal(err, string(out))
	}
	all := ""
	for i, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllSubmatch(page, -1) {
		out, err := exec.Command("sh", "-ec", string(block[1])).CombinedOutput()
		if all += string(out); (err != nil) != (i == 0) { // only the first verify fails
			t.Fatalf("%s: %v\n%s", block[1], err, out)
		}
	}
	if !strings.Contains(all, "first offset 2, last offset 4") ||
		!strings.Contains(all, "next offset 12, gaps 1\n") {
		t.Error(all)
	}
}
