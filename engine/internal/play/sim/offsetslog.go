package sim

import (
	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
)

// This file has the groups that live on the brokers: their log, and the broker that coordinates.

// offsetsOverrides keep a script's settings for its own topics from breaking the offsets log. Its
// segments are small, so that compaction bounds the memory of a long run.
var offsetsOverrides = []meta.Override{
	{Name: "cleanup.policy", Text: "compact"},
	{Name: "max.message.bytes", Text: "262144"},
	{Name: "segment.bytes", Text: "262144"},
}

// HostsGroups reports whether the groups live on the brokers, as they do in Kafka mode. In step
// mode, they have a machine of their own.
func (c *Cluster) HostsGroups() bool { return c.metadata.Settings.OffsetsReplicas > 0 }

// OffsetsLog returns their partition. It is nil if it needs more replicas than there are brokers.
func (c *Cluster) OffsetsLog() *meta.Partition { return c.offsetsLog }

// createOffsetsLog adds that partition to a new cluster, if it can have one.
//
// Differs from Kafka: there the first FindCoordinator request creates it.
func (c *Cluster) createOffsetsLog() {
	s := &c.metadata.Settings
	if !c.HostsGroups() || s.OffsetsReplicas > s.Replicas {
		return
	}
	t, err := c.metadata.NewTopic(meta.OffsetsTopic, 1, offsetsOverrides, 0)
	if err != nil {
		panic("sim: creating the offsets log: " + err.Error())
	}
	c.metadata.Add(t)
	p := t.Partitions()[0]
	c.offsetsLog = p
	c.addToNodes(p)
	c.Emit(nil, event.OffsetsLogCreated{Topic: topicCreated(t), Replicas: p.Assignment()})
}

// isHidden reports whether the events of a partition are left out. p may be nil.
func (c *Cluster) isHidden(p *meta.Partition) bool { return p != nil && p == c.offsetsLog }

// Coordinator returns the broker's coordinator, or nil unless it believes that it leads the offsets
// log.
func (n *Node) Coordinator() *Coordinator { return n.coordinator }

// GroupHooks returns what a broker that may become the coordinator needs in its Config.
func (n *Node) GroupHooks() broker.GroupHooks {
	observe := func(e group.Event) {
		if n.coordinator != nil && n.coordinator.IsCurrent() {
			n.coordinator.observe(e)
		}
	}
	return broker.GroupHooks{Observe: observe, NewMemberID: n.cluster.members.newID}
}

// updateCoordinator follows a change of the broker's role in the offsets log.
func (n *Node) updateCoordinator() error {
	core := n.broker.ElectedCoordinator()
	if n.coordinator != nil && n.coordinator.core == core {
		return nil
	}
	n.dropCoordinator()
	if core == nil {
		return nil
	}
	n.coordinator = &Coordinator{cluster: n.cluster, core: core, Node: n}
	n.cluster.operations += restartOperations
	n.cluster.work += core.Size()
	loaded, err := n.coordinator.describeAll()
	if err != nil {
		return err
	}
	n.cluster.coordinator = n.coordinator
	n.Emit(loaded)
	return nil
}

func (n *Node) dropCoordinator() {
	if n.cluster.coordinator == n.coordinator {
		n.cluster.coordinator = nil
	}
	n.coordinator = nil
}

// IsCurrent reports whether the coordinator runs, and no other has taken over.
func (c *Coordinator) IsCurrent() bool { return c.cluster.coordinator == c }

func (c *Coordinator) describeAll() (e event.CoordinatorLoaded, _ error) {
	groups, err := c.core.List()
	if err != nil {
		return e, err
	}
	for _, g := range groups {
		offsets, err := c.core.Committed(g.ID, nil)
		if err != nil {
			return e, err
		}
		e.Groups = append(e.Groups, c.Group(g.ID))
		e.Offsets = append(e.Offsets, GroupOffsets(g.ID, offsets))
	}
	return e, nil
}

// GroupOffsets describes some of a group's offsets for an event.
func GroupOffsets(groupName string, offsets []group.Offset) event.GroupOffsets {
	e := event.GroupOffsets{Group: groupName}
	for _, o := range offsets {
		e.Partitions = append(e.Partitions, meta.PartitionName(o.Topic, o.Index))
		e.Offsets = append(e.Offsets, o.Offset)
	}
	return e
}

// Commit passes on a consumer's OffsetCommit: see broker.Coordinator.Commit. A broker's coordinator
// reports the offsets once they are replicated.
func (c *Coordinator) Commit(who event.Consumer, req *group.Commit) (firstLogOffset int64) {
	firstLogOffset = c.core.Commit(req)
	if c.Node == nil || req.Offsets[0].Err != nil {
		return firstLogOffset
	}
	stored := event.OffsetsStored{GroupOffsets: GroupOffsets(req.Group, req.Offsets), Consumer: who}
	c.core.WatchReplicas(func(err error) {
		if err == nil && c.IsCurrent() && c.hasGroup(req.Group) { // it may have expired meanwhile
			c.cluster.Emit(nil, stored)
		}
	})
	return firstLogOffset
}

func (c *Coordinator) hasGroup(name string) bool {
	_, err := c.core.Describe(name)
	return err == nil
}
