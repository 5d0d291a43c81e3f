package scenario_test

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/scenario"
)

// Among three partitions, the key table1 goes to 0, table4 to 1 and table2 to 2.
func TestTopicsAndPartitions(t *testing.T) {
	const (
		three   = "config partitions=3; "
		cluster = "config partitions=3 replicas=2; " // A leads 0 and 2, and B leads 1
		spread  = "send table1=a table4=b table2=c"
		safe    = "producer p --idempotent; "
	)
	for story, script := range map[string]string{
		"a key chooses the partition": three + "send table2=a table1=b table2=c; " +
			"expect partition=2,0,2 log=b; expect --partition 2 log=a,c; delete table4; " +
			"expect partition=1; send table2=d --partition 1; expect --partition 1 log=null,d",
		"each producer takes the partitions in turn": three + "producer p; send a b; " +
			"expect partition=0,0; send table2=c; send d --partition 0; send e table1=f g; " +
			"expect partition=1,0,1; producer q; send h; expect partition=0; send i --from p; " +
			"expect partition=2; send j --from p; expect partition=0; producer q; send k; " +
			"expect partition=0",
		"each topic has a turn of its own": three + "topic t partitions=2; send a; " +
			"send b --topic t; expect partition=0; send c --topic t; send d; expect partition=1",
		"a new topic has one partition, and the settings of config": three +
			"config max.message.bytes=70; topic t cleanup.policy=compact; send a --topic t; " +
			"expect error=INVALID_RECORD; send table2=a --topic t; " +
			"expect error=MESSAGE_TOO_LARGE partition=0; send a; expect error=NONE",
		"more partitions move keys, but not records": "send table2=a; topic orders partitions=3; " +
			"send table2=b; expect partition=2 log=a",
		"a sequence for each partition": three + safe + "send table1=a table1=b; " + spread +
			" --drop ack; resend; expect verdict=DUPLICATE base-offset=2; " +
			"expect --partition 2 base-offset=0 log=c; send table2=d --seq 1; expect verdict=APPEND",
		"a refused --seq leaves that partition's counter": "config snapshots=off; " + three + safe +
			"send table1=a; " +
			"send table1=b table2=c --seq 1; expect error=45; expect --partition 0 error=NONE; " +
			"send table1=d table2=e; expect error=NONE log=a,b,d",
		"a higher epoch starts every partition at 0": three + safe + spread +
			"; send table1=d --epoch 1; send table2=e; expect verdict=APPEND",
		"a crash after the first write": three + spread + " --crash-after page-cache --keep 99; " +
			"expect log=a; expect --partition 1 log=",
		"a crash after the first sync, and the retry": three + safe + spread +
			" --crash-after sync; restart; expect --partition 2 log=; resend; " +
			"expect verdict=DUPLICATE log=a; expect --partition 2 verdict=APPEND log=c",
		"keep counts in each partition": three + "config fsync=off; " + spread + "; " + spread +
			"; crash --keep 75; restart; expect log=a; expect --partition 2 log=c",
		"fsync takes a partition, a topic or all": three + "config fsync=off; topic t; " + spread +
			"; send d --topic t; fsync --partition 1; fsync --topic t; crash; restart; expect log=; " +
			"expect --partition 1 log=b; expect --topic t log=d; " + spread + "; fsync; crash; " +
			"expect --partition 2 log=c",
		"damage stays in its partition": three + spread + "; crash; tear 1 --partition 1; " +
			"flip 70 --partition 2; restart --no-truncate; " + spread + "; expect error=56 log=a,a; " +
			"restart; expect --partition 1 log=; expect --partition 2 log=",
		"roll and lookup take one partition, and compact all": three + spread + "; " + spread +
			"; roll --partition 2; roll; compact; expect log=a; expect --partition 1 log=b,b; " +
			"fetch earliest --partition 2; expect offsets=1; lookup 0 --partition 1; " +
			"expect batch-bytes=75",
		"a crash ends compaction": three + spread + "; " + spread + "; roll --partition 1; " +
			"roll --partition 2; compact --crash-after swap; restart; expect --partition 1 log=b; " +
			"expect --partition 2 log=c,c",
		"each topic has its own retention": "topic t partitions=2 retention.ms=1s; send a; " +
			"send b --topic t; send c --topic t; wait 2s; retain --topic t --partition 1; " +
			"expect --topic t log=b; retain; expect log=a; expect --topic t log-start=1",
		"leaders take turns": cluster + "expect leader=A; expect --partition 1 leader=B; " +
			"topic t partitions=2; topic t partitions=4; expect --topic t --partition 3 leader=B",
		"one leader is down": cluster + safe + "crash B; " + spread + " --acks 1; " +
			"expect error=LOST; expect --partition 2 error=NONE; elect A --partition 1; resend; " +
			"expect error=NONE leader-epoch=0; expect --partition 1 verdict=APPEND isr=A",
		"a request waits for all its partitions": cluster + spread + " --acks all; " +
			"replicate --partition 0; expect --partition 0 error=PENDING high-watermark=1; " +
			"replicate --partition 2; expect --partition 0 error=NONE; expect error=PENDING; " +
			"replicate; expect error=NONE",
		"a follower fetches the partitions that it follows": cluster + spread + "; replicate B; " +
			"expect --on B --partition 2 log=c; expect --on A --partition 1 log=",
		"a fault applies to every request": cluster + spread + " --crash-after answer; " +
			"fetch 0 --partition 1; expect error=LOST; fetch 0; expect error=LOST",
		"an election takes all partitions": cluster + spread + "; crash A; elect B; " +
			"expect --partition 2 leader=B log=; restart A; replicate; " +
			"expect --on A --partition 2 log= isr=A,B; expect --on A --partition 1 log=b",
		"a fetch waits for its own partition": three + "fetch latest --partition 1 --max-wait 1s; " +
			"send table1=a; expect values=; send table4=b; expect values=b",
		"a topic is created while its only broker is down": "crash; topic t partitions=2; " +
			"show log --topic t; show files --topic t; show replicas --topic t; show partitions; " +
			"poll --topic t; send a --topic t; expect error=LOST; restart; resend; poll; " +
			"expect values=a",
		"a topic is created while one of its leaders is down": cluster + "crash B; " +
			"topic t partitions=2; send a --topic t; restart B; send b --topic t; replicate; " +
			"expect --topic t --on B log=a; expect --topic t --partition 1 --on A log=b isr=A,B",
		"a consumer has a position in each partition": three + spread + "; poll 2; " +
			"expect values=a,b; expect --partition 1 values=b position=1; " +
			"expect --partition 2 position=0; process 1; commit; consumer reader; expect lost=1; " +
			"poll; process; expect processed=a,c; expect --partition 2 position=1 committed=0",
		"a consumer polls and commits one partition": three + spread + "; poll --partition 2; " +
			"process; commit --partition 1; expect committed=-1; consumer reader; poll; process; " +
			"expect processed=c,a,b,c repeated=1",
		"equal records in two partitions are not repeats": three + "send a; send a; poll; process; " +
			"expect processed=a,a repeated=0",
		"a consumer follows its topics as they grow": "topic t; send a; consumer k --topic t; " +
			"topic t partitions=2; send b --topic t --partition 1; poll; expect values=b; " +
			"expect --partition 1 position=1; poll --topic orders; expect values=a; send c; poll; " +
			"expect values=c",
	} {
		t.Run(story, func(t *testing.T) { passes(t, script) })
	}
}

func TestErrorsAboutTopicsSayWhatToDo(t *testing.T) {
	const cluster = "config partitions=2 replicas=2; "
	for script, want := range map[string]string{
		"send a --topic bills":                   "there is no topic bills: create it with topic bills",
		"topic bills; poll --topic bils":         "there is no topic bils: did you mean bills?",
		"fetch 0 --partition 1":                  "orders has no partition 1: it has 1",
		"topic":                                  "missing NAME: use topic NAME [SETTING=VALUE...]",
		"topic partitions=3":                     "a name is missing: use topic NAME partitions=3",
		"topic ../a":                             "invalid topic name",
		"topic บิล":                              "invalid topic name",
		"topic __consumer_offsets":               "invalid topic name",
		"topic t fsync=off":                      `unknown name "fsync": it applies to all topics`,
		"topic t; topic t":                       "t already has 1 partition",
		cluster + "topic orders partitions=1":    "orders already has 2 partitions",
		"topic orders partitions=2 segment.ms=1": "orders exists: set segment.ms with config",
		"topic a; topic b; topic c; topic d":     "the topics exceed the limit of 4",
		"topic a partitions=12":                  "the topics exceed the limit of 12 partitions",
		"config partitions=13":                   `invalid partitions "13"`,
		cluster + "crash B; fsync":               "fsync needs a running broker: put restart B",
		cluster + "replicate B --partition 1":    "[orders-1] B is the leader",
		cluster + "expect --partition 1 log=a":   "[orders-1] log: expected a, got no records",
		"crash; topic t; show batch 0 --topic t": "[t-0] no batch holds offset 0",

		cluster + "send a; expect --partition 1 error=0": "error: the last send was not about orders-1",
		"topic t; fetch 0; expect --topic t values=":     "values: the last fetch was not about t",

		"fetch 0 --topic orders-0": "there is no topic orders-0: " +
			"did you mean --topic orders --partition 0?",
		"topic t replication.factor=1": `unknown name "replication.factor": ` +
			"did you mean config replicas=N?",
		"topic t 3": `unknown name "3": ` +
			"did you mean partitions=3?",
		"config segment.bytes=1 MB": `unknown name "MB": ` +
			"did you mean segment.bytes=1MB?",
	} {
		s, thai := play(script, scenario.Options{}), play(script, scenario.Options{Thai: true})
		if errs := s.Errors(); len(errs) != 1 || !strings.HasPrefix(errs[0].Message, want) ||
			thai.Errors()[0].Message == errs[0].Message {
			t.Errorf("%q: %v and %v, want %s", script, errs, thai.Errors(), want)
		}
	}
}

func TestACommandThatFailsInOnePartitionChangesNone(t *testing.T) {
	const setup = "config partitions=2 replicas=3 fsync=off retention.bytes=0; " +
		"send k=a k=b --partition 0; replicate; roll; send c --partition 1; " +
		"crash B --keep 9; restart B --no-truncate; isolate C; elect B --partition 1; heal C"
	state := func(s *scenario.Session) string {
		text, _ := s.Run("show partitions")
		return text
	}
	for _, line := range []string{"elect C", "retain", "compact",
		"topic orders partitions=3 segment.ms=1"} {
		s := play(setup, scenario.Options{})
		before := state(s)
		if _, err := s.Run(line); s.Errors()[0] != err || state(s) != before {
			t.Errorf("%s: %v; before\n%safter\n%s", line, s.Errors(), before, state(s))
		}
	}
}

func TestTheSizeLimitCountsAllPartitions(t *testing.T) {
	s := play("config partitions=2; "+strings.Repeat("send "+strings.Repeat("x", 1000)+"; ", 2)+
		strings.Repeat("resend 1; resend 2; ", 8), scenario.Options{MaxBytes: 12_000})
	if errs := s.Errors(); len(errs) != 1 ||
		errs[0].Error() != "13:1: the log exceeds the limit of 12000 B" {
		t.Error(errs)
	}
}

func TestAnExportHasEachPartitionsLeader(t *testing.T) {
	files, err := play("config partitions=2 replicas=2; topic bills; send a --partition 1; "+
		"send bb --topic bills", scenario.Options{}).Files()
	var logs []string
	for _, f := range files {
		if path.Ext(f.Name) == ".log" {
			logs = append(logs, fmt.Sprint(path.Dir(f.Name), " ", len(f.Data)))
		}
	}
	if want := []string{"bills-0 70", "orders-0 0", "orders-1 69"}; !slices.Equal(logs, want) {
		t.Errorf("%v, %v, want %v", logs, err, want)
	}
}

func TestDetailsNameTheirPartitionOnlyIfThereAreSeveral(t *testing.T) {
	const script = "send table1=a table2=b table2=c --acks all; replicate; poll; process"
	one := play(script, scenario.Options{JSON: true}).JSON()
	if strings.Contains(string(one), "topic") {
		t.Errorf("one partition is named in %s", one)
	}
	type place struct {
		Topic     string
		Partition int
		Records   []struct{ Value string }
	}
	var r struct {
		Steps []struct {
			Requests, Completed, Fetches []place
			Consumer                     struct {
				Processed  []place
				Partitions []struct{ Position int }
			}
		}
	}
	s := play("config partitions=3 replicas=2; "+script, scenario.Options{JSON: true})
	if err := json.Unmarshal(s.JSON(), &r); err != nil {
		t.Fatal(err)
	}
	got := fmt.Sprint(r.Steps[1].Requests, r.Steps[2].Completed, r.Steps[3].Fetches,
		r.Steps[4].Consumer)
	if want := "[{orders 0 [{a}]} {orders 2 [{b} {c}]}] [{orders 0 []} {orders 2 []}] " +
		"[{orders 0 [{a}]} {orders 1 []} {orders 2 [{b} {c}]}] " +
		"{[{orders 0 []} {orders 2 []} {orders 2 []}] [{1} {0} {2}]}"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
