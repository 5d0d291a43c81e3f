package broker

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/delay"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/partition"
)

// NoEpoch is an unknown leader epoch. A client that sends it is not checked.
const NoEpoch = replica.NoEpoch

// AbortedTransaction names records that a read_committed client drops.
type AbortedTransaction = partition.AbortedTransaction

// Fetch is a consumer's request, and after Read its result.
type Fetch struct {
	MinBytes, MaxBytes int
	MaxWaitMs          int64
	FromReplica        bool // it claims to be a follower's, but those come through ServeFollower
	ReadCommitted      bool // stop at the last stable offset, and list the aborted transactions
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

	// The outcome, set by Read and Prepare. After an error the offsets are -1.
	Err                     error
	Records                 []byte // from the batch that holds Offset
	LogStart, HighWatermark int64
	LastStable              int64
	Aborted                 []AbortedTransaction // with ReadCommitted: all that overlap the records

	// Set by Prepare only.
	Rest     Remainder // what follows Records
	TooLarge bool      // there is a batch, but it exceeds a positive limit
	Diverged *EpochEnd // if the client's log differs from this one before Offset

	segment int64 // the base of the segment that Offset was in when the wait began
}

// Read answers a scenario's fetch with what is below the high watermarks or the last stable
// offsets, in the order of entries. The first batch that it finds ignores both size limits, so that
// a consumer always advances. The records are appended to buf, which Read returns for reuse.
//
// Source: ReplicaManager.readFromLog, 4.1.0.
//
// Differs from Kafka: a read continues across segments, and never ends inside a batch. So one
// fetch can show a lesson's whole log, and saved scripts expect those records. Prepare follows
// Kafka.
func (b *Broker) Read(f *Fetch, buf []byte) []byte {
	start := len(buf)
	for i := range f.Entries {
		e, from := &f.Entries[i], len(buf)
		p, log := b.begin(f, e)
		if e.Err == nil && !p.unpublished(log, e.Offset) {
			buf, e.Err = f.readEntry(buf, e, log, from-start)
		}
		if f.ReadCommitted && len(buf) > from {
			e.Aborted, e.Err = p.Log.Aborted(e.Offset, endOf(buf[from:]))
		}
		if e.Err != nil {
			buf = buf[:from]
			continue
		}
		e.Records = buf[from:]
		e.setOffsets(p)
	}
	return buf
}

// readEntry appends one partition's batches to buf, from the batch that holds
// e.Offset on. It copies whole batches, and decodes no record. used is the
// number of bytes that the fetch's earlier partitions have taken.
func (f *Fetch) readEntry(buf []byte, e *FetchEntry, log partition.View,
	used int) ([]byte, error) {
	limit := min(e.MaxBytes, f.MaxBytes-used)
	// The first batch of a response may exceed the limit. Otherwise a consumer
	// could never get past a large batch.
	atLeastOneBatch := used == 0
	return log.Fetch(buf, e.Offset, limit, atLeastOneBatch)
}

// endOf returns the offset that follows some whole batches.
func endOf(batches batch.Batch) (end int64) {
	for ; len(batches) > 0; batches = batches[batches.Size():] {
		end = batches.LastOffset() + 1
	}
	return end
}

func (e *FetchEntry) setOffsets(p *Partition) {
	e.LogStart, e.HighWatermark = p.Log.Start(), p.Log.HighWatermark()
	e.LastStable = min(p.Log.LastStableOffset(), e.HighWatermark) // both may have moved in between
}

// begin clears an entry's outcome, and returns its partition and the part of that which the fetch
// may read. It sets e.Err if there is none.
func (b *Broker) begin(f *Fetch, e *FetchEntry) (p *Partition, log partition.View) {
	e.Records, e.Aborted, e.LogStart, e.HighWatermark, e.LastStable = nil, nil, -1, -1, -1
	e.Rest, e.TooLarge, e.Diverged = Remainder{}, false, nil
	if p, e.Err = b.find(e.Partition); e.Err == nil {
		log, e.Err = p.Log.View(f.ReadCommitted), p.replica.CheckFetch(e.LeaderEpoch)
	}
	if e.Err == nil && f.FromReplica {
		e.Err = unknownReplica(e.LeaderEpoch)
	}
	return p, log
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

// unpublished reports whether an offset is in the log, but not readable yet. That is not an error.
func (p *Partition) unpublished(log partition.View, offset int64) bool {
	return offset > log.End && offset <= p.Log.LogEnd()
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

// Await parks a fetch, and calls done when it is time to Read it: before Await
// returns, or from a later Poll. That may be on a producer's goroutine, so done
// must not block. cancel ends the wait without calling done.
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
}

func (e *FetchEntry) locate(bases []int64) {
	for _, base := range bases {
		if base <= e.Offset {
			e.segment = base
		}
	}
}

// ready reports whether a fetch can be answered before its time is up. That is
// so if MinBytes are available, or a partition has an error, or an offset is
// above the readable end or in an older segment than that end. An offset at the
// log end belongs to the segment that was active when the wait began.
func (f *Fetch) ready(partitions []*Partition) bool {
	missing := int64(min(f.MinBytes, f.MaxBytes))
	for i, p := range partitions {
		e := &f.Entries[i]
		if p == nil || missing <= 0 ||
			p.replica.CheckFetch(e.LeaderEpoch) != nil {
			return true
		}
		limit := int64(max(e.MaxBytes, 1))
		log := p.Log.View(f.ReadCommitted)
		available, err := log.Available(e.Offset, limit)
		missing -= available
		if err != nil || missing > 0 && p.rolledSince(e, log.End) {
			return true
		}
	}
	return missing <= 0 || len(f.Entries) == 0
}

// rolledSince reports whether the readable end is in a later segment than the entry's offset.
// Such a reader is not kept waiting: its segment will not grow.
//
// Source: DelayedFetch.tryComplete, 4.1.0.
func (p *Partition) rolledSince(e *FetchEntry, end int64) bool {
	return e.Offset < end && slices.ContainsFunc(p.Log.Segments(), func(base int64) bool {
		return e.segment < base && base <= end
	})
}
