package scenario_test

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

func TestKafkaNotesComeOnlyWhereKafkaWouldDiffer(t *testing.T) {
	const (
		tea   = "send tea --acks all; replicate; "
		alone = "isolate C; send tea; wait 1m; isolate B; send rice; wait 1m; " // Kafka's ELR is B
	)
	for _, c := range []struct{ script, want, says string }{ // want is COMMAND: ID
		{tea + "crash A; restart A; replicate", "restart A: restarted-leader-loss", "such as B"},
		{tea + "crash B; crash A; restart A", "restart A: restarted-leader-loss", "such as C"},
		{tea + "fsync; crash A; tear 1; restart A", "restart A: restarted-leader-loss", ""},
		{"topic t partitions=2; send a --topic t --partition 1; replicate; crash B; restart B",
			"restart B: restarted-leader-loss", "B has lost"},
		{"send tea; crash A; restart A", "restart A: restarted-leader", ""},
		{"send tea; restart A; restart A", "restart A: restarted-leader", ""},
		{tea + "crash A; elect B; restart A; replicate", "", ""},
		{tea + "crash A; crash B; crash C; restart B; restart C; wait 1m; restart A", "", ""},
		{"config replicas=1; send tea; crash; wait 1m; restart", "", ""},

		{tea + "crash B; restart B; crash A; elect B", "elect B: restarted-follower", ""},
		{tea + "crash B; restart B; replicate; crash A; elect B", "", ""},

		{"crash C; send tea --acks all; wait 1m", "wait 1m: dead-follower", "drop C"},
		{"crash C; send tea; wait 5s; wait 6s; wait 7s", "wait 6s: dead-follower", ""},
		{tea + "crash C; wait 1m; send tea", "send tea: dead-follower", ""},
		{"crash B; crash C; send tea --acks all; wait 1m", "wait 1m: dead-follower-min-isr", ""},
		{"isolate C; send tea --acks all; wait 1m", "", ""},
		{"config replica.lag.time.max.ms=5s; crash C; send tea --acks all; wait 1m", "", ""},

		{"crash A; wait 5m; wait 1m", "wait 5m: no-failover", "such as B"},
		{"crash A; wait 5s; elect B; wait 1m", "", ""},
		{alone + "crash A; wait 9s", "wait 9s: no-failover", "such as B"},
		{"config min.insync.replicas=1; " + alone + "crash A; wait 1m; elect B --unclean", "", ""},

		{"elect B --unclean", "elect B --unclean: election-not-needed", "leader A"},
		{alone + "elect B --unclean", "elect B --unclean: election-not-needed", ""},
		{"elect B", "", ""},
		{alone + "crash A; elect B --unclean", "elect B --unclean: eligible-leader", ""},
		{alone + "restart B; crash A; elect B --unclean", "elect B --unclean: eligible-leader", ""},
		{alone + "fsync B; crash B; restart B; crash A; elect B --unclean", "", ""},
		{alone + "crash A; elect C --unclean", "", ""},
		{alone + "heal C; replicate; crash A; elect B --unclean", "", ""},
	} {
		script := "config replicas=3 min.insync.replicas=2 fsync=off; " + c.script
		s := play(script, scenario.Options{JSON: true})
		thai := play(script, scenario.Options{Thai: true})
		var got []string
		for i, n := range s.KafkaNotes() {
			got = append(got, strings.Split(script, "; ")[n.Line-1]+": "+n.ID)
			field := fmt.Sprintf(`"kafkaNotes":[{"id":%q,"message":%q}]`, n.ID, n.Message)
			if !strings.Contains(n.Message, c.says) || strings.Contains(s.Text(), n.Message) ||
				!strings.Contains(string(s.JSON()), field) || thai.KafkaNotes()[i].Message == n.Message {
				t.Errorf("%s: %q should say %q, be translated, and be only in the JSON", c.script,
					n.Message, c.says)
			}
		}
		if strings.Join(got, ", ") != c.want || s.Exit() != 0 || s.Notes() != nil {
			t.Errorf("%s: got %q and %v, want %q", c.script, got, s.Errors(), c.want)
		}
	}
}

func TestARefusedElectionOfAnEligibleReplicaHasANote(t *testing.T) {
	for broker, want := range map[string]int{"A": 0, "B": 1, "C": 0, "B --topic none": 0} {
		s := play("config replicas=3 min.insync.replicas=2; isolate C; send tea; wait 1m; isolate B; "+
			"send rice; wait 1m; crash A; elect "+broker, scenario.Options{JSON: true})
		if got := strings.Count(string(s.JSON()), `"eligible-leader"`); got != want || s.Exit() != 1 {
			t.Errorf("%s: %v, and exit status %d", broker, s.KafkaNotes(), s.Exit())
		}
	}
}

// The suite scripts/check/referee/frames compares the notes on edited frames with Kafka's answers.
func TestEachRequestHasItsOwnNotesInBothLanguages(t *testing.T) {
	const (
		tea       = "send tea --drop request; "
		leftOver  = "request --insert 132=00 --set 3=81; "
		noRecords = "request --remove 58..128 --set 3=39 "
	)
	for _, c := range []struct{ script, want, says string }{ // want is LINE: ID
		{tea + leftOver + "request; " + leftOver, "2: bytes-left-over, 4: bytes-left-over", "1 byte "},
		{"demo produce --until frame; request", "2: empty-response", "response without results"},
		{tea + "request --set 52=01", "2: empty-response", "the 77 bytes"},
		{tea + "request --set 52=01 --set 30=00", "2: bytes-left-over", ""}, // acks=0 has no response
		{tea + "request --set 7=03; request --set 7=02", "2: other-request", ""},
		{tea + "request --set 5=5c; request --set 5=5d", "2: other-request", ""},
		{tea + noRecords + "--set 57=00", "2: null-records", "never answer"},
		{tea + noRecords + "--set 57=00 --set 30=00", "", ""},
		{tea + noRecords + "--set 57=01", "", ""},
		{tea + "request --set 80=01 --set 75=023e6804 --insert 132=00",
			"2: compressed-batch, 2: bytes-behind-frame", ""},
		{tea + "request --set 125=73 --set 30=00 --insert 132=00", "", ""}, // the connection closes
		{tea + "crash; request --insert 132=00; " + leftOver, "", ""},
	} {
		s, thai := play(c.script, scenario.Options{}), play(c.script, scenario.Options{Thai: true})
		var got []string
		for i, n := range s.KafkaNotes() {
			got = append(got, fmt.Sprintf("%d: %s", n.Line, n.ID))
			if !strings.Contains(n.Message, c.says) || thai.KafkaNotes()[i].Message == n.Message {
				t.Errorf("%s: %q should say %q, and be translated", c.script, n.Message, c.says)
			}
		}
		if strings.Join(got, ", ") != c.want || s.Exit() != 0 {
			t.Errorf("%s: got %q and %v, want %q", c.script, got, s.Errors(), c.want)
		}
	}
}
