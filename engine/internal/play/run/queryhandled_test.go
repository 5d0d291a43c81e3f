package run

import "testing"

func TestExpectationsFollowARecordToItsGroup(t *testing.T) {
	for name, script := range map[string]string{
		"repeated work counts once, at its first time": `
			send a b
			consumer c --group g
			wait 5s
			leave c
			reset g earliest
			consumer c --group g
			wait 5s
			expect --group g processed=a,b,a,b handled=a,b out-of-order= max-latency=3s..4s`,
		"a dead letter is handled, and a skipped record waits for ever": `
			topic orders-dlt
			send a bad b
			consumer c --group keeps --fail-on bad --on-error dead-letter
			consumer d --group drops --fail-on bad --on-error skip
			wait 10s
			expect --group keeps handled=a,bad,b max-latency=3s..4s
			expect --group drops handled=a,b max-latency=10s`,
		"a dead letter is neither handled nor skipped while the brokers refuse it": `
			config replicas=3
			topic orders-dlt min.insync.replicas=3
			stop C
			consumer c --group g --fail-on bad --on-error dead-letter
			send tea bad
			wait 20s
			expect --topic orders-dlt log=
			expect --group g handled=tea skipped=
			restart C
			wait 20s
			expect --group g handled=tea,bad skipped= max-latency=20s..30s`,
		"nobody waits for a record that compaction has removed": `
			config cleanup.policy=compact segment.ms=1s
			send k=a k=b
			wait 2s
			send k=c
			wait 40s
			consumer c
			wait 20s
			expect handled=b,c max-latency=42s..43s`,
		"a failed send has no latency": `
			consumer c
			producer p max.request.size=1
			send a
			wait 5s
			expect failed=a handled= max-latency=0s`,
		"only a record with the same key can overtake": `
			topic orders partitions=2
			send bad t1=soup t2=soup water --partition 0
			send t1=cake ice --partition 1
			consumer c --group g --fail-on bad
			wait 6s
			expect --group g handled=cake,ice out-of-order=
			leave c
			consumer c --group g
			wait 6s
			expect --group g out-of-order=soup reordered=
			expect --group g --partition 1 out-of-order= handled-count=2`,
	} {
		s := Play([]byte("config mode=kafka auto.offset.reset=earliest"+script), Options{})
		for _, err := range s.Errors {
			t.Errorf("%s, line %d: %s", name, err.Line, err.Message)
		}
	}
}
