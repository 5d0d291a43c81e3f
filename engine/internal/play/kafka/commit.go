package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has the part of a Loop that commits its positions.

// commitSync makes one attempt at the application's own commit, for which the application waits.
func (l *Loop) commitSync() (progressed bool) {
	l.blockedUntilMs = l.coordinatorReadyMs
	if !l.wakeup.dueOrSchedule(l.blockedUntilMs) {
		return false
	}
	outcome := l.commitAll(false)
	mustRetry := l.awaitCommit(outcome, apiTimeoutMs)
	l.needsCommit = mustRetry
	if mustRetry || outcome == kerr.None {
		return true
	}

	caught := event.ConsumerThrew{Consumer: l.Self(), Err: outcome}
	switch {
	case outcome == kerr.UnknownMemberID || outcome == kerr.IllegalGeneration:
		caught.Exception = event.CommitFailedException
	case outcome == kerr.RebalanceInProgress:
		caught.Exception = event.RebalanceInProgressException
	case fault.Retriable(outcome):
		caught.Exception = event.CommitTimeoutException
	default:
		l.throwFor(nil, outcome)
		return false
	}
	l.cluster.Emit(nil, caught)
	return true
}

// awaitCommit blocks the application for the delay and the back-off of the commit that it has just
// sent. It reports whether to send the commit again. The timeout counts from the first attempt.
func (l *Loop) awaitCommit(outcome kerr.Code, timeoutMs int64) (mustRetry bool) {
	nowMs := l.cluster.NowMs()
	l.blockedUntilMs = l.coordinatorReadyMs
	if l.commitDeadlineMs == 0 {
		l.commitDeadlineMs = nowMs + timeoutMs
	}
	mustRetry = fault.Retriable(outcome) && nowMs < l.commitDeadlineMs
	if !mustRetry {
		l.commitDeadlineMs = 0
	}
	return mustRetry
}

// autoCommitIfDue sends the periodic auto-commit, for which the application does not wait. It
// returns the outcome, or kerr.None if no commit is due.
func (l *Loop) autoCommitIfDue() (outcome kerr.Code) {
	isRebalancing := l.IsMember && l.Member.JoinReason != ""
	if !l.AutoCommit || isRebalancing || !l.wakeup.dueOrSchedule(l.coordinatorReadyMs) {
		return kerr.None
	}
	nowMs := l.cluster.NowMs()
	if nowMs >= l.NextAutoCommitMs {
		l.PostponeAutoCommit()
		outcome = l.autoCommit()
		readyMs := l.coordinatorReadyMs
		delaysNextCommit := nowMs < readyMs && l.NextAutoCommitMs <= readyMs
		if fault.Retriable(outcome) || delaysNextCommit {
			l.NextAutoCommitMs = readyMs + 1 // the extra millisecond lets other requests go first
		}
	}
	// However short the interval is, an idle consumer wakes for it only once in each poll.
	if l.Settings.AutoCommitIntervalMs < pollTimeoutMs {
		l.wakeup.schedule(nowMs + pollTimeoutMs)
	} else {
		l.wakeup.schedule(l.NextAutoCommitMs)
	}
	return outcome
}

// autoCommit commits now if enable.auto.commit is set, and returns the outcome.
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
	for _, p := range l.assignment() {
		if l.cursors[p].isValid() {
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
	if commit.Event.Auto && !x.HasFault {
		skipped := l.skipUnchangedCommit(commit)
		if skipped {
			return kerr.None
		}
	}
	l.cluster.Spend(sim.WriteOperations)
	return l.SendCommit(x, commit)
}

// skipUnchangedCommit reports whether a commit would do no more than keep a member's session alive.
// If so, it renews the session without an event, so that an idle consumer costs little.
//
// Differs from Kafka: there such an auto-commit is stored like any other.
func (l *Loop) skipUnchangedCommit(commit client.Commit) bool {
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
