package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/internal/server/txn"
	"kaenlog/engine/kerr"
)

var errHalfOfID = kerr.New(kerr.InvalidRequest, "give both a producer id and an epoch, or neither")

// initProducerID hands out the next epoch of a transactional id. Any other producer gets a new id
// with epoch 0, even if it sends its present one.
//
// Source: KafkaApis.handleInitProducerIdRequest and TransactionCoordinator, 4.1.0.
func (b *Broker) initProducerID(c call, req *kmsg.InitProducerIDRequest) ([]byte, error) {
	id, err := int64(-1), c.injected("")
	switch {
	case err != nil:
	case (req.ProducerID == -1) != (req.ProducerEpoch == -1):
		err = errHalfOfID
	case req.TransactionalID == nil:
		id, err = b.core.InitProducerID()
	default:
		return c.frame(b.initTransactions(c, req), 0), nil
	}
	response := &kmsg.InitProducerIDResponse{ProducerID: id, ProducerEpoch: -1,
		ErrorCode: b.report("producer ids", err)}
	if err == nil {
		response.ProducerEpoch = 0
		b.narrate("producer", "{0} starts with producer id {1}", "{0} เริ่มทำงานด้วย producer id {1}",
			c.client(), id)
	}
	return c.frame(response, 0), nil
}

func (b *Broker) initTransactions(c call, req *kmsg.InitProducerIDRequest) kmsg.Response {
	current, next := txn.Producer{ID: req.ProducerID, Epoch: req.ProducerEpoch}, txn.NoProducer
	coordinator, err := b.core.TxnCoordinator()
	if err == nil {
		next, err = coordinator.Init(*req.TransactionalID, req.TransactionTimeoutMillis, current)
	}
	return &kmsg.InitProducerIDResponse{ProducerID: next.ID, ProducerEpoch: next.Epoch,
		ErrorCode: b.txnCode(c, *req.TransactionalID, current, err)}
}
