package evidence_test

import (
	"strings"
	"testing"

	"kaenlog/engine/internal/play/run"
)

const annHasCommitted = "; consumer ann --group g; send tea; wait 10s"

var describeCases = []outputCase{
	{
		name:   "no group",
		script: kafka + "; describe groups",
		want:   []string{"no group yet"},
	},
	{
		name:   "a group before its first JoinGroup",
		script: kafka + "; consumer ann --group g; describe groups",
		want:   []string{"GroupIdNotFoundException"},
	},
	{
		name: "no commit, and an idle member",
		script: kafka + `; consumer ann --group g; consumer bob --group g; send tea; wait 7s
			; describe groups`,
		want:    []string{"g orders 0 - 1 - ann-", "g A range Stable 2"},
		without: []string{"bob"},
	},
	{
		name:   "a killed member is still listed",
		script: hosted + annHasCommitted + "; kill ann; send rice; wait 5s; describe groups",
		want:   []string{"g orders 0 1 2 1 ann-", "g C range Stable 1"},
	},
	{
		name:   "a rebalance shows the old owners",
		script: hosted + annHasCommitted + "; kill ann; consumer bob --group g; wait 5s; describe groups",
		want:   []string{"in a rebalance", "ann-", "g C - PreparingRebalance 2"},
	},
	{
		name:   "an empty group keeps its offsets",
		script: hosted + annHasCommitted + "; leave ann; describe groups",
		want:   []string{"Nobody is a member", "g orders 0 1 1 0 - - -", "g C - Empty 0"},
	},
	{
		name:    "no coordinator",
		script:  hosted + annHasCommitted + "; kill C; describe groups",
		want:    []string{"TimeoutException", "coordinator"},
		without: []string{"GROUP"},
	},
	{
		name:    "a dead leader leaves only the state",
		script:  hosted + annHasCommitted + "; kill A; describe groups",
		want:    []string{"TimeoutException", "orders-0", "Stable"},
		without: []string{"LAG"},
	},
	{
		name:   "a group in step mode",
		script: "send a b; restart; consumer ann --group g; poll 1; process; commit; describe groups",
		want:   []string{"g orders 0 1 2 1 ann-", "range Stable 1"},
	},
	{
		name:   "a broker that returns is last in the ISR",
		script: hosted + "; stop A; wait 5s; restart A; wait 10s; describe topics",
		want:   []string{"Leader: B Replicas: A,B,C Isr: B,C,A Elr:"},
	},
	{
		name:   "the offsets topic without a leader",
		script: hosted + "; kill C; wait 15s; describe topics",
		want: []string{"Isr: A,B Elr:", "__consumer_offsets", "ReplicationFactor: 1",
			"=compact,compression.type=producer,min.insync.replicas=1,segment.bytes=104857600",
			"Leader: none Replicas: C Isr: Elr: C LastKnownElr: C"},
	},
	{
		name: "settings from config, and a topic's own even at the default",
		script: kafka + ` retention.ms=1h; topic orders cleanup.policy=delete partitions=2
			; describe topics`,
		want: []string{"PartitionCount: 2",
			"Configs: cleanup.policy=delete,min.insync.replicas=1,retention.ms=3600000 Topic:"},
		without: []string{"TopicId: AAAA"},
	},
	{
		name:   "fsync is flush.messages",
		script: kafka + " fsync=on; describe topics",
		want:   []string{"Configs: flush.messages=1,min.insync.replicas=1 Topic:"},
	},
	{
		name:   "no broker to ask",
		script: kafka + "; kill A; describe topics",
		want:   []string{"would time out", "Leader: A"},
	},
}

func TestDescribeShowsWhatTheToolsSee(t *testing.T) {
	for _, c := range describeCases {
		t.Run(c.name, c.check)
	}
}

func TestALongNameWidensItsColumn(t *testing.T) {
	output := lastOutput(t, kafka+"; reset the-evening-shift 0; describe groups", run.Options{})
	for _, want := range []string{
		"\n  GROUP             TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG ",
		"\n  the-evening-shift orders          0          0               0               0 ",
	} {
		if !strings.Contains(output, want) {
			t.Errorf("no %q in\n%s", want, output)
		}
	}
}

func TestOnlyAClassicStaticMemberInheritsItsClientID(t *testing.T) {
	replace := func(protocol string) string {
		member := " --group g --instance i group.protocol=" + protocol + "; wait 5s"
		return kafka + "; consumer ann" + member + "; leave ann; consumer bob" + member
	}
	for script, want := range map[string]string{
		replace("classic"): "/10.0.0.1 ann",
		replace("classic") + "; restart coordinator; wait 5s": "/10.0.0.1 ann",
		replace("consumer"): "/10.0.0.2 bob",
	} {
		outputCase{script: script + "; describe groups", want: []string{want}}.check(t)
	}
}
