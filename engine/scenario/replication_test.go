package scenario_test

import (
	"strings"
	"testing"
)

// The follower's high watermark is 1 when the leader's has reached 2.
const bothHoldAB = "send a; replicate; send b --acks all; replicate B; replicate B; " +
	"expect error=NONE high-watermark=2; expect --on B log=a,b high-watermark=1; "

// B loses b in a power cut, and A does not.
const onlyASyncsB = "send a; replicate; fsync B; send b; replicate; fsync A; crash A; crash B; " +
	"restart B; elect B; send c; restart A; "

func TestKIP101AndKIP279(t *testing.T) {
	const old, epochs = "config replicas=2 truncation=high-watermark", "config replicas=2"
	const failover = "; " + bothHoldAB + "restart B; crash A; elect B; restart A; replicate; "
	for story, c := range map[string]struct{ script, lines string }{
		"the old rule loses an acknowledged record": {
			old + failover + "expect log=a; expect --on A log=a",
			"truncates from 2 to its high watermark, 1|starts at 0 and ends at 1"},
		"epochs keep it": {epochs + failover + "expect log=a,b; expect --on A log=a,b", ""},
		"the old rule lets logs diverge": {
			old + " fsync=off; " + onlyASyncsB + "replicate; expect log=a,c; expect --on A log=a,b", ""},
		"epochs make them agree": {
			epochs + " fsync=off; " + onlyASyncsB + "replicate; expect log=a,c; expect --on A log=a,c",
			"from offset 2 after epoch 0: the leader's epoch 0 ends at 1"},
		"a fast failover": {epochs + "; send a; replicate; send b; elect B; send c; elect A; send d; " +
			"replicate B; expect --on B log=a; replicate; expect --on B log=a,b,d; expect log=a,b,d",
			"from offset 2 after epoch 1: the leader's epoch 0 ends at 2"},
		"unclean elections in turn": {epochs + "; crash B; send a; " +
			"crash A; restart B; elect B --unclean; send b; crash B; restart A; elect A --unclean; " +
			"send c; crash A; restart B; elect B --unclean; send d; restart A; expect --on A log=a,c; " +
			"replicate A; expect --on A log=a; replicate A; expect --on A log=; replicate; " +
			"expect --on A log=b,d; expect isr=A,B",
			"after epoch 2: the leader's epoch 1 ends at 1|after epoch 0: the leader's epoch 0 ends at 0"},
	} {
		t.Run(story, func(t *testing.T) {
			got := passes(t, c.script)
			for want := range strings.SplitSeq(c.lines, "|") {
				if !strings.Contains(got, want) {
					t.Errorf("missing %q in\n%s", want, got)
				}
			}
		})
	}
}

func TestReplication(t *testing.T) {
	const three, idempotent = "config replicas=3 min.insync.replicas=2; ", "producer p --idempotent; "
	for story, script := range map[string]string{
		"acks=1 is lost with its leader": three + "send a; expect error=NONE; crash; elect B; " +
			"expect log= isr=B,C; restart A; replicate; expect --on A log=; expect isr=C,b,A",
		"acks=all waits for the whole ISR": three + "send a --acks all; replicate B; replicate B; " +
			"replicate C; expect error=PENDING; replicate C; expect error=NONE base-offset=0",
		"a consumer reads only what is committed": three + "send a; send b; fetch 1; " +
			"expect error=NONE values=; fetch 3; expect error=1; wait 1ms; fetch 0; expect values=a,b",
		"a stalled follower times a write out, and then leaves": three + "isolate C; " +
			"send a --acks all; wait 29999ms; expect error=PENDING; wait 1ms; " +
			"expect error=7 isr=A,B,C high-watermark=0; wait 1ms; expect isr=A,B high-watermark=1; " +
			"expect --on B high-watermark=1; heal C; replicate; expect isr=A,B,C",
		"a shrinking ISR completes a write": three + "crash C; wait 20s; send a --acks all; " +
			"wait 11s; expect error=NONE isr=A,B",
		"below the minimum, a waiting write times out and a new one is refused": three +
			"isolate A; wait 20s; send a --acks all; wait 11s; expect error=PENDING isr=A; wait 20s; " +
			"expect error=7; send b --acks all; expect error=19 log=a; send c; " +
			"expect error=NONE high-watermark=0; heal A; replicate; expect high-watermark=2",
		"an idle follower stays": three + "send a; replicate; crash C; wait 365d; " +
			"expect isr=A,B,C",
		"an election ends a waiting write": three + "send a --acks all; elect B; expect error=6",
		"and a crash loses it":             three + "send a --acks all; crash; expect error=LOST",
		"a crash can follow a late answer": three + "send a --acks all --crash-after answer; " +
			"replicate; expect error=NONE high-watermark=1; fetch 0; expect error=LOST",
		"a new leader knows a replicated batch": three + idempotent + "send a; replicate B; crash; " +
			"elect B; resend; expect verdict=DUPLICATE error=PENDING; replicate; expect error=NONE log=a",
		"truncation restores a window from older segments": three + idempotent + "send a; replicate; " +
			"roll; send b; elect B; replicate; elect A; resend 1; expect verdict=DUPLICATE; resend 2; " +
			"expect verdict=APPEND log=a,b",
		"all power fails without fsync": "config replicas=2 fsync=off; send a --acks all; replicate; " +
			"crash A; crash B; restart A; restart B; expect error=NONE log= high-watermark=0",
		"and with it": "config replicas=2; send a --acks all; replicate B; replicate B; crash A; " +
			"crash B; expect --on B log=a; expect log=a high-watermark=1",
		"a leader that lost its tail begins a new epoch": "config replicas=2 fsync=off; send a; " +
			"replicate; crash; restart; send b; replicate; expect leader-epoch=1; expect --on B log=b",
		"a follower adopts the log start, and keeps it": "config replicas=2 retention.bytes=1; " +
			"send a; roll; send b; replicate; retain; replicate; crash B; restart B; " +
			"expect --on B log-start=1 log=b segments=1",
		"an empty follower can start inside the leader's batch": "config replicas=2 fsync=off; " +
			"send a; wait 8d; retain B; crash B; crash A; restart A; send b c; restart B; replicate; " +
			"expect --on B log=b,c",
		"a log that ends below its saved start restarts there": "config replicas=2 fsync=off " +
			"retention.bytes=0; send a; replicate; retain A; replicate; crash B; " +
			"expect --on B log-start=1 log-end=1 log=; restart B; " +
			"expect --on B log-start=1 log-end=1 high-watermark=1; elect B; send b; " +
			"expect base-offset=1",
		"a re-elected leader still knows where its followers are": three + "isolate C; " +
			"send a --acks all; replicate; elect A; expect isr=A,B high-watermark=1",
		"a follower copies a compacted log": "config replicas=2; isolate B; send k=1; send k=2; roll; " +
			"wait 1m; compact; heal B; replicate; elect B; fetch 0; expect offsets=1 log-end=2",
		"compaction stops at the high watermark": "config replicas=2; send k=1; replicate; send k=2; " +
			"roll; compact; expect log=1,2; replicate; compact; expect log=2; expect --on B log=1,2",
		"a follower with a torn tail cannot keep up": "config replicas=2 min.insync.replicas=2; " +
			"send a; replicate B; crash B; tear 1 --on B; restart B --no-truncate; wait 365d; " +
			"expect high-watermark=0; restart B; replicate; expect high-watermark=1",
		"a flipped leader epoch does not hang": "config replicas=2; send a; elect A; send b; crash; " +
			"flip 84; restart; wait 1d; expect log=a,b",
		"min.insync.replicas is at most the number of replicas": "config min.insync.replicas=2; " +
			"send a --acks all; replicate; expect error=NONE leader=A isr=A",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}
