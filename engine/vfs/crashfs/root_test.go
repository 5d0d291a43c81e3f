package crashfs_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The matrix for a data root, as klog serve keeps it: creating a topic, handing out producer ids,
// requests over two partitions, a clean stop and a restart.

var overrides = []meta.Override{{Name: "retention.bytes", Text: "12345"}}

func openRoot(t testing.TB, fsys vfs.FS) (*broker.Broker, error) {
	s := meta.Settings{SegmentBytes: 2 * numbered(t, 0).Size(), Snapshots: true, Fencing: true}
	s.Groups.ConsumerSessionTimeoutMs = 45_000
	b := newBroker(fsys, s, func(cfg *broker.Config) {
		cfg.AsKafka, cfg.Groups.NewMemberID = true, func(string) string { return cooks.MemberID }
	})
	return b, b.OpenRoot()
}

// promises are what the broker has told its clients.
type promises struct {
	topicID    [16]byte // zero until the topic was created
	producerID int64    // the last one, or -1
	acked      [2]int   // batches of each partition
	sent       int
}

// serve starts the broker, sends requests until each partition has this many batches, and stops it.
func (p *promises) serve(t testing.TB, fsys vfs.FS, batches int) error {
	b, err := openRoot(t, fsys)
	if err != nil {
		return err
	}
	if p.topicID == [16]byte{} {
		created, err := b.CreateTopic(topic, 2, overrides, false)
		if err != nil {
			return err
		}
		p.topicID = created.ID
	}
	id, err := b.InitProducerID()
	if err != nil {
		return err
	}
	for p.producerID = id; p.sent < batches && err == nil; p.sent++ {
		for i, e := range produce(b, numbered(t, p.sent), numbered(t, p.sent)) {
			if err = errors.Join(err, e.Err); e.Err == nil {
				p.acked[i]++
			}
		}
	}
	return errors.Join(err, b.Close())
}

// check starts a broker on f. It must keep the promises, and take the clients' retries.
func (p promises) check(t *testing.T, f *crashfs.FS) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("%v; after %+v; %s", err, p, f.Origin())
		}
	}
	b, err := openRoot(t, disk(f))
	must(err)
	found := b.Metadata().Topic(topic)
	if found == nil && p.topicID == [16]byte{} {
		found, err = b.CreateTopic(topic, 2, overrides, false)
		must(err)
	}
	if found == nil || len(found.Partitions()) != 2 || !slices.Equal(found.Overrides(), overrides) ||
		p.topicID != [16]byte{} && found.ID != p.topicID {
		must(fmt.Errorf("the topic is %+v", found))
	}
	id, err := b.InitProducerID()
	if must(err); id <= p.producerID {
		must(fmt.Errorf("producer id %d is handed out again", id))
	}
	for i, held := range b.Partitions() {
		n := int(held.Log.LogEnd()) / perBatch
		contents(t, held.Log, min(max(n, p.acked[i]), p.sent), f)
	}
	for n := range p.sent + 1 { // each again, and a new one
		for _, e := range produce(b, numbered(t, n), numbered(t, n)) {
			if must(e.Err); e.Base != int64(n*perBatch) {
				must(fmt.Errorf("batch %d is at offset %d", n, e.Base))
			}
		}
	}
	b, err = openRoot(t, disk(f.Crash(nil)))
	if must(err); len(b.Partitions()) != 2 {
		must(errors.New("a second power cut loses the topic"))
	}
	for _, held := range b.Partitions() {
		contents(t, held.Log, p.sent+1, f)
	}
}

func TestADataRootSurvivesEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	seen, uneven := map[string]bool{}, false
	for _, dies := range []bool{true, false} {
		for n, more := 0, true; more; n += stride {
			f, p := crashfs.New(), promises{producerID: -1}
			fsys := vfstest.Wrap(disk(f))
			happened := interrupt(f, fsys, n, dies)
			err := p.serve(t, fsys, 1)
			if err == nil {
				err = p.serve(t, fsys, 3) // both partitions roll
			}
			if more = happened(); !more && err != nil {
				t.Fatal(err)
			}
			uneven = uneven || p.acked[0] != p.acked[1]
			for after := range nameCrashes(f) {
				if key := fmt.Sprint(p, look(t, after)); !seen[key] {
					seen[key] = true
					p.check(t, after)
				}
			}
			if dies { // and a restart without a power cut; for a failed sync, see A7
				p.check(t, f)
			}
		}
	}
	if t.Log(len(seen), "distinct crashes"); stride == 1 && (len(seen) < 200 || !uneven) {
		t.Error("too few, or no request failed for only one of its partitions")
	}
}
