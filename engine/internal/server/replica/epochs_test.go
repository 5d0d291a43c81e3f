package replica

import (
	"fmt"
	"testing"
)

// Source: LeaderEpochFileCacheTest.shouldEnforceMonotonicallyIncreasingEpochs, 4.1.0.
func TestAnEntryEvictsThoseThatContradictIt(t *testing.T) {
	c := Epochs{}.assign(1, 5).assign(2, 6)
	for want, got := range map[string]Epochs{
		"[1@7]":         c.assign(1, 7),
		"[1@5 3@6]":     c.assign(3, 6),
		"[1@5 2@6 3@7]": c.assign(3, 7),
		"[1@5 2@6]":     c.assign(2, 9).assign(NoEpoch, 0),
	} {
		if fmt.Sprint(got) != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
}

func TestTheCacheFollowsTheEndsOfTheLog(t *testing.T) {
	c := Epochs{{0, 0}, {1, 4}, {3, 8}}
	for want, got := range map[string]Epochs{
		"[0@0]": c.below(4), "[0@0 1@4]": c.below(5), "[]": c.below(0),
		"[0@3 1@4 3@8]": c.from(3), "[1@4 3@8]": c.from(4), "[3@9]": c.from(9), "[0@0 1@4 3@8]": c,
	} {
		if fmt.Sprint(got) != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
}

func TestWhereAnEpochEnds(t *testing.T) {
	c := Epochs{{2, 3}, {4, 8}}
	for epoch, want := range map[int32]string{NoEpoch: "-1 -1", 1: "1 3", 2: "2 8", 3: "2 8",
		4: "4 10", 5: "-1 -1"} {
		if got := fmt.Sprint(c.End(epoch, 10)); got != want {
			t.Errorf("epoch %d: got %s, want %s", epoch, got, want)
		}
	}
}
