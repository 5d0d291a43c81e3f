package sim

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/meta"
)

// CreateTopic creates a topic. Every running broker creates its logs at once, even an isolated one.
// A broker that is down creates them when it starts.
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

// host places new partitions, and creates their logs on the running brokers.
func (c *Cluster) host(partitions []*meta.Partition) (err error) {
	for _, p := range partitions {
		c.mode.PlacePartition(p)
	}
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
		err = errors.Join(err, c.mode.AssignRoles(n, partitions))
	}
	return err
}

// addReplicas adds a replica of each new partition to every node, and reports the partitions.
func (c *Cluster) addReplicas(partitions []*meta.Partition) {
	for _, p := range partitions {
		if p.Index == 0 {
			c.Emit(nil, topicCreated(p.Topic))
		}
		c.addToNodes(p)
		c.Emit(p, event.PartitionCreated{
			Topic:    p.Topic.Name,
			Leader:   p.Leader,
			ISR:      p.ISR,
			Replicas: p.Assignment(),
		})
	}
}

func topicCreated(t *meta.Topic) event.TopicCreated {
	return event.TopicCreated{
		Name:      t.Name,
		ID:        t.ID,
		Settings:  *t.Settings(),
		Overrides: t.Overrides(),
	}
}

func (c *Cluster) addToNodes(p *meta.Partition) {
	for _, n := range c.nodes {
		r := &Replica{Node: n, Partition: p}
		r.writeback = c.NewTimer(BrokersTurn, r.writeBack)
		n.replicas = append(n.replicas, r)
	}
}
