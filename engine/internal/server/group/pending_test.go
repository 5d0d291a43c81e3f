package group

import "testing"

var inputs0 = Partition{Topic: "inputs"}

func allGroups(string) bool { return true }

func (f *fixture) commitPending(producerID, offset int64, id Identity, generation int32) error {
	req := &Commit{Identity: id, Generation: generation,
		Offsets: []Offset{{Partition: inputs0, Offset: offset}}}
	f.c.CommitInTransaction(req, producerID, f.nowMs)
	f.drain()
	return req.Offsets[0].Err
}

func (f *fixture) wantFetched(offset int64, pending bool) {
	f.Helper()
	f.drain()
	if o := f.c.Committed("g", []Partition{inputs0}, f.nowMs)[0]; o.Offset != offset ||
		o.Pending != pending {
		f.Fatalf("%+v, want offset %d, pending %t", o, offset, pending)
	}
}

func TestTheLatestRecordThatCountsIsTheOffset(t *testing.T) {
	f, outsider := newFixture(t, Settings{}), Identity{Group: "g"}
	pend := func(producerID, offset int64) {
		if err := f.commitPending(producerID, offset, outsider, -1); err != nil {
			t.Fatal(err)
		}
	}
	pend(1, 5)
	f.wantFetched(-1, true)
	f.c.EndTransaction(1, false, allGroups)
	f.wantFetched(-1, false)

	pend(1, 5)
	pend(1, 6)
	f.c.EndTransaction(1, true, func(string) bool { return false }) // another partition's marker
	f.wantFetched(-1, true)
	f.c.EndTransaction(1, true, allGroups)
	f.wantFetched(6, false)

	pend(1, 7) // a plain commit overtakes it
	f.c.Commit(&Commit{Identity: outsider, Generation: -1,
		Offsets: []Offset{{Partition: inputs0, Offset: 2}}}, f.nowMs)
	f.wantFetched(2, true)
	f.c.EndTransaction(1, true, allGroups)
	f.wantFetched(2, false)

	for _, laterCommits := range []bool{true, false} { // so does a later transaction, if it commits
		pend(1, 8)
		pend(2, 9)
		f.c.EndTransaction(2, laterCommits, allGroups)
		f.c.EndTransaction(1, true, allGroups)
		f.wantFetched(map[bool]int64{true: 9, false: 8}[laterCommits], false)
	}
}

func TestWhoMayCommitInATransaction(t *testing.T) {
	f := newFixture(t, Settings{})
	f.stable("ann")
	for _, c := range []struct {
		id         Identity
		generation int32
		want       error
	}{
		{f.identity("ann"), 1, nil},
		{Identity{Group: "g"}, -1, nil},
		{f.identity("ann"), 0, ErrGeneration},
		{Identity{Group: "g", MemberID: "bob"}, 1, ErrUnknownMember},
		{Identity{Group: "other", MemberID: "ann"}, 1, ErrGeneration},
		{Identity{}, -1, ErrGroupID},
	} {
		if err := f.commitPending(1, 5, c.id, c.generation); err != c.want {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestAPendingOffsetKeepsItsGroupButNotAgainstADeletion(t *testing.T) {
	f := newFixture(t, Settings{EmptyRetentionMs: 10, OffsetsRetentionMs: 10})
	if err := f.commitPending(1, 5, Identity{Group: "g"}, -1); err != nil {
		t.Fatal(err)
	}
	f.wait(100)
	f.wantFetched(-1, true)
	if err := f.c.Delete("g", f.nowMs); err != nil {
		t.Fatal(err)
	}
	f.c.EndTransaction(1, true, allGroups)
	if f.wantFetched(-1, false); len(f.log) != 2 || f.log[0].Value != nil {
		t.Errorf("the offset and the group need a tombstone each: %q", f.log)
	}
}
