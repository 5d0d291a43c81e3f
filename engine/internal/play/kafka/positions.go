package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// Subscribe adds a topic to those that the consumer reads. Unless it is a member, it assigns itself
// all partitions of the topic, and its next poll finds their positions.
func (l *Loop) Subscribe(t *meta.Topic) {
	e := l.AddTopic(t)
	l.interrupt()
	var added []*meta.Partition
	if !l.IsMember {
		added = client.Without(t.Partitions(), l.assigned)
		l.assigned = append(l.assigned, added...)
	}
	if e.AtStart || added != nil {
		l.cluster.Emit(nil, e)
	}
}

// own returns the partitions that the consumer reads.
func (l *Loop) own() []*meta.Partition {
	if l.IsMember {
		return l.Member.Owned
	}
	return l.assigned
}

// SeekToEnd moves the position to the end of what the consumer may read, or else to the log start.
// That takes effect when the leader has said where those are.
func (l *Loop) SeekToEnd(p *meta.Partition, latest bool, why event.Origin) {
	reset := &event.Positioned{Origin: why, Latest: latest}
	l.cursors[p] = &cursor{reset: reset, epoch: replica.NoEpoch}
	l.interrupt()
}

// SeekTo moves the position to an offset, which only the next fetch checks.
func (l *Loop) SeekTo(p *meta.Partition, offset int64) {
	l.position(p, event.Positioned{Offset: offset, Origin: event.FromSeek}, replica.NoEpoch)
	l.interrupt()
}

// position sets a position. epoch is the leader epoch of the record before it.
func (l *Loop) position(p *meta.Partition, e event.Positioned, epoch int32) {
	l.cursors[p] = &cursor{epoch: epoch}
	l.SetPosition(p, e)
}

// locate starts each partition at its committed offset or, without one, where auto.offset.reset
// says.
func (l *Loop) locate(partitions []*meta.Partition) {
	offsets, outcome := l.FetchCommitted(partitions)
	if outcome != kerr.None && !fault.Retriable(outcome) {
		l.throwFor(nil, outcome)
	}
	for _, committed := range offsets {
		p := committed.Partition
		switch {
		case committed.Offset >= 0:
			e := event.Positioned{Offset: committed.Offset, Origin: event.FromCommit}
			l.position(p, e, committed.LeaderEpoch)
		case l.Settings.NeverResets:
			l.throw(p, event.NoOffsetForPartitionException, kerr.None)
		default:
			l.SeekToEnd(p, l.Settings.ResetToLatest, event.FromReset)
		}
	}
}
