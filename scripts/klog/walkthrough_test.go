package main

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// manualSection returns the text from a heading of the manual to the next "##" heading.
func manualSection(t *testing.T, page, heading string) string {
	t.Helper()
	text, err := os.ReadFile("../../site/docs/" + page)
	_, section, found := strings.Cut(string(text), "\n"+heading+"\n")
	if !found {
		t.Fatalf("%s has no heading %q (%v)", page, heading, err)
	}
	section, _, _ = strings.Cut(section, "\n## ")
	return section
}

// Each command in a console block must print the lines that follow it; "…" matches anything.
func TestTheManualShowsWhatItsFirstExamplesPrint(t *testing.T) {
	console := regexp.MustCompile("(?s)```console(\n.*?)\n```")
	for page, heading := range map[string]string{
		"demos.md":  "## In a terminal",
		"repair.md": "## Repair a torn segment",
		"audit.md":  "## On the command line",
	} {
		blocks := console.FindAllStringSubmatch(manualSection(t, page, heading), -1)
		if len(blocks) == 0 {
			t.Errorf("%s has no console block under %q", page, heading)
		}
		dir := t.TempDir()
		for _, block := range blocks {
			for _, step := range strings.Split(block[1], "\n$ ")[1:] {
				command, shown, _ := strings.Cut(step, "\n")
				wantPrinted(t, dir, command, shown)
			}
		}
	}
}

func wantPrinted(t *testing.T, dir, command, shown string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "sh", "-c", command)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	pattern := "(?s)^" + strings.ReplaceAll(regexp.QuoteMeta(shown), "…", ".*") + "\n?$"
	showsError := strings.Contains(shown, "\nklog: ")
	if !regexp.MustCompile(pattern).Match(out) || (err != nil) != showsError {
		t.Errorf("%s: %v\nthe manual shows\n%s\nbut the output is\n%s", command, err, shown, out)
	}
}

func TestTheManualsWalkthroughEndsInAVerifiedDirectory(t *testing.T) {
	page, err := os.ReadFile("../../site/docs/repair.md")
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
