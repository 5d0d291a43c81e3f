package kafka

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// dialled is a connection to broker A, and what its client has heard, with the times.
type dialled struct {
	*Cluster
	t     *testing.T
	a     *Broker
	till  *client.Producer
	conn  *Conn
	heard []string
	ended []event.State
}

// dial returns at 10 ms, with a connection that is ready.
func dial(t *testing.T, rules ...string) *dialled {
	s, d := meta.Defaults(meta.KafkaScenario), &dialled{t: t}
	s.Replicas = 2
	d.Cluster = started(t, sim.Config{Settings: s, Observe: func(e event.Event) {
		if ended, ok := e.What.(event.ProduceEnded); ok {
			d.ended = append(d.ended, ended.State)
		}
	}})
	d.a = d.Brokers()[0]
	d.till = d.clients.StartProducer(event.ProducerStarted{Name: "till"})
	for _, text := range rules {
		r, why := fault.Parse(text, fault.Simulated)
		if why != nil {
			t.Fatal(why.EN)
		}
		d.AddFault(r)
	}
	d.redial()
	d.hears(nil, 10, "ready@2")
	return d
}

func (d *dialled) note(what any) { d.heard = append(d.heard, fmt.Sprint(what, "@", d.NowMs())) }

func (d *dialled) redial() {
	d.conn = d.Dial(d.till.Actor(), d.a, func(b event.Break) {
		d.note(map[event.Break]string{event.Unbroken: "ready", event.Reset: "reset",
			event.ConnectRefused: "refused"}[b])
	})
}

// produce sends a record to each partition in the cluster.
func (d *dialled) produce(acks int16, f sim.Faults) *produceCall {
	data, _ := batch.Append(nil, batch.Producer{ID: batch.NoProducerID, Epoch: -1, BaseSequence: -1},
		[]batch.NewRecord{{Value: []byte("v")}})
	var batches []sim.Outgoing
	for _, p := range d.Metadata().Partitions() {
		batches = append(batches, sim.Outgoing{Partition: p, Records: data})
	}
	r := newProduce(d.till, d.a, batches, acks, 500, f)
	d.conn.Send(&r.Call, func() {
		for _, b := range r.request.Batches {
			if b.Result.Code != kerr.None {
				d.note(b.Result.Code)
			} else {
				d.note(b.Result.BaseOffset)
			}
		}
	})
	return r
}

func (d *dialled) hears(err error, waitMs int64, want string) {
	d.t.Helper()
	err = errors.Join(err, d.Wait(waitMs))
	if got := strings.Join(d.heard, " "); got != want || err != nil {
		d.t.Fatalf("got %q and %v, want %q", got, err, want)
	}
	d.heard = nil
}

func TestFaultsOfTwoPipelinedRequests(t *testing.T) {
	for _, test := range []struct {
		rules  string
		first  sim.Faults
		acks   int16
		want   string
		stored int64
	}{
		{"", sim.Faults{}, 1, "0@12 1@12", 2},
		{"", sim.Faults{}, 0, "", 2},
		{"", sim.Faults{DropRequest: true}, 1, "reset@12", 0},
		{"", sim.Faults{DropAck: true}, 1, "reset@12", 1},
		{"", sim.Faults{CrashAfter: event.PageCache}, 1, "", 0},
		{"", sim.Faults{CrashAfter: event.Answer}, 1, "0@12", 0},
		{"", sim.Faults{CrashAfter: event.Answer}, -1, "0@14", 0},
		{"Produce,drop-request,after=1", sim.Faults{}, 1, "0@12 reset@12", 1},
		{"Produce,drop-response,client=till", sim.Faults{}, 0, "reset@12", 1},
		{"Produce,drop-response,client=other", sim.Faults{}, 1, "0@12 1@12", 2},
		{"Produce,delay=100ms,once Produce,delay=20ms", sim.Faults{}, 1, "0@132 1@152", 2},
		{"Produce,delay=100ms Produce,drop-request", sim.Faults{}, 1, "reset@112", 0},
		{"Produce,error=2,once", sim.Faults{}, 1, "CORRUPT_MESSAGE@12 0@12", 1},
		{"Produce,error=2,once", sim.Faults{}, 0, "reset@12", 0},
	} {
		t.Run(test.rules, func(t *testing.T) {
			d := dial(t, strings.Fields(test.rules)...)
			d.produce(test.acks, test.first)
			d.produce(test.acks, sim.Faults{})
			d.hears(nil, 1000, test.want)
			if o, err := d.Leader().Offsets(); o.End != test.stored || err != nil {
				t.Errorf("the log ends at %d, %v", o.End, err)
			}
		})
	}
}

func TestARuleFailsOnlyItsTopicUntilItIsLifted(t *testing.T) {
	d := dial(t, "Produce,topic=tips,error=2")
	_, err := d.CreateTopic("tips", 1, nil)
	d.produce(1, sim.Faults{})
	d.hears(err, 10, "0@12 CORRUPT_MESSAGE@12")
	d.LiftFaults()
	d.produce(1, sim.Faults{})
	d.hears(nil, 10, "1@22 0@22")
}

func TestAWaitingRequestHoldsUpTheNext(t *testing.T) {
	d := dial(t)
	d.Brokers()[1].Isolate()
	d.produce(-1, sim.Faults{})
	d.produce(1, sim.Faults{})
	d.produce(-1, sim.Faults{})
	d.hears(nil, 590, "REQUEST_TIMED_OUT@512 1@512")
	d.hears(d.a.Kill(), 10, "reset@601")
	if len(d.ended) != 2 || d.ended[0] != event.Done || d.ended[1] != event.Lost {
		t.Errorf("the waiting requests ended as %v", d.ended)
	}
	d.redial()
	d.hears(nil, 10, "refused@612")
}

func TestAMachineIsSilentUntilItsPowerIsBack(t *testing.T) {
	d := dial(t, "Produce,delay=100ms")
	d.produce(1, sim.Faults{})
	d.hears(d.Wait(10), 0, "")
	d.hears(d.a.Crash(0), 19_980, "")
	d.redial()
	d.hears(nil, 4000, "")
	d.hears(d.a.Restart(false), 5000, "reset@24001 ready@27002")
}

func TestAFormerLeaderNamesTheNewOne(t *testing.T) {
	d := dial(t)
	d.hears(d.a.Shutdown(), 10, "")
	r := d.produce(1, sim.Faults{})
	d.hears(nil, 10, "NOT_LEADER_OR_FOLLOWER@22")
	if hint := r.hints[0]; hint != (Leader{Broker: d.Brokers()[1], Epoch: 1}) {
		t.Errorf("got %+v", hint)
	}
}

func TestWhatWasSentBeforeACloseStillArrives(t *testing.T) {
	d := dial(t)
	r := d.produce(1, sim.Faults{})
	d.conn.Close()
	if d.hears(nil, 10, ""); r.request.State != event.Done {
		t.Errorf("got %+v", r)
	}
}
