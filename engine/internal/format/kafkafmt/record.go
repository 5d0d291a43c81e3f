package kafkafmt

import (
	"encoding/binary"

	"kaenlog/engine/batch"
)

// The control records that end a transaction, and that begin and end a KRaft snapshot.
const (
	Abort          = "ABORT"
	Commit         = "COMMIT"
	SnapshotHeader = "SNAPSHOT_HEADER"
	SnapshotFooter = "SNAPSHOT_FOOTER"
)

var controlTypes = []string{Abort, Commit, "LEADER_CHANGE", SnapshotHeader, SnapshotFooter,
	"KRAFT_VERSION", "KRAFT_VOTERS"}

// ControlType names a control record by its key, an int16 version and an int16 type. It returns
// "" for an unknown type.
//
// Source: ControlRecordType, 4.1.0.
func ControlType(key []byte) string {
	if len(key) < 4 || key[2] != 0 || int(key[3]) >= len(controlTypes) {
		return ""
	}
	return controlTypes[key[3]]
}

// LooksLikeAbort reports whether a control batch, which may be damaged or torn, has the key of an
// ABORT marker where a broker puts it.
func LooksLikeAbort(b []byte) bool {
	const posKey = batch.HeaderSize + 5 // after five one-byte fields of the record
	return len(b) > posKey && ControlType(b[posKey:]) == Abort
}

// Span returns the last offset and the largest timestamp (-1 for none) in the header of a batch
// or of a message of magic 0 or 1.
//
// Source: LegacyRecord, 4.1.0.
func Span(head batch.Batch) (lastOffset, maxTimestamp int64) {
	const posOldTimestamp = 18
	switch head.Magic() {
	case 0:
		return head.BaseOffset(), -1
	case 1:
		return head.BaseOffset(), int64At(head, posOldTimestamp)
	}
	return head.LastOffset(), head.MaxTimestamp()
}

// OffsetCommit is a committed consumer offset. If Deleted is set, only the key's fields are.
type OffsetCommit struct {
	Group, Topic string
	Partition    int64

	Deleted                        bool
	Offset, LeaderEpoch, Timestamp int64
	Metadata                       string
}

// ParseOffsetCommit decodes a record of __consumer_offsets. It reports false unless key and value
// match the schemas to the last byte, so it can be tried on a file of an unknown topic.
//
// Source: OffsetCommitKey.json and OffsetCommitValue.json (versions 0 to 4), 4.1.0.
func ParseOffsetCommit(key, value []byte) (OffsetCommit, bool) {
	if len(key) < 2 || key[0] != 0 || key[1] > 1 {
		return OffsetCommit{}, false
	}
	k := cursor{rest: key[2:]}
	c := OffsetCommit{Group: k.string(false), Topic: k.string(false), Partition: k.int(4),
		Deleted: value == nil, LeaderEpoch: -1}
	if ok := k.done() && IsTopicName(c.Topic) && c.Partition >= 0; !ok || c.Deleted {
		return c, ok
	}
	v := cursor{rest: value}
	version := v.int(2)
	c.Offset = v.int(8)
	if version >= 3 {
		c.LeaderEpoch = v.int(4)
	}
	c.Metadata, c.Timestamp = v.string(version >= 4), v.int(8)
	if version == 1 {
		v.int(8) // expireTimestamp
	}
	if version >= 4 {
		for tags := v.uvarint(); tags > 0 && !v.failed; tags-- {
			v.uvarint()
			v.take(v.uvarint())
		}
	}
	return c, version >= 0 && version <= 4 && v.done()
}

// Encode returns the record of a commit, with key version 1 and value version 3.
func (c OffsetCommit) Encode() (key, value []byte) {
	be := binary.BigEndian
	text := func(dst []byte, s string) []byte {
		return append(be.AppendUint16(dst, uint16(len(s))), s...)
	}
	key = be.AppendUint32(text(text([]byte{0, 1}, c.Group), c.Topic), uint32(c.Partition))
	value = be.AppendUint32(be.AppendUint64([]byte{0, 3}, uint64(c.Offset)), uint32(c.LeaderEpoch))
	return key, be.AppendUint64(text(value, c.Metadata), uint64(c.Timestamp))
}

// cursor reads protocol fields. After its first failure it returns zero values.
type cursor struct {
	rest   []byte
	failed bool
}

func (c *cursor) done() bool { return !c.failed && len(c.rest) == 0 }

func (c *cursor) take(n int64) (b []byte) {
	if c.failed = c.failed || n < 0 || n > int64(len(c.rest)); !c.failed {
		b, c.rest = c.rest[:n], c.rest[n:]
	}
	return b
}

func (c *cursor) int(size int64) (n int64) {
	for _, b := range c.take(size) {
		n = n<<8 | int64(b)
	}
	return n << (64 - 8*size) >> (64 - 8*size)
}

func (c *cursor) uvarint() int64 {
	n, size := binary.Uvarint(c.rest)
	c.failed = c.failed || size <= 0 || n >= 1<<32
	c.take(int64(size))
	return int64(n)
}

func (c *cursor) string(compact bool) string {
	if compact {
		return string(c.take(c.uvarint() - 1))
	}
	return string(c.take(c.int(2)))
}
