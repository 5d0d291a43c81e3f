package model

import (
	"kaenlog/engine/internal/event"
)

// What is inside a producer in Kafka mode.

// BatchState is where a producer has a batch.
type BatchState string

// The states.
const (
	Filling  BatchState = "filling"
	Filled   BatchState = "waiting"
	InFlight BatchState = "in-flight"
	Retrying BatchState = "retrying"
	Finished BatchState = "" // its callbacks have run, or its producer was killed
)

// Outgoing is a batch as its producer sees it, from its first record on.
type Outgoing struct {
	Number      int // from 1
	Records     []*Record
	Size, Limit int64
	State       BatchState
	Acks        int16
	OpenedMs    int64
	WasFull     bool

	Attempts  int
	To        *Broker         // of the last attempt
	Exception event.Exception // that has caused the last retry

	memory int64
}

// Buffer has the waiting records of all runs of a producer.
type Buffer struct {
	Blocked   int // in no batch yet
	Batched   map[BatchState]int
	Bytes     int64 // that the batches have reserved
	IsFull    bool  // the blocked records wait for memory
	LastError string
}

func (b *Buffer) unblock() {
	b.Blocked--
	b.IsFull = b.IsFull && b.Blocked > 0
}

// Outgoing returns the batch that an event has changed, or nil.
func (m *Model) Outgoing(what any) *Outgoing {
	switch what := what.(type) {
	case event.RecordBuffered:
		return m.Record(what.First).Outgoing
	case event.BatchFilled:
		return m.Record(what.First).Outgoing
	case event.BatchCreated:
		return m.Batch(what.ID).Records[0].Outgoing
	case event.BatchResent:
		return m.Batch(what.Batch).Records[0].Outgoing
	case event.Retrying:
		return m.Batch(what.Batch).Records[0].Outgoing
	case event.Completed:
		return m.Record(what.Records[0]).Outgoing
	}
	return nil
}

// applySender follows the events that only the producers of Kafka mode have.
func (m *Model) applySender(e event.Event) {
	switch o := m.Outgoing(e.What); what := e.What.(type) {
	case event.LoadChanged:
		m.producers[what.From].Loads[m.Topic(what.Topic)], m.HasHadLoad = what.Rate, true
	case event.SendBlocked:
		m.producers[what.From].Buffer.IsFull = true
	case event.RecordBuffered:
		m.buffered(o, m.Partition(e.Partition), what)
	case event.BatchFilled:
		o.setState(Filled)
	case event.BatchResent:
		o.sendTo(m.Broker(what.To))
	case event.Retrying:
		o.Exception, o.buffer().LastError = what.Exception, what.Exception.Name
		if o.setState(Retrying); what.Split {
			o.reserve(0)
		}
	case event.Completed:
		m.completed(what)
		m.producers[what.From].Buffer.release(o, what.Exception)
	}
}

func (m *Model) buffered(o *Outgoing, p *Partition, e event.RecordBuffered) {
	r := m.Record(e.Record)
	if o == nil {
		m.opened++
		o = &Outgoing{Number: m.opened, Limit: e.Limit, State: Filling, Acks: e.Acks, OpenedMs: m.NowMs}
	}
	r.Partition, r.Outgoing = p, o
	p.Sends.Sent++
	p.waiting = append(p.waiting, r)
	o.Records, o.Size = append(o.Records, r), e.Size
	o.reserve(o.Limit)
	o.buffer().unblock()
	o.buffer().Batched[Filling]++
	if o.Size >= o.Limit {
		o.setState(Filled)
	}
}

// release follows the callbacks of a batch or, for nil, of a blocked record.
func (b *Buffer) release(o *Outgoing, x event.Exception) {
	if o == nil {
		b.unblock()
	} else {
		o.setState(Finished)
		o.reserve(0)
	}
	if x.Name != "" || b.Batched[Retrying] == 0 {
		b.LastError = x.Name
	}
}

func (o *Outgoing) buffer() *Buffer { return &o.Records[0].From.Buffer }

func (o *Outgoing) setState(now BatchState) {
	o.buffer().Batched[o.State] -= len(o.Records)
	o.buffer().Batched[now] += len(o.Records)
	o.State, o.WasFull = now, o.WasFull || now == Filled
}

func (o *Outgoing) sendTo(b *Broker) {
	o.setState(InFlight)
	o.Attempts, o.To = o.Attempts+1, b
}

func (o *Outgoing) reserve(memory int64) {
	o.buffer().Bytes += memory - o.memory
	o.memory = memory
}

// LoadOn returns the rate at which the producer sends to some topics: see event.RateScale.
func (p *Producer) LoadOn(topics []*Topic) (rate int64) {
	for _, t := range topics {
		rate += p.Loads[t]
	}
	return rate
}
