package kafkafmt

import (
	"bufio"
	"bytes"
	"io"
	"strconv"
	"strings"
)

// Bytes returns a reader of a file's content, for the functions of this package.
func Bytes(data []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))
}

// eachLine visits the fields of each line, and returns the number of lines. Visit returns what
// it expected instead, or "".
func eachLine(r *io.SectionReader,
	visit func(n int64, fields []string) (expected string)) (int64, error) {
	if r.Size() == 0 {
		return 0, nil
	}
	const maxLine = 4096
	in := bufio.NewReaderSize(r, int(min(r.Size()+1, maxLine)))
	for n, pos := int64(0), int64(0); ; n++ {
		line, err := in.ReadSlice('\n')
		switch {
		case err == bufio.ErrBufferFull:
			return n, damaged(pos, "line %d is too long", n+1)
		case err != nil && err != io.EOF:
			return n, err
		case len(line) == 0:
			return n, nil
		}
		if expected := visit(n, strings.Fields(string(line))); expected != "" {
			return n, damaged(pos, "line %d is %.24q, expected %s", n+1, line, expected)
		}
		pos += int64(len(line))
	}
}

// ReadCheckpoint reads the lines "0", a count, and that many entries. Like Kafka, it accepts a
// file that ends before the count.
//
// Source: CheckpointFile.CheckpointReadBuffer.read, 4.1.0.
func ReadCheckpoint(r *io.SectionReader, expected string, entry func([]string) bool) error {
	var count int64
	lines, err := eachLine(r, func(n int64, fields []string) string {
		switch {
		case n == 0 && strings.Join(fields, " ") != "0":
			return "version 0"
		case n == 1 && (len(fields) != 1 || !parseInt(&count, fields[0], 32)):
			return "the number of entries"
		case n > 1 && !entry(fields):
			return expected
		}
		return ""
	})
	if err == nil && lines > 1 && lines-2 != count {
		return damaged(r.Size(), "expected %d entries, found %d", count, lines-2)
	}
	return err
}

// AppendCheckpointHeader appends the lines that come before a checkpoint file's entries.
func AppendCheckpointHeader(dst []byte, entries int) []byte {
	return append(dst, "0\n"+strconv.Itoa(entries)+"\n"...)
}

func parseInt(dst *int64, text string, bits int) bool {
	n, err := strconv.ParseInt(text, 10, bits)
	*dst = n
	return err == nil
}

// ReadLeaderEpochs visits the entries of a leader-epoch-checkpoint file.
//
// Errors: ErrDamaged after visiting the entries before the damage; the reader's.
// Source: LeaderEpochCheckpointFile, 4.1.0.
func ReadLeaderEpochs(r *io.SectionReader, visit func(epoch, startOffset int64)) error {
	lastEpoch, lastOffset := int64(-1), int64(0)
	return ReadCheckpoint(r, "EPOCH OFFSET in ascending order", func(fields []string) bool {
		var epoch, offset int64
		if len(fields) != 2 || !parseInt(&epoch, fields[0], 32) || !parseInt(&offset, fields[1], 64) ||
			epoch <= lastEpoch || offset < lastOffset {
			return false
		}
		lastEpoch, lastOffset = epoch, offset
		visit(epoch, offset)
		return true
	})
}

// ReadOffsetCheckpoint visits the entries of a data root's *-offset-checkpoint file.
//
// Errors: as ReadLeaderEpochs.
// Source: OffsetCheckpointFile, 4.1.0.
func ReadOffsetCheckpoint(r *io.SectionReader, visit func(topic string, index, at int64)) error {
	return ReadCheckpoint(r, "TOPIC PARTITION OFFSET", func(fields []string) bool {
		var index, offset int64
		if len(fields) != 3 || !parseInt(&index, fields[1], 32) || !parseInt(&offset, fields[2], 64) {
			return false
		}
		visit(fields[0], index, offset)
		return true
	})
}

// ReadTopicID returns the topic id in a partition.metadata file.
//
// Errors: ErrDamaged, the reader's.
// Source: PartitionMetadata.encode, 4.1.0.
func ReadTopicID(r *io.SectionReader) (id string, err error) {
	const idLength = 22 // 16 bytes in unpadded base64
	lines, err := eachLine(r, func(n int64, fields []string) string {
		switch {
		case n == 0 && (len(fields) != 2 || fields[0] != "version:"):
			return "version: 0"
		case n == 1:
			if len(fields) != 2 || fields[0] != "topic_id:" || len(fields[1]) != idLength ||
				!IsTopicName(fields[1]) {
				return "topic_id: ID"
			}
			id = fields[1]
		}
		return ""
	})
	if err == nil && lines < 2 {
		err = damaged(r.Size(), "no topic id")
	}
	return id, err
}

// IsTopicName reports whether Kafka allows a topic to have this name.
//
// Source: Topic.validate, 4.1.0.
func IsTopicName(name string) bool {
	const legal = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"
	return name != "" && name != "." && name != ".." && len(name) <= 249 &&
		strings.Trim(name, legal) == ""
}
