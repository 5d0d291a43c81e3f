package playground

import (
	"strings"
	"testing"
)

func TestAButtonQuotesANameThatBeginsWithADash(t *testing.T) {
	const step = "topic \"-t\"\nproducer \"-p\"\nconsumer \"-c\" --group \"-g\" --topic \"-t\"\n"
	const live = "config mode=kafka\n" + step + "load 1/s --topic \"-t\"\n"
	for _, c := range []struct{ script, button, want string }{
		{step, "send topic=-t", `--topic "-t"`},
		{live, "load rate=2", `load 2/s --topic "-t"`},
		{live, "add-member", `--group "-g" --topic "-t"`},
		{live, "kill-producer", `kill "-p"`},
	} {
		p := open(t, c.script, nil)
		p.do(c.button)
		if added := strings.TrimPrefix(p.Script, c.script); !strings.Contains(added, c.want) {
			t.Errorf("%s adds %q, want %q", c.button, added, c.want)
		}
	}
}
