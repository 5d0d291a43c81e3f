package model

import (
	"math"
	"slices"
	"strings"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

// markerSize is the size of a marker's batch in bytes.
const markerSize = 78

// Transaction is a transactional id as the coordinator knows it. Once it is decided, its Partitions
// are those that lack their marker.
type Transaction = txn.Description

// Transaction returns the one with an id, or nil.
func (m *Model) Transaction(id string) *Transaction {
	return find(m.Transactions, func(t *Transaction) bool { return t.ID == id })
}

func (m *Model) setTransaction(now Transaction) {
	i, ok := slices.BinarySearchFunc(m.Transactions, now.ID,
		func(t *Transaction, id string) int { return strings.Compare(t.ID, id) })
	if !ok {
		m.Transactions = slices.Insert(m.Transactions, i, &Transaction{})
	}
	now.Partitions = slices.Clone(now.Partitions)
	*m.Transactions[i] = now
}

// Marker returns the batch of a WriteMarker request that has had no response yet.
func (m *Model) Marker(request int) *Batch { return m.markers[request] }

func (m *Model) txnMessage(msg event.Message, body event.TxnMessage) {
	succeeded := msg.Request != 0 && body.Err == kerr.None
	switch {
	case body.API == event.TxnOffsetCommit && succeeded:
		m.Group(body.Group).create()
	case body.API == event.WriteMarker && msg.Request == 0:
		l := m.Log(msg.To.Name, body.Partitions[0])
		b := &Batch{Partition: l.Partition, Marker: event.Decision(body.Commit),
			Size: markerSize, TimesMs: []int64{m.NowMs},
			Transactional: true, Producer: batch.Producer{ID: body.Producer.ID}}
		b.Records, m.markers[msg.ID], l.Incoming = []*Record{{Batch: b}}, b, b
	case body.API == event.WriteMarker:
		if b := m.markers[msg.Request]; succeeded && msg.Fate == event.Delivered {
			b.Acknowledged = true
			m.marked(body.ID, txn.Partition{Topic: b.Partition.Topic.Name, Index: b.Partition.Index})
		}
		delete(m.markers, msg.Request)
	}
}

func (m *Model) marked(id string, p txn.Partition) {
	t := m.Transaction(id)
	t.Partitions = slices.DeleteFunc(t.Partitions, func(each txn.Partition) bool { return each == p })
}

func (m *Model) offsetsMarked(e event.OffsetsMarked) {
	m.marked(e.ID, txn.Partition{Topic: meta.OffsetsTopic})
	for _, o := range e.Committed {
		if o.Offset >= 0 {
			m.Group(o.Group).commit(m.Partition(o.Partition), o.Offset)
		}
	}
}

// Marker returns "commit" or "abort", or "" for a batch of records or one that compaction emptied.
func (b *Stored) Marker() string {
	if len(b.Records) == 0 {
		return ""
	}
	return b.Batch.Marker
}

// trackTransaction notes the log's next batch, which may open or end a transaction.
func (l *Log) trackTransaction(b *Stored) {
	switch id := b.Batch.Producer.ID; {
	case b.Marker() != "":
		b.Ends = l.unmarked[id]
		delete(l.unmarked, id)
		for _, each := range b.Ends {
			each.setOutcome(b)
		}
	case b.Batch.Transactional && len(b.Records) > 0:
		if l.unmarked == nil {
			l.unmarked = map[int64][]*Stored{}
		}
		l.unmarked[id] = append(l.unmarked[id], b)
	}
}

// setOutcome notes the marker that follows a batch, or nil.
func (b *Stored) setOutcome(marker *Stored) {
	outcome := isolation.Open
	if b.endedAt = math.MaxInt64; marker != nil {
		if outcome, b.endedAt = isolation.Aborted, marker.Base; marker.Marker() == "commit" {
			outcome = isolation.Committed
		}
	}
	if outcome != b.Outcome {
		b.Outcome = outcome
		b.Log.model.observer.OutcomeChanged(b)
	}
}

// recomputeOutcomes follows a crash, damage or a truncation.
func (l *Log) recomputeOutcomes() {
	l.unmarked, l.outcomesStale = nil, false
	for _, b := range l.Batches {
		l.trackTransaction(b)
	}
	for _, b := range l.Batches {
		open := l.unmarked[b.Batch.Producer.ID]
		if open != nil && b.Base >= open[0].Base && b.Outcome != isolation.None {
			b.setOutcome(nil)
		}
	}
}

// Hidden is why read_committed does not get a record.
type Hidden string

// The reasons.
const (
	Visible    Hidden = ""
	InOpen     Hidden = "open"
	InAborted  Hidden = "aborted"
	BehindOpen Hidden = "behind-open"
	IsMarker   Hidden = "marker"
)

// Hidden returns why read_committed does not get the batch's records.
func (b *Stored) Hidden() Hidden {
	switch l := b.Log; {
	case b.Batch.Marker != "":
		return IsMarker
	case b.Outcome == isolation.Aborted:
		return InAborted
	case b.Base < l.LastStable: // after a restart, even if its marker is not replicated yet
		return Visible
	case b.Outcome != isolation.None && b.endedAt >= l.HighWatermark:
		return InOpen
	}
	return BehindOpen
}

// Hidden returns why read_committed gets no copy of a record that is Readable.
func (r *Record) Hidden() (why Hidden) {
	for s := r.Batch.copies[r.Batch.Partition.Leader.ID].oldest; s != nil; s = s.newer {
		if (Copy{s, r}).Holding() == HeldReadable {
			if why = s.Hidden(); why == Visible {
				break
			}
		}
	}
	return why
}
