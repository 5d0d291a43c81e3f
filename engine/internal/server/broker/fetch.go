package broker

import (
	"slices"

	"kaenlog/engine/internal/format/request"
)

// Fetch is a consumer's request, and after Read its result.
type Fetch struct {
	MinBytes, MaxBytes int
	FromReplica        bool // it claims to be a follower's, but those do not come this way
	Entries            []FetchEntry
}

// FetchEntry is the part of a Fetch for one partition.
type FetchEntry struct {
	request.Partition
	Offset      int64
	MaxBytes    int
	LeaderEpoch int32 // as the client knows it; checked only if the partition has a Leadership

	// The outcome, set by Read. After an error both offsets are -1.
	Err                     error
	Records                 []byte // whole batches, from the one that holds Offset
	LogStart, HighWatermark int64

	segment int64 // the base of the segment that Offset was in when the wait began
	located bool  // segment is set
}

// Read answers a fetch with what is below the high watermarks now, in the order of its entries.
// The first batch that it finds ignores both size limits, so that a consumer always advances. The
// records are appended to buf, which Read returns for reuse.
//
// Source: ReplicaManager.readFromLog, 4.1.0.
//
// Differs from Kafka: a read continues across segments, and never ends inside a batch.
func (b *Broker) Read(f *Fetch, buf []byte) []byte {
	start := len(buf)
	for i := range f.Entries {
		e, from := &f.Entries[i], len(buf)
		e.Records, e.LogStart, e.HighWatermark = nil, -1, -1
		var h *hosted
		if h, e.Err = b.find(e.Partition); e.Err == nil {
			e.Err = h.checkFetch(e.LeaderEpoch)
		}
		if e.Err == nil && f.FromReplica {
			e.Err = unknownReplica(e.LeaderEpoch)
		}
		if e.Err == nil && !h.unpublished(e.Offset) {
			//lesson:begin fetch-limit
			used := from - start // by the earlier partitions
			limit := min(e.MaxBytes, f.MaxBytes-used)
			minOne := used == 0 // return one batch, whatever its size
			buf, e.Err = h.Fetch(buf, e.Offset, limit, minOne)
			//lesson:end fetch-limit
		}
		if e.Err == nil {
			e.Records, e.LogStart, e.HighWatermark = buf[from:], h.Start(), h.HighWatermark()
		}
	}
	return buf
}

// unpublished reports whether an offset is in the log, but not readable yet. That is not an error.
func (h *hosted) unpublished(offset int64) bool {
	return offset > h.HighWatermark() && offset <= h.LogEnd()
}

// parked is a fetch that waits for data.
//
// Source: DelayedFetch, 4.1.0.
type parked struct {
	*Fetch
	partitions []*hosted // by entry; nil for an unknown one
	changed    func()
}

// Ready reports whether a fetch can be answered before its time is up: MinBytes are available, or a
// partition has an error, or an offset is above the high watermark or in an older segment than it.
// An offset at the log end belongs to the segment that is active at the fetch's first check.
func (b *Broker) Ready(f *Fetch) bool { return b.resolve(f).satisfied() }

func (b *Broker) resolve(f *Fetch) *parked {
	p := &parked{Fetch: f, partitions: make([]*hosted, len(f.Entries))}
	for i, e := range f.Entries {
		if p.partitions[i], _ = b.find(e.Partition); p.partitions[i] != nil && !e.located {
			f.Entries[i].locate(p.partitions[i].Segments())
		}
	}
	return p
}

func (e *FetchEntry) locate(bases []int64) {
	for _, base := range bases {
		if base <= e.Offset {
			e.segment, e.located = base, true
		}
	}
}

// Park returns nil if a fetch is Ready. Otherwise it calls changed whenever one of the high
// watermarks moves, until cancel is called. The driver then parks the fetch again, or calls Read if
// its time is up.
//
// changed runs on a producer's goroutine, so it must not block or call the broker.
func (b *Broker) Park(f *Fetch, changed func()) (cancel func()) {
	p := b.resolve(f)
	p.changed = changed
	b.fetchMu.Lock()
	b.parked = append(b.parked, p) // before the check, so that no append is missed
	b.fetchMu.Unlock()
	cancel = func() {
		b.fetchMu.Lock()
		defer b.fetchMu.Unlock()
		b.parked = slices.DeleteFunc(b.parked, func(other *parked) bool { return other == p })
	}
	if p.satisfied() {
		cancel()
		return nil
	}
	return cancel
}

// wake notifies the parked fetches of h that its high watermark has moved.
func (b *Broker) wake(h *hosted) {
	b.fetchMu.Lock()
	defer b.fetchMu.Unlock()
	for _, p := range b.parked {
		if slices.Contains(p.partitions, h) {
			p.changed()
		}
	}
}

func (p *parked) satisfied() bool {
	//lesson:begin fetch-ready
	missing := int64(min(p.MinBytes, p.MaxBytes))
	for i, h := range p.partitions {
		e := &p.Entries[i]
		if h == nil || missing <= 0 ||
			h.checkFetch(e.LeaderEpoch) != nil {
			return true
		}
		limit := int64(max(e.MaxBytes, 1))
		available, err := h.Available(e.Offset, limit)
		missing -= available
		if err != nil || missing > 0 && h.rolledSince(e) {
			return true
		}
	}
	return missing <= 0 || len(p.Entries) == 0
	//lesson:end fetch-ready
}

// rolledSince reports whether the high watermark is in a later segment than the entry's offset.
// Such a reader is not kept waiting: its segment will not grow.
//
// Source: DelayedFetch.tryComplete, 4.1.0.
func (h *hosted) rolledSince(e *FetchEntry) bool {
	end := h.HighWatermark()
	return e.Offset < end && slices.ContainsFunc(h.Segments(), func(base int64) bool {
		return e.segment < base && base <= end
	})
}
