package group

import (
	"slices"
	"testing"
)

// The assignments were observed on Kafka 4.1.0.
func TestTheAssignorsDivideSixPartitionsAsKafkaDoes(t *testing.T) {
	for assignor, ofThree := range map[string]string{"uniform": "01 34 25", "range": "01 23 45"} {
		f := newConsumerFixture(t, Settings{})
		ann, bob, cat := f.client("ann"), f.client("bob"), f.client("cat")
		ann.Assignor = &assignor
		f.settle(ann, bob)
		f.wantOwned("012 345", ann, bob)
		f.settle(ann, bob, cat)
		f.wantOwned(ofThree, ann, bob, cat)
		cat.leave(LeaveEpoch)
		f.wantGroup(Assigning, 4, "ann", "bob")
		f.settle(ann, bob)
		f.wantOwned("012 345", ann, bob)
	}
}

func TestUniformBalancesMembersWithDifferentTopics(t *testing.T) {
	f := newConsumerFixture(t, Settings{})
	f.topics["tips"] = 2
	ann, bob := f.client("ann"), f.client("bob")
	ann.Topics = []string{"tips", "orders", "missing"}
	f.settle(ann, bob)
	f.wantOwned("01tips01 2345", ann, bob)
}

func TestABusyMemberHoldsUpOnlyItsOwnPartitionUntilTheRebalanceTimeout(t *testing.T) {
	f := newConsumerFixture(t, Settings{})
	busy, bob, cat := f.client("ann"), f.client("bob"), f.client("cat")
	f.settle(busy, bob)
	f.settle(bob, cat)
	for range rebalanceMs / intervalMs {
		_, err := busy.send()
		f.want(err, nil)
		f.settle(bob, cat)
		f.wantOwned("34 5", bob, cat)
		f.wantGroup(Reconciling, 3, "ann", "bob", "cat")
		f.wait(intervalMs)
	}
	f.wantRemoval("ann", NotRevoked)
	f.want(busy.beat(), ErrUnknownMember)
	f.settle(bob, cat)
	f.wantOwned("034 125", bob, cat)
}

func TestARestartGivesAFullRebalanceTimeoutWhateverTheRecordsOrder(t *testing.T) {
	f := newConsumerFixture(t, Settings{})
	ann, bob := f.client("ann"), f.client("bob")
	f.settle(ann)
	f.settle(bob)
	ann.send()
	ann.RebalanceTimeoutMs = 5000
	ann.send()
	f.compact(len(f.log))
	f.restart()
	f.wait(4999)
	f.wantGroup(Reconciling, 2, "ann", "bob")
	f.wait(1)
	f.wantRemoval("ann", NotRevoked)
}

func TestOnlyAHeartbeatRenewsAConsumersSession(t *testing.T) {
	f := newConsumerFixture(t, Settings{})
	ann := f.client("ann")
	f.settle(ann)
	f.wait(sessionMs - 1)
	f.settle(ann)
	f.wait(sessionMs - 1)
	f.want(ann.commit(ann.Epoch), nil)
	f.wait(1)
	f.wantRemoval("ann", SessionExpired)
	f.wantGroup(Empty, 2)
}

func (c *client) commit(epoch int32) error {
	defer c.f.drain()
	req := &Commit{Identity: c.Identity, Generation: epoch, Offsets: []Offset{at(7)},
		ReportsMissingGroup: true}
	c.f.c.Commit(req, c.f.nowMs)
	return req.Offsets[0].Err
}

func TestThePreviousEpochIsGoodForAHeartbeatButNotForOffsets(t *testing.T) {
	f := newConsumerFixture(t, Settings{})
	ann, bob := f.client("ann"), f.client("bob")
	f.settle(ann)
	withAll := *ann
	f.settle(bob)
	f.want(ann.beat(), nil)
	ann.send() // the response with epoch 2 is lost
	f.want(ann.commit(1), ErrStaleEpoch)
	f.want(f.c.CheckOffsetFetch("g", &ann.MemberID, 1, f.nowMs), ErrStaleEpoch)
	f.want(withAll.beat(), ErrFencedEpoch)
	f.want(ann.beat(), nil)
	f.want(ann.commit(2), nil)
	f.want(f.commit(ann.Identity, 2, at(1)), ErrCommitVersion)
	f.want(f.commit(Identity{Group: "g"}, -1, at(1)), ErrUnknownMember)
	ann.Epoch++
	f.want(ann.beat(), ErrFencedEpoch)
}

func TestAStaticConsumerReturnsWithoutAGroupEpoch(t *testing.T) {
	f := newConsumerFixture(t, Settings{})
	f.static["ann"] = true
	ann, bob, restarted := f.client("ann"), f.client("bob"), f.client("ann")
	restarted.MemberID = "ann-2"
	f.settle(ann, bob)
	f.want(restarted.beat(), ErrUnreleasedInstance)
	ann.leave(StaticLeaveEpoch)
	f.settle(bob, restarted)
	f.wantOwned("012 345", restarted, bob)
	f.wantGroup(Stable, 2, "ann", "bob")
	f.want(ann.beat(), ErrFenced)
}

func TestOnlyAnEmptyGroupChangesItsProtocolAndItKeepsItsOffsets(t *testing.T) {
	f := newConsumerFixture(t, Settings{})
	f.want(f.commit(Identity{Group: "g"}, -1, at(5)), nil)
	wantAfterRestart := func(name string) {
		t.Helper()
		for _, compacted := range []int{0, len(f.log)} {
			f.compact(compacted)
			f.restart()
			f.wantGroup(Stable, 1, name)
			if got := f.committed("g"); got != 5 {
				t.Fatalf("the committed offset is %d", got)
			}
		}
	}
	for _, classic := range []string{"bob", "cat"} {
		ann := f.client("ann")
		f.stable(classic)
		f.want(ann.beat(), ErrClassicGroup)
		wantAfterRestart(classic)
		f.want(f.leave(classic), nil)
		f.wait(0)
		f.settle(ann)
		f.want(f.join("dan").Result.Err, ErrConsumerGroup)
		wantAfterRestart("ann")
		ann.leave(LeaveEpoch)
	}
	f.want(f.c.Delete("g", f.nowMs), nil)
	f.drain()
	f.restart()
	f.wantGroup(Dead, 0)
	f.compact(len(f.log))
	if slices.ContainsFunc(f.log, func(r Record) bool { return r.Value != nil }) {
		t.Error("a deleted group has a record without a tombstone")
	}
}

func TestAnEmptyConsumerGroupExpiresFromItsLastCommit(t *testing.T) {
	f := newConsumerFixture(t, Settings{OffsetsRetentionMs: 60_000, EmptyRetentionMs: 1000})
	ann := f.client("ann")
	f.settle(ann)
	f.want(ann.commit(1), nil)
	f.wait(30_000)
	f.restart()
	f.wait(29_999)
	f.wantGroup(Empty, 2)
	f.wait(1)
	f.wantGroup(Dead, 0)
}

func TestARefusedFirstHeartbeatLeavesNothing(t *testing.T) {
	for want, edit := range map[error]func(*client){
		ErrRegex:         func(c *client) { c.Regex = new("[") },
		ErrAssignor:      func(c *client) { c.Assignor = new("sticky") },
		ErrHeartbeat:     func(c *client) { c.Owned = nil },
		ErrNotFound:      func(c *client) { c.Epoch = 1 },
		ErrMaxGroupBytes: func(c *client) { c.f.topics["orders"] = 100 },
	} {
		f := newConsumerFixture(t, Settings{MaxGroupBytes: 1000})
		ann := f.client("ann")
		edit(ann)
		f.want(ann.beat(), want)
		if len(f.log)+len(f.events)+len(f.c.groups) > 0 {
			t.Errorf("%v: there is a record, an event or a group", want)
		}
	}
}

func TestAFullConsumerGroupStillServesItsMembers(t *testing.T) {
	f := newConsumerFixture(t, Settings{MaxMembers: 1})
	ann := f.client("ann")
	f.settle(ann)
	f.want(f.client("bob").beat(), ErrGroupFull)
	f.settle(ann)
}

func TestAGroupRecoversFromEachPartOfAJoinsRecords(t *testing.T) {
	for kept, more := 0, true; more; kept++ {
		f := newConsumerFixture(t, Settings{})
		ann, bob := f.client("ann"), f.client("bob")
		f.settle(bob)
		end := len(f.log) + kept
		ann.send()
		more = end < len(f.log)
		f.log = f.log[:end]
		f.restart()
		f.settle(ann, bob)
		f.wantOwned("345 012", ann, bob)
	}
}
