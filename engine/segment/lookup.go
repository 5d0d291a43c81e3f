package segment

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/vfs"
)

// IndexEntry is an entry of a segment's offset index.
type IndexEntry struct {
	Offset int64 // the last offset of a batch
	Pos    int64 // where that batch begins
}

// Lookup describes how a read found a batch.
type Lookup struct {
	Base, SegmentBytes int64        // the segment that has the batch
	Entries            []IndexEntry // its offset index
	Entry              int          // the entry that the scan began at, or -1 for position 0
	Scanned            []int64      // the positions of the headers read; the last is the batch's
	Batch              batch.Batch

	IndexBytes  int64 // read from the .index file; the active segment's index is in memory
	HeaderBytes int64 // of Scanned; a header that is read again at once counts once
	BatchBytes  int64 // of Batch, and of the batch before it if the offset is in a gap
}

// Lookup finds the first batch that a read from offset would return, and reports what was read from
// that batch's segment to find it. It reads up to the log end, whatever the high watermark.
//
// Errors: as Read; ErrOffsetOutOfRange also if no batch ends at or above offset.
// Concurrency: as Read.
func (l *Log) Lookup(offset int64) (Lookup, error) {
	l.files.RLock()
	defer l.files.RUnlock()
	segs, err := l.segmentsFrom(offset, l.End())
	if err != nil {
		return Lookup{}, err
	}
	for _, s := range segs {
		if found, err := l.lookupIn(s, offset); err != nil || found.Batch != nil {
			return found, err
		}
	}
	return Lookup{}, ErrOffsetOutOfRange.At(kerr.NoPos, "offset", strconv.FormatInt(offset, 10),
		"an offset up to the last batch's")
}

// lookupIn runs walkFrom on a copy of s whose files count their reads, so that other reads pay
// nothing for the counting.
func (l *Log) lookupIn(s *segment, offset int64) (Lookup, error) {
	v, err := s.hold()
	if err != nil {
		return Lookup{}, err
	}
	defer v.release()
	found := Lookup{Base: s.base, Entry: -1}
	probe := &segment{dir: s.dir, base: s.base, swapped: s.swapped, hintCount: v.hintCount,
		isProbe: true, log: observedFile{v.log, found.countLogRead}}
	if v.hints != nil {
		probe.hints = observedFile{v.hints, func(_, size int64) { found.IndexBytes += size }}
	}
	l.mu.RLock()
	probe.size, probe.next = s.size, s.next
	if probe.next < 0 {
		probe.next = l.end
	}
	if s.idx != nil {
		probe.idx = &indexes{base: s.base, offsets: s.idx.offsets}
	}
	l.mu.RUnlock()
	err = l.walkFrom(probe, offset, func(w *walk) error {
		if w.pos == w.size {
			return nil
		}
		h, err := w.look()
		if err == nil {
			found.HeaderBytes = int64(len(found.Scanned)) * batch.HeaderSize
			found.Batch, err = w.appendBatch(nil, w.pos, h.Size())
			found.BatchBytes = max(found.BatchBytes, h.Size())
		}
		return err
	})
	if err != nil || found.Batch == nil {
		return Lookup{}, err
	}
	found.SegmentBytes = probe.size
	found.Entries, err = l.entriesOf(v)
	if !slices.Contains(found.Scanned, 0) { // the scan starts over if the entry is wrong
		found.Entry = slices.IndexFunc(found.Entries,
			func(e IndexEntry) bool { return e.Pos == found.Scanned[0] })
	}
	return found, err
}

func (k *Lookup) countLogRead(pos, size int64) {
	if n := len(k.Scanned); size > batch.HeaderSize {
		k.BatchBytes += size
	} else if n == 0 || k.Scanned[n-1] != pos {
		k.Scanned = append(k.Scanned, pos)
	}
}

// observedFile reports each read of a file.
type observedFile struct {
	vfs.File
	onRead func(pos, size int64)
}

// ReadAt implements io.ReaderAt.
func (f observedFile) ReadAt(p []byte, pos int64) (int, error) {
	f.onRead(pos, int64(len(p)))
	return f.File.ReadAt(p, pos)
}

// Index returns the offset index that reads use for the segment with an offset. For the active
// segment that includes the entries that are not in its file yet.
//
// Errors: ErrClosed; the file system's.
// Concurrency: as Read.
func (l *Log) Index(offset int64) ([]IndexEntry, error) {
	l.files.RLock()
	defer l.files.RUnlock()
	segs, _, err := l.snapshot()
	if err != nil {
		return nil, err
	}
	v, err := segs[segmentOf(segs, offset)].hold()
	if err != nil {
		return nil, err
	}
	defer v.release()
	return l.entriesOf(v)
}

func (l *Log) entriesOf(v view) ([]IndexEntry, error) {
	data := make([]byte, v.hintCount*indexEntrySize)
	if v.hints != nil && len(data) > 0 {
		if _, err := v.hints.ReadAt(data, 0); err != nil {
			return nil, fmt.Errorf("reading %s: %w", v.s.name(IndexSuffix), err)
		}
	}
	l.mu.RLock()
	if v.s.idx != nil {
		data = v.s.idx.appendOffsets(nil, 0)
	}
	l.mu.RUnlock()
	var entries []IndexEntry
	for e := range slices.Chunk(data, indexEntrySize) {
		rel, pos := int32(binary.BigEndian.Uint32(e)), int32(binary.BigEndian.Uint32(e[4:]))
		entries = append(entries, IndexEntry{v.s.base + int64(rel), int64(pos)})
	}
	return entries, nil
}
