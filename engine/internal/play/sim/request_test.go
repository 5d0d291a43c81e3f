package sim_test

import (
	"errors"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
)

// The tests of this package use step mode to carry their requests.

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
	r, sendErr := p.SendBatch(p.Adopt(b, acks), acks, f)
	if err = errors.Join(err, sendErr); err != nil {
		t.Fatal(err)
	}
	return r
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
