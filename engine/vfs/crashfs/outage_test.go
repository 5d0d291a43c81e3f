package crashfs_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/partition"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
	"kaenlog/scripts/check/testtier"
)

// The matrix for errors that pass. An outage begins at each call in turn, and lasts for the rest of
// its step or of the history. Clients go on with their next step after an error.

type outage struct {
	name string
	err  error
	ops  string
}

var outages = []outage{
	{"no space", syscall.ENOSPC, "append"},
	{"no space for names", syscall.ENOSPC, "append create mkdirall rename remove truncate"},
	{"no descriptors", syscall.EMFILE, "open create readdir syncdir"},
	{"failed sync", syscall.ENOSPC, "sync syncdir"},
}

// shop is a broker with a clock, and what its clients have been told.
type shop struct {
	*till
	t       *testing.T
	nowMs   int64
	members int

	fenced  bool            // a transaction has failed, so the producer has to start again
	maybe   []int64         // transactions whose commit got an error
	offset  int64           // of the group "waiters"
	prices  map[byte]byte   // by key
	deleted map[string]bool // topics
}

func (s *shop) open(fsys vfs.FS) {
	s.b = newBroker(fsys, meta.Settings{SegmentBytes: 200, Snapshots: true, Fencing: true},
		func(cfg *broker.Config) {
			cfg.AsKafka, cfg.NowMs = true, func() int64 { return s.nowMs }
			cfg.Groups.Observe = func(e group.Event) {
				if e.Kind == group.Assigned || e.Kind == group.GenerationStarted && e.Group.Members == nil {
					s.members = len(e.Group.Members)
				}
			}
		})
	s.must(s.b.OpenRoot())
}

func (s *shop) must(err error) {
	if s.t.Helper(); err != nil {
		s.t.Fatal(err)
	}
}

func (s *shop) inTransaction(do func() error) (err error) {
	if s.fenced {
		err = s.start()
	}
	if err == nil {
		err = do()
	}
	s.fenced, s.maybe = err != nil, append(s.maybe, s.asked)
	return err
}

func (s *shop) sell(n int64, commit bool) error {
	return s.inTransaction(func() error { return s.transact(n, commit) })
}

func (s *shop) commit() error {
	c, err := s.b.Coordinator()
	if err == nil {
		err = commitBoth(group.Identity{Group: "waiters"}, -1, s.offset+1)(s.b, c)
	}
	if err == nil {
		s.offset++
	}
	return err
}

// join adds a member that never sends a heartbeat.
func (s *shop) join() error {
	c, err := s.b.Coordinator()
	if err != nil {
		return err
	}
	j := &group.Join{Group: "guests", ProtocolType: "consumer",
		Protocols: []group.Protocol{{Name: "range"}}, SessionTimeoutMs: 1000,
		RebalanceTimeoutMs: 1000, Done: func() {}}
	c.Join(j)
	c.Poll()
	sync := &group.Sync{Group: "guests", MemberID: j.Result.MemberID,
		Generation: j.Result.Generation, Done: func() {}}
	c.Sync(sync)
	return errors.Join(j.Result.Err, sync.Result.Err)
}

func (s *shop) menu() request.Partition {
	return s.b.Metadata().Topic("menu").Partitions()[0].ID()
}

// raise raises a key's price. With padding, the batch needs a new segment.
func (s *shop) raise(key byte, padding int) error {
	records, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Timestamp: 9,
		Key: []byte{key}, Value: append([]byte{s.prices[key] + 1}, make([]byte, padding)...)}})
	req := &request.Produce{Acks: partition.AcksAll,
		Entries: []request.Entry{{Partition: s.menu(), Records: records}}}
	if s.b.Produce(req, func() {}); req.Entries[0].Err == nil {
		s.prices[key]++
	}
	return req.Entries[0].Err
}

func (s *shop) clean() (err error) {
	s.b.Clean(func(c broker.Cleaned) { err = errors.Join(err, c.Err) })
	return err
}

func (s *shop) create(name string) error {
	_, err := s.b.CreateTopic(name, s.b.Metadata().Settings.Partitions, nil, false)
	if errors.Is(err, meta.ErrExists) {
		return nil
	}
	return err
}

func (s *shop) history() []func() error {
	return []func() error{
		func() error { return s.sell(1, true) },
		s.commit,
		s.join,
		func() error { return s.sell(2, false) },
		func() error { return s.raise('a', 0) },
		func() error { return s.raise('b', 100) },
		func() error { return s.raise('a', 0) },
		func() error { _, err := s.b.DeleteRecords(s.menu(), 1); return err },
		s.clean,
		func() error { return s.inTransaction(func() error { _, err := s.c.Compact(); return err }) },
		func() error { return s.create("tips") },
		func() error { return s.b.AddPartitions("scratch", 3, false) },
		func() error {
			err := s.b.DeleteTopic(s.b.Metadata().Topic("scratch").ID)
			s.deleted["scratch"] = err == nil
			return err
		},
		func() error { return s.sell(3, true) },
		s.commit,
		func() error { return s.inTransaction(func() error { return s.write(4) }) }, // it times out
	}
}

// idle runs the broker's timers for five seconds, without a request.
func (s *shop) idle() {
	for end, polls := s.nowMs+5000, 0; s.nowMs < end; polls++ {
		waitMs, _ := s.b.PollCoordinators()
		if s.nowMs += min(waitMs, end-s.nowMs); polls > 12 {
			s.t.Fatal("the timer spins")
		}
	}
	_ = s.clean()
}

// checkSettled looks at the broker without sending it a request.
func (s *shop) checkSettled(fsys vfs.FS) {
	dirs := []string{"data"}
	for _, p := range s.b.Partitions() {
		if dirs = append(dirs, "data/"+p.Name()); p.Log.LastStableOffset() != p.Log.LogEnd() {
			s.t.Fatal("read_committed is blocked in ", p.Name())
		}
	}
	for _, dir := range dirs {
		files, err := fsys.ReadDir(dir)
		s.must(err)
		for _, f := range files {
			if strings.Contains(f.Name, ".deleted") || strings.Contains(f.Name, ".until") ||
				s.deleted[strings.TrimRight(f.Name, "-012")] {
				s.t.Fatalf("%s/%s is left", dir, f.Name)
			}
		}
	}
	if s.members > 0 {
		s.t.Fatal("the silent member is still in its group")
	}
}

func (s *shop) checkPrices() {
	data, err := s.b.Partition(s.menu()).Log.Fetch(nil, 1, 1<<20, true)
	s.must(err)
	prices := map[byte]byte{}
	for rest := batch.Batch(data); len(rest) > 0; rest = rest[rest.Size():] {
		if it := rest[:rest.Size()].Records(); it.Next() {
			prices[it.Record().Key[0]] = it.Record().Value[0]
		}
	}
	for key, acked := range s.prices {
		if prices[key] < acked {
			s.t.Fatalf("prices %v, acknowledged %v", prices, s.prices)
		}
	}
}

func (s *shop) checkAcknowledged() {
	s.checkPrices()
	partitions := s.b.Metadata().Topic(topic).Partitions()
	values, _ := readCommitted(s.t, s.b, partitions[0])
	other, _ := readCommitted(s.t, s.b, partitions[1])
	c, err := s.b.Coordinator()
	s.must(err)
	cooks, _ := c.Committed("cooks", txnPartitions[:1])
	waiters, err := c.Committed("waiters", txnPartitions[:1])
	s.must(err)
	sure := slices.DeleteFunc(slices.Clone(values),
		func(n int64) bool { return slices.Contains(s.maybe, n) })
	if !slices.Equal(values, other) || !slices.Equal(sure, s.committed) ||
		cooks[0].Offset != slices.Max(append(other, -1)) || waiters[0].Offset < s.offset {
		s.t.Fatalf("read %v and %v with offsets %v and %v; acknowledged %v and %d", values, other,
			cooks, waiters, s.committed, s.offset)
	}
	if s.deleted["scratch"] && s.b.Metadata().Topic("scratch") != nil {
		s.t.Fatal("a deleted topic is back")
	}
}

// checkPowerCuts starts other brokers on what a power cut leaves: of the unsynced changes none, all
// but the removals, or some.
func (s *shop) checkPowerCuts(f *crashfs.FS) {
	var withoutRemovals crashfs.Choice
	for i, c := range f.Pending() {
		if withoutRemovals = append(withoutRemovals, 0); c.Kind != crashfs.Remove {
			withoutRemovals[i] = crashfs.Whole
		}
	}
	for _, after := range []*crashfs.FS{f.Crash(nil), f.Crash(withoutRemovals), f.CrashSeed(1)} {
		restarted := *s
		restarted.till = &till{committed: s.committed}
		restarted.open(disk(after))
		restarted.idle()
		restarted.checkAcknowledged()
	}
}

func newShop(t *testing.T, fsys vfs.FS, v txn.Version) *shop {
	s := &shop{till: &till{version: v}, t: t, nowMs: 9, fenced: true, offset: -1,
		prices: map[byte]byte{}, deleted: map[string]bool{}}
	s.open(fsys)
	_, orders := s.b.CreateTopic(topic, 2, nil, false)
	_, menu := s.b.CreateTopic("menu", 1, []meta.Override{{Name: "retention.ms", Text: "-1"},
		{Name: "retention.bytes", Text: "-1"}, {Name: "cleanup.policy", Text: "compact,delete"}}, false)
	s.must(errors.Join(orders, menu, s.create("scratch"), s.raise('x', 100)))
	clear(s.prices) // the history deletes that record
	return s
}

// play lets the outage begin at the nth call that it affects, and reports whether there was one.
func (o outage) play(t *testing.T, v txn.Version, n int, brief bool) (happened bool) {
	f, ops, lifted, unsynced := crashfs.New(), strings.Fields(o.ops), false, map[string]bool{}
	fsys := vfstest.Wrap(disk(f))
	s := newShop(t, fsys, v)
	fsys.FailIf(true, func(_ int, c vfstest.Call) error {
		if c.Op == "append" && unsynced[c.Name] {
			t.Errorf("%s is written after its sync has failed", c.Name)
		}
		if lifted || !slices.Contains(ops, c.Op) {
			return nil
		} else if n--; n >= 0 {
			return nil
		}
		if happened = true; c.Op == "sync" && s.isActive(c.Name) {
			unsynced[c.Name] = true
		}
		return o.err
	})
	for _, step := range s.history() {
		if err := step(); !happened {
			s.must(err)
		}
		lifted = happened && brief
	}
	s.idle()
	if o.err != syscall.EMFILE { // reading needs no space
		s.checkPrices()
	}
	s.checkPowerCuts(f)
	lifted = true
	s.idle()
	for _, m := range s.b.Metadata().Topic(topic).Partitions() {
		if end := s.b.Partition(m.ID()).Log.LogEnd(); end > 8 {
			t.Fatalf("four transactions have left %d records and markers", end)
		}
	}
	if !slices.Contains(ops, "sync") {
		s.checkSettled(fsys)
		s.checkAcknowledged()
		s.fenced, s.deleted = true, nil
		s.must(errors.Join(s.sell(9, true), s.commit(), s.raise('c', 100), s.clean(),
			s.create("tips"), s.create("scratch")))
	}
	s.checkPowerCuts(f)
	return happened
}

// isActive reports whether a file is a log of a partition that takes requests.
func (s *shop) isActive(file string) bool {
	return strings.HasSuffix(file, ".log") && slices.ContainsFunc(s.b.Partitions(),
		func(p *broker.Partition) bool { return strings.Contains(file, p.Name()) })
}

func TestTheBrokerResumesByItselfAfterEveryOutage(t *testing.T) {
	testtier.Require(t, testtier.CI)
	step := stride
	if !testtier.Includes(testtier.Full) {
		step = 23
	}
	for _, o := range outages {
		for _, v := range []txn.Version{txn.V1, txn.V2} {
			for n, more := 0, true; more; n += step {
				more = false // unless -run lets the subtest run
				t.Run(fmt.Sprintf("%s/V%d/call %d", o.name, v, n), func(t *testing.T) {
					more = o.play(t, v, n, true) && o.play(t, v, n, false)
				})
			}
		}
	}
}
