package scenario_test

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestAnElectionCoversAllPartitionsAlthoughItsWinnerCrashes(t *testing.T) {
	s := play("config replicas=2 partitions=2; send rice --partition 1; replicate; "+
		"send tea --partition 0 --acks all --crash-after answer; isolate B; elect A; "+
		"expect --partition 0 leader=A leader-epoch=1; expect --partition 1 leader=A leader-epoch=1; "+
		"restart A; heal; send soup --partition 1; replicate; "+
		"expect --partition 1 --on B log=rice,soup", scenario.Options{Story: true})
	if s.Exit() != 0 {
		t.Fatal(s.Errors())
	}
	const want = "orders-1 can be read while its leader, broker A,"
	if !strings.Contains(string(s.JSON()), want) {
		t.Errorf("the story lacks %q", want)
	}
}

// Each command can run at first, and some end a wait that crashes a broker between two partitions.
func TestNoCommandFailsBetweenItsPartitions(t *testing.T) {
	for _, line := range []string{"elect A", "elect B", "isolate B; elect A", "isolate A; elect B",
		"isolate B; elect A --unclean", "replicate", "replicate A; replicate A",
		"replicate B; replicate B", "fsync", "retain", "compact", "restart A", "restart B", "wait 1m",
		"send a=1 b=2 c=3 d=4", "resend 1", "poll", "seek latest", "commit",
		"poll; process --to orders", "topic orders partitions=6", "show partitions",
	} {
		for partition := range 4 {
			script := fmt.Sprintf("config replicas=2 partitions=4 fsync=off; send a=1 b=2 c=3 d=4; "+
				"replicate; send tea --partition %d --acks all --crash-after answer; %s", partition, line)
			if s := play(script, scenario.Options{JSON: true, Story: true}); s.Exit() != 0 {
				t.Errorf("%s: %v", script, s.Errors())
			}
		}
	}
}
