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

// The three values of acks that a request may carry. They say when the broker answers, not
// how many copies there are.
const (
	AcksNone   int16 = 0  // no answer at all
	AcksLeader int16 = 1  // when the leader has it durable
	AcksAll    int16 = -1 // when the in-sync replicas have it, too
)

// Result is what became of one batch.
type Result struct {
	Base, Last int64 // offsets; -1 when nothing was written
	Verdict    producer.Verdict
	Judged     bool // the batch had a producer id and was judged; otherwise Verdict means nothing
	Err        error

	AppendTimeMs int64 // with ProduceRules.LogAppendTime, what a new batch was stamped with
}

func refused(err error) Result { return Result{Base: -1, Last: -1, Err: err} }

// Produce stores one batch: it appends the batch unless it is a duplicate, syncs it, and lets
// readers see it. It is the call for a log without replicas, so every valid acks has that effect.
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

// Append validates, deduplicates and writes the record data of one request. On success Base and
// Last are the offsets of the batch, or of its original if it is a duplicate. Readers do not see
// the batch until AdvanceHighWatermark.
//
// Errors: the first check that fails, in the order batch.ParseProduced, acks,
// batch.Rules.Validate, sequence; nothing is written. After ErrStopped or an I/O error the
// batch may or may not be in the log.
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

	// Decompress replaces Config.Decompress, so that a new batch can be held to a stricter format
	// than those already stored.
	Decompress batch.Decompressor

	TimestampBeforeMaxMs int64 // as in batch.Rules

	// LogAppendTime stamps a batch with the time at which it gets its offsets.
	LogAppendTime bool

	// Convert stores every batch with Codec, which may be batch.CodecNone. It needs Config.Compress,
	// which must then be safe for concurrent use.
	Convert bool
	Codec   batch.Codec

	// The rest applies to transactional batches, with Config.Transactions.

	// EpochPerTransaction is transaction.version 2: even an unknown producer starts at sequence 0.
	EpochPerTransaction bool

	// FromCoordinator checks only the batch's epoch. The group coordinator writes for a producer
	// without knowing its sequences, and gives every batch the sequence 0.
	FromCoordinator bool
}

// correctedBatches spares an allocation for each batch of a client that never sets the field.
var correctedBatches = sync.Pool{New: func() any { return new(batch.Batch) }}

// AppendWith is Append with further rules.
func (p *Partition) AppendWith(rules ProduceRules, records []byte, acks int16) Result {
	b, err := batch.ParseProduced(records)
	if err != nil {
		return p.refuse(err)
	}
	if rules.Convert && b.Codec() != rules.Codec {
		// A converted batch can be far larger than its request, so only one waits for the log.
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
		*corrected = append((*corrected)[:0], b...) // the request's bytes stay as they are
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

// validate checks what can be checked outside the lock: see batch.Rules.Validate.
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

// append is the part under the partition's lock. With LogAppendTime it writes the time into sent:
// here, so that the times are in the order of the offsets.
func (p *Partition) append(sent batch.Batch, rules *ProduceRules) Result {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped != nil {
		return p.refuse(p.stopped)
	}
	var v producer.Verdict
	judged := sent.HasProducerID()
	if judged {
		v = p.judge(sent, rules)
		switch v.Kind {
		case producer.Duplicate:
			return Result{Base: v.Original.FirstOffset(), Last: v.Original.LastOffset,
				Verdict: v, Judged: true}
		case producer.OutOfOrder, producer.Fenced:
			r := p.refuse(verdictError(v))
			r.Verdict, r.Judged = v, true
			return r
		}
		if p.txns.used && !sent.IsTransactional() && p.txns.isOpen(sent.ProducerID()) {
			return p.refuse(errInTransaction)
		}
	}
	if p.cfg.Admit != nil {
		if err := p.cfg.Admit(sent); err != nil {
			return p.refuse(err)
		}
	}
	if rules.LogAppendTime {
		sent.SetLogAppendTime(p.cfg.NowMs())
	}
	//lesson:begin under-lock
	// p.mu is held: one batch at a time comes through here. Whether the log
	// takes anything is asked before an offset is handed out.
	if err := p.log.Writable(); err != nil {
		return p.refuse(err)
	}
	b := p.assign(sent)
	if err := p.write(b); err != nil {
		p.stopIfWriteFailed(err)
		return p.refuse(err)
	}
	if judged {
		p.remember(b)
	}
	return Result{Base: b.BaseOffset(), Last: b.LastOffset(),
		Verdict: v, Judged: judged}
	//lesson:end under-lock
}

// write appends b, and follows the transaction that it belongs to.
func (p *Partition) write(b batch.Batch) error {
	if p.cfg.Transactions && p.txns.concerns(b) {
		return p.writeTransactional(b)
	}
	return p.writeBatch(b)
}

// writeBatch appends b, and takes a snapshot if b is the first batch of its segment. The producer
// state does not include b yet, and the older segments are durable.
func (p *Partition) writeBatch(b batch.Batch) error {
	err := p.log.Append(b, p.cfg.NowMs())
	if err == nil && p.takesSnapshots() && p.log.ActiveBase() == b.BaseOffset() {
		err = p.snapshot(b.BaseOffset())
	}
	return err
}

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
		p.sync.fail(err) // first: what is taken back now is waited for
		p.stopLocked(err)
	}
}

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

// assign stamps offsets and leader epoch on a copy: the request's bytes stay as they are,
// and the CRC stays right, since it begins after them. The copy is good until the next one.
func (p *Partition) assign(sent batch.Batch) batch.Batch {
	p.stamped = append(p.stamped[:0], sent...)
	b := p.stamped
	b.Stamp(p.log.End(), p.cfg.LeaderEpoch)
	if p.cfg.Trace != nil {
		p.emit(trace.Assigned{Base: b.BaseOffset(), Last: b.LastOffset()})
	}
	return b
}

// remember updates the producer's window after its batch was written.
func (p *Partition) remember(b batch.Batch) {
	out, evicted := p.table.Update(b.ProducerID(), b.ProducerEpoch(), producer.AppendedOf(b))
	if evicted && p.cfg.Trace != nil {
		p.emit(trace.Evicted{Producer: b.ProducerID(), Batch: out.Range()})
	}
}

func (p *Partition) refuse(err error) Result { return refused(request.Refuse(p.cfg.Trace, err)) }
