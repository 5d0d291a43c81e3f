// Package sim simulates the machines of a cluster: the clock and its timers, the disks, the power
// supply, and the nodes that run the brokers and the coordinator. It reports what happens on them
// as events.
//
// It does not decide how a message travels, when a follower fetches or who leads a partition.
// Packages step and kafka do, each in its own way. They call this package, which calls them back
// through Mode.
//
// Nothing blocks and there are no goroutines, so the same calls always produce the same events and
// the same files.
package sim

import (
	"cmp"
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/trace"
	"kaenlog/engine/vfs"
	"kaenlog/engine/vfs/crashfs"
)

// Conventions shared by all lessons.
const (
	StartMs         = 1700000000000 // where the clock usually starts
	FirstProducerID = meta.FirstProducerID
	Topic           = event.FirstTopic
	ClientID        = "kaen-producer" // in every Produce request
)

// Config describes a cluster.
type Config struct {
	NowMs    int64
	Settings meta.Settings // the zero value is one broker with one partition
	TopicID  [16]byte      // of Topic; if zero, it gets an id like any other topic

	// If positive, the cluster is Exhausted once Work or Operations exceeds its limit.
	MaxWork, MaxOperations int64

	// The cluster is also Exhausted once Done is closed. It may be nil.
	Done <-chan struct{}

	// If positive, the operating system syncs a segment that has been dirty for this long.
	WritebackMs int64

	// Either or both may be nil. Trace gets only what is a trace.Event.
	Trace   trace.Sink
	Observe func(event.Event)

	CountsFetches bool // Observe also gets event.FollowerFetched

	// For the demos and experiments, which have one broker.
	Demo        broker.Demo
	IgnoreSyncs bool   // the disk reports success for every sync, and does nothing
	FS          vfs.FS // replaces the disk; the node cannot crash then
}

// Mode is what the machines need from the code that runs a cluster on them.
type Mode interface {
	// ConfigureBroker is called before each start of a broker. It sets the functions through which
	// the broker asks about other machines, and reports on its groups.
	ConfigureBroker(n *Node, cfg *broker.Config)

	// BrokerPolled is called after each Node.Poll, unless the broker is down.
	BrokerPolled(n *Node)

	// BrokerHalted is called when a broker's process has ended, for whatever reason.
	BrokerHalted(n *Node)

	// PlacePartition may change the leader and the ISR of a new partition, before it is reported.
	PlacePartition(p *meta.Partition)

	// AssignRoles is called when a running broker has created the logs of new partitions.
	AssignRoles(n *Node, partitions []*meta.Partition) error
}

// Cluster is the clock, the machines and the metadata of their topics.
type Cluster struct {
	cfg      Config
	mode     Mode
	metadata *meta.Cluster
	nodes    []*Node

	coordinator *Coordinator // see Cluster.Coordinator
	offsetsLog  *meta.Partition
	members     memberIDs

	nowMs  int64
	timers timerQueue

	work       int64
	operations int64 // without the file system calls that the nodes' disks still count
	abandoned  bool

	// The requests that a broker has kept waiting: how many still do, and those that have ended since
	// the last Poll.
	waitingProduces, waitingFetches int64
	endedProduces                   []*Request
	endedFetches                    []*Fetch

	messages int        // sent so far
	changed  []*Replica // since the last event that listed logs
}

// New returns a cluster whose brokers are down. It has Topic, and perhaps an OffsetsLog. New does
// not call the mode yet.
func New(cfg Config, mode Mode) *Cluster {
	c := &Cluster{cfg: cfg, mode: mode, nowMs: cfg.NowMs, metadata: meta.NewCluster(cfg.Settings)}
	c.members.owners = map[string]event.Consumer{}
	c.Emit(nil, event.ClusterCreated{Settings: c.metadata.Settings})
	for id := range replica.ID(c.metadata.Settings.Replicas) {
		n := &Node{ID: id, Name: id.String(), cluster: c}
		if id == 0 && cfg.FS != nil {
			n.fs = cfg.FS
		} else {
			n.mount(crashfs.New())
		}
		c.nodes = append(c.nodes, n)
	}
	t, err := c.metadata.NewTopic(Topic, c.metadata.Settings.Partitions, nil, 0)
	if err != nil {
		panic("sim: more partitions than Settings.MaxPartitions") // callers check their settings
	}
	t.ID = cmp.Or(cfg.TopicID, t.ID)
	c.metadata.Add(t)
	c.addReplicas(t.Partitions())
	c.createOffsetsLog()
	return c
}

// Metadata returns the topics and their partitions. Add to them only through the Cluster.
func (c *Cluster) Metadata() *meta.Cluster { return c.metadata }

// Nodes returns the brokers' machines, by ID.
func (c *Cluster) Nodes() []*Node { return c.nodes }

// LeaderOf returns the replica that leads a partition, even if it is down. There must be one.
func (c *Cluster) LeaderOf(p *meta.Partition) *Replica { return c.nodes[p.Leader].Replica(p) }

// Leader returns the leader of Topic's partition 0.
func (c *Cluster) Leader() *Replica { return c.LeaderOf(c.metadata.Partitions()[0]) }

// Poll lets all brokers act on what has changed: see Node.Poll. It then reports each request that
// was waiting and has ended.
//
// Errors: only failures of the simulation.
func (c *Cluster) Poll() (err error) {
	c.work += produceWork*c.waitingProduces + fetchWork*c.waitingFetches
	c.operations += pollOperations * int64(len(c.nodes)*len(c.metadata.Partitions()))
	for _, n := range c.nodes {
		err = errors.Join(err, n.Poll())
	}
	err = errors.Join(err, c.ReportEndedProduces())
	c.answerEndedFetches()
	return err
}

// SetTooFewReplicas changes that setting of Config.Demo, also for the brokers that are running.
func (c *Cluster) SetTooFewReplicas(on bool) {
	c.cfg.Demo.TooFewReplicas = on
	for _, n := range c.nodes {
		if n.Up() {
			n.broker.SetTooFewReplicas(on)
		}
	}
}
