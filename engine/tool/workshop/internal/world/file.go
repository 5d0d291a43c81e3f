package world

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"slices"

	"go.starlark.net/starlark"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// Fields of a batch's header.
const (
	posCRC   = batch.PosAttributes - crc32.Size
	posCount = batch.HeaderSize - 4
)

// File is a segment of a level's batches, which a fault may damage before the program starts.
type File struct {
	Batches []Extent
	Size    int // at the end of the run

	Written []byte // before the fault

	found    []byte // after the fault
	handle   vfs.File
	lastRead *starlark.List // what file.read has returned
}

// Extent is the bytes to which a batch was written.
type Extent struct {
	Pos, End  int
	IsDamaged bool
}

func (r *Run) createFile() {
	f := &r.File
	var written []byte
	var offset int64
	for i, b := range r.Setup.Batches {
		pos := len(written)
		encoded := b.encode(offset)
		if r.Setup.IsLastCompacted && i == len(r.Setup.Batches)-1 {
			encoded = withoutRecords(encoded)
		}
		written = append(written, encoded...)
		offset += int64(b.Count)
		f.Batches = append(f.Batches, Extent{Pos: pos, End: len(written)})
	}

	f.Written, f.found = written, written
	r.takeSnapshot()

	// Zeros that replace zeros do no harm, so only the bytes can say which batches are damaged.
	found := r.offerDamage(slices.Clone(written))
	f.found = found
	for i, b := range f.Batches {
		isIntact := b.End <= len(found) && bytes.Equal(found[b.Pos:b.End], written[b.Pos:b.End])
		f.Batches[i].IsDamaged = !isIntact
	}

	var err error
	disk := vfs.FromHackpad(crashfs.New(), vfs.Options{Durable: true})
	f.handle, err = disk.Create(segment.FileName(0, segment.LogSuffix))
	must(err)
	_, err = f.handle.Append(found)
	must(err)
}

// withoutRecords returns a batch's header alone, as compaction leaves it.
func withoutRecords(b batch.Batch) batch.Batch {
	header := slices.Clone(b[:batch.HeaderSize])
	binary.BigEndian.PutUint32(header[batch.PosLength:], batch.HeaderSize-batch.LengthPrefix)
	binary.BigEndian.PutUint32(header[posCount:], 0)
	binary.BigEndian.PutUint32(header[posCRC:], crc32c(header[batch.PosAttributes:]))
	return header
}

func crc32c(data []byte) uint32 { return crc32.Checksum(data, crc32.MakeTable(crc32.Castagnoli)) }

// offerDamage returns the file after its fault, if it has one. It goes from the last byte to the
// first, so that a verdict shows the least damage that breaks the program.
func (r *Run) offerDamage(data []byte) []byte {
	for i, b := range slices.Backward(r.File.Batches) {
		for pos := b.End - 1; pos >= b.Pos; pos-- {
			switch {
			case r.strikes(Cut, pos):
				r.tellAs(FaultEvent, "The file is cut off after {0:byte}. Batch {1} has {2} of its {3} bytes.",
					"file ขาดเหลือ {0} byte ทำให้ batch ที่ {1} เหลือ {2} จาก {3} byte",
					pos, i+1, pos-b.Pos, b.End-b.Pos)
				return data[:pos]
			case r.strikes(Zeros, pos):
				r.tellAs(FaultEvent,
					"The file has only zeros from byte {0} on, which is byte {1} of batch {2}.",
					"file มีแต่ศูนย์ตั้งแต่ byte {0} ซึ่งเป็น byte {1} ของ batch ที่ {2}", pos, pos-b.Pos, i+1)
				clear(data[pos:])
				return data
			case isCheckable(pos-b.Pos) && r.strikes(Flip, pos):
				r.tellAs(FaultEvent, "Byte {0} changes from {3} to {4}. It is byte {1} of batch {2}.",
					"byte {0} เพี้ยนจาก {3} เป็น {4} ซึ่งเป็น byte {1} ของ batch ที่ {2}",
					pos, pos-b.Pos, i+1, data[pos], ^data[pos])
				data[pos] = ^data[pos]
				return data
			}
		}
	}
	return data
}

// isCheckable reports whether a batch's byte is in its length, in its CRC or under that.
func isCheckable(pos int) bool {
	isInLength := batch.PosLength <= pos && pos < batch.PosLength+4
	return isInLength || pos >= posCRC
}

func (f *File) size() int64 {
	size, err := f.handle.Size()
	must(err)
	return size
}

func (f *File) readBack() {
	if f.handle != nil {
		f.Size = int(f.size())
	}
}

func (r *Run) readFile(arguments) (starlark.Value, error) {
	data := make([]byte, r.File.size())
	_, err := r.File.handle.ReadAt(data, 0)
	must(err)
	numbers := make([]starlark.Value, len(data))
	for i, b := range data {
		numbers[i] = starlark.MakeInt(int(b))
	}
	r.tell("Returns {0:byte}.", "ได้ {0} byte", len(data))
	r.File.lastRead = starlark.NewList(numbers)
	return r.File.lastRead, nil
}

func (r *Run) truncateFile(args arguments) (starlark.Value, error) {
	size, before := args.integer(0), r.File.size()
	if size > before {
		return nil, r.mistake("file.truncate cannot keep {0:byte}, because the file has only {1}.",
			"file.truncate ตัดให้เหลือ {0} byte ไม่ได้ เพราะ file มีแค่ {1} byte", size, before)
	}
	must(r.File.handle.Truncate(size))
	r.tell("Keeps {0} of {1:byte}.", "เก็บไว้ {0} จาก {1} byte", size, before)
	return starlark.None, nil
}

func (r *Run) readUint32(args arguments) (starlark.Value, error) {
	list, at := args[0].(*starlark.List), args.integer(1)
	if at > int64(list.Len()-4) {
		return nil, r.mistake(
			"uint32 needs four bytes from position {0}, but the data has only {1:byte}.",
			"uint32 ต้องอ่านสี่ byte จากตำแหน่ง {0} แต่ข้อมูลมีแค่ {1} byte", at, list.Len())
	}
	data, err := r.bytesOf(list, int(at), 4)
	if err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint32(data)
	if list == r.File.lastRead { // in a slice of it, a position is not the file's
		r.process.readPos = int(at) + 1
	}
	r.remark(CallEvent, "Reads {0} at position {1}.", "อ่านได้ {0} ที่ตำแหน่ง {1}", n, at)
	return starlark.MakeInt64(int64(n)), nil
}

func (r *Run) checksum(args arguments) (starlark.Value, error) {
	list := args[0].(*starlark.List)
	data, err := r.bytesOf(list, 0, list.Len())
	if err != nil {
		return nil, err
	}
	crc := crc32c(data)
	r.remark(CallEvent, "Returns {0} for {1:byte}.", "ได้ {0} จากข้อมูล {1} byte", crc, len(data))
	return starlark.MakeInt64(int64(crc)), nil
}

func (r *Run) bytesOf(list *starlark.List, from, size int) ([]byte, error) {
	data := make([]byte, size)
	for i := range data {
		item := list.Index(from + i)
		n, err := starlark.AsInt32(item)
		if err != nil || n < 0 || n > 255 {
			return nil, r.mistake("A byte is a number from 0 to 255, but the list has {0}.",
				"byte ต้องเป็นตัวเลข 0 ถึง 255 แต่ใน list มี {0}", item)
		}
		data[i] = byte(n)
	}
	return data, nil
}
