package sim

import (
	"errors"
	"math"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/format/request"
	"kaenlog/engine/internal/server/broker"
)

// The Work of checking one waiting request.
const produceWork, fetchWork = 64, 4 << 10

// Fetch is a consumer's request, and once it is Done its result.
type Fetch struct {
	Offset             int64
	MinBytes, MaxBytes int
	MaxWaitMs          int64

	Node       *Node // the leader at the time
	State      State
	DeadlineMs int64
	TimedOut   bool
	Err        error
	Batches    []batch.Batch
	Offsets    Offsets // of the broker when it answered

	broker  *broker.Broker // the run that received it
	request broker.Fetch
}

// Fetch sends f to the leader: see broker.Broker.Read. If f is still Pending, Settle completes it.
func (c *Cluster) Fetch(f *Fetch) {
	f.Node, f.broker, f.DeadlineMs = c.leader, c.leader.broker, c.nowMs+f.MaxWaitMs
	f.request = broker.Fetch{MinBytes: f.MinBytes, MaxBytes: f.MaxBytes, Entries: []broker.FetchEntry{{
		Partition: request.Partition{Topic: c.cfg.Partition.TopicID},
		Offset:    f.Offset, MaxBytes: f.MaxBytes, LeaderEpoch: c.epoch}}}
	if !c.tryFetch(f) {
		f.State, c.fetches = Pending, append(c.fetches, f)
	}
}

// tryFetch reports whether f has ended.
func (c *Cluster) tryFetch(f *Fetch) bool {
	if f.broker == nil || f.broker != f.Node.broker {
		f.State = Lost
		return true
	}
	c.work += fetchWork
	//lesson:begin fetch-wait
	ready := f.MaxWaitMs == 0 || f.broker.Ready(&f.request)
	if !ready && c.nowMs < f.DeadlineMs {
		return false // it stays parked
	}
	f.Batches = c.split(f.broker.Read(&f.request, nil))
	//lesson:end fetch-wait
	f.State, f.TimedOut, f.Err = Done, !ready, f.request.Entries[0].Err
	f.Offsets, _ = f.Node.Offsets() // cannot fail while it is up
	return true
}

// split returns the batches that were read from a log.
func (c *Cluster) split(data []byte) (batches []batch.Batch) {
	c.work += int64(len(data))
	for len(data) > 0 {
		size := batch.Batch(data).Size()
		batches, data = append(batches, data[:size]), data[size:]
	}
	return batches
}

// Settle lets the brokers act on what has changed: they advance the high watermark, answer the
// requests that need wait no longer, and save their checkpoints. Each such request is an event.
//
// Errors: only failures of the simulation.
func (c *Cluster) Settle() (err error) {
	c.work += produceWork * int64(len(c.produces))
	for _, n := range c.nodes {
		if n.Up() {
			n.broker.Poll()
		}
		if n.Up() && n.replica != nil { // a completed request may have crashed it
			err = errors.Join(err, n.replica.Save())
		}
	}
	c.produces = slices.DeleteFunc(c.produces, func(r *Request) bool {
		if r.State != Pending {
			err = errors.Join(err, r.err)
			c.emit(r.Node, ProduceEnded{r})
		}
		return r.State != Pending
	})
	c.fetches = slices.DeleteFunc(c.fetches, func(f *Fetch) bool {
		ended := c.tryFetch(f)
		if ended {
			c.emit(f.Node, FetchEnded{f})
		}
		return ended
	})
	return err
}

// nextDeadline returns when the next waiting request times out, or math.MaxInt64.
func (c *Cluster) nextDeadline() int64 {
	next := int64(math.MaxInt64)
	if c.leader.Up() {
		if ms, ok := c.leader.broker.NextDeadline(); ok {
			next = ms
		}
	}
	for _, f := range c.fetches {
		next = min(next, f.DeadlineMs)
	}
	return next
}
