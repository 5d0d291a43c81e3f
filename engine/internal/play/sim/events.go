package sim

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
)

// Event is an event, and where it happened.
type Event struct {
	trace.Event
	Node      *Node           // nil for a client, the network or the controller
	Partition *meta.Partition // nil unless it concerns one partition

	// Extra marks a Message and the events in extra.go. They are not part of the released traces.
	Extra bool
}

// Fields builds the fields of an event from names and values in turn.
func Fields(pairs ...any) (fields []trace.Field) {
	for i := 0; i < len(pairs); i += 2 {
		fields = append(fields, trace.Field{Name: pairs[i].(string), Value: pairs[i+1]})
	}
	return fields
}

// Elected is the start of a leader epoch.
type Elected struct {
	Leader  *Node
	Epoch   int32
	Offset  int64
	ISR     replica.Set
	Unclean bool
}

// Type implements trace.Event.
func (Elected) Type() string { return "elected" }

// Fields implements trace.Event.
func (e Elected) Fields() []trace.Field {
	return Fields("leader", e.Leader.Name, "leaderEpoch", int64(e.Epoch), "offset", e.Offset,
		"isr", e.ISR.Names(), "unclean", e.Unclean)
}

// ISRChanged is a follower joining the ISR, or leaving it by lag.
type ISRChanged struct{ From, To replica.Set }

// Type implements trace.Event.
func (ISRChanged) Type() string { return "isr-changed" }

// Fields implements trace.Event.
func (e ISRChanged) Fields() []trace.Field {
	return Fields("from", e.From.Names(), "to", e.To.Names())
}

// Fetched is a follower's fetch. It follows the events of applying the response.
type Fetched struct {
	Partition *meta.Partition
	Request   replica.Fetch
	Response  replica.Response // without its records
	Batches   int              // in the response
	Err       error            // why the follower could not apply it
	Offsets   Offsets          // the follower's, afterwards
	Changed   bool             // either side has learned something
}

// IsNews is false for the fetches with which a follower finds that it is up to date.
func (e *Fetched) IsNews() bool { return e.Changed || e.Err != nil }

// Type implements trace.Event.
func (*Fetched) Type() string { return "replica-fetched" }

// Fields implements trace.Event.
func (e *Fetched) Fields() []trace.Field {
	return Fields("follower", e.Request.From.String(), "offset", e.Request.Offset,
		"lastEpoch", int64(e.Request.LastEpoch), "batches", int64(e.Batches),
		"highWatermark", e.Offsets.HighWatermark)
}

// ProduceEnded is a Produce request that was Pending, and is now Done or Lost.
type ProduceEnded struct{ Request *Request }

// Type implements trace.Event.
func (ProduceEnded) Type() string { return "produce-ended" }

// Fields implements trace.Event.
func (e ProduceEnded) Fields() []trace.Field {
	return Fields("correlationId", int64(e.Request.CorrelationID))
}

// FetchEnded is the same for a consumer's fetch.
type FetchEnded struct{ Fetch *Fetch }

// Type implements trace.Event.
func (FetchEnded) Type() string { return "fetch-ended" }

// Fields implements trace.Event.
func (e FetchEnded) Fields() []trace.Field { return Fields("offset", e.Fetch.Offset) }
