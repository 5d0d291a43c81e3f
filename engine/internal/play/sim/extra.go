package sim

import "kaenlog/engine/trace"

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
