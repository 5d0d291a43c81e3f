package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// consumerProtocol implements membership with ConsumerGroupHeartbeat. The application has a
// rebalance listener, so the member gives up and takes partitions only in a poll.
//
// Source: AsyncKafkaConsumer, AbstractHeartbeatRequestManager and CommitRequestManager, 4.1.0.
type consumerProtocol struct {
	*Loop
	member *client.ConsumerMember

	nextHeartbeatMs int64
	fatalError      kerr.Code // of a heartbeat, for the next poll to throw
	commitsInFlight int

	// Of a reconciliation.
	commitsFirst bool  // its auto-commit is not over
	lastStepPoll int   // the value of Loop.polls at its last step
	nextPollMs   int64 // when that poll has timed out, if it finds no records
}

func (l *consumerProtocol) runBackground() {
	for !l.member.IsOutside() {
		if !l.AutoCommit { // an auto-commit is safe only when a poll begins
			l.member.BeginReconciling()
		}
		switch {
		case !l.link.readyOrFind():
			return
		case !l.isInPoll && l.wakeup.dueOrSchedule(l.Member.PollDeadlineMs()):
			l.member.LeaveAtPollDeadline()
			l.nextHeartbeatMs = 0
		case l.isHeartbeatDue():
			l.sendHeartbeat()
		default:
			return
		}
	}
}

func (l *consumerProtocol) isHeartbeatDue() bool {
	if l.member.IsWaiting() {
		return false
	}
	dueMs := l.coordinatorReadyMs
	if !l.member.MustAcknowledge() {
		dueMs = max(dueMs, l.nextHeartbeatMs)
	}
	return l.wakeup.dueOrSchedule(dueMs)
}

// sendHeartbeat sends one, and plans the next when it has the outcome.
//
// Differs from Kafka: the back-off after an error does not grow.
func (l *consumerProtocol) sendHeartbeat() {
	sentMs := l.cluster.NowMs()
	hadWork := l.member.HasWork()
	l.member.Heartbeat(func(outcome kerr.Code) {
		// The extra millisecond lets other requests go first, so that heartbeats cannot starve them.
		l.nextHeartbeatMs = max(l.cluster.NowMs(), l.coordinatorReadyMs) + 1
		if outcome != kerr.None {
			l.handleHeartbeatError(outcome)
			l.network.scheduleTurn()
			return
		}
		l.nextHeartbeatMs = max(l.nextHeartbeatMs, sentMs+l.member.IntervalMs)
		if l.member.HasWork() && !hadWork {
			l.awaitNextPoll()
		}
	})
}

func (l *consumerProtocol) handleHeartbeatError(code kerr.Code) {
	switch code {
	case client.NetworkException, kerr.NotCoordinator, kerr.CoordinatorNotAvailable,
		coordinatorLoadInProgress: // the link has set a back-off
	case kerr.UnknownMemberID, kerr.FencedMemberEpoch:
		l.member.Dismiss(code)
		// The join may be fenced too, until the old session expires. Java would repeat it in a busy loop.
		l.nextHeartbeatMs = max(l.nextHeartbeatMs, l.cluster.NowMs()+consumerBackoffMs)
	default:
		l.fatalError = code
		l.member.DropOut()
	}
}

// awaitNextPoll holds the reconciliation up until the application polls again. Each of its steps
// passes between Java's two threads, and a poll looks for such work only at its start.
//
// Giving up a partition therefore takes three polls: one each for the auto-commit,
// onPartitionsRevoked and onPartitionsAssigned. Without auto-commit it takes two. These counts
// follow the source of Java's client, and were not measured.
func (l *consumerProtocol) awaitNextPoll() {
	l.lastStepPoll = l.polls
	l.nextPollMs = l.cluster.NowMs() + pollTimeoutMs
	l.wakeup.schedule(l.nextPollMs)
}

func (l *consumerProtocol) stepInPoll() (progressed, mayRead bool) {
	switch {
	case l.fatalError != kerr.None:
		l.throw(nil, event.ExceptionName(l.fatalError), l.fatalError)
		return true, false
	case l.member.IsOutside():
		l.join()
		return true, false
	case l.member.HasWork() && (l.polls > l.lastStepPoll || l.wakeup.dueOrSchedule(l.nextPollMs)):
		progressed = l.reconcile()
	}
	return progressed, !progressed
}

// join begins a membership. The poll's auto-commit still has the positions of the last one, which
// the coordinator accepts if the group is empty.
func (l *consumerProtocol) join() {
	l.awaited = nil
	l.commitsFirst = false
	l.autoCommitIfDue()
	l.member.Join()
	l.runBackground()
}

// reconcile takes the next step towards the latest assignment.
func (l *consumerProtocol) reconcile() (progressed bool) {
	hasBegun := l.member.BeginReconciling()
	if hasBegun {
		l.commitsFirst = l.AutoCommit && len(l.Positions) > 0
	}
	if l.commitsFirst {
		return l.commitBeforeRevoking()
	}
	hasRevoked := l.member.Revoke()
	if !hasRevoked {
		l.member.Assign()
	}
	l.awaitNextPoll()
	l.runBackground()
	return true
}

// commitBeforeRevoking takes the next step of that auto-commit. The reconciliation continues even
// if it fails.
//
// Differs from Kafka: only a poll retries it, so it never includes records that are unprocessed.
func (l *consumerProtocol) commitBeforeRevoking() (progressed bool) {
	if !l.wakeup.dueOrSchedule(l.coordinatorReadyMs) {
		return false
	}
	sent := l.attemptCommit(l.Settings.MaxPollIntervalMs)
	if sent {
		l.awaitNextPoll()
		return true
	}
	_, progressed = l.endAttempt(l.isRetriable)
	l.commitsFirst = l.awaited != nil
	return progressed
}

// commit sends a commit even from outside the group. No outcome changes the membership.
func (l *consumerProtocol) commit(commit client.Commit, done func(kerr.Code)) (sent bool) {
	l.commitsInFlight++
	return l.sendCommit(commit, func(outcome kerr.Code) {
		l.commitsInFlight--
		done(outcome)
	})
}

func (l *consumerProtocol) mayAutoCommit() bool             { return l.commitsInFlight == 0 }
func (l *consumerProtocol) mayUpdatePositions() bool        { return true }
func (l *consumerProtocol) mayFetch(p *meta.Partition) bool { return !l.member.IsRevoking(p) }
func (l *consumerProtocol) isStale(code kerr.Code) bool     { return code == kerr.StaleMemberEpoch }
func (l *consumerProtocol) watchesSession() bool            { return false }
func (l *consumerProtocol) leave()                          { l.member.Close() }
