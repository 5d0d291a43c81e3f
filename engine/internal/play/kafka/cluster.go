// Package kafka runs a cluster in Kafka mode: every process acts by itself on timers, and every
// message to a broker or the controller takes time. The caller starts and breaks things, and waits.
//
//	brokers        broker.go, process.go, follower.go, tasks.go
//	controller     controller.go
//	connections    connection.go, call.go, fault.go
//	requests       metadatacall.go, producercalls.go, consumercalls.go, groupcalls.go
//	any client     network.go, peer.go, metadata.go, wakeup.go, errors.go
//	producer       sender.go, accumulator.go, partitioner.go, producerbatch.go, retry.go,
//	               idempotence.go; load.go has an application that sends
//	consumer       loop.go, membership.go, commit.go, positions.go, fetcher.go, poison.go
//	coordinator    link.go, groupcalls.go, closer.go; reset.go has an operator's tool
//
// Unless a comment says otherwise, an error is a failure of the simulation. What a broker answers
// is a result, not an error.
//
// # Adding to a process
//
//   - A rule for a broker's dealings with the controller is an input method or an Action of
//     server/member, and is tested there. perform in process.go carries the action out.
//   - A client's request to a broker follows initProducerIDCall. Send it with network.send, once
//     readyOrConnect returns true.
//   - A consumer's request to the coordinator is a client.Exchange, like that of FetchCommitted.
//     Send it once Loop.mayAskCoordinator returns true. Its outcome may come at once or in a later
//     turn, so test it with playWithEitherCoordinator.
//   - Check a client's deadline with wakeup.dueOrSchedule in each turn, or the client will not wake
//     for it.
//
// Timers that are due together fire in the order in which they were set. So setting a timer at
// another point can change a transcript.
package kafka

import (
	"errors"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
)

// writebackMs is how long a file stays dirty in the page cache: Linux's vm.dirty_expire_centisecs.
const writebackMs = 30_000

// timerOperations is what one timer counts for: see sim.Cluster.Operations.
const timerOperations = 12

// Cluster is the machines of package sim, with Kafka mode's controller, network and clients.
type Cluster struct {
	*sim.Cluster
	brokers    []*Broker // by ID
	controller *controllerNode
	faults     fault.Set

	clients *client.Pool
	senders map[string]*Sender // the latest run of each name
	loads   *Loads
}

// New returns a cluster whose controller is up, and whose brokers are down.
func New(cfg sim.Config) *Cluster {
	cfg.WritebackMs = writebackMs
	c := &Cluster{senders: map[string]*Sender{}}
	c.Cluster = sim.New(cfg, simMode{c})
	c.clients = client.NewPool(c.Cluster)
	c.loads = &Loads{cluster: c}
	c.controller = newControllerNode(c)
	for _, n := range c.Nodes() {
		c.brokers = append(c.brokers, &Broker{Node: n, cluster: c})
	}
	return c
}

// Start starts all brokers of a new cluster. They are registered and know the metadata at once, so
// that a script need not begin with a wait.
func (c *Cluster) Start() error {
	for _, b := range c.brokers {
		if err := b.Start(); err != nil {
			return err
		}
		b.startProcess()
		if err := b.process.receiveMetadata(c.controller.Image()); err != nil {
			return err
		}
		c.controller.publish()
	}
	return nil
}

// Brokers returns the brokers, by ID.
func (c *Cluster) Brokers() []*Broker { return c.brokers }

// Loads returns the applications that send at a steady rate.
func (c *Cluster) Loads() *Loads { return c.loads }

// Wait lets time pass, and all processes run. Nothing happens because a wait begins or ends, so two
// waits have the same effect as their sum.
func (c *Cluster) Wait(ms int64) error {
	if err := c.Advance(c.NowMs()+ms, c.runTimer); err != nil {
		return err
	}
	c.Pause()
	return nil
}

func (c *Cluster) runTimer(fire func() error) error {
	c.Spend(timerOperations)
	if err := fire(); err != nil {
		return err
	}
	if c.HasEndedFetches() { // answer a script's fetch now, and not when the wait happens to end
		return c.Poll()
	}
	return nil
}

// transmit calls a function when a message that is sent now has crossed the network.
func (c *Cluster) transmit(arrive func() error) {
	c.After(c.Metadata().Settings.NetworkLatencyMs, arrive)
}

// simMode implements sim.Mode.
type simMode struct{ cluster *Cluster }

func (m simMode) ConfigureBroker(n *sim.Node, cfg *broker.Config) {
	cfg.Alive = m.cluster.brokers[n.ID].mayJoinISR
	cfg.Groups = n.GroupHooks()
}

func (m simMode) BrokerPolled(n *sim.Node) { m.cluster.brokers[n.ID].process.afterPoll() }

func (m simMode) BrokerHalted(n *sim.Node) { m.cluster.brokers[n.ID].endProcess() }

func (m simMode) PlacePartition(p *meta.Partition) { m.cluster.controller.Place(p) }

// AssignRoles informs a serving broker at once, without a message. A broker that is still starting
// learns its roles from the controller.
func (m simMode) AssignRoles(n *sim.Node, partitions []*meta.Partition) (err error) {
	b := m.cluster.brokers[n.ID]
	if !b.Serving() {
		return nil
	}
	for _, p := range partitions {
		err = errors.Join(err, b.process.applyRole(n.Replica(p), p.Leadership))
	}
	return err
}
