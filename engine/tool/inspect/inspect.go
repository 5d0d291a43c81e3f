package inspect

import (
	"fmt"
	"strconv"

	"kaenlog/engine/batch"
	"kaenlog/engine/kerr"
	"kaenlog/engine/vfs"
)

// The kinds of errors of this package.
var (
	// ErrNoSegment: the directory holds no file with a segment's name.
	ErrNoSegment = kerr.New(kerr.KafkaStorageError, "no segment (.log file) in this directory")

	// ErrNotAFile: a device, a pipe, or a symbolic link that does not lead to a directory.
	ErrNotAFile = kerr.New(kerr.KafkaStorageError, "not a regular file or a directory")

	// ErrNotALog: the file is not a torn log, so nothing was changed. The message says why.
	ErrNotALog = kerr.New(kerr.KafkaStorageError, "not a log segment with a torn tail")

	// ErrOutcome: a COMMIT or ABORT marker may be lost, so read_committed consumers could get other
	// records after the repair than before. Nothing was changed.
	ErrOutcome = kerr.New(kerr.KafkaStorageError,
		"a transaction's outcome could change, because its marker may be lost; nothing was changed")

	// ErrChanged: the file grew or shrank between being scanned and being cut. Nothing was
	// cut; somebody else writes to it.
	ErrChanged = kerr.New(kerr.KafkaStorageError, "the file changed while it was being read")

	// ErrInterrupted: Repair was asked to end before it had cut anything.
	ErrInterrupted = kerr.New(kerr.KafkaStorageError, "interrupted; nothing was changed")
)

// Target is what to look at.
type Target struct {
	FS    vfs.FS
	Name  string // of a file or a directory, in FS
	Label string // the same as a person knows it: errors and visits speak of it

	// Progress, where it is set, is told how far the work on a file is, about once a mebibyte.
	Progress func(p Progress)

	// Guard, where it is set, is given what must not be ended in the middle: to keep a tail and
	// to cut it. The work asks interrupted between its pieces; where it says yes it takes back
	// what it did, and fails with ErrInterrupted.
	Guard func(work func(interrupted func() bool) error) error

	// Decoder decompresses records. If it is nil, compressed batches are noted as not decoded.
	Decoder Decoder

	// SkipSegment, if set, makes Walk skip those segments of a directory for whose range of
	// offsets it returns true.
	SkipSegment func(first, last int64) bool

	// Entries makes Walk report the entries of indexes, snapshots and checkpoints as details.
	Entries bool

	// Quiet omits the notes on files that are in a normal state.
	Quiet bool
}

// File is one segment file.
type File struct {
	Label string
	Base  int64
	Named bool  // the base offset is the name's; else that of the first batch, or 0
	Size  int64 // bytes

	name             string // in the file system
	regular          bool
	swapped          bool   // a .swap file that stands for the segments it replaces
	kafkaSwap        bool   // and Kafka's cleaner left it
	badSwap          bool   // a damaged .swap file that Kafka would put in place of its old segments
	rolled           bool   // later segments exist, although limit is not set
	trustName        bool   // even if the contents contradict it
	format, leftover string // see classify
	limit            int64  // base offset of the next segment, or math.MaxInt64
}

// Fault is one thing that is wrong with a file.
type Fault struct {
	File   string
	Pos    int64  // where the batch that is wrong begins
	Unread int64  // bytes from Pos on that the walk could not go over; 0 where it went on
	Reason string // with file and position of the very field
	Size   int64  // unreadable bytes from Pos on, including a bad batch that the walk stepped over
}

// Sum is what a segment's walk came to.
type Sum struct {
	File       *File
	Batches    int64 // with a right CRC, and in order
	Records    int64 // that their headers count
	Old        int64 // good messages of magic 0 and 1
	Faults     int64 // reported since Begin, including those of other files
	NextOffset int64 // the offset after the last good batch; the base for none

	UnreadableBytes   int64 // the total Size of those faults
	PreallocatedBytes int64 // zeros after the last batch
	UndecodedRecords  int64 // under a valid CRC, but in a format or of a size that is not decoded
}

// Visitor is told what a walk finds, in the order of the files. Headers and records are parts
// of a buffer and good during the call only.
type Visitor interface {
	Begin(f *File)
	// Batch tells of a batch whose header is there, sound or not; when fault is not nil, Fault
	// comes next.
	Batch(pos int64, head batch.Batch, fault error)
	// Old tells of a good message of magic 0 or 1.
	Old(pos int64, head batch.Batch)
	Record(b batch.Batch, r *batch.Record)
	// Gap tells of a hole in the offsets, which is legal: the missing ones, and where the batch
	// after them begins.
	Gap(file string, pos, first, last int64)
	Fault(f *Fault)
	Note(file, text string)
	End(s *Sum)
	// Stop tells, after each batch, whether nobody wants to hear more.
	Stop() bool
}

// DetailVisitor is an optional interface of a Visitor.
type DetailVisitor interface {
	// Detail reports an entry of a file that holds no batches, or a range of batches or offsets.
	// The kinds and their fields are those of the JSON items in site/docs/repair.md.
	Detail(kind, file string, fields ...Field)
}

// Field is one value of a detail: an int64 or a string.
type Field struct {
	Name  string
	Value any
}

// Decoder iterates over the records of compressed batches. *codec.Decoder implements it, and
// documents the errors.
type Decoder interface {
	Records(b batch.Batch) (batch.Iter, error)
}

// doing wraps what a file system said with what was being done.
func doing(what string, f *File, err error) error {
	return fmt.Errorf("%s%s: %w", what, f.Label, err)
}

// faultOf makes a fault of an error that says what is wrong with a file's bytes.
func faultOf(e *kerr.Error, label string, pos, size int64) *Fault {
	return &Fault{File: label, Pos: pos, Size: size, Reason: reason(e, label)}
}

// reason describes damage in the file named label, for a report.
func reason(e *kerr.Error, label string) string { return labelled(e, label).Error() }

// labelled gives the same error in the file that a person knows; kerr moves a position that
// is none to the one given.
func labelled(e *kerr.Error, label string) *kerr.Error {
	if e.Pos == kerr.NoPos {
		return e.In(label, kerr.NoPos)
	}
	return e.In(label, 0)
}

func bytesText(n int64) string {
	if n == 1 {
		return "1 byte"
	}
	return strconv.FormatInt(n, 10) + " bytes"
}
