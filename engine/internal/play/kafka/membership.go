package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/kerr"
)

// This file has the part of a Loop that is a member of a group.

// SetFrozen pauses the process of a member, or lets it continue.
func (l *Loop) SetFrozen(frozen bool) {
	l.wake()
	l.Member.SetFrozen(frozen)
}

// runHeartbeatThread sends the heartbeats that are due. It leaves the group if the application has
// not polled for max.poll.interval.ms.
//
// Source: AbstractCoordinator.HeartbeatThread, 4.1.0.
func (l *Loop) runHeartbeatThread() {
	for l.IsMember && l.Member.InGeneration() {
		heartbeatMs := max(l.nextHeartbeatMs, l.coordinatorReadyMs)
		switch {
		case !l.isInPoll && l.wakeup.dueOrSchedule(l.Member.PollDeadlineMs()):
			l.Member.LeaveAtPollDeadline()
		case l.wakeup.dueOrSchedule(heartbeatMs):
			l.sendHeartbeat()
		default:
			return
		}
	}
}

func (l *Loop) sendHeartbeat() {
	l.nextHeartbeatMs = l.cluster.NowMs() + l.Settings.HeartbeatIntervalMs
	outcome, isNews := l.Member.Heartbeat()
	if !isNews {
		return
	}
	handled := l.Member.HandleError(outcome)
	if !handled {
		l.nextHeartbeatMs = l.cluster.NowMs() + consumerBackoffMs
	}
	// The extra millisecond lets other requests go first, so that heartbeats cannot starve them.
	l.nextHeartbeatMs = max(l.nextHeartbeatMs, l.coordinatorReadyMs+1)
	l.network.scheduleTurn()
}

// stepRebalance takes the member's next step towards an assignment, if it has one to take.
func (l *Loop) stepRebalance() (progressed bool) {
	m := l.Member
	m.NoticeNewPartitions(l.partitionCount)
	if m.State == event.Fenced {
		l.throwFor(nil, kerr.FencedInstanceID)
		return true
	}
	if !l.wakeup.dueOrSchedule(l.coordinatorReadyMs) {
		return false
	}
	if m.MustJoin() {
		l.join()
		return true
	}
	return l.handleGroupResponse()
}

// join sends JoinGroup, after an auto-commit for the partitions that the member may lose. If that
// commit has to be retried, the next poll calls join again.
func (l *Loop) join() {
	m := l.Member
	reason := m.JoinReason
	isFirstAttempt := l.commitDeadlineMs == 0
	if isFirstAttempt {
		m.AnnounceJoin()
	}
	if !m.IsPrepared() {
		outcome := l.autoCommit()
		if m.Ended() {
			return
		}
		mustRetry := l.awaitCommit(outcome, l.Settings.MaxPollIntervalMs)
		if mustRetry {
			return
		}
		m.PrepareJoin()
	}
	m.SendJoin(reason)
}

// handleGroupResponse acts on the response to a JoinGroup or a SyncGroup. It reports whether there
// was one.
func (l *Loop) handleGroupResponse() bool {
	m := l.Member
	response := m.Receive()
	switch {
	case response == nil:
		return false
	case response.Err != kerr.None:
		handled := m.HandleError(response.Err)
		if !handled && !fault.Retriable(response.Err) && response.Err != kerr.MemberIDRequired {
			l.throwFor(nil, response.Err)
		}
	case response.Joined != nil:
		l.nextHeartbeatMs = l.cluster.NowMs() + l.Settings.HeartbeatIntervalMs
		m.SendSync(response.Joined, l.partitionCount)
	case m.State == event.InSync: // or else it has left the group while the application was working
		m.TakeAssignment(response.Assigned) // the rest of the poll finds the positions
	}
	return true
}

// partitionCount is a client.PartitionCounter.
//
// Differs from Kafka: the member does not wait for metadata that it lacks.
func (l *Loop) partitionCount(topic string) int {
	if topic == l.Topic {
		known := l.metadata.useTopic(topic)
		if known != nil {
			return len(known)
		}
	}
	return len(l.cluster.Metadata().Topic(topic).Partitions())
}
