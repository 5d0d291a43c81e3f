package sim

import (
	"errors"
	"slices"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// Errors of operations that need the broker in the other state.
var (
	ErrDown = errors.New("the broker is down")
	ErrUp   = errors.New("the broker is running")
)

// Node is a machine with a disk and, while it is up, a broker.
type Node struct {
	ID       replica.ID
	Name     string
	Isolated bool // it is cut off from the other brokers, but not from clients

	cluster  *Cluster
	disk     *crashfs.FS // nil with Config.FS
	fs       vfs.FS
	replicas []*Replica // oldest first

	powerCut    bool
	crashedDisk *crashfs.FS // before the last crash: see process

	// The running process; nil while down.
	broker   *broker.Broker
	produces map[*Request]bool // received, and not answered yet
	fetches  map[*Fetch]bool   // waiting

	coordinator *Coordinator // see Node.Coordinator

	current *Request // being appended

	crashAfterSwapStep string // during Compact
	crashErr           error
}

// process is the trace sink of one run of the broker, for one partition or for none. A broker whose
// power fails in mid-request runs on to the end of that call, on the old disk, so its later events
// are dropped.
type process struct {
	node      *Node
	broker    *broker.Broker
	partition *meta.Partition
}

// Emit implements trace.Sink.
func (p process) Emit(e trace.Event) {
	if n := p.node; n.broker == p.broker {
		n.observe(p.partition, e)
	}
}

// Up reports whether the broker is running.
func (n *Node) Up() bool { return n.broker != nil }

// Reachable reports whether the node can exchange fetches with other brokers.
func (n *Node) Reachable() bool { return n.Up() && !n.Isolated }

// Core returns the running broker, or nil. Each start creates a new one.
func (n *Node) Core() *broker.Broker { return n.broker }

// Poll lets the broker, if it runs, act on what has changed: see broker.Broker.Poll.
func (n *Node) Poll() error {
	if !n.Up() {
		return nil
	}
	err := n.broker.Poll()
	if n.Up() { // answering a request can trigger its Faults.CrashAfter
		n.cluster.mode.BrokerPolled(n)
	}
	return err
}

// Replica returns the node's copy of a partition.
func (n *Node) Replica(p *meta.Partition) *Replica {
	return n.replicas[slices.IndexFunc(n.replicas, func(r *Replica) bool { return r.Partition == p })]
}

// Replicas returns the node's copies of all partitions, by topic and index.
func (n *Node) Replicas() (all []*Replica) {
	for _, p := range n.cluster.metadata.Partitions() {
		all = append(all, n.Replica(p))
	}
	return all
}

// ReplicasByAge returns the same replicas, oldest first. The caller must not change the list.
func (n *Node) ReplicasByAge() []*Replica { return n.replicas }

// Start starts the broker: see broker.Broker.Start. A broker that replicates has no roles until
// Replica.ApplyRole.
//
// Errors: ErrUp; the broker's, and it stays down.
func (n *Node) Start() error {
	if n.Up() {
		return ErrUp
	}
	c := n.cluster
	var b *broker.Broker
	cfg := broker.Config{
		ID:       n.ID,
		Metadata: c.metadata,
		FS:       n.fs,
		NowMs:    c.NowMs,
		Trace:    func(p *meta.Partition) trace.Sink { return process{n, b, p} },
		Demo:     c.cfg.Demo,
	}
	c.mode.ConfigureBroker(n, &cfg)
	b = broker.New(cfg)
	n.powerCut = false
	n.Emit(event.Starting{})
	n.broker = b
	n.produces = map[*Request]bool{}
	n.fetches = map[*Fetch]bool{}
	err := b.Start()
	if err != nil {
		n.halt()
	}
	err = errors.Join(err, n.listSegments())
	if n.Up() {
		n.Emit(event.Started{})
	}
	return err
}

// Stop shuts the broker down cleanly, if it is up.
func (n *Node) Stop() error {
	if !n.Up() {
		return nil
	}
	err := n.broker.Close()
	n.halt()
	for _, r := range n.replicas { // its logs are as the events have said, and need not be opened
		r.unreported = unreported{}
	}
	n.cluster.changed = slices.DeleteFunc(n.cluster.changed,
		func(r *Replica) bool { return r.Node == n })
	n.Emit(event.Stopped{})
	return err
}

// Kill ends the broker's process at once. The machine keeps its page cache.
//
// Errors: ErrDown.
func (n *Node) Kill() error {
	if !n.Up() {
		return ErrDown
	}
	n.halt()
	n.releaseFiles()
	for _, r := range n.replicas {
		r.markChanged() // its high watermark falls back to the last checkpoint
	}
	n.Emit(event.Killed{})
	return nil
}

// halt forgets the process. Its connections break, and its waiting requests are lost.
func (n *Node) halt() {
	c := n.cluster
	for r := range n.produces {
		r.end(event.Lost)
	}
	for f := range n.fetches {
		c.endedFetches = append(c.endedFetches, f)
	}
	n.dropCoordinator()
	n.broker = nil
	n.produces = nil
	n.fetches = nil
	c.mode.BrokerHalted(n)
}

// observe passes an event of the running broker on, and crashes around it if a request asked to.
func (n *Node) observe(p *meta.Partition, e trace.Event) {
	r, reached := n.current, event.NoStage
	if r != nil {
		reached = r.stageEndedBy(p, e)
		if r.Faults.CrashAfter != event.NoStage && reached > r.Faults.CrashAfter { // it was skipped
			n.crashFor(r)
			return
		}
		r.record(p, e, reached)
	}
	if p != nil {
		n.Replica(p).follow(e)
	}
	n.cluster.publish(n, p, e, nil)
	if step, ok := e.(trace.SwapStep); ok && step.Step == n.crashAfterSwapStep {
		n.crashErr = n.Crash(0)
	}
	if reached != event.NoStage && reached != event.Answer && reached == r.Faults.CrashAfter {
		n.crashFor(r)
	}
}

func (n *Node) crashFor(r *Request) {
	r.Crashed = true
	r.err = errors.Join(r.err, n.Crash(r.Faults.Keep))
}
