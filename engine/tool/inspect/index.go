package inspect

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/internal/storage/resync"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// maxIndexFaults is how many wrong entries of one index are reported individually.
const maxIndexFaults = 20

// indexEntry is an entry of either index. Package segment documents the formats.
type indexEntry struct {
	ok     bool  // false after the last entry
	number int64 // from 0
	offset int64
	value  int64 // position in the log, or timestamp
}

// indexCheck compares an index with the extents of its log, reading both once.
type indexCheck struct {
	f         *File
	file      vfs.File
	err       error // fs.ErrNotExist for a missing index
	timed     bool
	noLog     bool
	entrySize int64
	entries   int64 // without the zeros that Kafka preallocates

	in                       *bufio.Reader
	previous, current, ahead indexEntry // previous is the last that was accepted
	started                  bool       // current's position was found, but not yet its offset
	afterDamage              bool
	sawDamage                bool
	maxTimestamp             int64
	tail                     unindexedTail

	faults           []*Fault
	neverSynced      bool // see requireLargestTimestamp
	wrong, unchecked int64
	pastEnd          int64 // the highest offset of an entry after the last intact batch, or 0
}

type indexChecks []*indexCheck

// openIndexes opens both indexes of a segment.
func (t *Target) openIndexes(log *File) (all indexChecks) {
	if !log.isSegment() {
		return nil
	}
	for _, suffix := range []string{segment.IndexSuffix, segment.TimeIndexSuffix} {
		if f, err := t.sibling(log, suffix); err != nil {
			all = append(all, &indexCheck{f: f, err: err, maxTimestamp: -1,
				timed: suffix == segment.TimeIndexSuffix})
		} else {
			all = append(all, t.openIndex(f))
		}
	}
	return all
}

func (all indexChecks) compare(e *extent) {
	if len(all) > 0 {
		all.trackTail(e)
	}
	for _, c := range all {
		c.compare(e)
	}
}

// finish finishes both checks and returns their highest pastEnd.
func (all indexChecks) finish() (pastEnd int64) {
	for _, c := range all {
		c.finish()
		pastEnd = max(pastEnd, c.pastEnd)
	}
	return pastEnd
}

func (all indexChecks) needRebuilding() bool {
	return slices.ContainsFunc(all, func(c *indexCheck) bool {
		return len(c.faults) > 0 || c.neverSynced
	})
}

const lostTailNote = "the log may have lost its tail: an index refers to offset %d"

func (all indexChecks) close() {
	for _, c := range all {
		c.close()
	}
}

func (t *Target) openIndex(f *File) *indexCheck {
	c := &indexCheck{f: f, entrySize: 8, maxTimestamp: -1, err: segment.ErrNotAFile}
	if c.timed = f.format == segment.TimeIndexSuffix; c.timed {
		c.entrySize = 12
	}
	if !f.regular {
		return c
	}
	if c.file, c.err = t.FS.Open(f.name); c.err == nil {
		find := resync.New(c.file, f.Size-f.Size%c.entrySize)
		c.entries = (find.DataEnd() + c.entrySize - 1) / c.entrySize
		c.err = find.Err()
		c.rewind()
	}
	return c
}

func (c *indexCheck) close() {
	if c.file != nil {
		c.file.Close()
	}
}

func (c *indexCheck) rewind() {
	c.in = bufio.NewReader(io.NewSectionReader(c.file, 0, c.entries*c.entrySize))
	c.ahead.number = -1
	c.advance()
	c.advance()
}

func (c *indexCheck) advance() {
	c.current, c.ahead, c.started = c.ahead, indexEntry{number: c.ahead.number + 1}, false
	if c.ahead.number >= c.entries || c.err != nil {
		return
	}
	var b []byte
	if b, c.err = c.in.Peek(int(c.entrySize)); c.err != nil {
		return
	}
	relative, value := b, int64(int32(binary.BigEndian.Uint32(b[4:])))
	if c.timed {
		relative, value = b[8:], int64(binary.BigEndian.Uint64(b))
	}
	c.ahead = indexEntry{true, c.ahead.number,
		c.f.Base + int64(int32(binary.BigEndian.Uint32(relative))), value}
	_, c.err = c.in.Discard(len(b))
}

// before reports whether a may precede b in an index.
func (a indexEntry) before(b indexEntry) bool {
	return !a.ok || !b.ok || a.offset <= b.offset && a.value < b.value
}

// compare settles the entries that refer to an extent.
func (c *indexCheck) compare(e *extent) {
	if c.sawDamage = c.sawDamage || e.fault != nil; c.timed && e.intact() {
		_, timestamp := kafkafmt.Span(e.head)
		c.maxTimestamp = max(c.maxTimestamp, timestamp)
	}
	for c.current.ok && e.kind != zeroTail {
		switch {
		case !c.previous.before(c.current):
			c.reject("it is out of order")
		case c.timed && !c.compareTime(e), !c.timed && !c.compareOffset(e):
			c.afterDamage = !e.intact()
			return
		}
	}
}

// compareOffset reports whether it settled the current entry. An entry has a batch's position and
// one of its offsets. Older brokers that appended several batches at once, as followers do, wrote
// the position of the first and the last offset of the last.
func (c *indexCheck) compareOffset(e *extent) bool {
	pos, offset := c.current.value, c.current.offset
	nextIsHere := c.ahead.ok && c.ahead.value == e.pos && e.pos > 0
	switch {
	case pos >= e.end:
		return nextIsHere && c.reject("it is out of order")
	case !e.intact():
		return c.skip()
	case pos != e.pos && !c.started:
		return c.reject("no batch starts there")
	}
	last, _ := kafkafmt.Span(e.head)
	switch {
	case c.started && (nextIsHere || offset < last):
		return c.reject("the batch there has lower offsets")
	case offset > last:
		c.started = true
		return false
	case e.kind == goodBatch && offset < e.head.BaseOffset():
		return c.reject(fmt.Sprintf("the batch there has offsets %d..%d", e.head.BaseOffset(), last))
	}
	return c.accept()
}

// compareTime reports whether it settled the current entry, which has the largest timestamp up to
// the batch that holds its offset.
func (c *indexCheck) compareTime(e *extent) bool {
	if !e.intact() {
		return false
	}
	last, timestamp := kafkafmt.Span(e.head)
	switch entry := c.current; {
	case entry.offset > last:
		return c.ahead.ok && c.ahead.offset == last && c.ahead.value == timestamp &&
			c.reject("it is out of order")
	case entry.offset < c.f.Base:
		return c.reject("it is before the segment")
	case entry.value == timestamp || entry.value == c.maxTimestamp:
		return c.accept()
	case c.afterDamage && entry.offset < e.head.BaseOffset():
		return c.skip()
	}
	return c.reject(fmt.Sprintf("the batch there has max timestamp %d", timestamp))
}

func (c *indexCheck) accept() bool {
	c.previous = c.current
	c.advance()
	return true
}

// skip passes over an entry that refers to a damaged part of the log.
func (c *indexCheck) skip() bool {
	c.unchecked++
	c.advance()
	return true
}

func (c *indexCheck) reject(why string) bool {
	if c.wrong++; c.wrong <= maxIndexFaults {
		entry := fmt.Sprintf("offset %d at pos %d", c.current.offset, c.current.value)
		if c.timed {
			entry = fmt.Sprintf("timestamp %d at offset %d", c.current.value, c.current.offset)
		}
		c.fault(c.current.number*c.entrySize, 0,
			fmt.Sprintf("entry %d (%s) does not match the log: %s", c.current.number, entry, why))
	}
	c.advance()
	return true
}

func (c *indexCheck) fault(pos, size int64, reason string) {
	e := batch.ErrCorrupt.WithMsg(reason).In("", pos)
	c.faults = append(c.faults, faultOf(e, c.f.Label, pos, size))
}

// finish settles the remaining entries after the last extent, and completes the faults.
func (c *indexCheck) finish() {
	for c.current.ok {
		switch {
		case !c.previous.before(c.current) || c.current.offset < c.f.Base:
			c.reject("it is out of order")
		case c.noLog:
			c.accept()
		case c.afterDamage:
			c.pastEnd = max(c.pastEnd, c.current.offset)
			c.skip()
		default:
			c.pastEnd = max(c.pastEnd, c.current.offset)
			c.reject("it is past the end of the segment")
		}
	}
	if c.err != nil {
		if !errors.Is(c.err, fs.ErrNotExist) {
			c.faults = append(c.faults, faultOf(asFault(c.err), c.f.Label, 0, c.f.Size))
		}
	} else if odd := c.f.Size % c.entrySize; odd > 0 {
		c.fault(c.f.Size-odd, odd,
			fmt.Sprintf("damaged: the last entry has %d of %d bytes", odd, c.entrySize))
	}
}

// reportIndex follows finish.
func (w *walker) reportIndex(c *indexCheck) {
	label := c.f.Label
	if c.err == nil && w.t.Entries {
		for c.rewind(); c.current.ok && !w.v.Stop(); c.advance() {
			if offset := (Field{"offset", c.current.offset}); c.timed {
				w.detail("timeIndexEntry", label, Field{"timestamp", c.current.value}, offset)
			} else {
				w.detail("indexEntry", label, offset, Field{"pos", c.current.value})
			}
		}
	}
	for _, fault := range c.faults {
		w.fault(fault)
	}
	if c.neverSynced {
		w.note(label, "no entries, as after a power cut: klog does not need them, but Kafka does; %s",
			indexRepair)
		return
	}
	if c.err != nil {
		if errors.Is(c.err, fs.ErrNotExist) && w.single == nil && len(c.faults) == 0 {
			w.routine(label, "index missing: lookups by offset are slower")
		}
		return
	}
	text := fmt.Sprintf("index, entries %d", c.entries)
	if zeros := c.f.Size - c.f.Size%c.entrySize - c.entries*c.entrySize; zeros > 0 {
		text += ", then " + bytesText(zeros) + " of zeros"
	}
	if c.unchecked > 0 {
		text += fmt.Sprintf(", entries in damaged ranges %d", c.unchecked)
	}
	if c.pastEnd > 0 {
		w.note(label, lostTailNote, c.pastEnd)
	}
	if c.wrong > 0 {
		w.note(label, "%s, wrong entries %d; if the log is intact, klog recover rebuilds the index",
			text, c.wrong)
	} else {
		w.routine(label, "%s", text)
	}
}
