package client

import (
	"bytes"
	"slices"

	"kaenlog/engine/batch"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/meta"
)

// pollOperations is what a polled record counts for, since it stays in memory until processed.
const pollOperations = 20

// DefaultSettings adds Java's defaults to the settings that all consumers of a script share.
func DefaultSettings(shared meta.ConsumerSettings) event.LoopSettings {
	return event.LoopSettings{
		ConsumerSettings:     shared,
		MaxPollRecords:       500,
		Rate:                 event.AtOnce,
		AutoCommitIntervalMs: 5000,
		HeartbeatIntervalMs:  3000,
		RequestTimeoutMs:     30_000,
	}
}

// Consumer is one run of a consumer's process. Unless it is a Member, it chooses its partitions
// itself, and commits for a group of its own name.
type Consumer struct {
	event.ConsumerStarted
	Member *Member // nil unless IsMember

	Topics    []*meta.Topic             // the one that it started with, then those that it has named
	Positions map[*meta.Partition]int64 // the next offset to read
	Polled    []batch.NewRecord         // not processed yet

	LastPollMs       int64
	NextAutoCommitMs int64

	mode    Mode
	cluster *sim.Cluster
}

// StartConsumer numbers a consumer's run, and reports its start. It has no topic yet, and a member
// has not joined.
func (p *Pool) StartConsumer(e event.ConsumerStarted, mode Mode) *Consumer {
	p.consumers++
	e.Run = p.consumers
	p.cluster.Emit(nil, e)
	c := &Consumer{
		ConsumerStarted: e,
		Positions:       map[*meta.Partition]int64{},
		mode:            mode,
		cluster:         p.cluster,
	}
	if e.IsMember {
		c.Member = startMember(c)
	}
	return c
}

// Self returns the name and the number by which events refer to this run.
func (c *Consumer) Self() event.Consumer { return c.ConsumerStarted.Consumer }

// Actor returns the consumer as one end of a message.
func (c *Consumer) Actor() event.Actor {
	return event.Actor{Role: event.ConsumerRole, Name: c.Name}
}

// AddTopic adds a topic to Topics, unless it is there. It returns the event for the caller to emit.
func (c *Consumer) AddTopic(t *meta.Topic) event.Subscribed {
	e := event.Subscribed{Consumer: c.Self(), Topic: t.Name, AtStart: c.Topics == nil}
	if !slices.Contains(c.Topics, t) {
		c.Topics = append(c.Topics, t)
	}
	return e
}

// SetPosition moves the position in a partition to the event's offset, and emits the event.
func (c *Consumer) SetPosition(p *meta.Partition, e event.Positioned) {
	e.Consumer = c.Self()
	e.From = -1
	if from, ok := c.Positions[p]; ok {
		e.From = from
	}
	c.Positions[p] = e.Offset
	c.cluster.Emit(p, e)
}

// TakeRecords adds up to limit records of a response to Polled, and moves the position past them.
// It returns the event that it has emitted, and the number of records.
//
// Source: FetchCollector.collectFetch, 4.1.0.
func (c *Consumer) TakeRecords(p *meta.Partition, f event.Fetch,
	limit int64) (_ event.Polled, count int64) {
	c.Positions[p] = f.End()
	for r := range f.Records(f.End()) {
		if r.IsMarker || r.IsDropped {
			continue
		}
		// Without a copy, each polled record would keep its whole response in memory.
		c.Polled = append(c.Polled, batch.NewRecord{Key: bytes.Clone(r.Key), Value: bytes.Clone(r.Value)})
		c.cluster.Spend(pollOperations)
		count++
		if count == limit || c.cluster.Exhausted() {
			c.Positions[p] = r.Offset + 1
			break
		}
	}
	e := event.Polled{Consumer: c.Self(), Fetch: f, Position: c.Positions[p]}
	c.cluster.Emit(p, e)
	return e, count
}

// Process reports that the application has worked on up to limit of the polled records, and returns
// them. With sms, it has also sent a text message about each.
func (c *Consumer) Process(limit int64, sms bool) []batch.NewRecord {
	done := c.Polled[:min(limit, int64(len(c.Polled)))]
	c.Polled = c.Polled[len(done):]
	c.cluster.Emit(nil, event.Processed{Consumer: c.Self(), Count: len(done), SMS: sms})
	return done
}
