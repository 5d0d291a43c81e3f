package segment

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/oserr"
	"kaenlog/engine/kerr"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Open opens the log in dir, making both where they are missing, and replays its last
// segment. Observe, which may be nil, is called with the header of each batch of the last
// segment that holds one, in order; the header is good during the call only.
//
// Bytes after the last whole batch are left as they are: TornBytes tells them, and the log
// refuses appends until TruncateTail.
//
// A compaction that a crash interrupted is finished or discarded (C1 to C4). Such labels name rules
// in the package's documentation.
//
// On OS files it holds the directory's lock (vfs.Lock) until Close.
//
// Durability: what it found is durable when it returns, names included, since readers and
// resends will be answered from it (O1, O2).
// Errors: the file system's, and a damaged batch in an older segment where the last one is
// empty, so that the batches to observe are there. Nothing that was found was changed. After a
// failed sync see O3. vfs.ErrInUse if another writer has the directory.
func Open(fsys vfs.FS, dir string, cfg Config, observe func(batch.Batch)) (*Log, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	if err := vfs.MkdirAllSync(fsys, dir); err != nil {
		return nil, fmt.Errorf("creating directory %s: %w", dir, err)
	}
	unlock, err := vfs.Lock(fsys, dir, vfs.LockOptions{})
	if err != nil {
		return nil, err
	}
	return open(&Log{fs: fsys, dir: dir, cfg: cfg, unlock: unlock}, observe)
}

// OpenReadOnly opens an existing log like Open, but locks, writes and syncs nothing. It sees the
// batches that are complete at that moment, including any that a writer has not synced yet.
// Append and TruncateTail return ErrReadOnly.
//
// Errors: fs.ErrNotExist if dir has no segment; vfs.ErrInUse if a writer uses the same FS value,
// so give the reader its own; otherwise as Open.
func OpenReadOnly(fsys vfs.FS, dir string, cfg Config, observe func(batch.Batch)) (*Log, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	return open(&Log{fs: fsys, dir: dir, cfg: cfg, readOnly: true}, observe)
}

func open(l *Log, observe func(batch.Batch)) (*Log, error) {
	if err := l.load(observe); err != nil {
		l.broken = ErrBroken // so that Close writes nothing
		l.Close()
		return nil, fmt.Errorf("opening log %s: %w", l.dir, err)
	}
	l.cfg.emit(trace.Opened{LogEnd: l.end, TornBytes: l.torn})
	return l, nil
}

func (l *Log) load(observe func(batch.Batch)) error {
	found, err := l.listSegments()
	if err != nil {
		return err
	}
	if l.readOnly {
		if len(found) == 0 {
			return fmt.Errorf("no segment: %w", fs.ErrNotExist)
		}
		return l.loadSegments(found, observe)
	}
	inManifest, err := l.readManifest(found)
	if err != nil {
		return err
	}
	if len(found) == 0 {
		s, err := createSegment(l.fs, l.dir, 0, l.cfg)
		if oserr.DiskFull(err) {
			return ErrDiskFull.WithCause(err)
		} else if err != nil {
			return err
		}
		l.segs = []*segment{s}
	} else if err := l.loadSegments(found, observe); err != nil {
		return err
	}
	s := l.active()
	if err := l.syncLog(s, mark{s.size + l.torn, l.end}); err != nil {
		return err
	}
	if err := l.syncDir(); err != nil {
		if len(found) == 0 {
			err = takenBack(err, s.discard())
		}
		return err
	}
	if l.torn > 0 || slices.Equal(inManifest, l.manifestEntries()) {
		return nil
	}
	return l.saveManifest()
}

// listed is a segment's log as the directory lists it.
type listed struct {
	base, size int64
	swapped    bool
}

// listSegments returns the segments, ascending. A writer first finishes an interrupted swap, and a
// reader sees the segments as if it were finished. It also notes whether there is a manifest.
func (l *Log) listSegments() ([]listed, error) {
	entries, err := l.fs.ReadDir(l.dir)
	for _, repair := range []func([]vfs.Entry) (bool, error){l.adoptKafkaSwap, l.recoverSwaps} {
		changed := false
		if err == nil && !l.readOnly {
			changed, err = repair(entries)
		}
		if changed && err == nil {
			entries, err = l.fs.ReadDir(l.dir)
		}
	}
	if err != nil {
		return nil, err
	}
	found := make([]listed, 0, len(entries)/3)
	swap, pending := PendingSwap(entries)
	for _, e := range entries { // sorted by name, so by base offset
		if pending && e.Name == FileName(swap.Base, swapSuffix) {
			found = append(found, listed{swap.Base, e.Size, true})
		}
		if e.Name == kafkafmt.ManifestFile && e.Regular {
			l.manifest.exists = true
		}
		base, ok := ParseFileName(e.Name, LogSuffix)
		if !e.Regular && (ok || isIndexName(e.Name)) {
			return nil, ErrNotAFile.In(path.Join(l.dir, e.Name), 0)
		}
		if ok && (base < swap.Base || base >= swap.End) {
			found = append(found, listed{base, e.Size, false})
		}
	}
	return found, nil
}

func (l *Log) loadSegments(found []listed, observe func(batch.Batch)) error {
	l.segs = make([]*segment, 0, len(found))
	for i, f := range found {
		s := &segment{fs: l.fs, dir: l.dir, base: f.base, next: -1, swapped: f.swapped}
		if i+1 < len(found) {
			s.next, s.older, s.left = found[i+1].base, true, true
			s.sealed.size = f.size
		}
		l.segs = append(l.segs, s)
	}
	s := l.active()
	s.label = l.cfg.segmentLabel(s.base)
	openFile := l.fs.OpenAppend
	if l.readOnly {
		openFile, s.left = l.fs.Open, true // nothing is left to sync
	}
	log, err := openFile(s.name(LogSuffix))
	if err != nil {
		return err
	}
	s.log = log
	return l.replay(observe)
}

// replay reads the active segment from its start: its indexes, its end, its torn tail.
func (l *Log) replay(observe func(batch.Batch)) error {
	s := l.active()
	fileSize, err := s.log.Size()
	if err != nil {
		return err
	}
	if l.cfg.CleanStop && l.resume(s, fileSize) {
		return nil
	}
	s.idx = newIndexes(s.base, l.limits().IndexIntervalBytes)
	scan := NewScanner(s.log, fileSize, s.base)
	for scan.Next() {
		s.idx.note(scan.Header(), scan.Pos())
		if observe != nil {
			observe(scan.Header())
		}
	}
	if err := scan.Err(); err != nil {
		if !isDamage(err) {
			return fmt.Errorf("reading %s: %w", s.name(LogSuffix), err)
		}
		if errors.Is(err, ErrOldFormat) {
			l.old = s.at(err, 0)
		}
	}
	l.recovered(s.idx)
	s.size = scan.End()
	l.end = scan.NextOffset()
	l.torn = fileSize - scan.End()
	l.saveRecovered()
	if scan.End() == 0 && observe != nil && !l.cfg.RestartAsKafka {
		return l.observeOlder(observe)
	}
	return nil
}

// observeOlder looks for the last older segment that holds a batch, as after a crash right
// behind a roll.
func (l *Log) observeOlder(observe func(batch.Batch)) error {
	for i := len(l.segs) - 2; i >= 0; i-- {
		s := l.segs[i]
		held, err := s.observe(observe)
		if held || err != nil {
			return err
		}
	}
	return nil
}

// Replay calls observe with the header of each batch from offset on, in order, and with the whole
// of a control batch. It is valid during the call only.
//
// Errors: damage, as for Read.
// Concurrency: by the writer, as Append.
func (l *Log) Replay(offset int64, observe func(batch.Batch)) error {
	if offset >= l.end {
		return nil
	}
	for _, s := range l.segs[segmentOf(l.segs, offset):] {
		if _, err := s.observe(func(b batch.Batch) {
			if b.LastOffset() >= offset {
				observe(b)
			}
		}); err != nil {
			return err
		}
	}
	return nil
}

// observe observes every batch of a segment, and tells whether there was one.
func (s *segment) observe(observe func(batch.Batch)) (bool, error) {
	v, err := s.hold()
	if err != nil {
		return false, err
	}
	defer v.release()
	scan := NewScanner(v.log, s.size, s.base)
	for scan.nextOverOld() {
		if last := scan.Header().LastOffset(); s.next >= 0 && last >= s.next { // never assigned
			return false, s.at(ErrOffsetOrder.At(scan.Pos(), "lastOffset",
				strconv.FormatInt(last, 10), "below "+strconv.FormatInt(s.next, 10)), 0)
		}
		if whole := scan.Buffered(); whole != nil && whole.IsControl() {
			observe(whole)
		} else {
			observe(scan.Header())
		}
	}
	if err := scan.Err(); err != nil {
		return false, s.at(err, 0)
	}
	return scan.End() > 0, nil
}

// isDamage tells what is wrong with the bytes from what went wrong in reading them.
func isDamage(err error) bool {
	k, ok := errors.AsType[*kerr.Error](err)
	return ok && k.Code != kerr.KafkaStorageError
}
