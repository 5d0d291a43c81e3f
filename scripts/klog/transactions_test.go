//go:build linux || darwin

package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestClientsPrintTheManualsTransaction(t *testing.T) {
	needClients(t)
	t.Parallel()
	section := manualSection(t, "serve.md", "### Watch a transaction")
	blocks := regexp.MustCompile("(?s)```\\w+\n(.*?)```").FindAllStringSubmatch(section, 4)
	script, printed, narrated := blocks[1][1], blocks[2][1], blocks[3][1]
	b := serveBroker(t)
	out, errs, err := b.shell(t, script)
	if err != nil || out != printed {
		t.Errorf("%v\n%s%s", err, out, errs)
	}
	rest := b.stop(t)
	for line := range strings.Lines(narrated) {
		_, after, found := strings.Cut(rest, line)
		if !found {
			t.Fatalf("no line %q in:\n%s", line, rest)
		}
		rest = after
	}
}
