package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// This file has the part of a Loop that knows which partitions it reads, and from which offsets.

// cursor is the state of the position in one partition, whose offset is in Consumer.Positions. Each
// seek or reset makes a new cursor.
//
// Source: SubscriptionState, 4.1.0.
type cursor struct {
	// pendingReset is set while the consumer needs the leader's start or end offset. It is the event
	// to emit once that is known.
	pendingReset *event.Positioned

	epoch           int32          // of the record before the position, or replica.NoEpoch
	leader          leaderAndEpoch // as of the last poll
	needsValidation bool           // the epoch has yet to be compared with the leader's log

	query           *queryPart // the request for a reset or a validation, until a poll handles it
	isQueryAnswered bool
	retryAtMs       int64 // until then, no request is sent for the partition
}

// isValid reports whether the position may be fetched and committed. c may be nil.
func (c *cursor) isValid() bool { return c != nil && c.pendingReset == nil && !c.needsValidation }

func (c *cursor) forgetQuery() {
	c.query = nil
	c.isQueryAnswered = false
}

// changeLeader forgets the requests to the old leader. The new one may lack records that the
// consumer has read, so the position has to be validated if its epoch is known.
func (c *cursor) changeLeader(leader leaderAndEpoch) {
	c.leader = leader
	c.forgetQuery()
	c.retryAtMs = 0
	if leader.broker != nil && c.epoch != replica.NoEpoch {
		c.needsValidation = true
	}
}

// Subscribe adds a topic to those that the consumer reads. Unless it is a member, it assigns itself
// all partitions of the topic, and its next poll finds their positions.
func (l *Loop) Subscribe(t *meta.Topic) {
	e := l.AddTopic(t)
	l.wake()
	var added []*meta.Partition
	if !l.IsMember {
		added = client.Without(t.Partitions(), l.selfAssigned)
		l.selfAssigned = append(l.selfAssigned, added...)
	}
	if e.AtStart || added != nil {
		l.cluster.Emit(nil, e)
	}
}

// checkTopics looks for new partitions in the metadata, and throws if access to a topic is denied.
//
// Differs from Kafka: a consumer without a group assigns itself the new partitions that it sees.
func (l *Loop) checkTopics() {
	for _, t := range l.Topics {
		known := l.metadata.useTopic(t.Name)
		hasUnassigned := !l.IsMember && client.Without(known, l.selfAssigned) != nil
		if hasUnassigned {
			l.Subscribe(t)
		} else if l.metadata.topicError(t.Name) == kerr.TopicAuthorizationFailed {
			l.throwFor(nil, kerr.TopicAuthorizationFailed)
			return
		}
	}
}

// assignment returns the partitions that the consumer reads.
func (l *Loop) assignment() []*meta.Partition {
	if l.IsMember {
		return l.Member.Owned
	}
	return l.selfAssigned
}

// SeekToEnd moves the position to the end of what the consumer may read if latest is set, or else
// to the log start. That takes effect when the leader has returned the offset.
func (l *Loop) SeekToEnd(p *meta.Partition, latest bool, why event.Origin) {
	reset := &event.Positioned{Origin: why, Latest: latest}
	l.cursors[p] = &cursor{pendingReset: reset, epoch: replica.NoEpoch}
	l.wake()
}

// SeekTo moves the position to an offset, which only the next fetch checks.
func (l *Loop) SeekTo(p *meta.Partition, offset int64) {
	l.moveCursor(p, event.Positioned{Offset: offset, Origin: event.FromSeek}, replica.NoEpoch)
	l.wake()
}

// moveCursor sets a position. epoch is the leader epoch of the record before it.
func (l *Loop) moveCursor(p *meta.Partition, e event.Positioned, epoch int32) {
	l.cursors[p] = &cursor{epoch: epoch}
	l.SetPosition(p, e)
}

// updatePositions brings the cursors up to date. It reports whether it has handled a response, from
// a leader or from the coordinator.
//
// Source: ClassicKafkaConsumer.updateFetchPositions, 4.1.0.
func (l *Loop) updatePositions() (progressed bool) {
	var missing []*meta.Partition
	for _, p := range l.assignment() {
		c := l.cursors[p]
		if c == nil {
			missing = append(missing, p)
			continue
		}
		l.metadata.noteEpoch(p, c.epoch) // a commit may show that the metadata is out of date
		leader := l.metadata.findLeader(p)
		if leader != c.leader {
			c.changeLeader(leader)
		}
		if c.isQueryAnswered {
			l.applyQuery(p, c)
			return true
		}
	}
	fetch := l.offsetFetch
	switch {
	case fetch != nil && fetch.hasEnded:
		l.initPositions()
		return true
	case fetch == nil && missing != nil && l.membership.mayUpdatePositions() && l.mayAskCoordinator():
		l.fetchOffsets(missing)
		return true
	}
	return false
}

// offsetFetch is an OffsetFetch request, and then its outcome.
type offsetFetch struct {
	hasEnded bool
	offsets  []client.CommittedOffset
	outcome  kerr.Code
}

// fetchOffsets asks for the committed offsets. The poll waits for them until its own timeout.
func (l *Loop) fetchOffsets(partitions []*meta.Partition) {
	fetch := &offsetFetch{}
	l.offsetFetch = fetch
	l.blockedUntilMs = l.cluster.NowMs() + pollTimeoutMs
	l.FetchCommitted(partitions, func(offsets []client.CommittedOffset, outcome kerr.Code) {
		*fetch = offsetFetch{hasEnded: true, offsets: offsets, outcome: outcome}
		if l.isInPoll {
			l.blockedUntilMs = l.coordinatorReadyMs
		}
	})
}

// initPositions starts each partition of an offsetFetch at its committed offset or, without one,
// where auto.offset.reset says.
func (l *Loop) initPositions() {
	fetch := l.offsetFetch
	l.offsetFetch = nil
	if fetch.outcome != kerr.None && !l.isRetriable(fetch.outcome) {
		l.throwFor(nil, fetch.outcome)
	}
	for _, committed := range fetch.offsets {
		p := committed.Partition
		switch {
		case l.cursors[p] != nil: // a seek has come first
		case committed.Offset >= 0:
			e := event.Positioned{Offset: committed.Offset, Origin: event.FromCommit}
			l.moveCursor(p, e, committed.LeaderEpoch)
		case l.Settings.NeverResets:
			l.throw(p, event.NoOffsetForPartitionException, kerr.None)
		default:
			l.SeekToEnd(p, l.Settings.ResetToLatest, event.FromReset)
		}
	}
}

// applyQuery handles the leader's response for a reset or a validation.
//
// Source: SubscriptionState.maybeCompleteValidation and OffsetFetcherUtils, 4.1.0.
func (l *Loop) applyQuery(p *meta.Partition, c *cursor) {
	q := c.query
	c.forgetQuery()
	switch {
	case q.Err == kerr.TopicAuthorizationFailed:
		l.throwFor(p, q.Err)
	case q.Err != kerr.None:
		l.fetcher.retryLater(c)
	case c.pendingReset != nil:
		c.pendingReset.Offset = q.Offset
		l.moveCursor(p, *c.pendingReset, replica.NoEpoch)
	case q.Offset >= l.Positions[p]: // the leader has all that the consumer has read
		c.needsValidation = false

	// In the remaining cases, the log has been truncated below the position.
	case l.Settings.NeverResets:
		l.throw(p, event.LogTruncationException, kerr.None)
	case q.Epoch == replica.NoEpoch: // the leader cannot say where the logs diverge
		l.SeekToEnd(p, l.Settings.ResetToLatest, event.FromOutOfRange)
	default:
		l.moveCursor(p, event.Positioned{Offset: q.Offset, Origin: event.FromTruncation}, q.Epoch)
		l.cursors[p].leader = c.leader // so that the new position is not validated again
	}
}
