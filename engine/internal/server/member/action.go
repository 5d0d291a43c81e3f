package member

import (
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
)

// Action is something that a Member asks its driver to do. It has one of the types in this file.
type Action any

// ScheduleHeartbeat asks for a call of HeartbeatDue at a time, in place of any that is scheduled.
type ScheduleHeartbeat struct{ AtMs int64 }

// SendRegistration is a request for controller.Controller.Register. If a response arrives, it goes
// to RegistrationAccepted or RegistrationRefused.
type SendRegistration struct {
	Incarnation int
	CleanEpoch  int64
}

// ReportRefusal says that the controller has refused to register this run, for the first time.
type ReportRefusal struct{}

// SendHeartbeat is a request for controller.Controller.Heartbeat. If a response arrives, it goes to
// HeartbeatAnswered.
type SendHeartbeat struct {
	Epoch         int64
	WantsShutdown bool
}

// UpdateRoles asks the driver to apply new metadata to the broker's replicas.
type UpdateRoles struct{ image *controller.Image }

// RoleOf returns a partition's metadata, and whether it is newer than what its replica knows.
func (u UpdateRoles) RoleOf(p *meta.Partition, known meta.Leadership) (meta.Leadership, bool) {
	latest, exists := u.image.Partitions[p]
	return latest, exists && latest.PartitionEpoch > known.PartitionEpoch
}

// SettingsOf returns the settings of a partition's topic, and whether they replace the known ones.
func (u UpdateRoles) SettingsOf(p *meta.Partition, known *meta.Settings) (*meta.Settings, bool) {
	latest, exists := u.image.Settings[p]
	return latest, exists && latest != known
}

// SendProposal is a request for controller.Controller.AlterPartition. The driver must later call
// either ProposalAnswered or ProposalLost.
type SendProposal struct{ Proposal *Proposal }

// WithdrawProposal asks the driver to reset a leader to its committed ISR.
type WithdrawProposal struct{ Partition *meta.Partition }

// RequestShutdown is the first heartbeat of a controlled shutdown. The driver must then call
// ShutdownRequested, whether or not the controller has answered.
type RequestShutdown struct{ Epoch int64 }

// ScheduleShutdownTimeout asks for a call of ShutdownTimedOut at a time.
type ScheduleShutdownTimeout struct{ AtMs int64 }

// Exit asks the driver to stop the broker cleanly, and to keep CleanEpoch for the Config of its
// next run. It is a member's last action.
type Exit struct{ CleanEpoch int64 }
