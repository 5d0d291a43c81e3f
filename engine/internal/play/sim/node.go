package sim

import (
	"errors"
	"slices"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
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
	Isolated bool // see Isolate

	cluster  *Cluster
	disk     *crashfs.FS // nil with Config.FS
	fs       vfs.FS
	replicas []*Replica // oldest first

	crashedDisk *crashfs.FS // before the last crash: see process

	// The running process; nil while down.
	broker   *broker.Broker
	produces map[*Request]bool // received, and not answered yet
	fetches  map[*Fetch]bool   // waiting

	// In Kafka mode.
	member           *member // nil while down
	runs             int     // of the process, so far
	cleanEpoch       int64   // the broker epoch that its last clean stop has saved
	cutOff, powerCut bool
	onReset          []func() // end the clients' connections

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

// Isolate cuts the node off from the other brokers, or reconnects it to them and to the controller.
// Clients always reach it.
func (n *Node) Isolate(isolated bool) { n.isolate(isolated, isolated && n.cutOff) }

// CutOff isolates the node from the controller too.
func (n *Node) CutOff() { n.isolate(true, true) }

func (n *Node) isolate(isolated, cutOff bool) {
	c := n.cluster
	if isolated == n.Isolated && cutOff == n.cutOff {
		return
	}
	if n.member != nil && n.cutOff {
		n.member.beat.Set(c.nowMs)
	}
	n.Isolated, n.cutOff = isolated, cutOff
	c.emit(n, nil, event.Isolation{Isolated: isolated, FromController: cutOff})
	for _, other := range c.nodes {
		for _, r := range other.replicas {
			if r.member != nil && r.fetcher == nil {
				r.startFetching()
			}
		}
	}
}

// Replica returns the node's copy of a partition.
func (n *Node) Replica(p *meta.Partition) *Replica {
	return n.replicas[slices.IndexFunc(n.replicas, func(r *Replica) bool { return r.Partition == p })]
}

// Replicas returns the node's copies of all partitions.
func (n *Node) Replicas() (all []*Replica) {
	for _, p := range n.cluster.metadata.Partitions() {
		all = append(all, n.Replica(p))
	}
	return all
}

// Start starts the broker: see broker.Broker.Start. In a cluster of several, it has no roles until
// Cluster.Rejoin.
//
// Errors: ErrUp; the broker's, and it stays down.
func (n *Node) Start() error {
	if n.Up() {
		return ErrUp
	}
	c := n.cluster
	var b *broker.Broker
	b = broker.New(broker.Config{ID: n.ID, Metadata: c.metadata, FS: n.fs, NowMs: c.NowMs,
		Trace: func(p *meta.Partition) trace.Sink { return process{n, b, p} },
		Alive: n.mayJoinISR, Demo: c.cfg.Demo,
		Transactions: broker.TxnHooks{Check: func(req txn.Check) []error { return n.check(b, req) }}})
	n.powerCut = false
	c.emit(n, nil, event.Starting{})
	n.broker, n.produces, n.fetches = b, map[*Request]bool{}, map[*Fetch]bool{}
	err := b.Start()
	if err != nil {
		n.halt()
	}
	if err = errors.Join(err, n.listSegments()); n.Up() {
		c.emit(n, nil, event.Started{})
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
	n.cluster.emit(n, nil, event.Stopped{})
	n.resetConnections()
	return err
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
	if n.member != nil {
		for _, t := range n.member.timers {
			t.Stop()
		}
		for _, r := range n.replicas {
			r.fetcher, r.proposal = nil, nil
		}
	}
	n.broker, n.member, n.produces, n.fetches = nil, nil, nil, nil
}

// observe passes an event of the running broker on, and crashes around it if a request asked to.
func (n *Node) observe(p *meta.Partition, e trace.Event) {
	r, reached := n.current, event.NoStage
	if r != nil {
		reached = r.stageEndedBy(p, e)
		if r.faults.CrashAfter != event.NoStage && reached > r.faults.CrashAfter { // it was skipped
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
	if reached != event.NoStage && reached != event.Answer && reached == r.faults.CrashAfter {
		n.crashFor(r)
	}
}

func (n *Node) crashFor(r *Request) {
	if r.faults.BeforeCrash != nil {
		r.faults.BeforeCrash(n.disk)
	}
	r.Crashed = true
	r.err = errors.Join(r.err, n.Crash(r.faults.Keep))
}
