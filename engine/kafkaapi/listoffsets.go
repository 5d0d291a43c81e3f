package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/broker"
	"kaenlog/engine/internal/server/meta"
	"kaenlog/engine/kerr"
)

// offsetQuery is what a ListOffsets request asks about one partition.
type offsetQuery struct {
	kmsg.ListOffsetsRequestTopicPartition
	mentions      int
	readCommitted bool
}

// listOffsets answers once for each partition.
//
// Source: ReplicaManager.fetchOffset, 4.1.0.
func (b *Broker) listOffsets(c call, req *kmsg.ListOffsetsRequest) ([]byte, error) {
	var queries partitionSet[offsetQuery]
	for _, t := range req.Topics {
		for _, p := range t.Partitions {
			q := queries.at(t.Topic, p.Partition)
			*q = offsetQuery{p, q.mentions + 1, req.IsolationLevel == readCommitted}
		}
	}
	queries.groupByTopic()
	response := &kmsg.ListOffsetsResponse{}
	for name, run := range queries.topics {
		found, result := b.core.Metadata().Topic(name), kmsg.ListOffsetsResponseTopic{Topic: name}
		injected := c.injected(name)
		for _, q := range run {
			result.Partitions = append(result.Partitions, b.listOffset(c, found, q, injected))
		}
		response.Topics = append(response.Topics, result)
	}
	return c.frame(response, 0), nil
}

func (b *Broker) listOffset(c call, t *meta.Topic, q offsetQuery,
	injected error) kmsg.ListOffsetsResponseTopicPartition {
	r := kmsg.NewListOffsetsResponseTopicPartition()
	switch r.Partition = q.Partition; {
	case injected != nil:
		r.ErrorCode = c.errorCode(injected)
	case q.mentions > 1:
		r.ErrorCode = int16(kerr.InvalidRequest)
	case q.Timestamp < lowestTimestamp(c.APIVersion):
		r.ErrorCode = int16(kerr.UnsupportedVersion)
	default:
		at, err := b.core.OffsetAt(partitionOf(t, q.Partition), q.Timestamp, q.CurrentLeaderEpoch,
			q.readCommitted)
		r.Offset, r.Timestamp, r.LeaderEpoch = at.Offset, at.TimestampMs, at.LeaderEpoch
		r.ErrorCode = int16(wireCode(err))
		b.reportRead(err)
		b.noteListedOffset(readerOf(c, partitionOf(t, q.Partition)), q.Timestamp, at.Offset)
	}
	return r
}

// lowestTimestamp returns the last of the special timestamps that a version knows.
func lowestTimestamp(version int16) int64 {
	switch {
	case version >= 9:
		return broker.LatestTiered
	case version == 8:
		return broker.EarliestLocal
	case version == 7:
		return broker.MaxTimestamp
	}
	return broker.Earliest
}
