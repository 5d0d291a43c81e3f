package inspect_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"maps"
	"path"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/tool/inspect"
	"kaenlog/engine/vfs"
)

// The shape of a fuzzed directory, bit by bit.
const (
	crcsOfLast  = 1 << iota // the last segment's CRCs are made right
	crcsOfOlder             // the older segment's
	hasOlder                // there is an older segment
	baseOfBatch             // the last segment is named after its first batch, if it can be
	ownName                 // the last segment is a file with another name, and looked at alone
)

// found is a Visitor that holds what it is told to the bytes of the files.
type found struct {
	t       *testing.T
	files   map[string][]byte
	sums    []inspect.Sum
	now     *inspect.File
	log     []byte // of the file that is walked
	told    told
	wants   int64 // records that the batch before counts, and that were not told
	good    int64 // where the good batches from the file's start end, so far
	clean   bool  // nothing but good batches so far
	kept    []int64
	last    int64 // position of the last batch with a valid CRC
	broken  bool  // a log has a fault in its framing or offsets
	suspect bool  // a base offset of this file is too high, which the engine does not look for
}

// told counts a file's visits.
type told struct{ batches, records, old, faults int64 }

func (f *found) Begin(file *inspect.File) {
	name := file.Label
	f.now, f.log, f.told, f.good, f.clean, f.wants = file, f.files[name], told{}, 0, true, 0
	f.last, f.suspect = -1, false
	if int64(len(f.log)) != file.Size {
		f.t.Fatalf("%s has %d bytes, told are %d", name, len(f.log), file.Size)
	}
}

func (f *found) Batch(pos int64, h batch.Batch, fault error) {
	f.records()
	if pos < 0 || pos+h.Size() > int64(len(f.log)) || !bytes.HasPrefix(f.log[pos:], h) {
		f.t.Fatalf("%s: no such batch at byte %d of %d: %x", f.now.Label, pos, len(f.log), h)
	}
	if fault != nil {
		f.clean = false
		return
	}
	whole := f.log[pos : pos+h.Size()]
	sum := crc32.Checksum(whole[21:], crc32.MakeTable(crc32.Castagnoli))
	if sum != binary.BigEndian.Uint32(whole[17:]) || h.Magic() != 2 {
		f.t.Fatalf("%s: the batch at byte %d is told as good", f.now.Label, pos)
	}
	f.told.batches++
	f.told.records += int64(h.Count())
	f.last = pos
	if f.clean && pos == f.good {
		f.good += h.Size()
	}
	if h.Codec() == batch.CodecNone {
		f.wants = int64(h.Count())
	}
}

// records holds the records that were told of a batch to its count; a fault may say that they
// are not as they should be.
func (f *found) records() {
	if f.wants > 0 {
		f.t.Fatalf("%s: %d records of a batch are missing without a word", f.now.Label, f.wants)
	}
}

func (f *found) Record(batch.Batch, *batch.Record) { f.wants-- }

func (f *found) Old(pos int64, h batch.Batch) {
	f.records()
	size := 12 + int64(int32(binary.BigEndian.Uint32(h[8:])))
	if pos+size > int64(len(f.log)) || binary.BigEndian.Uint32(f.log[pos+12:]) !=
		crc32.ChecksumIEEE(f.log[pos+16:pos+size]) {
		f.t.Fatalf("%s: the old message at byte %d is told as good", f.now.Label, pos)
	}
	f.told.old++
	if f.clean {
		f.good += size
	}
}

func (f *found) Gap(_ string, pos, first, last int64) {
	f.records()
	if first > last || first < 0 || pos < 0 {
		f.t.Fatalf("a gap from %d to %d at byte %d", first, last, pos)
	}
}

func (f *found) Fault(fault *inspect.Fault) {
	f.told.faults++
	if fault.File != f.now.Label || fault.Pos == f.last { // an index, or records
		f.wants = 0
		return
	}
	f.records()
	f.suspect = f.suspect || strings.Contains(fault.Reason, "suspect")
	if fault.Pos < 0 || fault.Unread < 0 || fault.Pos+fault.Unread > int64(len(f.log)) ||
		!strings.Contains(fault.Reason, fault.File) {
		f.t.Fatalf("a fault without its place: %+v in %d bytes", fault, len(f.log))
	}
	f.clean, f.broken = false, true
}

func (f *found) Note(string, string) {}

func (f *found) End(s *inspect.Sum) {
	f.records()
	if got := (told{s.Batches, s.Records, s.Old, s.Faults}); got != f.told {
		f.t.Fatalf("%s: the sum is %+v, told were %+v", f.now.Label, got, f.told)
	}
	if int64(len(f.log)) > s.PreallocatedBytes && f.told == (told{}) {
		f.t.Fatalf("%s: nothing is told of %d bytes", f.now.Label, len(f.log))
	}
	f.sums = append(f.sums, *s)
	f.kept = append(f.kept, f.good)
}

func (f *found) Stop() bool { return false }

// mended makes the CRCs right as far as the lengths lead.
func mended(b []byte) []byte {
	b = bytes.Clone(b)
	for rest := b; len(rest) >= 61; {
		size := 12 + int64(int32(binary.BigEndian.Uint32(rest[8:])))
		if size < 61 || size > int64(len(rest)) {
			break
		}
		sum := crc32.Checksum(rest[21:size], crc32.MakeTable(crc32.Castagnoli))
		binary.BigEndian.PutUint32(rest[17:], sum)
		rest = rest[size:]
	}
	return b
}

// place writes the fuzzed files and gives what to look at, and the path of the last segment.
func place(t *testing.T, older, index, last []byte, shape uint8) (fsys vfs.FS, target, log string) {
	fsys = fresh(t)
	base := int64(0)
	if shape&hasOlder != 0 && shape&ownName == 0 {
		base = 4
		put(t, fsys, dir+"/"+segment.FileName(0, ".log"), older)
		put(t, fsys, dir+"/"+segment.FileName(0, ".index"), index)
	}
	if shape&baseOfBatch != 0 && len(last) >= 8 {
		if first := int64(binary.BigEndian.Uint64(last)); first >= base {
			base = first
		}
	}
	target, log = dir, path.Join(dir, segment.FileName(base, ".log"))
	if shape&ownName != 0 {
		target, log = "copy.bin", "copy.bin"
	}
	put(t, fsys, log, last)
	return fsys, target, log
}

// Invariants, whatever bytes stand in a directory's files, or in a file with a name of its own:
//
//  1. Nothing panics; walking and a dry recovery fail for nothing but what Repair refuses,
//     and change no file.
//  2. What a walk tells stands in the file: a good batch has a right CRC and as many records as
//     it counts, or a fault says why not; faults lie inside the file and name it; nothing of a
//     file that is not empty goes without a word; the sums are those of what was told.
//  3. A walk without a fault and without old messages is a log that opens with no torn byte and
//     gives all of its bytes to a reader, and any other walk is one that does not.
//  4. Repair keeps the good batches from the start of the last segment, as told by the walk,
//     and so does the segment's own recovery: same bytes, same next offset, same count,
//     unless there are old messages or suspect offsets.
//  5. What it cuts is in NAME.cut, unless it is zeros, and only indexes change besides; then a
//     walk finds no bad batch in that file, and a second time cuts nothing.
//  6. A salvaged directory has no fault, and holds the batches that the report counts.
func FuzzInspect(f *testing.F) {
	for _, s := range inspectSeeds(f) {
		f.Add(s.older, s.index, s.last, s.shape)
	}
	f.Fuzz(func(t *testing.T, older, index, last []byte, shape uint8) {
		if len(older)+len(index)+len(last) > 1<<14 {
			return // a few batches do
		}
		if shape&crcsOfLast != 0 {
			last = mended(last)
		}
		if shape&crcsOfOlder != 0 {
			older = mended(older)
		}
		fsys, target, log := place(t, older, index, last, shape)
		before := allFiles(t, fsys)
		seen := look(t, fsys, target)
		dry, dryErr := recoverAt(fsys, target, true)
		unchanged(t, "looking", before, allFiles(t, fsys))
		agrees(t, seen, dry, dryErr)
		salvages(t, fsys, target)
		if shape&ownName == 0 {
			opensIfClean(t, before, seen)
			if dryErr == nil && seen.told.old == 0 && !seen.suspect {
				cutsTheSame(t, before, log, dry)
			}
		}
		recovers(t, fsys, target, log, dry, dryErr)
	})
}

func look(t *testing.T, fsys vfs.FS, target string) *found {
	f := &found{t: t, files: allFiles(t, fsys)}
	at := &inspect.Target{FS: fsys, Name: target, Label: target}
	if err := inspect.Walk(at, true, f); err != nil {
		t.Fatalf("walking: %v", err)
	}
	return f
}

// agrees holds a dry recovery to the walk of the last file.
func agrees(t *testing.T, seen *found, r inspect.Report, err error) {
	sum := seen.sums[len(seen.sums)-1]
	kept := seen.kept[len(seen.kept)-1]
	size := sum.File.Size
	switch {
	case errors.Is(err, segment.ErrOldFormat):
		if kept == size {
			t.Fatalf("recovering refuses, and the walk saw nothing to cut: %v", err)
		}
	case errors.Is(err, inspect.ErrNotALog):
		if kept > 0 || size == 0 {
			t.Fatalf("recovering refuses %d good bytes of %d: %v", kept, size, err)
		}
	case err != nil:
		t.Fatalf("a dry recovery: %v", err)
	case r.Kept != kept || r.Dropped != size-kept || (r.Reason == "") != (kept == size) ||
		r.Cut != "" || r.Older != int64(len(seen.sums)-1):
		t.Fatalf("a dry recovery reports %+v; the walk found %d good bytes of %d", r, kept, size)
	}
}

// opensIfClean opens the log and reads all of it.
func opensIfClean(t *testing.T, files map[string][]byte, seen *found) {
	clean := !seen.broken
	for _, s := range seen.sums {
		if s.PreallocatedBytes > 0 {
			return // the engine takes zeros for a torn tail
		}
		clean = clean && s.Old == 0
	}
	fsys := filesOf(t, files)
	l, err := segment.Open(fsys, dir, segment.Config{}, nil)
	if err != nil {
		t.Fatalf("opening: %v", err)
	}
	defer l.Close()
	whole := l.TornBytes() == 0
	read, size := 0, int64(0)
	for at := l.Start(); whole && at < l.End(); {
		got, err := l.Read(at, l.End(), 1<<20)
		if len(got) == 0 || err != nil {
			whole = whole && err == nil // the last offsets may be a hole
			break
		}
		read += len(got)
		for len(got) > 0 {
			b := batch.Batch(got)
			at, got = b.LastOffset()+1, got[b.Size():]
		}
	}
	for _, s := range seen.sums {
		size += s.File.Size
	}
	if whole = whole && int64(read) == size; whole != clean {
		t.Fatalf("a walk finds a clean log: %v; reading gives all of it: %v, %d of %d bytes", clean,
			whole, read, size)
	}
}

// cutsTheSame holds the segment's own recovery to the report of a dry one.
func cutsTheSame(t *testing.T, files map[string][]byte, log string, r inspect.Report) {
	fsys := filesOf(t, files)
	l, err := segment.Open(fsys, dir, segment.Config{CutIntactBatches: true}, nil)
	if err != nil {
		t.Fatal(err)
	}
	own, err := l.TruncateTail()
	end := l.End()
	l.Close()
	if err != nil || own.Kept != r.Kept || own.Dropped != r.Dropped ||
		int64(own.Batches) != r.Batches || end != r.NextOffset {
		t.Fatalf("the segment's own recovery: %+v, end %d, %v; inspect's %+v", own, end, err, r)
	}
	if got := get(t, fsys, log); !bytes.Equal(got, files[log][:r.Kept]) {
		t.Fatalf("the segment's own recovery leaves %d bytes of %d", len(got), r.Kept)
	}
}

func recovers(t *testing.T, fsys vfs.FS, target, log string, dry inspect.Report, refused error) {
	before := allFiles(t, fsys)
	r, err := recoverAt(fsys, target, false)
	if (err == nil) != (refused == nil) {
		t.Fatalf("recovering: %v; the dry one: %v", err, refused)
	}
	want := map[string][]byte{}
	maps.Copy(want, before)
	if err == nil && dry.Dropped > 0 {
		tail := before[log][dry.Kept:]
		if want[log] = before[log][:dry.Kept]; r.Cut != "" || len(bytes.Trim(tail, "\x00")) > 0 {
			want[log+".cut"] = tail
		}
		if stem, named := strings.CutSuffix(log, ".log"); named {
			for _, index := range []string{stem + ".index", stem + ".timeindex"} {
				want[index] = get(t, fsys, index)
			}
			if r.Later == 0 {
				want[path.Join(path.Dir(log), "log.shortened")] = nil
			}
		}
	}
	unchanged(t, "recovering", want, allFiles(t, fsys))
	if r.Cut = ""; r != dry {
		t.Fatalf("recovering reports %+v, the dry one %+v", r, dry)
	}
	if err != nil {
		return
	}
	seen := look(t, fsys, target)
	if s := seen.sums[len(seen.sums)-1]; !seen.clean || s.File.Size != dry.Kept {
		t.Fatalf("behind a recovery a walk tells %+v of %d bytes", s, s.File.Size)
	}
	after := allFiles(t, fsys)
	if r, err := recoverAt(fsys, target, false); err != nil || r.Dropped != 0 || r.Cut != "" {
		t.Fatalf("recovering again: %+v, %v", r, err)
	}
	unchanged(t, "recovering again", after, allFiles(t, fsys))
}

func salvages(t *testing.T, fsys vfs.FS, target string) {
	dst := &inspect.Target{FS: fresh(t), Name: dir, Label: dir}
	r, err := inspect.Salvage(&inspect.Target{FS: fsys, Name: target, Label: target}, dst,
		inspect.SalvageOptions{}, &seen{})
	if errors.Is(err, inspect.ErrNotALog) {
		return
	} else if err != nil {
		t.Fatalf("salvaging: %v", err)
	}
	for _, s := range look(t, dst.FS, dst.Name).sums {
		if r.Batches -= s.Batches + s.Old; s.Faults > 0 {
			t.Fatalf("after salvaging: %q", walk(t, dst.FS, dst.Name, false).all)
		}
	}
	if r.Batches != 0 {
		t.Fatalf("salvage miscounts its batches by %d", r.Batches)
	}
}
