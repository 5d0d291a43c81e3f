package broker

import (
	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/meta"
)

// ConsumerHeartbeat answers a member of the consumer protocol.
func (c *Coordinator) ConsumerHeartbeat(
	h *group.ConsumerHeartbeat) (group.ConsumerHeartbeatResult, error) {
	var result group.ConsumerHeartbeatResult
	err := c.ask(func(g *group.Coordinator, nowMs int64) (err error) {
		result, err = g.ConsumerHeartbeat(h, nowMs)
		return err
	})
	if err != nil {
		return group.ConsumerHeartbeatResult{}, err
	}
	return result, nil
}

// CheckOffsetFetch returns an error if such a member may not fetch the group's offsets.
func (c *Coordinator) CheckOffsetFetch(groupID string, memberID *string, epoch int32) error {
	return c.ask(func(g *group.Coordinator, nowMs int64) error {
		return g.CheckOffsetFetch(groupID, memberID, epoch, nowMs)
	})
}

// TopicsOf returns a cluster's topics as a group coordinator needs them.
func TopicsOf(cluster *meta.Cluster) group.Topics { return clusterTopics{cluster} }

type clusterTopics struct{ cluster *meta.Cluster }

// Topic implements group.Topics.
func (c clusterTopics) Topic(name string) (group.Topic, bool) {
	t := c.cluster.Topic(name)
	if t == nil || len(t.Partitions()) == 0 {
		return group.Topic{}, false
	}
	return group.Topic{ID: t.ID, Partitions: int32(len(t.Partitions()))}, true
}

// Name implements group.Topics.
func (c clusterTopics) Name(id [16]byte) string {
	if t := c.cluster.TopicByID(id); t != nil {
		return t.Name
	}
	return ""
}
