package kafka

import (
	"errors"
	"fmt"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
)

func startCluster(t *testing.T, cfg sim.Config) *Cluster {
	t.Helper()
	c := New(cfg)
	must(t, c.Start())
	return c
}

func addFault(t *testing.T, c *Cluster, text string) {
	t.Helper()
	rule, refusal := fault.Parse(text, fault.Simulated)
	if refusal != nil {
		t.Fatal(refusal.EN)
	}
	c.AddFault(rule)
}

// must ends the test after a failure of the simulation.
func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// trio is three brokers that have replicated one record.
type trio struct {
	*Cluster
	t       *testing.T
	p       *meta.Partition
	a, b, c *Broker
	events  int
}

func newTrio(t *testing.T) *trio {
	k := &trio{t: t}
	settings := meta.Settings{
		KafkaMode:         true,
		Replicas:          3,
		MinISR:            2,
		ELRVersion:        1,
		SkipSync:          true,
		NetworkLatencyMs:  1,
		BrokerSessionMs:   9000,
		BrokerHeartbeatMs: 2000,
	}
	countEvent := func(event.Event) { k.events++ }
	k.Cluster = startCluster(t, sim.Config{Settings: settings, Observe: countEvent})
	k.p = k.Leader().Partition
	k.a = k.brokers[0]
	k.b = k.brokers[1]
	k.c = k.brokers[2]
	must(t, k.write())
	k.expectAfter(1000, "A/0 A,B,C 1/1 1/1 1/1")
	return k
}

// write appends a record at the leader, without a connection or any latency.
func (k *trio) write() error {
	till := k.clients.StartProducer(event.ProducerStarted{Name: "till"})
	records, err := till.NextBatch(k.p, []batch.NewRecord{{Value: []byte("v")}})
	leader := k.LeaderOf(k.p).Node
	batches := []sim.Outgoing{{Partition: k.p, Records: records}}
	r := till.NewRequest(leader, batches, wire.ProduceRequest{Acks: partition.AcksLeader})
	r.OnResponse = func([]byte) {}
	return errors.Join(err, leader.NewStream().Receive(r), k.Poll())
}

// expectAfter waits, and checks leader/epoch, the ISR, and each replica's high watermark/log end.
func (k *trio) expectAfter(waitMs int64, want string) {
	k.t.Helper()
	must(k.t, k.Wait(waitMs))
	got := fmt.Sprintf("%v/%d %v", k.p.Leader, k.p.Epoch, k.p.ISR)
	for _, b := range k.Brokers() {
		o, _ := b.Replica(k.p).Offsets()
		got += fmt.Sprintf(" %d/%d", o.HighWatermark, o.End)
	}
	if got != want {
		k.t.Fatalf("got %s, want %s", got, want)
	}
}

func TestThePageCacheSurvivesAKillAndIsWrittenBack(t *testing.T) {
	k := newTrio(t)
	must(t, k.b.Kill())
	must(t, k.c.Kill())
	k.expectAfter(28_000, "A/0 A 1/1 0/1 0/1")
	must(t, k.b.Crash(0))
	k.expectAfter(2000, "A/0 A 1/1 0/0 0/1")
	must(t, k.a.Crash(0))
	must(t, k.c.Crash(0))
	k.expectAfter(0, "A/0 A 1/1 0/0 0/1")
}

func TestARestartedBrokerServesOnlyAfterItsOldSession(t *testing.T) {
	k := newTrio(t)
	must(t, k.a.Kill())
	must(t, k.a.Restart(true))
	k.expectAfter(7000, "A/0 A,B,C 0/0 1/1 1/1")
	servedEarly := k.a.Serving()
	k.expectAfter(5000, "B/1 A,B,C 1/1 1/1 1/1")
	if servedEarly || !k.a.Serving() {
		t.Errorf("serving: %v, then %v", servedEarly, k.a.Serving())
	}
}

func TestACutOffLeaderDoesNotKnowOfItsSuccessor(t *testing.T) {
	k := newTrio(t)
	k.a.CutOff()
	must(t, k.write())
	k.expectAfter(60_000, "B/1 B,C 1/2 1/1 1/1")
	l := k.a.Replica(k.p).Known()
	if l.Leader != k.a.ID || l.ISR.Len() != 3 {
		t.Errorf("A knows %+v", l)
	}
	k.a.Heal()
	k.expectAfter(100, "B/1 A,B,C 1/1 1/1 1/1")
}

func TestAnISRChangeWaitsForTheController(t *testing.T) {
	k := newTrio(t)
	k.c.Isolate()
	k.CrashController()
	must(t, k.write())
	k.expectAfter(60_000, "A/0 A,B,C 1/2 1/2 1/1")
	must(t, k.RestartController())
	k.expectAfter(1000, "A/0 A,B 2/2 2/2 1/1")
}

func TestAControlledShutdownWaitsForTheController(t *testing.T) {
	k := newTrio(t)
	must(t, k.a.Restart(false))
	k.expectAfter(0, "B/1 B,C 1/1 1/1 1/1")
	k.expectAfter(1100, "B/1 A,B,C 1/1 1/1 1/1")
	k.CrashController()
	must(t, k.b.Shutdown())
	k.expectAfter(299_999, "B/1 A,B,C 1/1 1/1 1/1")
	waited := k.b.Stopping()
	k.expectAfter(1, "B/1 A,B,C 1/1 1/1 1/1")
	if !waited || k.b.Up() {
		t.Errorf("waited: %v; still up: %v", waited, k.b.Up())
	}
}

func TestAQuietClusterLeavesNoEvents(t *testing.T) {
	k := newTrio(t)
	must(t, k.c.Kill())
	k.expectAfter(60_000, "A/0 A,B 1/1 1/1 0/1")
	k.events = 0
	k.expectAfter(3_600_000, "A/0 A,B 1/1 1/1 0/1")
	if k.events != 1 {
		t.Errorf("%d events, want only Paused", k.events)
	}
}
