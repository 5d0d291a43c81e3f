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

// errNotEnough is the outcome of an acks=all entry that was appended, but that too few replicas
// have. The batch stays in the log.
var errNotEnough = kerr.New(kerr.NotEnoughReplicasAfterAppend, "appended, but not replicated")

// Produce appends the request's batches and calls done once every entry has its outcome: before it
// returns, or from a later Poll if the request has to wait for replicas. It skips an entry that has
// an error already.
//
// Durability: by default, an entry without an error survives a crash. See flush.go for the others.
// Source: ReplicaManager.appendRecords, 4.1.0.
func (b *Broker) Produce(req *request.Produce, done func()) {
	b.acknowledge(req, b.appendAll(req), done)
}

// appendAll writes the batches, and returns each entry's partition unless it was refused.
func (b *Broker) appendAll(req *request.Produce) []*Partition {
	if p, ok := b.transactionalProducer(req); ok {
		defer b.lockProducer(p.ID).Unlock()
		b.checkTransaction(req, p)
	}
	written := make([]*Partition, len(req.Entries))
	for i := range req.Entries {
		e := &req.Entries[i]
		if e.LogStart = -1; e.Err == nil {
			written[i], e.Err = b.append(e, req)
		}
	}
	return written
}

// acknowledge settles the entries that were written. It sets each one's partition to nil then.
func (b *Broker) acknowledge(req *request.Produce, pending []*Partition, done func()) {
	//lesson:begin produce-answer
	// A request has an entry for each partition, and append has written
	// them all. Now sync and publish. In this order, a journalling file
	// system can commit all the partitions at once.
	for i, p := range pending {
		e := &req.Entries[i]
		if p != nil {
			if e.Err = p.commit(e.Last + 1); e.Err != nil {
				e.LogStart = -1
			}
		}
		if e.Err != nil || req.Acks != partition.AcksAll {
			pending[i] = nil // only acks=all waits for replicas
		}
	}
	if checkReplicas(req, pending, false) {
		done() // respond, unless acks=0
	} else {
		b.awaitReplicas(req, pending, done)
	}
	//lesson:end produce-answer
}

// append writes one entry, and returns its partition unless it was refused.
func (b *Broker) append(e *request.Entry, req *request.Produce) (*Partition, error) {
	e.AppendTimeMs = -1
	p, err := b.find(e.Partition)
	if err != nil {
		return nil, request.Refuse(b.sink(nil), err)
	}
	if err = p.replica.CheckProduce(req.Acks); e.Repeated {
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
	r := p.Log.AppendWith(rules, e.Records, req.Acks)
	if e.Verdict = r.Verdict; reportsLogStart(r.Err) {
		e.LogStart = p.Log.Start()
	}
	if r.Err != nil {
		p.withdrawLost() // by the sync of a roll
		return nil, r.Err
	}
	e.Base, e.Last = r.Base, r.Last
	if r.Verdict.Kind == producer.Duplicate {
		e.AppendTimeMs = r.Verdict.Original.TimestampMs
	} else if rules.LogAppendTime {
		e.AppendTimeMs = r.AppendTimeMs
	}
	p.changed() // it may have rolled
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

// commit flushes the offsets below end if the topic asks for it, and advances the high watermark.
func (p *Partition) commit(end int64) error {
	s := p.Settings() // once: the two steps must agree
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

// checkReplicas sets the outcomes that are known by now, and reports whether all are.
func checkReplicas(req *request.Produce, pending []*Partition, expired bool) bool {
	for i, p := range pending {
		if p == nil {
			continue
		}
		e := &req.Entries[i]
		switch e.Err = p.replica.CheckProduce(partition.AcksLeader); {
		case e.Err != nil: // another broker leads now
		case p.Log.HighWatermark() > e.Last:
			if !p.replica.Enough() || p.broker.cfg.Demo.TooFewReplicas {
				e.Err = errNotEnough
			}
		case !p.broker.replicates(): // it was published, until another's sync failed and cut it off
			e.Err = partition.ErrStopped
		case expired:
			e.Err = ErrTimedOut
		default:
			continue
		}
		pending[i] = nil
	}
	return !slices.ContainsFunc(pending, func(p *Partition) bool { return p != nil })
}
