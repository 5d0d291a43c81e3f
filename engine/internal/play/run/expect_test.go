package run

import (
	"strings"
	"testing"
)

const (
	inSteps   = "config replicas=2\nsend tea \"a,b\" 1..3\nreplicate\nconsumer ann\npoll\nprocess 2\n"
	inKafka   = "config mode=kafka replicas=2\nproducer till linger.ms=1000\n"
	afterLoad = inKafka + "load 100/s\nwait 5s\nload 0\nwait 2s\n"
)

func TestCountsRangesAndModesOfExpectations(t *testing.T) {
	for _, test := range []struct{ script, expect, want string }{
		{inSteps, "log-count=3 values-count=3 isr-count=2 duplicated-count=0 partition-count=3", ""},
		{inSteps, "log-count=3..3 --on B log-end=0..3 high-watermark=3..9 committed=-1..0", ""},
		{inSteps, `processed-count=2 --from ann log=tea,"a,b",1..3`, ""},
		{inSteps, "log-count=4..5", "log-count: expected 4..5, got 3"},
		{inSteps, "lag=-5..2", "lag: expected -5..2, got 3"},
		{inSteps, "log-end=3..2", "a range is LOW..HIGH"},
		{inSteps, "log-end=3..", "a range is LOW..HIGH"},
		{inSteps, "log-end=1...3", "a range is LOW..HIGH"},
		{inSteps, "log-count=-1", "invalid"},
		{inSteps, "log-end=3 --partition 0..1", "invalid"},
		{inSteps, "lag-count=1", "unknown"},
		{inSteps, "leader=none", "needs Kafka mode"},
		{inSteps, "failed-count=0", "needs Kafka mode"},
		{inSteps, "error=TimeoutException", "needs Kafka mode"},
		{inKafka, "revoked-count=0", "expect assigned instead"},
		{inKafka, "txn-state=Empty", "transactions work only in step mode"},
		{inKafka, "elr=A", "elr: expected A, got none"},
		{inKafka, "slowest-ack=0..1s", "no record has been acknowledged yet"},
		{inKafka + "send tea\n", "partition=0", "has not chosen a partition yet"},
		{afterLoad, "acknowledged-count=500 log-count=500 slowest-ack=1s..1.1s", ""},
		{afterLoad, "acknowledged=", "n11,n12… (500 in all)"},
		{"config network.latency.ms=0\n" + afterLoad, "slowest-ack=1000ms slowest-ack=1s", ""},
	} {
		got := errorsOf(Play([]byte(test.script+"expect "+test.expect), Options{Unwatched: true}))
		if !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", test.expect, got, test.want)
		}
	}
}

func TestFeedbackOnCountsRangesAndLongLists(t *testing.T) {
	for _, test := range []struct{ script, expect, english, thai string }{
		{inSteps, "log-count=4..5", "The number of records in the log is 3, but should be 4 to 5.",
			"จำนวน record ใน log ตอนนี้คือ 3 แต่เป้าหมายคือ 4 ถึง 5"},
		{inSteps, "processed-count=1 --from ann", "Consumer ann: The number of processed records is 2",
			"Consumer ann: จำนวน record ที่ process แล้ว ตอนนี้คือ 2"},
		{afterLoad, "log=", "n12… (500 in all), but should hold no record.", "n12… (ทั้งหมด 500 ตัว)"},
		{inKafka + "stop A\nstop B\n", "leader=A", "There is no leader, but it should be broker A.",
			"leader ตอนนี้คือไม่มี แต่เป้าหมายคือ A"},
	} {
		for i, want := range []string{test.english, test.thai} {
			s := Play([]byte(test.script), Options{Thai: i == 1, Unwatched: true})
			u := s.tryGoal("expect "+test.expect, func() *Session { return s })
			if u == nil || !strings.Contains(u.feedback, want) {
				t.Errorf("%s: got %+v, want %q", test.expect, u, want)
			}
		}
	}
}
