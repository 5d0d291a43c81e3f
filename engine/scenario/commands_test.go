package scenario_test

import (
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

// A batch of one 1-byte value takes 69 bytes.
func TestCommands(t *testing.T) {
	const idempotent, unsynced = "producer p --idempotent; ", "config fsync=off; "
	for story, script := range map[string]string{
		"an empty log": "expect log-start=0 log-end=0 high-watermark=0 segments=1; " +
			"fetch 0; expect error=NONE values= offsets=",
		"acks=0 has a result on the broker's side": "send a; send b --acks 0; " +
			"expect error=0 base-offset=1 verdict=APPEND",
		"a refusal with acks=0, and the next request": idempotent +
			"send a; send b --acks 0 --seq 3; expect error=45 base-offset=-1; send c; expect log-end=2",
		"a request to a broker that is down": "crash; send a; expect error=LOST verdict=NONE; " +
			"fetch 0; expect error=LOST values=; restart; resend; expect log-end=1",
		"a crash before the answer has no result": "send a --crash-after publish; " +
			"expect error=LOST base-offset=-1 log-end=1",
		"a crash after the answer has one": unsynced + "send a --crash-after answer; " +
			"expect error=NONE base-offset=0 log-end=0",
		"fsync=off passes the sync stage": unsynced + "send a --crash-after sync; expect log-end=0",
		"fsync=off still publishes":       unsynced + "send a; expect high-watermark=1",
		"a roll syncs":                    unsynced + "send a; roll; send b; crash; expect log-end=1",
		"a clean stop syncs":              unsynced + "send a; restart; crash; expect log-end=1",
		"keep counts across batches": unsynced + "send a; send b; send c; crash --keep 138; " +
			"restart --no-truncate; send d; fetch 0; expect values=a,b,d",
		"a crash in mid-write can tear the batch": "send a --crash-after page-cache --keep 30; " +
			"restart --no-truncate; resend; expect error=56; restart; resend; expect log-end=1",
		"keep stops at what there is": unsynced + "send a; crash --keep 999; expect log-end=1",
		"a lost batch leaves the window": unsynced + idempotent +
			"send a; crash; restart; resend; expect verdict=APPEND",
		"tear removes whole batches too": "send a; send b; crash; tear 69; expect log-end=1; " +
			"tear 1; restart; expect log-end=0",
		"two flips cancel": "send a; crash; flip 67; flip 67; restart; expect log-end=1",
		"the CRC does not cover the base offset": "send a; crash; flip 7; restart; " +
			"fetch 0; expect offsets=1",
		"an empty segment does not roll": "roll; send a; roll; roll; expect segments=2",
		"a segment rolls by age": "config segment.ms=1000; send a; wait 1s; send b; " +
			"expect segments=1; wait 1ms; send c; expect segments=2",
		"a segment rolls when its index is full": "config segment.index.bytes=24 " +
			"index.interval.bytes=1; send a; send b; send c; expect segments=2",
		"size limits": "config max.message.bytes=70 segment.bytes=69; send a; send ab; " +
			"expect error=RECORD_LIST_TOO_LARGE; send abc; expect error=MESSAGE_TOO_LARGE log-end=1",
		"a fetch skips the start of a batch": "send a b c; send d; fetch 1 --max-bytes 1; " +
			"expect values=b,c offsets=1,2",
		"a fetch outside the log": "send a; fetch -1; expect error=1; fetch 2; expect error=1; " +
			"fetch 1; expect error=NONE values= base-offset=0",
		"earliest is the log start, and latest the high watermark": "config replicas=2 " +
			"retention.bytes=0; send a; replicate; retain; send b; replicate; send c; fetch earliest; " +
			"expect offsets=1; fetch LATEST --max-wait 5s; replicate; expect values=c",
		"from leaves the current producer": idempotent + "producer q --idempotent; " +
			"send a --from p; send b; send c --from p --seq 0; expect verdict=DUPLICATE base-offset=0",
		"a refused seq leaves the counter": idempotent + "send a --seq 5; send b; expect error=NONE",
		"an accepted seq moves it": idempotent + "send a --drop request; send b --drop request; " +
			"send c --seq 0; send d; expect error=NONE log-end=2",
		"resend keeps the old producer id": idempotent + "send a; " + idempotent +
			"resend; expect verdict=DUPLICATE",
		"resend keeps acks and can fail too": "send a --acks 2; resend --drop ack; expect error=21",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}

func TestErrorsSayWhereAndWhatToDo(t *testing.T) {
	for _, c := range []struct {
		exit         int
		script, want string
	}{
		{2, "send a; ; snd b", `3:1: unknown command "snd": did you mean send?`},
		{1, "consumer kitchen; fetch 0 --from kichen", `2:1: there is no consumer kichen: did you mean`},
		{1, "consumer k --group g; freeze k; fetch 0 --from k", `3:1: k is frozen`},
		{1, "consumer k --group g; leave k; fetch 0 --from k", `3:1: k has stopped`},
		{2, "launch B", `1:1: unknown command "launch": use config, demo, topic, producer,`},
		{2, "send ชา --dorp ack", `1:9: unknown option "--dorp": did you mean --drop? (if it is`},
		{2, "send a —dorp ack", `1:8: unknown option "—dorp": did you mean --drop?`},
		{2, "Produce a", `1:1: unknown command "Produce": did you mean send?`},
		{2, "send a --idempotent", `1:8: --idempotent is not an option of send: it belongs to producer`},
		{2, "send a --keep 1", `1:15: --keep needs --crash-after`},
		{2, "expect values=a b", `1:17: separate list items with commas`},
		{2, "heal --now", `1:6: unknown option "--now": use heal`},
		{2, "send a --drop", `1:8: --drop needs a value: use request or ack`},
		{2, "send a --from --acks 1", `1:8: --from needs a value`},
		{2, "send a --acks most", `1:15: invalid --acks "most": use 0, 1 or all`},
		{2, "send a --seq -1", `1:14: invalid --seq "-1": use a whole number from 0 to 2147483647`},
		{2, "restart --no-truncate=no", `1:23: --no-truncate takes no value`},
		{2, "send --drop ack", `1:1: missing RECORD: use send RECORD...`},
		{2, `send a="b c`, `1:8: this quote is not closed`},
		{2, `send "C:\dir"`, `1:9: unknown escape: write \\ for a backslash`},
		{2, "send a = b", `1:8: remove the spaces around =`},
		{2, "send a --drop request --crash-after sync", `1:37: a dropped request reaches no stage`},
		{2, "config replicas=6", `1:17: invalid replicas "6": use a whole number from 1 to 5`},
		{2, "config fsync off", `1:8: write fsync=VALUE`},
		{2, "config segment_bytes=1", `1:8: unknown name "segment_bytes": did you mean segment.bytes?`},
		{2, "config segment.bytes=0", `1:22: invalid segment.bytes "0": use a whole number from 1`},
		{2, "send a; config fsync=off", `2:1: config must come before all other commands`},
		{2, "wait 5", `1:6: invalid DURATION "5": use a duration such as 500ms`},
		{2, "wait 99999999d", `1:6: invalid DURATION`},
		{2, "fetch", `1:1: missing OFFSET: use fetch OFFSET|earliest|latest [--max-bytes N]`},
		{2, "consumer bob --group k\ncrash bob", `2:7: invalid BROKER "bob": use A, B, C, D or E; to ` +
			`stop a member, use freeze or leave, and consumer to restart it`},
		{2, "crash 5", `1:7: invalid BROKER "5": use A, B, C, D or E`},
		{2, "crash A B", `1:9: unexpected "B": use crash [BROKER] [--keep BYTES]`},
		{2, "crash --on B", `1:7: crash takes the broker without --on`},
		{2, "show log b", `1:10: to name a broker here, write --on b`},
		{2, "expect --on B values=a", `1:13: --on applies only to log-start, log-end,`},
		{2, "config replication.factor=3", `1:8: unknown name "replication.factor": did you mean config`},
		{2, "elect", `1:1: missing BROKER: use elect BROKER [--unclean]`},
		{2, "expect isr=A,Z", `1:12: invalid isr "A,Z": use a list such as A,B`},
		{2, "delete k=v", `1:8: invalid KEY "k=v": use a key, without a value`},
		{2, "delete null", `1:8: invalid KEY "null"`},
		{2, "compact B --offsets", `1:11: --offsets compacts the coordinator's log`},
		{2, "compact --crash-after sync", `1:23: invalid --crash-after "sync": use cleaned, swap,`},
		{1, "crash B", `1:1: there is no broker B: begin the script with config replicas=2`},
		{1, "elect A", `1:1: elect needs several brokers`},
		{1, "config replicas=2; replicate A", `2:1: A is the leader: name a follower`},
		{1, "config replicas=2; crash B; elect B", `3:1: elect needs a running broker: put restart B`},
		{1, "config replicas=2; isolate B; wait 1m; elect B", `4:1: B is not in the ISR (A)`},
		{1, "crash; compact", `2:1: compact needs a running broker`},
		{1, "send a; crash; tear 1; restart --no-truncate; retain", `5:1: the log ends in damaged`},
		{1, "rebalance", `1:1: there is no group yet`},
		{1, "poll --from a", `1:1: there is no consumer a: start it with consumer a`},
		{1, "consumer ann --group g; leave Ann", `2:1: there is no consumer Ann: did you mean ann?`},
		{1, "consumer a; freeze a", `2:1: a is not in a group`},
		{1, "consumer a --group g; freeze a; poll", `3:1: a is frozen: put thaw a before poll`},
		{1, "consumer a --group g; freeze a; leave a", `3:1: a is frozen: put thaw a before leave`},
		{1, "consumer a --group g; freeze a; freeze a", `3:1: a is already frozen`},
		{1, "consumer a --group g; thaw a", `2:1: a is not frozen`},
		{1, "consumer a --group g; leave a; commit", `3:1: a has stopped: start it again`},
		{1, "consumer a --group g; seek 0", `2:1: a owns no partition to seek in`},
		{1, "topic t; consumer a --group g; poll --topic t", `3:1: a reads only orders`},
		{1, eager + pair + "commit --partition 0", `5:1: b does not own orders-0`},
		{1, eager + pair + "expect position=0", `5:17: position: b does not own orders-0`},
		{1, eager + pair + "expect assigned=", `5:17: assigned: expected none, got 1`},
		{1, "consumer a --group cooks; expect --group cook lag=0", `2:1: there is no group cook: did`},
		{2, "consumer a --instance 1", `1:23: --instance needs --group`},
		{2, "poll ann", `1:6: invalid N "ann": use a whole number from 1 up, or --from NAME`},
		{2, "expect --from a error=NONE", `1:15: --from applies only to position, processed`},
		{2, "expect --from a --group g lag=0", `1:25: use either --from`},
		{2, "expect --group g position=0 lag=0", `1:16: a group has no position`},
		{2, "restart coordinator --no-truncate", `1:21: unexpected --no-truncate`},
		{1, "expect processed=", `1:18: processed: there has been no consumer yet`},
		{2, "show batch", `1:1: missing OFFSET: use show batch OFFSET`},
		{2, "show log 1", `1:10: unexpected 1: use show log`},
		{2, "expect error=OOPS", `1:14: invalid error "OOPS": use NONE, LOST, PENDING, CLOSED, or`},
		{2, "expect values=a,,b", `1:15: invalid values "a,,b": use a list such as`},
		{1, "tear 1; send a", `1:1: tear needs the broker to be down: put crash before it`},
		{1, "send a; flip 1", `2:1: flip needs the broker to be down`},
		{1, "crash; crash", `2:1: crash needs a running broker: put restart before it`},
		{1, "crash; fsync", `2:1: fsync needs a running broker`},
		{1, "crash; roll", `2:1: roll needs a running broker`},
		{1, "send a; crash; tear 70", `3:1: cannot remove 70 bytes: the last segment has only 69`},
		{1, "send a; crash; flip 69", `3:1: the last segment has no byte 69: use a position from 0`},
		{1, "crash; flip 0", `2:1: the last segment is empty`},
		{1, "send a; crash; tear 1; restart --no-truncate; roll", `5:1: the log ends in damaged`},
		{2, "demo dedupe", `1:6: invalid NAME "dedupe": use produce, dedup or recovery`},
		{2, "demo recovery --until resend", `1:23: invalid --until "resend": use torn-tail or restart`},
		{2, "demo dedup --acks 0", `1:19: --acks is not an option of demo dedup: use --until, --pid,`},
		{2, "demo dedup --seq 9..7", `1:18: invalid --seq "9..7"`},
		{2, "demo produce --batches 65", `1:24: invalid --batches "65"`},
		{2, "demo dedup --resend", `1:12: demo always runs the section that --resend adds`},
		{2, "demo dedup resend", `1:12: demo does not take "resend": did you mean --until resend?`},
		{2, "resend --seq 4", `1:8: --seq is not an option of resend: it belongs to send`},
		{2, "resend --pid 4", `1:8: --pid is not an option of resend: it belongs to demo`},
		{2, "resend 4..5", `1:8: resend does not take "4..5": use a batch's number`},
		{2, "request --set 75=dc b8", `1:21: request does not take "b8": give each edit its option`},
		{2, "request --set 1=73 2=00", `1:20: request does not take "2=00": give each edit its option`},
		{2, "dedup-demo", `1:1: unknown command "dedup-demo": did you mean demo dedup?`},
		{2, "send a; demo dedup", `2:1: demo must be the first command`},
		{2, "config fsync=off; demo dedup", `2:1: demo sets up the broker itself`},
		{2, "demo dedup; config fsync=off", `2:1: demo sets up the broker itself`},
		{2, "config mode=kafka; demo dedup", `2:1: demo cannot be used with mode=kafka: it works only`},
		{2, "config mode=kafka; request", `2:1: request cannot be used with mode=kafka`},
		{2, "config mode=kafka; show frame", `2:6: show frame cannot be used with mode=kafka`},
		{2, "show frame --on A", `1:17: unexpected --on: use show frame`},
		{2, "request --set 29=002", `1:15: invalid --set "29=002": use a position, = and two hex digits`},
		{2, "request --insert 29", `1:18: invalid --insert "29"`},
		{2, "request --remove 9..7", `1:18: invalid --remove "9..7": use a position or a range`},
		{1, "show frame", `1:1: there is no frame yet`},
		{1, "request", `1:1: there is no frame yet`},
		{1, "send tea; request --remove 1 --set 131=0000", `2:26: --set 131=0000 reaches past the frame`},
		{1, "producer p --transactional; txn begin; send a; request", `4:1: request cannot send a trans`},
		{1, "send tea; request --set 28=01 --set 80=10", `2:1: request cannot send a transactional`},
		{1, "resend", `1:1: there is nothing to resend`},
		{1, "send a; resend 2", `2:1: there is no batch 2: the last one sent is batch 1`},
		{1, "producer till; send a --from Till", `2:1: there is no producer Till: did you mean till?`},
		{1, "send a --seq 1", `1:1: --seq needs a producer id`},
		{1, "show batch 0", `1:1: no batch holds offset 0`},
		{1, "send a; expect log-end=1 verdict=none", `2:26: verdict: expected NONE, got APPEND`},
		{1, `send ""; fetch 0; expect values=null`, `3:15: values: expected null, got ""`},
		{1, `fetch 0; expect values=""`, `2:15: values: expected "", got no records`},
		{1, "expect values=", `1:15: values: there has been no fetch yet`},
		{1, "expect error=NONE", `1:14: error: there has been no send yet`},
	} {
		s, thai := play(c.script, scenario.Options{}), play(c.script, scenario.Options{Thai: true})
		if errs := s.Errors(); s.Exit() != c.exit || len(errs) != 1 ||
			!strings.HasPrefix(errs[0].Error(), c.want) || (s.Text() == "") != (c.exit == 2) {
			t.Errorf("%q: exit %d, %v, want %s", c.script, s.Exit(), errs, c.want)
		} else if thai.Exit() != c.exit || thai.Errors()[0].Message == errs[0].Message {
			t.Errorf("%q in Thai: %v", c.script, thai.Errors())
		}
	}
}

func TestTheTranscriptExplainsSurprises(t *testing.T) {
	const forgotten = "config snapshots=off; " +
		"producer p --idempotent; send a; roll; producer q; send b; restart; "
	for script, want := range map[string]string{
		`send {"qty":2}`:                                  "note      double quotes are syntax",
		"send k='khao soi'":                               "note      an apostrophe is a letter",
		"send a -drop ack":                                "note      -drop is sent as a record",
		"producer p --idempotent --acks 1":                "note      Kafka's clients allow",
		"producer p --idempotent; send a; send b --seq 0": "note      only sequences",
		"producer p --idempotent; send a; producer p --idempotent; resend": "old id 1000, seq 0..0",
		"config replicas=2; send a; crash; replicate":                      "down or isolated: A",
		"config replicas=3; isolate B; isolate C; heal":                    "C can reach",
		"config replicas=2; send a; wait 0; retain B":                      "no segment exceeds",
		"config replicas=2; send a; roll; retain":                          "the high watermark, 0",
		"config replicas=2; topic t; fsync":                                "leader A\n\n> fsync",
		"config partitions=2 replicas=2; crash B; replicate":               "down or isolated: B",
		"config partitions=3 replicas=2 max.message.bytes=75; send table1=a table2=bb --acks all": "" +
			"[orders-2] waits for the other batches",
		"send k=1; compact":              "roll first",
		"fetch 0 --max-wait 5s; restart": "is lost\n  broker    starts",
		forgotten + "resend 1":           "APPEND at offset 2: the window has no trace of this batch",
		forgotten + "send c --from p":    "expected seq 0, got 1; there is no window for this id",
	} {
		if got := passes(t, script); !strings.Contains(got, want) {
			t.Errorf("missing %q in\n%s", want, got)
		}
	}
	if got := passes(t, `send "{\"qty\":2}" it's 'a' -5`); strings.Contains(got, "note") {
		t.Errorf("a needless note in\n%s", got)
	}
}

func TestANoteChangesNeitherTheRecordsNorTheOutput(t *testing.T) {
	o := scenario.Options{JSON: true}
	noted := play("fsync; send tea acks=all drop ack; expect log=tea,all,drop,ack", o)
	quoted := play(`fsync; send tea "acks"=all "drop" ack; expect log=tea,all,drop,ack`, o)
	if notes := noted.Notes(); len(notes) != 2 || notes[1].Line != 2 || notes[1].Column != 19 ||
		quoted.Notes() != nil || noted.Exit() != 0 || string(noted.JSON()) != string(quoted.JSON()) {
		t.Errorf("%v and %v in\n%s", notes, quoted.Notes(), noted.Text())
	}
}

func TestARunGoesOnAfterAFailedExpectButNotAfterAnImpossibleCommand(t *testing.T) {
	s := play("expect log-end=1; send a; tear 1; send b", scenario.Options{})
	if len(s.Errors()) != 2 || !strings.Contains(s.Text(), "> send a") ||
		strings.Contains(s.Text(), "> send b") {
		t.Errorf("%v in\n%s", s.Errors(), s.Text())
	}
}

func TestASessionSurvivesBadLines(t *testing.T) {
	s := scenario.NewSession(scenario.Options{})
	for _, c := range []struct{ line, want string }{
		{"sned a", "1:1: unknown command"}, {"config fsync=off", "acknowledges"}, {"# a comment", ""},
		{"tear 1", "4:1: tear needs"}, {"send a", "page cache"}, {"expect log-end=2", "FAILED"},
		{"expect log-end=1", "  ok\n"},
	} {
		got, err := s.Run(c.line)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) || strings.HasPrefix(got, ">") {
			t.Errorf("%q: got %q, want %q", c.line, got, c.want)
		}
	}
}

func TestASessionTakesNothingAfterALimit(t *testing.T) {
	s := scenario.NewSession(scenario.Options{MaxBytes: 100})
	_, first := s.Run("send a")
	if _, second := s.Run("fsync"); first == nil || second != first || s.Text() != "" {
		t.Errorf("%v, then %v, in %q", first, second, s.Text())
	}
}

func TestCompletion(t *testing.T) {
	s := play("producer till; producer bar; topic bills; consumer ann --group cooks",
		scenario.Options{})
	for line, want := range map[string]string{
		"res": "resend restart", "SEND a --dr": "--drop", "send a --drop ": "request ack",
		"send a --from t": "till", "poll --from ": "ann", "thaw ": "ann", "expect --group ": "cooks",
		"restart co": "coordinator",
		"show ": "log producers files index batch replicas consumers offsets partitions groups " +
			"transactions frame --on --topic --partition",
		"txn o":                   "offsets",
		"txn offsets --consumer ": "ann", "process --to b": "bills",
		"expect txn-state=o":         "txn-state=Ongoing",
		"fetch 0 --isolation read_c": "read_committed",
		"fetch e":                    "earliest", "poll --topic ": "orders bills", "topic b": "bills",
		"topic bills par": "partitions=", "send --json ": "",
		"nothing ":             "",
		"expect log-end=1 log": "log-start= log-end= log=", "expect verdict=d": "verdict=DUPLICATE",
	} {
		if got := s.Complete(line); !slices.Equal(got, strings.Fields(want)) {
			t.Errorf("%q: got %q, want %q", line, got, want)
		}
	}
}
