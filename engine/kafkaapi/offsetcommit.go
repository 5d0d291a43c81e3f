package kafkaapi

import (
	"cmp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
)

// offsetCommit stores offsets, and answers in the order of the request. As in Kafka, the last of
// several offsets for a partition counts.
//
// Differs from Kafka: the retention time of versions 2 to 4 is ignored.
//
// Source: KafkaApis.handleOffsetCommitRequest, 4.1.0.
func (b *Broker) offsetCommit(c call, req *kmsg.OffsetCommitRequest) ([]byte, error) {
	commit := &group.Commit{Generation: req.Generation, ReportsMissingGroup: req.Version >= 9,
		Group: req.Group, MemberID: req.MemberID,
		InstanceID: nameOrEmpty(req.InstanceID)}
	for _, t := range req.Topics {
		injected := c.injected(t.Topic)
		for _, p := range t.Partitions {
			commit.Offsets = append(commit.Offsets, group.Offset{Offset: p.Offset, Err: injected,
				Topic: t.Topic, Index: p.Partition,
				LeaderEpoch: p.LeaderEpoch, Metadata: nameOrEmpty(p.Metadata)})
		}
	}
	if slices.ContainsFunc(commit.Offsets, func(o group.Offset) bool { return o.Err == nil }) {
		b.commit(commit)
	}
	b.narrateRefusedCommit(c, commit)
	response, results := &kmsg.OffsetCommitResponse{}, commit.Offsets
	for _, t := range req.Topics {
		r := kmsg.OffsetCommitResponseTopic{Topic: t.Topic}
		for i, p := range t.Partitions {
			r.Partitions = append(r.Partitions, kmsg.OffsetCommitResponseTopicPartition{
				Partition: p.Partition, ErrorCode: b.groupCode(req.Group, results[i].Err)})
		}
		if results = results[len(t.Partitions):]; len(r.Partitions) > 0 {
			response.Topics = append(response.Topics, r)
		}
	}
	return c.frame(response, 0), nil
}

func (b *Broker) commit(commit *group.Commit) {
	coordinator, err := b.core.Coordinator()
	if err == nil {
		coordinator.Commit(commit)
	}
	for i := range commit.Offsets {
		commit.Offsets[i].Err = cmp.Or(commit.Offsets[i].Err, err)
	}
}
