package step_test

import (
	"reflect"
	"strings"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/play/step"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
)

var groupChanges = map[group.EventKind]string{group.MemberAdded: "member-added",
	group.MemberRemoved: "member-removed", group.RebalanceStarted: "rebalance-started",
	group.GenerationStarted: "generation-started", group.Assigned: "group-stable"}

func typeOf(v any) string { return reflect.TypeOf(v).Name() }

func wordFor(what any) string {
	switch e := what.(type) {
	case event.MemberEvent:
		return string(e.Kind)
	case event.GroupChanged:
		return groupChanges[e.Kind]
	case event.Message:
		if e.Request == 0 {
			return e.From.Name + ">" + typeOf(e.Body)
		} else if e.Fate == event.Delivered {
			return e.To.Name + "<"
		}
		return e.To.Name + "<unreachable"
	}
	return strings.ToLower(typeOf(what))
}

func TestARebalanceIsToldInCausalOrder(t *testing.T) {
	var told []string
	observe := func(e event.Event) {
		if _, isState := e.What.(event.Membership); !isState {
			told = append(told, wordFor(e.What))
		}
	}
	cluster := step.New(sim.Config{Settings: meta.Defaults(meta.Scenario), Observe: observe})
	if err := cluster.Start(); err != nil {
		t.Fatal(err)
	}
	start := func(name string) *step.Consumer {
		c, err := cluster.NewConsumer(event.ConsumerStarted{
			Name: name, Group: "g", IsMember: true, Topic: sim.Topic})
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	a, b := start("a"), start("b")
	b.Member.SetFrozen(true)
	for _, test := range []struct {
		do   func() error
		want string
	}{
		{a.PollGroup, "member-joining a>JoinGroup member-added rebalance-started parked " +
			"generation-started a< planned a>SyncGroup group-stable a< partitions-assigned " +
			"a>OffsetFetch a< positioned"},
		{func() error { return cluster.Wait(100_000) }, "paused"}, // routine heartbeats
		{func() error { b.Member.SetFrozen(false); return b.PollGroup() },
			"member-thawed member-joining b>JoinGroup member-added rebalance-started parked"},
		{func() error { b.Member.Crash(); return a.Leave() }, "member-crashed partitions-revoked " +
			"a>LeaveGroup member-removed generation-started b<unreachable a< member-closed consumerexited"},
	} {
		told = nil
		if err := test.do(); err != nil || strings.Join(told, " ") != test.want {
			t.Errorf("got %v and\n%s\nwant\n%s", err, strings.Join(told, " "), test.want)
		}
	}
}
