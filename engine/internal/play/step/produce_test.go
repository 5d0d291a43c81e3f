package step_test

import (
	"errors"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
)

func started(t *testing.T, cfg sim.Config) *step.Cluster {
	t.Helper()
	c := step.New(cfg)
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	return c
}

func newProducer(c *step.Cluster, idempotent bool) *step.Producer {
	return c.NewProducer("p", partition.AcksLeader, idempotent)
}

func send(t *testing.T, c *step.Cluster, p *step.Producer, acks int16, f sim.Faults) *sim.Batch {
	t.Helper()
	b, err := p.NextBatch(c.Leader().Partition, []batch.NewRecord{{Value: []byte("v")}})
	r, sendErr := p.SendBatch(p.Adopt(b), acks, f)
	if err = errors.Join(err, sendErr); err != nil {
		t.Fatal(err)
	}
	return r
}

// stalled has a follower that the tests cut off.
var stalled = sim.Config{Settings: meta.Settings{Replicas: 2, ReplicaLagTimeMaxMs: 1 << 40}}

func TestAWaitingRequestTimesOutAfter30Seconds(t *testing.T) {
	c := started(t, stalled)
	c.Isolate(c.Nodes()[1], true)
	r := send(t, c, newProducer(c, true), partition.AcksAll, sim.Faults{})
	if c.Wait(29_999); r.State != event.Pending || r.Response != nil {
		t.Fatalf("before the deadline: %+v", r)
	}
	const year = 365 * 86_400_000
	if c.Wait(year); r.Response == nil || r.Result.Code != kerr.RequestTimedOut ||
		c.NowMs() != 29_999+year {
		t.Errorf("at %d: %+v", c.NowMs(), r)
	}
}

func TestACrashLosesAWaitingRequest(t *testing.T) {
	c := started(t, stalled)
	c.Isolate(c.Nodes()[1], true)
	r := send(t, c, newProducer(c, true), partition.AcksAll, sim.Faults{})
	if err := errors.Join(c.Leader().Crash(0), c.Leader().Start(), c.Rejoin(r.Node)); err != nil {
		t.Fatal(err)
	}
	if c.Wait(60_000); r.State != event.Lost || r.Response != nil {
		t.Errorf("%+v", r)
	}
}

func TestAClientClosesItsConnectionToAFormerLeader(t *testing.T) {
	var positions []int64
	c := started(t, sim.Config{Settings: meta.Settings{Replicas: 2}, Observe: func(e event.Event) {
		if sent, ok := e.What.(trace.FrameSent); ok {
			positions = append(positions, sent.Pos/sent.Size)
		}
	}})
	producer := newProducer(c, false)
	for _, id := range []int{0, 0, 1, 0} {
		if err := c.Elect(c.Nodes()[id].Replicas()[0], false); err != nil {
			t.Fatal(err)
		}
		send(t, c, producer, 1, sim.Faults{})
	}
	if want := []int64{0, 1, 0, 0}; !slices.Equal(positions, want) {
		t.Errorf("frames before each on its connection: %v, want %v", positions, want)
	}
}
