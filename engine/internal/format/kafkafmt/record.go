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

// The attributes of a batch that belongs to a transaction, and of one that holds a control record.
const bitTransactional, bitControl = 0x10, 0x20

// SetTransactional makes a batch from batch.Append a part of its producer's transaction.
func SetTransactional(b batch.Batch) { setAttributes(b, bitTransactional) }

func setAttributes(b batch.Batch, bits byte) {
	b[batch.PosAttributes+1] |= bits
	binary.BigEndian.PutUint32(b[batch.PosAttributes-4:], b.ComputeCRC())
}

// NewMarker returns the batch that ends a producer's transaction. The key of its record is an int16
// version and the type; the value is an int16 version and the coordinator's epoch.
//
// Source: MemoryRecords.withEndTransactionMarker and EndTransactionMarker, 4.1.0.
func NewMarker(producerID int64, epoch int16, coordinatorEpoch int32, commit bool,
	timestampMs int64) batch.Batch {
	r := batch.NewRecord{Timestamp: timestampMs, Key: make([]byte, 4),
		Value: binary.BigEndian.AppendUint32(make([]byte, 2, 6), uint32(coordinatorEpoch))}
	if commit {
		r.Key[3] = 1
	}
	from := batch.Producer{ID: producerID, Epoch: epoch, BaseSequence: batch.NoSequence}
	b, _ := batch.Append(nil, from, []batch.NewRecord{r}) // it is neither empty nor too large
	setAttributes(b, bitTransactional|bitControl)
	return b
}

// ParseMarker decodes a whole batch that is a COMMIT or an ABORT marker. It reports false for any
// other, including a marker whose record compaction has removed.
func ParseMarker(b batch.Batch) (commit bool, coordinatorEpoch int32, ok bool) {
	if !b.IsControl() || b.Codec() != batch.CodecNone || int64(len(b)) < b.Size() {
		return false, 0, false
	}
	it := b[:b.Size()].Records()
	if !it.Next() || len(it.Record().Value) < 6 {
		return false, 0, false
	}
	kind := ControlType(it.Record().Key)
	return kind == Commit, int32(int32At(it.Record().Value, 2)), kind == Commit || kind == Abort
}
