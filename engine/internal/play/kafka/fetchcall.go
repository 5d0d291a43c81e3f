package kafka

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// This file has the requests of a consumer's loop to a broker. Their events are per partition.

// fetchMaxBytes is Java's fetch.max.bytes.
const fetchMaxBytes = 50 << 20

// FetchPart is one partition of a Fetch request, and then of its response.
type FetchPart struct {
	event.Fetch
	Of   *meta.Partition
	Hint Leader
}

// NewFetch returns a request that waits as its first part says.
func NewFetch(parts []*FetchPart) *Call {
	call := &Call{API: "Fetch"}
	for _, f := range parts {
		call.Topics = append(call.Topics, f.Of.Topic.Name)
	}
	call.Handle = func(n *Broker) error {
		request := &broker.Fetch{MinBytes: parts[0].MinBytes, MaxBytes: fetchMaxBytes,
			MaxWaitMs: parts[0].MaxWaitMs, ReadCommitted: parts[0].ReadCommitted}
		var served []*FetchPart
		for _, f := range parts {
			if code := call.Injected(f.Of.Topic.Name); code != kerr.None {
				f.State, f.Failure, request.MaxWaitMs = event.Done, event.FailureOf(fault.Injected(code)), 0
				continue
			}
			served = append(served, f)
			request.Entries = append(request.Entries, broker.FetchEntry{Partition: f.Of.ID(),
				Offset: f.Offset, MaxBytes: f.MaxBytes, LeaderEpoch: f.LeaderEpoch})
		}
		n.Core().Await(request, func() {
			if call.Alive() {
				n.Core().Read(request, nil)
				for i, f := range served {
					f.TimedOut = request.TimedOut
					f.fill(n, &request.Entries[i])
				}
				call.Reply(nil)
			}
		})
		return nil
	}
	return call
}

func (f *FetchPart) fill(n *Broker, entry *broker.FetchEntry) {
	f.State, f.Failure, f.LastStable = event.Done, event.FailureOf(entry.Err), entry.LastStable
	f.Batches, f.Hint = n.cluster.SplitBatches(entry.Records), n.LeaderHint(f.Of, f.Err)
	f.Offsets, _ = n.Replica(f.Of).Offsets() // cannot fail while it is up
}

// Report emits the request and the response, once that has arrived.
func (f *FetchPart) Report(from event.Actor, n *Broker) {
	asked := f.Fetch
	asked.State, asked.Failure, asked.Batches = event.Lost, event.Failure{}, nil
	n.cluster.Request(from, n.Actor(), f.Of, event.Delivered, asked).Respond(event.Delivered, f.Fetch)
}

// QueryPart is one partition of a ListOffsets or an OffsetForLeaderEpoch request, and then of its
// response.
type QueryPart struct {
	event.OffsetQuery
	Of *meta.Partition

	asked event.OffsetQuery
}

// NewOffsetQuery returns the request for parts that are all of one kind.
func NewOffsetQuery(parts []*QueryPart) *Call {
	call := &Call{API: "ListOffsets"}
	if parts[0].Validates {
		call.API = "OffsetForLeaderEpoch"
	}
	for _, q := range parts {
		q.asked, call.Topics = q.OffsetQuery, append(call.Topics, q.Of.Topic.Name)
	}
	call.Handle = func(n *Broker) error {
		for _, q := range parts {
			if q.Err = call.Injected(q.Of.Topic.Name); q.Err == kerr.None {
				q.Err = kerr.CodeOf(q.fill(n.Core()))
			}
		}
		call.Reply(nil)
		return nil
	}
	return call
}

func (q *QueryPart) fill(b *broker.Broker) (err error) {
	if q.Validates {
		q.Epoch, q.Offset, err = b.EndOfEpoch(q.Of.ID(), q.Epoch, q.LeaderEpoch)
		return err
	}
	timestampMs := int64(broker.Earliest)
	if q.Latest {
		timestampMs = broker.Latest
	}
	at, err := b.OffsetAt(q.Of.ID(), timestampMs, q.LeaderEpoch, false)
	q.Offset = at.Offset
	return err
}

// Report emits the request and the response, once that has arrived.
func (q *QueryPart) Report(from event.Actor, n *Broker) {
	sent := n.cluster.Request(from, n.Actor(), q.Of, event.Delivered, q.asked)
	sent.Respond(event.Delivered, q.OffsetQuery)
}
