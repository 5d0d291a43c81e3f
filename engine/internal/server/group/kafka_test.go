package group

import "testing"

// These answers were measured on Kafka 4.1.0; scripts/check/referee/wire has the recordings.

func TestARebalancingGroupIsDescribedWithItsLastAssignment(t *testing.T) {
	f := newFixture(t, Settings{})
	wantAssignment := func(want string) {
		t.Helper()
		if d := f.describe(); string(d.Members[0].Assignment) != want || d.Members[0].Metadata != nil {
			t.Errorf("%s: %+v, want the assignment %q and no metadata", d.State, d.Members[0], want)
		}
	}
	f.stable("ann")
	f.join("bob")
	wantAssignment(f.ids["ann"])
	f.join("ann")
	wantAssignment(f.ids["ann"])
	f.join("cat")
	wantAssignment("")
}

func TestASyncThatDoesNotWaitRenewsNoSession(t *testing.T) {
	f := newFixture(t, Settings{})
	f.stable("ann")
	f.wait(sessionMs - 1)
	f.want(f.sync("ann").Result.Err, nil)
	f.wait(1)
	f.wantRemoval("ann", SessionExpired)
}

func TestACommitThatStoresNothingCreatesNoGroup(t *testing.T) {
	f := newFixture(t, Settings{MaxOffsetMetadataBytes: 1})
	long := at(1)
	long.Metadata = "long"
	f.want(f.commit(Identity{Group: "g"}, -1, long), ErrMetadata)
	f.wantGroup(Dead, 0)
}
