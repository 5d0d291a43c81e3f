// Package sim runs brokers step by step, with simulated clients, network, clock and power supply.
// Scenarios, demos and experiments all run on it.
//
// Produce requests and responses cross the network as real frames. Nothing blocks and there are no
// goroutines, so the same calls always give the same events and the same files.
package sim

import (
	"cmp"
	"math"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Conventions shared by all lessons.
const (
	StartMs         = 1700000000000 // where the clock usually starts
	FirstProducerID = 1000
	Topic           = "orders"
	DefaultDir      = Topic + "-0"
)

// Config describes a cluster with one partition.
type Config struct {
	NowMs       int64
	Partition   partition.Config // its clock, trace and gate are ignored
	Replication replica.Config   // zero values mean one broker, and Kafka's defaults
	Replicas    broker.Replicas  // stands in for the followers of a single broker; may be nil
	SkipSync    bool             // see broker.Config
	MaxWork     int64            // if positive, Replicate gives up when Work exceeds it

	// Either or both may be nil. Observe also learns whose event it is.
	Trace   trace.Sink
	Observe func(Event)

	// For the first broker.
	Dir         string      // of the partition; "" is DefaultDir
	Disk        *crashfs.FS // nil is an empty disk
	IgnoreSyncs bool        // the disk reports success for every sync, and does nothing
	FS          vfs.FS      // replaces Disk; the node cannot crash then
}

// TooFewReplicas makes every acks=all request fail after the append, as chapter 3 teaches.
type TooFewReplicas struct{}

// End implements broker.Replicas.
func (TooFewReplicas) End() int64 { return math.MaxInt64 }

// Enough implements broker.Replicas.
func (TooFewReplicas) Enough() bool { return false }

// Cluster is the clock, the brokers, and the part that Kafka's controller plays.
type Cluster struct {
	cfg            Config
	nowMs          int64
	nodes          []*Node
	nextProducerID int64
	work           int64

	// The controller's state.
	leader *Node
	epoch  int32
	isr    replica.Set

	// The requests that a broker has kept waiting, oldest first.
	produces []*Request
	fetches  []*Fetch
}

// New returns a cluster whose brokers are down. The first leads, and all are in the ISR.
func New(cfg Config) *Cluster {
	cfg.Dir = cmp.Or(cfg.Dir, DefaultDir)
	r := &cfg.Replication
	r.Count, r.MinISR = max(r.Count, 1), max(r.MinISR, 1)
	r.LagTimeMaxMs = cmp.Or(r.LagTimeMaxMs, replica.DefaultLagTimeMaxMs)
	r.FetchMaxBytes = cmp.Or(r.FetchMaxBytes, replica.DefaultFetchMaxBytes)
	c := &Cluster{cfg: cfg, nowMs: cfg.NowMs, nextProducerID: FirstProducerID}
	for id := range replica.ID(r.Count) {
		n := &Node{ID: id, Name: id.String(), cluster: c}
		switch {
		case id == 0 && cfg.FS != nil:
			n.fs = cfg.FS
		case id == 0 && cfg.Disk != nil:
			n.mount(cfg.Disk)
		default:
			n.mount(crashfs.New())
		}
		c.nodes, c.isr = append(c.nodes, n), c.isr|replica.Of(id)
	}
	c.leader = c.nodes[0]
	return c
}

// Nodes returns the brokers, by ID.
func (c *Cluster) Nodes() []*Node { return c.nodes }

// Leader returns the node that leads the partition, even if it is down. Clients always know it.
func (c *Cluster) Leader() *Node { return c.leader }

// NowMs returns the time.
func (c *Cluster) NowMs() int64 { return c.nowMs }

// Wait advances the clock. It stops only where a request times out or a follower lags too far, and
// there and at both ends the followers catch up. Then idle producers expire.
//
// Errors: only failures of the simulation.
//
// Differs from Kafka: it checks for lag every half of the limit, and for expired producers every
// ten minutes.
func (c *Cluster) Wait(ms int64) error {
	for until := c.nowMs + ms; ; {
		if err := c.Replicate(); err != nil {
			return err
		}
		nextMs, shrunk := c.shrinkISR()
		err := c.Settle()
		if err == nil && shrunk {
			err = c.Replicate() // the followers learn the new high watermark
		}
		if err != nil {
			return err
		}
		if c.nowMs == until {
			break
		}
		c.nowMs = min(until, nextMs, c.nextDeadline())
	}
	for _, n := range c.nodes {
		if n.Up() {
			n.broker.ExpireProducers()
		}
	}
	return nil
}

// Work estimates the bytes sent, read and copied so far. A short script can cause a lot of them,
// for example by restarting a large log many times.
func (c *Cluster) Work() int64 { return c.work }

// emit reports an event of a broker or, if n is nil, of a client or the controller.
func (c *Cluster) emit(n *Node, e trace.Event) {
	if c.cfg.Trace != nil {
		c.cfg.Trace.Emit(e)
	}
	if c.cfg.Observe != nil {
		c.cfg.Observe(Event{e, n})
	}
}
