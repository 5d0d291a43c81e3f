package inspect

import (
	"cmp"
	"errors"
	"io"
	"math"

	"kaenlog/engine/internal/format/kafkafmt"
	"kaenlog/engine/segment"
)

// A salvage reports the offsets that its copy lacks: as lost where damage or a missing segment
// explains their absence, and otherwise as a gap.

// findMissing looks for the segments that only the partition's manifest remembers.
func (s *salvage) findMissing() error {
	for _, f := range s.others {
		if f.format != kafkafmt.ManifestFile || f.leftover != "" || !f.regular {
			continue
		}
		err := s.t.read(f, func(r *io.SectionReader) (err error) {
			s.missing, err = s.t.missingSegments(f, r)
			return err
		})
		if err != nil && !errors.Is(err, kafkafmt.ErrDamaged) {
			return doing("reading ", f, err)
		}
	}
	for _, f := range s.missing {
		s.note(f.Label, "%s", f.state)
		s.NextOffset = min(s.NextOffset, f.Base)
	}
	return nil
}

// loseMissing accounts for the missing segments between the last copied batch and end.
func (s *salvage) loseMissing(end int64) {
	for _, f := range s.missing {
		if f.Base >= s.NextOffset && f.Base < end {
			s.txns.loseWithIndex(f.Label)
			s.damagedIn, s.tornLast = cmp.Or(s.damagedIn, f.Label), -1
		}
	}
}

// loseTail reports the offsets after the last copied batch. A torn batch's header shows that they
// existed, and so does a producer snapshot, which is named for the log end of its time.
func (s *salvage) loseTail() {
	s.loseMissing(math.MaxInt64)
	end := s.NextOffset
	if s.damagedIn != "" {
		end = max(end, s.tornLast+1)
	}
	for _, f := range s.others {
		if f.Named && f.format == snapshotSuffix {
			end = max(end, f.Base)
		}
	}
	s.shortened = s.shortened || end > s.NextOffset || s.damagedIn != ""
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
			s.txns.loseWithIndex(f.beside(segment.FileName(f.Base, segment.LogSuffix)).Label)
		}
	}
}

// skipTo accounts for the offsets that are missing before a source.
func (s *salvage) skipTo(src *source) {
	if src.base <= s.NextOffset {
		return
	}
	s.loseMissing(src.base)
	if s.damagedIn == "" {
		s.v.Gap(src.Label, 0, s.NextOffset, src.base-1)
	}
	s.loseSegments(src.base)
	s.lose(src.base)
	s.NextOffset = src.base
}
