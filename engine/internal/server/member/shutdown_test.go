package member

import "testing"

func TestALeaderKeepsRunningUntilTheControllerLetsItExit(t *testing.T) {
	m := serving()
	expect(t, m.BeginShutdown(), RequestShutdown{Epoch: 5})
	expect(t, m.ShutdownRequested(false, 100),
		ScheduleHeartbeat{600}, ScheduleShutdownTimeout{300_100})
	expect(t, m.BeginShutdown())
	expect(t, m.HeartbeatDue(600),
		ScheduleHeartbeat{2600}, SendHeartbeat{Epoch: 5, WantsShutdown: true})
	expect(t, m.HeartbeatAnswered(false))
	if !m.Stopping() || !m.Serving() {
		t.Errorf("stopping is %t, and serving is %t", m.Stopping(), m.Serving())
	}
	expect(t, m.HeartbeatAnswered(true), Exit{CleanEpoch: 5})
}

func TestABrokerThatLeadsNothingExitsAtOnce(t *testing.T) {
	m := serving()
	m.BeginShutdown()
	expect(t, m.ShutdownRequested(true, 0), Exit{CleanEpoch: 5})
}

func TestAShutdownWithoutTheControllerIsStillClean(t *testing.T) {
	m := serving()
	m.BeginShutdown()
	m.ShutdownRequested(false, 0)
	expect(t, m.ShutdownTimedOut(), Exit{CleanEpoch: 5})
}

func TestAStartingBrokerExitsAtOnceWithTheEpochThatTheControllerHas(t *testing.T) {
	unregistered := New(thirdRun)
	unregistered.BeginShutdown()
	expect(t, unregistered.ShutdownRequested(false, 0), Exit{CleanEpoch: 4})

	unanswered := New(thirdRun)
	unanswered.RegistrationRecorded(5)
	unanswered.BeginShutdown()
	expect(t, unanswered.ShutdownRequested(false, 0), Exit{CleanEpoch: 5})
}
