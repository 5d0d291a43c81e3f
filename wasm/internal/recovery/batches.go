package recovery

import (
	"bytes"
	"errors"
	"fmt"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/cli"
	"kaenlog/engine/wire/layout"
)

// State says what the damage has done to a batch.
type State string

// The states. A batch in one of the first three passes its own checks.
const (
	Intact     State = "intact"
	Moved      State = "moved" // its baseOffset has changed, which no CRC covers
	OtherEpoch State = "epoch" // the same for its partitionLeaderEpoch

	Cut        State = "cut" // the file ends before it begins
	Torn       State = "torn"
	BadCRC     State = "crc"
	BadLength  State = "length"
	BadMagic   State = "magic"
	OutOfOrder State = "order"
	BadHeader  State = "header"
)

// maxValueBytes limits a field's value, of which the page shows only the start.
const maxValueBytes = 256

// Batch is a batch of the original file, or a rest of that file that is not a whole batch.
type Batch struct {
	Pos, Size int64
	State     State

	original, damaged batch.Batch
}

// batches divides the file into batches, given the report of its recovery. Damage does not move
// their boundaries, so the page's picture stays still.
func (s Segment) batches(report segment.Report) (list []Batch) {
	fileSize := int64(len(s.Damaged))
	for pos := int64(0); pos < int64(len(s.Original)); {
		rest := s.Original[pos:]
		if pos < report.Kept { // a flip may have repaired a length that the run had damaged
			rest = s.Damaged[pos:]
		}
		size, err := batch.StoredSize(rest, int64(len(rest)))
		if err != nil {
			size = int64(len(rest))
		}
		b := Batch{Pos: pos, Size: size, original: s.Original[pos : pos+size],
			damaged: s.Damaged[min(pos, fileSize):min(pos+size, fileSize)]}
		switch {
		case pos >= fileSize:
			b.State = Cut
		case pos < report.Kept:
			b.State = b.stateAfter(nil)
		case pos == report.Kept:
			b.State = b.stateAfter(report.Reason)
		default: // recovery has not looked at it
			b.State = b.stateAfter(batch.CheckStored(b.damaged))
		}
		list = append(list, b)
		pos += size
	}
	return list
}

// stateAfter returns the batch's state, given the result of checking it.
func (b Batch) stateAfter(fault error) State {
	field := ""
	if e, ok := errors.AsType[*kerr.Error](fault); ok {
		field = e.Field
	}
	switch {
	case fault == nil && b.isMoved():
		return Moved
	case fault == nil && b.original.LeaderEpoch() != b.damaged.LeaderEpoch():
		return OtherEpoch
	case fault == nil:
		return Intact
	case field == "magic":
		return BadMagic
	case b.differs(batch.PosLength, batch.LengthPrefix): // it looks torn, or its CRC looks wrong
		return BadLength
	case errors.Is(fault, batch.ErrTorn):
		return Torn
	case errors.Is(fault, batch.ErrCRC):
		return BadCRC
	case errors.Is(fault, segment.ErrOffsetOrder):
		return OutOfOrder
	}
	return BadHeader
}

// differs reports whether a field of the batch is still in the file, and has changed.
func (b Batch) differs(from, to int) bool {
	return len(b.damaged) >= to && !bytes.Equal(b.original[from:to], b.damaged[from:to])
}

func (b Batch) isMoved() bool { return b.differs(batch.PosBaseOffset, batch.PosLength) }

func (b Batch) json(isRejected bool) []byte {
	members := []any{"pos", b.Pos, "size", b.Size, "state", string(b.State)}
	if _, err := batch.StoredSize(b.original, b.Size); err == nil {
		members = append(members, "first", b.original.BaseOffset(), "last", b.original.LastOffset())
	}
	if b.isMoved() {
		members = append(members, "movedTo", b.damaged.BaseOffset())
	}
	if isRejected {
		members = append(members, "isRejected", true)
	}
	return cli.AppendObject(nil, members...)
}

// fieldsJSON lists the fields of the batch at pos that lie between two positions of the file, as
// far as they can be read.
func fieldsJSON(b batch.Batch, pos, from, to int64) (list [][]byte) {
	w := layout.Walk{Bytes: b}
	for records := w.Header(); ; records-- {
		for _, f := range w.Fields {
			start := pos + int64(f.From)
			if start < to && start+int64(f.Size) > from {
				list = append(list, cli.AppendObject(nil, "name", f.Name, "pos", start, "size", f.Size,
					"value", valueText(f.Value)))
			}
		}
		if records <= 0 || w.Err != nil || pos+int64(w.Pos) >= to {
			return list
		}
		w.Fields, w.Owner = w.Fields[:0], w.Owner[:0]
		w.Record()
	}
}

func valueText(value any) string {
	if value == nil {
		return "null"
	}
	text := fmt.Sprint(value)
	return text[:min(len(text), maxValueBytes)]
}
