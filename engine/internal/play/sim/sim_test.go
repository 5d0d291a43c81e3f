package sim

import (
	"errors"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

func started(t *testing.T, cfg Config) *Cluster {
	t.Helper()
	c := New(cfg)
	if err := c.Leader().Start(); err != nil {
		t.Fatal(err)
	}
	return c
}

func send(t *testing.T, c *Client, acks int16, f Faults) *Request {
	t.Helper()
	b, err := c.NextBatch([]batch.NewRecord{{Value: []byte("v")}})
	r, sendErr := c.Send(b, acks, f)
	if err = errors.Join(err, sendErr); err != nil {
		t.Fatal(err)
	}
	return r
}

// stalled is a follower that never fetches.
type stalled struct{}

func (stalled) End() int64   { return 0 }
func (stalled) Enough() bool { return true }

func TestAWaitingRequestTimesOutAfter30Seconds(t *testing.T) {
	c := started(t, Config{Replicas: stalled{}})
	r := send(t, c.NewClient(true), partition.AcksAll, Faults{})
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
	c := started(t, Config{Replicas: stalled{}})
	r := send(t, c.NewClient(true), partition.AcksAll, Faults{})
	if err := errors.Join(c.Leader().Crash(0), c.Leader().Start()); err != nil {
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
				cfg := Config{SkipSync: skipSync}
				if roll {
					cfg.Partition.SegmentBytes = 100 // the roll's sync must not count as the stage
				}
				c := started(t, cfg)
				client, node := c.NewClient(true), c.Leader()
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
	client := c.NewClient(true)
	send(t, client, 1, Faults{})
	client.Producer.BaseSequence = 0
	r := send(t, client, 1, Faults{CrashAfter: PageCache})
	if c.Leader().Up() || r.State != Lost || r.Verdict() != "DUPLICATE" {
		t.Errorf("%+v", r)
	}
}
