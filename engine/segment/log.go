package segment

import (
	"errors"
	"fmt"
	"math"
	"path"
	"strconv"
	"sync"
	"sync/atomic"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Log is the segments of one partition.
//
// Concurrency: one writer at a time (the partition's lock sees to it) beside any number
// of readers.
type Log struct {
	fs  vfs.FS
	dir string
	cfg Config // as opened: see limits

	reconfigured atomic.Pointer[Config]

	readOnly bool
	unlock   func() // nil if read-only

	unfinished *func() error // see Retry; belongs to the writer
	manifest   manifest

	// files is shared by a read for as long as it runs. Removing, replacing or cutting a segment
	// takes it exclusively, before mu: an open file cannot be removed or renamed.
	files sync.RWMutex

	mu     sync.RWMutex // what readers look at: the list and the active segment's state
	segs   []*segment   // ascending; the last is the active one
	start  int64        // the log start offset, if it is above the first segment's base
	end    int64        // offset that the next record gets
	torn   int64        // bytes after the last whole batch
	old    error        // these are good messages of an old format; nil when they are not
	broken error        // why nothing may be written any more; nil while all is well
}

// End gives the log end offset: the offset that the next record gets.
func (l *Log) End() int64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.end
}

// Start gives the first offset that the log may hold.
func (l *Log) Start() int64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return max(l.start, l.segs[0].base)
}

// TornBytes gives how many bytes stand after the last whole batch.
func (l *Log) TornBytes() int64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.torn
}

// Segments gives the base offsets of the log's segments, ascending.
func (l *Log) Segments() []int64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	bases := make([]int64, len(l.segs))
	for i, s := range l.segs {
		bases[i] = s.base
	}
	return bases
}

// ActiveBase returns the base offset of the active segment.
func (l *Log) ActiveBase() int64 {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.active().base
}

// ActiveFile gives the path of the active segment's log and its length in bytes, the torn
// tail included.
func (l *Log) ActiveFile() (name string, size int64) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	s := l.active()
	return s.name(LogSuffix), s.size + l.torn
}

func (l *Log) active() *segment { return l.segs[len(l.segs)-1] }

// Append writes a batch whose offsets were assigned, rolling first where one of Kafka's
// four reasons asks for it; nowMs is the broker's clock. The batch must have been
// validated.
//
// Durability: none before Sync, but a roll syncs the segment that it leaves.
// Errors: ErrTooLarge, ErrOffsetOrder, ErrTornTail, ErrDiskFull, ErrBroken, ErrClosed, or a lack of
// file descriptors: nothing was written. ErrWrite: the file may end in a part of the batch; the log
// takes no more.
// Source: LogSegment.append and LogSegment.shouldRoll, 4.1.0.
func (l *Log) Append(b batch.Batch, nowMs int64) error {
	if err := l.Retry(); err != nil {
		return err
	}
	if b.Size() > l.limits().SegmentBytes {
		return ErrTooLarge.At(batch.PosLength, "batch size", strconv.FormatInt(b.Size(), 10),
			"at most "+strconv.FormatInt(l.limits().SegmentBytes, 10))
	}
	first, last := b.BaseOffset(), b.LastOffset()
	if last == math.MaxInt64 || last < first && first >= l.end { // the log end has no number
		return ErrFull
	}
	if first < l.end || last < first {
		return ErrOffsetOrder.At(batch.PosBaseOffset, "baseOffset",
			strconv.FormatInt(first, 10), "at least "+strconv.FormatInt(l.end, 10))
	}
	if l.shouldRoll(b, nowMs) {
		if err := l.roll(b.BaseOffset()); err != nil {
			return err
		}
	}
	return l.write(b, nowMs)
}

func (l *Log) write(b batch.Batch, nowMs int64) error {
	s := l.active()
	if err := s.mendIndexes(); err != nil {
		return l.breakBy(err)
	}
	if n, err := s.log.Append(b); err != nil {
		if oserr.Transient(err) { // W7
			return l.undo(err, func() error { return s.log.Truncate(s.size) })
		}
		return l.breakBy(fmt.Errorf("%d of %d bytes written to %s: %w",
			n, len(b), s.name(LogSuffix), err))
	}
	pos := s.size
	// Told before a sync can reach it: in the trace, too, written comes before synced.
	if l.cfg.Trace != nil {
		l.cfg.emit(trace.Written{File: s.label, Pos: pos, Size: int64(len(b))})
	}
	l.mu.Lock()
	offsets := len(s.idx.offsets)
	s.idx.note(b, pos)
	s.clock.note(nowMs)
	s.size += int64(len(b))
	l.end = b.LastOffset() + 1
	l.mu.Unlock()
	if err := s.appendIndexes(offsets); err != nil {
		return l.breakBy(err)
	}
	return nil
}

// shouldRoll reports whether the batch b must go into a new segment.
func (l *Log) shouldRoll(b batch.Batch, nowMs int64) bool {
	s, cfg := l.active(), l.limits()
	if b.LastOffset()-s.base > math.MaxInt32 { // too large for an index entry
		return true // even if s is empty: the new one gets another name
	}
	if s.size == 0 {
		return false
	}
	return s.size+b.Size() > cfg.SegmentBytes ||
		l.isOld(s, b, nowMs) ||
		s.idx.full(cfg.IndexBytes)
}

// isOld reports whether the active segment is older than segment.ms when b arrives.
//
// Source: LogSegment.timeWaitedForRoll, 4.1.0.
//
// Differs from Kafka: without RollByTimestamp the age is measured by the clock, and a segment
// without timestamps never gets old.
func (l *Log) isOld(s *segment, b batch.Batch, nowMs int64) bool {
	first, last := s.idx.firstTimestamp, nowMs
	switch {
	case !l.cfg.RollByTimestamp:
	case first >= 0:
		last = b.MaxTimestamp()
	case s.clock.known:
		first = s.clock.firstMs
	}
	return first >= 0 && last > first && last-first > l.limits().SegmentMs
}

// Roll starts a new segment at the log end offset, unless the active one is empty.
//
// Durability: the old segment and the new one's name are durable when it returns.
// Errors: those of Writable, ErrDiskFull and a lack of file descriptors, with nothing changed;
// ErrWrite, after which the log takes no more.
func (l *Log) Roll() error {
	if err := l.Retry(); err != nil || l.active().size == 0 {
		return err
	}
	return l.roll(l.end)
}

// roll makes a new active segment. The old one is durable before the new one exists, so a
// torn batch can only be in the last segment (I1, R1 to R4).
func (l *Log) roll(base int64) error {
	old := l.active()
	if err := l.seal(old); err != nil {
		return l.breakBy(err)
	}
	s, err := createSegment(l.fs, l.dir, base, *l.limits())
	if err != nil {
		return l.breakUnlessTransient(err)
	}
	if err := l.syncDir(); oserr.Transient(err) {
		// Durably: if a crash brought it back, it would hide the old segment's later batches.
		return l.undo(err, func() error { return l.removeSegment(s) })
	} else if err != nil {
		return l.breakBy(takenBack(err, s.discard()))
	}
	l.mu.Lock()
	old.next, old.sealed = base, sealed{old.size, old.idx.maxTimestamp, true}
	l.segs = append(l.segs, s)
	l.mu.Unlock()
	if err := old.leave(); err != nil {
		return l.breakUnlessTransient(err)
	}
	l.cfg.emit(trace.Rolled{Base: base})
	return l.breakUnlessTransient(l.saveManifest())
}

// seal completes the active segment's indexes, and syncs its log.
func (l *Log) seal(old *segment) error {
	if err := old.mendIndexes(); err != nil {
		return err
	}
	l.mu.Lock()
	old.idx.noteTime()
	l.mu.Unlock()
	// Before the new segment exists: after a kill, nothing completes an older one's indexes.
	if err := old.deferIndexes(old.fileIndexes()); err != nil {
		return err
	}
	return l.syncLog(old, mark{old.size, l.end})
}

// SyncTarget is a moment of the log: syncing its file makes every offset below End
// durable, since older segments were synced when they were left.
type SyncTarget struct {
	End  int64  // log end offset at that moment
	Name string // the active segment's log, as the trace names it
	Size int64  // its length at that moment, in bytes

	segment *segment
}

// Target gives the present moment, to be synced outside every lock.
func (l *Log) Target() SyncTarget {
	l.mu.RLock()
	defer l.mu.RUnlock()
	s := l.active()
	return SyncTarget{End: l.end, Name: s.label, Size: s.size, segment: s}
}

// Sync makes the target durable where the file system has a disk below it.
//
// Errors: ErrWrite around what the disk said. What was not synced before may be lost, and
// a second try can't tell (A4): tell the log by Break.
func (t SyncTarget) Sync() error {
	if err := t.segment.sync(mark{t.Size, t.End}); err != nil {
		return ErrWrite.WithCause(fmt.Errorf("syncing %s: %w", t.Name, err))
	}
	return nil
}

// Break makes the log refuse every further write, because of err, and gives it. Where that was a
// failed sync, what it should have made durable is cut off the file again; the error says so
// where that fails, too.
//
// Concurrency: by the writer, as Append.
func (l *Log) Break(err error) error { return l.breakBy(err) }

// Close closes the log's files and releases its lock. It syncs no batch.
func (l *Log) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if errors.Is(l.broken, ErrClosed) {
		return ErrClosed
	}
	first := l.completeIndexes()
	l.broken = ErrClosed
	for _, s := range l.segs {
		if err := s.close(); first == nil {
			first = err
		}
	}
	if l.unlock != nil {
		l.unlock()
	}
	return first
}

// AwaitReads returns when the reads in progress have ended. After Close, no file is open then.
func (l *Log) AwaitReads() {
	l.files.Lock()
	defer l.files.Unlock()
}

// Writable tells whether Append would try to write: ErrTornTail, ErrBroken, ErrReadOnly and
// ErrClosed say why not.
func (l *Log) Writable() error {
	l.mu.RLock()
	defer l.mu.RUnlock()
	switch {
	case errors.Is(l.broken, ErrClosed):
		return ErrClosed
	case l.readOnly:
		return ErrReadOnly
	case l.broken != nil:
		return ErrBroken.WithCause(l.broken)
	case l.torn > 0 && l.old != nil:
		return l.old
	case l.torn > 0:
		s := l.active()
		return ErrTornTail.In(s.name(LogSuffix), s.size)
	}
	return nil
}

func (l *Log) breakBy(err error) error {
	if !errors.Is(err, ErrWrite) {
		err = ErrWrite.WithCause(err)
	}
	err = takenBack(err, l.withdraw())
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.broken == nil {
		l.broken = err
	}
	return err
}

// withdraw cuts off what a failed sync left in the page cache: nobody was told of those bytes,
// and whoever opened the log again would take them for durable, since no later sync writes them
// (A4, S3).
func (l *Log) withdraw() error {
	s := l.active()
	synced, failed := s.lost()
	if !failed || s.size <= synced.size {
		return nil
	}
	if err := s.log.Truncate(synced.size); err != nil {
		return err
	}
	l.cfg.emit(trace.Truncated{File: s.label, From: s.size, To: synced.size})
	l.mu.Lock()
	defer l.mu.Unlock()
	s.size, l.end = synced.size, max(synced.end, s.base) // no sync may have set the mark yet
	return nil
}

// takenBack adds to the error of a failed sync that what it left could not be taken back (A7).
func takenBack(err, failed error) error {
	if failed == nil {
		return err
	}
	return fmt.Errorf("%w; the write could not be rolled back, so reboot before opening the log: %w",
		err, failed)
}

// syncLog makes a segment durable up to a mark, for the log alone.
func (l *Log) syncLog(s *segment, upTo mark) error {
	label := s.label
	if err := s.sync(upTo); err != nil {
		l.cfg.emit(trace.SyncFailed{File: label, Reason: err.Error()})
		return fmt.Errorf("syncing %s: %w", label, err)
	}
	l.cfg.emit(trace.Synced{File: label, UpTo: upTo.size, Shared: 1})
	return nil
}

func (l *Log) syncDir() error {
	if l.fs.Durable() {
		if err := l.fs.SyncDir(l.dir); err != nil {
			l.cfg.emit(trace.SyncFailed{File: l.dirLabel(), Reason: err.Error()})
			return fmt.Errorf("syncing directory %s: %w", l.dir, oserr.FromSync(err))
		}
	}
	l.cfg.emit(trace.Synced{File: l.dirLabel(), UpTo: -1, Shared: 1})
	return nil
}

// segmentLabel is what the trace calls a segment's log.
func (c Config) segmentLabel(base int64) string {
	return path.Join(c.Label, FileName(base, LogSuffix))
}

func (l *Log) dirLabel() string { return path.Join(l.cfg.Label, ".") }

// inFile adds a file, and pos to the position, where err knows places.
func inFile(err error, file string, pos int64) error {
	if k, ok := err.(*kerr.Error); ok {
		return k.In(file, pos)
	}
	return fmt.Errorf("%s at byte %d: %w", file, pos, err)
}
