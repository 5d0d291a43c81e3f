package kafkaapi

import (
	"cmp"
	"errors"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/fault"
	"kaenlog/engine/internal/server/txn"
)

// addPartitionsToTxn answers in the order of the request. Only the first protocol has this request.
//
// Differs from Kafka: versions 4 and 5, which only brokers send to each other, are not announced.
//
// Source: KafkaApis.handleAddPartitionsToTxnRequest, 4.1.0.
func (b *Broker) addPartitionsToTxn(c call, req *kmsg.AddPartitionsToTxnRequest) ([]byte, error) {
	var partitions []txn.Partition
	for _, t := range req.Topics {
		if c.injected(t.Topic) != nil {
			continue
		}
		for _, index := range t.Partitions {
			partitions = append(partitions, txn.Partition{Topic: t.Topic, Index: index})
		}
	}
	var outcomes []error
	if len(partitions) > 0 || !c.faults.Has(fault.Error) {
		outcomes = b.addPartitions(c, req, partitions)
	}
	response := &kmsg.AddPartitionsToTxnResponse{}
	for _, t := range req.Topics {
		r, injected := kmsg.AddPartitionsToTxnResponseTopic{Topic: t.Topic}, c.injected(t.Topic)
		for _, index := range t.Partitions {
			err := injected
			if err == nil {
				err, outcomes = c.forVersion(outcomes[0]), outcomes[1:]
			}
			r.Partitions = append(r.Partitions, kmsg.AddPartitionsToTxnResponseTopicPartition{
				Partition: index, ErrorCode: int16(wireCode(err))})
		}
		response.Topics = append(response.Topics, r)
	}
	return c.frame(response, 0), nil
}

// addPartitions returns each partition's outcome, and reports the first cause of a refusal.
func (b *Broker) addPartitions(c call, req *kmsg.AddPartitionsToTxnRequest,
	partitions []txn.Partition) []error {
	p := txn.Producer{ID: req.ProducerID, Epoch: req.ProducerEpoch}
	coordinator, cause := b.core.TxnCoordinator()
	outcomes := slices.Repeat([]error{cause}, len(partitions))
	if cause == nil {
		outcomes = coordinator.AddPartitions(req.TransactionalID, p, partitions)
	}
	for _, err := range outcomes {
		if !errors.Is(err, txn.ErrNotAttempted) {
			cause = cmp.Or(cause, err)
		}
	}
	b.txnCode(c, req.TransactionalID, p, cause)
	return outcomes
}
