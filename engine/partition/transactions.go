package partition

import (
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
)

var (
	errInTransaction = kerr.New(kerr.InvalidTxnState,
		"the producer has an open transaction here, so its batch must be transactional")
	errCoordinatorFenced = kerr.New(kerr.TransactionCoordinatorFenced,
		"the marker is from an earlier coordinator")
	errInvalidMarker = kerr.New(kerr.InvalidRecord,
		"a marker needs a producer id and an epoch of 0 or more")
	errNoTransactions = kerr.New(kerr.InvalidTxnState,
		"transactions are off in this partition: set Config.Transactions")
)

// Marker ends a producer's transaction in one partition.
type Marker struct {
	ProducerID       int64
	ProducerEpoch    int16
	CoordinatorEpoch int32
	Commit           bool

	LogAppendTime bool // as in ProduceRules
}

// AppendMarker appends a COMMIT or an ABORT marker, stamped with the broker's time. The producer
// need not have an open transaction, so a marker may be repeated. A higher epoch fences the old one
// and empties the producer's window. Config.Admit is not asked: a transaction must be able to end.
//
// Errors: ErrFenced, or TRANSACTION_COORDINATOR_FENCED, if the partition has seen a higher epoch of
// that kind from this producer; otherwise as Append.
// Durability: none before Flush.
// Source: ProducerAppendInfo.appendEndTxnMarker, 4.1.0.
func (p *Partition) AppendMarker(m Marker) Result {
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.checkMarker(m); err != nil {
		return p.refuse(err)
	}
	now := p.cfg.NowMs()
	b := kafkafmt.NewMarker(m.ProducerID, m.ProducerEpoch, m.CoordinatorEpoch, m.Commit, now)
	if m.LogAppendTime {
		b.SetLogAppendTime(now)
	}
	b = p.assign(b)
	if err := p.write(b); err != nil {
		p.stopIfWriteFailed(err)
		return p.refuse(err)
	}
	return Result{Base: b.BaseOffset(), Last: b.LastOffset()}
}

func (p *Partition) checkMarker(m Marker) error {
	switch s := p.producerState(m.ProducerID); {
	case p.stopped != nil:
		return p.stopped
	case !p.cfg.Transactions:
		return errNoTransactions
	case m.ProducerID < 0 || m.ProducerEpoch < 0:
		return errInvalidMarker
	case m.ProducerEpoch < s.Epoch:
		return verdictError(fenced(m.ProducerEpoch, s.Epoch))
	case m.CoordinatorEpoch < s.CoordinatorEpoch:
		return errCoordinatorFenced.At(kerr.NoPos, "coordinatorEpoch",
			strconv.Itoa(int(m.CoordinatorEpoch)), strconv.Itoa(int(s.CoordinatorEpoch))+" or more")
	}
	return p.log.Writable()
}

func fenced(got, current int16) producer.Verdict {
	return producer.Verdict{Kind: producer.Fenced, Expected: int32(current), Got: int32(got)}
}

// ProducerEpoch returns the epoch of a producer's last batch or marker, or -1.
func (p *Partition) ProducerEpoch(id int64) int16 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.producerState(id).Epoch
}

// InTransaction reports whether a producer has an open transaction here, with this epoch. Its
// further batches then need no check with the coordinator.
//
// Source: UnifiedLog.hasOngoingTransaction, 4.1.0.
func (p *Partition) InTransaction(id int64, epoch int16) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.txns.isOpen(id) && p.txns.producers[id].epoch == epoch
}

// attempt is the lowest sequence with which a producer has tried to begin a transaction, since its
// last batch or marker was appended. A higher one is refused, because it has overtaken that one.
// As in Kafka, that holds even if the first attempt was a duplicate.
//
// Source: VerificationStateEntry, 4.1.0.
type attempt struct {
	epoch       int16
	sequence    int32
	timestampMs int64
}

// lowestAttempt notes an attempt to begin a transaction, and returns the lowest sequence so far.
func (p *Partition) lowestAttempt(b batch.Batch) int32 {
	a, ok := p.txns.attempts[b.ProducerID()]
	if epoch := b.ProducerEpoch(); !ok || epoch > a.epoch {
		a = attempt{epoch, b.BaseSequence(), p.cfg.NowMs()}
	} else if epoch == a.epoch {
		a.sequence = min(a.sequence, b.BaseSequence())
	}
	if p.txns.attempts == nil {
		p.txns.attempts = map[int64]attempt{}
	}
	p.txns.attempts[b.ProducerID()] = a
	return a.sequence
}

// judgeTransactional corrects the table's verdict on a batch of a transactional producer, by what
// the table does not know: markers, and how a transaction may begin.
//
// Source: ProducerAppendInfo.checkProducerEpoch and checkSequence, 4.1.0.
func (p *Partition) judgeTransactional(v producer.Verdict, b batch.Batch,
	rules *ProduceRules) producer.Verdict {
	s, epoch, first := p.producerState(b.ProducerID()), b.ProducerEpoch(), b.BaseSequence()
	switch {
	case epoch < s.Epoch:
		return fenced(epoch, s.Epoch)
	case rules.FromCoordinator:
		return producer.Verdict{Kind: producer.Append, Got: first}
	case s.LastSequence >= 0: // it has a window, so the table is right
	case s.Epoch < 0 && !rules.EpochPerTransaction: // an unknown producer may start anywhere
		v = producer.Verdict{Kind: producer.Append, Got: first}
	case first == 0:
		v = producer.Verdict{Kind: producer.Append}
	default:
		v = producer.Verdict{Kind: producer.OutOfOrder, Got: first}
	}
	if b.IsTransactional() && (s.TransactionStart < 0 || epoch != s.Epoch) {
		if lowest := p.lowestAttempt(b); first > lowest && v.Kind == producer.Append {
			v.Kind, v.Expected = producer.OutOfOrder, lowest
		}
	}
	return v
}

// writeTransactional is write for a batch that changes the state of transactions.
func (p *Partition) writeTransactional(b batch.Batch) error {
	if b.IsTransactional() && !b.IsControl() {
		p.holdBack(b.BaseOffset())
	}
	defer p.publishTransactions()
	first := p.producerState(b.ProducerID()).TransactionStart
	err := p.writeBatch(b)
	if p.log.End() <= b.BaseOffset() {
		return err
	}
	if p.txns.observe(b) && err == nil {
		// After a transient error the entry waits in memory, and no snapshot is taken until it is saved.
		if err := p.txns.aborted.WriteLast(p.log.ActiveBase()); err != nil && !oserr.Transient(err) {
			return segment.ErrWrite.WithCause(err)
		}
	}
	if commit, _, ok := kafkafmt.ParseMarker(b); ok && p.cfg.Trace != nil {
		p.emit(trace.MarkerWritten{Offset: b.BaseOffset(), Producer: b.ProducerID(),
			Epoch: b.ProducerEpoch(), Commit: commit, First: first})
	}
	return err
}

// saveAborted makes the .txnindex files durable, and match the segments. p.mu is held.
//
// Errors: a transient one, after which it can be called again; segment.ErrWrite.
func (p *Partition) saveAborted() error {
	if p.txns.aborted.Empty() {
		return nil
	}
	switch err := p.txns.aborted.Save(p.log.Segments()); {
	case err == nil:
		return nil
	case !oserr.Transient(err):
		return segment.ErrWrite.WithCause(err)
	case oserr.DiskFull(err):
		return segment.ErrDiskFull.WithCause(err)
	default:
		return err
	}
}

// tidyAborted is saveAborted where the files may wait until a transient error has passed.
func (p *Partition) tidyAborted() error {
	if err := p.saveAborted(); !oserr.Transient(err) {
		return err
	}
	return nil
}
