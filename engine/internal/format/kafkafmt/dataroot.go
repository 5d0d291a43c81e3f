package kafkafmt

import (
	"encoding/base64"
	"fmt"
	"hash/fnv"
	"io"
	"strconv"
	"strings"
)

// The files that klog serve adds to Kafka's layout of a data root.
const (
	ProducerIDFile    = "next-producer-id"
	CleanShutdownFile = "clean-shutdown"
	TopicsFile        = "topic-metadata"
	PartitionsFile    = "partition-manifest" // see package dataroot
)

// ParsePartitionName splits the name of a partition's directory, such as orders-0.
func ParsePartitionName(name string) (topic string, index int32, ok bool) {
	topic, digits, _ := strings.CutLast(name, "-")
	n, err := strconv.ParseUint(digits, 10, 30)
	return topic, int32(n), err == nil && IsTopicName(topic) && digits == strconv.FormatUint(n, 10)
}

// NewTopicID returns the id of a topic that is created at this time, or with 0 the id of a topic
// that has no line in the TopicsFile. It needs no random source, and differs for a topic that is
// created again later.
func NewTopicID(name string, createdMs int64) [16]byte {
	hash := fnv.New128a()
	fmt.Fprint(hash, createdMs, " ", name)
	return [16]byte(hash.Sum(nil))
}

// ReadTopicsFile visits the lines of a TopicsFile. Visit returns false for invalid settings.
//
// Errors: as readWhole.
func ReadTopicsFile(r *io.SectionReader,
	visit func(name string, id [16]byte, settings []string) bool) error {
	seen := map[[16]byte]bool{{}: true} // no topic has the zero id
	return readWhole(r, "NAME ID [SETTING=VALUE...], each id once", func(fields []string) bool {
		if len(fields) < 2 {
			return false
		}
		decoded, err := base64.RawURLEncoding.DecodeString(fields[1])
		if err != nil || len(decoded) != 16 || seen[[16]byte(decoded)] {
			return false
		}
		seen[[16]byte(decoded)] = true
		return visit(fields[0], [16]byte(decoded), fields[2:])
	})
}

// EncodePartitionsFile returns a PartitionsFile. It has a checkpoint's layout, with the name of a
// partition's directory on each line.
func EncodePartitionsFile(names []string) []byte {
	data := AppendCheckpointHeader(nil, len(names))
	for _, name := range names {
		data = append(append(data, name...), '\n')
	}
	return data
}

// ReadPartitionsFile returns the names in a PartitionsFile.
//
// Errors: as readWhole.
func ReadPartitionsFile(r *io.SectionReader) (names []string, _ error) {
	err := readWhole(r, "TOPIC-N", func(fields []string) bool {
		name := strings.Join(fields, " ")
		names = append(names, name)
		_, _, ok := ParsePartitionName(name)
		return ok
	})
	if err != nil {
		return nil, err
	}
	return names, nil
}

// readWhole is ReadCheckpoint for a file that must not be empty, and must end in a newline, since a
// line that is cut short may still be valid.
//
// Errors: ErrDamaged, the reader's.
func readWhole(r *io.SectionReader, expected string, entry func(fields []string) bool) error {
	var last [1]byte
	if r.Size() >= int64(len("0\n0\n")) {
		if _, err := r.ReadAt(last[:], r.Size()-1); err != nil {
			return err
		}
	}
	if last[0] != '\n' {
		return damaged(r.Size(), "the file is empty or cut short: expected a version, a count and the "+
			"entries, with a newline after each")
	}
	return ReadCheckpoint(r, expected, entry)
}
