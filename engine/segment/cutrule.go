package segment

import (
	"io"

	"kaenlog/engine/internal/storage/resync"
)

// CheckCut decides whether a segment of size bytes may be cut at pos, where its first bad batch
// begins. A write that a crash interrupted has nothing after it. So if a later batch has a valid
// CRC, the damage may be a flipped bit instead, and a cut would lose acknowledged records.
//
// Errors: ErrIntactBatches if there is such a batch; the reader's.
//
// Differs from Kafka: it always cuts, because another replica has the records.
func CheckCut(log io.ReaderAt, size, pos int64) error {
	find := resync.New(log, size)
	for next := find.After(pos); next < size && find.Err() == nil; next = find.After(next) {
		if _, intact := find.Intact(next); intact && find.Err() == nil {
			return ErrIntactBatches.In("", pos)
		}
	}
	return find.Err()
}
