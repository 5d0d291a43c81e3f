package broker

import (
	"bytes"
	"errors"
	"slices"
	"sync"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/wire"
)

type followers struct {
	end    int64
	tooFew bool
}

func (f *followers) End() int64   { return f.end }
func (f *followers) Enough() bool { return !f.tooFew }

type fixture struct {
	*Broker
	t     *testing.T
	nowMs int64
	disk  *crashfs.FS
	log   *partition.Partition

	mu   sync.Mutex
	done []*request.Produce
}

const batchBytes = 69 // of one record with the value "v"

func open(t *testing.T, skipSync bool, replicas Replicas) *fixture {
	f := &fixture{t: t, disk: crashfs.New()}
	f.Broker = New(Config{NowMs: func() int64 { return f.nowMs }, SkipSync: skipSync})
	var err error
	f.log, err = f.Open(vfs.FromHackpad(f.disk, vfs.Options{Durable: true}), "t-0",
		partition.Config{Config: segment.Config{SegmentBytes: 2 * batchBytes}}, replicas)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// produce sends one batch to each of the partitions, or to the one that exists.
func (f *fixture) produce(acks int16, to ...request.Partition) *request.Produce {
	b, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: []byte("v")}})
	if to == nil {
		to = []request.Partition{{}}
	}
	body := &wire.ProduceRequest{Acks: acks, TimeoutMs: 1000}
	for _, id := range to {
		body.Topics = append(body.Topics, wire.ProduceTopic{ID: id.Topic,
			Partitions: []wire.ProducePartition{{Index: id.Index, Records: b}}})
	}
	header := wire.AppendRequestHeader(nil,
		wire.RequestHeader{APIKey: wire.APIProduce, APIVersion: wire.ProduceVersion}, 2)
	frame := wire.AppendFrame(nil, wire.AppendProduceRequest(header, body))
	req, err := request.NewReader(bytes.NewReader(frame), nil).Next()
	if err != nil {
		f.t.Fatal(err)
	}
	f.Produce(req, func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.done = append(f.done, req)
	})
	return req
}

func (f *fixture) wantDone(want ...*request.Produce) {
	f.t.Helper()
	if !slices.Equal(f.done, want) {
		f.t.Fatalf("completed %v, want %v", f.done, want)
	}
	f.done = nil
}

func TestAcksAllSucceedsAtOnceWithoutFollowers(t *testing.T) {
	f := open(t, false, nil)
	req := f.produce(partition.AcksAll)
	f.wantDone(req)
	if e := req.Entries[0]; e.Err != nil || f.log.HighWatermark() != 1 {
		t.Errorf("%+v, high watermark %d", e, f.log.HighWatermark())
	}
}

func TestAcksAllWaitsForTheFollowersOrItsTimeout(t *testing.T) {
	replicas := &followers{}
	f := open(t, false, replicas)
	first := f.produce(partition.AcksAll)
	f.nowMs = 500
	second, third := f.produce(partition.AcksAll), f.produce(partition.AcksAll)
	f.wantDone(f.produce(partition.AcksLeader))
	if deadline, _ := f.NextDeadline(); deadline != 1000 || f.log.HighWatermark() != 0 {
		t.Fatalf("deadline %d, high watermark %d", deadline, f.log.HighWatermark())
	}
	replicas.end = 1
	f.Poll()
	f.wantDone(first)
	*replicas = followers{end: 2, tooFew: true}
	f.nowMs = 1499
	f.Poll()
	f.wantDone(second)
	f.nowMs = 1500
	f.Poll()
	f.wantDone(third)
	for req, want := range map[*request.Produce]kerr.Code{first: kerr.None,
		second: kerr.NotEnoughReplicasAfterAppend, third: kerr.RequestTimedOut} {
		if got := kerr.CodeOf(req.Entries[0].Err); got != want {
			t.Errorf("got %v, want %v", got, want)
		}
	}
	if _, waits := f.NextDeadline(); waits || f.log.LogEnd() != 4 {
		t.Errorf("still waiting: %t, log end %d", waits, f.log.LogEnd())
	}
}

func TestConcurrentRequestsEachCompleteOnce(t *testing.T) {
	f := open(t, false, &followers{end: 1000})
	var wg sync.WaitGroup
	for range 50 {
		wg.Go(func() { f.produce(partition.AcksAll) })
		wg.Go(f.Poll)
	}
	wg.Wait()
	offsets := map[int64]bool{}
	for _, req := range f.done {
		offsets[req.Entries[0].Base] = true
	}
	if len(f.done) != 50 || len(offsets) != 50 || f.log.HighWatermark() != 50 {
		t.Errorf("%d completions at %d offsets", len(f.done), len(offsets))
	}
}

func TestEachEntryHasItsOwnOutcome(t *testing.T) {
	f := open(t, false, nil)
	entries := f.produce(1, request.Partition{Index: 1}, request.Partition{},
		request.Partition{Topic: [16]byte{1}}).Entries
	entries = append(entries, f.produce(1, request.Partition{}, request.Partition{}).Entries...)
	for i, want := range []error{partition.ErrUnknownPartition, nil, partition.ErrUnknownTopic,
		partition.ErrTwice, partition.ErrTwice} {
		if !errors.Is(entries[i].Err, want) {
			t.Errorf("entry %d: got %v, want %v", i, entries[i].Err, want)
		}
	}
}

func TestSkipSyncPublishesUnsyncedBatchesUntilClose(t *testing.T) {
	f := open(t, true, nil)
	f.produce(1)
	if f.log.HighWatermark() != 1 || len(f.disk.Pending()) != 1 {
		t.Fatalf("high watermark %d, unsynced %v", f.log.HighWatermark(), f.disk.Pending())
	}
	if err := f.Close(); err != nil || len(f.disk.Pending()) != 0 {
		t.Errorf("%v, unsynced %v", err, f.disk.Pending())
	}
}
