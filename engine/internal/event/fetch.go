package event

import (
	"iter"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// Fetch is the Body of a consumer's fetch.
type Fetch struct {
	Consumer, Broker, Partition string
	Offset                      int64
	MinBytes, MaxBytes          int
	HasMinBytes                 bool // or else MinBytes is the default
	MaxWaitMs, DeadlineMs       int64
	ReadCommitted               bool
	IsPoll                      bool  // Polled follows, and moves the position
	LeaderEpoch                 int32 // as a consumer's loop knows it

	State    State
	TimedOut bool
	Failure
	Batches    []batch.Batch
	Dropped    []bool  // for each batch: it is aborted, and the consumer drops it; may be nil
	Offsets    Offsets // of the broker when it answered
	LastStable int64
}

// FetchedRecord is a record in a response.
type FetchedRecord struct {
	Offset              int64
	Key, Value          []byte
	IsMarker, IsDropped bool // no application gets it then
}

// Records yields the records of the response from the fetch's offset up to end.
func (f Fetch) Records(end int64) iter.Seq[FetchedRecord] {
	return func(yield func(FetchedRecord) bool) {
		for i, b := range f.Batches {
			for it := b.Records(); it.Next(); {
				r := FetchedRecord{b.OffsetOf(it.Record()), it.Record().Key, it.Record().Value,
					b.IsControl(), f.Dropped != nil && f.Dropped[i]}
				if r.Offset >= end || r.Offset >= f.Offset && !yield(r) {
					return
				}
			}
		}
	}
}

// End returns the offset after the response. Compaction may have removed the records before it.
func (f Fetch) End() int64 {
	if len(f.Batches) == 0 {
		return f.Offset
	}
	return f.Batches[len(f.Batches)-1].LastOffset() + 1
}

// FetchEnded is a fetch that was Pending, and is now Done or Lost.
type FetchEnded struct{ Fetch }

// OffsetQuery is the Body of a ListOffsets or an OffsetForLeaderEpoch request, for one partition.
type OffsetQuery struct {
	Partition   string
	LeaderEpoch int32 // as the consumer knows it

	// Epoch is replica.NoEpoch for ListOffsets. Otherwise the consumer asks where it ends, and the
	// response has the largest epoch up to it that the leader knows.
	Epoch     int32
	Validates bool // it is OffsetForLeaderEpoch
	Latest    bool // ListOffsets asks for the high watermark, and not the log start

	Offset int64
	Err    kerr.Code
}

// ReplicaFetch is the Body of a follower's fetch.
type ReplicaFetch struct {
	Request replica.Fetch

	Err     kerr.Code
	Leader  Offsets // before it counted this fetch
	Batches int

	// As in replica.Response.
	Diverges bool
	Epoch    int32
	EpochEnd int64
}

// Replicated is a follower having applied a response.
type Replicated struct {
	ReplicaFetch
	Offsets Offsets // the follower's, afterwards
	Idle    bool    // nobody had asked for the fetch, and neither side has learned anything

	Stuck string // why the follower could not apply it, or ""
	Cause StuckCause
}

// StuckCause says why a follower cannot go on.
type StuckCause int

// The causes.
const (
	OtherCause    StuckCause = iota
	LeaderRefused            // the response has an error
	Overlap                  // the leader's batch overlaps one of its own
	TornTail                 // its log ends in damaged bytes
)
