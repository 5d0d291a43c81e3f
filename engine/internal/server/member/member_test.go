package member

import (
	"reflect"
	"testing"

	"kaenlog/engine/internal/server/controller"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

const self, follower replica.ID = 0, 1

// thirdRun is a broker whose last run stopped cleanly in broker epoch 4.
var thirdRun = Config{ID: self, Incarnation: 2, CleanEpoch: 4, HeartbeatMs: 2000}

var registered = controller.Broker{Incarnation: 2, Epoch: 5}

func imageOf(version int, brokers ...controller.Broker) *controller.Image {
	return &controller.Image{Version: version, Brokers: brokers}
}

// serving returns a member in epoch 5, which knows of an active follower in epoch 1.
func serving() *Member {
	m := New(thirdRun)
	m.MetadataArrived(imageOf(1, registered, controller.Broker{Epoch: 1}))
	return m
}

func expect(t *testing.T, got []Action, want ...Action) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got %#v, want %#v", got, want)
	}
}

func TestABrokerRegistersUntilItIsAcceptedAndThenSendsHeartbeats(t *testing.T) {
	m := New(thirdRun)
	registration := SendRegistration{Incarnation: 2, CleanEpoch: 4}
	expect(t, m.HeartbeatDue(0), ScheduleHeartbeat{2000}, registration)
	expect(t, m.RegistrationRefused(), ReportRefusal{})
	expect(t, m.HeartbeatDue(2000), ScheduleHeartbeat{4000}, registration)
	expect(t, m.RegistrationRefused())
	expect(t, m.HeartbeatDue(4000), ScheduleHeartbeat{6000}, registration)
	expect(t, m.RegistrationAccepted(5, 4002), ScheduleHeartbeat{6002}, SendHeartbeat{Epoch: 5})
	expect(t, m.HeartbeatAnswered(false))
	expect(t, m.HeartbeatDue(6002), ScheduleHeartbeat{8002}, SendHeartbeat{Epoch: 5})
}

func TestABrokerWhoseResponseIsLostLearnsItsEpochFromTheMetadata(t *testing.T) {
	m := New(thirdRun)
	m.HeartbeatDue(0)
	m.MetadataArrived(imageOf(1, registered))
	expect(t, m.HeartbeatDue(2000), ScheduleHeartbeat{4000}, SendHeartbeat{Epoch: 5})
}

func TestABrokerServesFromItsFirstUnfencingOn(t *testing.T) {
	fenced := registered
	fenced.Fenced = true
	m := New(thirdRun)
	for _, step := range []struct {
		name             string
		image            *controller.Image
		updates, serving bool
	}{
		{"its last run is still registered", imageOf(1, controller.Broker{Incarnation: 1}), false, false},
		{"it is registered", imageOf(3, fenced), true, false},
		{"an older image arrives", imageOf(2, registered), false, false},
		{"it is unfenced", imageOf(4, registered), true, true},
		{"the same image arrives again", imageOf(4, registered), false, true},
		{"it is fenced again", imageOf(5, fenced), true, true},
	} {
		actions := m.MetadataArrived(step.image)
		if (actions != nil) != step.updates || m.Serving() != step.serving {
			t.Fatalf("%s: got %#v, and serving is %t", step.name, actions, m.Serving())
		}
	}
	if !m.BelievesFenced(self) {
		t.Error("it does not answer from its latest metadata")
	}
}

func TestOnlyNewerMetadataChangesARole(t *testing.T) {
	p, createdLater := &meta.Partition{}, &meta.Partition{}
	latest := meta.Leadership{Leader: follower, PartitionEpoch: 3}
	image := imageOf(1, registered)
	image.Partitions = map[*meta.Partition]meta.Leadership{p: latest}
	update := New(thirdRun).MetadataArrived(image)[0].(UpdateRoles)

	role, isNewer := update.RoleOf(p, meta.Leadership{PartitionEpoch: 2})
	if !isNewer || role != latest {
		t.Errorf("a replica that is behind gets %+v, %t", role, isNewer)
	}
	if _, isNewer := update.RoleOf(p, latest); isNewer {
		t.Error("a replica that is up to date gets its role again")
	}
	if _, isNewer := update.RoleOf(createdLater, meta.Leadership{PartitionEpoch: -1}); isNewer {
		t.Error("a partition that the image lacks gets a role")
	}
}

func TestTheCleanerDoesNotFollowTheRetentionInterval(t *testing.T) {
	for _, test := range []struct {
		settings meta.Settings
		want     TaskIntervals
	}{
		{meta.Settings{}, TaskIntervals{15_000, 5000, 300_000, 15_000, 600_000}},
		{meta.Settings{ReplicaLagTimeMaxMs: 1, CleanIntervalMs: 2000},
			TaskIntervals{1, 5000, 2000, 15_000, 600_000}},
	} {
		if got := IntervalsFor(&test.settings); got != test.want {
			t.Errorf("got %+v, want %+v", got, test.want)
		}
	}
}
