package broker

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
)

var bills0 = group.Partition{Topic: "bills"}

func (f *fixture) groups() *Coordinator {
	c, err := f.Coordinator()
	must(f.t, err)
	return c
}

func (f *fixture) commitOffset(groupID string, offset int64, metadata string) error {
	req := &group.Commit{Group: groupID, Generation: -1,
		Offsets: []group.Offset{{Partition: bills0, Offset: offset, Metadata: metadata}}}
	f.groups().Commit(req)
	return req.Offsets[0].Err
}

func (f *fixture) wantOffset(groupID string, want int64) {
	f.t.Helper()
	got, err := f.groups().Committed(groupID, []group.Partition{bills0})
	if must(f.t, err); got[0].Offset != want {
		f.t.Fatalf("%s has committed %d, want %d", groupID, got[0].Offset, want)
	}
}

func (f *fixture) join(done func()) *group.Join {
	j := &group.Join{Group: "live", ProtocolType: "consumer",
		Protocols: []group.Protocol{{Name: "range"}}, SessionTimeoutMs: 100, RebalanceTimeoutMs: 500,
		Done: done}
	f.groups().Join(j)
	return j
}

// wrapped reopens the data root on a file system that can fail.
func (f *fixture) wrapped() *vfstest.FS {
	must(f.t, f.Close())
	fsys := vfstest.Wrap(f.cfg.FS)
	f.Broker = New(Config{Metadata: meta.NewCluster(alone), FS: fsys, Dir: ".", NowMs: f.cfg.NowMs})
	must(f.t, f.OpenRoot())
	return fsys
}

func failing(op string) func(int, vfstest.Call) error {
	return func(_ int, c vfstest.Call) error {
		if c.Op == op && strings.Contains(c.Name, OffsetsTopic) {
			return syscall.ENOSPC
		}
		return nil
	}
}

func TestAfterAFailedWriteTheCoordinatorKnowsOnlyItsLog(t *testing.T) {
	for _, op := range []string{"append", "sync"} {
		f, _ := withBills(t)
		fsys := f.wrapped()
		must(t, f.commitOffset("g", 1, ""))
		answered := 0
		waiting := f.join(func() { answered++ })
		fsys.FailIf(false, failing(op))
		if err := f.commitOffset("g", 2, ""); !errors.Is(err, ErrNotCoordinator) {
			t.Fatalf("%s: %v", op, err)
		}
		if answered != 1 || kerr.CodeOf(waiting.Result.Err) != kerr.NotCoordinator {
			t.Errorf("%s: the waiting join has %d answers: %+v", op, answered, waiting.Result)
		}
		f.wantOffset("g", 1)
		fsys.FailIf(false, func(int, vfstest.Call) error { return nil })
		if err := f.commitOffset("g", 3, ""); (err == nil) != (op == "append") { // a sync is final
			t.Errorf("%s: with free space again: %v", op, err)
		}
	}
}

func TestANewTopicDoesNotInheritOffsetsThatCouldNotBeDeleted(t *testing.T) {
	f, bills := withBills(t)
	fsys := f.wrapped()
	must(t, f.commitOffset("g", 1, ""))
	fsys.FailIf(false, failing("append"))
	must(t, f.DeleteTopic(bills.ID))
	if _, err := f.CreateTopic("bills", 1, nil, false); err == nil {
		t.Fatal("it is created again while it has the old offsets")
	}
	fsys.FailIf(false, func(int, vfstest.Call) error { return nil })
	_, err := f.CreateTopic("bills", 1, nil, false)
	must(t, errors.Join(err, f.boot(alone)))
	f.wantOffset("g", -1)
}

func TestOnlyTheCoordinatorChangesItsTopic(t *testing.T) {
	f, _ := withBills(t)
	must(t, f.commitOffset("g", 1, ""))
	topic := f.Metadata().Topic(OffsetsTopic)
	id := topic.Partitions()[0].ID()
	_, deleting := f.DeleteRecords(id, Latest)
	for i, err := range []error{deleting, f.produce(1, id).Entries[0].Err, f.DeleteTopic(topic.ID),
		f.AddPartitions(OffsetsTopic, 2, false), f.AlterTopic(OffsetsTopic, setTo(), false)} {
		if kerr.CodeOf(err) != kerr.InvalidTopicException {
			t.Errorf("change %d: %v", i, err)
		}
	}
}

func TestGroupsWorkAtTheBrokersLimitsAndOutlastItsRetention(t *testing.T) {
	f, _ := withBills(t)
	s := meta.Settings{MaxPartitions: 2, MaxLogBytes: 1, Deletes: true, SegmentMs: 1,
		Retention: partition.Retention{Ms: 1, Bytes: 1}, TimestampAfterMaxMs: 1}
	must(t, f.boot(s))
	must(t, f.commitOffset("g", 1, ""))
	f.nowMs += 1000
	must(t, f.commitOffset("h", 2, ""))
	f.Clean(func(c Cleaned) { must(t, c.Err) })
	must(t, f.boot(s))
	f.wantOffset("g", 1)
}

func TestManyCommitsAtOnceAreKeptAndCompacted(t *testing.T) {
	memory, err := vfs.NewMemory()
	must(t, err)
	f := &fixture{t: t, Broker: New(Config{Metadata: meta.NewCluster(alone), FS: memory, Dir: ".",
		NowMs: func() int64 { return 1 }, Warn: func(line string) { t.Error(line) }})}
	must(t, f.OpenRoot())
	_, err = f.CreateTopic("bills", 1, nil, false)
	must(t, err)
	const writers, commits = 4, 250 // 30 MB in all
	var running sync.WaitGroup
	for w := range writers {
		running.Go(func() {
			for n := range int64(commits) {
				if err := f.commitOffset(fmt.Sprint(w), n, strings.Repeat("m", 30000)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	running.Wait()
	if size := f.groups().Size(); size > 17<<20 {
		t.Errorf("the log has %d bytes", size)
	}
	f.wrapped()
	for w := range writers {
		f.wantOffset(fmt.Sprint(w), commits-1)
	}
}

func TestTheTimerLearnsOfEachEarlierDeadline(t *testing.T) {
	f, _ := withBills(t)
	var events []group.EventKind
	f.cfg.Groups.Observe = func(e group.Event) { events = append(events, e.Kind) }
	_, sooner := f.PollCoordinators()
	j := f.join(func() {})
	if len(sooner) != 1 {
		t.Fatal("the timer sleeps on")
	}
	waitMs, _ := f.PollCoordinators()
	if j.Result.Generation != 1 || waitMs != 100 {
		t.Fatalf("%+v; the next poll is in %d ms", j.Result, waitMs)
	}
	f.nowMs += waitMs
	if f.PollCoordinators(); !slices.Contains(events, group.MemberRemoved) {
		t.Errorf("events: %v", events)
	}
}

func TestAnEventWaitsForThoseBeforeIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, _ := withBills(t)
		var events []group.EventKind
		slow := make(chan struct{})
		f.cfg.Groups.Observe = func(e group.Event) {
			if e.Kind == group.MemberAdded {
				<-slow
			}
			events = append(events, e.Kind)
		}
		go f.join(func() {})
		synctest.Wait()
		go f.PollCoordinators()
		synctest.Wait()
		close(slow)
		synctest.Wait()
		want := []group.EventKind{group.MemberAdded, group.RebalanceStarted, group.GenerationStarted}
		if !slices.Equal(events, want) {
			t.Errorf("events: %v", events)
		}
	})
}

func TestACopiedOffsetsTopicIsLeftAloneUntilGroupsAreUsed(t *testing.T) {
	f := &fixture{t: t, disk: crashfs.New()}
	// Kafka keeps the group "my-group" in partition 12 of 50.
	for index, groupID := range map[int32]string{12: "my-group", 49: "misplaced"} {
		log, err := partition.Open(durable(f.disk), meta.PartitionName(OffsetsTopic, index),
			partition.Config{NowMs: func() int64 { return 1 }})
		must(t, err)
		key, value := kafkafmt.OffsetCommit{Group: groupID, Topic: "bills", Offset: 7}.Encode()
		b, err := batch.Append(nil, batch.NoProducer, []batch.NewRecord{
			{Key: []byte{0, 3, 9}, Value: []byte("of another protocol")}, {Key: key, Value: value}})
		must(t, errors.Join(err, log.AppendWith(partition.ProduceRules{}, b, 1).Err, log.Flush(2),
			log.Close()))
	}
	must(t, f.boot(alone))
	_, err := f.CreateTopic("bills", 1, nil, false)
	must(t, errors.Join(err, f.boot(alone)))
	f.Clean(func(c Cleaned) { t.Error(c.Name, "is cleaned already") })
	f.wantOffset("my-group", 7)
	f.wantOffset("misplaced", -1)
	must(t, errors.Join(f.commitOffset("my-group", 8, ""), f.boot(alone)))
	f.wantOffset("my-group", 8)
}
