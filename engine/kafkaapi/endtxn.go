package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
)

// endTxn commits or aborts. From version 5 the response has the next transaction's epoch.
//
// Differs from Kafka: the markers are written before the response.
//
// Source: KafkaApis.handleEndTxnRequest, 4.1.0.
func (b *Broker) endTxn(c call, req *kmsg.EndTxnRequest) ([]byte, error) {
	end := txn.End{ID: req.TransactionalID, Commit: req.Commit, Version: c.protocol(),
		Producer: txn.Producer{ID: req.ProducerID, Epoch: req.ProducerEpoch}}
	next := txn.NoProducer
	coordinator, err := b.txnCoordinator(c)
	if err == nil {
		next, err = coordinator.End(end)
	}
	return c.frame(&kmsg.EndTxnResponse{ProducerID: next.ID, ProducerEpoch: next.Epoch,
		ErrorCode: b.txnCode(c, end.ID, end.Producer, err)}, 0), nil
}
