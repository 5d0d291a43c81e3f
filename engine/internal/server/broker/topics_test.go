package broker

import (
	"errors"
	"fmt"
	"io/fs"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
)

// withOrders returns a broker whose topic has five records in segments of two.
func withOrders(t *testing.T, s meta.Settings) (*fixture, *Partition) {
	f := &fixture{t: t, disk: crashfs.New()}
	s.SegmentBytes, s.Deletes = 2*batchBytes, true
	s.Retention = partition.Retention{Ms: -1, Bytes: -1}
	must(t, f.boot(s))
	_, err := f.CreateTopic("orders", 1, nil, false)
	must(t, err)
	p := f.Partitions()[0]
	for range 5 {
		must(t, f.produce(1, p.ID()).Entries[0].Err)
	}
	return f, p
}

func setTo(overrides ...meta.Override) func([]meta.Override) ([]meta.Override, error) {
	return func([]meta.Override) ([]meta.Override, error) { return overrides, nil }
}

func TestAnAlteredSettingAppliesToTheOpenLog(t *testing.T) {
	f, p := withOrders(t, alone)
	must(t, f.AlterTopic("orders", setTo(meta.Override{Name: "segment.bytes", Text: "1000"}), false))
	for range 4 {
		f.produce(1, p.ID())
	}
	if got := p.Log.Segments(); !slices.Equal(got, []int64{0, 2, 4}) {
		t.Errorf("segments %v", got)
	}
	for override, want := range map[meta.Override]kerr.Code{
		{Name: "max.message.bytes", Text: "10"}:   kerr.MessageTooLarge,
		{Name: "cleanup.policy", Text: "compact"}: kerr.InvalidRecord,
	} {
		must(t, f.AlterTopic("orders", setTo(override), false))
		if err := f.produce(1, p.ID()).Entries[0].Err; kerr.CodeOf(err) != want {
			t.Errorf("%v: %v", override, err)
		}
	}
	must(t, f.AlterTopic("orders", setTo(), false))
	must(t, f.produce(1, p.ID()).Entries[0].Err)
}

func TestValidateOnlyChangesNothing(t *testing.T) {
	f, p := withOrders(t, alone)
	_, err := f.CreateTopic("bills", 1, nil, true)
	must(t, errors.Join(err, f.AddPartitions("orders", 3, true),
		f.AlterTopic("orders", setTo(compacted...), true)))
	must(t, f.boot(alone))
	if len(f.Partitions()) != 1 || len(p.Topic.Partitions()) != 1 || p.Topic.Settings().Compacts ||
		f.Partitions()[0].Topic.Settings().Compacts {
		t.Errorf("partitions: %v", f.Partitions())
	}
}

func TestCollidingNamesOpenButAreNotCreatedOnRequest(t *testing.T) {
	f, _ := withOrders(t, alone)
	_, errDot := f.CreateTopic("a.b.c", 1, nil, false)
	_, errUnderscore := f.createTopic("a_b_c", 1, nil, false) // stored without the check
	must(t, errors.Join(errDot, errUnderscore, f.boot(alone)))
	_, exists := f.CreateTopic("a_b_c", 1, nil, false)
	_, collides := f.CreateTopic("a.b_c", 1, nil, false)
	if len(f.Partitions()) != 3 || !errors.Is(exists, meta.ErrExists) ||
		!errors.Is(collides, meta.ErrTopicName) {
		t.Error(f.Partitions(), exists, collides)
	}
}

func TestDeletingATopicAnswersItsFetchesAndFreesItsBytes(t *testing.T) {
	f, p := withOrders(t, meta.Settings{MaxLogBytes: 5 * batchBytes, MaxPartitions: 1})
	waited, stillWaits := f.waits(&Fetch{MinBytes: 1, MaxBytes: 1000,
		Entries: []FetchEntry{{Partition: p.ID(), Offset: 5, MaxBytes: 1000}}})
	must(t, f.DeleteTopic(p.Topic.ID))
	if !waited || stillWaits() {
		t.Error("the fetch did not wait for the deletion")
	}
	again, err := f.CreateTopic("orders", 1, nil, false) // in the same millisecond
	must(t, err)
	entries := f.produce(1, p.ID(), again.Partitions()[0].ID()).Entries
	if entries[0].Err != request.ErrUnknownTopic || entries[1].Err != nil || entries[1].Base != 0 {
		t.Errorf("%+v", entries)
	}
}

func TestATopicIsNotCreatedOverFilesThatCouldNotBeRemoved(t *testing.T) {
	f, p := withOrders(t, alone)
	fsys, warned := vfstest.Wrap(f.cfg.FS), ""
	f.cfg.FS, f.cfg.Warn = fsys, func(line string) { warned += line }
	fsys.FailIf(false, func(_ int, c vfstest.Call) error {
		if strings.HasSuffix(c.Name, segment.FileName(2, segment.LogSuffix)) {
			return fs.ErrPermission
		}
		return nil
	})
	must(t, f.DeleteTopic(p.Topic.ID))
	_, refused := f.CreateTopic("orders", 1, nil, false)
	_, err := f.CreateTopic("bills", 1, nil, false) // rewrites the file with the deleted topic's id
	must(t, errors.Join(err, f.boot(alone)))
	if refused == nil || !strings.Contains(warned, "deleted topic orders") ||
		f.Metadata().Topic("orders") != nil {
		t.Errorf("%v; warned %q", refused, warned)
	}
}

func TestRecordsAndTopicsAreDeletedOnAFullDisk(t *testing.T) {
	f, _ := withOrders(t, alone)
	_, err := f.CreateTopic("bills", 1, nil, false)
	must(t, errors.Join(err, f.Close()))
	full := vfstest.Wrap(f.cfg.FS)
	f.Broker = New(Config{Metadata: meta.NewCluster(alone), FS: full, Dir: ".", NowMs: f.cfg.NowMs})
	must(t, f.OpenRoot())
	full.FailIf(false, func(_ int, c vfstest.Call) error {
		if c.Op == "append" {
			return syscall.ENOSPC
		}
		return nil
	})
	_, err = f.DeleteRecords(f.Metadata().Topic("orders").Partitions()[0].ID(), 3)
	must(t, errors.Join(err, f.DeleteTopic(f.Metadata().Topic("bills").ID), f.boot(alone)))
	if left := f.Partitions(); len(left) != 1 || left[0].Log.Start() != 3 {
		t.Errorf("partitions: %v", left)
	}
}

func TestATopicCanBeDeletedUnderItsRequests(t *testing.T) {
	memory, err := vfs.NewMemory()
	must(t, err)
	s := meta.Settings{SegmentBytes: 2 * batchBytes, Snapshots: true, Deletes: true}
	f := &fixture{t: t, Broker: New(Config{Metadata: meta.NewCluster(s), FS: memory, Dir: ".",
		AsKafka: true, NowMs: func() int64 { return 1 }, Warn: func(line string) { t.Error(line) }})}
	must(t, f.OpenRoot())
	for range 20 {
		topic, err := f.CreateTopic("orders", 1, nil, false)
		must(t, err)
		id := topic.Partitions()[0].ID()
		var running, started sync.WaitGroup
		for _, request := range []func() error{
			func() error { return f.produce(1, id).Entries[0].Err },
			func() error { _, err := f.OffsetAt(id, 0, NoEpoch, false); return err },
			func() error { return f.AlterTopic("orders", setTo(), false) },
			func() error { f.Clean(func(Cleaned) {}); _, err := f.DeleteRecords(id, Latest); return err },
		} {
			started.Add(1)
			running.Go(func() {
				err := request()
				for started.Done(); err == nil; runtime.Gosched() {
					err = request()
				}
				if code := kerr.CodeOf(err); !IsDeleted(err) && code != kerr.UnknownTopicID &&
					code != kerr.UnknownTopicOrPartition {
					t.Error(err)
				}
			})
		}
		started.Wait()
		must(t, f.DeleteTopic(topic.ID))
		running.Wait()
		if _, err := memory.Stat("orders-0"); !errors.Is(err, fs.ErrNotExist) {
			t.Fatal("the directory is left")
		}
	}
}

func TestCleanRemovesTheSegmentsBelowDeletedRecords(t *testing.T) {
	f, p := withOrders(t, alone)
	for _, c := range []struct {
		offset, start int64
		code          kerr.Code
	}{{3, 3, kerr.None}, {1, 3, kerr.None}, {6, -1, kerr.OffsetOutOfRange},
		{-2, -1, kerr.OffsetOutOfRange}} {
		if start, err := f.DeleteRecords(p.ID(), c.offset); start != c.start ||
			kerr.CodeOf(err) != c.code {
			t.Errorf("offset %d: %d, %v", c.offset, start, err)
		}
	}
	f.Clean(func(c Cleaned) { must(t, c.Err) })
	must(t, f.boot(alone))
	if log := f.Partitions()[0].Log; log.Start() != 3 || !slices.Equal(log.Segments(), []int64{2, 4}) {
		t.Errorf("start %d, segments %v", log.Start(), log.Segments())
	}
}

func TestALogStartSurvivesAPowerCutWithoutSyncs(t *testing.T) {
	f, p := withOrders(t, meta.Settings{SkipSync: true})
	_, err := f.DeleteRecords(p.ID(), Latest)
	must(t, errors.Join(err, f.boot(alone)))
	if log := f.Partitions()[0].Log; log.Start() != 5 || log.LogEnd() != 5 {
		t.Errorf("offsets %d to %d", log.Start(), log.LogEnd())
	}
}

func TestALogStartAboveADamagedLogHidesNoNewRecord(t *testing.T) {
	f, p := withOrders(t, alone)
	_, err := f.DeleteRecords(p.ID(), Latest)
	must(t, errors.Join(err, f.Close()))
	file, err := f.cfg.FS.OpenAppend("orders-0/" + segment.FileName(4, segment.LogSuffix))
	must(t, err)
	must(t, errors.Join(file.Truncate(0), file.Sync(), file.Close(), f.boot(alone)))
	must(t, f.produce(1, p.ID()).Entries[0].Err)
	must(t, f.boot(alone))
	if log := f.Partitions()[0].Log; log.Start() != 4 || log.LogEnd() != 5 {
		t.Errorf("offsets %d to %d", log.Start(), log.LogEnd())
	}
}

func BenchmarkCreatingAndDeletingATopicInMemory(b *testing.B) {
	for _, others := range []struct{ topics, partitions int64 }{{1, 1}, {1, 900}, {900, 1}} {
		b.Run(fmt.Sprintf("beside %+v", others), func(b *testing.B) {
			broker := New(Config{Metadata: meta.NewCluster(meta.Settings{MaxLogBytes: 1, Snapshots: true}),
				FS: vfstest.Empty(b), Dir: ".", AsKafka: true, NowMs: func() int64 { return 1 }})
			err := broker.OpenRoot()
			for i := int64(0); i < others.topics && err == nil; i++ {
				_, err = broker.CreateTopic(fmt.Sprint("other.", i), others.partitions, nil, false)
			}
			for err == nil && b.Loop() {
				var t *meta.Topic
				if t, err = broker.CreateTopic("scratch", 4, nil, false); err == nil {
					err = broker.DeleteTopic(t.ID)
				}
			}
			if err != nil {
				b.Fatal(err)
			}
		})
	}
}
