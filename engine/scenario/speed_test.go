package scenario_test

import (
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func BenchmarkPlay1000Commands(b *testing.B) {
	const round = "send table3=\"khao soi\" table8=tea --drop ack\nresend\nsend table5=coffee\n" +
		"fetch 0 --max-bytes 1\nexpect error=NONE\n"
	script := []byte("producer till --idempotent\n" + strings.Repeat(round, 200))
	for b.Loop() {
		if s := scenario.Play(script, scenario.Options{JSON: true}); s.Exit() != 0 {
			b.Fatal(s.Errors())
		} else {
			s.JSON()
		}
	}
}
