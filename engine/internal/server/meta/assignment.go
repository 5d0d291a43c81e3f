package meta

import "kaenlog/engine/internal/server/replica"

// This file says which brokers replicate a partition.

// IsOffsetsLog reports whether the partition holds the groups that live on a scenario's brokers.
func (p *Partition) IsOffsetsLog() bool {
	return p.Topic.Name == OffsetsTopic && p.Topic.Settings().OffsetsReplicas > 0
}

// ReplicationFactor returns the number of replicas. Only the offsets log can have fewer than there
// are brokers. The other brokers' directories for it stay empty.
func (p *Partition) ReplicationFactor() int {
	if p.IsOffsetsLog() {
		return int(p.Topic.Settings().OffsetsReplicas)
	}
	return int(p.Topic.Settings().Replicas)
}

// ReplicaAt returns a replica by its place in the assignment. The first is the preferred leader:
// broker P for partition P, and the last broker for the offsets log.
func (p *Partition) ReplicaAt(place int) replica.ID {
	brokers := int(p.Topic.Settings().Replicas)
	first := int(p.Index)
	if p.IsOffsetsLog() {
		first = brokers - 1
	}
	return replica.ID((first + place) % brokers)
}

// Assignment returns all replicas in that order.
func (p *Partition) Assignment() (all []replica.ID) {
	for place := range p.ReplicationFactor() {
		all = append(all, p.ReplicaAt(place))
	}
	return all
}

// Replicas returns the brokers in the assignment.
func (p *Partition) Replicas() (all replica.Set) {
	for place := range p.ReplicationFactor() {
		all |= replica.Of(p.ReplicaAt(place))
	}
	return all
}

// EffectiveMinISR limits min.insync.replicas to the replication factor, as Kafka does.
func (p *Partition) EffectiveMinISR(s *Settings) int {
	return min(int(max(s.MinISR, 1)), p.ReplicationFactor())
}
