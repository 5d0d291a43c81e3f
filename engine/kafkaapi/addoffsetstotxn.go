package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
)

// addOffsetsToTxn adds the group's partition of __consumer_offsets to a transaction. Only the first
// protocol has this request.
//
// Source: KafkaApis.handleAddOffsetsToTxnRequest, 4.1.0.
func (b *Broker) addOffsetsToTxn(c call, req *kmsg.AddOffsetsToTxnRequest) ([]byte, error) {
	p := txn.Producer{ID: req.ProducerID, Epoch: req.ProducerEpoch}
	coordinator, err := b.txnCoordinator(c)
	if err == nil {
		err = coordinator.AddOffsets(req.TransactionalID, p, req.Group)
	}
	return c.frame(&kmsg.AddOffsetsToTxnResponse{
		ErrorCode: b.txnCode(c, req.TransactionalID, p, err)}, 0), nil
}
