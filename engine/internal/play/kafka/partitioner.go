package kafka

import (
	"kaenlog/engine/internal/play/client"
	"kaenlog/engine/internal/server/meta"
)

// This file has the part of a Sender that chooses a record's partition.

// partitionChoice is a record's partition, and what has decided on it.
type partitionChoice struct {
	partition *meta.Partition
	hash      int              // set if the record's key has decided
	sticky    *stickyPartition // set if the record has neither a partition nor a key
}

// stickyPartition is where a topic's records without a key go, and how much has gone there.
type stickyPartition struct {
	index int
	bytes int64
}

// choosePartition chooses among the partitions of the record's topic that the producer knows.
func (s *Sender) choosePartition(r *pendingRecord, known []*meta.Partition) partitionChoice {
	if r.partition != nil {
		return partitionChoice{partition: r.partition}
	}
	if r.Key != nil {
		index, hash := client.PartitionForKey(r.Key, len(known))
		return partitionChoice{partition: known[index], hash: hash}
	}
	sticky := s.sticky[r.topic]
	if sticky == nil {
		sticky = &stickyPartition{index: s.nextAvailable(known, 0)}
		s.sticky[r.topic] = sticky
	} else if s.mustSwitchFrom(known[sticky.index], sticky.bytes) {
		sticky.index = s.nextAvailable(known, sticky.index+1)
		sticky.bytes = 0
	}
	return partitionChoice{partition: known[sticky.index], sticky: sticky}
}

// mustSwitchFrom reports whether a sticky partition has had its share of bytes. That is batch.size,
// or up to twice as much while it has an open batch to fill.
func (s *Sender) mustSwitchFrom(p *meta.Partition, bytes int64) bool {
	if bytes < s.settings.BatchSize {
		return false
	}
	return bytes >= 2*s.settings.BatchSize || s.queueOf(p).openBatch() == nil
}

// nextAvailable returns the first index from start on whose partition has a leader, wrapping around
// at the end. If none has a leader, it returns the first that it has tried.
//
// Differs from Kafka: Java chooses at random, and favours short queues.
func (s *Sender) nextAvailable(known []*meta.Partition, start int) int {
	for i := range known {
		index := (start + i) % len(known)
		leader := s.metadata.findLeader(known[index])
		if leader.broker != nil {
			return index
		}
	}
	return start % len(known)
}
