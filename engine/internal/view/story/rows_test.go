package story

import (
	"bytes"
	"testing"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/report"
)

func TestOnlyATitleGetsACapitalLetter(t *testing.T) {
	var w wording
	got := w.say("{0} waits.", "", w.brokerTitle("A")) + w.say("{0} waits.", "", "broker A")
	if got != "Broker A waits.broker A waits." {
		t.Errorf("got %s", got)
	}
}

func TestARecordIsNamedByWhatDistinguishesIt(t *testing.T) {
	for want, value := range map[string][]byte{
		"tea":                    []byte("tea"),
		"bill=90":                []byte("90"),
		"bill":                   bytes.Repeat([]byte("x"), maxName+1),
		"the tombstone for bill": nil,
	} {
		r := &record{Record: &model.Record{}}
		r.Key = []byte("bill")
		r.Value = value
		new(recordNamer).name(r)
		if r.name != want {
			t.Errorf("got %s, want %s", r.name, want)
		}
	}
}

func TestALogHoldsItsChangesUntilAnEntryClaimsThem(t *testing.T) {
	f := newFixture(t)
	f.deliver("tea")
	f.write()
	f.wantField(f.leader().row(), "logEnd", "0")
	f.logRows.claim(f.timeline.add("append", nil), f.leader())
	f.wantField(f.leader().row(), "logEnd", "1")
	f.wantField(row{"copies", "c1"}, "standing", "cached")
}

func TestALateLogStateGoesToTheLastEntryAboutThatLog(t *testing.T) {
	f := newFixture(t)
	f.store("tea")
	about := f.logs.add("truncate", f.leader())
	later := f.timeline.add("clock", nil)
	f.model.Apply(event.Event{What: event.Paused{}, Logs: emptyLog("A")}, f.logRows)
	f.logs.settle()
	if !bytes.Contains(about.changes, []byte(`"logEnd":0`)) || len(later.changes) > 0 {
		t.Errorf("got %s, and then %s", about.changes, later.changes)
	}
}

func TestAnEntryOfAFollowerDoesNotShowALaterChangeOfTheLeader(t *testing.T) {
	f := newFixture(t)
	f.store("tea")
	earlier := f.logs.add("fsync", f.leader().partition.replicas[1])
	cause := f.logs.add("truncate", f.leader())
	f.model.Apply(event.Event{What: event.Paused{}, Logs: emptyLog("A")}, f.logRows)
	f.logs.settle()
	if len(earlier.changes) > 0 || !bytes.Contains(cause.changes, []byte("tea is lost")) {
		t.Errorf("got %s, and then %s", earlier.changes, cause.changes)
	}
}

func TestAGroupsLagFollowsTheLog(t *testing.T) {
	f := newFixture(t)
	f.apply("", event.ConsumerStarted{Consumer: cook, Group: "g", Topic: "orders", IsMember: true})
	a := f.actors.ensure(f.timeline.last(), event.Actor{Role: event.ConsumerRole, Name: "cook"})
	f.groups.enrol(a, f.model.Run(cook))
	f.store("tea")
	f.groups.show(f.timeline.last())
	f.wantField(row{"groups", "g"}, "lag", "1")
	f.wantField(row{"members", a.id}, "status", "new")
}

func TestHarmGetsAnotherFlagOnlyAfterAQuietTime(t *testing.T) {
	f := newFixture(t)
	rows := newMarkRows(f.common)
	var flags harmFlags
	for i, nowMs := range []int64{1000, 11_000, 22_000} {
		f.timeline.nowMs = nowMs
		rows.showHarm(f.timeline.last(), &flags, lostMark, i+1)
	}
	f.wantField(row{"marks", "1000/lost"}, "label", "records lost")
	f.wantField(row{"marks", "11000/lost"}, "label", "<nil>")
	f.wantField(row{"marks", "22000/lost"}, "short", "lost")
}

func TestASecondWithoutTrafficHasNoSample(t *testing.T) {
	f := newFixture(t)
	gauges := newGaugeRows(f.common, newMarkRows(f.common), report.New(f.model, f.words.Language))
	f.timeline.nowMs = 1000
	gauges.second.Acknowledged = 3
	gauges.showSample(f.timeline.last())
	gauges.endSecond()
	f.timeline.nowMs = 1001
	gauges.showSample(f.timeline.last())
	f.wantField(row{"samples", "0"}, "acknowledged", "3")
	f.wantField(row{"samples", "1"}, "acknowledged", "<nil>")
}
