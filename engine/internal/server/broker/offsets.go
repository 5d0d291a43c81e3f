package broker

import (
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/kerr"
)

var errOffsetNotAvailable = kerr.New(kerr.OffsetNotAvailable,
	"the new leader's high watermark has not reached the start of its epoch")

// The special timestamps of OffsetAt.
const (
	Latest        = -1 // the high watermark, or the last stable offset
	Earliest      = -2 // the log start offset
	MaxTimestamp  = -3 // the first record with the highest timestamp
	EarliestLocal = -4 // the same as Earliest, without tiered storage
	LatestTiered  = -5 // nothing, without tiered storage
)

// Position is the answer to ListOffsets. What is unknown or does not apply is -1.
type Position struct {
	Offset, TimestampMs int64
	LeaderEpoch         int32 // in which the offset was or will be written
}

// OffsetAt answers ListOffsets: see partition.Partition.OffsetForTime. The timestamp may be a
// special one. leaderEpoch is as in a FetchEntry. With readCommitted, a record at or above the last
// stable offset is not found.
//
// Source: Partition.fetchOffsetForTimestamp and UnifiedLog.fetchOffsetByTimestamp, 4.1.0.
func (b *Broker) OffsetAt(id request.Partition, timestampMs int64,
	leaderEpoch int32, readCommitted bool) (Position, error) {
	at := Position{-1, -1, NoEpoch}
	p, err := b.find(id)
	if err == nil {
		err = p.replica.CheckFetch(leaderEpoch)
	}
	if err != nil {
		return at, err
	}
	end := p.Log.View(readCommitted).End
	switch timestampMs {
	case LatestTiered:
		return at, nil
	case MaxTimestamp:
		at.Offset, at.TimestampMs, err = p.Log.OffsetOfMaxTime()
	case Earliest, EarliestLocal:
		at.Offset = p.Log.Start()
	case Latest:
		if epochs := p.Epochs(); b.replicates() && epochs.At(p.Log.HighWatermark()) < epochs.Latest() {
			return at, errOffsetNotAvailable // the last leader may have given a higher one
		}
		at.Offset = end
	default:
		at.Offset, at.TimestampMs, err = p.Log.OffsetForTime(timestampMs)
	}
	isRecord := timestampMs != Earliest && timestampMs != EarliestLocal && timestampMs != Latest
	if readCommitted && isRecord && at.Offset >= end {
		at.Offset, at.TimestampMs = -1, -1
	}
	at.LeaderEpoch = p.Epochs().At(at.Offset)
	return at, p.checkRead(err)
}

// EndOfEpoch answers OffsetForLeaderEpoch: see replica.Epochs.End. leaderEpoch is as in a
// FetchEntry.
//
// Source: Partition.lastOffsetForLeaderEpoch, 4.1.0.
func (b *Broker) EndOfEpoch(id request.Partition, epoch, leaderEpoch int32) (int32, int64, error) {
	p, err := b.find(id)
	if err == nil {
		err = p.replica.CheckFetch(leaderEpoch)
	}
	if err != nil {
		return NoEpoch, -1, err
	}
	epoch, end := p.Epochs().End(epoch, p.Log.LogEnd())
	return epoch, end, nil
}

// LeaderEpoch returns the epoch that a partition's new batches carry, or NoEpoch if it is not open.
func (b *Broker) LeaderEpoch(id request.Partition) int32 {
	if p := b.Partition(id); p != nil {
		return p.Epochs().Latest()
	}
	return NoEpoch
}
