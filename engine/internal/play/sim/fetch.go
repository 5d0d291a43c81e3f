package sim

import (
	"kaenlog/engine/batch"
	"kaenlog/engine/internal/play/isolation"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
)

// Fetch is a consumer's request, and once it is Done its result.
type Fetch struct {
	Consumer           string // its name in messages
	Partition          *meta.Partition
	Offset             int64
	MinBytes, MaxBytes int
	MaxWaitMs          int64
	ReadCommitted      bool

	Node       *Node // the leader at the time
	State      State
	DeadlineMs int64
	TimedOut   bool
	Err        error
	Batches    []batch.Batch
	Offsets    Offsets // of the broker when it answered
	LastStable int64
	Dropped    []bool // for each of Batches: it is aborted, and the consumer drops it; may be nil

	sent    *Message
	broker  *broker.Broker // the run that received it
	request broker.Fetch
}

// Fetch sends f to its partition's leader. If f is still Pending, Settle completes it.
func (c *Cluster) Fetch(f *Fetch) {
	p, n := f.Partition, c.nodes[f.Partition.Leader]
	f.Node, f.broker, f.DeadlineMs = n, n.broker, c.nowMs+f.MaxWaitMs
	f.sent = c.request(Actor{ConsumerRole, f.Consumer}, n.actor(), p, fateAt(n, false), f)
	if !n.Up() {
		return
	}
	c.work += fetchWork
	f.request = broker.Fetch{MinBytes: f.MinBytes, MaxBytes: f.MaxBytes, MaxWaitMs: f.MaxWaitMs,
		ReadCommitted: f.ReadCommitted,
		Entries: []broker.FetchEntry{
			{Partition: p.ID(), Offset: f.Offset, MaxBytes: f.MaxBytes, LeaderEpoch: p.Epoch}}}
	n.broker.Await(&f.request, func() {
		if f.State != Pending {
			c.answer(f)
		} else if n.fetches[f] { // unless the power has failed during this Poll
			delete(n.fetches, f)
			c.endedFetches = append(c.endedFetches, f)
		}
	})
	if f.State != Done {
		f.State, n.fetches[f] = Pending, true
		c.waitingFetches++
		c.emitExtra(n, p, Parked{f.sent})
	}
}

// answer ends a fetch that waits no longer: the broker reads its log, unless it has gone down or
// the cluster has exceeded a limit.
func (c *Cluster) answer(f *Fetch) {
	waited := f.State == Pending
	if f.broker != f.Node.broker || waited && c.exhausted() {
		f.State = Lost
		return
	}
	data := f.broker.Read(&f.request, nil)
	if f.Batches = c.split(data); waited {
		c.operations += int64(len(data)) / waitedBytes
	}
	if len(f.Batches) > 0 { // the consumer skips the records before its offset
		c.operations += min(max(f.Offset-f.Batches[0].BaseOffset(), 0), int64(f.Batches[0].Count()))
	}
	entry := &f.request.Entries[0]
	f.State, f.TimedOut, f.Err, f.LastStable = Done, f.request.TimedOut, entry.Err, entry.LastStable
	if len(entry.Aborted) > 0 {
		f.Dropped = isolation.Dropped(f.Batches, entry.Aborted)
	}
	f.Offsets, _ = f.Node.Replica(f.Partition).Offsets() // cannot fail while it is up
	c.respond(f.sent, f.Partition, Delivered)
}

// split returns the batches that were read from a log.
func (c *Cluster) split(data []byte) (batches []batch.Batch) {
	c.work += int64(len(data))
	for len(data) > 0 {
		size := batch.Batch(data).Size()
		batches, data = append(batches, data[:size]), data[size:]
	}
	c.operations += batchOperations * int64(len(batches))
	return batches
}
