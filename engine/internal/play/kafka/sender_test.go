package kafka_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/run"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/scripts/check/testtier"
)

// sendHistory is what expect cannot see of a Java producer.
type sendHistory struct {
	values  []string         // each record's value, in the order of their ids
	batches []string         // each batch's values, in the order of their ids
	numbers []batch.Producer // each batch's latest producer id, epoch and sequence

	log       string   // the leaders' appends, as in "[a b]e1[c]", with an epoch unless it is 0
	callbacks []string // as in "a=0" and "b=TimeoutException"
	requests  []string // as in "10:[a][b]", with the time when a broker read it
	retried   []string // each exception once
}

func (h *sendHistory) observe(e event.Event) {
	switch what := e.What.(type) {
	case event.RecordsQueued:
		for _, r := range what.Records {
			h.values = append(h.values, string(r.Value))
		}
	case event.BatchCreated:
		var values []string
		for _, id := range what.Records {
			values = append(values, h.values[id-1])
		}
		h.batches = append(h.batches, fmt.Sprint(values))
		h.numbers = append(h.numbers, what.Producer)
	case event.BatchRenumbered:
		h.numbers[what.Batch-1] = what.Producer
	case event.ProduceHandled:
		h.handled(e.TimeMs-sim.StartMs, what.Batches)
	case event.Retrying:
		if !slices.Contains(h.retried, what.Exception.Name) {
			h.retried = append(h.retried, what.Exception.Name)
		}
	case event.Completed:
		for i, id := range what.Records {
			outcome := cmp.Or(what.Exception.Name, fmt.Sprint(what.BaseOffset+int64(i)))
			h.callbacks = append(h.callbacks, h.values[id-1]+"="+outcome)
		}
	}
}

func (h *sendHistory) handled(ms int64, batches []event.ProducedBatch) {
	request := fmt.Sprint(ms, ":")
	for _, b := range batches {
		request += h.batches[b.ID-1]
		if b.Written.Size == 0 {
			continue
		}
		epoch := h.numbers[b.ID-1].Epoch
		if epoch > 0 {
			h.log += fmt.Sprint("e", epoch)
		}
		h.log += h.batches[b.ID-1]
	}
	h.requests = append(h.requests, request)
}

// playSends plays a script, by whose end each record must have had one callback.
func playSends(t *testing.T, script string) *sendHistory {
	t.Helper()
	h := &sendHistory{}
	play(t, script, run.Options{Unwatched: true}, h.observe)
	if len(h.callbacks) != len(h.values) {
		t.Errorf("%d callbacks for %d records in\n%s", len(h.callbacks), len(h.values), script)
	}
	return h
}

// refereeScripts holds the scripts that are also played on a real Kafka cluster.
const refereeScripts = "../../../../scripts/check/referee/cluster/testdata/"

func TestSenderHasJavasBatchesEpochsAndCallbacks(t *testing.T) {
	for _, c := range []struct{ name, log, callbacks string }{
		{"linger", "[a b c][d]", "a=0 b=1 c=2 d=3"},
		{"full-batch", "[a b c][d e f][g]", "a=0 b=1 c=2 d=3 e=4 f=5 g=6"},
		{"lost-ack", "[a][b]", "a=0 b=1"},
		{"lost-ack-plain", "[a][a][b]", "a=1 b=2"},
		{"lost-ack-acks-1", "[a][a][b]", "a=1 b=2"},
		{"lost-ack-no-retries", "[a][b]", "a=NetworkException b=1"},
		{"lost-request-no-retries", "[b]", "a=NetworkException b=0"},
		{"lost-request-acks-0", "[b]", "a=-1 b=-1"},
		{"refused-plain", "[first][b][c][a]", "first=0 b=1 c=2 a=3"},
		{"refused-one-in-flight", "[first][a][b c]", "first=0 a=1 b=2 c=3"},
		{"disconnect-plain", "[first][c][b][a]", "first=0 c=1 b=2 a=3"},
		{"refused", "[first][a][b][c]", "first=0 a=1 b=2 c=3"},
		{"disconnect", "[first][a][b][c]", "first=0 a=1 b=2 c=3"},
		{"first-batch-expires", "[b][c]", "b=0 c=1 a=TimeoutException"},
		{"first-batch-duplicates", "[b]e1[a]e1[b]", "a=1 b=2"},
		{"resend-after-timeout", "[first][a]e1[a]", "first=0 a=TimeoutException a=2"},
		{"retries-exhausted", "[first]e1[c]",
			"first=0 a=NotEnoughReplicasException b=OutOfOrderSequenceException c=1"},
		{"buffer-exhausted", "[a][b]", "c=BufferExhaustedException a=0 b=1"},
		{"not-retriable", "[first]e1[b]e1[c]", "first=0 a=InvalidRecordException b=1 c=2"},
	} {
		h := playSends(t, readScript(t, refereeScripts+"client-"+c.name+".klog"))
		got := strings.Join(h.callbacks, " ")
		if h.log != c.log || got != c.callbacks {
			t.Errorf("%s: got %s and %s, want %s and %s", c.name, h.log, got, c.log, c.callbacks)
		}
	}
}

func TestSenderRetriesWhatJavaDoesInAnOutage(t *testing.T) {
	for name, want := range map[string]string{
		"leader-killed":            "NetworkException",
		"leader-silent":            "TimeoutException",
		"rolling-restart":          "NotLeaderOrFollowerException",
		"leader-cut-off":           "TimeoutException",
		"leader-cut-off-acks-1":    "NotLeaderOrFollowerException",
		"followers-cut-off":        "TimeoutException NotEnoughReplicasException",
		"followers-cut-off-expiry": "TimeoutException NotEnoughReplicasException",
	} {
		h := playSends(t, readScript(t, "testdata/producer-"+name+".klog"))
		got := strings.Join(h.retried, " ")
		if got != want {
			t.Errorf("%s: retried %s, want %s", name, got, want)
		}
		for _, c := range h.callbacks {
			if strings.HasSuffix(c, "Exception") && !strings.HasSuffix(c, "=TimeoutException") {
				t.Errorf("%s: callback %s", name, c)
			}
		}
	}
}

func TestSenderRequests(t *testing.T) {
	for _, c := range []struct{ name, config, settings, script, want string }{
		{"the back-off doubles up to a second", "", "",
			"fault Produce,error=19,times=6; send a",
			"1005:[a] 1105:[a] 1305:[a] 1705:[a] 2505:[a] 3505:[a] 4505:[a]"},
		{"a retry takes time", "", "retry.backoff.ms=0", "fault Produce,error=19,once; send a",
			"1005:[a] 1006:[a]"},
		{"a new leader needs no back-off", "replicas=3", "", "stop A; send a", "1005:[a] 1005:[a]"},
		{"a batch that is not due goes along", "partitions=2", "linger.ms=100",
			"send a; wait 90ms; send b --partition 1", "1100:[a][b]"},
		{"max.request.size limits a request", "partitions=2", "max.request.size=100",
			"send a; send b --partition 1", "1005:[a] 1005:[b]"},
		{"a lack of memory ends the linger", "partitions=2", "linger.ms=100 buffer.memory=16384",
			"send a; send b --partition 1", "1000:[a] 1100:[b]"},
		{"a batch has room for its first record's worst case", "", "batch.size=1", "send a b c d",
			"1000:[a b c] 1005:[d]"},
		{"a fault acts once", "", "batch.size=1 linger.ms=500", "send a b c d --drop ack",
			"1000:[a b c] 1100:[a b c] 1500:[d]"},
		{"an old run stops lingering", "", "linger.ms=500", "send a; producer p", "1000:[a]"},
		{"a load does not drift", "", "linger.ms=0", "load 3/s; wait 1001ms; load 0",
			"1001:[n1] 1334:[n2] 1667:[n3] 2001:[n4]"},
	} {
		script := fmt.Sprintf("network.latency.ms=0 %s; producer p %s; send first; wait 1s; %s; wait 5s",
			c.config, c.settings, c.script)
		h := playSends(t, inKafkaMode(script))
		got := strings.Join(h.requests[1:], " ")
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
	}
}

func TestSenderOutcomes(t *testing.T) {
	for name, script := range map[string]string{
		"no metadata": `; kill A; send a; wait 59999ms; expect failed=; wait 1ms
			expect error=TimeoutException`,
		"over max.request.size": `; producer p max.request.size=86; send a bb; wait 1s
			expect log=a failed=bb error=RecordTooLargeException`,
		"over buffer.memory": `; producer p buffer.memory=85; send a; wait 1s
			expect error=RecordTooLargeException`,
		"no room for a batch": `; producer p buffer.memory=1000; send a; wait 1s
			expect error=IllegalArgumentException`,
		"over max.message.bytes": `max.message.bytes=69; send a; wait 1s; send bb; wait 1s
			expect error=RecordTooLargeException; send c; wait 1s; expect log=a,c`,
		"a fatal error": `; fault Produce,error=CLUSTER_AUTHORIZATION_FAILED,once; send a; wait 1s
			send b; wait 1s; expect failed=a,b error=ClusterAuthorizationException`,
		"a late producer id": `; fault InitProducerId,error=COORDINATOR_LOAD_IN_PROGRESS,times=3
			send a; wait 1s; expect log=a slowest-ack=300ms..400ms`,
		"no producer id": `; fault InitProducerId,error=INVALID_REQUEST,once; send a; wait 1s
			expect error=KafkaException`,
		"a crash after the write": `replicas=3; send a --crash-after page-cache; wait 40s
			expect leader=B log=a slowest-ack=30s..31s`,
		"sticky by bytes, headers included": `partitions=2; producer p batch.size=100
			send a; wait 1s; send b; wait 1s; send c; wait 1s; send d; wait 1s; send e; wait 1s
			expect log=a,b,e --partition 0; expect log=c,d --partition 1`,
		"sticky until no batch is part-filled": `partitions=2; producer p batch.size=100
			send a b c d e f g h i j; wait 1s; expect log=i,j --partition 1`,
		"a load takes the partitions in turn": `partitions=3; load 7/s --keys 6; wait 1s; load 0
			expect log=n1,n4,n7 --partition 0; expect log=n3,n6 --partition 2`,
		"a new run takes over the load in an outage": `replicas=3; producer p; load 10/s; wait 1s
			kill A; wait 1s; producer p acks=1; wait 18s; load 0
			expect acknowledged-count=200 log-count=200`,
		"an old run with acks=0 is flushed": `; producer p acks=0; send a; producer p; wait 1s
			expect log=a`,
	} {
		t.Run(name, func(t *testing.T) { playSends(t, inKafkaMode(script)) })
	}
}

func TestSenderCallsBackOnceWhateverHappens(t *testing.T) {
	testtier.Require(t, testtier.CI)
	settings := []string{"acks=1", "retries=2", "max.in.flight.requests.per.connection=1",
		"batch.size=100 buffer.memory=400 max.block.ms=300", "linger.ms=0 retry.backoff.ms=0", ""}
	faults := []string{"drop-request", "drop-response", "delay=300ms", "delay=2s", "error=6",
		"error=10", "error=19", "error=45", "error=59", "error=87"}
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		script := "replicas=2 partitions=3"
		for range 3 {
			script += fmt.Sprintf(`; producer p request.timeout.ms=500 delivery.timeout.ms=900 %s
				load 20/s; fault Produce,%s,every=%d; wait 2s`, settings[random.IntN(len(settings))],
				faults[random.IntN(len(faults))], 1+random.IntN(5))
		}
		// The first record afterwards may still meet a gap in the sequence.
		script += `; fault off; load 0; wait 5s; send k=a; wait 2s; send k=b; wait 2s
			expect error=NONE acknowledged-lost=`
		playSends(t, inKafkaMode(script))
	}
}
