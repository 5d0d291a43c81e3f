package group

import (
	"slices"
	"strings"
	"testing"
)

// scripts/check/referee/wire compares the answers with Kafka's. These tests add what needs a clock.

func TestEachJoinPhaseAndBecomingEmptyAddAGeneration(t *testing.T) {
	f := newFixture(t, Settings{})
	f.stable("ann", "bob")
	f.wantGroup(Stable, 1, "ann", "bob")
	cat := f.join("cat")
	f.want(f.heartbeat("ann"), ErrRebalancing)
	ann := f.join("ann")
	f.want(cat.Result.Err, errWaits)
	f.join("bob")
	if len(ann.Result.Members) != 3 || cat.Result.Members != nil || cat.Result.Leader != f.ids["ann"] {
		t.Fatalf("the leader got %+v, and a follower %+v", ann.Result, cat.Result)
	}
	share := f.sync("cat")
	f.want(share.Result.Err, errWaits)
	if f.sync("ann"); string(share.Result.Assignment) != f.ids["cat"] {
		t.Fatalf("cat got %+v", share.Result)
	}
	for _, name := range []string{"ann", "bob", "cat"} {
		f.want(f.leave(name), nil)
	}
	f.wantGroup(Empty, 3)
}

func TestTheInitialDelayStartsAgainWhileMembersArrive(t *testing.T) {
	f := newFixture(t, Settings{InitialRebalanceDelayMs: 3000})
	f.join("ann")
	f.wait(1000)
	f.join("bob")
	f.wait(4999)
	f.wantGroup(PreparingRebalance, 0, "ann", "bob")
	f.wait(1)
	f.wantGroup(CompletingRebalance, 1, "ann", "bob")
}

func TestHeartbeatsCommitsAndAWaitingJoinKeepASessionAlive(t *testing.T) {
	f := newFixture(t, Settings{})
	f.stable("ann", "bob", "cat")
	f.wait(sessionMs - 1)
	f.want(f.heartbeat("ann"), nil)
	f.want(f.commit(f.identity("bob"), 1, at(1)), nil)
	f.wait(1)
	f.wantGroup(PreparingRebalance, 1, "ann", "bob")
	f.wantRemoval("cat", SessionExpired)
	f.join("ann")
	for range 5 {
		f.want(f.heartbeat("bob"), ErrRebalancing)
		f.wait(sessionMs - 1)
	}
	f.wait(1)
	f.wantGroup(CompletingRebalance, 2, "ann")
}

func TestTheRebalanceTimeoutRemovesWhoDoesNotJoinUnlessItIsStatic(t *testing.T) {
	f := newFixture(t, Settings{})
	f.static["ann"] = true
	f.stable("ann", "bob")
	cat := f.join("cat")
	for range rebalanceMs / 5000 {
		f.want(f.heartbeat("ann"), ErrRebalancing)
		f.want(f.heartbeat("bob"), ErrRebalancing)
		f.wait(5000)
	}
	f.wantGroup(CompletingRebalance, 2, "ann", "cat")
	f.wantRemoval("bob", NotRejoined)
	if cat.Result.Leader != f.ids["cat"] {
		t.Errorf("the absent leader stays: %+v", cat.Result)
	}
}

func TestOnlyANewMembersWaitIsLimited(t *testing.T) {
	f := newFixture(t, Settings{NewMemberTimeoutMs: 5000})
	f.stable("ann", "bob")
	cat, ann := f.join("cat"), f.join("ann")
	f.wait(4999)
	f.want(cat.Result.Err, errWaits)
	f.wait(1)
	f.want(cat.Result.Err, ErrUnknownMember)
	f.want(ann.Result.Err, errWaits)
}

func TestALeaderThatNeverSyncsIsRemoved(t *testing.T) {
	f := newFixture(t, Settings{})
	f.join("ann")
	f.join("bob")
	f.wait(0)
	share := f.sync("bob")
	for range rebalanceMs / 5000 {
		f.want(f.heartbeat("ann"), nil)
		f.wait(5000)
	}
	f.want(share.Result.Err, ErrRebalancing)
	f.wantGroup(PreparingRebalance, 1, "bob")
	f.wantRemoval("ann", NotSynced)
}

func TestAnUnusedIDHoldsUpARebalanceUntilItsSessionTimeout(t *testing.T) {
	f := newFixture(t, Settings{})
	f.stable("ann")
	f.want(f.send("bob", func(j *Join) { j.RequireMemberID = true }).Result.Err, ErrIDRequired)
	f.wantGroup(Stable, 1, "ann")
	f.join("ann")
	f.wait(sessionMs - 1)
	f.wantGroup(PreparingRebalance, 1, "ann")
	f.wait(1)
	f.wantGroup(CompletingRebalance, 2, "ann")
	f.want(f.join("bob").Result.Err, ErrUnknownMember)
}

func TestAStaticMemberReturnsWithoutARebalanceAndFencesItsOldID(t *testing.T) {
	f := newFixture(t, Settings{})
	f.static["bob"] = true
	f.stable("ann", "bob")
	old := f.identity("bob")
	f.want(f.send("bob", func(j *Join) { j.MemberID = "" }).Result.Err, nil)
	f.restart()
	f.wantGroup(Stable, 1, "ann", "bob")
	f.want(f.commit(old, 1, at(1)), ErrFenced)
	if got := f.sync("bob").Result.Assignment; string(got) != old.MemberID {
		t.Errorf("its assignment is %q", got)
	}
}

func TestNoWaitingRequestIsLeftWithoutAReply(t *testing.T) {
	f := newFixture(t, Settings{})
	f.stable("ann", "bob", "cat")
	first, second := f.join("ann"), f.join("ann")
	f.want(first.Result.Err, ErrRebalancing)
	f.want(f.leave("ann"), nil)
	f.want(second.Result.Err, ErrUnknownMember)
	f.join("bob")
	f.join("cat")
	early, late := f.sync("cat"), f.sync("cat")
	f.want(early.Result.Err, ErrRebalancing)
	f.c.Abandon(ErrNotFound)
	f.drain()
	f.want(late.Result.Err, ErrNotFound)
}

func TestTheAssignorIsTheCommonOneThatMostRankFirst(t *testing.T) {
	f := newFixture(t, Settings{})
	offer := func(name, names string) *Join {
		return f.send(name, func(j *Join) {
			j.Protocols = nil
			for name := range strings.FieldsSeq(names) {
				j.Protocols = append(j.Protocols, Protocol{Name: name})
			}
		})
	}
	ann := offer("ann", "x x a b")
	offer("bob", "b a")
	offer("cat", "y b a")
	f.want(offer("dan", "x y").Result.Err, ErrProtocol)
	if f.wait(0); ann.Result.Protocol != "b" {
		t.Errorf("got %+v", ann.Result)
	}
}

func TestARestartForgetsAnUnfinishedRebalanceAndStartsNewSessions(t *testing.T) {
	f := newFixture(t, Settings{})
	f.stable("ann", "bob")
	f.want(f.leave("bob"), nil)
	f.join("ann")
	f.wantGroup(CompletingRebalance, 2, "ann")
	f.nowMs += 10 * sessionMs
	f.restart()
	f.wait(sessionMs - 1)
	f.wantGroup(Stable, 1, "ann", "bob")
	f.want(f.heartbeat("ann"), nil)
	f.wait(1)
	f.wantGroup(PreparingRebalance, 1, "ann")
}

func TestLimitsRefuseARequestAndLeaveTheGroupAsItWas(t *testing.T) {
	f := newFixture(t, Settings{MaxGroups: 1, MaxMembers: 2, MaxGroupBytes: 1000, MaxBytes: 2000,
		MinSessionTimeoutMs: 6000, MaxOffsetMetadataBytes: 2})
	large := func(j *Join) { j.Protocols[0].Metadata = make([]byte, 1000) }
	f.stable("ann")
	before := slices.Clone(f.log)
	f.want(f.send("bob", large).Result.Err, ErrMaxGroupBytes)
	f.want(f.send("ann", large).Result.Err, ErrMaxGroupBytes)
	f.want(f.send("bob", func(j *Join) { j.Group = "h" }).Result.Err, ErrMaxGroups)
	f.want(f.send("bob", func(j *Join) { j.SessionTimeoutMs = 5999 }).Result.Err, ErrSessionTimeout)
	f.want(f.send(strings.Repeat("b", 32767), nil).Result.Err, ErrLongName)
	f.want(f.commit(Identity{Group: "h"}, -1, at(1)), ErrMaxGroups)
	f.want(f.commit(f.identity("ann"), 1, Offset{Metadata: "a😀"}), ErrMetadata)
	if f.wantGroup(Stable, 1, "ann"); len(f.log) != len(before) {
		t.Errorf("%d records were written", len(f.log)-len(before))
	}
	f.want(f.commit(f.identity("ann"), 1, Offset{Metadata: "ชา"}), nil)

	f.join("bob")
	f.want(f.join("cat").Result.Err, ErrGroupFull)
	f.join("ann")
	s := &Sync{Identity: f.identity("ann"), Generation: 2, Done: func() {},
		Assignments: map[string][]byte{f.ids["bob"]: make([]byte, 1000)}}
	f.c.Sync(s, f.nowMs)
	f.drain()
	f.want(s.Result.Err, ErrMaxGroupBytes)
	f.sync("ann")

	many := &Commit{Identity: f.identity("ann"), Generation: 2, Offsets: make([]Offset, 100)}
	for i := range many.Offsets {
		many.Offsets[i].Index = int32(i)
	}
	f.c.Commit(many, f.nowMs)
	f.want(many.Offsets[1].Err, nil)
	f.want(many.Offsets[99].Err, ErrMaxBytes)
	f.want(f.commit(f.identity("ann"), 2, Offset{Offset: 7}), nil) // it replaces one
}
