package run

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"kaenlog/scripts/check/testtier"
)

// txnLines returns a few lines for a random script with transactions. Some cannot run.
func txnLines(r *rand.Rand, value int) string {
	one := func(of ...string) string { return of[r.IntN(len(of))] }
	from, broker, at := one("", "", " --from p", " --from q"), one("A", "B"), one("0", "1")
	fault := one("", "", "", " --drop ack", " --drop request", " --delay")
	send := fmt.Sprint("txn begin", from, ";send k", at, "=v", value, from)
	isolation := one("", " --isolation read_committed")
	return one(send, send, send+fault, send+one(" --crash-after sync", " --crash-after receive"),
		"txn commit"+from+fault, "txn commit"+from+fault, "txn abort"+from+fault,
		"txn "+one("commit", "abort")+from+" --crash-after "+one("prepare", "marker"),
		"txn offsets"+from+fault, "resend", "deliver",
		"producer "+one("p", "q")+one("", " --transactional", " --transactional --id p"),
		"consumer "+one("c", "d")+one("", " --group g", " --group g --auto-commit")+isolation,
		"poll"+one("", " 1")+";process"+one("", " --to orders --sms"),
		one("commit", "seek 0", "rebalance"),
		"fetch "+at+isolation+one("", " --max-wait 20s"), "wait "+one("1s", "31s", "61s"),
		one("crash ", "isolate ", "elect ")+broker, "restart "+one(broker, broker, "coordinator"),
		one("heal", "replicate"), "roll --partition "+at+";"+one("compact", "retain"),
		"show "+one("log", "transactions", "offsets", "groups", "consumers", "producers"))
}

// A line that cannot run changes nothing, so the others are a script that plays the same at once.
// When all is repaired, nothing waits, and a read_committed fetch gets what expect readable lists.
func TestRandomTransactionsPlayAlikeLineByLineAndEnd(t *testing.T) {
	scripts := uint64(60)
	if !testtier.Includes(testtier.Full) {
		scripts = 4
	}
	for seed := range scripts {
		r := rand.New(rand.NewPCG(seed, 0))
		o := Options{JSON: true, Thai: seed%2 == 0, Story: seed%4 == 0}
		s, script := newProbe(o), ""
		run := func(lines string) {
			for line := range strings.SplitSeq(lines, ";") {
				c, _ := s.Parser.Line(line)
				if c == nil {
					t.Fatalf("%q does not parse", line)
				} else if s.cluster != nil && s.whyNot(c) != nil {
					continue
				}
				c.Line = strings.Count(script, "\n") + 1
				if script += line + "\n"; s.Run(c) != nil || len(s.Errors) > 0 {
					t.Fatalf("seed %d: %v in\n%s", seed, errorsOf(s.Session), s.Text())
				}
				_ = s.unwatched.Run(c) // check compares the errors
				if err := s.check(); err != nil {
					t.Fatalf("seed %d: %v after\n%s", seed, err, script)
				}
			}
		}
		run(fmt.Sprint("config partitions=2 retention.bytes=300 transaction.version=", 1+r.IntN(2),
			" replicas=", 1+r.IntN(2), " min.insync.replicas=", 1+r.IntN(2), ";producer p --transactional"))
		for i := range 50 {
			run(txnLines(r, i))
		}
		run("heal;restart A;restart B;deliver;wait 5m")
		for _, p := range s.cluster.Metadata().Partitions() {
			run(fmt.Sprint("fetch earliest --isolation read_committed --partition ", p.Index))
			offsets, _ := s.cluster.LeaderOf(p).Offsets()
			run(fmt.Sprint("expect --partition ", p.Index, " readable=", s.last.fetches[0].list("values"),
				" last-stable=", offsets.End))
		}
		for _, p := range s.inStepMode().producers {
			if p.Txn != nil && p.Txn.Waiting != nil {
				t.Fatalf("seed %d: %s still waits after\n%s", seed, p.Name, s.Text())
			}
		}
		if !bytes.Equal(Play([]byte(script), o).JSON(), s.JSON()) {
			t.Fatalf("seed %d plays differently at once:\n%s", seed, script)
		}
	}
}
