package controller

import (
	"math"
	"slices"

	"kaenlog/engine/internal/server/meta"
)

// uncleanCheckIntervalMs is Kafka's default unclean.leader.election.interval.ms.
const uncleanCheckIntervalMs = 300_000

// TopicAltered must follow meta.Cluster.AlterTopic, and takes the overrides that have changed.
//
// Source: ConfigurationControlManager.incrementalAlterConfigs, 4.1.0.
func (c *Controller) TopicAltered(t *meta.Topic, changed []meta.Override, nowMs int64) {
	c.image = nil
	isMinISR := func(o meta.Override) bool { return o.Name == "min.insync.replicas" }
	if slices.ContainsFunc(changed, isMinISR) {
		for _, p := range t.Partitions() {
			c.clearELR(p)
		}
	}
	c.scheduleUncleanCheck(nowMs)
}

// clearELR forgets the eligible replicas, since the high watermark may pass them under another
// min.insync.replicas. It forgets the last leader too, so a partition without a leader then needs
// an unclean election.
//
// Source: ReplicationControlManager.removeTopicElrs, 4.1.0.
func (c *Controller) clearELR(p *meta.Partition) {
	if p.ELR == 0 && p.LastKnown == 0 {
		return
	}
	change := Change{Cause: MinISRChanged, Broker: meta.NoLeader, Partition: p, From: p.Leadership}
	p.ELR = 0
	p.LastKnown = 0
	p.PartitionEpoch++
	c.record(change)
}

func awaitsUncleanElection(p *meta.Partition) bool {
	return p.Leader == meta.NoLeader && p.Topic.Settings().UncleanElection
}

// scheduleUncleanCheck schedules Kafka's next periodic check, if a partition waits for it. That
// only matters for a topic that has enabled unclean elections after it lost its leader. Any other
// gets its election as soon as a broker is active.
func (c *Controller) scheduleUncleanCheck(nowMs int64) {
	c.uncleanCheckMs = math.MaxInt64
	if slices.ContainsFunc(c.metadata.Partitions(), awaitsUncleanElection) {
		sinceLastCheckMs := (nowMs - c.activatedMs) % uncleanCheckIntervalMs
		c.uncleanCheckMs = nowMs - sinceLastCheckMs + uncleanCheckIntervalMs
	}
}

// electUncleanLeaders runs the periodic check.
//
// Source: ReplicationControlManager.maybeElectUncleanLeaders, 4.1.0.
func (c *Controller) electUncleanLeaders() {
	c.uncleanCheckMs = math.MaxInt64
	for _, p := range c.metadata.Partitions() {
		if awaitsUncleanElection(p) {
			c.Elect(p, true)
		}
	}
}
