package broker

import (
	"cmp"
	"fmt"
	"slices"

	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// BrokerDefault as a count of partitions or replicas leaves the choice to the broker.
const BrokerDefault = -1

// maxNewPartitions limits what one request may create.
const maxNewPartitions = 10_000

// TopicSpec is a client's request for a topic.
type TopicSpec struct {
	Name                          string
	Partitions, ReplicationFactor int64        // both BrokerDefault if there are Assignments
	Assignments                   []Assignment // may be empty
	Configs                       []meta.ConfigPair
}

// Assignment names the brokers that should hold a partition.
type Assignment struct {
	Index   int32
	Brokers []int32
}

func (b *Broker) partitionCount(s TopicSpec) int64 {
	switch {
	case len(s.Assignments) > 0:
		return int64(len(s.Assignments))
	case s.Partitions == BrokerDefault:
		return b.cfg.Metadata.Settings.Partitions
	}
	return s.Partitions
}

// CheckTotal returns an error if one request may not create all these topics.
//
// Source: ReplicationControlManager.validateTotalNumberOfPartitions, 4.1.0.
func (b *Broker) CheckTotal(specs []TopicSpec) error {
	var total int64
	for _, s := range specs {
		total += max(b.partitionCount(s), 0)
	}
	if total > maxNewPartitions {
		return refuse(kerr.PolicyViolation, "one request may create at most %d partitions",
			maxNewPartitions)
	}
	return nil
}

// PlaceTopic is CreateTopic for a client's request to a cluster of one broker.
//
// Errors: of several, the first in this order: the name, the settings, the placement.
// Source: ReplicationControlManager.createTopics, 4.1.0.
func (b *Broker) PlaceTopic(s TopicSpec, validateOnly bool) (*meta.Topic, error) {
	if s.Name == "__cluster_metadata" {
		return nil, refuse(kerr.InvalidRequest, "the topic name %s is reserved for Kafka", s.Name)
	}
	overrides, err := meta.ParseOverrides(s.Configs)
	if err = cmp.Or(err, b.checkPlacement(s)); err != nil {
		_, earlier := b.CreateTopic(s.Name, 1, overrides, true)
		return nil, orEarlier(err, earlier)
	}
	return b.CreateTopic(s.Name, b.partitionCount(s), overrides, validateOnly)
}

// PlacePartitions is AddPartitions for a client's request to a cluster of one broker. assignments
// is nil, or has the brokers of each new partition.
//
// Source: ReplicationControlManager.createPartitions, 4.1.0.
func (b *Broker) PlacePartitions(name string, total int64, assignments [][]int32,
	validateOnly bool) error {
	if t := b.cfg.Metadata.Topic(name); t != nil && assignments != nil {
		var err error
		if added := total - int64(len(t.Partitions())); added != int64(len(assignments)) {
			err = refuse(kerr.InvalidReplicaAssignment, "give one assignment for each new partition: "+
				"%d, not %d", added, len(assignments))
		}
		for _, brokers := range assignments {
			err = cmp.Or(err, b.checkBrokers(brokers))
		}
		if err != nil {
			return orEarlier(err, b.AddPartitions(name, total, true))
		}
	}
	return b.AddPartitions(name, total, validateOnly)
}

// orEarlier prefers the error of a check that Kafka makes earlier. Our limit is not one of those.
func orEarlier(err, earlier error) error {
	if earlier != nil && kerr.CodeOf(earlier) != kerr.PolicyViolation {
		return earlier
	}
	return err
}

func (b *Broker) checkPlacement(s TopicSpec) error {
	switch factor := s.ReplicationFactor; {
	case len(s.Assignments) > 0 && (factor != BrokerDefault || s.Partitions != BrokerDefault):
		return refuse(kerr.InvalidRequest, "with a replica assignment, set the number of partitions "+
			"and the replication factor to -1")
	case len(s.Assignments) > 0:
		return b.checkAssignments(s.Assignments)
	case factor < 1 && factor != BrokerDefault:
		return refuse(kerr.InvalidReplicationFactor, "invalid replication factor %d: use 1 or -1", factor)
	case b.partitionCount(s) < 1:
		return refuse(kerr.InvalidPartitions, "invalid number of partitions %d: "+
			"use 1 or more, or -1 for the broker's default", s.Partitions)
	case factor > 1:
		return refuse(kerr.InvalidReplicationFactor, "replication factor %d needs more brokers, "+
			"and this cluster has one: use 1 or -1", factor)
	}
	return nil
}

func (b *Broker) checkAssignments(assignments []Assignment) error {
	assigned := make([]bool, len(assignments))
	for _, a := range assignments {
		if a.Index < 0 || int(a.Index) >= len(assigned) || assigned[a.Index] {
			return refuse(kerr.InvalidReplicaAssignment, "invalid assignment for partition %d: "+
				"assign each of the partitions 0 to %d once", a.Index, len(assigned)-1)
		}
		assigned[a.Index] = true
		if err := b.checkBrokers(a.Brokers); err != nil {
			return err
		}
	}
	return nil
}

// NodeID returns the id by which clients know a broker that is a cluster by itself.
func (b *Broker) NodeID() int32 { return int32(b.cfg.Metadata.Settings.NodeID) }

func (b *Broker) checkBrokers(brokers []int32) error {
	if !slices.Equal(brokers, []int32{b.NodeID()}) {
		return refuse(kerr.InvalidReplicaAssignment, "invalid replica assignment: "+
			"assign each partition to broker %d alone, the only one in this cluster", b.NodeID())
	}
	return nil
}

func refuse(code kerr.Code, format string, args ...any) error {
	return kerr.New(code, fmt.Sprintf(format, args...))
}
