package democli_test

import (
	"bytes"
	"strings"
	"testing"

	"kaenlog/engine/tool/cli"
	"kaenlog/engine/tool/democli"
)

func parse(t *testing.T, line string) democli.Command {
	t.Helper()
	command, err := democli.Parse(strings.Fields(line))
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return command
}

func TestACommandPrintsWhatKlogPrints(t *testing.T) {
	for _, line := range []string{
		"produce-demo --acks 1 --batches 3 --now-ms 1700000000000 --truncate-tail",
		"produce-demo --acks all --batches=5 --lang en",
		"idem-demo --pid 1000 --seq 7..9 --resend",
		"dedup-demo --seq 3-4 --resend=no --format json",
		"recovery-demo --story",
		"recovery-demo --help",
	} {
		want := cli.Run(strings.Fields(line), cli.Env{})
		got, _, err := parse(t, line).Run()
		if err != nil || want.Exit != cli.ExitDone || !bytes.Equal(got, want.Stdout) {
			t.Errorf("%s: got %q (%v), but klog prints %q", line, got, err, want.Stdout)
		}
	}
}

func TestEachRunWithADirectoryStartsEmpty(t *testing.T) {
	command := parse(t, "produce-demo --dir data/orders-0")
	first, _, err1 := command.Run()
	second, _, err2 := command.Run()
	if err1 != nil || err2 != nil || len(first) == 0 || !bytes.Equal(first, second) {
		t.Errorf("the first run printed %q (%v), the second %q (%v)", first, err1, second, err2)
	}
}

func TestOnlySpellingsOfOneCommandShareTheirCanonicalForm(t *testing.T) {
	forms := map[string]bool{}
	for _, spellings := range [][]string{
		{"idem-demo --resend", "dedup-demo --resend=yes", "idem-demo --seq 7-9 --resend --pid 1000"},
		{"idem-demo", "idem-demo --resend=no --lang th"},
		{"idem-demo --lang en", "idem-demo --lang=EN"},
		{"idem-demo --format json"},
		{"idem-demo --help", "dedup-demo -h"},
		{"produce-demo --acks all", "produce-demo --acks -1"},
		{"produce-demo"},
	} {
		form := parse(t, spellings[0]).String()
		if forms[form] {
			t.Errorf("%q has the form of another command: %s", spellings[0], form)
		}
		forms[form] = true
		for _, line := range spellings[1:] {
			if got := parse(t, line).String(); got != form {
				t.Errorf("%q is %s, want %s", line, got, form)
			}
		}
	}
}

func TestNothingFallsBackToADefault(t *testing.T) {
	for line, want := range map[string]string{
		"":                                "missing command: use produce-demo",
		"play a.klog":                     `"play" is not a demo`,
		"paly":                            "or play for a scenario",
		"dedup":                           `"dedup" is not a demo`,
		"idem-demo --resnd":               "resnd",
		"idem-demo --acks 1":              "acks",
		"idem-demo extra":                 "extra",
		"produce-demo --batches 0":        "batches",
		"idem-demo --story --format json": "remove --story",
	} {
		_, err := democli.Parse(strings.Fields(line))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an error with %q", line, err, want)
		}
	}
}
