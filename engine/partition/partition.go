package partition

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/txnindex"
	"kaenlog/engine/kerr"
	"kaenlog/engine/producer"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// DefaultMaxMessageBytes is Kafka's message.max.bytes.
const DefaultMaxMessageBytes = 1048588

// The kinds of errors of this package; those of batch and segment come through.
var (
	ErrStopped = kerr.New(kerr.KafkaStorageError,
		"partition stopped after a failed write or sync; reopen and recover it")
	ErrClosed       = kerr.New(kerr.KafkaStorageError, "partition is closed")
	ErrRequiredAcks = kerr.New(kerr.InvalidRequiredAcks, "invalid required acks")
	ErrOutOfOrder   = kerr.New(kerr.OutOfOrderSequenceNumber, "sequence out of order")
	ErrFenced       = kerr.New(kerr.InvalidProducerEpoch, "producer fenced by a newer epoch")
)

// Config is what a partition needs to know. Only NowMs is required: Open fails without it.
// OpenReadOnly accepts the zero Config.
//
// A limit that is zero has Kafka's default:
//
//	MaxMessageBytes     1,048,588 bytes
//	SegmentBytes        1 GiB
//	SegmentMs           7 days
//	IndexBytes          10 MiB
//	IndexIntervalBytes  4,096 bytes
//
// LeaderEpoch is used as it is, so zero means epoch 0.
//
// With the other fields zero, the partition recognizes duplicates, also after a restart, and
// refuses a producer's older epochs. It refuses compressed batches, never expires a producer, and
// ignores transactions.
type Config struct {
	segment.Config

	MaxMessageBytes int64        // max.message.bytes: largest batch taken
	LeaderEpoch     int32        // stamped on every batch
	NowMs           func() int64 // the clock, in ms since 1970, for rolling, retention and expiry

	// Decompress lets the partition validate compressed batches, which it stores as they were sent.
	// If it is nil, they are refused.
	Decompress batch.Decompressor

	// Compress lets Compact rewrite compressed batches: see codec.Encoder.Append.
	Compress func(codec batch.Codec, dst, records []byte) ([]byte, error)

	// RequireKeys refuses a record without a key, as a compacted topic does.
	RequireKeys bool

	// Admit, if set, can refuse a valid batch that is not a duplicate, for example to enforce a
	// quota. It is called under the partition's lock.
	Admit func(batch.Batch) error

	// These turn Kafka's safeguards off, for a lesson that shows why they are needed.

	// NoSnapshots does not save the producers' windows at each roll and on Close. Unless Transactions
	// is set, Open then knows only the producers of the last segment that holds a batch.
	NoSnapshots bool

	// NoFencing accepts a batch whose epoch is below its producer's current one.
	NoFencing bool

	// ProducerIDExpirationMs, if positive, is when ExpireProducers forgets an idle producer. An
	// unknown producer may then start at any sequence, because it may be one that has expired.
	ProducerIDExpirationMs int64

	// Transactions turns on markers, the last stable offset and the .txnindex files. Without it, a
	// transactional batch is like any other. With it, a transactional producer is always fenced, and
	// a log that has one takes snapshots.
	Transactions bool
}

// Partition is this broker's copy of one partition of a topic, as its leader or as a follower.
//
// Concurrency: all methods may be called from many goroutines.
type Partition struct {
	cfg  Config
	fs   vfs.FS
	dir  string
	log  *segment.Log
	sync *syncer

	limits atomic.Pointer[limits] // outrank cfg

	// cleaning lets one truncation, retention pass or compaction run at a time. It is taken
	// before mu.
	cleaning sync.Mutex
	age      recordAge   // guarded by cleaning
	cleaned  int64       // where the last compaction ended; guarded by cleaning
	closing  atomic.Bool // Close waits for cleaning, so a compaction gives up

	converting sync.Mutex // held while a batch changes its codec and is appended; taken before mu

	mu      sync.Mutex // the append's lock: judge, assign, append, window
	table   *producer.Table
	txns    transactions
	stamped batch.Batch // the batch that is appended, as it is stored; used again and again
	stopped error       // nil while the partition takes produces

	snapshotted int64 // the offset of the newest snapshot, or the log start; guarded by mu

	finishRecovery func() error // what Open has left for TruncateTail, or nil; guarded by mu

	pubMu     sync.RWMutex
	published int64 // the high watermark
	stable    stability
}

// Open opens the partition in dir, or begins it there. It rebuilds the producers' windows from the
// newest snapshot and the batches after it.
//
// dir is a path in fsys, such as "data/orders-0", and never an absolute one: see vfs.FS.
//
// A torn tail is left as it is: reads work, produces are refused until TruncateTail. Until then
// the snapshots and transaction indexes stay as they are too, since a salvage needs them.
//
// Errors: see segment.Open.
func Open(fsys vfs.FS, dir string, cfg Config) (*Partition, error) {
	if cfg.NowMs == nil {
		return nil, fmt.Errorf("opening partition %s: no clock is configured", dir)
	}
	return load(fsys, dir, cfg, false)
}

// OpenReadOnly opens an existing partition without locking or changing it, and needs no clock.
// Append and TruncateTail return segment.ErrReadOnly.
//
// Errors: see segment.OpenReadOnly.
func OpenReadOnly(fsys vfs.FS, dir string, cfg Config) (*Partition, error) {
	return load(fsys, dir, cfg, true)
}

func load(fsys vfs.FS, dir string, cfg Config, readOnly bool) (*Partition, error) {
	p := &Partition{cfg: cfg, fs: fsys, dir: dir}
	p.limits.Store(limitsOf(cfg))
	p.txns.aborted = txnindex.New(fsys, dir)
	p.forgetProducers()
	// Which snapshot is valid depends on where the log ends, so the windows come after opening.
	active := activeProducers{cleanStop: cfg.CleanStop}
	observe := active.observe
	restores := !cfg.NoSnapshots || cfg.Transactions
	if !restores { // the windows come from a scan, which must not be skipped
		observe, cfg.RestartAsKafka, cfg.CleanStop = p.table.Observe, false, false
	} else if !cfg.RestartAsKafka {
		observe = nil // it might be given an older segment
	}
	openLog := segment.Open
	if readOnly {
		// Stopped, so that not even a duplicate is acknowledged: it may not be durable.
		openLog, p.stopped = segment.OpenReadOnly, segment.ErrReadOnly
	}
	log, err := openLog(fsys, dir, cfg.Config, observe)
	if err != nil {
		return nil, err
	}
	p.log, p.age.openedEnd = log, log.End()
	if restores {
		if err := p.restoreProducers(readOnly, active); err != nil {
			log.Close()
			return nil, fmt.Errorf("restoring the producers of %s: %w", dir, err)
		}
	}
	p.ExpireProducers()
	p.sync = newSyncer(log, &p.mu, p.emit, p.stop)
	p.rebuilt()
	return p, nil
}

// rebuilt tells what was read back, and begins to publish from there.
func (p *Partition) rebuilt() {
	p.traceWindows()
	end := p.log.End()
	p.sync.reset(end)
	p.pubMu.Lock()
	p.published = end
	p.pubMu.Unlock()
	p.emit(trace.Published{LogEnd: end, HighWatermark: end})
	p.republishTransactions()
}

// TruncateTail recovers the partition: see segment.Log.TruncateTail. The windows are those
// of the whole batches, which opening has read already.
//
// Errors: segment.ErrIntactBatches, with nothing changed, if intact batches follow the damage.
func (p *Partition) TruncateTail() (segment.Report, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped != nil {
		return segment.Report{}, p.stopped
	}
	r, err := p.log.TruncateTail()
	if finish := p.finishRecovery; err == nil && finish != nil {
		p.finishRecovery = nil
		if err = finish(); err != nil {
			err = segment.ErrWrite.WithCause(err)
		}
	}
	if errors.Is(err, segment.ErrWrite) {
		p.stopped = ErrStopped.WithCause(err)
	}
	return r, err
}

// Roll starts a new segment: see segment.Log.Roll.
func (p *Partition) Roll() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stopped != nil {
		return p.stopped
	}
	return p.roll()
}

// roll is Roll with p.mu held.
func (p *Partition) roll() error {
	err := p.log.Roll()
	if err == nil {
		err = p.snapshot(p.log.End())
	}
	p.stopIfWriteFailed(err)
	return err
}

// LogEnd gives the log end offset: what the next record gets.
func (p *Partition) LogEnd() int64 { return p.log.End() }

// HighWatermark returns the offset below which readers see records.
func (p *Partition) HighWatermark() int64 {
	p.pubMu.RLock()
	defer p.pubMu.RUnlock()
	return p.published
}

// Start gives the first offset of the log.
func (p *Partition) Start() int64 { return p.log.Start() }

// Segments gives the base offsets of the segments.
func (p *Partition) Segments() []int64 { return p.log.Segments() }

// Size returns the bytes of all segments' logs, which retention.bytes limits.
func (p *Partition) Size() int64 { return sizeOf(p.log.Spans()) }

// ActiveFile gives the path and the length in bytes of the last segment's log.
func (p *Partition) ActiveFile() (name string, size int64) { return p.log.ActiveFile() }

// TornBytes gives how many bytes stand after the last whole batch.
func (p *Partition) TornBytes() int64 { return p.log.TornBytes() }

// LostSegments returns the segments that Open found missing: see segment.Log.LostSegments.
func (p *Partition) LostSegments() []int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.log.LostSegments()
}

// ProducerIDs gives the ids of the producers with a window, in the order in which they were
// first seen.
func (p *Partition) ProducerIDs() []int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.windowIDs()
}

// Window gives a copy of a producer's window; false when it was never seen. In a partition that
// was stopped by a failed sync it may hold batches that were taken back.
func (p *Partition) Window(id int64) (producer.Window, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.window(id)
}

// Close closes the files; it syncs no batch that was not answered. It takes a snapshot first, if
// the whole log is flushed and has no torn tail.
func (p *Partition) Close() error {
	p.closing.Store(true)
	p.cleaning.Lock()
	defer p.cleaning.Unlock()
	p.mu.Lock()
	defer p.mu.Unlock()
	var err error
	if p.stopped == nil {
		p.stopped = ErrClosed
		if end := p.log.End(); p.FlushedEnd() == end && p.log.TornBytes() == 0 {
			err = p.snapshot(end)
		}
	}
	if closeErr := p.log.Close(); err == nil {
		err = closeErr
	}
	return err
}

// AwaitReads returns when the reads in progress have ended. After Close, no file is open then.
func (p *Partition) AwaitReads() { p.log.AwaitReads() }

// stop is called once, by whoever saw a write or a sync fail.
func (p *Partition) stop(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stopLocked(err)
}

func (p *Partition) stopLocked(err error) {
	err = p.log.Break(err)
	if p.stopped == nil {
		p.stopped = ErrStopped.WithCause(err)
	}
}

func (p *Partition) emit(e trace.Event) {
	if p.cfg.Trace != nil {
		p.cfg.Trace.Emit(e)
	}
}

// AdvanceHighWatermark lets readers see the offsets below end, or below the log end offset if that
// is lower. The high watermark never moves back.
func (p *Partition) AdvanceHighWatermark(end int64) {
	p.pubMu.Lock()
	defer p.pubMu.Unlock()
	if end <= p.published {
		return
	}
	p.published = min(end, p.log.End())
	if p.cfg.Trace != nil {
		p.emit(trace.Published{LogEnd: p.published, HighWatermark: p.published})
	}
	p.settle()
}
