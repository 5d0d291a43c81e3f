package group

import (
	"errors"
	"testing"
)

// awaitingReplicas returns a group whose leader a has sent its assignment, and the waiting syncs.
func awaitingReplicas(t *testing.T) (f *fixture, leader, other *Sync) {
	f = newFixture(t, Settings{})
	f.c.cfg.HasFollowers = true
	f.join("a")
	f.join("b")
	f.wait(0)
	leader = f.sync("a")
	other = f.sync("b")
	if !leader.AwaitsReplicas || other.AwaitsReplicas {
		t.Fatal("only the leader's sync writes a record")
	}
	f.want(leader.Result.Err, errWaits)
	f.want(other.Result.Err, errWaits)
	f.wantGroup(CompletingRebalance, 1, "a", "b")
	return f, leader, other
}

func TestMembersGetAnAssignmentOnceItIsReplicated(t *testing.T) {
	f, leader, other := awaitingReplicas(t)
	f.c.SettleAssignment(leader, nil, f.nowMs)
	f.drain()
	f.wantGroup(Stable, 1, "a", "b")
	if string(other.Result.Assignment) != f.ids["b"] {
		t.Errorf("b got %+v", other.Result)
	}
}

func TestAnAssignmentThatIsNotReplicatedStartsAnotherRebalance(t *testing.T) {
	f, leader, other := awaitingReplicas(t)
	timeout := errors.New("not replicated")
	f.c.SettleAssignment(leader, timeout, f.nowMs)
	f.drain()
	f.want(leader.Result.Err, timeout)
	f.want(other.Result.Err, timeout)
	f.wantGroup(PreparingRebalance, 1, "a", "b")
}

func TestAnAssignmentOfAnEarlierGenerationIsIgnored(t *testing.T) {
	f, leader, _ := awaitingReplicas(t)
	f.join("c")
	f.join("a")
	f.join("b")
	f.c.SettleAssignment(leader, nil, f.nowMs)
	f.drain()
	f.wantGroup(CompletingRebalance, 2, "a", "b", "c")
}

func TestTheNextCoordinatorLoadsAnAssignmentThatWasNotSettled(t *testing.T) {
	f, _, _ := awaitingReplicas(t)
	f.restart()
	f.wantGroup(Stable, 1, "a", "b")
	result := f.sync("b").Result
	if string(result.Assignment) != f.ids["b"] {
		t.Errorf("b got %+v", result)
	}
}
