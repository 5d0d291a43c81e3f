// Package event says what has happened in a simulated cluster, as plain values. An event holds no
// pointer and never changes, so a list of them can be stored and replayed without the cluster.
//
// A broker, a client and a partition go by their names. A message, a batch, a record and a run of a
// consumer have numbers, from 1.
package event

import (
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Event is one thing that has happened.
type Event struct {
	TimeMs    int64
	Broker    string // "" for a client, the network, a coordinator or the controller
	Partition string // as in "orders-0"; "" unless it concerns exactly one

	// What is a type of this package, or a trace.Event of a broker.
	What any

	// Logs has the logs that have changed since they were last listed here. A broker's own events
	// list none, because they come in the middle of a change.
	Logs []LogState
}

// The events of the cluster and its controller.
type (
	// ClusterCreated is the first event. All brokers are down.
	ClusterCreated struct{ Settings meta.Settings }

	// TopicCreated comes before the topic's partitions.
	TopicCreated struct {
		Name      string
		ID        [16]byte
		Settings  meta.Settings
		Overrides []meta.Override // the settings that it has of its own
	}

	// PartitionCreated is a topic's next partition, before any broker opens it.
	PartitionCreated struct {
		Topic    string
		Leader   replica.ID
		ISR      replica.Set
		Replicas []replica.ID // the preferred leader is first
	}

	// Elected is the start of a leader epoch.
	Elected struct {
		Leader  replica.ID
		Epoch   int32
		Offset  int64
		ISR     replica.Set
		Unclean bool
	}

	// ISRChanged is a follower joining the ISR, or leaving it by lag.
	ISRChanged struct{ From, To replica.Set }

	// Paused is the cluster waiting for its driver. It only brings TimeMs and Logs up to date.
	Paused struct{}
)

// The events of a broker's machine.
type (
	// Starting is a broker about to open its logs.
	Starting struct{}

	// Started is a broker that has opened its logs.
	Started struct{}

	// Stopped is a clean stop.
	Stopped struct{}

	// Stopping is the start of a controlled shutdown. The broker runs until Stopped.
	Stopping struct{}

	// Killed is the death of the process. The page cache survives.
	Killed struct{}

	// Wiped is a broker that is down getting an empty disk.
	Wiped struct{}

	// PowerCut is a crash, which the first Keep unsynced bytes of each log survive. It may follow
	// Killed.
	PowerCut struct{ Keep int64 }

	// Isolation is a broker being cut off from the others, or reconnected.
	Isolation struct{ Isolated, FromController bool }
)

// FirstTopic is the topic that exists from the start.
const FirstTopic = "orders"
