package sim

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
)

// The methods in this file change the metadata, and tell every running broker at once, even an
// isolated one. A broker that is down learns of the change when it starts. Kafka mode creates its
// topics like that too, but leaves the rest to controllernode.go.

// Start starts all brokers of a new cluster.
func (c *Cluster) Start() error {
	for _, n := range c.nodes {
		if err := n.Start(); err != nil {
			return err
		}
		if c.controller != nil {
			if err := n.join().learn(c.controller.Image()); err != nil {
				return err
			}
			c.controller.publish()
		} else if err := n.applyRoles(c.metadata.Partitions()); err != nil {
			return err
		}
	}
	return nil
}

// CreateTopic creates a topic. Like AddPartitions, it needs CanPlace.
//
// Errors: those of meta.CheckName and meta.Cluster.NewTopic; nothing has changed then.
func (c *Cluster) CreateTopic(name string, partitions int64,
	overrides []meta.Override) (*meta.Topic, error) {
	if err := meta.CheckName(name); err != nil {
		return nil, err
	}
	t, err := c.metadata.NewTopic(name, partitions, overrides, c.nowMs)
	if err != nil {
		return nil, err
	}
	c.metadata.Add(t)
	return t, c.host(t.Partitions())
}

// AddPartitions raises the number of a topic's partitions to total.
//
// Errors: those of meta.Cluster.NewPartitions; nothing has changed then.
func (c *Cluster) AddPartitions(t *meta.Topic, total int64) error {
	added, err := c.metadata.NewPartitions(t, total)
	if err != nil {
		return err
	}
	c.metadata.AddPartitions(t, added)
	return c.host(added)
}

// addReplicas gives every node a replica of new partitions.
func (c *Cluster) addReplicas(partitions []*meta.Partition) {
	for _, p := range partitions {
		if p.Index == 0 {
			c.Emit(nil, event.TopicCreated{Name: p.Topic.Name, Settings: *p.Topic.Settings()})
		}
		for _, n := range c.nodes {
			r := &Replica{Node: n, Partition: p}
			r.writeback, n.replicas = c.NewTimer(BrokersTurn, r.writeBack), append(n.replicas, r)
		}
		if c.controller != nil {
			c.controller.Place(p)
		}
		c.Emit(p, event.PartitionCreated{Topic: p.Topic.Name, Leader: p.Leader, ISR: p.ISR})
	}
}

func (c *Cluster) host(partitions []*meta.Partition) (err error) {
	c.addReplicas(partitions)
	for _, n := range c.nodes {
		if !n.Up() {
			continue
		}
		if err := n.broker.Host(partitions); err != nil {
			return err
		}
		for _, p := range partitions {
			err = errors.Join(err, n.Replica(p).listSegments())
		}
		if n.Serving() {
			err = errors.Join(err, n.applyRoles(partitions))
		}
	}
	return err
}

// Rejoin gives a restarted broker its roles, after its logs have been recovered: see
// meta.Partition.Restarted.
//
// Errors: only failures of the simulation.
func (c *Cluster) Rejoin(n *Node) (err error) {
	if len(c.nodes) == 1 {
		return nil
	}
	led := false
	for _, r := range n.Replicas() {
		if r.Partition.Restarted(n.ID) {
			led, err = true, errors.Join(err, c.announce(r, false))
		} else {
			err = errors.Join(err, r.learn(r.Partition.Leadership))
		}
	}
	if led {
		err = errors.Join(err, c.Settle())
	}
	return err
}

// Elect makes a replica the leader of its partition: see meta.Partition.Elect. It may be down: an
// election can set off a Faults.CrashAfter, and those decided with it must still take place.
//
// Errors: meta.ErrOutOfSync; nothing has changed then.
func (c *Cluster) Elect(r *Replica, allowUnclean bool) error {
	var reachable replica.Set
	for _, n := range c.nodes {
		if n.Reachable() {
			reachable |= replica.Of(n.ID)
		}
	}
	unclean, err := r.Partition.Elect(r.ID, reachable, allowUnclean)
	if err != nil {
		return err
	}
	return errors.Join(c.announce(r, unclean), c.Settle())
}

// announce tells the brokers of a new leader epoch.
func (c *Cluster) announce(leader *Replica, unclean bool) (err error) {
	p := leader.Partition
	offsets, _ := leader.Offsets() // a log that cannot be opened is an error of its restart
	c.Emit(p, event.Elected{Leader: leader.ID, Epoch: p.Epoch, Offset: offsets.End, ISR: p.ISR,
		Unclean: unclean})
	if leader.Up() { // sooner or later, each broker writes all the epochs again
		c.operations += int64(len(c.nodes)*len(leader.hosted().Epochs())) / epochsPerOperation
	}
	for _, n := range c.nodes {
		if n.Up() {
			err = errors.Join(err, n.Replica(p).learn(p.Leadership))
		}
	}
	return err
}

func (n *Node) applyRoles(partitions []*meta.Partition) (err error) {
	for _, p := range partitions {
		err = errors.Join(err, n.Replica(p).learn(p.Leadership))
	}
	return err
}

// known returns a running broker's copy of the partition's metadata.
func (r *Replica) known() meta.Leadership { return r.hosted().Known }

// learn replaces that copy.
func (r *Replica) learn(l meta.Leadership) error {
	isNewEpoch := l.Epoch != r.known().Epoch
	if r.proposal = nil; r.member != nil {
		r.emit(event.Learned{Leadership: l})
	}
	err := r.run(func(p *broker.Partition) error { return p.ApplyRole(l) })
	if r.member != nil && isNewEpoch {
		r.startFetching()
	}
	return err
}
