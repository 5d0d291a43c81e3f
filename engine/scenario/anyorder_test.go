package scenario_test

import (
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestExpectInAnyOrder(t *testing.T) {
	const read = "send k=tea j=rice k=tea\nconsumer c\npoll\nprocess\n"
	const markers = "producer p --transactional\ntxn begin\nsend a\ntxn abort\n" +
		"txn begin\nsend b\ntxn commit\n"
	many := strings.Repeat("a,", 300)
	long := "send " + strings.Repeat("a ", 300) + "b c\n"
	for _, c := range []struct{ script, expect, want string }{
		{read, "log=rice,tea,tea processed=tea,tea,rice keys=j,k,k offsets=2,0,1 log-end=3", ""},
		{read, "duplicated= isr=A", ""},
		{markers, "markers=commit,abort", ""},
		{read, "log=rice,tea", "log: expected rice,tea in any order, got tea,rice,tea"},
		{read, "keys=j,j,k", "keys: expected j,j,k in any order, got k,j,k"},
		{read, "log=tea", "log: expected tea, got"},
		{read, "log=tea,tea,rice log-end=2", "log-end: expected 2, got 3"},
		{read, "log-end=3", "--any-order applies only to log, partition, values"},
		{`send "a,b" "c,d" null "" "\xff,\""` + "\n", `log="","\xff,\"",null,"c,d","a,b"`, ""},
		{`send "a,b" "c,d"` + "\n", `log="a,d","c,b"`, "log: expected"},
		{long, "log=c," + many + "b", ""},
		{long, "log=" + many + "b,d", "log: expected"},
	} {
		got := ""
		script := c.script + "expect --any-order " + c.expect
		if problems := (scenario.Exercise{Script: script}).Check(); problems != nil {
			got = problems[0].Message
		}
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", c.expect, got, c.want)
		}
	}
}
