package broker

import (
	"bytes"
	"errors"
	"slices"
	"sync"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/wire"
)

type fixture struct {
	*Broker
	t     *testing.T
	nowMs int64
	disk  *crashfs.FS
	log   *partition.Partition

	events *trace.Recorder

	mu   sync.Mutex
	done []*request.Produce
}

const batchBytes = 69 // of one record with the value "v"

// open starts broker A with the topic t, whose id is zero. A second broker exists only in the
// metadata: see followerHas.
func open(t *testing.T, s meta.Settings) *fixture { return openWithID(t, s, [16]byte{}) }

func openWithID(t *testing.T, s meta.Settings, topicID [16]byte) *fixture {
	f := &fixture{t: t, disk: crashfs.New(), events: &trace.Recorder{}}
	s.SegmentBytes = 2 * batchBytes
	cluster := meta.NewCluster(s)
	topic, err := cluster.NewTopic("t", cluster.Settings.Partitions, nil, 0)
	must(t, err)
	topic.ID = topicID
	cluster.Add(topic)
	f.Broker = New(Config{Metadata: cluster, FS: durable(f.disk),
		NowMs: func() int64 { return f.nowMs }, Alive: func(replica.ID) bool { return true },
		Trace: func(*meta.Partition) trace.Sink { return f.events }})
	must(t, f.Start())
	for _, p := range f.Partitions() {
		must(t, p.ApplyRole(p.Leadership))
	}
	f.log = f.Partitions()[0].Log
	return f
}

var alone, replicated = meta.Settings{}, meta.Settings{Replicas: 2}

func durable(disk *crashfs.FS) vfs.FS { return vfs.FromHackpad(disk, vfs.Options{Durable: true}) }

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// followerHas has broker B fetch from a partition's offset.
func (f *fixture) followerHas(index int, end int64) {
	p := f.Partitions()[index]
	res, _ := p.ServeFollower(replica.Fetch{From: 1, LeaderEpoch: p.Epoch, Offset: end,
		LastEpoch: NoEpoch})
	must(f.t, errors.Join(res.Err, f.Poll()))
}

// waits reports whether a fetch has to wait. The function that it returns reports whether it still
// does after a Poll.
func (f *fixture) waits(req *Fetch) (bool, func() bool) {
	done := false
	req.MaxWaitMs = 500
	f.Await(req, func() { done = true })
	return !done, func() bool {
		must(f.t, f.Poll())
		return !done
	}
}

// produce sends one batch to each of the partitions, or to the one that exists.
func (f *fixture) produce(acks int16, to ...request.Partition) *request.Produce {
	b, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: []byte("v")}})
	if to == nil {
		to = []request.Partition{{}}
	}
	return f.receive(produceFrame(acks, b, to...))
}

// produceFrame encodes a request with the same batch for each of the partitions.
func produceFrame(acks int16, b []byte, to ...request.Partition) []byte {
	body := &wire.ProduceRequest{Acks: acks, TimeoutMs: 1000}
	for _, id := range to {
		body.Topics = append(body.Topics, wire.ProduceTopic{ID: id.Topic,
			Partitions: []wire.ProducePartition{{Index: id.Index, Records: b}}})
	}
	header := wire.AppendRequestHeader(nil,
		wire.RequestHeader{APIKey: wire.APIProduce, APIVersion: wire.ProduceVersion}, 2)
	return wire.AppendFrame(nil, wire.AppendProduceRequest(header, body))
}

// receive passes a frame's request to the broker.
func (f *fixture) receive(frame []byte) *request.Produce {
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
	f := open(t, alone)
	req := f.produce(partition.AcksAll)
	f.wantDone(req)
	if e := req.Entries[0]; e.Err != nil || f.log.HighWatermark() != 1 {
		t.Errorf("%+v, high watermark %d", e, f.log.HighWatermark())
	}
}

func TestAcksAllWaitsForTheFollowersOrItsTimeout(t *testing.T) {
	f := open(t, replicated)
	first := f.produce(partition.AcksAll)
	f.nowMs = 500
	second, third := f.produce(partition.AcksAll), f.produce(partition.AcksAll)
	f.wantDone(f.produce(partition.AcksLeader))
	if deadline, _ := f.NextDeadline(); deadline != 1000 || f.log.HighWatermark() != 0 {
		t.Fatalf("deadline %d, high watermark %d", deadline, f.log.HighWatermark())
	}
	f.followerHas(0, 1)
	f.wantDone(first)
	f.cfg.Demo.TooFewReplicas = true
	f.nowMs = 1499
	f.followerHas(0, 2)
	f.wantDone(second)
	f.nowMs = 1500
	must(t, f.Poll())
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
	f := open(t, alone)
	var wg sync.WaitGroup
	for range 50 {
		wg.Go(func() { f.produce(partition.AcksAll) })
		wg.Go(func() { _ = f.Poll() })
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
	f := open(t, alone)
	entries := f.produce(1, request.Partition{Index: 1}, request.Partition{},
		request.Partition{Topic: [16]byte{1}}).Entries
	entries = append(entries, f.produce(1, request.Partition{}, request.Partition{}).Entries...)
	for i, want := range []error{request.ErrUnknownPartition, nil, request.ErrUnknownTopic,
		request.ErrTwice, request.ErrTwice} {
		if !errors.Is(entries[i].Err, want) {
			t.Errorf("entry %d: got %v, want %v", i, entries[i].Err, want)
		}
	}
}

func TestSkipSyncPublishesUnsyncedBatchesUntilClose(t *testing.T) {
	f := open(t, meta.Settings{SkipSync: true})
	f.produce(1)
	if f.log.HighWatermark() != 1 || len(f.disk.Pending()) != 1 {
		t.Fatalf("high watermark %d, unsynced %v", f.log.HighWatermark(), f.disk.Pending())
	}
	if err := f.Close(); err != nil || len(f.disk.Pending()) != 0 {
		t.Errorf("%v, unsynced %v", err, f.disk.Pending())
	}
}

func TestARequestWaitsForEachOfItsPartitions(t *testing.T) {
	f := open(t, meta.Settings{Replicas: 2, Partitions: 3}) // A leads 0 and 2
	req := f.produce(partition.AcksAll, request.Partition{}, request.Partition{Index: 1},
		request.Partition{Index: 2})
	f.followerHas(2, 1)
	f.wantDone()
	f.followerHas(0, 1)
	f.wantDone(req)
	if e := req.Entries; e[0].Err != nil || e[1].Err != replica.ErrNotLeader || e[2].Err != nil {
		t.Errorf("%+v", e)
	}
}

func TestTheCheckpointKeepsTheHighWatermarkOfEveryPartition(t *testing.T) {
	f := open(t, meta.Settings{Replicas: 2, Partitions: 3})
	for range 3 {
		f.produce(1, request.Partition{}, request.Partition{Index: 2})
	}
	f.followerHas(0, 1)
	f.followerHas(2, 2)
	for range 2 { // loading one partition must not drop the lines of the others
		cfg := f.cfg
		f.disk = f.disk.Crash(nil)
		cfg.FS = durable(f.disk)
		f.Broker = New(cfg)
		must(t, f.Start())
		for i, want := range []int64{1, 0, 2} {
			if got := f.Partitions()[i].Log.HighWatermark(); got != want {
				t.Errorf("partition %d has the high watermark %d, want %d", i, got, want)
			}
		}
	}
}
