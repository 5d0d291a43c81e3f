package sim

import (
	"errors"
	"path"

	"kaenlog/engine/batch"
	"kaenlog/engine/crashfs"
	"kaenlog/engine/internal/broker"
	"kaenlog/engine/internal/request"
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
	Name string

	cluster  *Cluster
	disk     *crashfs.FS // nil with Config.FS
	fs       vfs.FS
	segments []Segment
	logBytes int64
	stored   *Offsets // cached while the broker is down

	// The running process; nil while down.
	broker *broker.Broker
	log    *partition.Partition

	inFlight []*Request // received, and perhaps still waiting
	current  *Request   // being appended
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

// Start starts the broker. A torn tail stays until Log().TruncateTail is called.
//
// Errors: ErrUp; those of partition.Open, and the broker stays down.
func (n *Node) Start() error {
	if n.Up() {
		return ErrUp
	}
	cfg, p := &n.cluster.cfg, &process{node: n}
	p.broker = broker.New(broker.Config{NowMs: n.cluster.NowMs, Trace: p, SkipSync: cfg.SkipSync})
	n.broker, n.segments = p.broker, nil
	log, err := n.broker.Open(n.fs, cfg.Dir, cfg.Partition, cfg.Replicas)
	if err != nil {
		n.broker = nil
	}
	n.log = log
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
	n.broker, n.log, n.inFlight = nil, nil, nil
}

// Fetch reads as a consumer does: see broker.Broker.Read.
//
// Errors: ErrDown; the broker's.
func (n *Node) Fetch(offset int64, maxBytes int) ([]batch.Batch, error) {
	if !n.Up() {
		return nil, ErrDown
	}
	id := request.Partition{Topic: n.cluster.cfg.Partition.TopicID}
	f := &broker.Fetch{MaxBytes: maxBytes,
		Entries: []broker.FetchEntry{{Partition: id, Offset: offset, MaxBytes: maxBytes}}}
	data := n.broker.Read(f, nil)
	n.cluster.work += int64(len(data))
	var batches []batch.Batch
	for len(data) > 0 {
		size := batch.Batch(data).Size()
		batches, data = append(batches, data[:size]), data[size:]
	}
	return batches, f.Entries[0].Err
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
	n.cluster.emit(e)
	if reached != NoStage && reached != Answer && reached == r.faults.CrashAfter {
		n.crashFor(r)
	}
}

func (n *Node) path(name string) string { return path.Join(n.cluster.cfg.Dir, name) }
