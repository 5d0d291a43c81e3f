package client_test

import (
	"slices"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// fakeMode implements client.Mode. It treats every request alike, and records the outcomes.
type fakeMode struct {
	coordinator *sim.Coordinator
	plan        client.Delivery
	outcomes    []kerr.Code
}

func (m *fakeMode) Send(x *client.Exchange) {
	x.Deliver(m.coordinator, m.plan, func(outcome kerr.Code) {
		m.outcomes = append(m.outcomes, outcome)
		x.End(outcome)
	})
}

func (*fakeMode) PartitionsGivenUp([]*meta.Partition) {}

// fixture is the only member of the group g, on a cluster of which only the coordinator runs.
type fixture struct {
	coordinator *sim.Coordinator
	member      *client.Member
	mode        fakeMode
	events      []event.Event
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{}
	cfg := sim.Config{
		Settings: meta.Defaults(meta.Scenario),
		Observe:  func(e event.Event) { f.events = append(f.events, e) },
	}
	cluster := sim.New(cfg, nil) // no broker starts, so it needs no sim.Mode
	started := event.ConsumerStarted{
		Name:     "c",
		Group:    "g",
		IsMember: true,
		Topic:    sim.Topic,
		Settings: client.DefaultSettings(cfg.Settings.Consumers),
	}
	coordinator, err := cluster.StartCoordinator()
	if err != nil {
		t.Fatal(err)
	}
	f.coordinator = coordinator
	f.mode.coordinator = coordinator
	f.member = client.NewPool(cluster).StartConsumer(started, &f.mode).Member
	return f
}

// receive returns the response to the member's JoinGroup or SyncGroup.
func (f *fixture) receive(t *testing.T) *client.Response {
	t.Helper()
	f.coordinator.Groups().Poll()
	response := f.member.Receive()
	if response == nil {
		t.Fatal("the member is still waiting")
	}
	return response
}

// rebalance gives the member the topic's only partition, and forgets the events up to then.
func (f *fixture) rebalance(t *testing.T) {
	t.Helper()
	f.member.SendJoin(event.JoinFirst)
	joined := f.receive(t).Joined
	f.member.SendSync(joined, func(string) int { return 1 })
	assigned := f.receive(t).Assigned
	f.member.TakeAssignment(assigned)
	f.events = nil
	f.mode.outcomes = nil
}

// exchangeCase is a plan for a request, and what must follow from it.
type exchangeCase struct {
	plan         client.Delivery
	outcome      kerr.Code
	messages     []event.Fate // of the request, and of the response if there is one
	isCarriedOut bool
}

var exchangeCases = map[string]exchangeCase{
	"no fault": {
		messages:     []event.Fate{event.Delivered, event.Delivered},
		isCarriedOut: true,
	},
	"a dropped request": {
		plan:     client.Delivery{Request: event.Dropped, Refusal: client.NetworkException},
		outcome:  client.NetworkException,
		messages: []event.Fate{event.Dropped},
	},
	"a dropped response": {
		plan:         client.Delivery{Response: event.Dropped},
		outcome:      client.NetworkException,
		messages:     []event.Fate{event.Delivered, event.Dropped},
		isCarriedOut: true,
	},
	"a refusal": {
		plan:     client.Delivery{Refusal: kerr.RebalanceInProgress},
		outcome:  kerr.RebalanceInProgress,
		messages: []event.Fate{event.Delivered, event.Delivered},
	},
}

// checkExchange checks the messages of one exchange, and its outcome for the consumer and the mode.
func (f *fixture) checkExchange(t *testing.T, outcome kerr.Code, want exchangeCase) {
	t.Helper()
	if outcome != want.outcome || !slices.Equal(f.mode.outcomes, []kerr.Code{want.outcome}) {
		t.Errorf("the consumer got %v and the mode %v, want %v", outcome, f.mode.outcomes, want.outcome)
	}
	var fates []event.Fate
	for _, e := range f.events {
		if message, ok := e.What.(event.Message); ok {
			fates = append(fates, message.Fate)
		}
	}
	if !slices.Equal(fates, want.messages) {
		t.Errorf("the messages have the fates %v, want %v", fates, want.messages)
	}
}

func TestACommitIsStoredUnlessItsRequestIsDroppedOrRefused(t *testing.T) {
	for name, c := range exchangeCases {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.rebalance(t)
			p := f.member.Owned[0]
			f.member.SetPosition(p, event.Positioned{Offset: 7})
			f.mode.plan = c.plan
			var outcome kerr.Code
			commit := f.member.NewCommit(f.member.Owned, false)
			f.member.SendCommit(commit, func(code kerr.Code, _ bool) { outcome = code })

			f.checkExchange(t, outcome, c)
			isStored := f.coordinator.Committed("g", p).Offset == 7
			if isStored != c.isCarriedOut {
				t.Errorf("stored: got %t, want %t", isStored, c.isCarriedOut)
			}
		})
	}
}

func TestAJoinAddsTheMemberUnlessItsRequestIsDroppedOrRefused(t *testing.T) {
	for name, c := range exchangeCases {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.mode.plan = c.plan
			f.member.SendJoin(event.JoinFirst)
			outcome := f.receive(t).Err

			f.checkExchange(t, outcome, c)
			isAdded := len(f.coordinator.Group("g").Members) == 1
			if isAdded != c.isCarriedOut {
				t.Errorf("added: got %t, want %t", isAdded, c.isCarriedOut)
			}
			if outcome != kerr.None && !f.member.MustJoin() {
				t.Error("the member would not try again")
			}
		})
	}
}

func TestARoutineHeartbeatLeavesNoEvent(t *testing.T) {
	f := newFixture(t)
	f.rebalance(t)
	f.member.Heartbeat(func(outcome kerr.Code) { t.Errorf("%v counts as news", outcome) })
	if f.events != nil || !slices.Equal(f.mode.outcomes, []kerr.Code{kerr.None}) {
		t.Errorf("got the events %v, and the mode got %v", f.events, f.mode.outcomes)
	}
}

func TestAHeartbeatWithAFaultIsReportedEvenIfItSucceeds(t *testing.T) {
	f := newFixture(t)
	f.rebalance(t)
	f.mode.plan = client.Delivery{HasFault: true}
	var outcome kerr.Code
	isNews := false
	f.member.Heartbeat(func(code kerr.Code) {
		outcome = code
		isNews = true
	})
	if !isNews {
		t.Error("the heartbeat counts as routine")
	}
	f.checkExchange(t, outcome, exchangeCase{messages: []event.Fate{event.Delivered, event.Delivered}})
}
