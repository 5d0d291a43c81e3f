package inspect

import (
	"bytes"
	"cmp"
	"io"
	"math"
	"path"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
)

// SalvageOptions control Salvage.
type SalvageOptions struct {
	DryRun bool // only report; takes no lock
	Force  bool // also read a KRaft snapshot or metadata directory
}

// SalvageReport is what Salvage wrote, or would write.
type SalvageReport struct {
	Segments     int64
	Batches      int64 // including messages of magic 0 and 1
	NextOffset   int64
	SkippedBytes int64
	LostOffsets  int64 // in the lost ranges whose end is known
}

// Salvage copies every intact batch of a file or a partition directory, byte for byte, to dst,
// which must be missing or empty. It builds indexes and copies the metadata that is still valid.
// It holds the locks that Repair does, and never changes t.
//
// It reports what it leaves out to v as faults and notes, and the offsets as "lost" details. In a
// compacted log those may include offsets that were already gone. Records whose COMMIT or ABORT
// marker is lost are "transaction" details, unless they are known to keep their fate.
//
// Durability: dst is durable on success. After a crash it holds a marker that Walk reports.
// Errors: as Repair; ErrNotALog if nothing is intact; vfs.ErrExist if dst is not empty. The files
// written so far are removed.
func Salvage(t, dst *Target, o SalvageOptions, v Visitor) (SalvageReport, error) {
	l, unlock, err := t.lockSegments(o.DryRun)
	if err != nil {
		return SalvageReport{}, err
	}
	defer unlock()
	if !o.Force && slices.ContainsFunc(l.others, (*File).belongsToKRaft) {
		return SalvageReport{}, labelled(errMetadataLog, t.Label)
	}
	quiet := *t
	quiet.Quiet, quiet.Entries = true, false
	s := salvage{walker: walker{t: &quiet, v: v, listing: l, logEnd: math.MaxInt64,
		txns: t.newTransactions(l.dir)}, SalvageOptions: o, firstLost: math.MaxInt64}
	if err := s.sortSources(); err != nil {
		return SalvageReport{}, err
	}
	err = t.guarded(func(interrupted func() bool) error {
		s.out = &output{Target: dst, dry: o.DryRun, interrupted: interrupted}
		return s.out.write(s.run)
	})
	return s.SalvageReport, err
}

type salvage struct {
	walker
	SalvageOptions
	SalvageReport
	out     *output
	sources []*source

	damagedIn string // label of the file, if data was skipped since the last copied batch
	tornLast  int64  // the last offset of that data if it is one batch, or else -1
	firstLost int64
}

// source is a segment to salvage.
type source struct {
	*File
	base  int64 // see reader.base
	first int64 // offset of the first intact batch, or else base
	copy  *File // nil if nothing was copied
}

// sortSources orders the segments by their contents, because their names may be wrong.
func (s *salvage) sortSources() error {
	for i, f := range s.segments {
		f.limit = math.MaxInt64
		r, err := s.t.openReader(f, i+1, len(s.segments))
		if err != nil {
			return err
		}
		src := &source{File: f, base: r.base, first: r.base}
		for r.next() && !r.intact() {
		}
		// A second batch must confirm an offset that is not the name's.
		if next, ok := r.find.Header(r.end); ok && r.intact() && r.err == nil &&
			next.First > r.head.BaseOffset() {
			src.first = max(r.head.BaseOffset(), r.base)
		} else if r.wrongName != nil && r.intact() && !s.hasRoomFor(f, r.base, r.expected) {
			f.trustName, src.base, src.first = true, f.Base, f.Base
		}
		r.log.Close()
		if r.err != nil {
			return r.err
		} else if r.kraft && !s.Force {
			return labelled(errKRaft, f.Label)
		}
		s.sources = append(s.sources, src)
	}
	slices.SortStableFunc(s.sources, func(a, b *source) int { return cmp.Compare(a.first, b.first) })
	s.NextOffset = s.sources[0].base
	return nil
}

// hasRoomFor reports whether the other segments' names support the offsets, from first to before
// end, of a lone batch that contradicts the name of its own file.
func (s *salvage) hasRoomFor(f *File, first, end int64) bool {
	isLast := first < f.Base
	for _, other := range s.segments {
		if other != f && other.Base == end {
			return true
		}
		isLast = isLast && (other == f || other.Base < first)
	}
	return isLast || len(s.segments) == 1
}

func (s *salvage) run() error {
	// The two targets may use different file systems, so their names cannot be compared.
	if now, err := s.t.list(); err != nil {
		return err
	} else if len(now.others) != len(s.others) {
		return labelled(ErrChanged.WithMsg("choose a directory outside the partition"), s.out.Label)
	}
	for i, src := range s.sources {
		if err := s.copySegment(i, src); err != nil {
			return err
		}
	}
	if s.Batches == 0 && s.SkippedBytes > 0 {
		return labelled(ErrNotALog.WithMsg("no intact batch to salvage"), s.t.Label)
	}
	s.loseTail()
	s.txns.endLog()
	if v, ok := s.v.(DetailVisitor); ok {
		s.txns.report(v)
	}
	for _, src := range s.sources {
		if src.copy == nil {
			continue
		}
		if err := s.out.index(src.copy); err != nil {
			return err
		}
	}
	return s.copyMetadata()
}

// loseTail reports the offsets after the last copied batch. A torn batch's header shows that they
// existed, and so does a producer snapshot, which is named for the log end of its time.
func (s *salvage) loseTail() {
	end := s.NextOffset
	if s.damagedIn != "" {
		end = max(end, s.tornLast+1)
	}
	for _, f := range s.others {
		if f.Named && f.format == snapshotSuffix {
			end = max(end, f.Base)
		}
	}
	if end > s.NextOffset {
		s.damagedIn = cmp.Or(s.damagedIn, s.t.Label)
		s.txns.lose(s.damagedIn)
		s.loseSegments(math.MaxInt64)
		s.lose(end)
		s.note(s.t.Label, "the end of the log is lost, so offsets after %d may be lost too", end-1)
	} else if s.damagedIn != "" {
		s.detail("lost", s.damagedIn, Field{"firstOffset", s.NextOffset})
	}
}

// lose reports the offsets below end as lost, if damage explains their absence.
func (s *salvage) lose(end int64) {
	if s.damagedIn != "" && end > s.NextOffset {
		s.detail("lost", s.damagedIn, Field{"firstOffset", s.NextOffset}, Field{"lastOffset", end - 1})
		s.LostOffsets += end - s.NextOffset
		s.firstLost = min(s.firstLost, s.NextOffset)
	}
	s.damagedIn = ""
}

// loseSegments accounts for segments below end of which only the .index is left.
func (s *salvage) loseSegments(end int64) {
	for _, f := range s.others {
		if f.Named && f.format == segment.IndexSuffix && f.Base >= s.NextOffset && f.Base < end &&
			!s.indexesASegment(f) {
			s.txns.lose(f.beside(segment.FileName(f.Base, segment.LogSuffix)).Label)
			s.txns.blindAt = s.txns.lossAt
		}
	}
}

// skipTo accounts for the offsets that are missing before a source.
func (s *salvage) skipTo(src *source) {
	if src.base <= s.NextOffset {
		return
	}
	if s.damagedIn == "" {
		s.v.Gap(src.Label, 0, s.NextOffset, src.base-1)
	}
	s.loseSegments(src.base)
	s.lose(src.base)
	s.NextOffset = src.base
}

func (s *salvage) copySegment(i int, src *source) error {
	r, err := s.t.openReader(src.File, i+1, len(s.sources))
	if err != nil {
		return err
	}
	defer r.log.Close()
	indexes := s.t.openIndexes(src.File)
	defer indexes.close()
	if r.wrongName != nil {
		s.note(src.Label, "%v", r.wrongName)
	}
	txnIndex := s.t.openTxnIndex(src.File, s.txns, true)
	defer txnIndex.close()
	s.skipTo(src)
	base, limit := s.NextOffset, int64(math.MaxInt64)
	if i+1 < len(s.sources) {
		limit = s.sources[i+1].first
	}
	var from, to int64 // intact bytes that are yet to be copied
	flush := func() error {
		if src.copy == nil {
			s.Segments++
			if src.copy, err = s.out.create(segment.FileName(base, segment.LogSuffix)); err != nil {
				return err
			}
		}
		return s.out.copy(r.log, from, to)
	}
	for r.expected = base; r.next(); {
		if s.out.interrupted() {
			return ErrInterrupted
		}
		if indexes.compare(&r.extent); !s.keep(r, limit) {
			r.expected = s.NextOffset
			txnIndex.drop(r)
			continue
		}
		if txnIndex.compare(r); r.pos != to {
			if err := flush(); err != nil {
				return err
			}
			from = r.pos
		}
		to = r.end
	}
	if last := indexes.finish(); last > 0 && r.err == nil {
		s.note(src.Label, lostTailNote, last)
		txnIndex.lose()
	}
	txnIndex.finish()
	// An empty last segment is copied, because it marks the log end.
	if err := cmp.Or(r.err, txnIndex.readError()); err != nil || to == 0 && limit < math.MaxInt64 {
		return err
	}
	if err := flush(); err != nil {
		return err
	}
	return s.writeTxnIndex(txnIndex, base)
}

// keep reports whether to copy the current extent, and accounts for it. The next source starts
// at limit.
func (s *salvage) keep(r *reader, limit int64) bool {
	if r.kind == zeroTail {
		if limit < math.MaxInt64 && s.NextOffset < limit {
			s.damagedIn, s.tornLast = r.f.Label, -1
		}
		return false
	}
	fault := r.fault
	if r.intact() {
		first := r.head.BaseOffset()
		last, _ := kafkafmt.Span(r.head)
		if !s.fits(r, first, last, limit) {
			fault = segment.ErrOffsetOrder.In("", r.pos)
		} else if r.kind == goodBatch {
			fault = r.decode(s.t.Decoder, nil).fault
		}
		if fault == nil {
			s.lose(first)
			s.Batches, s.NextOffset = s.Batches+1, last+1
			return true
		}
	}
	s.v.Fault(r.faultHere(fault))
	s.SkippedBytes += r.end - r.pos
	// The header may be the damaged part, so its count must confirm its last offset.
	h, ok := r.find.Header(r.pos)
	if s.tornLast = -1; ok && !h.Old && s.damagedIn == "" && h.First == s.NextOffset &&
		h.End >= r.end && int64(batch.Batch(r.find.Peek(r.pos)).Count()) == h.Last-h.First+1 {
		s.tornLast = h.Last
	}
	s.damagedIn = r.f.Label
	return false
}

// fits reports whether an intact extent's offsets continue the new log. After a gap, only a
// following batch can justify offsets that belong to the next source.
func (s *salvage) fits(r *reader, first, last, limit int64) bool {
	if first == s.NextOffset || last < limit {
		return true
	}
	next, ok := r.find.Header(r.end)
	return ok && next.First > last
}

// writeTxnIndex gives the segment that was just copied its transaction index, if it needs one.
func (s *salvage) writeTxnIndex(c *txnIndexCheck, base int64) error {
	if c.missing() && len(c.rest) == 0 {
		return nil
	}
	if _, err := s.out.create(segment.FileName(base, txnIndexSuffix)); err != nil {
		return err
	}
	if err := s.out.copy(c.file, 0, c.keep); err != nil {
		return err
	}
	return s.out.copy(bytes.NewReader(c.rest), 0, int64(len(c.rest)))
}

// copyMetadata copies the files that belong to the whole partition.
func (s *salvage) copyMetadata() error {
	for _, f := range s.others {
		wanted := f.format == leaderEpochsName || f.format == metadataName ||
			f.belongsToKRaft() || f.format == kafkafmt.LogStartSuffix ||
			// A later snapshot would acknowledge the retry of a batch that was lost.
			f.format == snapshotSuffix && f.Base <= min(s.firstLost, s.NextOffset, s.txns.staleFrom)
		switch {
		case s.indexesASegment(f), f.format == vfs.LockFileName:
		case f.leftover != "":
			s.note(f.Label, "not copied: %s", f.leftover)
		case slices.Contains(indexSuffixes, f.format):
			s.note(f.Label, "not copied: orphaned index, whose segment is missing")
		case !wanted || !f.regular:
			s.note(f.Label, "not copied")
		case f.format != kraftSuffix && !s.sidecar(f) && f.format != metadataName:
			// Even a damaged partition.metadata is copied: without one, Kafka drops the partition.
			// Source: LogManager.isStrayKraftReplica, 4.1.0.
			s.note(f.Label, "not copied")
		default:
			if err := s.copyFile(f, path.Base(f.name), f.Size); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *salvage) copyFile(f *File, name string, size int64) error {
	if _, err := s.out.create(name); err != nil {
		return err
	}
	return s.t.read(f, func(r *io.SectionReader) error { return s.out.copy(r, 0, size) })
}
