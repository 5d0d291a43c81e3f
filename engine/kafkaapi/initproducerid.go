package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

var (
	errEmptyID  = kerr.New(kerr.InvalidRequest, "the transactional id is empty")
	errHalfOfID = kerr.New(kerr.InvalidRequest, "give both a producer id and an epoch, or neither")
)

// initProducerID hands out a new id with epoch 0. So does Kafka for a producer that sends its
// present id, unless it is transactional.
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
	case *req.TransactionalID == "":
		err = errEmptyID
	default:
		err = errTransactions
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
