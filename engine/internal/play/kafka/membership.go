package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/kerr"
)

// This file has the part of a Loop that is a member of a group.

// SetFrozen pauses the process of a member, or lets it continue.
func (l *Loop) SetFrozen(frozen bool) {
	l.interrupt()
	l.Member.SetFrozen(frozen)
}

// heartbeat sends a heartbeat, and reports whether the response was news.
func (l *Loop) heartbeat() bool {
	l.nextHeartbeatMs = l.cluster.NowMs() + l.Settings.HeartbeatIntervalMs
	outcome, isNews := l.Member.Heartbeat()
	if !isNews {
		return false
	}
	handled := l.Member.HandleError(outcome)
	if !handled {
		l.nextHeartbeatMs = l.cluster.NowMs() + consumerBackoffMs
	}
	return true
}

// join sends JoinGroup, after an auto-commit for the partitions that the member may lose. If that
// commit has to be retried, the next poll calls join again.
func (l *Loop) join() {
	m := l.Member
	reason := m.JoinReason
	isFirstAttempt := l.giveUpMs == 0
	if isFirstAttempt {
		m.AnnounceJoin()
	}
	if !m.IsPrepared() {
		outcome := l.autoCommit()
		if m.Ended() || l.retriesCommit(outcome, l.Settings.MaxPollIntervalMs) {
			return
		}
		m.PrepareJoin()
	}
	m.SendJoin(reason)
}

// handleGroupResponse takes the member's next step in a rebalance, if the coordinator has answered
// the last. It reports whether there was a response.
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
		known := l.net.partitions(topic)
		if known != nil {
			return len(known)
		}
	}
	return len(l.cluster.Metadata().Topic(topic).Partitions())
}
