package sim

import (
	"errors"
	"path"

	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/partition"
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
	Isolated bool // it cannot exchange fetches with other brokers; clients still reach it

	cluster  *Cluster
	disk     *crashfs.FS // nil with Config.FS
	fs       vfs.FS
	segments []Segment
	logBytes int64
	stored   *Offsets // cached while the broker is down
	listings int      // how often segments was read from the directory
	stale    bool     // segments is out of date until restructure returns

	// The running process; nil while down.
	broker  *broker.Broker
	log     *partition.Partition
	replica *replica.Replica // also nil in a cluster of one

	inFlight []*Request // received, and perhaps still waiting
	current  *Request   // being appended

	crashAfterSwapStep string // during Compact
	crashErr           error
}

// process is the trace sink of one run of the broker. A broker whose power fails in mid-request
// runs on to the end of that call, on the old disk, so its later events are dropped.
type process struct {
	node   *Node
	broker *broker.Broker
}

// Emit implements trace.Sink.
func (p *process) Emit(e trace.Event) {
	if n := p.node; n.broker == p.broker {
		n.observe(e)
	}
}

// Up reports whether the broker is running.
func (n *Node) Up() bool { return n.log != nil }

// Log returns the open partition, or nil while the broker is down.
func (n *Node) Log() *partition.Partition { return n.log }

// Start starts the broker. A torn tail stays until Log().TruncateTail is called. In a cluster of
// several, it has no role until Cluster.Rejoin.
//
// Errors: ErrUp; those of partition.Open, and the broker stays down.
func (n *Node) Start() error {
	if n.Up() {
		return ErrUp
	}
	cfg, p := &n.cluster.cfg, &process{node: n}
	p.broker = broker.New(broker.Config{NowMs: n.cluster.NowMs, Trace: p, SkipSync: cfg.SkipSync})
	n.broker, n.segments = p.broker, nil
	replicas := cfg.Replicas
	if nodes := n.cluster.nodes; len(nodes) > 1 {
		n.replica = replica.New(cfg.Replication, replica.Host{ID: n.ID, FS: n.fs, Dir: cfg.Dir,
			SkipSync: cfg.SkipSync, NowMs: n.cluster.NowMs, Trace: p,
			Alive: func(id replica.ID) bool { return nodes[id].Reachable() }})
		replicas = n.replica
	}
	var err error
	if n.log, err = n.broker.Open(n.fs, cfg.Dir, cfg.Partition, replicas); err == nil &&
		n.replica != nil {
		if err = n.replica.Load(n.log); err != nil {
			err = errors.Join(err, n.broker.Close())
		}
	}
	if err != nil {
		n.halt()
	}
	return errors.Join(err, n.listSegments())
}

// Stop shuts the broker down cleanly, if it is up.
func (n *Node) Stop() error {
	if !n.Up() {
		return nil
	}
	err := n.broker.Close()
	n.halt()
	return err
}

// halt forgets the process. Its connections break, and its waiting requests are lost.
func (n *Node) halt() {
	for _, r := range n.inFlight {
		if r.State == Pending {
			r.State = Lost
		}
	}
	n.broker, n.log, n.replica, n.inFlight = nil, nil, nil, nil
}

// observe passes an event of the running broker on, and crashes around it if a request asked to.
func (n *Node) observe(e trace.Event) {
	r, reached := n.current, NoStage
	if r != nil {
		reached = r.stageEndedBy(e)
		if r.faults.CrashAfter != NoStage && reached > r.faults.CrashAfter { // it was skipped
			n.crashFor(r)
			return
		}
		r.record(e, reached)
	}
	n.trackSegments(e)
	n.cluster.emit(n, e)
	if step, ok := e.(trace.SwapStep); ok && step.Step == n.crashAfterSwapStep {
		n.crashErr = n.Crash(0)
	}
	if reached != NoStage && reached != Answer && reached == r.faults.CrashAfter {
		n.crashFor(r)
	}
}

func (n *Node) path(name string) string { return path.Join(n.cluster.cfg.Dir, name) }
