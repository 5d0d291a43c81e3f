package story

import (
	"strings"
	"testing"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/text/jsonenc"
	"kaenlog/engine/internal/text/narration"
	"kaenlog/engine/internal/view/model"
	"kaenlog/engine/internal/view/storytest"
	"kaenlog/engine/trace"
)

// fixture has a model and the common rows of a story, but no cluster, mode or narrator. A test
// builds the type that it is about, applies events to the model, and calls that type.
type fixture struct {
	*common
	t      *testing.T
	lastID int // the id of the last record, which is also that of its batch and its request
}

const orders = "orders-0"

var (
	till    = event.Actor{Role: event.ProducerRole, Name: "till"}
	brokerA = event.Actor{Role: event.BrokerRole, Name: "A"}
	cook    = event.Consumer{Run: 1, Name: "cook"}
)

// newFixture starts the brokers A and B with one empty partition, which A leads.
func newFixture(t *testing.T) *fixture {
	settings := meta.Defaults(meta.Scenario)
	settings.Replicas = 2
	m := model.New()
	m.Apply(event.Event{What: event.ClusterCreated{Settings: settings}}, nil)
	m.Apply(event.Event{What: event.TopicCreated{Name: "orders", Settings: settings}}, nil)
	created := event.PartitionCreated{Topic: "orders", ISR: 0b11}
	m.Apply(event.Event{Partition: orders, What: created}, nil)
	for _, name := range []string{"A", "B"} {
		m.Apply(event.Event{Broker: name, What: event.Started{}, Logs: emptyLog(name)}, nil)
	}
	f := &fixture{common: newCommon(newOutput(narration.Language{}, 1<<20), m), t: t}
	f.addSetup()
	f.logs.settle()
	return f
}

func emptyLog(broker string) []event.LogState {
	return []event.LogState{{Broker: broker, Partition: orders, Segments: []event.Segment{{}}}}
}

// apply applies an event of the partition. broker is "" unless it happens at a replica.
func (f *fixture) apply(broker string, what any) {
	f.model.Apply(event.Event{Broker: broker, Partition: orders, What: what}, f.logRows)
}

func (f *fixture) leader() *log { return f.partitions.named(orders).leader }

// request creates a batch with one record, and returns a request that carries it to A.
func (f *fixture) request(value string) event.Message {
	f.lastID++
	id := f.lastID
	f.apply("", event.RecordsQueued{Records: []event.Record{{ID: id, Value: []byte(value)}}})
	f.apply("", event.BatchCreated{
		ID:       id,
		Records:  []int{id},
		TimesMs:  []int64{0},
		Producer: batch.Producer{ID: batch.NoProducerID},
	})
	body := event.Produce{Acks: 1, Batches: []event.ProducedBatch{{ID: id}}}
	return event.Message{ID: id, From: till, To: brokerA, Body: body}
}

// deliver delivers a new record to A, and creates its row.
func (f *fixture) deliver(value string) {
	m := f.request(value)
	f.apply("", m)
	e := f.timeline.add("produce", nil)
	f.records.addBatch(e, f.model.Batch(m.ID), f.actors.ensure(e, till))
}

// write appends the last delivered batch to the log of A. The changes stay unclaimed.
func (f *fixture) write() {
	l := f.leader()
	f.apply("A", trace.Assigned{Base: l.End, Last: l.End})
	f.apply("A", trace.Written{Pos: l.Active().Size, Size: 70})
}

// store makes a record readable. It is only in the page cache of A.
func (f *fixture) store(value string) {
	f.deliver(value)
	f.write()
	f.apply("A", trace.Published{HighWatermark: f.leader().End})
	f.logs.add("append", f.leader())
	f.logs.settle()
}

// wantField checks a field after the changes of all entries so far. A missing one is "<nil>".
func (f *fixture) wantField(r row, field, want string) {
	f.t.Helper()
	state := storytest.State{}
	for _, e := range f.timeline.pending {
		data := jsonenc.Append(nil, jsonenc.Object{"setup", e.changes})
		state.Apply(storytest.Parse(f.t, data).Setup)
	}
	got := state[r.table][r.id].Text(field)
	if got != want {
		f.t.Errorf("%s of %v is %s, want %s", field, r, got, want)
	}
}

// wantLast checks the last entry's kind and weight, and a part of its sentence.
func (f *fixture) wantLast(kind string, weight int, text string) {
	f.t.Helper()
	e := f.timeline.last()
	resolveWeights([]*entry{e})
	if e.kind != kind || e.weight != weight || !strings.Contains(e.text, text) {
		f.t.Errorf("got %s, %d, %q; want %s, %d, %q", e.kind, e.weight, e.text, kind, weight, text)
	}
}
