package repairhint

import (
	"strings"
	"testing"
)

func TestASalvageKeepsBothCopiesOutsideTheDataRoot(t *testing.T) {
	for target, want := range map[string]string{
		"data/t-0": "data/t-0 --salvage t-0.salvaged && mv data/t-0 t-0.damaged && " +
			"mv t-0.salvaged data/t-0",
		"t-0": "t-0 --salvage ../t-0.salvaged && mv t-0 ../t-0.damaged && mv ../t-0.salvaged t-0",
		"/srv/kafka/t-0": "/srv/kafka/t-0 --salvage /srv/t-0.salvaged && " +
			"mv /srv/kafka/t-0 /srv/t-0.damaged && mv /srv/t-0.salvaged /srv/kafka/t-0",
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
