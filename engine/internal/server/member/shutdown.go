package member

const (
	// handoverMs is how long a former leader keeps running, so that it can point its clients to the
	// new leaders.
	handoverMs = 500

	// shutdownTimeoutMs is how long a controlled shutdown waits for the controller.
	//
	// Source: KafkaBroker.shutdown, 4.1.0.
	shutdownTimeoutMs = 300_000
)

// Stopping reports whether the broker is in a controlled shutdown.
func (m *Member) Stopping() bool { return m.stopping }

// BeginShutdown starts a controlled shutdown, unless one is under way. From now on, each heartbeat
// asks the controller to move the broker's partitions to other leaders.
func (m *Member) BeginShutdown() []Action {
	if m.stopping {
		return nil
	}
	m.stopping = true
	return []Action{RequestShutdown{Epoch: m.epoch}}
}

// ShutdownRequested takes the outcome of RequestShutdown. Without a response, mayExit is false.
//
// Differs from Kafka: a broker that is still starting stops cleanly too, where Kafka's just dies.
func (m *Member) ShutdownRequested(mayExit bool, nowMs int64) []Action {
	if mayExit || !m.serving {
		return m.exit()
	}
	return []Action{
		ScheduleHeartbeat{AtMs: nowMs + min(handoverMs, m.cfg.HeartbeatMs)},
		ScheduleShutdownTimeout{AtMs: nowMs + shutdownTimeoutMs},
	}
}

// ShutdownTimedOut ends a controlled shutdown without the controller's consent.
func (m *Member) ShutdownTimedOut() []Action { return m.exit() }

func (m *Member) exit() []Action {
	return []Action{Exit{CleanEpoch: max(m.epoch, m.cleanEpoch)}}
}
