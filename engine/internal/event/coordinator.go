package event

import (
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// The events of groups that live on the brokers. Their log is not among the cluster's reported
// partitions: these events are all that is said about it.
type (
	// OffsetsLogCreated follows the first topic's partitions, unless there are too few brokers. All
	// replicas are in sync, and the first leads.
	OffsetsLogCreated struct {
		Topic    TopicCreated
		Replicas []replica.ID
	}

	// OffsetsLogChanged is a decision of the controller about that log.
	OffsetsLogChanged struct{ PartitionChanged }

	// CoordinatorLoaded is the Event's broker taking over as the coordinator, with all that its copy
	// of the log has. Other groups and offsets are gone, and no request waits any longer. An earlier
	// coordinator may not know of this, but its changes are no longer reported.
	CoordinatorLoaded struct {
		Groups  []Group
		Offsets []GroupOffsets
	}

	// OffsetsStored is a consumer's commit reaching all in-sync replicas. From then on it counts,
	// even if the consumer has been told that it failed, or has ended.
	OffsetsStored struct {
		GroupOffsets
		Consumer Consumer // zero for the commit of an OffsetsReset
	}

	// CoordinatorFound is a consumer having connected to the broker that it takes for the coordinator.
	CoordinatorFound struct {
		Consumer Consumer
		Broker   string
		First    bool // it has not had a coordinator before
	}

	// CoordinatorLost is a consumer giving up the coordinator that it has found. If neither Why nor
	// Err is set, no heartbeat has been answered for session.timeout.ms.
	CoordinatorLost struct {
		Consumer Consumer
		Broker   string
		Why      Break     // if the connection has ended
		Err      kerr.Code // if a response has had this error
	}

	// CommitBlocked is an application having waited in commitSync for a second, or the end of such a
	// wait.
	CommitBlocked struct {
		Consumer  Consumer
		IsBlocked bool
	}

	// CoordinatorMissing is a consumer's search for the coordinator failing. It keeps trying, without
	// another such event until CoordinatorFound.
	CoordinatorMissing struct {
		Consumer Consumer
		Broker   string    // that was named, and cannot be reached; or ""
		Why      Break     // it cannot be reached
		Err      kerr.Code // of FindCoordinator, if no broker was named
	}

	// CoordinatorStillMissing reports that a later attempt of that search has failed in another way.
	CoordinatorStillMissing struct{ CoordinatorMissing }
)

// GroupOffsets is a group's committed offsets in some partitions.
type GroupOffsets struct {
	Group      string
	Partitions []string
	Offsets    []int64
}

// OffsetsReset is an operator setting a group's offsets. The group may be new.
type OffsetsReset struct {
	GroupOffsets

	// If Err is not None, nothing has changed and there are no Offsets. It is NON_EMPTY_GROUP,
	// COORDINATOR_NOT_AVAILABLE or, for the Event's partition, LEADER_NOT_AVAILABLE.
	Err   kerr.Code
	State group.State // of a group that is not empty
}
