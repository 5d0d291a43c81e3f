package broker

import (
	"math"
	"slices"
	"sync"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
)

// markerTimeoutMs is how long a marker waits for replicas: Kafka's request.timeout.ms.
const markerTimeoutMs = 30_000

// lockProducer keeps a producer's markers apart from its batches. Without it, a batch that the
// coordinator has allowed could land after the marker, in a transaction that nobody will end. The
// caller unlocks.
func (b *Broker) lockProducer(id int64) *sync.Mutex {
	mu := &b.producerLocks[uint64(id)%uint64(len(b.producerLocks))]
	mu.Lock()
	return mu
}

func (p *Partition) name() txn.Partition {
	return txn.Partition{Topic: p.Topic.Name, Index: p.Index}
}

// WriteMarker appends a marker to a partition that this broker leads. It calls done as Produce does
// for acks=all.
//
// Source: KafkaApis.handleWriteTxnMarkersRequest, 4.1.0.
func (b *Broker) WriteMarker(m txn.Marker, done func(offset int64, err error)) {
	mu := b.lockProducer(m.Producer.ID)
	req, written := b.appendMarkers([]txn.Marker{m})
	mu.Unlock()
	b.acknowledge(req, written, func() { done(req.Entries[0].Base, req.Entries[0].Err) })
}

// appendMarkers writes markers, and returns them as the request that acknowledge takes.
func (b *Broker) appendMarkers(markers []txn.Marker) (*request.Produce, []*Partition) {
	req := &request.Produce{Acks: partition.AcksAll, TimeoutMs: markerTimeoutMs,
		Entries: make([]request.Entry, len(markers))}
	written := make([]*Partition, len(markers))
	for i, m := range markers {
		e := &req.Entries[i]
		written[i], e.Base, e.Err = b.appendMarker(m)
		e.Last = e.Base
	}
	return req, written
}

// appendMarker returns the partition, unless the marker was refused or needs nothing more.
func (b *Broker) appendMarker(m txn.Marker) (_ *Partition, offset int64, err error) {
	t := b.cfg.Metadata.Topic(m.Partition.Topic)
	if !t.Has(m.Partition.Index) {
		return nil, -1, request.ErrUnknownPartition
	} else if t.Name == OffsetsTopic {
		groups, err := b.Coordinator()
		if err != nil {
			return nil, -1, err
		}
		offset, err = groups.WriteMarker(m)
		return nil, offset, err
	}
	p, err := b.find(request.Partition{Topic: t.ID, Index: m.Partition.Index})
	if err != nil {
		return nil, -1, partition.ErrClosed // the topic is being deleted, or the broker is stopping
	}
	if err = p.replica.CheckProduce(partition.AcksAll); err != nil {
		return nil, -1, err
	}
	if offset, err = p.appendMarker(m); err != nil {
		return nil, -1, err
	}
	return p, offset, nil
}

func (p *Partition) appendMarker(m txn.Marker) (offset int64, _ error) {
	if err := p.rollPastDamage(); err != nil {
		return -1, err
	}
	r := p.Log.AppendMarker(partition.Marker{ProducerID: m.Producer.ID,
		ProducerEpoch: m.Producer.Epoch, CoordinatorEpoch: m.CoordinatorEpoch, Commit: m.Commit,
		LogAppendTime: p.Settings().LogAppendTime})
	if r.Err != nil {
		p.withdrawLost() // by the sync of a roll
		return -1, r.Err
	}
	p.changed() // it may have rolled
	return r.Base, nil
}

// Markers returns the markers that are decided but not written, by transactional id and partition.
func (c *TxnCoordinator) Markers() []txn.Marker {
	return c.markersOf((*txn.Coordinator).Prepared)
}

func (c *TxnCoordinator) markersOf(ids func(*txn.Coordinator) []string) (all []txn.Marker) {
	err := c.call(func(m *txn.Coordinator, _ int64) error {
		for _, id := range ids(m) {
			all = append(all, m.Markers(id)...)
		}
		return nil
	})
	if err != nil { // the decisions may not be stored
		return nil
	}
	for i := range all {
		all[i].CoordinatorEpoch = c.log.partitionOf(all[i].ID).Epochs().Latest()
	}
	return all
}

// MarkerWritten notes that partitions have their markers. The last one completes its transaction.
func (c *TxnCoordinator) MarkerWritten(markers ...txn.Marker) error {
	return c.call(func(m *txn.Coordinator, nowMs int64) error {
		for _, marker := range markers {
			m.MarkerWritten(marker, nowMs)
		}
		return nil
	})
}

// writesMarkers reports whether all partitions are on the coordinator's own broker.
func (c *TxnCoordinator) writesMarkers() bool { return c.broker.root != nil }

// retryAfter has Poll write the markers that are missing then, unless it will do so sooner.
func (c *TxnCoordinator) retryAfter(waitMs int64) {
	if c.writesMarkers() && c.retryMs.CompareAndSwap(math.MaxInt64, c.broker.cfg.NowMs()+waitMs) {
		c.broker.coordinatorTimer.wake()
	}
}

func (c *TxnCoordinator) finishAll() {
	c.retryMs.Store(math.MaxInt64)
	last := ""
	for _, m := range c.Markers() {
		if m.ID != last {
			c.finish(m.ID, m.Producer.ID)
		}
		last = m.ID
	}
}

// finish writes the markers of a prepared transaction, and completes it. Poll tries again what
// fails.
func (c *TxnCoordinator) finish(id string, producerID int64) {
	defer c.broker.lockProducer(producerID).Unlock()
	// Only now: under V1, a marker that someone else has written would end the next transaction.
	markers := c.markersOf(func(*txn.Coordinator) []string { return []string{id} })
	if len(markers) == 0 || markers[0].Producer.ID != producerID {
		return
	}
	stored, _ := c.settled.LoadOrStore(id, map[txn.Partition]bool{})
	settled, count := stored.(map[txn.Partition]bool), len(markers)
	missing := slices.DeleteFunc(slices.Clone(markers),
		func(m txn.Marker) bool { return settled[m.Partition] })
	for i, e := range c.writeDurably(missing) {
		settled[missing[i].Partition] = c.isSettled(missing[i], e.Err)
	}
	markers = slices.DeleteFunc(markers, func(m txn.Marker) bool { return !settled[m.Partition] })
	if err := c.MarkerWritten(markers...); err != nil || len(markers) < count { // it has warned
		c.retryAfter(txn.RetryMs)
		return
	}
	c.settled.Delete(id)
}

// writeDurably appends and publishes markers, and returns each one's outcome.
//
// Durability: a marker is as durable as the record that says that it is written, whatever its own
// topic's flush settings. Nothing would write it again.
func (c *TxnCoordinator) writeDurably(markers []txn.Marker) []request.Entry {
	req, written := c.broker.appendMarkers(markers)
	mustSync := syncsEachBatch(c.log[0].Topic.Settings())
	for i, p := range written {
		e := &req.Entries[i]
		if p != nil && mustSync {
			e.Err = p.flush(e.Last + 1)
		}
		if p != nil && e.Err == nil {
			e.Err = p.syncAndPublish(e.Last + 1)
		}
	}
	return req.Entries
}

// isSettled reports whether a marker need not be tried again after this outcome.
func (c *TxnCoordinator) isSettled(m txn.Marker, err error) bool {
	switch kerr.CodeOf(err) {
	case kerr.None, kerr.UnknownTopicOrPartition:
		return true
	case kerr.InvalidProducerEpoch, kerr.TransactionCoordinatorFenced:
		// Only WriteTxnMarkers from a client can cause that. Kafka leaves the id unusable.
		c.broker.warn("%s-%d refuses the marker of %.60q: %v; check it with kafka-transactions "+
			"find-hanging", m.Partition.Topic, m.Partition.Index, m.ID, err)
		return true
	}
	if !IsDeleted(err) {
		c.broker.warn("%s-%d cannot store a transaction's marker, and read_committed waits for it: %v",
			m.Partition.Topic, m.Partition.Index, err)
	}
	return false
}
