package kafka

import (
	"errors"

	"kaenlog/engine/internal/event"
	"kaenlog/engine/internal/play/sim"
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/internal/server/replica"
	"kaenlog/engine/kerr"
)

// ResetOffsets commits an offset for a group in some partitions, as kafka-consumer-groups does. In
// each it takes the nearest offset from the log start to the high watermark. It returns why it has
// changed nothing, or kerr.None.
//
// Source: ConsumerGroupCommand.resetOffsets and checkOffsetsRange, 4.1.0.
//
// Differs from Kafka: it takes no time, so it does not wait for a coordinator or a leader.
func (c *Cluster) ResetOffsets(groupName string, partitions []*meta.Partition,
	offset int64) (kerr.Code, error) {
	if !c.HostsGroups() {
		if err := c.startOwnCoordinator(); err != nil {
			return kerr.None, err
		}
	}
	e := event.OffsetsReset{}
	e.Group = groupName
	e.Partitions = sim.PartitionNames(partitions)
	e.State, e.Err = c.checkReset(groupName)
	if e.Err != kerr.None {
		c.Emit(nil, e)
		return e.Err, nil
	}

	commit := group.Commit{Identity: group.Identity{Group: groupName}, Generation: -1}
	for _, p := range partitions {
		if p.Leader == meta.NoLeader || !c.LeaderOf(p).Up() {
			e.Err = kerr.LeaderNotAvailable
			c.Emit(p, e)
			return e.Err, nil
		}
		log := c.LeaderOf(p).Log()
		commit.Offsets = append(commit.Offsets, group.Offset{
			Partition:   sim.TopicPartition(p),
			Offset:      max(log.Start(), min(offset, log.HighWatermark())),
			LeaderEpoch: replica.NoEpoch,
		})
	}
	c.Emit(nil, event.OffsetsReset{GroupOffsets: sim.GroupOffsets(groupName, commit.Offsets)})
	c.Spend(sim.WriteOperations)
	c.Coordinator().Commit(event.Consumer{}, &commit)
	if c.HostsGroups() {
		return kerr.None, errors.Join(commit.Offsets[0].Err, c.replicateOffsetsNow())
	}
	return kerr.None, errors.Join(commit.Offsets[0].Err, c.scheduleCoordinator())
}

// checkReset returns why the coordinator would not take a reset, with the state of a group that has
// members.
func (c *Cluster) checkReset(groupName string) (group.State, kerr.Code) {
	coordinator := c.Coordinator()
	if coordinator == nil {
		return "", kerr.CoordinatorNotAvailable
	}
	state := coordinator.Group(groupName).State
	switch {
	case state != group.Empty && state != group.Dead:
		return state, kerr.NonEmptyGroup
	case c.HostsGroups() && !c.canReplicateOffsets():
		return "", kerr.CoordinatorNotAvailable
	}
	return "", kerr.None
}

// canReplicateOffsets reports whether the coordinator's broker reaches enough in-sync replicas for
// a commit to succeed, if only after the ISR has shrunk.
func (c *Cluster) canReplicateOffsets() bool {
	log := c.OffsetsLog()
	leader := c.brokers[c.Coordinator().Node.ID]
	isr := leader.Replica(log).Known().ISR
	reached := 0
	for _, b := range c.brokers {
		if b == leader || isr.Has(b.ID) && b.Reachable() && leader.Reachable() {
			reached++
		}
	}
	if reached < isr.Len() && !leader.process.reachesController() {
		return false
	}
	return reached >= log.EffectiveMinISR(log.Topic.Settings())
}
