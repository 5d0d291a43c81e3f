package scenario

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

func TestCheckFindsTheProblemsOfAnExercise(t *testing.T) {
	const lostAck, twice = "send pay --drop ack", "expect log=pay,pay"
	for _, c := range []struct {
		Exercise
		want []string // the beginnings of the problems
	}{
		{Exercise{}, nil},
		{Exercise{Script: lostAck, Goal: "expect duplicated=pay", Solution: lostAck + "\nresend"}, nil},
		{Exercise{Setup: lostAck, Goal: twice, Solution: "resend 1\nshow log", Commands: "resend"}, nil},
		{Exercise{Goal: "expect acknowledged-lost=tea", Solution: "config fsync=off\nsend tea\ncrash"},
			nil},
		{Exercise{Setup: "send tea --drop request", Goal: "expect log=sea", Commands: "request",
			Solution: "request --set 125=73 --set 75=dcb86ecc"}, nil},
		{Exercise{Setup: "send tea --drop request", Goal: "expect error=CLOSED",
			Solution: "request --set 0=7f"}, nil},
		{Exercise{Setup: "demo dedup --until resend", Goal: "expect verdict=DUPLICATE base-offset=4",
			Solution: "resend 3"}, nil},

		{Exercise{Commands: "retry"}, []string{`commands:1 commands has "retry"`}},
		{Exercise{Setup: "send a\nsned b", Script: "x"}, []string{"setup:2 the setup fails: unknown"}},
		{Exercise{Setup: "send a", Script: "\ntear 1", Goal: twice, Solution: "config fsync=off"},
			[]string{"script:2 the script fails: tear", "solution:1 the solution fails: config"}},
		{Exercise{Script: lostAck, Goal: twice, Solution: "wait 1s\nsend pay pay", Commands: "wait"},
			[]string{"script:1 the script fails: send is not", "solution:2 the solution fails: send is"}},
		{Exercise{Goal: "\nexpect lgo="}, []string{"goal:2 the goal does not parse"}},
		{Exercise{Solution: "send a"}, []string{"solution:1 the solution has no goal"}},
		{Exercise{Goal: "fetch 0\n" + twice, Solution: "send pay"},
			[]string{"goal:2 the solution does not reach the goal: log: expected pay,pay, got pay"}},
		{Exercise{Script: lostAck, Goal: "expect log=pay"}, []string{"goal:1 the goal already passes"}},
		{Exercise{Script: lostAck, Goal: "expect log="}, []string{"goal:1 the goal passes once"}},

		{Exercise{Script: lostAck, Goal: twice, Solution: lostAck + "\nresend"},
			[]string{"goal:1 the goal is met by `send pay` after the script"}},
		{Exercise{Setup: lostAck, Goal: "expect duplicated=pay"},
			[]string{"goal:1 the goal is met by `resend` alone"}},
		{Exercise{Goal: "expect error=NONE log-end=0", Solution: "config fsync=off\nsend tea\ncrash"},
			[]string{"goal:1 the goal is met by `fetch 0` alone", "goal:1 the goal is met by `poll`"}},
		{Exercise{Script: "send tea\nsend rice", Goal: "fetch 0\nexpect values=tea",
			Solution: "send tea\nsend rice\ncrash\ntear 1\nrestart"},
			[]string{"goal:1 the goal is met by `send tea` alone"}},
		{Exercise{Goal: "expect log=pay", Solution: lostAck},
			[]string{"goal:1 the goal is met by `send pay` alone"}},
		{Exercise{Setup: "send a\nconsumer x\npoll\nconsumer y", Goal: "expect --from x committed=1",
			Solution: "process --from x\ncommit --from x"},
			[]string{"goal:1 the goal is met by `commit --from x` alone"}},
	} {
		got := c.Check()
		if !slices.EqualFunc(got, c.want, func(p Problem, want string) bool {
			return strings.HasPrefix(fmt.Sprintf("%s:%d %s", p.Part, p.Line, p.Message), want)
		}) {
			t.Errorf("%+v\nhas the problems %v\nwant %q", c.Exercise, got, c.want)
		}
	}
}
