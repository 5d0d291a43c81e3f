package kafka

import (
	"errors"
	"fmt"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
	"kaenlog/engine/wire"
)

func started(t *testing.T, cfg sim.Config) *Cluster {
	t.Helper()
	c := New(cfg)
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	return c
}

// trio is three brokers in Kafka mode that have replicated one record.
type trio struct {
	*Cluster
	t       *testing.T
	p       *meta.Partition
	a, b, c *Broker
	events  int
}

func newTrio(t *testing.T) *trio {
	k := &trio{t: t}
	k.Cluster = started(t, sim.Config{Observe: func(event.Event) { k.events++ },
		Settings: meta.Settings{KafkaMode: true, Replicas: 3, MinISR: 2, ELRVersion: 1, SkipSync: true,
			NetworkLatencyMs: 1, BrokerSessionMs: 9000, BrokerHeartbeatMs: 2000}})
	k.p, k.a, k.b, k.c = k.Leader().Partition, k.Brokers()[0], k.Brokers()[1], k.Brokers()[2]
	k.after(k.write(), 1000, "A/0 A,B,C 1/1 1/1 1/1")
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

// after waits, and checks leader/epoch, the ISR, and each replica's high watermark/log end.
func (k *trio) after(err error, waitMs int64, want string) {
	k.t.Helper()
	err = errors.Join(err, k.Wait(waitMs))
	got := fmt.Sprintf("%v/%d %v", k.p.Leader, k.p.Epoch, k.p.ISR)
	for _, n := range k.Brokers() {
		o, _ := n.Replica(k.p).Offsets()
		got += fmt.Sprintf(" %d/%d", o.HighWatermark, o.End)
	}
	if err != nil || got != want {
		k.t.Fatalf("got %s and %v, want %s", got, err, want)
	}
}

func TestThePageCacheSurvivesAKillAndIsWrittenBack(t *testing.T) {
	k := newTrio(t)
	k.after(errors.Join(k.b.Kill(), k.c.Kill()), 28_000, "A/0 A 1/1 0/1 0/1")
	k.after(k.b.Crash(0), 2000, "A/0 A 1/1 0/0 0/1")
	k.after(errors.Join(k.a.Crash(0), k.c.Crash(0)), 0, "A/0 A 1/1 0/0 0/1")
}

func TestARestartedBrokerServesOnlyAfterItsOldSession(t *testing.T) {
	k := newTrio(t)
	k.after(errors.Join(k.a.Kill(), k.a.Restart(true)), 7000, "A/0 A,B,C 0/0 1/1 1/1")
	early := k.a.Serving()
	if k.after(nil, 5000, "B/1 A,B,C 1/1 1/1 1/1"); early || !k.a.Serving() {
		t.Errorf("serving: %v, then %v", early, k.a.Serving())
	}
}

func TestACutOffLeaderDoesNotKnowOfItsSuccessor(t *testing.T) {
	k := newTrio(t)
	k.a.CutOff()
	k.after(k.write(), 60_000, "B/1 B,C 1/2 1/1 1/1")
	if l := k.a.Replica(k.p).Known(); l.Leader != k.a.ID || l.ISR.Len() != 3 {
		t.Errorf("A knows %+v", l)
	}
	k.a.Heal()
	k.after(nil, 100, "B/1 A,B,C 1/1 1/1 1/1")
}

func TestAnISRChangeWaitsForTheController(t *testing.T) {
	k := newTrio(t)
	k.c.Isolate()
	k.CrashController()
	k.after(k.write(), 60_000, "A/0 A,B,C 1/2 1/2 1/1")
	k.after(k.RestartController(), 1000, "A/0 A,B 2/2 2/2 1/1")
}

func TestAControlledShutdownWaitsForTheController(t *testing.T) {
	k := newTrio(t)
	k.after(k.a.Restart(false), 0, "B/1 B,C 1/1 1/1 1/1")
	k.after(nil, 1100, "B/1 A,B,C 1/1 1/1 1/1")
	k.CrashController()
	k.after(k.b.Shutdown(), 299_999, "B/1 A,B,C 1/1 1/1 1/1")
	waited := k.b.Stopping()
	if k.after(nil, 1, "B/1 A,B,C 1/1 1/1 1/1"); !waited || k.b.Up() {
		t.Errorf("waited: %v; still up: %v", waited, k.b.Up())
	}
}

func TestAQuietClusterLeavesNoEvents(t *testing.T) {
	k := newTrio(t)
	k.after(k.c.Kill(), 60_000, "A/0 A,B 1/1 1/1 0/1")
	k.events = 0
	if k.after(nil, 3_600_000, "A/0 A,B 1/1 1/1 0/1"); k.events != 1 {
		t.Errorf("%d events, want only Paused", k.events)
	}
}
