package event

import (
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// The events of the controller in Kafka mode, and of what brokers hear from it. A heartbeat that
// changes nothing has none.
type (
	// BrokerChanged is the controller changing its mind about the Event's broker. What that means
	// for the partitions follows.
	BrokerChanged struct{ Cause controller.Cause }

	// RegistrationRefused is a restarted broker finding that its old session has not expired. It
	// keeps trying, without further events.
	RegistrationRefused struct{}

	// PartitionChanged is a decision of the controller. It takes the place of Elected and ISRChanged.
	PartitionChanged struct {
		From, To meta.Leadership
		Cause    controller.Cause
		Subject  replica.ID        // the broker that has caused it, or meta.NoLeader
		Source   controller.Source // of the leader, if that is new
	}

	// ElectionRefused is the error of an election that the operator has asked for. Without
	// a partition, the Event is about the offsets log.
	ElectionRefused struct {
		Unclean bool
		Err     kerr.Code
	}

	// Learned is a broker updating its own copy of a partition's metadata, just before it acts on
	// that. One that starts knows nothing.
	Learned struct{ meta.Leadership }

	// ControllerPower is the controller going down, or coming back.
	ControllerPower struct{ Up bool }
)
