package broker

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/storage/atomicfile"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

var compacted = []meta.Override{{Name: "cleanup.policy", Text: "compact"}}

// boot starts a broker on what a power cut leaves of the data root.
func (f *fixture) boot(s meta.Settings) error {
	f.disk, f.nowMs = f.disk.Crash(nil), f.nowMs+1
	f.Broker = New(Config{Metadata: meta.NewCluster(s), FS: durable(f.disk), Dir: ".",
		NowMs: func() int64 { return f.nowMs }})
	return f.OpenRoot()
}

func withBills(t *testing.T) (*fixture, *meta.Topic) {
	f := &fixture{t: t, disk: crashfs.New()}
	must(t, f.boot(alone))
	bills, err := f.CreateTopic("bills", 2, compacted, false)
	must(t, err)
	return f, bills
}

func TestATopicKeepsItsIDAndOverridesAndTakesTheRestFromTheBroker(t *testing.T) {
	f, bills := withBills(t)
	orders, err := f.CreateTopic("orders", 1, nil, false)
	must(t, err)
	must(t, f.boot(meta.Settings{SegmentBytes: 500}))
	for _, before := range []*meta.Topic{bills, orders} {
		now := f.Metadata().Topic(before.Name)
		if now.ID != before.ID || len(now.Partitions()) != len(before.Partitions()) ||
			now.Settings().Compacts != (before == bills) || now.Settings().SegmentBytes != 500 {
			t.Errorf("was %+v, is %+v", before, now)
		}
	}
	entries := f.produce(1, bills.Partitions()[1].ID(), orders.Partitions()[0].ID()).Entries
	if kerr.CodeOf(entries[0].Err) != kerr.InvalidRecord || entries[1].Err != nil {
		t.Errorf("a record without a key: %+v", entries)
	}
}

func TestATopicWithoutALineOpensWithAStableID(t *testing.T) {
	f, _ := withBills(t)
	noTopics := kafkafmt.AppendCheckpointHeader(nil, 0)
	must(t, atomicfile.Write(f.cfg.FS, kafkafmt.TopicsFile, noTopics))
	must(t, f.boot(alone))
	found := f.Metadata().Topic("bills")
	must(t, f.boot(alone))
	if again := f.Metadata().Topic("bills"); found.ID == [16]byte{} || again.ID != found.ID ||
		len(again.Partitions()) != 2 || again.Settings().Compacts {
		t.Errorf("%+v, then %+v", found, again)
	}
}

func TestANewTopicDoesNotInheritFromOneWhoseDirectoriesAreGone(t *testing.T) {
	f, bills := withBills(t)
	must(t, errors.Join(f.commitOffset("g", 1, ""), f.Close()))
	for _, p := range bills.Partitions() {
		f.removeNewPartition(p.Name())
	}
	must(t, atomicfile.Remove(f.cfg.FS, kafkafmt.PartitionsFile)) // as in a root of version 8
	must(t, f.boot(alone))
	again, err := f.CreateTopic("bills", 1, nil, false)
	must(t, errors.Join(err, f.boot(alone)))
	if now := f.Metadata().Topic("bills"); again.ID == bills.ID || now.Settings().Compacts {
		t.Errorf("%+v", now)
	}
	f.wantOffset("g", -1)
}

// Guessing could apply the broker's retention to a topic that was to keep its records.
func TestADamagedTopicsFileStopsTheStart(t *testing.T) {
	const id = "AQIDBAUGBwgJCgsMDQ4PEA"
	for _, text := range []string{"", "0\n", "0\n1\nbills " + id + " retention.ms=86",
		"1\n0\n", "0\n2\nbills " + id + "\n", "0\n1\nbills short\n",
		"0\n2\nbills " + id + "\nother " + id + "\n", "0\n1\nbills " + id + " retention.ms\n",
		"0\n1\nbills " + id + " retention.ms=soon\n", "0\n1\nbills " + id + " replicas=3\n"} {
		f, _ := withBills(t)
		must(t, atomicfile.Write(f.cfg.FS, kafkafmt.TopicsFile, []byte(text)))
		err := f.boot(alone)
		if err == nil || !strings.HasPrefix(err.Error(), "topic-metadata: ") ||
			strings.Contains(err.Error(), "delete") {
			t.Errorf("%q: %v", text, err)
		}
		if left, _ := vfs.ReadFile(f.cfg.FS, kafkafmt.TopicsFile); string(left) != text {
			t.Errorf("%q has become %q", text, left)
		}
	}
}

func TestTheDataRootNeverLooksLikeKafkas(t *testing.T) {
	f, bills := withBills(t)
	orders, err := f.CreateTopic("orders", 1, nil, false)
	must(t, err)
	f.produce(partition.AcksAll, orders.Partitions()[0].ID(), bills.Partitions()[0].ID())
	_, err = f.InitProducerID()
	f.Clean(func(c Cleaned) { must(t, c.Err) })
	must(t, errors.Join(err, f.Poll(), f.Close()))
	files, err := f.cfg.FS.ReadDir(".")
	must(t, err)
	for _, file := range files {
		if slices.Contains(kafkaFiles, file.Name) {
			t.Errorf("the broker wrote %s", file.Name)
		}
	}
	must(t, f.boot(alone))
}

func TestCleanFollowsEachTopicsPolicy(t *testing.T) {
	f, _ := withBills(t)
	kept, err := f.CreateTopic("kept", 1, nil, false)
	must(t, err)
	brief, err := f.CreateTopic("brief", 1, []meta.Override{{Name: "cleanup.policy", Text: "delete"},
		{Name: "retention.bytes", Text: "0"}}, false)
	must(t, err)
	f.produce(1, kept.Partitions()[0].ID(), brief.Partitions()[0].ID())
	var cleaned []string
	f.Clean(func(c Cleaned) {
		must(t, c.Err)
		cleaned = append(cleaned, c.Name+strings.Repeat(" deleted", int(c.NewStart)))
	})
	if want := []string{"bills-0", "bills-1", "brief-0 deleted"}; !slices.Equal(cleaned, want) {
		t.Errorf("cleaned %v, want %v", cleaned, want)
	}
}

func TestWithoutARepairATornTailIsRefused(t *testing.T) {
	f, _ := withBills(t)
	must(t, f.Close())
	const log = "bills-0/00000000000000000000.log"
	must(t, atomicfile.Write(f.cfg.FS, log, []byte("torn")))
	if err := f.boot(alone); err == nil || !strings.Contains(err.Error(), log+" is damaged") {
		t.Errorf("got %v", err)
	}
}
