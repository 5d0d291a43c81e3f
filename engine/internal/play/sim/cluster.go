// Package sim is the driver that runs brokers step by step. It plays the clients, the network, the
// clock and the power supply, and its caller plays the controller. Scenarios, demos and experiments
// all run on it. What a broker does with a request is decided in package broker.
//
// A member of a consumer group is in member.go and memberjoin.go; rebalance.go says when it acts.
// A transactional producer is in transactor.go, and txncoordinator.go carries the markers.
//
// Produce requests and responses cross the network as real frames. Nothing blocks and there are no
// goroutines, so the same calls always give the same events and the same files.
package sim

import (
	"errors"
	"math"
	"slices"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
)

// Conventions shared by all lessons.
const (
	StartMs         = 1700000000000 // where the clock usually starts
	FirstProducerID = meta.FirstProducerID
	Topic           = "orders" // the topic that exists from the start
)

// Config describes a cluster.
type Config struct {
	NowMs    int64
	Settings meta.Settings // the zero value is one broker with one partition
	TopicID  [16]byte      // of Topic

	// If positive, Wait, Replicate and waiting fetches give up when Work or Operations exceeds it.
	MaxWork, MaxOperations int64

	// Either or both may be nil. Observe also learns whose event it is, and gets the Extra ones.
	Trace   trace.Sink
	Observe func(Event)

	// For the demos and experiments, which have one broker.
	Demo        broker.Demo
	Disk        *crashfs.FS // nil is an empty disk
	IgnoreSyncs bool        // the disk reports success for every sync, and does nothing
	FS          vfs.FS      // replaces Disk; the node cannot crash then
}

// Cluster is the clock, the network, the brokers and their metadata.
type Cluster struct {
	cfg       Config
	nowMs     int64
	metadata  *meta.Cluster
	nodes     []*Node
	messages  int       // sent so far
	txnWrites int       // markers, and calls that have gone on after a wait
	delayed   []delayed // oldest first

	coordinator *Coordinator // nil until it is needed

	work, operations int64 // the latter without the calls of the disks that nodes still count
	abandoned        bool

	// The requests that a broker has kept waiting: how many still do, and those that have ended since
	// the last Settle.
	waitingProduces, waitingFetches int64
	endedProduces                   []*Request
	endedFetches                    []*Fetch

	deadlines []*deadline // of the Produce requests, oldest first
}

// New returns a cluster whose brokers are down. Its only topic is Topic.
func New(cfg Config) *Cluster {
	c := &Cluster{cfg: cfg, nowMs: cfg.NowMs, metadata: meta.NewCluster(cfg.Settings)}
	for id := range replica.ID(c.metadata.Settings.Replicas) {
		n := &Node{ID: id, Name: id.String(), cluster: c, replicas: map[*meta.Partition]*Replica{}}
		switch {
		case id == 0 && cfg.FS != nil:
			n.fs = cfg.FS
		case id == 0 && cfg.Disk != nil:
			n.mount(cfg.Disk)
		default:
			n.mount(crashfs.New())
		}
		c.nodes = append(c.nodes, n)
	}
	t, err := c.metadata.NewTopic(Topic, c.metadata.Settings.Partitions, nil, 0)
	if err != nil {
		panic("sim: more partitions than Settings.MaxPartitions") // callers check their settings
	}
	t.ID = cfg.TopicID
	c.metadata.Add(t)
	return c
}

// Metadata returns the topics and their partitions. Change them only through the Cluster.
func (c *Cluster) Metadata() *meta.Cluster { return c.metadata }

// Nodes returns the brokers, by ID.
func (c *Cluster) Nodes() []*Node { return c.nodes }

// LeaderOf returns the replica that leads a partition, even if it is down. Clients always know it.
func (c *Cluster) LeaderOf(p *meta.Partition) *Replica { return c.nodes[p.Leader].Replica(p) }

// Leader returns the leader of Topic's partition 0.
func (c *Cluster) Leader() *Replica { return c.LeaderOf(c.metadata.Partitions()[0]) }

// NowMs returns the time.
func (c *Cluster) NowMs() int64 { return c.nowMs }

// Wait advances the clock. It stops only where a request or a transaction times out or a follower
// lags too far, and there and at both ends the followers catch up. Then idle producers expire.
// Groups have stops of their own in between.
//
// Errors: only failures of the simulation.
//
// Differs from Kafka: it checks for lag every half of the limit, and for expired producers every
// ten minutes.
func (c *Cluster) Wait(ms int64) error {
	for until := c.nowMs + ms; ; {
		if err := errors.Join(c.coordinator.expireTransactions(), c.Replicate()); err != nil {
			return err
		}
		nextMs, shrunk := c.shrinkISRs()
		writes := c.txnWrites
		err := c.Settle()
		if err == nil && (shrunk || c.txnWrites != writes) {
			err = c.Replicate() // the followers learn the new high watermark
		}
		if err = errors.Join(err, c.coordinator.tick()); err != nil {
			return err
		}
		if c.timeOut(c.nowMs); c.nowMs == until || c.exhausted() {
			break
		}
		nextMs = min(until, nextMs, c.nextDeadline())
		if err := c.coordinator.runUntil(nextMs); err != nil {
			return err
		}
		c.timeOut(nextMs - 1) // at nextMs itself, a broker may still answer
		c.nowMs = nextMs
	}
	for _, n := range c.nodes {
		if n.Up() {
			n.broker.ExpireProducers()
		}
	}
	return nil
}

// nextDeadline returns when the next waiting request or transaction times out, or math.MaxInt64.
func (c *Cluster) nextDeadline() int64 {
	next := int64(math.MaxInt64)
	if c.HasTransactions() {
		next, _ = c.coordinator.txns.NextDeadline()
	}
	for _, n := range c.nodes {
		if !n.Up() {
			continue
		}
		if ms, ok := n.broker.NextDeadline(); ok {
			next = min(next, ms)
		}
	}
	return next
}

// Settle lets the brokers act on what has changed: see broker.Broker.Poll. Each request that was
// waiting and has ended is an event. Transactions then go as far as they can without replication.
//
// Errors: only failures of the simulation.
func (c *Cluster) Settle() error {
	err := c.poll()
	for err == nil && c.coordinator.takeTurn() {
		err = errors.Join(c.poll(), c.coordinator.err)
	}
	return err
}

func (c *Cluster) poll() (err error) {
	c.work += produceWork*c.waitingProduces + fetchWork*c.waitingFetches
	c.operations += pollOperations * int64(len(c.nodes)*len(c.metadata.Partitions()))
	for _, n := range c.nodes {
		if n.Up() {
			err = errors.Join(err, n.broker.Poll())
		}
	}
	slices.SortFunc(c.endedProduces, func(a, b *Request) int { return a.sent.ID - b.sent.ID })
	for _, r := range c.endedProduces {
		err = errors.Join(err, r.err)
		c.emit(r.Node, nil, ProduceEnded{r})
	}
	slices.SortFunc(c.endedFetches, func(a, b *Fetch) int { return a.sent.ID - b.sent.ID })
	for _, f := range c.endedFetches {
		c.answer(f)
		c.emit(f.Node, f.Partition, FetchEnded{f})
	}
	c.waitingProduces -= int64(len(c.endedProduces))
	c.waitingFetches -= int64(len(c.endedFetches))
	c.endedProduces, c.endedFetches = nil, nil
	return err
}

// emit reports an event. Either n or p is nil if it concerns no one broker or partition.
func (c *Cluster) emit(n *Node, p *meta.Partition, e trace.Event) {
	if c.cfg.Trace != nil {
		c.cfg.Trace.Emit(e)
	}
	if c.cfg.Observe != nil {
		c.cfg.Observe(Event{Event: e, Node: n, Partition: p})
	}
}

// emitExtra reports an event only to Config.Observe.
func (c *Cluster) emitExtra(n *Node, p *meta.Partition, e trace.Event) {
	if c.cfg.Observe != nil {
		c.cfg.Observe(Event{Event: e, Node: n, Partition: p, Extra: true})
	}
}
