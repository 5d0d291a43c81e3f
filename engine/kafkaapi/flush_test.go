package kafkaapi

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/internal/storage/logtest"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// configured returns a Config with these NAME=VALUE settings.
func configured(t testing.TB, pairs ...string) (cfg Config) {
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		if err := cfg.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	return cfg
}

// override replaces a topic's own settings with these NAME=VALUE pairs.
func (f *fixture) override(topic string, pairs ...string) {
	f.t.Helper()
	var all []meta.Override
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		all = append(all, meta.Override{Name: name, Text: value})
	}
	edit := func([]meta.Override) ([]meta.Override, error) { return all, nil }
	if err := f.core.AlterTopic(topic, edit, false); err != nil {
		f.t.Fatal(err)
	}
}

// sendNumbered sends the batches from one sequence up to another. Each must be acknowledged at that
// offset, and be readable at once.
func (f *fixture) sendNumbered(topic string, from, to int32) {
	f.t.Helper()
	for seq := from; seq < to; seq++ {
		if r := f.produce(topic, numbered(0, seq)); r.ErrorCode != 0 || r.BaseOffset != int64(seq) {
			f.t.Fatalf("sequence %d: %+v; %s", seq, r, f.disk.Origin())
		}
		if r := f.fetch(fetchRequest(topic, int64(seq))); len(r.RecordBatches) == 0 {
			f.t.Fatalf("offset %d is not readable: %+v", seq, r)
		}
	}
}

// restartedOn returns another broker with f's settings.
func (f *fixture) restartedOn(disk *crashfs.FS) *fixture {
	other := start(f.t, f.cfg)
	other.boot(disk)
	return other
}

// wantDurable checks how many records of a topic survive a power cut that loses all it may.
func (f *fixture) wantDurable(topic string, want int64) {
	f.t.Helper()
	after := f.restartedOn(f.disk.Crash(nil))
	if got := after.fetch(fetchRequest(topic, 0)).HighWatermark; got != want {
		f.t.Fatalf("%s: %d records are durable, want %d", topic, got, want)
	}
}

// flushAfter lets time pass, calls FlushDue, and checks how long it says to wait.
func (f *fixture) flushAfter(ms, wantWaitMs int64) (sooner <-chan struct{}) {
	f.t.Helper()
	f.nowMs += ms
	waitMs, sooner := f.FlushDue()
	if waitMs != wantWaitMs {
		f.t.Fatalf("FlushDue says to wait %d ms, want %d", waitMs, wantWaitMs)
	}
	return sooner
}

func (f *fixture) wantWake(sooner <-chan struct{}, want bool) {
	f.t.Helper()
	if got := len(sooner) > 0; got != want {
		f.t.Fatalf("the driver is woken: %t, want %t", got, want)
	} else if got {
		<-sooner
	}
}

const never = math.MaxInt64

func TestAPowerCutKeepsAPrefixWithAllThatWasSynced(t *testing.T) {
	const sent = 8
	for settings, synced := range map[string]int64{
		"partitions=1":                       8,
		"flush.messages=1 flush.ms=1000":     8,
		"flush.messages=3":                   6,
		"flush.messages=5 flush.ms=1000":     5,
		"flush.ms=1000":                      0,
		"flush.messages=100":                 0,
		"flush.ms=1000 segment.bytes=207":    6, // a roll syncs
		fmt.Sprint("flush.messages=", never): 0,
	} {
		t.Run(settings, func(t *testing.T) {
			f := start(t, configured(t, append(strings.Fields(settings), "index.interval.bytes=1")...))
			f.sendNumbered("t", 0, sent)
			f.wantDurable("t", synced)
			whole := f.fetch(fetchRequest("t", 0)).RecordBatches

			killed := f.disk.Crash(slices.Repeat(crashfs.Choice{crashfs.Whole}, len(f.disk.Pending())))
			f.restartedOn(killed).wantDurable("t", sent)

			seeds := uint64(150)
			if !testtier.Includes(testtier.Full) {
				seeds = 12
			}
			for seed := range seeds {
				after := f.restartedOn(f.disk.CrashSeed(seed))
				var kept []byte
				for more := true; more; { // a fetch may stop at the end of a segment
					r := after.fetch(fetchRequest("t", int64(len(kept)/69)))
					kept, more = append(kept, r.RecordBatches...), len(r.RecordBatches) > 0
				}
				end := int32(len(kept) / 69)
				if int64(end) < synced || !slices.Equal(kept[:min(len(kept), len(whole))],
					whole[:min(len(kept), len(whole))]) {
					t.Fatalf("%d records are left: % x; %s", end, kept, after.disk.Origin())
				}
				// The producer learns of the gap, and can fill it. What was kept is still a duplicate.
				if 0 < end && end < sent &&
					after.produce("t", numbered(0, sent)).ErrorCode != int16(kerr.OutOfOrderSequenceNumber) {
					t.Fatalf("a batch is accepted after a gap; %s", after.disk.Origin())
				}
				after.sendNumbered("t", max(end-1, 0), sent+1)
			}
		})
	}
}

func TestAStartCutsASegmentThatLostItsFirstBytesButNotAMisnamedOne(t *testing.T) {
	open := func(log []byte, settings ...string) error {
		cfg := configured(t, settings...)
		cfg.FS, cfg.Dir, cfg.NowMs = vfstest.Memory(), "data", func() int64 { return logtest.Time }
		err := errors.Join(cfg.FS.MkdirAll("data/t-0"),
			atomicfile.Write(cfg.FS, "data/t-0/00000000000000000006.log", log))
		if err != nil {
			t.Fatal(err)
		}
		_, err = Open(cfg)
		return err
	}
	for lost := 9; lost <= batch.HeaderSize; lost++ {
		log := logtest.Log(6, 3)
		clear(log[:lost])
		if err := errors.Join(open(log[:100]), open(log, "flush.ms=1000")); err != nil {
			t.Errorf("%d bytes lost: %v", lost, err)
		}
		if err := open(log); !errors.Is(err, segment.ErrIntactBatches) {
			t.Errorf("%d bytes lost before intact batches: %v", lost, err)
		}
	}
	if err := open(logtest.Log(0, 3)); !errors.Is(err, inspect.ErrNotALog) {
		t.Errorf("batches from offset 0: %v", err)
	}
}

func TestFlushMessagesCountsRecordsAndACleanStopSyncsTheRest(t *testing.T) {
	f := start(t, configured(t, "flush.messages=4"))
	three, _ := batch.Append(nil, batch.Producer{ID: batch.NoProducerID}, make([]batch.NewRecord, 3))
	for _, durable := range []int64{0, 6, 6} {
		f.produce("t", three)
		f.wantDurable("t", durable)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	f.wantDurable("t", 9)
}

func TestFlushMsCountsFromTheLastSync(t *testing.T) {
	f := start(t, configured(t, "flush.ms=100", "flush.messages=5"))
	sooner := f.flushAfter(0, never)
	f.sendNumbered("t", 0, 1)
	f.wantWake(sooner, true)
	f.flushAfter(30, 70)
	f.sendNumbered("t", 1, 2)
	f.wantWake(sooner, false) // the deadline stands
	f.flushAfter(69, 1)
	f.wantDurable("t", 0)
	f.flushAfter(1, never)
	f.wantDurable("t", 2)

	f.nowMs += 60
	f.sendNumbered("t", 2, 8) // a sync by count starts the time again
	f.wantWake(sooner, true)
	f.flushAfter(50, 50)
	f.wantDurable("t", 7)
	f.flushAfter(-3_600_000, 100) // a clock that is set back delays it by flush.ms at most
	f.flushAfter(100, never)
	f.wantDurable("t", 8)

	f.nowMs += 100 // after an idle time, a record is due at once
	f.sendNumbered("t", 8, 9)
	f.flushAfter(0, never)
	f.wantDurable("t", 9)
}

func TestADefaultBrokerNeedsNoFlushTimer(t *testing.T) {
	f := start(t, Config{})
	sooner := f.flushAfter(0, never)
	f.sendNumbered("t", 0, 3)
	f.wantWake(sooner, false)
	f.flushAfter(0, never)
}

func TestATopicsFlushSettingsApplyAtOnce(t *testing.T) {
	f := start(t, Config{})
	f.create("t")
	f.override("t", "flush.messages=100")
	f.sendNumbered("t", 0, 2)
	f.sendNumbered("other", 0, 2)
	f.wantDurable("t", 0)
	f.wantDurable("other", 2)
	sooner := f.flushAfter(10, never)
	f.wantWake(sooner, true)

	f.override("t", "flush.ms=50") // for the records that are waiting, too
	f.wantWake(sooner, true)
	f.flushAfter(0, 40)
	f.flushAfter(40, never)
	f.wantDurable("t", 2)

	f.sendNumbered("t", 2, 3)
	f.override("t") // the default leaves nothing unsynced
	f.flushAfter(0, never)
	f.wantDurable("t", 3)

	f.override("t", "flush.ms=0") // in the background, and without delay
	f.sendNumbered("t", 3, 4)
	f.wantDurable("t", 3)
	f.flushAfter(0, never)
	f.wantDurable("t", 4)
}

func TestAFailedSyncStopsThePartitionAndReportsWhatItLost(t *testing.T) {
	for name, sync := range map[string]func(*fixture){
		"flush.ms=10": func(f *fixture) {
			f.disk.FailAt(0, nil, 0)
			f.flushAfter(10, never)
		},
		"flush.messages=3": func(f *fixture) {
			f.disk.FailAt(1, nil, 0) // after the write
			f.produce("t", numbered(0, 3))
		},
		"flush.ms=10 segment.bytes=207": func(f *fixture) {
			f.disk.FailAt(1, nil, 0) // after the time index
			f.produce("t", numbered(0, 3))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := start(t, Config{})
			f.sendNumbered("t", 0, 1)
			f.override("t", strings.Fields(name)...)
			f.sendNumbered("t", 1, 3)
			sync(f)
			f.wantWarning("t-0: a failed sync has lost offsets 1..2, which were acknowledged")
			f.wantWarning("restart the broker")
			if r := f.produce("t", numbered(0, 3)); r.ErrorCode != int16(kerr.KafkaStorageError) {
				t.Errorf("a later batch: %+v", r)
			}
			if r := f.fetch(fetchRequest("t", 0)); r.HighWatermark != 1 || len(r.RecordBatches) != 69 {
				t.Errorf("a fetch: %+v", r)
			}
			f.sendNumbered("other", 0, 1)
			f.crash()
			f.sendNumbered("t", 0, 4)
		})
	}
}

// slowSyncs lets a test hold up the sync of the first file that t-0 creates.
type slowSyncs struct {
	vfs.FS
	during func()
}

type slowFile struct {
	vfs.File
	fs *slowSyncs
}

// hookSyncs replaces the broker with one on an empty disk under a slowSyncs.
func (f *fixture) hookSyncs() *slowSyncs {
	f.disk = crashfs.New()
	fsys := &slowSyncs{vfs.FromHackpad(f.disk, vfs.Options{Durable: true}), func() {}}
	f.cfg.FS = fsys
	var err error
	if f.Broker, err = Open(f.cfg); err != nil {
		f.t.Fatal(err)
	}
	return fsys
}

func (s *slowSyncs) Create(name string) (vfs.File, error) {
	file, err := s.FS.Create(name)
	if err == nil && strings.HasSuffix(name, "t-0/00000000000000000000.log") {
		file = slowFile{file, s}
	}
	return file, err
}

func (f slowFile) Sync() error {
	f.fs.during()
	return f.File.Sync()
}

func TestATimedSyncHoldsUpNoRequest(t *testing.T) {
	f := start(t, configured(t, "flush.ms=0"))
	fsys := f.hookSyncs()
	f.sendNumbered("t", 0, 1)
	syncs := 0
	fsys.during = sync.OnceFunc(func() {
		syncs++
		f.sendNumbered("t", 1, 2)
		f.sendNumbered("other", 0, 1)
		f.override("t", "flush.ms=5")
	})
	f.flushAfter(0, never)
	if f.flushAfter(0, 5); syncs != 1 { // the batch that came during the sync waits for the next
		t.Errorf("%d syncs", syncs)
	}
}

func TestABatchThatIsCutOffBeforeItsAnswerGetsAnError(t *testing.T) {
	f := start(t, Config{})
	fsys := f.hookSyncs()
	f.create("t")
	f.create("other")
	f.override("other", "flush.ms=0")
	fsys.during = sync.OnceFunc(func() {
		f.disk.FailAt(0, nil, 0)
		f.FlushDue()
	})
	req := produceRequest("other", numbered(0, 0))
	req.Topics = append(req.Topics, produceRequest("t", numbered(0, 0)).Topics...)
	r := ask[*kmsg.ProduceResponse](f, req).Topics
	if r[0].Partitions[0].ErrorCode != int16(kerr.KafkaStorageError) ||
		r[1].Partitions[0].ErrorCode != 0 {
		t.Errorf("%+v", r)
	}
}
