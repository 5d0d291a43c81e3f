package inspect

import (
	"cmp"
	"io"
	"math"
	"path"
	"slices"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/vfs"
)

// SalvageOptions control Salvage.
type SalvageOptions struct {
	DryRun bool // only report; takes no lock

	// Force accepts that a transaction's outcome could change. It also reads a KRaft snapshot or
	// metadata directory.
	Force bool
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
// The copies get the modes and owners of their originals. It holds the locks that Repair does, and
// never changes t.
//
// It reports what it leaves out to v as faults and notes, and the offsets as "lost" details. In a
// compacted log those may include offsets that were already gone.
//
// A lost ABORT marker that a transaction index proves is written again, and is a "restored" detail.
// Other records whose marker is lost are "transaction" details, unless they are known to keep their
// fate.
//
// Durability: dst is durable on success. After a crash it holds a marker that Walk reports.
// Errors: as Repair; ErrNotALog if nothing is intact; without Force, ErrOutcome after a
// "transaction" detail; vfs.ErrExist if dst is not empty. The files written so far are removed.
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
	s := salvage{t: &quiet, v: v, listing: l, logEnd: math.MaxInt64,
		txns: t.newTransactions(l.dir), SalvageOptions: o, firstLost: math.MaxInt64,
		shortened: l.has(kafkafmt.ShortenedFile) || l.has(incompleteName)}
	if err := s.sortSources(); err != nil {
		return SalvageReport{}, err
	}
	if err := s.findMissing(); err != nil {
		return SalvageReport{}, err
	}
	err = t.guarded(func(interrupted func() bool) error {
		s.out = &output{Target: dst, source: t, ofDir: l.single == nil, dry: o.DryRun,
			interrupted: interrupted}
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
	missing []lostSegment // see findMissing

	shortened bool // the copy ends before the log once did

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
	if len(s.txns.changes) > 0 && !s.Force {
		return labelled(ErrOutcome, s.t.Label)
	}
	for _, src := range s.sources {
		if src.copy == nil {
			continue
		}
		if err := s.out.index(src.copy, src.File); err != nil {
			return err
		}
	}
	if s.shortened && s.single == nil && s.t.mayBeServed(s.listing) {
		if _, err := s.out.create(kafkafmt.ShortenedFile, s.segments[0]); err != nil {
			return err
		}
	}
	return s.copyMetadata()
}

// copyMetadata copies the files that belong to the whole partition.
func (s *salvage) copyMetadata() error {
	for _, f := range s.others {
		wanted := f.format == leaderEpochsName || f.format == metadataName ||
			f.belongsToKRaft() || f.format == kafkafmt.LogStartSuffix ||
			// A later snapshot would acknowledge the retry of a batch that was lost.
			f.format == snapshotSuffix && f.Base <= min(s.firstLost, s.NextOffset, s.txns.staleFrom)
		switch {
		case s.indexesASegment(f), f.format == vfs.LockFileName, f.format == kafkafmt.ManifestFile,
			f.format == kafkafmt.ShortenedFile:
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
	if _, err := s.out.create(name, f); err != nil {
		return err
	}
	return s.t.read(f, func(r *io.SectionReader) error { return s.out.copy(r, 0, size) })
}
