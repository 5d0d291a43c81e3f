// Package sim runs a broker step by step, with simulated clients, network, clock and power supply.
// Scenarios, demos and experiments all run on it.
//
// Produce requests and responses cross the network as real frames. Nothing blocks and there are no
// goroutines, so the same calls always give the same events and the same files.
package sim

import (
	"math"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/broker"
	"kaenlog/engine/partition"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Conventions shared by all lessons.
const (
	StartMs         = 1700000000000 // where the clock usually starts
	FirstProducerID = 1000
	DefaultDir      = "orders-0"
)

// Config describes a cluster with one partition.
type Config struct {
	NowMs     int64
	Partition partition.Config // its clock, trace and gate are ignored
	Replicas  broker.Replicas  // nil: the leader is the only replica
	SkipSync  bool             // see broker.Config
	Trace     trace.Sink       // may be nil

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
	leader         *Node
	nextProducerID int64
	work           int64
}

// New returns a cluster whose broker is down.
func New(cfg Config) *Cluster {
	if cfg.Dir == "" {
		cfg.Dir = DefaultDir
	}
	c := &Cluster{cfg: cfg, nowMs: cfg.NowMs, nextProducerID: FirstProducerID}
	c.leader = &Node{Name: "A", cluster: c, fs: cfg.FS}
	if cfg.FS == nil {
		disk := cfg.Disk
		if disk == nil {
			disk = crashfs.New()
		}
		c.leader.mount(disk)
	}
	return c
}

// Leader returns the node that leads the partition. Clients always know it.
func (c *Cluster) Leader() *Node { return c.leader }

// NowMs returns the time.
func (c *Cluster) NowMs() int64 { return c.nowMs }

// Wait advances the clock, stopping only at the deadlines of waiting requests, and then lets idle
// producers expire.
//
// Differs from Kafka: it checks for expired producers every ten minutes.
func (c *Cluster) Wait(ms int64) {
	until := c.nowMs + ms
	for c.leader.Up() {
		c.leader.broker.Poll()
		if !c.leader.Up() { // a completed request may crash it
			break
		}
		next, ok := c.leader.broker.NextDeadline()
		if !ok || next > until {
			break
		}
		c.nowMs = next
	}
	c.nowMs = until
	if c.leader.Up() {
		c.leader.broker.ExpireProducers()
	}
}

// Work estimates the bytes sent, read and copied so far. A short script can cause a lot of them,
// for example by restarting a large log many times.
func (c *Cluster) Work() int64 { return c.work }

func (c *Cluster) emit(e trace.Event) {
	if c.cfg.Trace != nil {
		c.cfg.Trace.Emit(e)
	}
}
