package sim

import (
	"errors"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
)

func started(t *testing.T, cfg Config) *Cluster {
	t.Helper()
	c := New(cfg)
	if err := c.Start(); err != nil {
		t.Fatal(err)
	}
	return c
}

func send(t *testing.T, c *Client, acks int16, f Faults) *Batch {
	t.Helper()
	b, err := c.NextBatch(c.cluster.Leader().Partition, []batch.NewRecord{{Value: []byte("v")}})
	r, sendErr := c.Send(b, acks, f)
	if err = errors.Join(err, sendErr); err != nil {
		t.Fatal(err)
	}
	return r
}

// stalled has a follower that the tests cut off.
var stalled = Config{Settings: meta.Settings{Replicas: 2, ReplicaLagTimeMaxMs: 1 << 40}}

func TestAWaitingRequestTimesOutAfter30Seconds(t *testing.T) {
	c := started(t, stalled)
	c.Nodes()[1].Isolate(true)
	r := send(t, c.NewClient("p", true), partition.AcksAll, Faults{})
	if c.Wait(29_999); r.State != Pending || r.Response != nil {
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
	r := send(t, c.NewClient("p", true), partition.AcksAll, Faults{})
	if err := errors.Join(c.Leader().Crash(0), c.Leader().Start(), c.Rejoin(r.Node)); err != nil {
		t.Fatal(err)
	}
	if c.Wait(60_000); r.State != Lost || r.Response != nil {
		t.Errorf("%+v", r)
	}
}

func TestWhatSurvivesACrashAfterEachStage(t *testing.T) {
	for _, skipSync := range []bool{false, true} {
		for _, roll := range []bool{false, true} {
			for stage := Receive; stage <= Answer; stage++ {
				cfg := Config{Settings: meta.Settings{SkipSync: skipSync}}
				if roll {
					cfg.Settings.SegmentBytes = 100 // the roll's sync must not count as the stage
				}
				c := started(t, cfg)
				client, node := c.NewClient("p", true), c.Leader()
				send(t, client, 1, Faults{})
				if err := node.Log().Flush(1); err != nil {
					t.Fatal(err)
				}
				r := send(t, client, 1, Faults{CrashAfter: stage})
				want := int64(1)
				if stage >= Sync && !skipSync {
					want = 2
				}
				offsets, err := node.Offsets()
				if err != nil || node.Up() || offsets.End != want ||
					(r.Response != nil) != (stage == Answer) {
					t.Errorf("skip sync %t, roll %t, stage %d: %+v, %v, response %x", skipSync, roll,
						stage, offsets, err, r.Response)
				}
			}
		}
	}
}

func TestADuplicateCrashesBeforeItsAnswerIfItSkipsTheStage(t *testing.T) {
	c := started(t, Config{})
	client := c.NewClient("p", true)
	send(t, client, 1, Faults{})
	clear(client.Sequences)
	r := send(t, client, 1, Faults{CrashAfter: PageCache})
	if c.Leader().Up() || r.State != Lost || r.Verdict() != "DUPLICATE" {
		t.Errorf("%+v", r)
	}
}

func TestAClientClosesItsConnectionToAFormerLeader(t *testing.T) {
	var positions []int64
	c := started(t, Config{Settings: meta.Settings{Replicas: 2}, Observe: func(e Event) {
		if sent, ok := e.Event.(trace.FrameSent); ok {
			positions = append(positions, sent.Pos/sent.Size)
		}
	}})
	client := c.NewClient("p", false)
	for _, id := range []int{0, 0, 1, 0} {
		if err := c.Elect(c.Nodes()[id].Replicas()[0], false); err != nil {
			t.Fatal(err)
		}
		send(t, client, 1, Faults{})
	}
	if want := []int64{0, 1, 0, 0}; !slices.Equal(positions, want) {
		t.Errorf("frames before each on its connection: %v, want %v", positions, want)
	}
}
