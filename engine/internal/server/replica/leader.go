package replica

import (
	"math"

	"kaenlog/engine/segment"
)

// leadership is what a leader knows about the other replicas.
type leadership struct {
	epochStart int64      // the log end offset when this epoch began
	isr        Set        // as the controller has committed it
	proposed   Set        // the change that the controller has not committed yet, or 0
	followers  []progress // by ID; the leader's own entry is not used
}

// progress is a follower's state on the leader.
//
// Source: ReplicaState, 4.1.0.
type progress struct {
	end        int64 // the offset of its last fetch; -1 before the first
	caughtUpMs int64 // when it last had the leader's whole log

	fetchedMs, leaderEnd int64 // the time and the leader's log end at that fetch
}

// longAgo is the caughtUpMs of a replica outside the ISR that has not fetched yet.
const longAgo = math.MinInt64 / 2

// Lead makes the replica the leader of a new epoch. It keeps its log and its high watermark. Unless
// it led the last epoch too, it has to learn from their next fetches where the followers are.
//
// Errors: the file system's.
// Source: Partition.makeLeader and Replica.resetReplicaState, 4.1.0.
func (r *Replica) Lead(epoch int32, isr Set) error {
	end := r.log.LogEnd()
	if err := r.setEpochs(r.epochs.assign(epoch, end)); err != nil {
		return err
	}
	r.epoch = epoch
	r.log.SetLeaderEpoch(epoch)
	followers := make([]progress, r.cfg.Count)
	for id := range ID(r.cfg.Count) {
		p := progress{end: -1, caughtUpMs: longAgo, fetchedMs: longAgo}
		if isr.Has(id) {
			p.caughtUpMs = r.host.NowMs()
		}
		if r.leader != nil {
			p.end, p.fetchedMs, p.leaderEnd = r.leader.followers[id].end, p.caughtUpMs, end
		}
		followers[id] = p
	}
	r.leader = &leadership{epochStart: end, isr: isr, followers: followers}
	return nil
}

// Fetch is a follower's request.
type Fetch struct {
	From        ID
	LeaderEpoch int32 // the current one, as far as the follower knows
	Offset      int64 // the follower's log end
	LastEpoch   int32 // the latest in the follower's cache, or NoEpoch to skip the comparison
}

// Response answers a Fetch.
type Response struct {
	Err                       error
	Start, End, HighWatermark int64 // the leader's, from before it counted this fetch
	Records                   []byte

	// If the follower's log is not a prefix of the leader's: the largest epoch that both may have,
	// and where it ends on the leader.
	Diverges bool
	Epoch    int32
	EpochEnd int64
}

// Serve answers a follower's fetch. A fetch that agrees with the log also acknowledges everything
// below its offset, and may lead to a proposal to add the follower to the ISR.
//
// Source: Partition.fetchRecords and readRecords, 4.1.0.
//
// Differs from Kafka: an error includes the offsets that a follower would ask for next.
func (r *Replica) Serve(f Fetch) Response {
	res := r.Read(f)
	if res.Err == nil && !res.Diverges {
		r.acknowledge(f.From, f.Offset)
	}
	return res
}

// Read answers a follower's fetch with records, or with the offset at which the
// follower must truncate. Unlike Serve, it acknowledges nothing: after a wait,
// the follower may be dead.
func (r *Replica) Read(f Fetch) Response {
	res := Response{Err: r.CheckFetch(f.LeaderEpoch), Start: r.log.Start(),
		End: r.log.LogEnd(), HighWatermark: r.log.HighWatermark()}
	if res.Err == nil && f.LastEpoch != NoEpoch {
		// Where does the epoch of the follower's last batch end in this log?
		res.Epoch, res.EpochEnd = r.epochs.End(f.LastEpoch, res.End)
		if res.Epoch == NoEpoch || f.Offset < res.Start {
			res.Err = segment.ErrOffsetOutOfRange
			return res
		}
		res.Diverges = res.Epoch < f.LastEpoch || res.EpochEnd < f.Offset
	}
	if res.Err != nil || res.Diverges {
		return res
	}
	maxBytes := r.cfg.FetchMaxBytes
	res.Records, res.Err = r.log.FetchUncommitted(nil, f.Offset, maxBytes)
	return res
}

// acknowledge records that a follower has the offsets below end.
//
// Source: Replica.updateFetchStateOrThrow and Partition.maybeExpandIsr, 4.1.0.
func (r *Replica) acknowledge(id ID, end int64) {
	l, now := r.leader, r.host.NowMs()
	p := &l.followers[id]
	switch {
	case end >= r.log.LogEnd():
		p.caughtUpMs = now
	case end >= p.leaderEnd: // under constant writes, a follower is always one fetch behind
		p.caughtUpMs = max(p.caughtUpMs, p.fetchedMs)
	}
	p.end, p.fetchedMs, p.leaderEnd = end, now, r.log.LogEnd()
	if l.proposed == 0 && !l.isr.Has(id) && r.host.Alive(id) &&
		end >= r.log.HighWatermark() && end >= l.epochStart {
		l.proposed = l.isr | Of(id)
	}
}

// FollowerEnd returns a follower's log end offset as the leader knows it, or -1.
func (r *Replica) FollowerEnd(id ID) int64 {
	if r.leader == nil {
		return -1
	}
	return r.leader.followers[id].end
}

// lagsAt returns the time from which a follower is out of sync, unless it catches up before.
//
// Source: ReplicaState.isCaughtUp, 4.1.0.
func (r *Replica) lagsAt(id ID) int64 {
	p := r.leader.followers[id]
	if id == r.host.ID || p.end == r.log.LogEnd() {
		return math.MaxInt64
	}
	return p.caughtUpMs + r.cfg.LagTimeMaxMs + 1
}

// CheckLag proposes to remove the followers that are out of sync from the ISR. It returns when the
// next of the others would be, or math.MaxInt64.
//
// Source: Partition.maybeShrinkIsr, 4.1.0.
func (r *Replica) CheckLag() (nextMs int64) {
	l, inSync := r.leader, r.leader.isr
	nextMs = math.MaxInt64
	for id := range ID(r.cfg.Count) {
		if at := r.lagsAt(id); at <= r.host.NowMs() {
			inSync &^= Of(id)
		} else if l.isr.Has(id) {
			nextMs = min(nextMs, at)
		}
	}
	if l.proposed == 0 && inSync != l.isr {
		l.proposed = inSync
	}
	return nextMs
}

// Proposal returns the ISR that a leader wants the controller to commit, or 0.
func (r *Replica) Proposal() Set {
	if r.leader == nil {
		return 0
	}
	return r.leader.proposed
}

// SetISR tells a leader what the controller has committed. That ends its proposal.
func (r *Replica) SetISR(isr Set) { r.leader.isr, r.leader.proposed = isr, 0 }

// Enough reports whether the replica leads, with at least min.insync.replicas in the ISR.
//
// Source: Partition.isUnderMinIsr and effectiveMinIsr, 4.1.0.
func (r *Replica) Enough() bool {
	return r.leader != nil && r.leader.isr.Len() >= min(r.cfg.MinISR, r.cfg.Count)
}

// End returns the lowest log end offset in the ISR. It also counts the replicas
// that are joining the ISR or are about to, since they could not reach a high
// watermark that kept moving.
//
// Source: Partition.maybeIncrementLeaderHW, 4.1.0.
func (r *Replica) End() int64 {
	if !r.Enough() {
		return 0 // the high watermark stays where it is
	}
	l, end := r.leader, r.log.LogEnd()
	for id := range ID(r.cfg.Count) {
		mayJoin := r.host.Alive(id) && r.lagsAt(id) > r.host.NowMs()
		inISR := (l.isr | l.proposed).Has(id)
		if id != r.host.ID && (inISR || mayJoin) {
			end = min(end, l.followers[id].end)
		}
	}
	return end
}
