package sim

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
	"kaenlog/engine/segment"
)

// This file has what a replica does when it gets a role, or the response to a fetch. The mode
// decides when that happens.

// Known returns a running broker's copy of the partition's metadata, which may be out of date.
func (r *Replica) Known() meta.Leadership { return r.Hosted().Known }

// ApplyRole replaces that copy, and makes the replica the leader or a follower.
//
// Errors: ErrDown; the partition's.
func (r *Replica) ApplyRole(l meta.Leadership) error {
	err := r.run(func(p *broker.Partition) error { return p.ApplyRole(l) })
	if err == nil && r.Partition.IsOffsetsLog() {
		err = r.updateCoordinator()
	}
	return err
}

// ReportFetch reports a follower's request to its leader.
func (r *Replica) ReportFetch(leader *Replica, request replica.Fetch) Sent {
	body := event.ReplicaFetch{Request: request}
	return r.cluster.Request(r.Actor(), leader.Actor(), r.Partition, event.Delivered, body)
}

// ApplyFetch reports the leader's response, and applies it to the follower's log. It returns the
// event for the caller to emit, and whether the follower's offsets or leader epochs have changed.
//
// Errors: only failures of the simulation. If the follower cannot use the response, the event says
// that it is stuck.
func (r *Replica) ApplyFetch(sent Sent, request replica.Fetch,
	res replica.Response) (e event.Replicated, changed bool, _ error) {
	hosted := r.Hosted()
	offsetsBefore := offsetsOf(hosted.Log)
	epochBefore := hosted.Epochs().Latest()

	batches := r.cluster.SplitBatches(res.Records)
	e.ReplicaFetch = event.ReplicaFetch{
		Request:  request,
		Err:      kerr.CodeOf(res.Err),
		Leader:   event.Offsets{Start: res.Start, End: res.End, HighWatermark: res.HighWatermark},
		Batches:  len(batches),
		Diverges: res.Diverges,
		Epoch:    res.Epoch,
		EpochEnd: res.EpochEnd,
	}
	r.cluster.work += fetchWork
	r.cluster.operations += replicaFetchOperations
	sent.Respond(event.Delivered, e.ReplicaFetch)

	err := r.run(func(hosted *broker.Partition) error {
		if err := hosted.Apply(res); err != nil {
			e.Stuck = err.Error()
			e.Cause = stuckCause(err, res)
		}
		return nil
	})
	for _, b := range batches {
		if b.HasProducerID() {
			r.markChanged(b.ProducerID())
		}
	}
	e.Offsets = offsetsOf(hosted.Log)
	if e.Offsets != offsetsBefore {
		r.markChanged()
	}
	changed = e.Offsets != offsetsBefore || hosted.Epochs().Latest() != epochBefore
	return e, changed, err
}

func stuckCause(err error, res replica.Response) event.StuckCause {
	switch {
	case errors.Is(err, segment.ErrOffsetOrder):
		return event.Overlap
	case errors.Is(err, segment.ErrTornTail):
		return event.TornTail
	case err == res.Err:
		return event.LeaderRefused
	}
	return event.OtherCause
}
