package crashfs_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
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

// The matrix for the transaction coordinator. Transaction N writes the value N to two partitions,
// and commits the offset N. The first and the third commit, the second aborts, and the fourth is
// fenced.

const tillID = "till"

var txnPartitions = []txn.Partition{{Topic: topic}, {Topic: topic, Index: 1}}

// till is a transactional producer, with what it has been told.
type till struct {
	b        *broker.Broker
	c        *broker.TxnCoordinator
	version  txn.Version
	producer txn.Producer
	sequence int32

	committed []int64
	asked     int64 // the transaction whose commit has no answer, or 0
}

func openTill(fsys vfs.FS, v txn.Version) (*till, error) {
	s := meta.Settings{SegmentBytes: 300, Snapshots: true, Fencing: true, Transactions: true}
	b := newBroker(fsys, s, func(cfg *broker.Config) { cfg.AsKafka = true })
	return &till{b: b, version: v}, b.OpenRoot()
}

// start fences the producer before it.
func (p *till) start() (err error) {
	if p.c, err = p.b.TxnCoordinator(); err != nil {
		return err
	}
	p.sequence = 0
	if p.producer, err = p.c.Init(tillID, 1000, txn.NoProducer); errors.Is(err, txn.ErrConcurrent) {
		p.producer, err = p.c.Init(tillID, 1000, txn.NoProducer)
	}
	return err
}

func (p *till) write(n int64) error {
	id := tillID
	req := &request.Produce{Acks: partition.AcksAll, TransactionalID: &id, Version: 13}
	if p.version == txn.V1 {
		req.Version = 11
		err := errors.Join(p.c.AddPartitions(id, p.producer, txnPartitions)...)
		if err = errors.Join(err, p.c.AddOffsets(id, p.producer, "cooks")); err != nil {
			return err
		}
	}
	records, _ := batch.Append(nil, batch.Producer{ID: p.producer.ID, Epoch: p.producer.Epoch,
		BaseSequence: p.sequence}, []batch.NewRecord{{Timestamp: 9, Value: []byte{byte(n)}}})
	kafkafmt.SetTransactional(records)
	for _, m := range p.b.Metadata().Topic(topic).Partitions() {
		req.Entries = append(req.Entries, request.Entry{Partition: m.ID(), Records: records})
	}
	p.sequence++
	p.b.Produce(req, func() {})
	commit := &group.Commit{Group: "cooks", Generation: -1,
		Offsets: []group.Offset{{Partition: txnPartitions[0], Offset: n}}}
	p.c.CommitOffsets(id, p.producer, p.version, commit)
	return errors.Join(req.Entries[0].Err, req.Entries[1].Err, commit.Offsets[0].Err)
}

func (p *till) transact(n int64, commit bool) error {
	if err := p.write(n); err != nil {
		return err
	}
	if commit {
		p.asked = n
	}
	next, err := p.c.End(txn.End{ID: tillID, Producer: p.producer, Commit: commit, Version: p.version})
	if err != nil {
		return err
	}
	if p.asked = 0; commit {
		p.committed = append(p.committed, n)
	}
	if p.version == txn.V2 {
		p.producer, p.sequence = next, 0
	}
	return nil
}

// run stops at the first error.
func (p *till) run() error {
	for _, step := range []func() error{
		p.start,
		func() error { return p.transact(1, true) },
		func() error { return p.transact(2, false) },
		func() error { _, err := p.c.Compact(); return err },
		func() error { return p.transact(3, true) },
		func() error { return p.write(4) },
		p.start,
	} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// readCommitted returns what a consumer reads from a partition, and whether that is all of the log.
func readCommitted(t *testing.T, b *broker.Broker, m *meta.Partition) (values []int64, all bool) {
	f := &broker.Fetch{ReadCommitted: true, MaxBytes: 1 << 20,
		Entries: []broker.FetchEntry{{Partition: m.ID(), MaxBytes: 1 << 20, LeaderEpoch: -1}}}
	b.Read(f, nil)
	e := f.Entries[0]
	if e.Err != nil {
		t.Fatal(e.Err)
	}
	for rest := batch.Batch(e.Records); len(rest) > 0; rest = rest[rest.Size():] {
		b := rest[:rest.Size()]
		aborted := slices.ContainsFunc(e.Aborted, func(a broker.AbortedTransaction) bool {
			return a.FirstOffset == b.BaseOffset() // a transaction has one batch here
		})
		if it := b.Records(); !b.IsControl() && !aborted && it.Next() {
			values = append(values, int64(it.Record().Value[0]))
		}
	}
	return values, e.LastStable == b.Partition(m.ID()).Log.LogEnd()
}

// committedAfter starts a broker on f, and returns the transactions that have taken effect. It
// fails unless each has done so everywhere or nowhere, and a new producer can go on.
func committedAfter(t *testing.T, f *crashfs.FS, v txn.Version) string {
	p, err := openTill(disk(f), v)
	if err != nil {
		t.Fatalf("%v; %s", err, f.Origin())
	}
	look := func() (values []int64, stable bool) {
		partitions := p.b.Metadata().Topic(topic).Partitions()
		values, stable = readCommitted(t, p.b, partitions[0])
		other, alsoStable := readCommitted(t, p.b, partitions[1])
		groups, err := p.b.Coordinator()
		if err != nil {
			t.Fatal(err)
		}
		offsets, err := groups.Committed("cooks", txnPartitions[:1])
		if err != nil || !slices.Equal(values, other) ||
			offsets[0].Offset != slices.Max(append(other, -1)) {
			t.Fatalf("torn: %v, %v and %+v, %v; %s", values, other, offsets, err, f.Origin())
		}
		return values, stable && alsoStable && !offsets[0].Pending
	}
	before, _ := look() // the start alone has finished what was decided
	if err = p.start(); err == nil {
		err = p.transact(9, true)
	}
	after, stable := look()
	if err != nil || !stable || !slices.Equal(after, append(before, 9)) {
		t.Fatalf("%v: %v, then %v, stable %t; %s", err, before, after, stable, f.Origin())
	}
	return fmt.Sprint(before)
}

func TestATransactionIsWholeOrAbsentAfterEveryCrash(t *testing.T) {
	testtier.Require(t, testtier.Full)
	crashTransactions(t, txn.V1)
	crashTransactions(t, txn.V2)
}

func crashTransactions(t *testing.T, v txn.Version) {
	seen, finished := map[string]string{}, false
	for _, dies := range []bool{true, false} {
		for n, more := 0, true; more; n += stride {
			f := crashfs.New()
			fsys := vfstest.Wrap(disk(f))
			p, err := openTill(fsys, v)
			if err == nil {
				_, err = p.b.CreateTopic(topic, 2, nil, false)
			}
			if err != nil {
				t.Fatal(err)
			}
			happened := interrupt(f, fsys, n, dies)
			err = p.run()
			if more = happened(); !more && err != nil {
				t.Fatal(err)
			}
			allowed := []string{fmt.Sprint(p.committed)}
			if p.asked != 0 {
				allowed = append(allowed, fmt.Sprint(append(p.committed, p.asked)))
			}
			for after := range nameCrashes(f) {
				key := look(t, after)
				if _, ok := seen[key]; !ok {
					seen[key] = committedAfter(t, after, v)
				}
				if !slices.Contains(allowed, seen[key]) {
					t.Fatalf("V%d, call %d, dies %v: %s, want one of %q; %s", v, n, dies, seen[key],
						allowed, after.Origin())
				}
				finished = finished || seen[key] != allowed[0]
			}
		}
	}
	if t.Log(len(seen), "distinct crashes"); stride == 1 && !finished {
		t.Error("no start has finished a commit that got no answer")
	}
}
