package picture

import (
	"encoding/binary"
	"hash/crc32"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/tool/workshop/internal/world"
)

// fields are the parts of a batch that the task names. Each ends where the next begins.
var fields = []struct {
	pos      int
	name     narration.Message
	isNumber bool // that uint32 reads
}{
	{batch.PosBaseOffset, narration.Message{"offset", "offset"}, false},
	{batch.PosLength, narration.Message{"length", "length"}, true},
	{batch.LengthPrefix, narration.Message{"epoch", "epoch"}, false},
	{batch.PosAttributes - crc32.Size, narration.Message{"CRC", "CRC"}, true},
	{batch.PosAttributes, narration.Message{"header", "header"}, false},
	{batch.HeaderSize, narration.Message{"records", "record"}, false},
}

// What has become of a byte, as one letter.
const (
	intactByte    = '.'
	damagedByte   = 'x'
	missingByte   = '-' // the fault has cut it off
	truncatedByte = '/' // the program has
)

func (p Painter) fileCard(s *world.Snapshot) jsonenc.Object {
	var batches jsonenc.List
	for i, extent := range p.File.Batches {
		batches = append(batches, withoutEmpty(jsonenc.Object{
			"label", p.Say("batch {0}", "batch {0}", i+1),
			"fields", p.fieldsOf(extent, s),
			"isMarked", p.isMarked(extent),
		}))
	}
	var names []string
	for _, field := range fields {
		names = append(names, p.Format(field.name))
	}
	return jsonenc.Object{"id", "file", "place", below,
		"title", "segment file", "note", p.Say("{0:byte}", "{0} byte", s.FileSize),
		"columns", names, "batches", batches}
}

func (p Painter) fieldsOf(extent world.Extent, s *world.Snapshot) (list jsonenc.List) {
	for i, field := range fields {
		pos, end := extent.Pos+field.pos, extent.End
		if i+1 < len(fields) {
			end = extent.Pos + fields[i+1].pos
		}
		if pos == end { // a batch that is only a header has no records
			continue
		}
		value := ""
		if field.isNumber && end <= len(s.FileBytes) {
			value = strconv.FormatUint(uint64(binary.BigEndian.Uint32(s.FileBytes[pos:])), 10)
		}
		list = append(list, withoutEmpty(jsonenc.Object{
			"pos", pos,
			"bytes", p.fatesOf(pos, end, s),
			"value", value,
			"isRead", pos <= s.ReadPos && s.ReadPos < end,
		}))
	}
	return list
}

// fatesOf returns a letter for each byte from pos to end.
func (p Painter) fatesOf(pos, end int, s *world.Snapshot) string {
	var fates []byte
	for ; pos < end; pos++ {
		switch {
		case pos >= len(s.FileBytes):
			fates = append(fates, missingByte)
		case pos >= s.FileSize:
			fates = append(fates, truncatedByte)
		case s.FileBytes[pos] != p.File.Written[pos]:
			fates = append(fates, damagedByte)
		default:
			fates = append(fates, intactByte)
		}
	}
	return string(fates)
}
