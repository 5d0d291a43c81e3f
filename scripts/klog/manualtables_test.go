package main

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"kaenlog/scripts/check/doctable"
)

func TestManualTables(t *testing.T) {
	doctable.Check(t, "install.md", "commands", helpTable(t, "command", "--help"))
	for command, page := range map[string]string{
		"dump": "repair.md", "recover": "repair.md", "play": "scenario-reference.md",
		"serve": "serve.md", "serve-http": "json.md", "audit": "audit.md", "workshop": "workshop.md",
	} {
		doctable.Check(t, page, command, helpTable(t, "flag", command, "--help"))
	}
}

func TestTheManualListsTheFlagsOfTheDemos(t *testing.T) {
	table := manualSection(t, "demos.md", "## Flags of the demos")
	flag := regexp.MustCompile("`--.*?`")
	for _, demo := range []string{"produce-demo", "dedup-demo", "recovery-demo"} {
		for _, name := range flag.FindAllString(helpTable(t, "flag", demo, "--help"), -1) {
			if !strings.Contains(table, "| "+name+" |") {
				t.Errorf("demos.md does not list %s of %s", name, demo)
			}
		}
	}
}

// helpTable converts the list under "commands:" or "flags:" in a help text.
func helpTable(t *testing.T, kind string, args ...string) string {
	t.Helper()
	help, err := exec.Command("klog", args...).Output()
	_, list, found := strings.Cut(string(help), "\n"+kind+"s:\n")
	if err != nil || !found {
		t.Fatalf("klog %v lists no %ss (%v)", args, kind, err)
	}
	list, _, _ = strings.Cut(list, "\n\n")
	list = regexp.MustCompile(`\n {3,}`).ReplaceAllString(list, ": ") // a continuation line
	table := doctable.Table{{kind, "meaning"}}
	for line := range strings.Lines(list) {
		if name, meaning, _ := strings.Cut(strings.TrimSpace(line), "  "); name != "--help" {
			table.Add(doctable.Code(name), strings.TrimSpace(meaning))
		}
	}
	return table.String()
}
