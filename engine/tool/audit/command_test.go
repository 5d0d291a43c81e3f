package audit

import (
	"encoding/json"
	"io"
	"strings"
	"testing"
	"testing/fstest"

	"kaenlog/engine/scenario"
	"kaenlog/engine/tool/cli"
	"kaenlog/scripts/check/testtier"
)

var files = fstest.MapFS{
	"app.properties": {Data: []byte("ssl.key.password=SECRET\nacks=1\n")},
	"cluster": {Data: []byte(
		"node.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\n")},
	"unknown": {Data: []byte("acks=${SECRET}\n")},
	"two.java": {Data: []byte(
		"a.put(\"acks\", \"all\");\nb.put(\"acks\", \"1\");\nc.put(\"acks\", \"0\");")},
	"notes.txt":  {Data: []byte("SECRET\n")},
	"broken.yml": {Data: []byte("a:\n  b: SECRET\n c: [\n")},
	"half":       {Data: make([]byte, 600_000)},
	"-":          {Data: []byte("acks=SECRET\n")},
}

func audit(line string) cli.Result {
	open := func(path string) (io.ReadCloser, error) { return files.Open(path) }
	return Command(open).Run(strings.Fields("--faults 1 " + line))
}

func TestExitStatusAndMessage(t *testing.T) {
	testtier.Require(t, testtier.CI)
	for _, c := range []struct {
		line string
		exit int
		want string
	}{
		{"app.properties", 0, "(lost): yes, with 1 fault"},
		{"--remedies app.properties", 0, "- acks=1\n    + acks=all"},
		{"app.properties --remedies --lang th", 0, "ควรแก้"},
		{"app.properties --fail-on lost,unavailable", 1, "klog: audit: found lost\n"},
		{"--fail-on lost --set acks=all -- app.properties", 1, "With our guesses: not found in"},
		{"app.properties --fail-on lost --faults 0", 0, "not found without faults"},
		{"--set acks=all --client librdkafka", 0, "(duplicated): yes"},
		{"app.properties --set enable.idempotence=true", 1, "would not start"},
		{"-", 1, "acks at <stdin>:1 must be"},
		{"unknown cluster", 0, "reordered (--strict makes this an error)"},
		{"unknown cluster --fail-on lost", 1, "klog: audit: cannot tell: lost\n"},
		{"unknown cluster --fail-on lost --strict", 1, "klog: audit: cannot tell: lost\n"},
		{"unknown cluster --strict", 1, "What is the value of acks?"},
		{"unknown cluster --fail-on lost --strict --assume acks=all", 0, "no way to lose a record."},
		{"cluster --fail-on skipped", 1, "(skipped): yes"},
		{"cluster --set retries=0 --fail-on failed", 1, "found failed"},
		{"cluster --client sarama --fail-on lost", 1, "sarama.WaitForAll"},
		{"two.java --set acks=all", 0, "two.java:2: Your override acks=all hides the riskier value 1"},
		{"cluster notes.txt", 0, "notes.txt:1: This file has no values"},
		{"notes.txt", 1, "kafka-topics --describe"},
		{"notes.txt", 1, "no setting was recognised"},
		{"app.properties broken.yml", 1, "broken.yml: invalid YAML near line"},
		{"half half", 1, "larger than 1 MiB"},
		{"missing", 1, "does not exist"},
		{"", 2, "missing FILE"},
		{"- --set SECRET", 2, "NAME=VALUE"},
		{"- --set acks=SECRET", 2, "acks takes"},
		{"- --assume SECRET", 2, "--assume takes NAME=VALUE"},
		{"- --assume acks=SECRET", 2, "--assume: acks takes"},
		{"- --assume topic=SECRET", 2, "--set topic=NAME"},
		{"--assume acks=all", 2, "missing FILE"},
		{".", 1, "pass its settings files instead, such as ./*.properties"},
		{"- --fail-on loss", 2, "a list of lost"},
		{"- --faults 4", 2, "--faults"},
		{"--help", 0, "--fail-on ID"},
	} {
		r := audit(c.line)
		all := string(r.Stdout) + r.Stderr
		if r.Exit != c.exit || !strings.Contains(all, c.want) || strings.Contains(all, "SECRET") ||
			strings.Contains(all, "safe") {
			t.Errorf("%s: exit %d\n%s", c.line, r.Exit, all)
		}
	}
}

func TestTheJSONHasTheFirstOfTheWorstProducers(t *testing.T) {
	out := string(audit("two.java cluster --format json").Stdout)
	if !strings.Contains(out, `"acks":{"value":"1","source":"file","file":"two.java","line":2}`) {
		t.Error(out)
	}
}

func TestTheFirstScreenHasTheAnswer(t *testing.T) {
	out := string(audit("app.properties cluster").Stdout)
	screen := strings.Join(strings.Split(out, "\n")[:24], "\n")
	for _, want := range []string{"Yes. One broker failure", "app.properties:2: The leader",
		"+ acks=all"} {
		if !strings.Contains(screen, want) {
			t.Errorf("no %q in\n%s", want, screen)
		}
	}
	if strings.Contains(out, "(skipped)") {
		t.Errorf("a consumer that was not given is in\n%s", out)
	}
}

func TestJSON(t *testing.T) {
	out := audit("app.properties cluster --format json --remedies").Stdout
	for _, want := range []string{`"refused":null`, `"needs":"no-commit"`, `{"set":["acks=all"]`,
		`"group":"fix","causes":[{"file":"app.properties","line":2}]`,
		`"acks":{"value":"1","source":"file","file":"app.properties","line":2}`,
		`"enable.idempotence":{"value":"false","source":"implied"}`} {
		if !strings.Contains(string(out), want) {
			t.Errorf("no %s in %s", want, out)
		}
	}
	var got struct {
		Problems map[string]struct {
			Found  bool
			Script string
		}
	}
	if err := json.Unmarshal(out, &got); err != nil || len(got.Problems) != 7 {
		t.Fatalf("%v in %s", err, out)
	}
	for id, p := range got.Problems {
		played := scenario.Play([]byte(p.Script), scenario.Options{})
		if p.Found != (id != "unavailable" && id != "failed") || p.Found != (p.Script != "") ||
			played.Exit() != 0 {
			t.Errorf("%s: %+v", id, p)
		}
	}
}
