package kafkaapi

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"kaenlog/engine/kerr"
)

// These codes are not retriable, and unlike UNSUPPORTED_VERSION they are ones that clients expect.
var (
	errGroups = kerr.New(kerr.GroupAuthorizationFailed, "consumer groups are not supported: "+
		"assign partitions yourself, and do not commit offsets (kcat -C instead of -G)")
	errTransactions = kerr.New(kerr.TransactionalIDAuthorizationFailed,
		"transactions are not supported: remove the transactional id, and use an idempotent producer")
)

var (
	errCoordinatorType = kerr.New(kerr.InvalidRequest, "unknown type of coordinator")
	errEmptyID         = kerr.New(kerr.InvalidRequest, "the transactional id is empty")
)

func (b *Broker) findCoordinator(c call, req *kmsg.FindCoordinatorRequest) []byte {
	const group, transaction = 0, 1
	err := errCoordinatorType
	switch req.CoordinatorType {
	case group:
		err = errGroups
	case transaction:
		err = errTransactions
	}
	b.warn("%v", err)
	return c.frame(&kmsg.FindCoordinatorResponse{ErrorCode: int16(err.Code), ErrorMessage: &err.Msg,
		NodeID: -1, Port: -1}, 0)
}

// initProducerID hands out a new id with epoch 0.
//
// Source: TransactionCoordinator.handleInitProducerId, 4.1.0.
func (b *Broker) initProducerID(c call, req *kmsg.InitProducerIDRequest) []byte {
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
	return c.frame(response, 0)
}
