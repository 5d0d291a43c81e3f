// Package controller is a cluster's only controller, as a state machine. It registers and fences
// brokers (this file), and decides who leads each partition and who is in sync (partition.go).
// topic.go changes a topic's settings.
//
// It has no clock or network. Its driver passes requests in, calls Poll when NextDeadline has
// passed, and carries each new Image to the brokers.
//
// Concurrency: one goroutine at a time.
package controller

import (
	"math"
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// rebalanceIntervalMs is Kafka's default leader.imbalance.check.interval.seconds.
const rebalanceIntervalMs = 300_000

// Broker is a broker's registration.
type Broker struct {
	Incarnation          int   // tells the runs of its process apart
	Epoch                int64 // the broker epoch, which each registration raises
	Fenced, ShuttingDown bool
}

// Active reports whether the broker may lead, and join an ISR.
func (b Broker) Active() bool { return !b.Fenced && !b.ShuttingDown }

// Image is the metadata at one moment. It never changes.
type Image struct {
	Version    int
	Brokers    []Broker
	Partitions map[*meta.Partition]meta.Leadership
	Settings   map[*meta.Partition]*meta.Settings // of each partition's topic
}

// Controller changes the Leadership of a cluster's partitions.
type Controller struct {
	metadata *meta.Cluster
	observe  func(Change)
	brokers  []Broker
	version  int
	image    *Image // nil after a change

	// A restart forgets these.
	heardMs                  []int64 // by broker
	activatedMs, rebalanceMs int64
	uncleanCheckMs           int64
}

// New returns the controller of a cluster whose brokers are all active, in incarnation 0. observe
// is called after each change. Activate comes next.
func New(metadata *meta.Cluster, observe func(Change)) *Controller {
	return &Controller{metadata: metadata, observe: observe,
		brokers: slices.Repeat([]Broker{{Epoch: 1}}, int(metadata.Settings.Replicas))}
}

// Activate starts or restarts the controller. Each broker that is not fenced gets a full session,
// dead or alive.
//
// Source: ClusterControlManager.activate, 4.1.0.
func (c *Controller) Activate(nowMs int64) {
	c.heardMs = slices.Repeat([]int64{nowMs}, len(c.brokers))
	c.activatedMs, c.rebalanceMs = nowMs, math.MaxInt64
	c.scheduleRebalance(nowMs)
	c.scheduleUncleanCheck(nowMs)
}

// Image returns the metadata as it is now.
func (c *Controller) Image() *Image {
	if c.image == nil {
		c.version++
		c.image = &Image{
			Version:    c.version,
			Brokers:    slices.Clone(c.brokers),
			Partitions: map[*meta.Partition]meta.Leadership{},
			Settings:   map[*meta.Partition]*meta.Settings{},
		}
		for _, p := range c.metadata.Partitions() {
			c.image.Partitions[p] = p.Leadership
			c.image.Settings[p] = p.Topic.Settings()
		}
	}
	return c.image
}

func (c *Controller) record(change Change) {
	c.image = nil
	c.observe(change)
}

// Register admits a new run of a broker, fenced, and returns its epoch. It refuses while the
// session of the last run lasts. cleanEpoch is the epoch that the broker saved at its last clean
// stop, or 0. Unless that is its latest, the broker may have lost records.
//
// Source: ClusterControlManager.registerBroker, 4.1.0.
func (c *Controller) Register(id replica.ID, incarnation int, cleanEpoch,
	nowMs int64) (epoch int64, ok bool) {
	b := &c.brokers[id]
	if b.Incarnation == incarnation { // the response was lost
		return b.Epoch, true
	} else if !b.Fenced && nowMs < c.expiresAt(id) {
		return 0, false
	}
	cause := UncleanRegistration
	if cleanEpoch == b.Epoch {
		cause = CleanRegistration
	}
	*b = Broker{Incarnation: incarnation, Epoch: b.Epoch + 1, Fenced: true}
	c.brokerChanged(id, cause)
	return b.Epoch, true
}

// Heartbeat renews a broker's session, and unfences it. One that wants to shut down gives up its
// partitions instead. It may exit once it leads none.
//
// Source: BrokerHeartbeatManager.calculateNextBrokerState, 4.1.0.
//
// Differs from Kafka: the exit does not wait until the other brokers know the new leaders.
func (c *Controller) Heartbeat(id replica.ID, epoch int64, wantsShutdown bool,
	nowMs int64) (mayExit bool) {
	b := &c.brokers[id]
	if epoch != b.Epoch {
		return false
	}
	leads := func(p *meta.Partition) bool { return p.Leader == id }
	switch c.heardMs[id] = nowMs; {
	case !wantsShutdown && b.Fenced && !b.ShuttingDown:
		b.Fenced = false
		c.brokerChanged(id, Unfenced)
	case !wantsShutdown || b.Fenced:
	case slices.ContainsFunc(c.metadata.Partitions(), leads):
		b.ShuttingDown = true
		c.brokerChanged(id, ShuttingDown)
	default:
		b.Fenced, b.ShuttingDown = true, true
		c.brokerChanged(id, ShutDown)
	}
	return wantsShutdown && b.Fenced
}

func (c *Controller) expiresAt(id replica.ID) int64 {
	return c.heardMs[id] + c.metadata.Settings.BrokerSessionMs + 1
}

// nextToFence returns the broker whose session ends first, and the check that will notice. There
// are eight checks in a session timeout.
//
// Source: QuorumController.maybeFenceStaleBrokerPeriodNs, 4.1.0.
func (c *Controller) nextToFence() (first replica.ID, atMs int64) {
	first = meta.NoLeader
	for id, b := range c.brokers {
		if !b.Fenced && (first == meta.NoLeader || c.heardMs[id] < c.heardMs[first]) {
			first = replica.ID(id)
		}
	}
	if first == meta.NoLeader {
		return first, math.MaxInt64
	}
	periodMs := max(c.metadata.Settings.BrokerSessionMs/8, 1)
	checks := (c.expiresAt(first) - c.activatedMs + periodMs - 1) / periodMs
	return first, c.activatedMs + checks*periodMs
}

// NextDeadline returns when Poll has something to do, or math.MaxInt64.
func (c *Controller) NextDeadline() int64 {
	_, fenceMs := c.nextToFence()
	return min(fenceMs, c.rebalanceMs, c.uncleanCheckMs)
}

// Poll fences the brokers whose sessions have expired. It takes them one by one, so a dead one may
// be elected in between. Every five minutes, it moves leadership back to the preferred replicas,
// and holds the unclean elections that topics allow.
//
// Source: ReplicationControlManager.maybeFenceOneStaleBroker and maybeBalancePartitionLeaders,
// 4.1.0.
func (c *Controller) Poll(nowMs int64) {
	for id, atMs := c.nextToFence(); atMs <= nowMs; id, atMs = c.nextToFence() {
		c.brokers[id].Fenced = true
		c.brokerChanged(id, Fenced)
	}
	if nowMs >= c.uncleanCheckMs {
		c.electUncleanLeaders()
	}
	if nowMs >= c.rebalanceMs {
		for _, p := range c.metadata.Partitions() {
			c.Elect(p, false)
		}
		c.scheduleRebalance(nowMs)
	}
}

func (c *Controller) scheduleRebalance(nowMs int64) {
	if c.metadata.Settings.AutoLeaderRebalance {
		c.rebalanceMs = nowMs + rebalanceIntervalMs
	}
}

// Active returns the brokers that may lead.
func (c *Controller) Active() (active replica.Set) {
	for id, b := range c.brokers {
		if b.Active() {
			active |= replica.Of(replica.ID(id))
		}
	}
	return active
}
