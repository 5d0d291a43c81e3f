package sim_test

import (
	"errors"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
)

func TestACompactionCountsEverySegmentEvenIfThePowerFails(t *testing.T) {
	const segments = 50
	for _, crashAfter := range []string{"", "cleaned"} {
		c := started(t, sim.Config{Settings: meta.Settings{SegmentBytes: 100}})
		producer := newProducer(c, false)
		for range segments + 1 {
			send(t, c, producer, partition.AcksLeader, sim.Faults{})
		}
		before := c.Operations()
		if _, err := c.Leader().Compact(crashAfter); err != nil {
			t.Fatal(err)
		}
		if calls := (c.Operations() - before) / sim.FileOperations / segments; calls < 40 || calls > 90 {
			t.Errorf("crash after %q: %d calls for each segment, want about 70", crashAfter, calls)
		}
	}
}

func TestRecordsCountWhenTheyAreSentAndSkipped(t *testing.T) {
	const count = 10_000
	c := started(t, sim.Config{})
	producer, p := newProducer(c, true), c.Leader().Partition
	b, errBatch := producer.NextBatch(p, make([]batch.NewRecord, count))
	_, errSend := producer.SendBatch(producer.Adopt(b, 1), partition.AcksLeader, sim.Faults{})
	if err := errors.Join(errBatch, errSend); err != nil {
		t.Fatal(err)
	}
	resend := func() { producer.SendBatch(producer.Adopt(b, 1), partition.AcksLeader, sim.Faults{}) }
	fetchLast := func() { c.Fetch(p, event.Fetch{Offset: count - 1, MaxBytes: 1}) }
	for _, tc := range []struct {
		name string
		run  func()
		want int64
	}{
		{"a duplicate", resend, count},
		{"a fetch of the last record", fetchLast, count},
		{"an observer", func() { c.Unmetered(fetchLast) }, 0},
	} {
		before := c.Operations()
		tc.run()
		if got := c.Operations() - before; got < tc.want || got > tc.want*11/10 {
			t.Errorf("%s: %d operations, want about %d", tc.name, got, tc.want)
		}
	}
}

func TestFetchesThatEndTogetherStopReadingAtTheLimit(t *testing.T) {
	const size, limit = 300_000, 1_000_000
	c := started(t, sim.Config{MaxOperations: limit})
	producer, p := newProducer(c, false), c.Leader().Partition
	b, errBatch := producer.NextBatch(p, []batch.NewRecord{{Value: make([]byte, size)}})
	_, errSend := producer.SendBatch(producer.Adopt(b, 1), partition.AcksLeader, sim.Faults{})
	fetches := make([]*sim.Fetch, 100)
	for i := range fetches {
		fetches[i] = c.Fetch(p, event.Fetch{MinBytes: 2 * size, MaxBytes: 2 * size, MaxWaitMs: 1})
	}
	if err := errors.Join(errBatch, errSend, c.Wait(1)); err != nil {
		t.Fatal(err)
	}
	read := 0
	for _, f := range fetches {
		read += len(f.Batches)
	}
	if want := limit * sim.WaitedBytes / size; read != want {
		t.Errorf("%d fetches hold the batch, want %d", read, want)
	}
}
