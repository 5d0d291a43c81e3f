package txn

import (
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
)

// Record is a record for __transaction_state. A nil Value deletes its key.
type Record struct {
	ID         string
	Key, Value []byte
}

// store writes a transaction that has changed, and reports the change.
func (c *Coordinator) store(t *transaction, e Event, nowMs int64) {
	if t.updatedMs, t.previousID = nowMs, -1; e.Before.ID != t.Producer.ID {
		t.previousID = e.Before.ID
	}
	stored := kafkafmt.Transaction{ID: t.ID, Deleted: t.State == Dead,
		ProducerID: t.Producer.ID, ProducerEpoch: t.Producer.Epoch, TimeoutMs: t.TimeoutMs,
		State:     int8(slices.Index(kafkafmt.TransactionStates[:], string(t.State))),
		UpdatedMs: nowMs, StartMs: t.StartMs,
		PreviousProducerID: t.previousID, NextProducerID: t.nextID}
	if t.version == V2 {
		stored.ClientVersion = int16(V2)
	}
	for _, p := range t.Partitions {
		if n := len(stored.Partitions); n == 0 || stored.Partitions[n-1].Topic != p.Topic {
			stored.Partitions = append(stored.Partitions, kafkafmt.TopicPartitions{Topic: p.Topic})
		}
		topic := &stored.Partitions[len(stored.Partitions)-1]
		topic.Partitions = append(topic.Partitions, p.Index)
	}
	key, value := stored.Encode()
	c.out.Records = append(c.out.Records, Record{t.ID, key, value})
	c.account(t)
	e.TimeMs, e.Transaction = nowMs, t.describe()
	c.out.Events = append(c.out.Events, e)
}

// Replay applies a record of the log. It skips a record of another kind, and one of an id that
// belongs is false for. Resume follows the last one, before any request.
func (c *Coordinator) Replay(key, value []byte, belongs func(id string) bool) {
	stored, ok := kafkafmt.ParseTransaction(key, value)
	if !ok || !belongs(stored.ID) {
		return
	}
	t := &transaction{Description: DescriptionOf(stored), version: V1, updatedMs: stored.UpdatedMs,
		lastEpoch: -1, previousID: stored.PreviousProducerID, nextID: stored.NextProducerID}
	if stored.ClientVersion >= int16(V2) {
		t.version = V2
	}
	if old := c.byID[t.ID]; old != nil {
		t.accounted = old.accounted
	}
	c.account(t)
}

// Resume completes the prepared transactions that have no partition to wait for.
func (c *Coordinator) Resume(nowMs int64) {
	for _, id := range c.Prepared() {
		c.completeIfMarked(c.prepared[id], nowMs)
	}
}

// DescriptionOf returns what a record says.
func DescriptionOf(stored kafkafmt.Transaction) Description {
	if stored.Deleted {
		return Description{ID: stored.ID, Producer: NoProducer, State: Dead, StartMs: -1}
	}
	d := Description{ID: stored.ID, Producer: Producer{stored.ProducerID, stored.ProducerEpoch},
		State: State(kafkafmt.TransactionStates[stored.State]), TimeoutMs: stored.TimeoutMs,
		StartMs: stored.StartMs}
	for _, topic := range stored.Partitions {
		for _, index := range topic.Partitions {
			d.Partitions = append(d.Partitions, Partition{Topic: topic.Topic, Index: index})
		}
	}
	d.Partitions = sorted(d.Partitions)
	return d
}
