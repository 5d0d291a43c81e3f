package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

func (l *Loop) autoCommit() kerr.Code {
	if !l.AutoCommit {
		return kerr.None
	}
	return l.commitAll(true)
}

// commitAll commits all the consumer's positions in one request, and returns the outcome.
func (l *Loop) commitAll(isAuto bool) kerr.Code {
	commit := l.newCommit(isAuto)
	if !l.IsMember {
		if len(commit.Request.Offsets) == 0 {
			return kerr.None
		}
		return l.sendCommit(commit)
	}
	m := l.Member
	hasSyncedSincePoll := m.State == event.InSync && m.HasResponse()
	outcome, send := m.CheckCommit(commit, m.State == event.Stable || hasSyncedSincePoll)
	if !send {
		return outcome
	}
	outcome = l.sendCommit(commit)
	m.HandleError(outcome)
	return outcome
}

// newCommit leaves out the partitions whose positions are being reset or validated.
func (l *Loop) newCommit(isAuto bool) client.Commit {
	var partitions []*meta.Partition
	for _, p := range l.own() {
		if l.cursors[p].valid() {
			partitions = append(partitions, p)
		}
	}
	commit := l.NewCommit(partitions, isAuto)
	for i, p := range partitions {
		commit.Request.Offsets[i].LeaderEpoch = l.cursors[p].epoch
	}
	return commit
}

func (l *Loop) sendCommit(commit client.Commit) kerr.Code {
	x := clientMode{l}.PlanExchange("OffsetCommit")
	if commit.Event.Auto && !x.HasFault && l.repeatQuietly(commit) {
		return kerr.None
	}
	l.cluster.Spend(sim.WriteOperations)
	return l.SendCommit(x, commit)
}

// repeatQuietly reports whether a commit would do no more than keep a member's session alive. If
// so, it renews the session without an event, so that an idle consumer costs little.
//
// Differs from Kafka: it stores such an auto-commit like any other.
func (l *Loop) repeatQuietly(commit client.Commit) bool {
	coordinator := l.cluster.Coordinator()
	if !coordinator.Holds(l.Group, commit.Request.Offsets) {
		return false
	}
	if !l.IsMember {
		return true
	}
	code := kerr.CodeOf(coordinator.Groups().Heartbeat(l.Member.Identity(), l.Member.Generation))
	return code == kerr.None || code == kerr.RebalanceInProgress
}
