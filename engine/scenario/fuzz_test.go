package scenario_test

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	"kaenlog/engine/scenario"
)

// Invariants, for any bytes:
//  1. Nothing panics, and the JSON is valid.
//  2. Every error has a position, and a script that does not parse runs nothing.
//  3. The transcript is printable UTF-8.
//  4. The commands that the transcript repeats are a script with the same transcript.
func FuzzPlay(f *testing.F) {
	for _, script := range examples(f) {
		f.Add(script, false)
	}
	f.Add([]byte(clean), true)
	f.Add([]byte("config partitions=3 replicas=2\nsend a b=c acks=all\nsend --json k={\"a\": [1]}\n"+
		"crash B\ntopic t partitions=2\npoll --topic t\nfetch latest\nshow partitions"), false)
	for _, script := range []string{zombie + "thaw b; process; commit; seek 0; show groups; poll",
		staticPair + "consumer c --group g --instance 1 --auto-commit; poll; wait 6m; show offsets",
		cooperative + pair + "topic orders partitions=5; poll --from a; restart coordinator; leave b; " +
			"rebalance; expect --group g members=a,b assigned=1,0 lag=0",
		kafka + "producer p retries=1; consumer a --group g --rate 2/s; load 2/s --keys 2; wait 4s; " +
			`fault "Produce,client=p q,delay=1s"; kill b; stop; kill a; wait 12s; restart B --blank; ` +
			"elect --unclean; crash controller; expect failed-count=0..2 elr=",
		kafka + "config offsets.topic.replication.factor=2 offsets.retention.minutes=1; slow C 1s; " +
			"topic orders-dlt; reset g 0; send a b; consumer c --group g --fail-on a " +
			"--on-error dead-letter partition.assignment.strategy=roundrobin,range; wait 9s; kill app; " +
			"topic orders min.insync.replicas=2; expect coordinator=C",
		fenced + "send a --from till --delay; txn commit --from till; deliver; show transactions",
		"demo dedup --until gap --seq 2..3; resend 2; show frame; request --set 30=00 --remove 99..101",
		"demo produce --until frame; request --insert 27=00 --set 3=bb; request --set 3=ff; wait 1m",
		version1 + unmarked + "txn begin; send a; restart B; heal; wait 2m; show log; " + isolated,
		pendingOffset + "consumer c --isolation read_committed; poll; process --to orders --sms; " +
			"txn abort --crash-after marker; expect markers= readable=a txn-state=Empty"} {
		f.Add([]byte(strings.ReplaceAll(script, "; ", "\n")), false)
	}
	f.Fuzz(func(t *testing.T, script []byte, thai bool) {
		o := scenario.Options{Thai: thai, JSON: true, MaxBytes: 1 << 20}
		s := scenario.Play(script, o)
		var r struct{ Steps []struct{ Command string } }
		if err := json.Unmarshal(s.JSON(), &r); err != nil {
			t.Fatalf("%v in %s", err, s.JSON())
		}
		for _, e := range s.Errors() {
			if e.Line < 1 || e.Column < 1 || e.Message == "" || s.Exit() == 2 && s.Text() != "" {
				t.Fatalf("%+v after\n%s", e, s.Text())
			}
		}
		if !utf8.ValidString(s.Text()) ||
			strings.ContainsFunc(s.Text(), func(r rune) bool { return r < ' ' && r != '\n' }) {
			t.Fatalf("unprintable: %q", s.Text())
		}
		var echo []string
		for _, step := range r.Steps {
			echo = append(echo, step.Command)
		}
		o.MaxBytes = 0
		if again := scenario.Play([]byte(strings.Join(echo, "\n")), o); again.Text() != s.Text() {
			t.Fatalf("%v:\n%s\nwant\n%s", again.Errors(), again.Text(), s.Text())
		}
	})
}
