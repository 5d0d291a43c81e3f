package sim_test

import (
	"errors"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
)

func started(t *testing.T, cfg sim.Config) *sim.Cluster {
	t.Helper()
	c := sim.New(cfg)
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	return c
}

func newProducer(c *sim.Cluster, idempotent bool) *client.Producer {
	return client.PoolOf(c).NewProducer("p", partition.AcksLeader, idempotent)
}

func send(t *testing.T, c *sim.Cluster, p *client.Producer, acks int16, f sim.Faults) *sim.Batch {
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
	c.Nodes()[1].Isolate(true)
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
	c.Nodes()[1].Isolate(true)
	r := send(t, c, newProducer(c, true), partition.AcksAll, sim.Faults{})
	if err := errors.Join(c.Leader().Crash(0), c.Leader().Start(), c.Rejoin(r.Node)); err != nil {
		t.Fatal(err)
	}
	if c.Wait(60_000); r.State != event.Lost || r.Response != nil {
		t.Errorf("%+v", r)
	}
}

func TestWhatSurvivesACrashAfterEachStage(t *testing.T) {
	for _, skipSync := range []bool{false, true} {
		for _, roll := range []bool{false, true} {
			for stage := event.Receive; stage <= event.Answer; stage++ {
				cfg := sim.Config{Settings: meta.Settings{SkipSync: skipSync}}
				if roll {
					cfg.Settings.SegmentBytes = 100 // the roll's sync must not count as the stage
				}
				c := started(t, cfg)
				producer, node := newProducer(c, true), c.Leader()
				send(t, c, producer, 1, sim.Faults{})
				if err := node.Log().Flush(1); err != nil {
					t.Fatal(err)
				}
				r := send(t, c, producer, 1, sim.Faults{CrashAfter: stage})
				want := int64(1)
				if stage >= event.Sync && !skipSync {
					want = 2
				}
				offsets, err := node.Offsets()
				if err != nil || node.Up() || offsets.End != want ||
					(r.Response != nil) != (stage == event.Answer) {
					t.Errorf("skip sync %t, roll %t, stage %d: %+v, %v, response %x", skipSync, roll,
						stage, offsets, err, r.Response)
				}
			}
		}
	}
}

func TestADuplicateCrashesBeforeItsAnswerIfItSkipsTheStage(t *testing.T) {
	c := started(t, sim.Config{})
	producer := newProducer(c, true)
	first := send(t, c, producer, 1, sim.Faults{})
	r, err := producer.SendBatch(first.Outgoing, 1, sim.Faults{CrashAfter: event.PageCache})
	if err != nil || c.Leader().Up() || r.State != event.Lost || r.Verdict() != "DUPLICATE" {
		t.Errorf("%+v, %v", r, err)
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
