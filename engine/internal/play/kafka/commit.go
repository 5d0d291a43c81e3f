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

// awaitedCommit is a commit that the consumer retries until a deadline: the application's own, or
// the auto-commit before a join or a reconciliation.
type awaitedCommit struct {
	startMs    int64
	deadlineMs int64
	hasWaited  bool // for a response, or for the coordinator to be found

	// Of the latest attempt, until the loop has acted on its outcome.
	isAttempted, hasOutcome bool
	outcome                 kerr.Code
}

// commitSync takes the next step of the application's own commit, for which the application waits.
//
// Source: ConsumerCoordinator.commitOffsetsSync, 4.1.0.
func (l *Loop) commitSync() (progressed bool) {
	l.blockedUntilMs = l.coordinatorReadyMs
	if !l.wakeup.dueOrSchedule(l.blockedUntilMs) {
		return false
	}
	l.attemptCommit(apiTimeoutMs)
	outcome, progressed := l.endAttempt(fault.Retriable)
	l.needsCommit = l.awaited != nil
	l.reportBlocking()
	if l.needsCommit || outcome == kerr.None {
		return progressed
	}

	caught := event.ConsumerThrew{Consumer: l.Self(), Err: outcome}
	switch {
	case outcome == kerr.UnknownMemberID, outcome == kerr.IllegalGeneration,
		l.membership.isStale(outcome):
		caught.Exception = event.CommitFailedException
		// The partitions' next owner will read these records, so working on them would repeat them.
		caught.DropsPolled = l.Settings.CommitsBefore
	case outcome == kerr.RebalanceInProgress:
		caught.Exception = event.RebalanceInProgressException
	case fault.Retriable(outcome):
		caught.Exception = event.CommitTimeoutException
	default:
		l.throwFor(nil, outcome)
		return false
	}
	if caught.DropsPolled {
		l.Polled = nil
		l.errorHandler.origins = nil
	}
	l.cluster.Emit(nil, caught)
	return true
}

// reportBlocking reports when commitSync begins to take noticeably long, and when it returns.
func (l *Loop) reportBlocking() {
	const noticeableMs = 1000
	isBlocked := l.isWaitingForCommit() && l.wakeup.dueOrSchedule(l.awaited.startMs+noticeableMs)
	if isBlocked != l.isBlockedInCommit {
		l.isBlockedInCommit = isBlocked
		l.cluster.Emit(nil, event.CommitBlocked{Consumer: l.Self(), IsBlocked: isBlocked})
	}
}

// attemptCommit begins the awaited commit, or its next attempt if one is due and the coordinator is
// known. It reports whether it has sent a request. The timeout counts from the first call.
func (l *Loop) attemptCommit(timeoutMs int64) (sent bool) {
	if l.awaited == nil {
		nowMs := l.cluster.NowMs()
		l.awaited = &awaitedCommit{startMs: nowMs, deadlineMs: nowMs + timeoutMs}
	}
	commit := l.awaited
	if commit.isAttempted || !l.link.readyOrFind() {
		return false
	}
	commit.isAttempted = true
	attempt := l.newCommit()
	attempt.Event.BeforeRebalance = l.AutoCommit
	return l.membership.commit(attempt, func(outcome kerr.Code) {
		commit.hasOutcome = true
		commit.outcome = outcome
	})
}

// endAttempt returns the outcome of that attempt, or false while the consumer has to wait for it.
// It blocks the application for any back-off, and clears awaited unless a retry follows.
func (l *Loop) endAttempt(isRetriable func(kerr.Code) bool) (outcome kerr.Code, hasEnded bool) {
	commit := l.awaited
	outcome = commit.outcome
	if !commit.hasOutcome {
		commit.hasWaited = true
		if !l.wakeup.dueOrSchedule(commit.deadlineMs) {
			return kerr.None, false
		}
		outcome = kerr.RequestTimedOut
	}
	l.blockedUntilMs = l.coordinatorReadyMs
	commit.isAttempted = false
	commit.hasOutcome = false
	if !isRetriable(outcome) || l.cluster.NowMs() >= commit.deadlineMs {
		l.awaited = nil
	}
	return outcome, true
}

// isWaitingForCommit reports whether the coordinator is holding up the awaited commit.
func (l *Loop) isWaitingForCommit() bool { return l.awaited != nil && l.awaited.hasWaited }

// autoCommitIfDue sends the periodic auto-commit, for which the application does not wait. It
// reports whether that has failed at once.
func (l *Loop) autoCommitIfDue() (hasFailed bool) {
	if !l.AutoCommit || !l.membership.mayAutoCommit() || !l.mayAskCoordinator() {
		return false
	}
	nowMs := l.cluster.NowMs()
	if nowMs >= l.NextAutoCommitMs {
		hasFailed = l.sendAutoCommit()
	}
	// However short the interval is, an idle consumer wakes for it only once in each poll.
	if l.Settings.AutoCommitIntervalMs < pollTimeoutMs {
		l.wakeup.schedule(nowMs + pollTimeoutMs)
	} else {
		l.wakeup.schedule(l.NextAutoCommitMs)
	}
	return hasFailed
}

func (l *Loop) sendAutoCommit() (hasFailed bool) {
	l.PostponeAutoCommit()
	l.commitAll(func(outcome kerr.Code) {
		hasFailed = outcome != kerr.None
		readyMs := l.coordinatorReadyMs
		delaysNextCommit := l.cluster.NowMs() < readyMs && l.NextAutoCommitMs <= readyMs
		if fault.Retriable(outcome) || delaysNextCommit {
			l.NextAutoCommitMs = readyMs + 1 // the extra millisecond lets other requests go first
		}
	})
	return hasFailed
}

// commitAll commits all the consumer's positions, and reports whether that has needed a request.
// done gets the outcome, before commitAll returns or in a later turn.
func (l *Loop) commitAll(done func(kerr.Code)) (sent bool) {
	return l.membership.commit(l.newCommit(), done)
}

// sendCommit sends a commit, unless it is empty. It reports and calls done as commitAll does.
func (l *Loop) sendCommit(commit client.Commit, done func(kerr.Code)) (sent bool) {
	if len(commit.Request.Offsets) == 0 {
		done(kerr.None)
		return false
	}
	l.SendCommit(commit, func(outcome kerr.Code, wasSkipped bool) {
		if !wasSkipped {
			l.cluster.Spend(sim.WriteOperations)
		}
		done(outcome)
	})
	return true
}

// newCommit leaves out the partitions whose positions are being reset or validated.
func (l *Loop) newCommit() client.Commit {
	var partitions []*meta.Partition
	for _, p := range l.assignment() {
		if l.cursors[p].isValid() {
			partitions = append(partitions, p)
		}
	}
	commit := l.NewCommit(partitions, l.AutoCommit)
	commit.SkipIfUnchanged = l.AutoCommit
	for i, p := range partitions {
		commit.Request.Offsets[i].LeaderEpoch = l.cursors[p].epoch
	}
	return commit
}
