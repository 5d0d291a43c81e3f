package broker

import (
	"slices"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/delay"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
	"kaenlog/engine/partition"
	"kaenlog/engine/producer"
)

// ErrTimedOut is the outcome of an acks=all entry that was not replicated in time. The batch stays
// in the log.
var ErrTimedOut = kerr.New(kerr.RequestTimedOut, "appended, but not replicated in time")

// errNotEnough is the outcome of an acks=all entry that was appended, while fewer replicas than
// min.insync.replicas are in sync. The batch stays in the log.
var errNotEnough = kerr.New(kerr.NotEnoughReplicasAfterAppend, "appended, but not replicated")

// Produce handles a Produce request, which has one entry for each partition. An
// entry holds a batch, and gets its offsets or an error. An entry that already
// has an error is skipped. Produce calls done when the response can be sent:
// before it returns, or later if it has to wait for replicas.
//
// Durability: by default, an entry without an error survives a crash.
// Source: ReplicaManager.appendRecords, 4.1.0.
func (b *Broker) Produce(req *request.Produce, done func()) {
	// All writes come before the first fsync, because some file systems can
	// then save all the partitions at once.
	accepted := b.appendAll(req)
	b.acknowledge(req, accepted, done)
}

// appendAll writes the batches. It returns the partition of each entry, or nil for a refused entry.
func (b *Broker) appendAll(req *request.Produce) []*Partition {
	b.checkFirstBatches(req)
	if p, ok := b.transactionalProducer(req); ok {
		defer b.lockProducer(p.ID).Unlock()
		b.checkTransaction(req, p)
	}
	accepted := make([]*Partition, len(req.Entries))
	for i := range req.Entries {
		e := &req.Entries[i]
		e.LogStart = -1
		if e.Err == nil {
			accepted[i], e.Err = b.append(e, req)
		}
	}
	return accepted
}

// acknowledge calls done, which sends the response, as soon as acks allows it.
// With acks=0, done sends nothing. pending has the partition of each new or
// duplicate batch, and an element is set to nil when its batch stops waiting.
func (b *Broker) acknowledge(req *request.Produce, pending []*Partition,
	done func()) {
	for i, p := range pending {
		e := &req.Entries[i]
		if p != nil {
			// Every value of acks waits for the fsync, unless the topic's
			// settings defer it.
			e.Err = p.syncAndPublish(e.Last + 1)
			if e.Err != nil {
				e.LogStart = -1 // the response has no offsets
			}
		}
		if e.Err != nil || req.Acks != partition.AcksAll {
			pending[i] = nil
		}
	}
	// Only the entries of an acks=all request can still be pending. They also
	// wait until every in-sync replica has their batch.
	const expired = false
	if checkReplicas(req, pending, expired) {
		done()
	} else {
		b.awaitReplicas(req, pending, done)
	}
}

// append writes one entry, and returns its partition unless it was refused.
func (b *Broker) append(e *request.Entry, req *request.Produce) (*Partition, error) {
	e.AppendTimeMs = -1
	p, err := b.find(e.Partition)
	if err != nil {
		return nil, request.Refuse(b.sink(nil), err)
	}
	records, err := OneBatch(e.Records)
	if err == nil {
		err = p.replica.CheckProduce(req.Acks)
	}
	if e.Repeated {
		err = request.ErrTwice
	} else if meta.IsInternal(p.Topic.Name) {
		err = errInternal(p.Topic.Name)
	} else if err == nil {
		err = p.rollPastDamage()
	}
	if err != nil {
		return nil, request.Refuse(b.sink(p.Partition), err)
	}
	rules := b.produceRules(p.Settings())
	rules.EpochPerTransaction = protocolOf(req) == txn.V2
	r := p.Log.AppendWith(rules, records, req.Acks)
	e.Verdict = r.Verdict
	if reportsLogStart(r.Err) {
		e.LogStart = p.Log.Start()
	}
	if r.Err != nil {
		p.withdrawLost() // starting a new segment syncs, and a failed sync loses unsynced batches
		return nil, r.Err
	}
	e.Base, e.Last = r.Base, r.Last
	if r.Verdict.Kind == producer.Duplicate {
		e.AppendTimeMs = r.Verdict.Original.TimestampMs
	} else if rules.LogAppendTime {
		e.AppendTimeMs = r.AppendTimeMs
	}
	p.changed() // the append may have started a new segment
	return p, nil
}

// reportsLogStart reports whether the answer to an append includes the log start offset. After an
// error, it lets a producer tell that retention has deleted its last batch.
//
// Source: ReplicaManager.appendToLocalLog, 4.1.0.
func reportsLogStart(err error) bool {
	switch kerr.CodeOf(err) {
	case kerr.None, kerr.OutOfOrderSequenceNumber, kerr.InvalidProducerEpoch, kerr.InvalidRecord,
		kerr.InvalidTimestamp, kerr.InvalidTxnState:
		return true
	}
	return false
}

// syncAndPublish makes the offsets below end durable, unless the topic's settings defer the fsync:
// see flush.go. It then raises the high watermark, so that consumers can read them.
func (p *Partition) syncAndPublish(end int64) error {
	s := p.Settings() // read once, so that both steps use the same settings
	if err := p.flushByCount(s, end); err != nil {
		return err
	}
	return p.advance(s)
}

// awaitReplicas queues an acks=all request until the high watermarks have passed it.
//
// Source: DelayedProduce, 4.1.0.
func (b *Broker) awaitReplicas(req *request.Produce, pending []*Partition, done func()) {
	now := b.cfg.NowMs()
	r := delay.Request{DeadlineMs: now + int64(req.TimeoutMs), Done: done,
		Try: func(expired bool) bool { return checkReplicas(req, pending, expired) }}
	for _, p := range pending {
		if p != nil {
			r.Keys = append(r.Keys, &p.producers)
		}
	}
	b.waiting.Add(r, now)
}

// checkReplicas sets the outcome of each pending entry that need not wait any longer. It reports
// whether the whole request can be answered.
func checkReplicas(req *request.Produce, pending []*Partition, expired bool) bool {
	for i, p := range pending {
		if p == nil {
			continue
		}
		var isDone bool
		e := &req.Entries[i]
		isDone, e.Err = p.checkAcksAll(e.Last, expired)
		if isDone {
			pending[i] = nil
		}
	}
	return !slices.ContainsFunc(pending, func(p *Partition) bool { return p != nil })
}

// checkAcksAll reports whether a batch with acks=all can be answered yet, and
// with which error. last is the batch's last offset, and expired says that the
// request's time is up.
func (p *Partition) checkAcksAll(last int64, expired bool) (bool, error) {
	// With AcksLeader, this checks only that the broker still is the leader.
	if err := p.replica.CheckProduce(partition.AcksLeader); err != nil {
		return true, err
	}
	// The high watermark passes a batch when every in-sync replica has it.
	if p.Log.HighWatermark() > last {
		if !p.replica.Enough() || p.broker.cfg.Demo.TooFewReplicas {
			return true, errNotEnough // too few replicas are in sync
		}
		return true, nil
	}
	if !p.broker.replicates() {
		// With no other replicas, the high watermark had passed the batch. A
		// failed fsync has since lost the batch, and lowered the watermark.
		return true, partition.ErrStopped
	}
	if expired {
		return true, ErrTimedOut
	}
	return false, nil // keep waiting
}
