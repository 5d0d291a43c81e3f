package sim

import (
	"errors"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/partition"
)

func TestACompactionCountsEverySegmentEvenIfThePowerFails(t *testing.T) {
	const segments = 50
	for _, crashAfter := range []string{"", "cleaned"} {
		c := started(t, Config{Settings: meta.Settings{SegmentBytes: 100}})
		client := c.NewClient("p", false)
		for range segments + 1 {
			send(t, client, partition.AcksLeader, Faults{})
		}
		before := c.Operations()
		if _, err := c.Leader().Compact(crashAfter); err != nil {
			t.Fatal(err)
		}
		if calls := (c.Operations() - before) / fileOperations / segments; calls < 40 || calls > 90 {
			t.Errorf("crash after %q: %d calls for each segment, want about 70", crashAfter, calls)
		}
	}
}

func TestRecordsCountWhenTheyAreSentAndSkipped(t *testing.T) {
	const count = 10_000
	c := started(t, Config{})
	client, p := c.NewClient("p", true), c.Leader().Partition
	b, errBatch := client.NextBatch(p, make([]batch.NewRecord, count))
	_, errSend := client.Send(b, partition.AcksLeader, Faults{})
	if err := errors.Join(errBatch, errSend); err != nil {
		t.Fatal(err)
	}
	fetchLast := func() { c.Fetch(&Fetch{Partition: p, Offset: count - 1, MaxBytes: 1}) }
	for _, tc := range []struct {
		name string
		run  func()
		want int64
	}{
		{"a duplicate", func() { client.Send(b, partition.AcksLeader, Faults{}) }, count},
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
	c := started(t, Config{MaxOperations: limit})
	client, p := c.NewClient("p", false), c.Leader().Partition
	b, errBatch := client.NextBatch(p, []batch.NewRecord{{Value: make([]byte, size)}})
	_, errSend := client.Send(b, partition.AcksLeader, Faults{})
	fetches := make([]Fetch, 100)
	for i := range fetches {
		fetches[i] = Fetch{Partition: p, MinBytes: 2 * size, MaxBytes: 2 * size, MaxWaitMs: 1}
		c.Fetch(&fetches[i])
	}
	if err := errors.Join(errBatch, errSend, c.Wait(1)); err != nil {
		t.Fatal(err)
	}
	read := 0
	for _, f := range fetches {
		read += len(f.Batches)
	}
	if want := limit * waitedBytes / size; read != want {
		t.Errorf("%d fetches hold the batch, want %d", read, want)
	}
}
