package kafka

import (
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// rawClient has one connection to broker A. It notes what it receives as "WHAT@MS".
type rawClient struct {
	*Cluster
	t        *testing.T
	a        *Broker
	till     *client.Producer
	conn     *connection
	received []string
	ended    []event.State
}

// newRawClient returns at 10 ms, with a connection that is ready.
func newRawClient(t *testing.T, rules ...string) *rawClient {
	c := &rawClient{t: t}
	settings := meta.Defaults(meta.KafkaScenario)
	settings.Replicas = 2
	observe := func(e event.Event) {
		if ended, ok := e.What.(event.ProduceEnded); ok {
			c.ended = append(c.ended, ended.State)
		}
	}
	c.Cluster = startCluster(t, sim.Config{Settings: settings, Observe: observe})
	c.a = c.Brokers()[0]
	c.till = c.clients.StartProducer(event.ProducerStarted{Name: "till"})
	for _, text := range rules {
		addFault(t, c.Cluster, text)
	}
	c.connect()
	c.expectAfter(10, "ready@2")
	return c
}

func (c *rawClient) note(what any) {
	c.received = append(c.received, fmt.Sprint(what, "@", c.NowMs()))
}

func (c *rawClient) connect() {
	names := map[event.Break]string{
		event.Unbroken:       "ready",
		event.Reset:          "reset",
		event.ConnectRefused: "refused",
	}
	c.conn = c.dial(c.till.Actor(), c.a, func(state event.Break) { c.note(names[state]) })
}

// produce sends a record to each partition in the cluster.
func (c *rawClient) produce(acks int16, f sim.Faults) *produceCall {
	data, err := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: []byte("v")}})
	must(c.t, err)
	var batches []sim.Outgoing
	for _, p := range c.Metadata().Partitions() {
		batches = append(batches, sim.Outgoing{Partition: p, Records: data})
	}
	r := newProduceCall(c.till, c.a, batches, acks, 500, f)
	c.conn.send(&r.call, func() {
		for _, b := range r.produce.Batches {
			if b.Result.Code != kerr.None {
				c.note(b.Result.Code)
			} else {
				c.note(b.Result.BaseOffset)
			}
		}
	})
	return r
}

// expectAfter waits, and checks what the client has received since the last check.
func (c *rawClient) expectAfter(waitMs int64, want string) {
	c.t.Helper()
	must(c.t, c.Wait(waitMs))
	got := strings.Join(c.received, " ")
	if got != want {
		c.t.Fatalf("got %q, want %q", got, want)
	}
	c.received = nil
}

func TestFaultsOfTwoPipelinedRequests(t *testing.T) {
	tests := []struct {
		rules  string
		first  sim.Faults
		acks   int16
		want   string
		stored int64
	}{
		{"", sim.Faults{}, 1, "0@12 1@12", 2},
		{"", sim.Faults{}, 0, "", 2},
		{"", sim.Faults{DropRequest: true}, 1, "reset@12", 0},
		{"", sim.Faults{DropAck: true}, 1, "reset@12", 1},
		{"", sim.Faults{CrashAfter: event.PageCache}, 1, "", 0},
		{"", sim.Faults{CrashAfter: event.Answer}, 1, "0@12", 0},
		{"", sim.Faults{CrashAfter: event.Answer}, -1, "0@14", 0},
		{"Produce,drop-request,after=1", sim.Faults{}, 1, "0@12 reset@12", 1},
		{"Produce,drop-response,client=till", sim.Faults{}, 0, "reset@12", 1},
		{"Produce,drop-response,client=other", sim.Faults{}, 1, "0@12 1@12", 2},
		{"Produce,delay=100ms,once Produce,delay=20ms", sim.Faults{}, 1, "0@132 1@152", 2},
		{"Produce,delay=100ms Produce,drop-request", sim.Faults{}, 1, "reset@112", 0},
		{"Produce,error=2,once", sim.Faults{}, 1, "CORRUPT_MESSAGE@12 0@12", 1},
		{"Produce,error=2,once", sim.Faults{}, 0, "reset@12", 0},
	}
	for _, test := range tests {
		t.Run(test.rules, func(t *testing.T) {
			c := newRawClient(t, strings.Fields(test.rules)...)
			c.produce(test.acks, test.first)
			c.produce(test.acks, sim.Faults{})
			c.expectAfter(1000, test.want)
			o, err := c.Leader().Offsets()
			if o.End != test.stored || err != nil {
				t.Errorf("the log ends at %d, %v", o.End, err)
			}
		})
	}
}

func TestARuleFailsOnlyItsTopicUntilItIsLifted(t *testing.T) {
	c := newRawClient(t, "Produce,topic=tips,error=2")
	_, err := c.CreateTopic("tips", 1, nil)
	must(t, err)
	c.produce(1, sim.Faults{})
	c.expectAfter(10, "0@12 CORRUPT_MESSAGE@12")
	c.LiftFaults()
	c.produce(1, sim.Faults{})
	c.expectAfter(10, "1@22 0@22")
}

func TestAWaitingRequestHoldsUpTheNext(t *testing.T) {
	c := newRawClient(t)
	c.Brokers()[1].Isolate()
	c.produce(-1, sim.Faults{})
	c.produce(1, sim.Faults{})
	c.produce(-1, sim.Faults{})
	c.expectAfter(590, "REQUEST_TIMED_OUT@512 1@512")
	must(t, c.a.Kill())
	c.expectAfter(10, "reset@601")
	if len(c.ended) != 2 || c.ended[0] != event.Done || c.ended[1] != event.Lost {
		t.Errorf("the waiting requests ended as %v", c.ended)
	}
	c.connect()
	c.expectAfter(10, "refused@612")
}

func TestAMachineIsSilentUntilItsPowerIsBack(t *testing.T) {
	c := newRawClient(t, "Produce,delay=100ms")
	c.produce(1, sim.Faults{})
	c.expectAfter(10, "")
	must(t, c.a.Crash(0))
	c.expectAfter(19_980, "")
	c.connect()
	c.expectAfter(4000, "")
	must(t, c.a.Restart(false))
	c.expectAfter(5000, "reset@24001 ready@27002")
}

func TestAFormerLeaderNamesTheNewOne(t *testing.T) {
	c := newRawClient(t)
	must(t, c.a.Shutdown())
	c.expectAfter(10, "")
	r := c.produce(1, sim.Faults{})
	c.expectAfter(10, "NOT_LEADER_OR_FOLLOWER@22")
	hint := r.hints[0]
	if hint != (leaderAndEpoch{broker: c.Brokers()[1], epoch: 1}) {
		t.Errorf("got %+v", hint)
	}
}

func TestWhatWasSentBeforeACloseStillArrives(t *testing.T) {
	c := newRawClient(t)
	r := c.produce(1, sim.Faults{})
	c.conn.close()
	c.expectAfter(10, "")
	if r.produce.State != event.Done {
		t.Errorf("got %+v", r)
	}
}
