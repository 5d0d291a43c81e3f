package transcript

import (
	"fmt"
	"iter"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/literal"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/wire/layout"
)

// Batches yields the batches in a segment's bytes by position, damaged or not. The last may be the
// rest of the file that is not a whole batch, which can be shorter than a header.
func Batches(data []byte) iter.Seq2[int, batch.Batch] {
	return func(yield func(int, batch.Batch) bool) {
		for pos := 0; pos < len(data); {
			size, err := batch.StoredSize(data[pos:], int64(len(data)-pos))
			if err != nil {
				size = int64(len(data) - pos)
			}
			if !yield(pos, data[pos:pos+int(size)]) {
				return
			}
			pos += int(size)
		}
	}
}

// FileBatch is a batch in a file.
type FileBatch struct {
	File  string
	Pos   int
	Bytes batch.Batch
}

// FindBatch returns the batch that holds an offset, or nil. A damaged batch that follows the
// offsets before it counts too, whatever its header says.
func FindBatch(disk Disk, r *model.Log, offset int64) (*FileBatch, error) {
	segments := r.Files()
	i := len(segments) - 1
	for i > 0 && segments[i].Base > offset {
		i--
	}
	data, err := disk.ReadFile(r, segments[i].Name())
	next := segments[i].Base
	for pos, b := range Batches(data) {
		first, last := next, next
		if len(b) >= batch.HeaderSize {
			first, last = b.BaseOffset(), b.LastOffset()
		}
		if first <= offset && offset <= last || offset == next && batch.CheckStored(b) != nil {
			return &FileBatch{segments[i].Name(), pos, b}, nil
		}
		next = last + 1
	}
	return nil, err
}

// ShowBatch prints the fields of a batch in the target's files.
func (w *Writer) ShowBatch(found FileBatch) {
	if w == nil {
		return
	}
	r := w.target()
	w.printAt(r, "segment", batchPlace, found.File, len(found.Bytes), found.Pos)
	if err := batch.CheckStored(found.Bytes); err != nil {
		w.printAt(r, "batch", defects[event.DefectOf(err)])
	}
	list := w.printFields(found.Bytes, found.Pos, fields(found.Bytes))
	w.describeAt(r.Partition, "batch", func() jsonenc.Object {
		return batchJSON(found.File, int64(found.Pos), found.Bytes, list)
	})
}

// printFields prints the fields of some bytes that begin at a position, and returns their JSON.
func (w *Writer) printFields(data []byte, from int, all iter.Seq[layout.Field]) jsonenc.Array {
	table := newTable("rlll", "pos", "field", "bytes", "value")
	var list jsonenc.Array
	for f := range all {
		table.Add(itoa(int64(from+f.From)), f.Name, briefHex(data[f.From:][:f.Size]), fieldText(f))
		if w.json {
			list.Add(fieldJSON(int64(from), f))
		}
		if w.overflows(table.Size() + len(list)) {
			return nil
		}
	}
	w.printTable(table)
	return list
}

// JSON returns what ShowBatch adds to its step.
func (b FileBatch) JSON() jsonenc.Object {
	var list jsonenc.Array
	for f := range fields(b.Bytes) {
		list.Add(fieldJSON(int64(b.Pos), f))
	}
	return batchJSON(b.File, int64(b.Pos), b.Bytes, list)
}

// AppendBatch implements scenario.AppendBatch.
func AppendBatch(dst []byte, file string, pos int64, b batch.Batch) []byte {
	var list jsonenc.Array
	const posMagic = 16
	old := len(b) > posMagic && (b.Magic() == 0 || b.Magic() == 1)
	for f := range fields(b) {
		if !old || f.From < batch.LengthPrefix || f.Name == "magic" {
			list.Add(fieldJSON(pos, f))
		}
		if !old && f.From+f.Size == batch.HeaderSize && b.Codec() != batch.CodecNone {
			list.Add(fieldJSON(pos, layout.Field{Name: "compressedRecords", From: batch.HeaderSize,
				Size: len(b) - batch.HeaderSize, Value: b.Codec().String()}))
			break
		}
	}
	return jsonenc.Append(dst, batchJSON(file, pos, b, list))
}

func batchJSON(file string, pos int64, b []byte, fields jsonenc.Array) jsonenc.Object {
	return jsonenc.Object{"file", file, "pos", pos, "hex", fmt.Sprintf("%x", b), "fields", fields}
}

func fieldJSON(batchPos int64, f layout.Field) jsonenc.Object {
	return jsonenc.Object{"name", f.Name, "pos", batchPos + int64(f.From), "size", f.Size,
		"value", fieldText(f)}
}

// fields yields a batch's fields, as far as they can be read.
func fields(b batch.Batch) iter.Seq[layout.Field] {
	return func(yield func(layout.Field) bool) {
		w := layout.Walk{Bytes: b}
		for records := w.Header(); ; records-- {
			for _, f := range w.Fields {
				if !yield(f) {
					return
				}
			}
			if records <= 0 || w.Err != nil {
				return
			}
			w.Fields, w.Owner = w.Fields[:0], w.Owner[:0]
			w.Record()
		}
	}
}

// fieldAt returns the name of the field at a position of a segment, or "?", and how many fields
// come before it in its batch.
func fieldAt(data []byte, at int) (name string, walked int64) {
	for pos, b := range Batches(data) {
		if at >= pos+len(b) {
			continue
		}
		for f := range fields(b) {
			if at < pos+f.From+f.Size {
				return f.Name, walked
			}
			walked++
		}
		break
	}
	return "?", walked
}

func fieldText(f layout.Field) string {
	switch v := f.Value.(type) {
	case int64:
		return itoa(v)
	case string:
		return literal.Quote([]byte(v))
	}
	return "null"
}

func hexText(b []byte) string { return fmt.Sprintf("% x", b) }

// briefHex is hexText for the first eight bytes.
func briefHex(b []byte) string {
	const shown = 8
	if len(b) > shown {
		return hexText(b[:shown]) + " …"
	}
	return hexText(b)
}
