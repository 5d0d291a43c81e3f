package broker

import (
	"slices"

	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/delay"
	"kaenlog/engine/internal/server/replica"
)

// NoEpoch is an unknown leader epoch. A client that sends it is not checked.
const NoEpoch = replica.NoEpoch

// Fetch is a consumer's request, and after Read its result.
type Fetch struct {
	MinBytes, MaxBytes int
	MaxWaitMs          int64
	FromReplica        bool // it claims to be a follower's, but those come through ServeFollower
	Entries            []FetchEntry

	TimedOut bool // set by Await
}

// FetchEntry is the part of a Fetch for one partition.
type FetchEntry struct {
	request.Partition
	Offset      int64
	MaxBytes    int
	LeaderEpoch int32 // as the client knows it
	LastEpoch   int32 // of the batch before Offset, or NoEpoch; only Prepare checks it

	// The outcome, set by Read and Prepare. After an error both offsets are -1.
	Err                     error
	Records                 []byte // from the batch that holds Offset
	LogStart, HighWatermark int64

	// Set by Prepare only.
	Rest     Remainder // what follows Records
	TooLarge bool      // there is a batch, but it exceeds a positive limit
	Diverged *EpochEnd // if the client's log differs from this one before Offset

	segment int64 // the base of the segment that Offset was in when the wait began
}

// Read answers a scenario's fetch with what is below the high watermarks, in the order of entries.
// The first batch that it finds ignores both size limits, so that a consumer always advances. The
// records are appended to buf, which Read returns for reuse.
//
// Source: ReplicaManager.readFromLog, 4.1.0.
//
// Differs from Kafka: a read continues across segments, and never ends inside a batch. Released
// transcripts show that. Prepare follows Kafka.
func (b *Broker) Read(f *Fetch, buf []byte) []byte {
	start := len(buf)
	for i := range f.Entries {
		e, from := &f.Entries[i], len(buf)
		p := b.begin(f, e)
		if e.Err == nil && !p.unpublished(e.Offset) {
			//lesson:begin fetch-limit
			used := from - start // by the earlier partitions
			limit := min(e.MaxBytes, f.MaxBytes-used)
			minOne := used == 0 // return one batch, whatever its size
			buf, e.Err = p.Log.Fetch(buf, e.Offset, limit, minOne)
			//lesson:end fetch-limit
		}
		if e.Err == nil {
			e.Records, e.LogStart, e.HighWatermark = buf[from:], p.Log.Start(), p.Log.HighWatermark()
		}
	}
	return buf
}

// begin clears an entry's outcome, and returns its partition. It sets e.Err if that cannot be read.
func (b *Broker) begin(f *Fetch, e *FetchEntry) (p *Partition) {
	e.Records, e.LogStart, e.HighWatermark = nil, -1, -1
	e.Rest, e.TooLarge, e.Diverged = Remainder{}, false, nil
	if p, e.Err = b.find(e.Partition); e.Err == nil {
		e.Err = p.replica.CheckFetch(e.LeaderEpoch)
	}
	if e.Err == nil && f.FromReplica {
		e.Err = unknownReplica(e.LeaderEpoch)
	}
	return p
}

// Size returns the size of the entry's records.
func (e *FetchEntry) Size() int { return len(e.Records) + e.Rest.Len() }

// Satisfied reports whether what Prepare has found is an answer: an error, a diverging epoch or
// MinBytes of records. A driver can skip Await then.
//
// Source: ReplicaManager.fetchMessages, 4.1.0.
func (f *Fetch) Satisfied() bool {
	size := 0
	for i := range f.Entries {
		e := &f.Entries[i]
		if size += e.Size(); e.Err != nil || e.Diverged != nil {
			return true
		}
	}
	return size >= min(f.MinBytes, f.MaxBytes) || f.MaxWaitMs <= 0
}

// LastStable returns the last stable offset. Without transactions, that is the high watermark.
func (e *FetchEntry) LastStable() int64 { return e.HighWatermark }

// unpublished reports whether an offset is in the log, but not readable yet. That is not an error.
func (p *Partition) unpublished(offset int64) bool {
	return offset > p.Log.HighWatermark() && offset <= p.Log.LogEnd()
}

// unknownReplica is the error for a follower's fetch from a broker that is not a replica.
//
// Source: Partition.followerReplicaOrThrow, 4.1.0.
func unknownReplica(leaderEpoch int32) error {
	if leaderEpoch == NoEpoch {
		return replica.ErrNotLeader
	}
	return replica.ErrUnknownEpoch
}

// Await calls done when it is time to Read a fetch: before it returns, or from a later Poll. That
// may be on a producer's goroutine, so done must not block. cancel ends the wait without it.
//
// Source: DelayedFetch, 4.1.0.
func (b *Broker) Await(f *Fetch, done func()) (cancel func()) {
	var keys []*delay.Key
	partitions := make([]*Partition, len(f.Entries)) // nil for an unknown one
	for i := range f.Entries {
		if p := b.Partition(f.Entries[i].Partition); p != nil {
			partitions[i], keys = p, append(keys, &p.consumers)
			f.Entries[i].locate(p.Log.Segments())
		}
	}
	now := b.cfg.NowMs()
	//lesson:begin fetch-wait
	return b.waiting.Add(delay.Request{
		Keys:       keys, // check again when one of these logs changes
		DeadlineMs: now + f.MaxWaitMs,
		Try: func(expired bool) bool {
			ready := f.MaxWaitMs <= 0 || f.ready(partitions)
			f.TimedOut = expired && !ready
			return ready || expired
		},
		Done: done, // reads the log, and answers
	}, now)
	//lesson:end fetch-wait
}

func (e *FetchEntry) locate(bases []int64) {
	for _, base := range bases {
		if base <= e.Offset {
			e.segment = base
		}
	}
}

// ready reports whether a fetch can be answered before its time is up: MinBytes are available, or a
// partition has an error, or an offset is above the high watermark or in an older segment than it.
// An offset at the log end belongs to the segment that was active when the wait began.
func (f *Fetch) ready(partitions []*Partition) bool {
	//lesson:begin fetch-ready
	missing := int64(min(f.MinBytes, f.MaxBytes))
	for i, p := range partitions {
		e := &f.Entries[i]
		if p == nil || missing <= 0 ||
			p.replica.CheckFetch(e.LeaderEpoch) != nil {
			return true
		}
		limit := int64(max(e.MaxBytes, 1))
		available, err := p.Log.Available(e.Offset, limit)
		missing -= available
		if err != nil || missing > 0 && p.rolledSince(e) {
			return true
		}
	}
	return missing <= 0 || len(f.Entries) == 0
	//lesson:end fetch-ready
}

// rolledSince reports whether the high watermark is in a later segment than the entry's offset.
// Such a reader is not kept waiting: its segment will not grow.
//
// Source: DelayedFetch.tryComplete, 4.1.0.
func (p *Partition) rolledSince(e *FetchEntry) bool {
	end := p.Log.HighWatermark()
	return e.Offset < end && slices.ContainsFunc(p.Log.Segments(), func(base int64) bool {
		return e.segment < base && base <= end
	})
}
