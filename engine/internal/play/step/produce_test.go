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

// twoBrokers returns a running cluster whose follower never leaves the ISR.
func twoBrokers(t *testing.T, observe func(event.Event)) *step.Cluster {
	t.Helper()
	settings := meta.Settings{Replicas: 2, ReplicaLagTimeMaxMs: 1 << 40}
	c := step.New(sim.Config{Settings: settings, Observe: observe})
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	return c
}

func sendOne(t *testing.T, c *step.Cluster, p *step.Producer) *sim.Batch {
	t.Helper()
	queued := p.Queue([]batch.NewRecord{{Value: []byte("v")}}, c.Metadata().Topic(sim.Topic), nil)
	sent, err := p.Dispatch(queued, step.Batching{}, sim.Faults{})
	if err != nil {
		t.Fatal(err)
	}
	return sent[0]
}

func TestAWaitingRequestTimesOutAfter30Seconds(t *testing.T) {
	c := twoBrokers(t, nil)
	c.Isolate(c.Nodes()[1], true)
	r := sendOne(t, c, c.NewProducer("p", partition.AcksAll, true))
	if err := c.Wait(29_999); err != nil {
		t.Fatal(err)
	}
	if r.State != event.Pending || r.Response != nil {
		t.Fatalf("before the deadline: %+v", r)
	}
	const year = 365 * 86_400_000
	if err := c.Wait(year); err != nil {
		t.Fatal(err)
	}
	if r.Response == nil || r.Result.Code != kerr.RequestTimedOut ||
		c.NowMs() != 29_999+year {
		t.Errorf("at %d: %+v", c.NowMs(), r)
	}
}

func TestACrashLosesAWaitingRequest(t *testing.T) {
	c := twoBrokers(t, nil)
	c.Isolate(c.Nodes()[1], true)
	r := sendOne(t, c, c.NewProducer("p", partition.AcksAll, true))
	if err := errors.Join(c.Leader().Crash(0), c.Leader().Start(), c.Rejoin(r.Node)); err != nil {
		t.Fatal(err)
	}
	if err := c.Wait(60_000); err != nil {
		t.Fatal(err)
	}
	if r.State != event.Lost || r.Response != nil {
		t.Errorf("%+v", r)
	}
}

func TestAClientClosesItsConnectionToAFormerLeader(t *testing.T) {
	var positions []int64
	c := twoBrokers(t, func(e event.Event) {
		if sent, ok := e.What.(trace.FrameSent); ok {
			positions = append(positions, sent.Pos/sent.Size)
		}
	})
	producer := c.NewProducer("p", partition.AcksLeader, false)
	for _, id := range []int{0, 0, 1, 0} {
		if err := c.Elect(c.Nodes()[id].Replicas()[0], false); err != nil {
			t.Fatal(err)
		}
		sendOne(t, c, producer)
	}
	if want := []int64{0, 1, 0, 0}; !slices.Equal(positions, want) {
		t.Errorf("frames before each on its connection: %v, want %v", positions, want)
	}
}
