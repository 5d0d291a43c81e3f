package broker

import "kaenlog/engine/internal/format/request"

// The special timestamps of OffsetAt.
const Earliest, Latest = -2, -1

// Position is the answer to ListOffsets. What is unknown or does not apply is -1.
type Position struct {
	Offset, TimestampMs int64
	LeaderEpoch         int32 // in which the offset was or will be written
}

// OffsetAt answers ListOffsets: see partition.Partition.OffsetForTime. The timestamps Earliest and
// Latest ask for the log start offset and the high watermark. leaderEpoch is as in a FetchEntry.
//
// Source: Partition.fetchOffsetForTimestamp and UnifiedLog.fetchOffsetByTimestamp, 4.1.0.
func (b *Broker) OffsetAt(id request.Partition, timestampMs int64,
	leaderEpoch int32) (Position, error) {
	at := Position{-1, -1, NoEpoch}
	p, err := b.find(id)
	if err == nil {
		err = p.replica.CheckFetch(leaderEpoch)
	}
	if err != nil {
		return at, err
	}
	switch timestampMs {
	case Earliest:
		at.Offset = p.Log.Start()
	case Latest:
		at.Offset = p.Log.HighWatermark()
	default:
		at.Offset, at.TimestampMs, err = p.Log.OffsetForTime(timestampMs)
	}
	at.LeaderEpoch = p.Epochs().At(at.Offset)
	return at, err
}
