package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

var errEmptyID = kerr.New(kerr.InvalidRequest, "the transactional id is empty")

// initProducerID hands out a new id with epoch 0.
//
// Source: TransactionCoordinator.handleInitProducerId, 4.1.0.
func (b *Broker) initProducerID(c call, req *kmsg.InitProducerIDRequest) ([]byte, error) {
	id, err := int64(-1), error(errTransactions)
	if req.TransactionalID == nil {
		id, err = b.core.InitProducerID()
	} else if *req.TransactionalID == "" {
		err = errEmptyID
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
