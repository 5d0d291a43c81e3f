package sim

import (
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/consumer/isolation"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
)

// Fetch is a consumer's request, and once it is Done its result.
type Fetch struct {
	event.Fetch

	leader  *Replica // at the time
	sent    Sent
	broker  *broker.Broker // the run that received it
	request broker.Fetch
}

// Fetch reads from a partition's leader directly, without a client's connections or any latency.
// If it is still Pending, Poll completes it.
func (c *Cluster) Fetch(p *meta.Partition, request event.Fetch) *Fetch {
	n := c.nodes[p.Leader]
	f := &Fetch{Fetch: request, leader: n.Replica(p), broker: n.broker}
	f.Broker, f.Partition, f.DeadlineMs = n.Name, p.Name(), c.nowMs+f.MaxWaitMs
	from := event.Actor{Role: event.ConsumerRole, Name: f.Consumer}
	f.sent = c.Request(from, n.Actor(), p, n.ArrivalFate(), f.Fetch)
	if !n.Up() {
		return f
	}
	c.work += fetchWork
	f.request = broker.Fetch{MinBytes: f.MinBytes, MaxBytes: f.MaxBytes, MaxWaitMs: f.MaxWaitMs,
		ReadCommitted: f.ReadCommitted,
		Entries: []broker.FetchEntry{
			{Partition: p.ID(), Offset: f.Offset, MaxBytes: f.MaxBytes, LeaderEpoch: p.Epoch}}}
	n.broker.Await(&f.request, func() {
		if f.State != event.Pending {
			c.answer(f)
		} else if n.fetches[f] { // unless the power has failed during this Poll
			delete(n.fetches, f)
			c.endedFetches = append(c.endedFetches, f)
		}
	})
	if f.State != event.Done {
		f.State, n.fetches[f] = event.Pending, true
		c.waitingFetches++
		f.sent.Park()
	}
	return f
}

// HasEndedFetches reports whether the next Poll will answer a Fetch that has waited.
func (c *Cluster) HasEndedFetches() bool { return c.endedFetches != nil }

// answerEndedFetches answers the fetches that wait no longer, oldest first.
func (c *Cluster) answerEndedFetches() {
	slices.SortFunc(c.endedFetches, func(a, b *Fetch) int { return a.sent.ID - b.sent.ID })
	for _, f := range c.endedFetches {
		c.answer(f)
		f.leader.Emit(event.FetchEnded{Fetch: f.Fetch})
	}
	c.waitingFetches -= int64(len(c.endedFetches))
	c.endedFetches = nil
}

// answer ends a fetch that waits no longer: the broker reads its log, unless it has gone down or
// the cluster has exceeded a limit.
func (c *Cluster) answer(f *Fetch) {
	waited := f.State == event.Pending
	if f.broker != f.leader.broker || waited && c.Exhausted() {
		f.State = event.Lost
		return
	}
	data := f.broker.Read(&f.request, nil)
	f.Batches = c.SplitBatches(data)
	if waited {
		c.operations += int64(len(data)) / waitedBytes
	}
	if len(f.Batches) > 0 { // the consumer skips the records before its offset
		c.operations += min(max(f.Offset-f.Batches[0].BaseOffset(), 0), int64(f.Batches[0].Count()))
	}
	entry := &f.request.Entries[0]
	f.State, f.TimedOut = event.Done, f.request.TimedOut
	f.Failure, f.LastStable = event.FailureOf(entry.Err), entry.LastStable
	if len(entry.Aborted) > 0 {
		f.Dropped = isolation.Dropped(f.Batches, entry.Aborted)
	}
	f.Offsets, _ = f.leader.Offsets() // cannot fail while it is up
	f.sent.Respond(event.Delivered, f.Fetch)
}

// SplitBatches returns the batches that were read from a log.
func (c *Cluster) SplitBatches(data []byte) (batches []batch.Batch) {
	c.work += int64(len(data))
	for len(data) > 0 {
		size := batch.Batch(data).Size()
		batches, data = append(batches, data[:size]), data[size:]
	}
	c.operations += batchOperations * int64(len(batches))
	return batches
}
