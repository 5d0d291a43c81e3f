package partition

import (
	"errors"
	"strconv"
	"sync"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
)

// The three valid values of acks. They say when the broker responds, not how many copies it makes.
const (
	AcksNone   int16 = 0  // never
	AcksLeader int16 = 1  // when the leader has the batch
	AcksAll    int16 = -1 // when every in-sync replica has the batch
)

// Result is the outcome of one batch.
type Result struct {
	Base, Last int64 // the first and the last offset; -1 after an error
	Verdict    producer.Verdict
	Judged     bool // whether Verdict is set, which needs a batch with a producer id
	Err        error

	AppendTimeMs int64 // with ProduceRules.LogAppendTime: the timestamp that a new batch got
}

func refused(err error) Result { return Result{Base: -1, Last: -1, Err: err} }

// Produce stores one batch: it appends the batch unless it is a duplicate, syncs it, and lets
// readers see it. It is meant for a log without replicas, so it does the same for every value of
// acks.
//
// Errors: those of Append and Flush.
// Durability: the batch survives a crash if Err is nil.
// Concurrency: concurrent calls share one sync.
func (p *Partition) Produce(records []byte, acks int16) Result {
	r := p.Append(records, acks)
	if r.Err != nil {
		return r
	}
	if err := p.Flush(r.Last + 1); err != nil {
		r.Base, r.Last, r.Err = -1, -1, err
		return r
	}
	p.AdvanceHighWatermark(p.FlushedEnd())
	return r
}

// Append validates a batch, and writes it unless it is a duplicate. On success, Base and Last are
// the batch's offsets, or those of the original if it is a duplicate. Readers do not see the batch
// until AdvanceHighWatermark.
//
// Errors: that of the first check that fails, and nothing is written. The order of the checks is
// batch.ParseProduced, acks, batch.Rules.Validate, and the sequence. After ErrStopped or an I/O
// error, the batch may or may not be in the log.
// Durability: none before Flush.
func (p *Partition) Append(records []byte, acks int16) Result {
	return p.AppendWith(ProduceRules{}, records, acks)
}

// ProduceRules are the rules that a broker for real clients adds to those of Config. All are off by
// default.
type ProduceRules struct {
	// CorrectMaxTimestamp stores a batch with the largest timestamp of its records, whatever its
	// header claims. Retention, producer expiry and the time index all rely on that field.
	CorrectMaxTimestamp bool

	// As in batch.Rules.
	TimestampAfterMaxMs int64
	Renumber            bool

	// Decompress replaces Config.Decompress, so that new batches can be checked more strictly than
	// stored ones.
	Decompress batch.Decompressor

	TimestampBeforeMaxMs int64 // as in batch.Rules

	// LogAppendTime stamps a batch with the time at which it gets its offsets.
	LogAppendTime bool

	// Convert stores every batch with Codec, which may be batch.CodecNone. It needs Config.Compress,
	// which must then be safe for concurrent use.
	Convert bool
	Codec   batch.Codec

	// The rest applies to transactional batches, with Config.Transactions.

	// EpochPerTransaction follows version 2 of Kafka's transactions, in which even an unknown
	// producer must start at sequence 0.
	EpochPerTransaction bool

	// FromCoordinator checks only the batch's epoch. The group coordinator writes for a producer
	// without knowing its sequences, and gives every batch the sequence 0.
	FromCoordinator bool
}

// correctedBatches holds buffers for the batches whose max timestamp must be rewritten. Some
// clients never set that field, and each of their batches would otherwise cost an allocation.
var correctedBatches = sync.Pool{New: func() any { return new(batch.Batch) }}

// AppendWith is Append with further rules. It checks the batch's length, CRC and records before it
// takes the partition's lock, and passes a valid batch to append.
func (p *Partition) AppendWith(rules ProduceRules, records []byte, acks int16) Result {
	b, err := batch.ParseProduced(records)
	if err != nil {
		return p.refuse(err)
	}
	if rules.Convert && b.Codec() != rules.Codec {
		// A converted batch can be far larger than its request, so convert one at a time.
		p.converting.Lock()
		defer p.converting.Unlock()
	}
	b, maxTimestamp, err := p.validate(rules, b, acks)
	if err != nil {
		return p.refuse(err)
	}
	if rules.LogAppendTime ||
		rules.CorrectMaxTimestamp && (b.MaxTimestamp() != maxTimestamp || b.LogAppendTime()) {
		corrected := correctedBatches.Get().(*batch.Batch)
		defer correctedBatches.Put(corrected)
		*corrected = append((*corrected)[:0], b...) // a copy, since the caller owns the request
		b = *corrected
		if !rules.LogAppendTime {
			b.SetMaxTimestamp(maxTimestamp)
		}
	}
	r := p.append(b, &rules)
	if r.Err == nil && b.LogAppendTime() && rules.LogAppendTime { // a duplicate is not stamped
		r.AppendTimeMs = b.MaxTimestamp()
	}
	return r
}

// Flush returns when all offsets below end are durable. Concurrent calls share one sync. end must
// not be greater than the log end offset.
//
// Errors: a failed sync, which stops the partition.
func (p *Partition) Flush(end int64) error { return p.sync.wait(end) }

// FlushedEnd returns the offset below which Flush or Open has made the log durable.
func (p *Partition) FlushedEnd() int64 { return p.sync.upTo() }

// validate makes the checks that do not need the lock: see batch.Rules.Validate.
func (p *Partition) validate(extra ProduceRules, b batch.Batch,
	acks int16) (_ batch.Batch, maxTimestamp int64, err error) {
	if acks != AcksNone && acks != AcksLeader && acks != AcksAll {
		return nil, 0, ErrRequiredAcks.At(kerr.NoPos, "acks", strconv.Itoa(int(acks)), "-1, 0 or 1")
	}
	limit := p.limits.Load()
	rules := batch.Rules{MaxMessageBytes: limit.maxMessageBytes, SegmentBytes: limit.segmentBytes,
		RequireKeys: limit.requireKeys, Decompress: p.cfg.Decompress, Renumber: extra.Renumber}
	if extra.Decompress != nil {
		rules.Decompress = extra.Decompress
	}
	rules.LogAppendTime = extra.LogAppendTime
	if (extra.TimestampAfterMaxMs > 0 || extra.TimestampBeforeMaxMs > 0) && p.cfg.NowMs != nil {
		rules.TimestampAfterMaxMs, rules.NowMs = extra.TimestampAfterMaxMs, p.cfg.NowMs()
		rules.TimestampBeforeMaxMs = extra.TimestampBeforeMaxMs
	}
	if extra.Convert {
		rules.Compress, rules.Codec = p.cfg.Compress, extra.Codec
	}
	return rules.Validate(b)
}

// append is the part of a write that holds the partition's lock, so no other
// batch can come between the verdict and the write. It does not sync.
func (p *Partition) append(sent batch.Batch, rules *ProduceRules) Result {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped != nil {
		return p.refuse(p.stopped)
	}
	r := Result{Judged: sent.HasProducerID()}
	if r.Judged { // only an idempotent producer's batches are judged
		r.Verdict = p.judge(sent, rules)
	}
	switch r.Verdict.Kind {
	case producer.Duplicate:
		// Write nothing, and return the offsets that the first copy got.
		original := r.Verdict.Original
		r.Base, r.Last = original.FirstOffset(), original.LastOffset
		return r
	case producer.OutOfOrder, producer.Fenced:
		return p.refuseVerdict(r.Verdict)
	}
	stored, err := p.store(sent, rules)
	if err != nil {
		return p.refuse(err)
	}
	r.Base, r.Last = stored.BaseOffset(), stored.LastOffset()
	return r
}

// store gives a new batch its offsets, and appends it to the log's file. The
// bytes are then only in the page cache. The caller holds the partition's lock.
func (p *Partition) store(sent batch.Batch,
	rules *ProduceRules) (batch.Batch, error) {
	if err := p.admit(sent); err != nil { // such as the rules of transactions
		return nil, err
	}
	if rules.LogAppendTime { // under the lock, so times rise with the offsets
		sent.SetLogAppendTime(p.cfg.NowMs())
	}
	// A log that needs recovery refuses here, before the batch gets offsets.
	if err := p.log.Writable(); err != nil {
		return nil, err
	}

	b := p.assign(sent)
	if err := p.write(b); err != nil {
		p.stopIfWriteFailed(err)
		return nil, err
	}
	if b.HasProducerID() {
		p.remember(b) // add it to its producer's window
	}
	return b, nil
}

// admit refuses a plain batch from a producer that has an open transaction, and any batch that
// Config.Admit refuses.
func (p *Partition) admit(b batch.Batch) error {
	if p.txns.used && b.HasProducerID() && !b.IsTransactional() && p.txns.isOpen(b.ProducerID()) {
		return errInTransaction
	}
	if p.cfg.Admit != nil {
		return p.cfg.Admit(b)
	}
	return nil
}

// write appends b to the log, and updates the state of its transaction if it has one.
func (p *Partition) write(b batch.Batch) error {
	if p.cfg.Transactions && p.txns.concerns(b) {
		return p.writeTransactional(b)
	}
	return p.writeBatch(b)
}

// writeBatch appends b. If b is the first batch of a new segment, it also saves a snapshot of the
// producers' windows. They do not include b yet, and the older segments are durable.
func (p *Partition) writeBatch(b batch.Batch) error {
	err := p.log.Append(b, p.cfg.NowMs())
	if err == nil && p.takesSnapshots() && p.log.ActiveBase() == b.BaseOffset() {
		err = p.snapshot(b.BaseOffset())
	}
	return err
}

// refuseVerdict returns the result of a batch whose verdict is OutOfOrder or Fenced.
func (p *Partition) refuseVerdict(v producer.Verdict) Result {
	r := p.refuse(verdictError(v))
	r.Verdict, r.Judged = v, true
	return r
}

// verdictError returns the Kafka error for such a verdict.
func verdictError(v producer.Verdict) error {
	got, expected := strconv.Itoa(int(v.Got)), strconv.Itoa(int(v.Expected))
	if v.Kind == producer.Fenced {
		return ErrFenced.At(kerr.NoPos, "producerEpoch", got, expected+" or more")
	}
	return ErrOutOfOrder.At(batch.PosBaseSequence, "baseSequence", got, expected)
}

// stopIfWriteFailed stops the partition after an I/O error. A refusal leaves the log as it was.
func (p *Partition) stopIfWriteFailed(err error) {
	if errors.Is(err, segment.ErrWrite) {
		p.sync.fail(err) // first, because stopping may cut off batches that producers wait for
		p.stopLocked(err)
	}
}

// judge returns the verdict on a batch that has a producer id, and reports it to the trace.
func (p *Partition) judge(b batch.Batch, rules *ProduceRules) producer.Verdict {
	id, epoch := b.ProducerID(), b.ProducerEpoch()
	v := p.table.Judge(id, epoch, b.BaseSequence(), b.LastSequence())
	if p.cfg.Transactions && p.txns.concerns(b) {
		v = p.judgeTransactional(v, b, rules)
	}
	if p.cfg.Trace != nil {
		e := trace.Judged{Producer: id, Epoch: epoch, FirstSeq: b.BaseSequence(),
			LastSeq: b.LastSequence(), Verdict: v.Kind.String(), Expected: v.Expected,
			Got: v.Got, BaseOffset: -1, LastOf: -1, Window: []string{}}
		if w, ok := p.window(id); ok {
			e.Window = w.Ranges()
		}
		if v.Kind == producer.Duplicate {
			e.BaseOffset, e.LastOf = v.Original.FirstOffset(), v.Original.LastOffset
		}
		p.emit(e)
	}
	return v
}

// assign gives a batch its offsets: the first record gets the log end offset.
// It changes a copy, because the caller owns the request's bytes. The copy is
// valid until the next call.
func (p *Partition) assign(sent batch.Batch) batch.Batch {
	p.stamped = append(p.stamped[:0], sent...) // reuses the last copy's memory
	b := p.stamped
	b.Stamp(p.log.End(), p.cfg.LeaderEpoch)
	if p.cfg.Trace != nil {
		p.emit(trace.Assigned{Base: b.BaseOffset(), Last: b.LastOffset()})
	}
	return b
}

// remember adds a batch that was just written to its producer's window.
func (p *Partition) remember(b batch.Batch) {
	out, evicted := p.table.Update(b.ProducerID(), b.ProducerEpoch(), producer.AppendedOf(b))
	if evicted && p.cfg.Trace != nil {
		p.emit(trace.Evicted{Producer: b.ProducerID(), Batch: out.Range()})
	}
}

// refuse reports an error to the trace, and returns it as a batch's result.
func (p *Partition) refuse(err error) Result { return refused(request.Refuse(p.cfg.Trace, err)) }
