package replica

import (
	"errors"

	"kaenlog/engine/batch"
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
)

// Follow makes the replica a follower of a new epoch. Under the rule from before KIP-101, that
// truncates its log, unless it still needs recovery.
//
// Errors: those of partition.Partition.TruncateTo.
// Source: Partition.makeFollower, 4.1.0.
func (r *Replica) Follow(epoch int32) error {
	r.epoch, r.leader = epoch, nil
	if r.cfg.TruncateToHighWatermark && r.log.TornBytes() == 0 {
		return r.truncate(r.log.HighWatermark(), ToHighWatermark)
	}
	return nil
}

// NextFetch returns the request that the follower sends next.
func (r *Replica) NextFetch() Fetch {
	f := Fetch{From: r.host.ID, LeaderEpoch: r.epoch, Offset: r.log.LogEnd(), LastEpoch: NoEpoch}
	if !r.cfg.TruncateToHighWatermark {
		f.LastEpoch = r.epochs.Latest()
	}
	return f
}

// Apply acts on the leader's response: it truncates, or it appends the batches and adopts the
// leader's high watermark and log start offset.
//
// Errors: the response's, unless the follower can correct it; ErrUnknownEpoch for a batch from a
// later epoch; those of appending. The batches before the error stay.
// Source: AbstractFetcherThread.processFetchRequest and ReplicaFetcherThread.processPartitionData,
// 4.1.0.
func (r *Replica) Apply(res Response) error {
	outOfRange := errors.Is(res.Err, segment.ErrOffsetOutOfRange)
	switch {
	case res.Diverges:
		return r.truncate(r.divergence(res), DivergingEpoch)
	case outOfRange && res.End < r.log.LogEnd():
		return r.truncate(res.End, AheadOfLeader)
	case outOfRange && res.Start > r.log.LogEnd():
		return r.restartAt(res.Start)
	case res.Err != nil:
		return res.Err
	}
	err := r.copyBatches(res.Records)
	if end := r.log.LogEnd(); !r.host.SkipSync && r.log.FlushedEnd() < end {
		err = errors.Join(err, r.log.Flush(end)) // the next fetch acknowledges them
	}
	if err != nil {
		return err
	}
	r.log.SetHighWatermark(res.HighWatermark)
	return r.log.AdvanceLogStart(min(res.Start, r.log.HighWatermark()))
}

// divergence returns the offset below which the follower may agree with the leader. If it does not
// know the leader's epoch, the next fetch compares an older one.
//
// Source: AbstractFetcherThread.getOffsetTruncationState, 4.1.0.
func (r *Replica) divergence(res Response) int64 {
	epoch, end := r.epochs.End(res.Epoch, r.log.LogEnd())
	if epoch == res.Epoch {
		return min(end, res.EpochEnd)
	}
	return end
}

func (r *Replica) copyBatches(data []byte) error {
	for len(data) > 0 {
		b := batch.Batch(data[:batch.Batch(data).Size()])
		data = data[len(b):]
		switch {
		case b.LeaderEpoch() > r.epoch:
			return ErrUnknownEpoch
		case b.BaseOffset() >= r.log.LogEnd():
		case r.log.Start() < r.log.LogEnd(): // the logs differ, and no epoch has shown it
			return segment.ErrOffsetOrder
		default: // an empty log that starts inside the leader's batch
			if err := r.restartAt(b.BaseOffset()); err != nil {
				return err
			}
		}
		if err := r.setEpochs(r.epochs.assign(b.LeaderEpoch(), b.BaseOffset())); err != nil {
			return err
		}
		r.host.Trace.Emit(Copying{b.BaseOffset(), b.LastOffset(), b.LeaderEpoch(), b})
		if err := r.log.AppendCopy(b); err != nil {
			return errors.Join(err, r.setEpochs(r.epochs.below(r.log.LogEnd())))
		}
	}
	return nil
}

// truncate also trims the cache if the log stays as it is: a former leader's last epoch may have no
// records.
func (r *Replica) truncate(offset int64, why Reason) error {
	from := r.log.LogEnd()
	if err := r.log.TruncateTo(offset); err != nil {
		return err
	}
	if r.log.LogEnd() != from || why != ToHighWatermark {
		r.host.Trace.Emit(Truncated{from, r.log.LogEnd(), why})
	}
	epochs := r.epochs.below(r.log.LogEnd())
	if r.log.LogEnd() == r.log.Start() {
		epochs = nil
	}
	return errors.Join(r.setEpochs(epochs), r.Save())
}

// restartAt empties the log of a follower that cannot continue from its log end.
//
// Source: AbstractFetcherThread.fetchOffsetAndTruncate and
// Partition.appendRecordsToFollowerOrFutureReplica, 4.1.0.
func (r *Replica) restartAt(start int64) error {
	from := r.log.LogEnd()
	if err := r.log.ResetTo(start); err != nil {
		return err
	}
	r.host.Trace.Emit(Truncated{from, start, NewStart})
	return errors.Join(r.setEpochs(nil), r.Save())
}

// Reason is why a follower removed records.
type Reason string

// The reasons.
const (
	DivergingEpoch  Reason = "diverging-epoch"
	ToHighWatermark Reason = "high-watermark"
	AheadOfLeader   Reason = "ahead-of-leader"
	NewStart        Reason = "new-start"
)

// Truncated is the event of a follower's log end offset changing other than by an append.
type Truncated struct {
	From, To int64
	Reason   Reason
}

// Type implements trace.Event.
func (Truncated) Type() string { return "replica-truncated" }

// Fields implements trace.Event.
func (e Truncated) Fields() []trace.Field {
	return []trace.Field{{Name: "from", Value: e.From}, {Name: "to", Value: e.To},
		{Name: "reason", Value: string(e.Reason)}}
}

// Copying is the event before a follower writes a batch, as trace.Assigned is on the leader.
type Copying struct {
	Base, Last  int64
	LeaderEpoch int32
	Batch       batch.Batch // its sender may have compacted or lost it since
}

// Type implements trace.Event.
func (Copying) Type() string { return "copying" }

// Fields implements trace.Event.
func (e Copying) Fields() []trace.Field {
	return []trace.Field{{Name: "base", Value: e.Base}, {Name: "last", Value: e.Last},
		{Name: "leaderEpoch", Value: int64(e.LeaderEpoch)}}
}
