package kafkaapi

import (
	"cmp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/group"
	"kaenlog/engine/internal/server/txn"
)

// txnOffsetCommit stores offsets that take effect when their transaction commits, and answers in
// the order of the request.
//
// Source: KafkaApis.handleTxnOffsetCommitRequest, 4.1.0.
func (b *Broker) txnOffsetCommit(c call, req *kmsg.TxnOffsetCommitRequest) ([]byte, error) {
	commit := &group.Commit{Generation: req.Generation, Group: req.Group,
		MemberID: req.MemberID, InstanceID: nameOrEmpty(req.InstanceID)}
	for _, t := range req.Topics {
		injected := c.injected(t.Topic)
		for _, p := range t.Partitions {
			commit.Offsets = append(commit.Offsets, group.Offset{Offset: p.Offset, Err: injected,
				Topic: t.Topic, Index: p.Partition,
				LeaderEpoch: p.LeaderEpoch, Metadata: nameOrEmpty(p.Metadata)})
		}
	}
	if slices.ContainsFunc(commit.Offsets, func(o group.Offset) bool { return o.Err == nil }) {
		b.commitInTransaction(c, req, commit)
	}
	b.narrateRefusedCommit(c, commit)
	b.narratePendingOffsets(req.TransactionalID, commit)
	response, results := &kmsg.TxnOffsetCommitResponse{}, commit.Offsets
	for _, t := range req.Topics {
		r := kmsg.TxnOffsetCommitResponseTopic{Topic: t.Topic}
		for i, p := range t.Partitions {
			r.Partitions = append(r.Partitions, kmsg.TxnOffsetCommitResponseTopicPartition{
				Partition: p.Partition, ErrorCode: b.groupCode(req.Group, results[i].Err)})
		}
		if results = results[len(t.Partitions):]; len(r.Partitions) > 0 {
			response.Topics = append(response.Topics, r)
		}
	}
	return c.frame(response, 0), nil
}

func (b *Broker) commitInTransaction(c call, req *kmsg.TxnOffsetCommitRequest,
	commit *group.Commit) {
	coordinator, err := b.core.TxnCoordinator()
	if err == nil {
		coordinator.CommitOffsets(req.TransactionalID,
			txn.Producer{ID: req.ProducerID, Epoch: req.ProducerEpoch}, c.protocol(), commit)
	}
	for i := range commit.Offsets {
		commit.Offsets[i].Err = c.forVersion(cmp.Or(commit.Offsets[i].Err, err))
	}
}
