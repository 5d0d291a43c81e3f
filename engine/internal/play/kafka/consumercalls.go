package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has a consumer's requests to a broker. They have no body for the connection to report.
// The consumer reports each partition by itself, when the response has arrived.

// fetchCall is a Fetch request.
type fetchCall struct {
	call
	parts []*fetchPart
}

// fetchPart is one partition of a Fetch request, and then of its response.
type fetchPart struct {
	event.Fetch
	partition *meta.Partition
	hint      leaderAndEpoch // see Broker.leaderHint
}

// newFetchCall returns a request with the MinBytes, MaxWaitMs and ReadCommitted of its first part.
func newFetchCall(parts []*fetchPart) *call {
	c := &fetchCall{parts: parts}
	c.call = call{api: "Fetch", handler: c.handle}
	for _, part := range parts {
		c.topics = append(c.topics, part.partition.Topic.Name)
	}
	return &c.call
}

func (c *fetchCall) handle(at *Broker) error {
	first := c.parts[0]
	req := &broker.Fetch{
		MinBytes:      first.MinBytes,
		MaxBytes:      fetchMaxBytes,
		MaxWaitMs:     first.MaxWaitMs,
		ReadCommitted: first.ReadCommitted,
	}
	var served []*fetchPart // one for each of req.Entries
	for _, part := range c.parts {
		injected := c.injectedError(part.partition.Topic.Name)
		if injected != kerr.None {
			part.State = event.Done
			part.Failure = event.FailureOf(fault.Injected(injected))
			req.MaxWaitMs = 0 // a broker answers at once if any partition has an error
			continue
		}
		served = append(served, part)
		req.Entries = append(req.Entries, broker.FetchEntry{
			Partition:   part.partition.ID(),
			Offset:      part.Offset,
			MaxBytes:    part.MaxBytes,
			LeaderEpoch: part.LeaderEpoch,
		})
	}
	at.Core().Await(req, func() {
		if !c.isBrokerAlive() {
			return
		}
		at.Core().Read(req, nil)
		for i, part := range served {
			part.TimedOut = req.TimedOut
			part.setResult(at, &req.Entries[i])
		}
		c.reply(nil)
	})
	return nil
}

func (f *fetchPart) setResult(at *Broker, entry *broker.FetchEntry) {
	f.State = event.Done
	f.Failure = event.FailureOf(entry.Err)
	f.LastStable = entry.LastStable
	f.Batches = at.cluster.SplitBatches(entry.Records)
	f.hint = at.leaderHint(f.partition, f.Err)
	f.Offsets, _ = at.Replica(f.partition).Offsets() // this cannot fail while the broker is up
}

// isNews reports whether the response has records or an error.
func (f *fetchPart) isNews() bool { return f.Err != kerr.None || f.Batches != nil }

// report emits the messages of the request and the response.
func (f *fetchPart) report(from event.Actor, to *Broker) {
	unanswered := f.Fetch
	unanswered.State = event.Lost
	unanswered.Failure = event.Failure{}
	unanswered.Batches = nil
	sent := to.cluster.Request(from, to.Actor(), f.partition, event.Delivered, unanswered)
	sent.Respond(event.Delivered, f.Fetch)
}

// queryCall is a ListOffsets request, which resets positions, or an OffsetForLeaderEpoch request,
// which validates them.
type queryCall struct {
	call
	parts []*queryPart
}

// queryPart is one partition of a queryCall, and then of its response.
type queryPart struct {
	event.OffsetQuery
	partition  *meta.Partition
	unanswered event.OffsetQuery // a copy from when the request was sent
}

// newQueryCall returns the request for parts that are all resets, or all validations.
func newQueryCall(parts []*queryPart) *call {
	c := &queryCall{parts: parts}
	c.call = call{api: "ListOffsets", handler: c.handle}
	if parts[0].Validates {
		c.api = "OffsetForLeaderEpoch"
	}
	for _, q := range parts {
		q.unanswered = q.OffsetQuery
		c.topics = append(c.topics, q.partition.Topic.Name)
	}
	return &c.call
}

func (c *queryCall) handle(at *Broker) error {
	for _, q := range c.parts {
		q.Err = c.injectedError(q.partition.Topic.Name)
		if q.Err == kerr.None {
			q.lookUp(at.Core())
		}
	}
	c.reply(nil)
	return nil
}

// lookUp writes the broker's answer into the part.
func (q *queryPart) lookUp(b *broker.Broker) {
	if q.Validates {
		var err error
		q.Epoch, q.Offset, err = b.EndOfEpoch(q.partition.ID(), q.Epoch, q.LeaderEpoch)
		q.Err = kerr.CodeOf(err)
		return
	}
	timestampMs := int64(broker.Earliest)
	if q.Latest {
		timestampMs = broker.Latest
	}
	found, err := b.OffsetAt(q.partition.ID(), timestampMs, q.LeaderEpoch, false)
	q.Offset = found.Offset
	q.Err = kerr.CodeOf(err)
}

// report emits the messages of the request and the response.
func (q *queryPart) report(from event.Actor, to *Broker) {
	sent := to.cluster.Request(from, to.Actor(), q.partition, event.Delivered, q.unanswered)
	sent.Respond(event.Delivered, q.OffsetQuery)
}
