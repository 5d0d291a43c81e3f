package replica

import (
	"errors"
	"fmt"
	"math"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
	"kaenlog/engine/vfs/vfstest"
)

const a, b, c ID = 0, 1, 2

type fixture struct {
	*Replica
	t     *testing.T
	nowMs int64
	dead  Set
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func durable(disk *crashfs.FS) vfs.FS { return vfs.FromHackpad(disk, vfs.Options{Durable: true}) }

func open(t *testing.T, id ID, count, minISR int) *fixture {
	f, err := openOn(t, durable(crashfs.New()), id, count, minISR)
	must(t, err)
	return f
}

func openOn(t *testing.T, fsys vfs.FS, id ID, count, minISR int) (*fixture, error) {
	f := &fixture{t: t}
	now := func() int64 { return f.nowMs }
	saved, err := ReadCheckpoints(fsys, ".")
	if err != nil {
		return nil, err
	}
	f.Replica = New(Config{Count: count, MinISR: minISR, LagTimeMaxMs: DefaultLagTimeMaxMs,
		FetchMaxBytes: DefaultFetchMaxBytes}, Host{ID: id, FS: fsys, Dir: "t-0", NowMs: now,
		Checkpoints: saved, Trace: &trace.Recorder{},
		Alive: func(id ID) bool { return !f.dead.Has(id) }})
	log, err := partition.Open(fsys, "t-0", partition.Config{NowMs: now})
	if err == nil && log.TornBytes() > 0 {
		_, err = log.TruncateTail()
	}
	if err != nil {
		return nil, err
	}
	return f, f.Load(log)
}

// write appends one batch for each letter, as the leader of an epoch.
func (f *fixture) write(epoch int32, isr Set, letters string) {
	must(f.t, f.Lead(epoch, isr))
	f.append(letters)
}

func (f *fixture) append(letters string) {
	for _, letter := range []byte(letters) {
		records, _ := batch.Append(nil, batch.NoProducer, []batch.NewRecord{{Value: []byte{letter}}})
		must(f.t, f.log.Append(records, 1).Err)
	}
	must(f.t, f.log.Flush(f.log.LogEnd()))
}

// fetchedBy serves a follower, and returns the high watermark after it.
func (f *fixture) fetchedBy(id ID, offset int64) int64 {
	must(f.t, f.Serve(Fetch{From: id, LeaderEpoch: f.epoch, Offset: offset, LastEpoch: NoEpoch}).Err)
	return f.highWatermark()
}

func (f *fixture) highWatermark() int64 {
	f.log.AdvanceHighWatermark(f.End()) // as the broker does
	return f.log.HighWatermark()
}

// String lists the values with their epochs: "a0 b2".
func (f *fixture) String() string {
	data, err := f.log.FetchUncommitted(nil, f.log.Start(), math.MaxInt)
	must(f.t, err)
	var words []string
	for ; len(data) > 0; data = data[batch.Batch(data).Size():] {
		it := batch.Batch(data).Records()
		it.Next()
		words = append(words, fmt.Sprintf("%s%d", it.Record().Value, batch.Batch(data).LeaderEpoch()))
	}
	return strings.Join(words, " ")
}

func (f *fixture) fetchFrom(leader *fixture) string {
	must(f.t, f.Follow(leader.epoch))
	must(f.t, f.Apply(leader.Serve(f.NextFetch())))
	return f.String()
}

func want[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// Source: PartitionTest.testLastFetchedOffsetValidation, 4.1.0.
func TestTheLeaderComparesTheLastFetchedEpoch(t *testing.T) {
	f := open(t, a, 2, 1)
	for _, e := range []EpochStart{{0, 2}, {3, 8}, {4, 13}, {7, 14}, {9, 17}, {10, 17}} {
		f.write(e.Epoch, Of(a), strings.Repeat("x", int(e.Offset-f.log.LogEnd())))
	}
	want(t, "epochs", fmt.Sprint(f.Epochs()), "[0@0 3@2 4@8 7@13 9@14 10@17]")
	for fetch, expected := range map[EpochStart]string{{2, 5}: "0@2", {6, 6}: "4@13",
		{7, 14}: "agrees", {7, 15}: "7@14", {11, 5}: "OFFSET_OUT_OF_RANGE"} {
		res := f.Serve(Fetch{From: b, LeaderEpoch: 10, Offset: fetch.Offset, LastEpoch: fetch.Epoch})
		got := "agrees"
		if res.Err != nil {
			got = kerr.CodeOf(res.Err).String()
		} else if res.Diverges {
			got = EpochStart{res.Epoch, res.EpochEnd}.String()
		}
		want(t, fetch.String(), got, expected)
		want(t, "has records", len(res.Records) > 0, got == "agrees")
	}
	want(t, "only the fetch that agrees acknowledges", f.FollowerEnd(b), 14)
}

func TestARequestNeedsTheCurrentEpochAndItsLeader(t *testing.T) {
	f := open(t, a, 2, 1)
	must(t, f.Follow(5))
	for epoch, code := range map[int32]kerr.Code{4: 74, 5: 6, 6: 75} {
		want(t, "fetch", kerr.CodeOf(f.Serve(Fetch{From: b, LeaderEpoch: epoch}).Err), code)
	}
	want(t, "produce", kerr.CodeOf(f.CheckProduce(1)), 6)
}

// Source: PartitionTest.testIsrExpansion, 4.1.0.
func TestAFollowerJoinsAtTheHighWatermark(t *testing.T) {
	f := open(t, a, 2, 1)
	f.write(0, Of(a), "0123456789")
	want(t, "high watermark", f.highWatermark(), 10)
	f.fetchedBy(b, 3)
	want(t, "after a fetch at 3", commitISR(f.Replica), Of(a))
	f.fetchedBy(b, 10)
	want(t, "before the commit", f.leader.isr, Of(a))
	f.dead = Of(b) // so that only the proposal holds the high watermark back
	f.append("x")
	want(t, "high watermark while it is joining", f.highWatermark(), 10)
	want(t, "after the commit", commitISR(f.Replica), Of(a)|Of(b))
}

func TestAFollowerDoesNotJoinBelowTheStartOfTheEpoch(t *testing.T) {
	f := open(t, a, 3, 1)
	f.write(0, Of(a)|Of(b), "xy")
	f.write(1, Of(a)|Of(b), "")
	want(t, "high watermark", f.fetchedBy(c, 1), 0)
	want(t, "at 1", commitISR(f.Replica), Of(a)|Of(b))
	f.fetchedBy(c, 2)
	want(t, "at 2", commitISR(f.Replica), Of(a)|Of(b)|Of(c))
}

// Source: PartitionTest.testMaybeShrinkIsr, 4.1.0.
func TestALaggingFollowerHoldsTheHighWatermarkUntilItsRemovalIsCommitted(t *testing.T) {
	f := open(t, a, 2, 1)
	f.write(0, Of(a)|Of(b), "0123456789")
	f.nowMs = 30_000
	want(t, "next check", f.CheckLag(), 30_001)
	want(t, "at the limit", commitISR(f.Replica), Of(a)|Of(b))
	f.nowMs++
	f.CheckLag()
	want(t, "before the commit", f.highWatermark(), 0)
	want(t, "ISR", commitISR(f.Replica), Of(a))
	want(t, "after the commit", f.highWatermark(), 10)
}

// Source: PartitionTest.testShouldNotShrinkIsrIfFollowerCaughtUpToLogEnd, 4.1.0.
func TestASilentFollowerAtTheLogEndStays(t *testing.T) {
	f := open(t, a, 2, 1)
	f.write(0, Of(a)|Of(b), "0123456789")
	f.fetchedBy(b, 10)
	f.nowMs = 30_001
	f.CheckLag()
	want(t, "ISR", commitISR(f.Replica), Of(a)|Of(b))
}

func TestAFollowerThatIsAlwaysOneFetchBehindStays(t *testing.T) {
	f := open(t, a, 2, 1)
	f.write(0, Of(a)|Of(b), "")
	for offset := range int64(10) {
		f.append("x")
		f.nowMs += 10_000
		f.fetchedBy(b, offset)
		f.CheckLag()
	}
	want(t, "ISR", commitISR(f.Replica), Of(a)|Of(b))
}

func TestTheHighWatermarkWaitsForALiveFollowerThatIsAboutToJoin(t *testing.T) {
	f := open(t, a, 2, 1)
	f.write(0, Of(a), "x")
	f.highWatermark()
	f.fetchedBy(b, 0)
	f.append("y")
	f.highWatermark()
	f.fetchedBy(b, 1) // as far as the leader was at the last fetch, but below the high watermark
	f.append("z")
	want(t, "ISR", commitISR(f.Replica), Of(a))
	want(t, "high watermark", f.highWatermark(), 2)
	f.dead = Of(b)
	want(t, "once it is dead", f.highWatermark(), 3)
}

// Source: PartitionTest.testHighWatermarkAdvanceShouldNotAdvanceWhenUnderMinISR, 4.1.0.
func TestTheHighWatermarkStopsBelowMinISR(t *testing.T) {
	f := open(t, a, 3, 3)
	f.write(0, Of(a)|Of(b), "0123456789")
	f.fetchedBy(b, 10)
	want(t, "with all at 10", f.fetchedBy(c, 10), 0)
	want(t, "acks=all", kerr.CodeOf(f.CheckProduce(partition.AcksAll)), 19)
	want(t, "acks=1", f.CheckProduce(1), nil)
	commitISR(f.Replica)
	want(t, "after the commit", f.highWatermark(), 10)
}

// Source: Replica.resetReplicaState, 4.1.0.
func TestOnlyAReelectedLeaderKeepsItsFollowersOffsets(t *testing.T) {
	f := open(t, a, 3, 1)
	f.write(0, Of(a)|Of(b)|Of(c), "x")
	want(t, "while C is behind", f.fetchedBy(b, 1), 0)
	f.write(1, Of(a)|Of(b), "")
	want(t, "re-elected without C", f.highWatermark(), 1)
	must(t, f.Follow(2))
	f.write(3, Of(a)|Of(b), "")
	want(t, "B's log end after another leader", f.FollowerEnd(b), -1)
}

// Source: LogLoader.deleteSegmentsIfLogStartGreaterThanLogEnd, 4.1.0.
func TestALogThatEndsBelowItsSavedStartRestartsThere(t *testing.T) {
	for story, size := range map[string]int64{"a whole batch is left": 69, "a torn tail too": 100} {
		fsys := durable(crashfs.New())
		f, err := openOn(t, fsys, a, 2, 1)
		must(t, err)
		f.write(0, Of(a), "xyz")
		f.highWatermark()
		must(t, errors.Join(f.log.AdvanceLogStart(2), f.Save(), f.log.Close()))
		file, err := fsys.OpenAppend("t-0/00000000000000000000.log")
		must(t, err)
		must(t, errors.Join(file.Truncate(size), file.Close()))

		log, err := partition.Open(fsys, "t-0", partition.Config{NowMs: f.host.NowMs})
		must(t, err)
		must(t, f.Load(log))
		want(t, story, fmt.Sprint(log.Start(), log.HighWatermark(), log.LogEnd(), log.Segments(),
			f.Epochs()), "2 2 2 [2] []")
	}
}

// diverged returns the leader [a0 b2 d5], and makes the follower [a0 b2 c4].
func diverged(t *testing.T, follower *fixture) *fixture {
	leader := open(t, a, 2, 1)
	for _, f := range []*fixture{leader, follower} {
		f.write(0, Of(a), "a")
		f.write(2, Of(a), "b")
	}
	follower.write(4, Of(b), "c")
	leader.write(5, Of(a), "d")
	return leader
}

// Source: AbstractFetcherThreadTest.testDivergingEpochs, 4.1.0.
func TestAFollowerTruncatesWhereTheEpochsDiverge(t *testing.T) {
	follower := open(t, b, 2, 1)
	leader := diverged(t, follower)
	want(t, "first fetch", follower.fetchFrom(leader), "a0 b2")
	want(t, "second fetch", follower.fetchFrom(leader), "a0 b2 d5")
	file, err := vfs.ReadFile(follower.host.FS, "t-0/leader-epoch-checkpoint")
	must(t, err)
	want(t, "checkpoint", string(file), "0\n3\n0 0\n2 1\n5 2\n")
}

// Source: AbstractFetcherThreadTest.testFollowerFetchOutOfRangeLow, 4.1.0.
func TestAFollowerBelowTheLeadersStartBeginsAgain(t *testing.T) {
	leader, follower := open(t, a, 2, 1), open(t, b, 2, 1)
	follower.write(0, Of(b), "a")
	leader.write(0, Of(a), "ab")
	leader.write(4, Of(a), "c")
	leader.highWatermark()
	must(t, errors.Join(leader.log.AdvanceLogStart(2), leader.Save()))
	want(t, "first fetch", follower.fetchFrom(leader), "")
	want(t, "log start", follower.log.Start(), 2)
	want(t, "second fetch", follower.fetchFrom(leader), "c4")
	want(t, "epochs", fmt.Sprint(follower.Epochs(), leader.Epochs()), "[4@2] [4@2]")
}

func TestAFollowerSkipsBatchesOfAnEpochThatItDoesNotKnow(t *testing.T) {
	leader, follower := open(t, a, 2, 1), open(t, b, 2, 1)
	leader.write(0, Of(a), "a")
	leader.write(1, Of(a), "b")
	err := follower.Apply(leader.Serve(Fetch{From: b, LeaderEpoch: 1, LastEpoch: NoEpoch}))
	want(t, "error", kerr.CodeOf(err), 75)
	want(t, "log", follower.String(), "a0")
}

// The follower dies at each file system call of truncating and copying, and then the power fails.
func TestTheEpochCacheMatchesTheLogAfterEveryCrash(t *testing.T) {
	crashes := 0
	for n, died := 0, true; died; n++ {
		disk := crashfs.New()
		fsys := vfstest.Wrap(durable(disk))
		follower, err := openOn(t, fsys, b, 2, 1)
		must(t, err)
		leader, calls := diverged(t, follower), 0
		fsys.FailIf(false, func(int, vfstest.Call) error {
			if calls++; calls > n {
				return errors.New("the process is dead")
			}
			return nil
		})
		err = follower.Follow(5)
		for i := 0; i < 2 && err == nil; i++ {
			err = follower.Apply(leader.Serve(follower.NextFetch()))
		}
		died = calls > n
		for _, outcome := range []int{crashfs.Lost, 10, crashfs.Whole} {
			for kept := range len(disk.Pending()) + 1 {
				choice := make(crashfs.Choice, len(disk.Pending()))
				for i := kept; i < len(choice); i++ {
					choice[i] = outcome
				}
				after, err := openOn(t, durable(disk.Crash(choice)), b, 2, 1)
				must(t, err)
				crashes++
				want(t, "epochs of "+after.String(), fmt.Sprint(after.Epochs()), map[string]string{
					"a0 b2": "[0@0 2@1]", "a0 b2 c4": "[0@0 2@1 4@2]", "a0 b2 d5": "[0@0 2@1 5@2]",
				}[after.String()])
				after.fetchFrom(leader)
				want(t, "log", after.fetchFrom(leader), "a0 b2 d5")
			}
		}
	}
	if crashes < 100 {
		t.Errorf("only %d crashes", crashes)
	}
}

// commitISR accepts a leader's proposal, if it has one, and returns its ISR.
func commitISR(r *Replica) Set {
	if isr := r.Proposal(); isr != 0 {
		r.SetISR(isr)
	}
	return r.leader.isr
}
