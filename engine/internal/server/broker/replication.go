package broker

import (
	"math"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// ApplyRole makes the replica the leader or a follower, as the metadata says. The driver calls it
// after a start, and for each new leader epoch.
//
// Errors: the file system's.
func (p *Partition) ApplyRole() error {
	if !p.broker.replicates() {
		return nil
	}
	defer p.committed()
	if p.Leader == p.broker.cfg.ID {
		return p.replica.Lead(p.Epoch, p.ISR)
	}
	return p.replica.Follow(p.Epoch)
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

// Apply acts on the leader's response: see replica.Replica.Apply.
func (p *Partition) Apply(res replica.Response) error { return p.replica.Apply(res) }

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

// CommitISR writes the ISR that a leader has proposed to the metadata, as the controller does.
func (p *Partition) CommitISR() {
	if p.broker.replicates() {
		p.ISR = p.replica.CommitISR()
	}
}

// advance raises the high watermark to what the leader and all in-sync followers have. A broker
// that replicates saves it before any client learns of it.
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
	if replicates {
		return p.replica.Save()
	}
	return nil
}
