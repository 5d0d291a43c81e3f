package scenario_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
	"kaenlog/scripts/check/testtier"
)

const (
	version1 = "config transaction.version=1; "
	two      = "config partitions=2; "
	mirrored = "config replicas=2; "
	begun    = "producer till --transactional; txn begin; "
	opened   = begun + "send tea --partition 0; "
	fenced   = opened + "producer spare --transactional --id till; "
	isolated = "fetch 0 --isolation read_committed; "

	// Partition 1 is on broker B, which is down when its marker is due.
	unmarked = "config replicas=2 partitions=2; " + opened + "send rice --partition 1; replicate; " +
		"isolate B; crash B; txn commit; "
	stuck = opened + "crash; txn commit; "

	// A consumer's position is in an open transaction.
	pendingOffset = "send a b; consumer c; poll 1; commit; poll; " + begun + "txn offsets; "
)

// txnScripts hold under both protocol versions.
var txnScripts = map[string]string{
	"a commit makes the records readable": begun + "send tea rice; " + isolated +
		"expect values= last-stable=0 txn-state=Ongoing; txn commit; " + isolated +
		"expect values=tea,rice log-end=3 last-stable=3 txn-state=CompleteCommit markers=commit",
	"an abort hides them only from read_committed": opened + "txn abort; txn begin; send rice; " +
		"txn commit; " + isolated + "expect values=rice offsets=2; fetch 0; " +
		"expect values=tea,rice offsets=0,2 log=tea,rice readable=rice aborted=tea markers=abort,commit",
	"a fetch inside an aborted transaction drops its rest": opened + "send rice; txn abort; " +
		"fetch 1 --isolation read_committed; expect values= error=NONE",
	"two producers end differently": opened + "producer bar --transactional; txn begin; send beer; " +
		"send rice --from till; txn abort --from till; expect readable= last-stable=1; txn commit; " +
		isolated + "expect values=beer aborted=tea,rice",
	"an open transaction holds up plain records": "send a; " + opened + "send b --from app; " +
		isolated + "expect values=a high-watermark=3; fetch latest --isolation read_committed; " +
		"expect values= error=NONE; fetch 2 --isolation read_committed; expect values= error=NONE",
	"a marker wakes a waiting fetch": opened +
		"fetch 0 --isolation read_committed --max-wait 5s; expect error=PENDING; txn commit; " +
		"expect values=tea",
	"a transaction spans topics": "topic bills; " + opened + "send 40 --topic bills; txn abort; " +
		"expect aborted=tea; expect --topic bills aborted=40 markers=abort",
	"an empty transaction sends nothing": begun + "txn commit; txn begin; txn abort; " +
		"expect error=NONE txn-state=Empty log-end=0",
	"a tombstone is part of it": begun + "delete k; txn abort; expect aborted=null",

	"a poll passes markers and aborted records": opened + "txn abort; txn begin; send a b; " +
		"txn commit; consumer c --isolation read_committed; poll 1; expect values=a position=3; " +
		"poll; expect values=b position=5; consumer d; poll; process; expect processed=tea,a,b",
	"latest is the last stable offset": "config auto.offset.reset=latest; send a; " + opened +
		"consumer c --isolation read_committed; expect position=1; seek 9; poll; expect position=1; " +
		"consumer d; expect position=2",
	"a member reads committed": opened + "txn abort; consumer c --group g --isolation " +
		"read_committed; poll; expect values= position=2",

	"a second producer fences the first": fenced + "expect aborted=tea txn-state=Empty; " +
		"send rice --from till; expect error=INVALID_PRODUCER_EPOCH; txn commit --from till; " +
		"expect error=PRODUCER_FENCED log=tea",
	"a fatal error stays": fenced + "txn abort --from till; expect error=PRODUCER_FENCED; " +
		"send a --from till; expect error=PRODUCER_FENCED verdict=NONE base-offset=-1; " +
		"txn begin --from till; " +
		"expect error=PRODUCER_FENCED; producer till --transactional; expect error=NONE",
	"a zombie cannot add offsets": "consumer c; " + fenced + "txn offsets --from till; " +
		"txn commit --from till; expect committed=-1",
	"a restart aborts its own transaction": opened + opened + "txn commit; " +
		"expect aborted=tea readable=tea",
	"other ids are left alone": opened + "producer bar --transactional; txn commit --from till; " +
		"expect readable=tea",

	"a transaction times out on time": "config transaction.timeout.ms=5s; " + begun + "wait 1h; " +
		"send tea; wait 4999ms; expect txn-state=Ongoing; wait 1ms; " +
		"expect txn-state=CompleteAbort last-stable=2",
	"a timeout wakes a fetch in the middle of a wait": opened + "producer p; send a; " +
		"fetch 0 --isolation read_committed --max-wait 2m; wait 1h; expect values=a",

	"a dropped request is retried": opened + "txn commit --drop request; " +
		"expect error=NONE markers=commit",
	"a dropped ack is retried": opened + "txn abort --drop ack; expect error=NONE markers=abort",
	"a crash after the decision": two + opened + "send rice --partition 1; " +
		"txn commit --crash-after prepare; expect error=NONE markers=commit; " +
		"expect --partition 1 readable=rice",
	"a crash after the first marker": two + opened + "send rice --partition 1; " +
		"txn commit --crash-after marker; expect error=NONE markers=commit,commit readable=tea; " +
		"expect --partition 1 markers=commit txn-state=CompleteCommit",
	"a crash after the only marker": opened + "txn abort --drop request --crash-after marker; " +
		"expect markers=abort,abort",
	"an open transaction outlives the coordinator": opened + "restart coordinator; " +
		"expect txn-state=Ongoing; send rice; txn commit; expect readable=tea,rice",
	"and its deadline does too": opened + "wait 59s; restart coordinator; wait 1s; expect aborted=tea",
	"and the broker": opened + "roll; crash; expect last-stable=0 readable=; restart; " +
		"expect last-stable=0; send rice; txn abort; crash; expect last-stable=3; restart; " + isolated +
		"expect values= aborted=tea,rice",
	"the first producer can start while the broker is down": "crash; " + begun + "restart; " +
		"send tea; txn abort; " + isolated + "expect values=",

	"a commit needs every ack": begun + "send tea --drop ack; txn commit; " +
		"expect error=REQUEST_TIMED_OUT txn-state=Ongoing; resend; expect verdict=DUPLICATE; " +
		"txn commit; expect readable=tea",
	"a gap can be filled": opened + "send a --drop request; send b; " +
		"expect error=OUT_OF_ORDER_SEQUENCE_NUMBER; resend 2; resend 3; txn commit; " +
		"expect readable=tea,a,b",
	"an abort closes a gap": opened + "send a --drop request; txn abort; txn begin; send b; " +
		"txn commit; expect readable=b",
	"a refused batch leaves only the abort": "config max.message.bytes=75; " + opened +
		"send abcdefghijklm; send a; expect error=MESSAGE_TOO_LARGE log=tea; txn commit; " +
		"expect error=MESSAGE_TOO_LARGE txn-state=Ongoing; txn abort; txn begin; send b; " +
		"txn commit; expect readable=b",
	"a crash in a request asks the coordinator nothing": begun + "send tea --crash-after receive; " +
		"restart; resend; txn commit; expect readable=tea",
	"a late batch stays out of the next transaction": opened + "send a --delay; " +
		"expect error=REQUEST_TIMED_OUT; txn abort; txn begin; send b; deliver; " +
		"expect error=INVALID_PRODUCER_EPOCH; txn commit; expect readable=b log=tea,b",
	"a late batch in its own transaction is a duplicate": begun + "send a --delay; resend; " +
		"deliver; expect verdict=DUPLICATE error=NONE; txn commit; expect readable=a",
	"a late commit between transactions is a repeat": opened + "txn commit --delay; deliver; " +
		"expect error=NONE markers=commit",
	"a late plain batch is appended": "send a --delay; send b; deliver; " +
		"expect log=b,a base-offset=1; send c --delay; crash; deliver; expect error=LOST",
	"a late batch without acks is just missing": "send a --delay --acks 0; expect error=LOST; " +
		"deliver; expect log=a",
	"a late batch finds another leader": mirrored + "send a --delay; elect B; deliver; " +
		"expect error=NOT_LEADER_OR_FOLLOWER",

	"a marker waits for its leader": stuck + "expect error=NONE txn-state=PrepareCommit readable=; " +
		"wait 1h; restart; expect txn-state=CompleteCommit readable=tea",
	"and through a restart of the coordinator": stuck + "restart coordinator; restart; " +
		"expect markers=commit",
	"the next send waits with it": unmarked + "txn begin; send soup --partition 0; " +
		"expect error=PENDING log=tea; restart B; heal; replicate; expect error=NONE; txn commit; " +
		"expect readable=tea,soup",
	"and so does a new producer": stuck + "producer spare --transactional --id till; " +
		"expect error=PENDING; restart; expect error=NONE txn-state=Empty readable=tea",
	"and a commit whose ack was dropped": opened + "crash; txn commit --drop ack; " +
		"expect error=PENDING; restart; expect error=NONE",
	"a waiting producer can be started again": stuck + "producer till --transactional; " +
		"producer till; restart; producer bar --transactional --id till; expect error=NONE",
	"an election gives a marker a leader": unmarked + "elect A; " +
		"expect txn-state=CompleteCommit; expect --partition 1 readable=rice",
	"a commit replicates by itself": mirrored + opened + "expect error=PENDING; txn commit; " +
		"expect error=NONE txn-state=CompleteCommit readable=tea; expect --on B readable=tea",
	"a fence does too": mirrored + fenced + "expect error=NONE last-stable=2",
	"a commit waits for its acks": "config replicas=2 replica.lag.time.max.ms=10s; isolate B; " +
		opened + "txn commit; expect error=PENDING txn-state=Ongoing; wait 11s; " +
		"expect error=NONE readable=tea",
	"and fails if they time out": "config replicas=2 replica.lag.time.max.ms=1h; isolate B; " +
		opened + "txn commit; wait 30s; expect error=REQUEST_TIMED_OUT; heal; txn abort; " +
		"expect aborted=tea last-stable=2",
	"a marker waits for replicas": mirrored + opened + "replicate; isolate B; txn commit; " +
		"expect txn-state=PrepareCommit last-stable=0 markers=commit readable=; heal; replicate; " +
		"expect txn-state=CompleteCommit readable=tea",
	"a marker that times out is sent again": "config replicas=2 replica.lag.time.max.ms=40s; " +
		opened + "replicate; isolate B; txn commit; wait 1m; " +
		"expect markers=commit,commit txn-state=CompleteCommit",
	"a marker waits for enough replicas": "config replicas=2 min.insync.replicas=2; " + opened +
		"replicate; crash B; elect A; txn abort; wait 1d; expect markers= txn-state=PrepareAbort; " +
		"restart B; replicate; expect markers=abort txn-state=CompleteAbort",
	"a truncated marker is written again": mirrored + opened + "replicate; isolate B; txn abort; " +
		"crash A; heal; elect B; restart A; replicate; expect txn-state=CompleteAbort; " +
		"expect --on A markers=abort aborted=tea",
	"a timeout's marker is replicated in the wait": mirrored + opened + "wait 1m; " +
		"expect txn-state=CompleteAbort; expect --on B last-stable=2",

	"compaction stops at an open transaction": begun + "send k=a k=b; roll; compact; " +
		"expect log=a,b; txn commit; roll; compact; expect log=b",
	"an aborted value replaces nothing": begun + "send k=a; txn commit; txn begin; send k=b; " +
		"txn abort; roll; compact; expect log=a; " + isolated + "expect values=a",
	"without fsync a crash can take the marker": "config fsync=off; " + opened + "fsync; " +
		"txn commit; crash; restart; expect txn-state=CompleteCommit last-stable=0; txn begin; " +
		"send rice; txn abort; expect aborted=tea,rice",
	"retention keeps an abort known": "config retention.bytes=100; " + opened + "roll; send rice; " +
		"txn abort; retain; fetch earliest --isolation read_committed; expect log=rice values=",

	"offsets count at the commit": pendingOffset + "expect committed=1; txn commit; " +
		"expect committed=2 log-end=2",
	"and not after an abort": pendingOffset + "txn abort; expect committed=1",
	"nor after a timeout":    pendingOffset + "wait 1m; expect committed=1",
	"they outlive a restart": pendingOffset + "restart coordinator; txn commit; expect committed=2",
	"and a compaction": pendingOffset + "compact --offsets; restart coordinator; txn commit; " +
		"expect committed=2",
	"they survive each fault": pendingOffset + "txn offsets --drop ack; txn offsets --drop request; " +
		"txn offsets --delay; deliver; txn commit --crash-after marker; expect committed=2",
	"read_uncommitted takes the old offset": pendingOffset + "consumer c; expect position=1",
	"read_committed waits for a stable one": pendingOffset +
		"consumer c --isolation read_committed; poll; commit; " +
		"expect error=UNSTABLE_OFFSET_COMMIT position=-1 values=; txn abort; poll; expect values=b",
	"and so does a member": two + "send a --partition 0; consumer c --group g; poll; " + begun +
		"txn offsets; leave c; consumer d --group g --auto-commit; poll; " +
		"expect assigned=0,1 position=-1; wait 6s; poll; seek 0 --partition 1; txn commit; poll; " +
		"expect position=1 values=",
	"a dismissed member's offsets are refused": "send a; consumer c --group g; poll; freeze c; " +
		"wait 45s; thaw c; " + opened + "txn offsets; expect error=UNKNOWN_MEMBER_ID; txn commit; " +
		"expect error=UNKNOWN_MEMBER_ID; txn abort; expect error=NONE committed=-1",
	"even when it knows": "consumer c --group g; poll; wait 5m; " + begun + "txn offsets; " +
		"expect error=UNKNOWN_MEMBER_ID",
	"a member without partitions adds nothing": "consumer c --group g; consumer d; " + begun +
		"txn offsets --consumer c; txn commit; expect txn-state=Empty",

	"without a transaction a crash bills twice": "topic bills; send k=tea; poll; " +
		"process --to bills; consumer reader; poll; process --to bills; commit; " +
		"fetch 0 --topic bills; expect keys=k,k values=tea,tea sms=",
	"with one it bills once, but sends two SMS": "topic bills; send tea; poll; " + begun +
		"process --to bills --sms; txn offsets; " + begun + "consumer reader; poll; " +
		"process --to bills --sms; txn offsets; process --to bills --sms; txn commit; " +
		"expect --topic bills readable=tea aborted=tea sms=tea,tea",
}

// versionScripts tell the versions apart.
var versionScripts = map[string]string{
	"a late commit tears a transaction under version 1": version1 + two + opened +
		"txn commit --delay; txn begin; send b --partition 0; deliver; expect error=NONE; " +
		"send c --partition 1; txn abort; expect error=NONE readable=tea,b; " +
		"expect --partition 1 aborted=c",
	"version 2 refuses it": two + opened + "txn commit --delay; txn begin; send b --partition 0; " +
		"deliver; expect error=PRODUCER_FENCED txn-state=Ongoing; txn abort; expect readable=tea",
	"version 1 checks that a partition was added": version1 + opened + "txn commit --delay; " +
		"txn begin; send b; deliver; send c; expect error=TRANSACTION_ABORTABLE; txn abort; " +
		"expect error=INVALID_TXN_STATE",
	"version 1 adds a partition before the batch": version1 + begun + "send a --drop request; " +
		"expect txn-state=Ongoing; txn abort; expect markers=abort",
	"version 2 aborts without a marker": begun + "send a --drop request; expect txn-state=Empty; " +
		"txn abort; expect markers= txn-state=CompleteAbort",
	"version 1 continues its sequences": version1 + opened + "txn commit; txn begin; send a; " +
		"resend 1; expect verdict=DUPLICATE",
	"version 2 fences its last transaction": opened + "txn commit; txn begin; resend; " +
		"expect error=INVALID_PRODUCER_EPOCH; send a; txn commit; expect readable=tea,a",
	"version 1 is fenced by a timeout": version1 + opened + "wait 1m; txn abort; " +
		"expect error=PRODUCER_FENCED",
	"version 2 can abort after one": opened + "wait 1m; send a; " +
		"expect error=INVALID_PRODUCER_EPOCH; txn abort; txn begin; send b; txn commit; " +
		"expect readable=b",
	"but not commit": opened + "wait 1m; txn commit; expect error=INVALID_TXN_STATE",
	"version 2 lets a marker go some time after its records": "config delete.retention.ms=1s; " +
		begun + "send k=a; txn abort; roll; compact; compact; expect log= markers=abort; wait 1s; " +
		"compact; expect markers=",
	"version 1 fences a new partition first": version1 + two + fenced +
		"send a --from till --partition 1; expect error=PRODUCER_FENCED",
}

func TestTransactions(t *testing.T) {
	check := func(story, script string) {
		t.Run(story, func(t *testing.T) {
			passes(t, script+"; show transactions; show log; show offsets; show consumers; show groups")
			if !testtier.Includes(testtier.Full) {
				return
			}
			s := play(script, scenario.Options{Thai: true, JSON: true, Story: true})
			if s.JSON(); s.Exit() != 0 {
				t.Errorf("in Thai: %v", s.Errors())
			}
		})
	}
	for story, script := range txnScripts {
		check(story+", version 2", script)
		check(story+", version 1", version1+script)
	}
	for story, script := range versionScripts {
		check(story, script)
	}
}

func TestTransactionsRefuseWhatCannotWork(t *testing.T) {
	var manyIDs string
	for i := range 13 {
		manyIDs += fmt.Sprint("producer p", i, " --transactional; ")
	}
	for script, want := range map[string]string{
		"txn":                                   "missing argument: use txn begin|commit|abort|offsets",
		"begin":                                 "did you mean txn begin?",
		"txn begin --drop ack":                  "--drop applies only to txn commit, txn abort or txn",
		"txn commit --consumer c":               "--consumer applies only to txn offsets",
		"txn offsets --crash-after prepare":     "--crash-after applies only to",
		"txn commit --crash-after sync":         "use prepare or marker",
		"txn commit --delay --drop ack":         "remove --delay or --drop",
		"send a --delay --crash-after sync":     "remove --delay or --crash-after",
		"producer p --id x":                     "--id needs --transactional",
		"producer p --transactional --acks 1":   "needs acks=all",
		"fetch 0 --isolation committed":         "use read_uncommitted or read_committed",
		"expect markers=commit,open":            "a list such as abort,commit",
		"config transaction.version=3":          "transaction.version",
		"config transaction.timeout.ms=16m":     "transaction.timeout.ms",
		"config isolation.level=read_committed": "consumer NAME --isolation read_committed",

		"txn begin":                              "there is no transactional producer",
		"send a; txn begin":                      "app has no transactional id",
		begun + "txn commit --from til":          "did you mean till?",
		begun + "txn begin":                      "till is in a transaction already",
		begun + "txn abort; send a":              "put txn begin before it",
		begun + "txn abort; txn commit":          "put txn begin before it",
		begun + "txn abort; process --to orders": "put txn begin before it",
		begun + "send a --seq 3":                 "sets --seq itself",
		begun + "send a --acks 0":                "sets --acks itself",
		begun + "txn offsets":                    "there is no consumer yet",
		begun + "txn offsets --consumer c":       "there is no consumer c",
		"process --to bills":                     "there is no topic bills",
		begun + "freeze till":                    "till is a producer",
		"deliver":                                "no request is delayed",
		"expect txn-state=Empty":                 "there is no transactional producer",
		manyIDs:                                  "the transactional ids exceed the limit of 12",

		"consumer c --group g; freeze c; " + begun + "txn offsets": "c is frozen",
		stuck + begun: "still waiting for markers",
		mirrored + "isolate B; " + opened + "txn commit; txn abort": "still waiting for acks",
	} {
		for _, thai := range []bool{false, true} {
			errs := play(script, scenario.Options{Thai: thai}).Errors()
			if len(errs) != 1 || !thai && !strings.Contains(errs[0].Message, want) {
				t.Errorf("%.70s: got %v, want %q", script, errs, want)
			}
		}
	}
}

func TestTheNewWordsRemainValuesAndNames(t *testing.T) {
	passes(t, "send —delay —dela delay txn; expect log=—delay,—dela,delay,txn; "+
		"producer txn —transactional; expect txn-state=Empty")
}

func TestStepsTellTheOutcomeOfEachCall(t *testing.T) {
	for script, want := range map[string]string{
		opened + "txn commit": `{"txn": {"call": "commit", "producer": "till", "id": "till",
			"error": "NONE", "sent": true, "producerId": 1000, "epoch": 1},
			"transactions": [{"id": "till", "state": "CompleteCommit", "producerId": 1000, "epoch": 1,
			"partitions": []}]}`,
		stuck + "producer till --transactional": `{"txn": {"call": "init", "producer": "till",
			"id": "till", "error": "PENDING", "sent": true, "producerId": -1, "epoch": -1}}`,
		stuck + "producer till --transactional; restart": `{"txn": null, "txnCompleted": [{
			"call": "init", "producer": "till", "id": "till", "error": "NONE", "sent": true,
			"producerId": 1000, "epoch": 2}]}`,
		opened + "txn commit --delay; txn begin; send a --delay; send b; resend 2; deliver": `{
			"delivered": [{"producer": "till", "request": "end-txn", "error": "PRODUCER_FENCED"},
			{"producer": "till", "request": "produce", "error": "NONE"}]}`,
		opened + "txn abort; " + isolated: `{"fetch": {"offset": 0, "error": "NONE", "records": [],
			"isolation": "read_committed", "lastStable": 2,
			"dropped": [{"offset": 0, "key": null, "value": "tea"}]}}`,
	} {
		var result struct{ Steps []map[string]any }
		var fields map[string]any
		if err := json.Unmarshal(play(script, scenario.Options{JSON: true}).JSON(), &result); err != nil {
			t.Fatal(err)
		} else if err := json.Unmarshal([]byte(want), &fields); err != nil {
			t.Fatal(err)
		}
		for name, value := range fields {
			if got := result.Steps[len(result.Steps)-1][name]; !reflect.DeepEqual(got, value) {
				t.Errorf("%s: %s is %v, want %v", script, name, got, value)
			}
		}
	}
}

func TestAnExportHasTheMarkersAndTheIndexOfAborts(t *testing.T) {
	script := opened + "txn abort; roll; txn begin; send rice"
	files, err := play(script, scenario.Options{}).Files()
	sizes := map[string]int{}
	for _, f := range files {
		sizes[f.Name] = len(f.Data)
	}
	if err != nil || sizes["00000000000000000000.txnindex"] != 34 {
		t.Errorf("got %v, %v; want an index with one entry", sizes, err)
	}
}
