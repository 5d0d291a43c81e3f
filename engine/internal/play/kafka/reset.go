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
// Differs from Kafka: it takes no time, so it does not wait for a coordinator, its replicas or a
// leader.
func (c *Cluster) ResetOffsets(groupName string, partitions []*meta.Partition,
	offset int64) (kerr.Code, error) {
	e := event.OffsetsReset{Group: groupName, Partitions: sim.PartitionNames(partitions)}
	e.State, e.Err = c.checkReset(groupName)
	if e.Err != kerr.None {
		c.Emit(nil, e)
		return e.Err, nil
	}

	commit := group.Commit{Group: groupName, Generation: -1}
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
	return kerr.None, errors.Join(commit.Offsets[0].Err, c.replicateOffsetsNow())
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
	case !c.canReplicateOffsets():
		return "", kerr.CoordinatorNotAvailable
	}
	return "", kerr.None
}

// canReplicateOffsets reports whether replicateOffsetsNow would make a commit safe: the controller
// has enough in-sync replicas, and each of them would get it.
func (c *Cluster) canReplicateOffsets() bool {
	log := c.OffsetsLog()
	for _, b := range c.brokers {
		isFollower := log.ISR.Has(b.ID) && b.Node != c.Coordinator().Node
		if isFollower && c.promptFollower(b) == nil {
			return false
		}
	}
	return log.ISR.Len() >= log.EffectiveMinISR(log.Topic.Settings())
}
