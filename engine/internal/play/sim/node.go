package sim

import (
	"errors"

	"kaenlog/engine/crashfs"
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
	replicas map[*meta.Partition]*Replica

	crashedDisk *crashfs.FS // before the last crash: see process

	// The running process; nil while down.
	broker   *broker.Broker
	produces map[*Request]bool // received, and not answered yet
	fetches  map[*Fetch]bool   // waiting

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

// Isolate cuts the node off from the other brokers, or reconnects it. Clients always reach it.
func (n *Node) Isolate(isolated bool) {
	if isolated != n.Isolated {
		n.Isolated = isolated
		n.cluster.emitExtra(n, nil, Isolation{isolated})
	}
}

// Replica returns the node's copy of a partition.
func (n *Node) Replica(p *meta.Partition) *Replica {
	if n.replicas[p] == nil {
		n.replicas[p] = &Replica{Node: n, Partition: p}
	}
	return n.replicas[p]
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
		Alive: func(id replica.ID) bool { return c.nodes[id].Reachable() }, Demo: c.cfg.Demo,
		Transactions: broker.TxnHooks{Check: func(req txn.Check) []error { return n.check(b, req) }}})
	c.emitExtra(n, nil, Starting{})
	n.broker, n.produces, n.fetches = b, map[*Request]bool{}, map[*Fetch]bool{}
	for _, r := range n.Replicas() {
		r.segments = nil
	}
	err := b.Start()
	if err != nil {
		n.halt()
	}
	if err = errors.Join(err, n.listSegments()); n.Up() {
		c.emitExtra(n, nil, Started{})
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
	n.cluster.emitExtra(n, nil, Stopped{})
	return err
}

// halt forgets the process. Its connections break, and its waiting requests are lost.
func (n *Node) halt() {
	c := n.cluster
	for r := range n.produces {
		r.end(Lost)
	}
	for f := range n.fetches {
		c.endedFetches = append(c.endedFetches, f)
	}
	n.broker, n.produces, n.fetches = nil, nil, nil
}

// observe passes an event of the running broker on, and crashes around it if a request asked to.
func (n *Node) observe(p *meta.Partition, e trace.Event) {
	r, reached := n.current, NoStage
	if r != nil {
		reached = r.stageEndedBy(p, e)
		if r.faults.CrashAfter != NoStage && reached > r.faults.CrashAfter { // it was skipped
			n.crashFor(r)
			return
		}
		r.record(p, e, reached)
	}
	if p != nil {
		n.Replica(p).trackSegments(e)
	}
	n.cluster.emit(n, p, e)
	if step, ok := e.(trace.SwapStep); ok && step.Step == n.crashAfterSwapStep {
		n.crashErr = n.Crash(0)
	}
	if reached != NoStage && reached != Answer && reached == r.faults.CrashAfter {
		n.crashFor(r)
	}
}

func (n *Node) crashFor(r *Request) {
	if r.faults.BeforeCrash != nil {
		r.faults.BeforeCrash(n.disk)
	}
	r.Crashed = true
	r.Unsynced, r.Kept = n.Unsynced(r.faults.Keep)
	r.err = errors.Join(r.err, n.Crash(r.faults.Keep))
}
