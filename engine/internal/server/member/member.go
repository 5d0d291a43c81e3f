// Package member is one run of a broker as a member of its cluster, written as a state machine. It
// registers with the controller and sends heartbeats (this file), proposes ISR changes (isr.go) and
// shuts down in a controlled way (shutdown.go). tasks.go lists its background tasks.
//
// It has no clock, network or disk. Its driver calls a method for each thing that happens, and
// carries out the Actions that the method returns, in their order.
//
// Concurrency: one goroutine at a time.
//
// Source: BrokerLifecycleManager, 4.1.0.
package member

import (
	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// Config describes one run of a broker.
type Config struct {
	ID          replica.ID
	Incarnation int   // differs for each run of the broker
	CleanEpoch  int64 // from the last run's Exit, or 0 if that run did not stop cleanly
	HeartbeatMs int64 // broker.heartbeat.interval.ms
}

// Member is the state of one run. Its driver calls HeartbeatDue first.
type Member struct {
	cfg        Config
	epoch      int64 // the broker epoch, or 0 until the broker knows that it is registered
	cleanEpoch int64 // the broker epoch that a clean stop would save
	wasRefused bool  // the controller has refused a registration
	serving    bool
	stopping   bool
	image      *controller.Image // the latest metadata that has arrived

	followerEpochs [meta.MaxScenarioBrokers]int64 // the broker epoch in each follower's last fetch
	proposals      map[*meta.Partition]*Proposal
}

// New returns a member that has not registered, and knows no metadata.
func New(cfg Config) *Member {
	return &Member{
		cfg:        cfg,
		cleanEpoch: cfg.CleanEpoch,
		image:      &controller.Image{},
		proposals:  map[*meta.Partition]*Proposal{},
	}
}

// Epoch returns the broker epoch, or 0 until the broker knows that it is registered.
func (m *Member) Epoch() int64 { return m.epoch }

// Serving reports whether the broker accepts connections. It starts to when the controller first
// unfences it, and continues even if it is fenced again.
func (m *Member) Serving() bool { return m.serving }

// HeartbeatDue sends a heartbeat or, if the broker is not registered yet, a registration.
//
// Differs from Kafka: a broker that cannot register keeps trying. There it exits after a minute.
func (m *Member) HeartbeatDue(nowMs int64) []Action {
	next := ScheduleHeartbeat{AtMs: nowMs + m.cfg.HeartbeatMs}
	if m.epoch == 0 {
		return []Action{next, SendRegistration{Incarnation: m.cfg.Incarnation, CleanEpoch: m.cleanEpoch}}
	}
	return []Action{next, SendHeartbeat{Epoch: m.epoch, WantsShutdown: m.stopping}}
}

// HeartbeatAnswered takes the controller's response to a heartbeat.
func (m *Member) HeartbeatAnswered(mayExit bool) []Action {
	if mayExit {
		return m.exit()
	}
	return nil
}

// RegistrationRecorded takes the new broker epoch at the moment when the controller assigns it. If
// the broker stops cleanly before the response arrives, its next run still counts as clean.
func (m *Member) RegistrationRecorded(epoch int64) { m.cleanEpoch = epoch }

// RegistrationAccepted takes the controller's response. The broker sends its first heartbeat at
// once, because it stays fenced until then.
func (m *Member) RegistrationAccepted(epoch, nowMs int64) []Action {
	m.epoch = epoch
	return m.HeartbeatDue(nowMs)
}

// RegistrationRefused takes the response of a controller for which the session of the broker's last
// run has not expired. The broker tries again when its next heartbeat is due.
func (m *Member) RegistrationRefused() []Action {
	if m.wasRefused {
		return nil
	}
	m.wasRefused = true
	return []Action{ReportRefusal{}}
}

// IsBehind reports whether an image is newer than the broker's metadata.
func (m *Member) IsBehind(image *controller.Image) bool { return m.image.Version < image.Version }

// MetadataArrived takes an image from the controller. The broker ignores an old one, and one that
// does not include the registration of this run yet.
func (m *Member) MetadataArrived(image *controller.Image) []Action {
	self := image.Brokers[m.cfg.ID]
	if !m.IsBehind(image) || self.Incarnation != m.cfg.Incarnation {
		return nil
	}
	m.image = image
	m.epoch = self.Epoch
	if !self.Fenced {
		m.serving = true
	}
	m.dropDecidedProposals()
	return []Action{UpdateRoles{image: image}}
}

// BelievesFenced reports whether another broker is fenced, according to the metadata of this one,
// which must be Serving.
func (m *Member) BelievesFenced(id replica.ID) bool { return m.image.Brokers[id].Fenced }
