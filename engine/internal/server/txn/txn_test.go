package txn

import (
	"errors"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/kerr"
)

const id, timeoutMs = "till", 60_000

var orders0, orders1 = Partition{Topic: "orders"}, Partition{Topic: "orders", Index: 1}

// fixture is a coordinator with a clock and a log, and one producer that uses it.
type fixture struct {
	*testing.T
	c        *Coordinator
	settings Settings
	version  Version
	nowMs    int64
	nextID   int64
	noIDs    error
	log      []Record
	events   []Event
	producer Producer
}

func newFixture(t *testing.T, v Version, s Settings) *fixture {
	s.Version = int64(v)
	f := &fixture{T: t, settings: s, version: v, nowMs: 1000, nextID: 7}
	f.restart()
	f.producer, _ = f.init(NoProducer)
	return f
}

func inBothVersions(t *testing.T, test func(f *fixture)) {
	t.Run("V1", func(t *testing.T) { test(newFixture(t, V1, Settings{})) })
	t.Run("V2", func(t *testing.T) { test(newFixture(t, V2, Settings{})) })
}

func (f *fixture) restart() {
	f.c = New(Config{Settings: f.settings, Exists: func(p Partition) bool { return p.Topic != "gone" },
		NewProducerID: func() (int64, error) { f.nextID++; return f.nextID - 1, f.noIDs }})
	for _, r := range f.log {
		f.c.Replay(r.Key, r.Value, func(string) bool { return true })
	}
	f.c.Resume(f.nowMs)
	f.drain()
}

func (f *fixture) drain() {
	out := f.c.Take()
	f.log, f.events = append(f.log, out.Records...), append(f.events, out.Events...)
}

func (f *fixture) init(current Producer) (Producer, error) {
	defer f.drain()
	return f.c.Init(id, timeoutMs, current, f.nowMs)
}

// add adds partitions in the way of the fixture's version.
func (f *fixture) add(p Producer, partitions ...Partition) error {
	defer f.drain()
	if f.version == V1 {
		return errors.Join(f.c.AddPartitions(id, p, partitions, f.nowMs)...)
	}
	return errors.Join(f.c.Check(Check{id, p, V2, partitions}, f.nowMs)...)
}

func (f *fixture) end(p Producer, commit bool) (Producer, error) {
	defer f.drain()
	return f.c.End(End{id, p, commit, f.version}, f.nowMs)
}

func (f *fixture) writeMarkers() []Marker {
	defer f.drain()
	markers := f.c.Markers(id)
	for _, m := range markers {
		f.c.MarkerWritten(m, f.nowMs)
	}
	return markers
}

// transact runs a whole transaction, and returns the id and epoch that it had.
func (f *fixture) transact(commit bool) Producer {
	f.Helper()
	used := f.producer
	f.want(f.add(used, orders0), kerr.None)
	next, err := f.end(used, commit)
	f.want(err, kerr.None)
	f.writeMarkers()
	f.producer = next
	return used
}

func (f *fixture) wait(ms int64) {
	f.nowMs += ms
	f.c.Poll(f.nowMs)
	f.drain()
}

func (f *fixture) want(err error, code kerr.Code) {
	f.Helper()
	if kerr.CodeOf(err) != code {
		f.Fatalf("got %v, want %v", err, code)
	}
}

func (f *fixture) wantState(s State, epoch int16) {
	f.Helper()
	if d, _ := f.c.Describe(id); d.State != s || d.Producer.Epoch != epoch {
		f.Fatalf("%+v, want %s in epoch %d", d, s, epoch)
	}
}

// bump is what ending a transaction adds to the epoch.
func (f *fixture) bump() int16 { return int16(f.version - V1) }

func TestACommitIsPreparedThenMarkedThenComplete(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		offsets := Partition{Topic: group.OffsetsTopic}
		f.want(f.add(f.producer, offsets, orders1), kerr.None)
		f.want(f.add(f.producer, orders0, orders1, orders0), kerr.None)
		f.want(f.add(f.producer, orders0), kerr.None)
		next, err := f.end(f.producer, true)
		f.want(err, kerr.None)
		f.wantState(PrepareCommit, f.bump())
		f.want(f.add(next, orders0), kerr.ConcurrentTransactions)
		_, err = f.end(f.producer, true)
		f.want(err, kerr.ConcurrentTransactions)
		_, err = f.end(f.producer, false)
		f.want(err, kerr.InvalidTxnState)
		want := []Marker{{id, next, 0, true, orders0}, {id, next, 0, true, orders1},
			{id, next, 0, true, offsets}}
		if got := f.writeMarkers(); !slices.Equal(got, want) {
			f.Errorf("markers %v", got)
		}
		f.wantState(CompleteCommit, f.bump())
		if len(f.log) != 5 || !f.events[1].Began || f.events[2].Began ||
			!slices.Equal(f.events[2].Added, []Partition{orders0}) {
			f.Errorf("%d records; events %+v", len(f.log), f.events)
		}
	})
}

func TestARepeatedEndGetsTheSameAnswerEvenAfterARestart(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		for _, commit := range []bool{true, false} {
			used := f.transact(commit)
			f.restart()
			if next, err := f.end(used, commit); err != nil || next != f.producer {
				f.Errorf("the repeat: %v, %v", next, err)
			}
			_, err := f.end(used, !commit)
			f.want(err, kerr.InvalidTxnState)
		}
	})
}

func TestALateCommitTearsTheNextTransactionOnlyUnderV1(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		late := f.transact(true)
		f.want(f.add(f.producer, orders0), kerr.None)
		_, err := f.end(late, true)
		if f.version == V1 {
			f.want(err, kerr.None)
			f.wantState(PrepareCommit, 0)
		} else {
			f.want(err, kerr.ProducerFenced)
			f.wantState(Ongoing, 1)
		}
	})
}

func TestEndingNothing(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		_, err := f.end(f.producer, true)
		f.want(err, kerr.InvalidTxnState)
		if _, err = f.end(f.producer, false); f.version == V1 {
			f.want(err, kerr.InvalidTxnState)
			return
		}
		f.wantState(CompleteAbort, 1)
		f.log = f.log[:len(f.log)-1] // a start completes it without any marker
		f.restart()
		f.wantState(CompleteAbort, 1)
	})
}

func TestANewProducerAbortsTheOpenTransactionAndFencesTheOld(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		zombie := f.producer
		f.want(f.add(zombie, orders0), kerr.None)
		for range 2 {
			_, err := f.init(NoProducer)
			f.want(err, kerr.ConcurrentTransactions)
			f.wantState(PrepareAbort, 1)
		}
		if m := f.writeMarkers(); len(m) != 1 || m[0].Commit || m[0].Producer.Epoch != 1 {
			f.Errorf("markers %v", m)
		}
		if next, err := f.init(NoProducer); err != nil || next != (Producer{zombie.ID, 2}) {
			f.Fatal(next, err)
		}
		f.want(f.add(zombie, orders0), kerr.ProducerFenced)
		_, err := f.end(zombie, true)
		f.want(err, kerr.ProducerFenced)
		_, err = f.init(zombie)
		f.want(err, kerr.ProducerFenced)
		f.want(f.add(Producer{99, 2}, orders0), kerr.InvalidProducerIDMapping)
	})
}

func TestAProducerRaisesItsOwnEpochOnce(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		for range 2 {
			if next, err := f.init(f.producer); err != nil || next.Epoch != 1 {
				f.Fatal(next, err)
			}
		}
	})
}

func TestATransactionTimesOutAtItsDeadline(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		f.want(f.add(f.producer, orders0), kerr.None)
		f.wait(timeoutMs - 1)
		f.want(f.add(f.producer, orders1), kerr.None) // it does not postpone the deadline
		f.restart()
		f.wait(0)
		f.wantState(Ongoing, 0)
		f.wait(1)
		if f.wantState(PrepareAbort, 1); f.events[len(f.events)-1].Cause != TimedOut {
			f.Errorf("%+v", f.events)
		}
		f.writeMarkers()
		_, commitErr := f.end(f.producer, true)
		_, abortErr := f.end(f.producer, false)
		_, initErr := f.init(f.producer)
		want := map[Version][3]kerr.Code{V2: {kerr.InvalidTxnState, kerr.None, kerr.None},
			V1: {kerr.ProducerFenced, kerr.ProducerFenced, kerr.ProducerFenced}}[f.version]
		for i, err := range []error{commitErr, abortErr, initErr} {
			f.want(err, want[i])
		}
	})
}

func TestVersion1VerifiesThatAPartitionWasAdded(t *testing.T) {
	f := newFixture(t, V1, Settings{})
	got := f.c.AddPartitions(id, f.producer, []Partition{orders0, {Topic: "gone"}}, f.nowMs)
	if !slices.Equal(got, []error{ErrNotAttempted, ErrNoPartition}) {
		t.Errorf("with an unknown partition: %v", got)
	}
	f.wantState(Empty, 0)
	f.want(f.add(f.producer, orders0), kerr.None)
	got = f.c.Check(Check{id, f.producer, V1, []Partition{orders0, orders1}}, f.nowMs)
	if !slices.Equal(got, []error{nil, ErrNotAdded}) {
		t.Errorf("the check: %v", got)
	}
}

func TestARestartWritesAllMarkersAgain(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		f.want(f.add(f.producer, orders0, orders1), kerr.None)
		before := f.c.List()
		if f.restart(); !reflect.DeepEqual(f.c.List(), before) {
			f.Errorf("%+v, was %+v", f.c.List(), before)
		}
		_, err := f.end(f.producer, true)
		f.want(err, kerr.None)
		all := f.c.Markers(id)
		if f.c.MarkerWritten(all[0], f.nowMs); !slices.Equal(f.c.Markers(id), all[1:]) {
			f.Errorf("after the first: %v", f.c.Markers(id))
		}
		if f.restart(); !slices.Equal(f.writeMarkers(), all) {
			f.Error("other markers after the restart")
		}
		f.wantState(CompleteCommit, f.bump())
	})
}

func TestTheEpochsRunOutAfter32767Transactions(t *testing.T) {
	f := newFixture(t, V2, Settings{})
	for range math.MaxInt16 - 1 {
		f.transact(true)
		f.log, f.events = nil, nil
	}
	last := f.producer
	f.want(f.add(last, orders0), kerr.None)
	f.noIDs = errors.New("the disk is full")
	if _, err := f.end(last, true); err != f.noIDs {
		t.Fatal(err)
	}
	f.wantState(Ongoing, math.MaxInt16-1)
	f.noIDs = nil
	next, err := f.end(last, true)
	if err != nil || next.ID == last.ID || next.Epoch != 0 {
		t.Fatal(next, err)
	}
	if f.restart(); f.writeMarkers()[0].Producer != (Producer{last.ID, math.MaxInt16}) {
		t.Error("the marker must have the old id")
	}
	f.restart()
	if again, err := f.end(last, true); err != nil || again != next {
		t.Errorf("the repeat: %v, %v", again, err)
	}
	f.want(f.add(next, orders0), kerr.None)
	_, err = f.end(last, true)
	f.want(err, kerr.InvalidProducerIDMapping)
}

func TestAFenceAtTheLastEpochDoesNotOverflow(t *testing.T) {
	inBothVersions(t, func(f *fixture) {
		for f.producer.Epoch < math.MaxInt16-1 {
			f.producer, _ = f.init(NoProducer)
		}
		f.want(f.add(f.producer, orders0), kerr.None)
		f.wait(timeoutMs)
		if m := f.writeMarkers()[0]; m.Producer.Epoch != math.MaxInt16 {
			f.Errorf("%+v", m)
		}
		if f.add(Producer{f.producer.ID, math.MaxInt16}, orders0) == nil {
			f.Error("the marker's epoch can begin a transaction")
		}
		if next, err := f.init(NoProducer); err != nil || next.ID == f.producer.ID || next.Epoch > 1 {
			f.Error(next, err)
		}
	})
}

func TestLimitsAndExpiry(t *testing.T) {
	f := newFixture(t, V2, Settings{MaxIDs: 2, MaxBytes: 500, MaxTimeoutMs: timeoutMs,
		IDExpirationMs: 2 * timeoutMs})
	for _, c := range []struct {
		id        string
		timeoutMs int32
		code      kerr.Code
		hint      string
	}{
		{"", 1, kerr.InvalidRequest, ""},
		{strings.Repeat("x", 1<<15), 1, kerr.InvalidRequest, ""},
		{"a", 0, kerr.InvalidTransactionTimeout, ""},
		{"a", timeoutMs + 1, kerr.InvalidTransactionTimeout, "transaction.max.timeout.ms"},
		{strings.Repeat("x", 400), 1, kerr.PolicyViolation, "max.transactions.bytes"},
		{"a", 1, kerr.None, ""},
		{"b", 1, kerr.PolicyViolation, "max.transactional.ids"},
	} {
		_, err := f.c.Init(c.id, c.timeoutMs, NoProducer, f.nowMs)
		if f.want(err, c.code); c.hint != "" && !strings.Contains(err.Error(), c.hint) {
			t.Errorf("%v does not name %s", err, c.hint)
		}
	}
	f.want(f.add(f.producer, Partition{Topic: strings.Repeat("t", 249)}), kerr.PolicyViolation)
	f.wait(2*timeoutMs - 1)
	f.want(f.add(f.producer, orders0), kerr.None)
	f.wait(1)
	if f.restart(); len(f.c.List()) != 1 || f.c.bytes != int64(idBytes+len(id)+partitionBytes+6) {
		t.Errorf("%+v, %d bytes", f.c.List(), f.c.bytes)
	}
	_, err := f.c.Describe("a")
	f.want(err, kerr.TransactionalIDNotFound)
}
