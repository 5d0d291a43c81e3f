package kafka

import (
	"kaenlog/engine/internal/consumer/assignor"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// classicProtocol implements membership with JoinGroup, SyncGroup and Heartbeat.
type classicProtocol struct {
	*Loop
	nextHeartbeatMs int64
	askedMs         int64 // when a poll last sent a request for a rebalance
}

func (l *classicProtocol) stepInPoll() (progressed, mayRead bool) {
	progressed = l.stepRebalance()
	return progressed, !progressed && !l.isAboutToRevoke() && !l.searchesFirst()
}

// mayUpdatePositions is false without a coordinator, and during a rebalance.
//
// Source: ClassicKafkaConsumer.updateAssignmentMetadataIfNeeded, 4.1.0.
func (l *classicProtocol) mayUpdatePositions() bool {
	return !l.link.isLost() && l.Member.JoinReason == ""
}

func (l *classicProtocol) commit(commit client.Commit, done func(kerr.Code)) (sent bool) {
	m := l.Member
	outcome, send := m.CheckCommit(commit, m.State == event.Stable || m.HasSynced())
	if !send {
		done(outcome)
		return false
	}
	return l.sendCommit(commit, func(outcome kerr.Code) {
		if m.IsStillIn(commit.Request.Generation) {
			m.HandleError(outcome)
		}
		done(outcome)
	})
}

func (l *classicProtocol) mayAutoCommit() bool           { return l.Member.JoinReason == "" }
func (l *classicProtocol) mayFetch(*meta.Partition) bool { return true }
func (l *classicProtocol) watchesSession() bool          { return l.Member.InGeneration() }
func (l *classicProtocol) isStale(kerr.Code) bool        { return false }
func (l *classicProtocol) leave()                        { l.Member.Close() }

// runBackground sends the heartbeats that are due. It leaves the group if the application has
// not polled for max.poll.interval.ms.
//
// Source: AbstractCoordinator.HeartbeatThread, 4.1.0.
func (l *classicProtocol) runBackground() {
	for l.Member.InGeneration() && l.link.readyOrFind() {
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

func (l *classicProtocol) sendHeartbeat() {
	l.nextHeartbeatMs = l.cluster.NowMs() + l.Settings.HeartbeatIntervalMs
	l.Member.Heartbeat(l.handleHeartbeat)
}

func (l *classicProtocol) handleHeartbeat(outcome kerr.Code) {
	handled := l.Member.HandleError(outcome)
	if !handled {
		l.nextHeartbeatMs = l.cluster.NowMs() + consumerBackoffMs
	}
	// The extra millisecond lets other requests go first, so that heartbeats cannot starve them.
	l.nextHeartbeatMs = max(l.nextHeartbeatMs, l.coordinatorReadyMs+1)
	l.network.scheduleTurn()
}

// stepRebalance takes the member's next step towards an assignment, if it has one to take.
func (l *classicProtocol) stepRebalance() (progressed bool) {
	m := l.Member
	m.NoticeNewPartitions(l.partitionCount)
	if m.State == event.Fenced {
		l.throwFor(nil, kerr.FencedInstanceID)
		return true
	}
	if !l.mayAskCoordinator() || l.returnsRecordsFirst() {
		return false
	}
	if m.MustJoin() {
		return l.join()
	}
	return l.handleGroupResponse()
}

// returnsRecordsFirst reports whether this poll has sent a request for a rebalance, and has
// buffered records. It returns them instead of waiting for the response, so each round trip of a
// cooperative rebalance costs the time for one poll's records. That is nothing if the work takes no
// time.
//
// Source: ClassicKafkaConsumer.poll, which joins with a timeout of 0, 4.1.0.
func (l *classicProtocol) returnsRecordsFirst() bool {
	return l.askedMs == l.cluster.NowMs() && l.Settings.Rate != event.AtOnce &&
		assignor.IsCooperative(l.Settings.Assignor) && l.fetcher.hasRecords()
}

// searchesFirst reports whether the poll is looking for the coordinator. It returns records only
// when it has found one, or its timeout has passed.
//
// Source: ConsumerCoordinator.coordinatorUnknownAndUnreadySync, 4.1.0.
func (l *classicProtocol) searchesFirst() bool {
	return l.link.isLost() && !l.wakeup.dueOrSchedule(l.pollStartMs+pollTimeoutMs)
}

// isAboutToRevoke reports whether an eager member waits for the auto-commit before its join. It
// takes no more records then, since that commit would not cover them.
//
// Source: ConsumerCoordinator.maybeMarkPartitionsPendingRevocation, 4.1.0.
func (l *classicProtocol) isAboutToRevoke() bool {
	return l.isWaitingForCommit() && !assignor.IsCooperative(l.Settings.Assignor)
}

// join sends JoinGroup, after an auto-commit for the partitions that the member may lose. If that
// commit is not over, a later poll calls join again.
func (l *classicProtocol) join() (progressed bool) {
	m := l.Member
	reason := m.JoinReason
	if l.awaited == nil {
		m.AnnounceJoin()
	}
	if !m.IsPrepared() {
		if l.AutoCommit {
			progressed = l.commitBeforeJoin()
			if l.awaited != nil {
				return progressed
			}
		}
		m.PrepareJoin()
	}
	l.askedMs = l.cluster.NowMs()
	m.SendJoin(reason)
	return true
}

// commitBeforeJoin takes the next step of that auto-commit, which is over once awaited is nil.
//
// Source: ConsumerCoordinator.onJoinPrepare, 4.1.0.
func (l *classicProtocol) commitBeforeJoin() (progressed bool) {
	sent := l.attemptCommit(l.Settings.MaxPollIntervalMs)
	if sent {
		l.askedMs = l.cluster.NowMs()
	}
	if l.Member.Ended() || l.returnsRecordsFirst() {
		return true
	}
	_, progressed = l.endAttempt(fault.Retriable)
	return progressed
}

// handleGroupResponse acts on the response to a JoinGroup or a SyncGroup. It reports whether there
// was one.
func (l *classicProtocol) handleGroupResponse() bool {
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
		l.askedMs = l.cluster.NowMs()
		m.SendSync(response.Joined, l.partitionCount)
	case m.State == event.InSync: // or else it has left the group while the application was working
		m.TakeAssignment(response.Assigned) // the rest of the poll finds the positions
	}
	return true
}

// partitionCount is a client.PartitionCounter.
//
// Differs from Kafka: the member does not wait for metadata that it lacks.
func (l *classicProtocol) partitionCount(topic string) int {
	if topic == l.Topic {
		known := l.metadata.useTopic(topic)
		if known != nil {
			return len(known)
		}
	}
	return len(l.cluster.Metadata().Topic(topic).Partitions())
}
