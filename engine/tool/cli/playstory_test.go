package cli_test

import (
	"io"
	"strings"
	"testing"

	"kaenlog/engine/tool/cli"
)

func TestPlayPrintsTheStoryTheGoalAndTheNotes(t *testing.T) {
	for _, c := range []struct {
		script, flags  string
		exit           int
		stdout, stderr string
	}{
		{"send tea", "--format=json --story", 0, `,"story":{"setup":[{"table":`, ""},
		{"send tea", "--format=json --goal=resend", 0, `,"goal":{"holds":true,`, ""},
		{"send tea", "--format=mermaid --lang=th", 0, "sequenceDiagram\n  participant p1 as app\n", ""},
		{"send tea\ntear 1", "--format=mermaid", 1, "p2-->>p1: ack\n", "<stdin>:2:1: tear needs"},
		{"sned", "--format=mermaid", 2, "", "<stdin>:1:1: unknown command"},
		{"send tea", "--story", 2, "", "klog: play: --story and --goal need --format json"},
		{"send tea acks=all", "", 0, "> send tea acks=all\n", "<stdin>:1:10: note: "},
		{"send tea acks=all", "--format=json --story", 0, `"notes":[{"line":1,"column":10,"message":`,
			"<stdin>:1:10: note: "},
	} {
		open := func(string) (io.ReadCloser, error) {
			return io.NopCloser(strings.NewReader(c.script)), nil
		}
		r := cli.Run(strings.Fields("play - "+c.flags), cli.Env{OpenScript: open})
		if r.Exit != c.exit || !strings.Contains(string(r.Stdout), c.stdout) ||
			!strings.HasPrefix(r.Stderr, c.stderr) || (c.stdout == "") != (len(r.Stdout) == 0) ||
			(c.stderr == "") != (r.Stderr == "") {
			t.Errorf("%q %s: exit %d\n%.300s\n%s", c.script, c.flags, r.Exit, r.Stdout, r.Stderr)
		}
	}
}
