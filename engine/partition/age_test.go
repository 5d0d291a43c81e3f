package partition_test

import (
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// aging is a partition whose clock and restarts a test controls. Its file system has no clock, so
// a file has a modification time only if the engine sets one.
type aging struct {
	*partition.Partition
	t     *testing.T
	fs    vfs.FS
	cfg   partition.Config
	clock int64
}

func newAging(t *testing.T, asKafka bool) *aging {
	a := &aging{t: t, fs: vfs.FromHackpad(crashfs.New(), vfs.Options{}), clock: now}
	a.cfg = partition.Config{NowMs: func() int64 { return a.clock }}
	a.cfg.SegmentBytes, a.cfg.RestartAsKafka = 100, asKafka
	a.restart()
	return a
}

func (a *aging) must(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

func (a *aging) restart() {
	if a.Partition != nil {
		a.must(a.Close())
	}
	var err error
	a.Partition, err = partition.Open(a.fs, "orders-0", a.cfg)
	a.must(err)
}

// wantStartAfter runs a retention of one second at now+ms.
func (a *aging) wantStartAfter(ms, want int64) {
	a.t.Helper()
	a.clock = now + ms
	if a.must(a.Retain(partition.Retention{Ms: 1000, Bytes: -1})); a.Start() != want {
		a.t.Fatalf("after %d ms the log starts at %d, want %d", ms, a.Start(), want)
	}
}

func TestASegmentThatCompactionEmptiedAgesFromItsLastAppend(t *testing.T) {
	for name, c := range map[string]struct {
		asKafka, restart bool
		keptMs, start    int64 // how long the empty segment stays, and the log start after that
	}{
		"without a restart":                          {false, false, 1000, 1},
		"after a restart, by its file":               {true, true, 1000, 1},
		"after a restart, with the one that follows": {false, true, 1500, 2},
	} {
		t.Run(name, func(t *testing.T) {
			a := newAging(t, c.asKafka)
			a.must(a.Produce(keyed(batch.NoProducer, now-5000, "a=1"), 1).Err)
			a.clock += 500
			a.must(a.Produce(keyed(batch.NoProducer, a.clock, "a=1"), 1).Err)
			a.must(a.Roll())
			r, err := a.Compact(forced)
			if a.must(err); r.Superseded != 1 || r.SegmentsAfter != 3 {
				t.Fatalf("%+v", r)
			}
			if c.restart {
				a.restart()
			}
			a.wantStartAfter(c.keptMs, 0)
			a.wantStartAfter(c.keptMs+1, c.start)
		})
	}
}

func TestAFileWithoutAModificationTimeIsNotTakenForAnOldOne(t *testing.T) {
	a := newAging(t, true)
	a.must(a.Produce(keyed(batch.NoProducer, -1, "a=1"), 1).Err)
	a.restart()
	a.wantStartAfter(5000, 0)
	a.wantStartAfter(6001, 1)
}
