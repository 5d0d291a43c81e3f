package repairhint

import (
	"strings"
	"testing"
)

func TestASalvageKeepsBothCopiesOutsideTheDataRoot(t *testing.T) {
	for target, want := range map[string]string{
		"data/t-0":       "t-0.repair.XXXXXX",
		"t-0":            "../t-0.repair.XXXXXX",
		"/srv/kafka/t-0": "/srv/t-0.repair.XXXXXX",
		"my logs/a/t-0":  "'my logs/t-0.repair.XXXXXX'",
	} {
		if got := Salvage(target); !strings.HasPrefix(got, "`repair=$(mktemp -d "+want+") && ") {
			t.Errorf("%s: %s", target, got)
		}
	}
}

func TestAnythingElseIsOnlySalvaged(t *testing.T) {
	for target, want := range map[string]string{
		"copy.log":      "copy.log --salvage NEW",
		"-rf":           "./-rf --salvage NEW",
		"a $HOME's log": `'a $HOME'\''s log' --salvage NEW`,
	} {
		if got := Salvage(target); got != "`klog recover "+want+"`" {
			t.Errorf("%s: %s", target, got)
		}
	}
}

func TestASegmentIsSalvagedWithItsPartitionButCutAlone(t *testing.T) {
	got := SalvageOrCut("data/t-0/0.log")
	if !strings.Contains(got, Salvage("data/t-0")) ||
		!strings.Contains(got, "`klog recover data/t-0/0.log --force`") {
		t.Error(got)
	}
}
