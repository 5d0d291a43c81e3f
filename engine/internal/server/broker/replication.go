package broker

import (
	"math"

	"kaenlog/engine/internal/server/delay"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// ApplyRole updates the broker's copy of the partition's metadata, and makes the replica the leader
// or a follower as that says. The driver calls it after a start, and for each change.
//
// Errors: the file system's.
func (p *Partition) ApplyRole(l meta.Leadership) error {
	isNewEpoch, leads := l.Epoch != p.Known.Epoch, l.Leader == p.broker.cfg.ID
	if p.Known = l; !p.broker.replicates() {
		return nil
	}
	defer p.committed()
	var err error
	switch {
	case isNewEpoch && leads:
		err = p.replica.Lead(l.Epoch, l.ISR)
	case isNewEpoch:
		err = p.replica.Follow(l.Epoch)
	case leads:
		p.replica.SetISR(l.ISR)
	}
	if err == nil && isNewEpoch && p.IsOffsetsLog() {
		err = p.changeCoordinator(leads)
	}
	return err
}

// NextFetch returns the request that this follower sends to its leader next.
func (p *Partition) NextFetch() replica.Fetch { return p.replica.NextFetch() }

// ServeFollower answers a follower's fetch: see replica.Replica.Serve. It also reports whether the
// leader has learned a new log end offset of that follower.
func (p *Partition) ServeFollower(f replica.Fetch) (res replica.Response, progress bool) {
	before := p.replica.FollowerEnd(f.From)
	res = p.replica.Serve(f)
	return res, p.replica.FollowerEnd(f.From) != before
}

// AwaitFollower is ServeFollower for a fetch that waits for records. It calls done before it
// returns, or from a later Poll. A new high watermark does not end the wait.
//
// Source: DelayedFetch.tryComplete, 4.1.0.
func (p *Partition) AwaitFollower(f replica.Fetch, maxWaitMs int64,
	done func(replica.Response)) (progress bool) {
	res, progress := p.ServeFollower(f)
	if res.Err != nil || res.Diverges || len(res.Records) > 0 {
		done(res)
		return progress
	}
	now := p.broker.cfg.NowMs()
	p.broker.waiting.Add(delay.Request{Keys: []*delay.Key{&p.consumers}, DeadlineMs: now + maxWaitMs,
		Try:  func(bool) bool { return p.Log.LogEnd() > res.End || p.Known.Epoch != f.LeaderEpoch },
		Done: func() { done(p.replica.Read(f)) }}, now)
	return progress
}

// Apply acts on the leader's response: see replica.Replica.Apply.
func (p *Partition) Apply(res replica.Response) error {
	err := p.replica.Apply(res)
	if s := p.Settings(); err == nil && !syncsEachBatch(s) { // or the replica has synced
		err = p.flushByCount(s, p.Log.LogEnd())
	}
	return err
}

// Epochs returns the leader epoch cache.
func (p *Partition) Epochs() replica.Epochs { return p.replica.Epochs() }

// CheckLag has a leader propose to remove the followers that are out of sync. It returns when the
// next of the others would be, or math.MaxInt64.
func (p *Partition) CheckLag() (nextMs int64) {
	if !p.broker.replicates() {
		return math.MaxInt64
	}
	return p.replica.CheckLag()
}

// Proposal returns the ISR that a leader wants the controller to commit, or 0.
func (p *Partition) Proposal() replica.Set { return p.replica.Proposal() }

// WithdrawProposal tells a leader that the controller has refused it.
func (p *Partition) WithdrawProposal() { p.replica.SetISR(p.Known.ISR) }

// Checkpoint saves the high watermark and the log start offset of a broker that replicates.
func (p *Partition) Checkpoint() error { return p.replica.Save() }

// advance raises the high watermark to what the leader and all in-sync followers have.
//
// Differs from Kafka: in step mode, a broker that replicates saves it before any client learns of
// it. In Kafka mode the driver calls Checkpoint every five seconds, so a crash can set it back.
func (p *Partition) advance(s *meta.Settings) error {
	end, replicates := p.Log.FlushedEnd(), p.broker.replicates()
	if !syncsEachBatch(s) {
		end = p.Log.LogEnd()
	}
	if replicates {
		end = min(end, p.replica.End())
	}
	if end > p.Log.HighWatermark() {
		p.Log.AdvanceHighWatermark(end)
		p.committed()
	}
	if replicates && !s.KafkaMode {
		return p.Checkpoint()
	}
	return nil
}
