package sim

import (
	"kaenlog/engine/segment"
	"kaenlog/engine/trace"
)

// The Extra events of nodes and partitions. Event says whose they are.
type (
	// PartitionCreated is a partition being added to the metadata, before any broker opens it.
	PartitionCreated struct{}

	// Starting is a broker about to open its logs.
	Starting struct{}

	// Started is a broker that has opened its logs.
	Started struct{}

	// Stopped is a clean stop.
	Stopped struct{}

	// PowerCut is a crash. The segments are already as the disk has them.
	PowerCut struct{}

	// Damaged is Replica.Damage having changed the last segment.
	Damaged struct{}

	// Isolation is a node being cut off from the other brokers, or reconnected.
	Isolation struct{ Isolated bool }

	// LookedUp is Replica.Lookup having found a batch.
	LookedUp struct {
		Offset int64
		segment.Lookup
	}
)

// The Extra events of clients and their requests.
type (
	// ClientStarted is a producer about to send its first request.
	ClientStarted struct {
		Actor      Actor
		Idempotent bool
		Transactor *Transactor // nil without a transactional id
	}

	// Parked is a broker or the coordinator keeping a request waiting.
	Parked struct{ Request *Message }

	// TimedOut is a producer having had no response for request.timeout.ms. It does not retry.
	TimedOut struct{ MessageID int }
)

// Type implements trace.Event.
func (PartitionCreated) Type() string { return "partition-created" }

// Fields implements trace.Event.
func (PartitionCreated) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (Starting) Type() string { return "starting" }

// Fields implements trace.Event.
func (Starting) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (Started) Type() string { return "started" }

// Fields implements trace.Event.
func (Started) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (Stopped) Type() string { return "stopped" }

// Fields implements trace.Event.
func (Stopped) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (PowerCut) Type() string { return "power-cut" }

// Fields implements trace.Event.
func (PowerCut) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (Damaged) Type() string { return "damaged" }

// Fields implements trace.Event.
func (Damaged) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (Isolation) Type() string { return "isolation" }

// Fields implements trace.Event.
func (e Isolation) Fields() []trace.Field { return Fields("isolated", e.Isolated) }

// Type implements trace.Event.
func (LookedUp) Type() string { return "looked-up" }

// Fields implements trace.Event.
func (LookedUp) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (ClientStarted) Type() string { return "client-started" }

// Fields implements trace.Event.
func (ClientStarted) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (Parked) Type() string { return "parked" }

// Fields implements trace.Event.
func (Parked) Fields() []trace.Field { return nil }

// Type implements trace.Event.
func (TimedOut) Type() string { return "timed-out" }

// Fields implements trace.Event.
func (TimedOut) Fields() []trace.Field { return nil }
